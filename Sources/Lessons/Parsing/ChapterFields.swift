import ArgumentParser
import Engine
import Formats
import Text

/// The lines `key: value` in the code block of a chapter, which say what the chapter runs:
///
///     scenario: --topology ring --node-count 12
///     do: broadcast n0@0.3
///     ask: 0.5
///
/// Each line is a `Field`. The initializer checks the keys; the values are parsed when they are
/// needed: the times and conditions here, the clusters and their commands in `+Scenes`.
/// docs/reference/lesson-format.md explains each key.
struct ChapterFields {
    /// One line, such as `compare pull: --gossip-mode pull`, with its number in the file.
    struct Field {
        let key: String
        /// The name of a cluster after the key, as in `compare heap:`; empty if there is none.
        let label: String
        var value: String
        let line: Int

        /// Returns the result of `read` for the value; its errors are mistakes in this line.
        func parse<Value>(_ read: (String) throws -> Value) throws(LessonError) -> Value {
            try LessonError.attributingToLine(line) { try read(value) }
        }

        func error(_ message: String) -> LessonError { LessonError(line: line, message) }
    }

    /// The keys that only puzzles have.
    static let puzzleKeys = [
        "goal", "change", "survive", "seeds", "minimize", "maximize", "solution", "optimal",
    ]
    static let keys =
        ["name", "scenario", "compare", "do", "view", "select", "speed"]
        + ["from", "ask", "until", "check", "answer"] + puzzleKeys
    /// The keys that may appear in several lines.
    private static let repeatableKeys = [
        "scenario", "compare", "do", "check", "goal", "survive", "change",
    ]
    /// The keys that the name of a cluster may follow.
    private static let labeledKeys = ["compare", "do"]
    /// The cost to the `budget` of reading a field, in addition to that of its value.
    private static let workPerField = 100

    private(set) var fields: [Field] = []
    let budget: WorkBudget

    /// Parses the `lines` of a code block whose fence is in line `start`. A line that ends with a
    /// backslash continues in the next line, and `#` begins a comment at the start of a line or
    /// between spaces.
    init(_ lines: [String], start: Int, budget: WorkBudget) throws(LessonError) {
        self.budget = budget
        for (offset, source) in lines.enumerated() {
            let text = source.withASCIIPunctuation.replacing("\t", with: " ").trimmed
            if let last = fields.indices.last, fields[last].value.hasSuffix("\\") {
                fields[last].value.removeLast()
                fields[last].value += " " + text
            } else if !text.isEmpty, !text.hasPrefix("#") {
                try addField(text, line: start + offset + 1)
            }
        }

        for field in fields {
            try field.parse { value in
                try budget.spend(Self.workPerField + WorkBudget.work(ofReading: value))
            }
        }
    }

    /// Parses and checks a line such as `do pull: kill n3@1 # a comment`.
    private mutating func addField(_ text: String, line: Int) throws(LessonError) {
        let head = text.prefix { $0 != ":" }
        let key = head.prefix { $0 != " " }.lowercased()
        let label = head.dropFirst(key.count).trimmed
        let afterColon = text.dropFirst(head.count + 1)
        let value = (afterColon.split(separator: " # ").first ?? "").trimmed
        let field = Field(key: key, label: label, value: value, line: line)

        guard Self.keys.contains(key) else { throw Self.unknownKeyError(in: field) }

        let hasColon = head.count < text.count
        guard hasColon, label.isEmpty || Self.labeledKeys.contains(key) else {
            throw field.error("put a colon right after '\(key)'")
        }
        // `compare push:` is a cluster with the options of `scenario` alone.
        guard !value.isEmpty || key == "compare" else {
            throw field.error("'\(key)' has no value: add one, or remove the line")
        }
        if !Self.repeatableKeys.contains(key), let first = self[key] {
            throw field.error("'\(key)' is in line \(first.line) already: keep one of them")
        }
        fields.append(field)
    }

    private static func unknownKeyError(in field: Field) -> LessonError {
        let key = field.key
        if Setting.named(key) != nil {
            return field.error(
                "options go after 'scenario', as in 'scenario: --\(key) \(field.value)'")
        }

        let advice = key.didYouMeanSuffix(
            among: keys, or: ": a line begins with one of \(keys.joined(separator: ", "))")
        return field.error("there is no key '\(key.shortened(to: 30))'" + advice)
    }

