import ArgumentParser
import Engine
import Files
import Formats
import Text

/// The clusters of a chapter, and the time at which it ends.
extension ChapterFields {
    private static let maxNodeCount = 2_000
    private static let maxSceneCount = 4
    private static let latestEnd = Instant.zero + .seconds(600)

    /// The scenario that `scenario:` changes: a grid of 25 nodes, exactly 100 ms apart, without
    /// clients or a time limit.
    private static var base: Scenario {
        var scenario = Scenario()
        scenario.network.delivery = .ideal
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        return scenario
    }

    /// The command by which a puzzle gives the value to each node in turn.
    static let anyOriginCommand = "broadcast any"

    func scenes() throws(LessonError) -> [Chapter.Scene] {
        let rivals = allFields("compare")
        for (index, rival) in rivals.enumerated() {
            guard !rival.label.isEmpty,
                !rivals[..<index].contains(where: { $0.label == rival.label })
            else {
                throw rival.error("give each cluster its own name: 'compare heap: --topology heap'")
            }
            guard rivals.count > 1, index < Self.maxSceneCount else {
                throw rival.error("a chapter compares 2 to \(Self.maxSceneCount) clusters")
            }
        }
        if let stray = allFields("do").first(where: {
            !([""] + rivals.map(\.label)).contains($0.label)
        }) {
            throw stray.error(
                "no cluster is called '\(stray.label)': write 'do:', or add 'compare \(stray.label):'"
            )
        }
        var scenes: [Chapter.Scene] = []
        for rival in rivals.isEmpty ? [nil] : rivals.map(Optional.some) {
            let scenario = try scenario(from: allFields("scenario") + [rival].compactMap(\.self))
            var scene = Chapter.Scene(name: rival?.label.terminalEscaped ?? "", scenario: scenario)
            var commands: [Chapter.Cue] = []
            for field in allFields("do") where field.label.isEmpty || field.label == rival?.label {
                commands += try cues(in: field, over: scenario)
            }
            scene.cues = commands.merging([])
            scenes.append(scene)
        }
        return scenes
    }

    private func scenario(from fields: [Field]) throws(LessonError) -> Scenario {
        var given = GivenSettings()
        for (index, field) in fields.enumerated() {
            given = given.adding(
                try field.parse { text in
                    let words = try text.shellWords()
                    // Adding settings copies the faults so far.
                    try budget.spend(Self.optionsWork + index + Self.work(ofFilesIn: words))
                    guard !words.contains("--do") else {
                        throw ValidationError("put the commands into a line of their own, 'do: …'")
                    }
                    return try GivenSettings(arguments: Setting.arguments(for: words))
                })
        }
        return try LessonError.attributingToLine(fields.last?.line ?? 0) {
            let scenario = try given.interactiveScenario(base: Self.base)
            guard scenario.nodeCount <= Self.maxNodeCount else {
                throw ValidationError("a lesson has at most \(Self.maxNodeCount.grouped) nodes")
            }
            return scenario
        }
    }

    /// Returns the commands in `field`, which are written as for `--do`.
    func cues(in field: Field, over scenario: Scenario) throws(LessonError) -> [Chapter.Cue] {
        try field.parse { text in
            let isQuoted =
                text.count > 1 && text.first == text.last && "'\"".contains(text.prefix(1))
            let words = (isQuoted ? text.dropFirst().dropLast() : text[...]).split(separator: " ")
            guard !words.contains("crash") else {
                throw ValidationError("the command for a crash is 'kill'")
            }
            let commands = words.joined(separator: " ")
                .replacing(
                    Self.anyOriginCommand, with: scenario.disambiguatingNodeNames("broadcast n0"))
            try spendWork(ofCommands: commands, over: scenario)
            let script = try Session.parseScript(commands, in: scenario)
            guard script.end == nil else {
                throw ValidationError("write the end in a line of its own, 'until: …'")
            }
            guard script.scenario == scenario else {
                throw ValidationError(
                    "add and remove nodes in 'scenario', as in '--topology grid=25~n7'")
            }
            return try script.entries.map {
                Chapter.Cue(
                    time: try Self.limited($0.moment.instant).sinceStart, command: $0.liveCommand)
            }
        }
    }

    // MARK: Work

    /// The work of parsing a list of options.
    private static let optionsWork = 2_000

    /// Counts the work of parsing `commands`. An edit of the topology builds all links.
    private func spendWork(ofCommands commands: String, over scenario: Scenario) throws {
        let words = commands.split { $0.isWhitespace || $0 == "@" || $0 == "," }.map(String.init)
        let changes = words.filter { word in
            Overlay.isFilelessTopology(word) || Setting(word: word) != nil
        }
        let count = scenario.nodeCount
        let editCount = words.count(where: { Scenario.editVerbs.contains($0) })
        try budget.spend(1_000 + words.count * (20 + count / 20))
        try budget.spend(changes.count * Self.optionsWork)
        guard !changes.isEmpty || editCount > 0 else { return }
        let quoted = commands.replacing("@", with: " ")
        try budget.spend(Self.work(ofFilesIn: (try? quoted.shellWords()) ?? words))
        guard editCount > 0 else { return }
        let isSwitched = changes.contains { $0 == "topology" || Overlay.isFilelessTopology($0) }
        let linkWork = isSwitched ? count * count / 10 : scenario.overlay.work(nodeCount: count)
        try budget.spend(editCount * (2 * linkWork + editCount))
    }

    /// Returns the work of reading the files that `words` name, with or without edits.
    private static func work(ofFilesIn words: [String]) -> Int {
        guard case .folder(let folder) = FileScope.current else { return 0 }
        let names = words.filter { !$0.hasPrefix("--") || $0.contains("=") }.flatMap {
            word -> Set<Substring> in
            let name = word.hasPrefix("--") ? word.drop { $0 != "=" }.dropFirst() : word[...]
            return [name, name.prefix { $0 != "+" && $0 != "~" }]
        }
        return names.reduce(0) { $0 + Int(FileVersion(path: "\(folder)/\($1)")?.size ?? 0) / 4 }
    }

    // MARK: Times

    private static func limited(_ instant: Instant) throws -> Instant {
        guard instant > latestEnd else { return instant }
        throw ValidationError(
            "a chapter lasts at most \(latestEnd.sinceStart.inSeconds.compactText) s")
    }

    /// Returns the time in the field with this key; nil if there is none.
    func instant(_ key: String) throws(LessonError) -> Instant? {
        guard let field = self[key] else { return nil }
        return try field.parse { try Self.limited(Instant(text: $0)) }
    }

    /// Returns the time of `until`. By default, runs with a time limit go to their end, and others
    /// for 2 s after the last command, which may be among `faults`.
    func end(of scenes: [Chapter.Scene], faults: [Chapter.Cue]) throws(LessonError) -> Instant {
        let last = (scenes.flatMap(\.cues) + faults).map(\.instant).max() ?? .zero
        guard let field = self["until"], let end = try instant("until") else {
            let isLimited = scenes.allSatisfy { $0.scenario.workload.timeLimit != nil }
            return isLimited ? Self.latestEnd : max(last, try instant("ask") ?? last) + .seconds(2)
        }
        guard end > last else {
            throw field.error(
                "'until' must be later than \(last.sinceStart.inSeconds.compactText) s")
        }
        if let question = self["ask"], let instant = try instant("ask"), instant >= end {
            throw question.error("'ask' must be earlier than 'until', which is \(field.value)")
        }
        return end
    }
}
