import ArgumentParser
package import Engine
import Files
import JSON

/// The words that choose a part of a scenario without an option, in any of the programs.
///
/// In `gossip-lab run heap plumtree`, the *bare words* `heap` and `plumtree` stand for `--topology
/// heap` and `--protocol plumtree`. A bare word may also name a file or a preset.
package enum BareWord {
    /// The protocol names that stand for several options; see `gossipOptions(called:)`.
    static let textbookGossipNames = ["push", "pull", "push-pull"]

    /// The names of the built-in protocols that send messages of their own: all but `none`.
    package static let protocolNames = DisseminationRule.all.filter { !$0.sendsNothing }.map(\.name)

    /// The names of all topologies, presets, kinds of gossip and protocols.
    package static var allNames: [String] {
        let topologyNames = ClusterTopology.choices
        let presetNames = NamedScenario.all.map(\.name)
        return topologyNames + presetNames + textbookGossipNames + protocolNames
    }

    private static let graphFileExtensions = [
        ".dot", ".gv", ".gml", ".graphml", ".csv", ".tsv", ".txt", ".edges", ".adjlist",
    ]

    // MARK: Finding the option

    /// Returns the option for which a bare `word` stands, by the first rule that applies; nil if it
    /// names nothing.
    ///
    ///     blog-heap   --preset
    ///     mine.py     --protocol
    ///     grid        --topology, as for any other topology that needs no file
    ///     plumtree    --protocol
    ///     net.dot     --topology
    ///     run.json    --scenario, if the file exists and contains no graph
    ///
    /// A file is run as code only if the word ends in `.py`.
    package static func option(for word: String) -> String? {
        if NamedScenario.named(word) != nil { return "--preset" }
        if isProtocolFile(word) { return "--protocol" }
        if ClusterTopology.isFilelessTopology(word) { return "--topology" }
        if Setting.isBuiltInProtocol(word) { return "--protocol" }

        let isStandardInput = word == "-"
        let isMeantAsFile = isStandardInput || LineFile.exists(at: word) || describesGraph(word)
        guard isMeantAsFile else { return nil }

        // A folder or a lesson stands for no option. The error about it suggests a command.
        if Folder.exists(word) || isLessonFile(word) { return nil }
        return isTopology(word) ? "--topology" : "--scenario"
    }

    /// Like `option(for:)`, but throws a `ValidationError` if `word` names nothing.
    package static func requireOption(for word: String) throws -> String {
        if let option = option(for: word) { return option }
        if let error = HistoryFolder.missingLogError(at: word) { throw ValidationError(error) }
        throw ValidationError(
            "'\(word)' is not a topology, a protocol, a preset or a file with one of them"
                + (advice(for: word) ?? alternatives(to: word)))
    }

    /// Returns `arguments` with an option before each bare word that names a topology, a protocol
    /// or a preset: `heap --rate 5` becomes `--topology heap --rate 5`. A file with a scenario
    /// stays a bare word.
    ///
    /// Throws a `ValidationError` if two words stand for the same option.
    package static func insertingOptions(_ arguments: [String]) throws -> [String] {
        var result: [String] = []
        var wordsByOption: [String: String] = [:]
        var remaining = arguments[...]
        while let word = remaining.popFirst() {
            // The value of an option, such as `5` in `--rate 5`, is no bare word.
            if Setting.takesNextWord(word), let value = remaining.popFirst() {
                result += [word, value]
                continue
            }
            guard !word.hasPrefix("-"), let option = option(for: word), option != "--scenario"
            else {
                result.append(word)
                continue
            }

            if let earlier = wordsByOption[option] {
                let subject = option.dropFirst("--".count)
                throw ValidationError(
                    "'\(earlier)' and '\(word)' both choose the \(subject): leave one out.")
            }
            wordsByOption[option] = word
            result += [option, word]
        }
        return result
    }

    // MARK: Words that name nothing

    /// Returns the end of an error about a `word` that names nothing, if it is clear what was
    /// meant; otherwise nil. For `25`, it is "; did you mean '--node-count 25'?".
    static func advice(for word: String) -> String? {
        if Int(word) != nil { return "; did you mean '--node-count \(word)'?" }
        if Setting.challenge.choices.contains(word) {
            return "; did you mean '--challenge \(word)'?"
        }
        if BuiltInNames.courseNames.contains(word) {
            // The course 'epidemics' differs from a preset by one letter.
            let similarName = word.closestMatch(among: allNames)
            let suggestion = similarName.map { "\n  Or did you mean '\($0)'?" } ?? ""
            return ". It is a course. Try: gossip-tui lesson \(word)\(suggestion)"
        }
        guard MemberlistNames.isMemberlistProgram(word) else { return nil }
        return ". It is built on memberlist: simulate that with the preset 'memberlist-lan', or "
            + "find its settings with 'gossip-lab advise'."
    }

    /// Returns the end of an error about a `word` for which there is no `advice(for:)`: the command
    /// for a lesson or a folder, or else a similar name, or else the lists of all names.
    private static func alternatives(to word: String) -> String {
        if isLessonFile(word) {
            return ". For a lesson, try: gossip-tui lesson \(word.asPathArgument.shellQuoted)"
        }
        if Folder.exists(word) {
            return ". For the folder of a test, try: gossip-tui \(["--replay", word].shellCommand)"
        }
        return word.didYouMeanSuffix(
            among: allNames,
            or: ".\n" + BuiltInNames.scenarioLists + "\nAny other protocol can be a Python file.")
    }

    // MARK: Kinds of words

    /// Returns true if `word` is meant as a topology, and not as a file with a scenario.
    static func isTopology(_ word: String) -> Bool {
        // A pipe can be read only once, so only the word itself may decide.
        if TextFile.mayBlock(path: word) { return ClusterTopology.named(word) != nil }
        if (try? ClusterTopology.read(word)) != nil { return true }

        // The word may still be a topology with a mistake, such as a broken `net.dot`.
        return describesGraph(word) && (try? JSONValue(scenarioFileAt: word)) == nil
    }

    /// Returns true if `word` looks like a topology (`grid`, `small-world:4:0.1`) or a file with a
    /// graph (`net.dot`), so that the errors of `--topology` apply to it.
    package static func describesGraph(_ word: String) -> Bool {
        ClusterTopology.isFilelessTopology(word)
            || graphFileExtensions.contains(where: word.hasSuffix)
    }

    package static func isProtocolFile(_ word: String) -> Bool { word.hasSuffix(".py") }

    private static func isLessonFile(_ word: String) -> Bool { word.hasSuffix(".md") }

    // MARK: Textbook gossip

    /// Returns the options of `push`, `pull` or `push-pull`; nil for any other word.
    ///
    /// This is the textbook's gossip: in each round, every node contacts one random peer, and
    /// nothing else spreads values. A round has room for a request and its reply at the default
    /// latency.
    package static func gossipOptions(called word: String) -> [String]? {
        guard textbookGossipNames.contains(word) else { return nil }
        return [
            "--dissemination", "none", "--gossip-mode", word, "--gossip-fanout", "1",
            "--gossip-clock", "synchronous", "--gossip-interval", "250ms", "--strict-rounds",
        ]
    }

    /// Returns the mode of anti-entropy, such as `push`, if nothing else spreads the values of
    /// `scenario`; otherwise nil.
    package static func gossipOnlyModeName(of scenario: Scenario) -> String? {
        let broadcastProtocol = scenario.broadcastProtocol
        return broadcastProtocol.rule.sendsNothing ? broadcastProtocol.antiEntropyMode?.name : nil
    }
}
