import ArgumentParser
import Engine
import Files
import Formats
import Text

/// Building the scenes of a chapter.
///
///     scenario: --node-count 16
///     compare grid:
///     compare heap: --topology heap
///     do: broadcast n0@0.3
///     do heap: kill n1@0
///
/// These lines give two scenes. Each has the options of `scenario` and of its own `compare` line,
/// and the commands of each `do` line that has no label or the scene's name. A chapter without
/// `compare` has one scene.
extension ChapterFields {
    private static let maxNodeCount = 2_000
    private static let maxSceneCount = 4

    /// The scenario that `scenario:` changes: a grid of 25 nodes, exactly 100 ms apart, without
    /// clients or a time limit.
    private static var baseScenario: Scenario {
        var scenario = Scenario()
        scenario.network.delivery = .ideal
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        return scenario
    }

    /// The command by which a puzzle gives the value to each node in turn.
    static let anyOriginCommand = "broadcast any"

    func scenes() throws(LessonError) -> [Chapter.Scene] {
        let comparisons = allFields("compare")
        try checkLabels(of: comparisons)
        guard !comparisons.isEmpty else { return [try scene(for: nil)] }

        var scenes: [Chapter.Scene] = []
        for comparison in comparisons { scenes.append(try scene(for: comparison)) }
        return scenes
    }

    /// Throws unless the `compare` lines have distinct labels and an allowed count, and each label
    /// of a `do` line is one of theirs.
    private func checkLabels(of comparisons: [Field]) throws(LessonError) {
        var labels: [String] = []
        for field in comparisons {
            guard !field.label.isEmpty, !labels.contains(field.label) else {
                throw field.error("give each cluster its own name: 'compare heap: --topology heap'")
            }
            labels.append(field.label)
            guard comparisons.count > 1, labels.count <= Self.maxSceneCount else {
                throw field.error("a chapter compares 2 to \(Self.maxSceneCount) clusters")
            }
        }

        for field in allFields("do") where !field.label.isEmpty && !labels.contains(field.label) {
            let label = field.label
            throw field.error(
                "no cluster is called '\(label)': write 'do:', or add 'compare \(label):'")
        }
    }

    /// Returns the scene of a `compare` line, or the only scene if `comparison` is nil.
    private func scene(for comparison: Field?) throws(LessonError) -> Chapter.Scene {
        var optionFields = allFields("scenario")
        if let comparison { optionFields.append(comparison) }
        let scenario = try scenario(from: optionFields)

        let label = comparison?.label ?? ""
        var sceneCues: [Chapter.Cue] = []
        for field in allFields("do") where field.label.isEmpty || field.label == label {
            sceneCues += try cues(in: field, over: scenario)
        }
        return Chapter.Scene(
            name: label.terminalEscaped, scenario: scenario, cues: sceneCues.sortedByTime())
    }

    /// Combines the options in fields such as `scenario: --topology ring --node-count 12`.
    private func scenario(from fields: [Field]) throws(LessonError) -> Scenario {
        var given = GivenSettings()
        for (index, field) in fields.enumerated() {
            let settings = try field.parse { text in
                let words = try Migration.arguments(text.shellWords())
                try spendWork(ofOptions: words, afterFieldCount: index)
                guard !words.contains("--do") else {
                    throw ValidationError("put the commands into a line of their own, 'do: …'")
                }
                return try GivenSettings(arguments: Setting.arguments(for: words))
            }
            given = given.adding(settings)
        }

        // A mistake in the combination of the options is reported at the last of their lines.
        return try LessonError.attributingToLine(fields.last?.line ?? 0) {
            let scenario = try given.interactiveScenario(base: Self.baseScenario)
            guard scenario.nodeCount <= Self.maxNodeCount else {
                throw ValidationError("a lesson has at most \(Self.maxNodeCount.grouped) nodes")
            }
            return scenario
        }
    }

    // MARK: Commands

    /// Returns the commands in `field`, which are written as for `--do`:
    /// `do: broadcast n0@0.3 kill n3@1`.
    func cues(in field: Field, over scenario: Scenario) throws(LessonError) -> [Chapter.Cue] {
        try field.parse { text in
            let words = Migration.commands(String(Self.unquoted(text))).split(separator: " ")
            guard !words.contains("crash") else {
                throw ValidationError("the command for a crash is 'kill'")
            }

            // `broadcast any` is parsed as a broadcast at the first node; a puzzle later moves it
            // to each node in turn. The first node is written `n0`, unless names make that
            // ambiguous: if the nodes are called `n1`, `n2` …, it is written `n1`.
            let standIn = scenario.disambiguatingNodeNames("broadcast n0")
            let commands = words.joined(separator: " ")
                .replacing(Self.anyOriginCommand, with: standIn)

            try spendWork(ofCommands: commands, over: scenario)
            let script = try Session.parseScript(commands, in: scenario)
            let setsEndOfRun = script.end != nil
            guard !setsEndOfRun else {
                throw ValidationError("write the end in a line of its own, 'until: …'")
            }
            // Parsing a script changes the scenario if its commands add or remove nodes.
            guard script.scenario == scenario else {
                throw ValidationError(
                    "add and remove nodes in 'scenario', as in '--topology grid=25~n7'")
            }

            return try script.entries.map { entry in
                let instant = entry.moment.instant
                try Self.checkIsWithinLimit(instant)
                return Chapter.Cue(time: instant.sinceStart, command: entry.command)
            }
        }
    }

