import Engine
import Files
import Formats
import Text

/// Counts the parsing of a chapter's options and commands against the lesson's `WorkBudget`.
///
/// *Work* is measured in the events of a simulated run, and for parsing it is a rough estimate.
/// Spending more than the budget has left throws. A *field* is a line of the chapter, such as
/// `scenario: --topology ring`. An *edit* is a command that changes the topology, such as `link`.
extension ChapterFields {
    /// The work of parsing a list of options.
    private static let optionsWork = 2_000
    /// The work of parsing a line of commands, in addition to that of its words.
    private static let commandLineWork = 1_000
    /// The number of a file's bytes that count as one unit of work.
    private static let fileBytesPerWork = 4

    /// Returns the work of a word of a command, which is higher in a larger cluster.
    private static func workPerWord(nodeCount: Int) -> Int {
        let fixedWork = 20
        let nodesPerUnitOfWork = 20
        return fixedWork + nodeCount / nodesPerUnitOfWork
    }

    /// Counts the work of parsing a field with the options in `words`, such as `--topology ring`,
    /// and of adding them to those of the cluster's earlier fields.
    func spendWork(ofOptions words: [String], afterFieldCount earlierCount: Int) throws {
        // Adding options copies the `--fault`s given so far, so each earlier field adds one unit.
        try budget.spend(Self.optionsWork + earlierCount + Self.work(ofFilesIn: words))
    }

    /// Counts the work of parsing `commands`, such as `heap@1 link n0 n5@2`: their words, the
    /// settings that they change (`heap`), the files that they name, and their edits of the
    /// topology (`link`).
    func spendWork(ofCommands commands: String, over scenario: Scenario) throws {
        let words = commands.split { $0.isWhitespace || $0 == "@" || $0 == "," }.map(String.init)
        // The name of a topology, such as `heap`, is short for the setting `topology heap`.
        let settingWords = words.filter { word in
            Overlay.isFilelessTopology(word) || Setting(word: word) != nil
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
            $0 == "topology" || Overlay.isFilelessTopology($0)
        }

        // The links of another topology are not known here, so charge a tenth of a unit for each
        // ordered pair of nodes.
        if switchesTopology { return nodeCount * nodeCount / 10 }
        return scenario.overlay.work(nodeCount: nodeCount)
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
