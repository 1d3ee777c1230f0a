import Engine
import Formats
import Text

/// The lines `key: value` in the code block of a chapter.
struct ChapterFields {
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
    private static let repeatedKeys = [
        "scenario", "compare", "do", "check", "goal", "survive", "change",
    ]

    private(set) var fields: [Field] = []
    /// The budget for reading the lesson.
    let budget: WorkBudget

    /// Parses the `lines` of a code block whose fence is in line `start`. A line that ends with a
    /// backslash continues in the next line, and `#` begins a comment.
    init(_ lines: [String], start: Int, budget: WorkBudget) throws(LessonError) {
        self.budget = budget
        for (offset, source) in lines.enumerated() {
            let (text, line) = (
                source.withASCIIPunctuation.replacing("\t", with: " ").trimmed, start + offset + 1
            )
            if fields.last?.value.hasSuffix("\\") == true {
                fields[fields.count - 1].value.removeLast()
                fields[fields.count - 1].value += " " + text
                continue
            }
            guard !text.isEmpty, !text.hasPrefix("#") else { continue }
            let head = text.prefix { $0 != ":" }
            let key = head.prefix { $0 != " " }.lowercased()
            let field = Field(
                key: key, label: head.dropFirst(key.count).trimmed,
                value: (text.dropFirst(head.count + 1).split(separator: " # ").first ?? "").trimmed,
                line: line)
            if !Self.keys.contains(key), Setting.named(key) != nil {
                throw field.error(
                    "options go after 'scenario', as in 'scenario: --\(key) \(field.value)'")
            }
            guard Self.keys.contains(key) else {
                throw field.error(
                    "there is no key '\(key.shortened(to: 30))'"
                        + key.didYouMeanSuffix(
                            among: Self.keys,
                            or: ": a line begins with one of \(Self.keys.joined(separator: ", "))"))
            }
            guard head.count < text.count, field.label.isEmpty || key == "compare" || key == "do"
            else { throw field.error("put a colon right after '\(key)'") }
            guard !field.value.isEmpty || key == "compare" else {
                throw field.error("'\(key)' has no value: add one, or remove the line")
            }
            if !Self.repeatedKeys.contains(key), let first = self[key] {
                throw field.error("'\(key)' is in line \(first.line) already: keep one of them")
            }
            fields.append(field)
        }
        for field in fields {
            try field.parse { try budget.spend(100 + WorkBudget.work(ofReading: $0)) }
        }
    }

    /// The first field with this key.
    subscript(key: String) -> Field? { fields.first { $0.key == key } }

    func allFields(_ key: String) -> [Field] { fields.filter { $0.key == key } }

    /// Returns true if the chapter says `answer: hidden`, as those of a handout do.
    func hidesAnswer() throws(LessonError) -> Bool {
        guard let field = self["answer"] else { return false }
        guard field.value.lowercased() == "hidden" else {
            throw field.error("mark an answer with [x], or write its text below '### Answer'")
        }
        if let field = self["solution"] ?? self["optimal"] {
            throw field.error("the chapter says 'answer: hidden': remove that line, or this one")
        }
        return true
    }

    /// Returns the conditions in all fields with this key.
    func conditions(_ key: String, sceneNames scenes: [String]) throws(LessonError) -> [Condition] {
        var conditions: [Condition] = []
        for field in allFields(key) {
            conditions += try Condition.parseAll(
                inLesson: field.value, sceneNames: scenes, line: field.line)
        }
        return conditions
    }
}

extension Condition {
    /// Parses the conditions in a line of a lesson, which may have typographic quotes and dashes.
    static func parseAll(inLesson text: String, sceneNames scenes: [String], line: Int)
        throws(LessonError)
        -> [Condition]
    {
        try LessonError.attributingToLine(line) {
            try parseAll(in: text.withASCIIPunctuation, sceneNames: scenes, line: line)
        }
    }
}