    /// The first field with this key.
    subscript(key: String) -> Field? { fields.first { $0.key == key } }

    func allFields(_ key: String) -> [Field] { fields.filter { $0.key == key } }

    /// Returns true if the chapter says `answer: hidden`, as in a `Handout`. Throws if `answer` has
    /// another value, or if the chapter reveals a solution all the same.
    func hidesAnswer() throws(LessonError) -> Bool {
        guard let field = self["answer"] else { return false }
        guard field.value.lowercased() == "hidden" else {
            throw field.error("mark an answer with [x], or write its text below '### Answer'")
        }
        if let spoiler = self["solution"] ?? self["optimal"] {
            throw spoiler.error("the chapter says 'answer: hidden': remove that line, or this one")
        }
        return true
    }

    /// Returns the conditions in all fields with this key: `check: diameter = 8 and links = 40`.
    /// A condition may mention the chapter's clusters by their `sceneNames`.
    func conditions(_ key: String, sceneNames: [String]) throws(LessonError) -> [Condition] {
        var conditions: [Condition] = []
        for field in allFields(key) {
            conditions += try Condition.parseAll(
                inLesson: field.value, sceneNames: sceneNames, line: field.line)
        }
        return conditions
    }

    // MARK: Times

    private static let latestEnd = Instant.zero + .seconds(600)

    static func checkIsWithinLimit(_ instant: Instant) throws {
        guard instant > latestEnd else { return }
        throw ValidationError(
            "a chapter lasts at most \(latestEnd.sinceStart.inSeconds.compactText) s")
    }

    /// Returns the time since the start of the runs in the field with this key, such as `ask: 0.5`,
    /// in seconds; nil if there is no such field.
    func instant(_ key: String) throws(LessonError) -> Instant? {
        guard let field = self[key] else { return nil }
        return try field.parse { text in
            let instant = try Instant(text: text)
            try Self.checkIsWithinLimit(instant)
            return instant
        }
    }

    /// Returns the time of `until`, or else the default end. Throws unless `until` is later than
    /// `ask`, and than the last cue, be it in one of the `scenes` or among the `faults` that a
    /// puzzle's solution must survive.
    func end(of scenes: [Chapter.Scene], faults: [Chapter.Cue]) throws(LessonError) -> Instant {
        let lastCommand = (scenes.flatMap(\.cues) + faults).map(\.instant).max() ?? .zero

        guard let until = self["until"], let end = try instant("until") else {
            return try defaultEnd(of: scenes, lastCommand: lastCommand)
        }

        guard end > lastCommand else {
            throw until.error(
                "'until' must be later than \(lastCommand.sinceStart.inSeconds.compactText) s")
        }
        if let ask = self["ask"], let questionTime = try instant("ask"), questionTime >= end {
            throw ask.error("'ask' must be earlier than 'until', which is \(until.value)")
        }
        return end
    }

    /// Returns the end of a chapter without `until`. If all runs have a time limit, they stop by
    /// themselves, and `latestEnd` is returned so as not to cut them short. Otherwise, the chapter
    /// ends 2 s after `ask` or the last command, whichever is later.
    private func defaultEnd(
        of scenes: [Chapter.Scene], lastCommand: Instant
    ) throws(LessonError) -> Instant {
        let haveTimeLimits = scenes.allSatisfy { $0.scenario.workload.timeLimit != nil }
        if haveTimeLimits { return Self.latestEnd }

        let questionTime = try instant("ask") ?? lastCommand
        return max(lastCommand, questionTime) + .seconds(2)
    }
}

extension Condition {
    /// Parses the conditions in a line of a lesson, which may have typographic quotes and dashes:
    /// `max <= 400ms and removed–links = 0`.
    static func parseAll(inLesson text: String, sceneNames: [String], line: Int)
        throws(LessonError) -> [Condition]
    {
        try LessonError.attributingToLine(line) {
            try parseAll(in: text.withASCIIPunctuation, sceneNames: sceneNames, line: line)
        }
    }
}