    /// Returns `text` without quotes around all of it, as in `'kill n3@1'`.
    private static func unquoted(_ text: String) -> Substring {
        let isQuoted = text.count > 1 && text.first == text.last && "'\"".contains(text.prefix(1))
        return isQuoted ? text.dropFirst().dropLast() : text[...]
    }

    // MARK: The work of parsing
    //
    // Parsing counts against the lesson's `WorkBudget`, by rough estimates. An *edit* is a command
    // that changes the topology, such as `link`.

    private static let optionsWork = 2_000
    /// The work of parsing a line of commands, in addition to that of its words.
    private static let commandLineWork = 1_000
    /// The number of a file's bytes that count as one unit of work.
    private static let fileBytesPerWork = 4

    private static func workPerWord(nodeCount: Int) -> Int {
        let fixedWork = 20
        let nodesPerUnitOfWork = 20
        return fixedWork + nodeCount / nodesPerUnitOfWork
    }

    /// Counts the work of parsing a field with the options in `words`, such as `--topology ring`,
    /// and of adding them to those of the cluster's earlier fields.
    private func spendWork(ofOptions words: [String], afterFieldCount earlierCount: Int) throws {
        // Adding options copies the `--fault`s given so far, so each earlier field adds one unit.
        try budget.spend(Self.optionsWork + earlierCount + Self.work(ofFilesIn: words))
    }

    /// Counts the work of parsing `commands`, such as `heap@1 link n0 n5@2`: their words, the
    /// settings that they change (`heap`), the files that they name, and their edits of the
    /// topology (`link`).
    private func spendWork(ofCommands commands: String, over scenario: Scenario) throws {
        let words = commands.split { $0.isWhitespace || $0 == "@" || $0 == "," }.map(String.init)
        // The name of a topology, such as `heap`, is short for the setting `topology heap`.
        let settingWords = words.filter { word in
            ClusterTopology.isFilelessTopology(word) || Setting(word: word) != nil
        }
        let editCount = words.count(where: { Scenario.editVerbs.contains($0) })

        let workPerWord = Self.workPerWord(nodeCount: scenario.nodeCount)
        try budget.spend(Self.commandLineWork + words.count * workPerWord)
        try budget.spend(settingWords.count * Self.optionsWork)

        let mayNameFiles = !settingWords.isEmpty || editCount > 0
        if mayNameFiles {
            // The name of a file may be in quotes, and a time may follow it.
            let shellWords = try? commands.replacing("@", with: " ").shellWords()
            try budget.spend(Self.work(ofFilesIn: shellWords ?? words))
        }

        if editCount > 0 {
            // An edit builds the links to check that it changes something. The estimate allows for
            // two such builds, and for one pass over the list of edits.
            let linkWork = Self.workOfBuildingLinks(of: scenario, changedBy: settingWords)
            let workPerEdit = 2 * linkWork + editCount
            try budget.spend(editCount * workPerEdit)
        }
    }

    /// Returns the work of building all links of the topology, as each edit does.
    private static func workOfBuildingLinks(
        of scenario: Scenario, changedBy settingWords: [String]
    ) -> Int {
        let nodeCount = scenario.nodeCount
        let switchesTopology = settingWords.contains {
            $0 == "topology" || ClusterTopology.isFilelessTopology($0)
        }

        // The links of another topology are not known here, so charge a tenth of a unit for each
        // ordered pair of nodes.
        if switchesTopology { return nodeCount * nodeCount / 10 }
        return scenario.topology.work(nodeCount: nodeCount)
    }

    /// Returns the work of reading the files that `words` name in the lesson's folder.
    private static func work(ofFilesIn words: [String]) -> Int {
        // A lesson that has no folder cannot read any file.
        guard case .folder(let folder) = FileScope.current else { return 0 }

        var work = 0
        for name in words.flatMap(possibleFileNames(in:)) {
            let size = FileVersion(path: "\(folder)/\(name)")?.size ?? 0
            work += Int(size) / fileBytesPerWork
        }
        return work
    }

    /// Returns the files that `word` may name. A `+` or a `~` may be part of the name, or begin a
    /// suffix that edits the topology. So `--topology=towns.txt+n0-n3` may name
    /// `towns.txt+n0-n3` or `towns.txt`.
    private static func possibleFileNames(in word: String) -> Set<Substring> {
        var value = word[...]
        if word.hasPrefix("--") {
            guard word.contains("=") else { return [] }
            value = word.drop { $0 != "=" }.dropFirst()
        }
        return [value, value.prefix { $0 != "+" && $0 != "~" }]
    }
}
