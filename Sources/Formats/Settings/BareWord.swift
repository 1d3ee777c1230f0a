import ArgumentParser
package import Engine
import Files
import JSON

/// The words that name a scenario without an option, such as `heap`, in any of the programs.
package enum BareWord {
    static let textbookGossipNames = ["push", "pull", "push-pull"]

    /// The names of the built-in protocols that forward values.
    package static let protocolNames = DisseminationRule.all.filter { !$0.sendsNothing }.map(\.name)

    /// The names of all topologies, presets, kinds of gossip and protocols.
    package static var allNames: [String] {
        Overlay.choices + NamedScenario.all.map(\.name)
            + textbookGossipNames + protocolNames
    }

    /// Returns the option for which a bare `word` stands; nil if it names nothing.
    ///
    /// Only a word that ends in `.py` starts a file.
    package static func option(for word: String) -> String? {
        if NamedScenario.named(word) != nil { return "--preset" }
        if isProtocolFile(word) { return "--protocol" }
        if Overlay.isFilelessTopology(word) { return "--topology" }
        if Setting.isBuiltInProtocol(word) { return "--protocol" }
        guard word == "-" || LineFile.exists(at: word) || describesGraph(word),
            !Folder.exists(word), !word.hasSuffix(".md")
        else { return nil }
        return isTopology(word) ? "--topology" : "--scenario"
    }

    /// Like `option(for:)`, but throws a `ValidationError` if `word` names nothing.
    package static func requireOption(for word: String) throws -> String {
        if let option = option(for: word) { return option }
        throw ValidationError(
            "'\(word)' is not a topology, a protocol, a preset or a file with one of them"
                + (advice(for: word) ?? alternatives(to: word)))
    }

    private static func alternatives(to word: String) -> String {
        if word.hasSuffix(".md") {
            return ". For a lesson, try: gossip-tui lesson \(word.shellQuoted)"
        }
        if Folder.exists(word) {
            return ". For the folder of a test, try: gossip-tui --replay \(word.shellQuoted)"
        }
        return word.didYouMeanSuffix(
            among: allNames,
            or: ".\n" + BuiltInNames.scenarioLists + "\nAny other protocol can be a Python file.")
    }

    /// Returns `arguments` with its option before each bare word that names a topology, a protocol
    /// or a preset. Throws a `ValidationError` if two words choose the same.
    package static func insertingOptions(_ arguments: [String]) throws -> [String] {
        var chosen: [String: String] = [:]
        var isValue = false
        return try arguments.flatMap { word -> [String] in
            let isBare = !isValue && !word.hasPrefix("-")
            isValue = !isValue && Setting.takesNextWord(word)
            guard isBare, let option = option(for: word), option != "--scenario" else {
                return [word]
            }
            if let other = chosen.updateValue(word, forKey: option) {
                throw ValidationError(
                    "'\(other)' and '\(word)' both choose the \(option.dropFirst(2)): leave one out."
                )
            }
            return [option, word]
        }
    }

    /// Returns the end of an error about a `word` that names nothing, if it is clear what was
    /// meant; otherwise nil.
    static func advice(for word: String) -> String? {
        if Int(word) != nil { return "; did you mean '--node-count \(word)'?" }
        if Setting.challenge.choices.contains(word) {
            return "; did you mean '--challenge \(word)'?"
        }
        if BuiltInNames.courseNames.contains(word) {
            // The course 'epidemics' differs from a preset by one letter.
            let other =
                word.closestMatch(among: allNames).map { "\n  Or did you mean '\($0)'?" } ?? ""
            return ". It is a course. Try: gossip-tui lesson \(word)\(other)"
        }
        guard MemberlistNames.isMemberlistProgram(word) else { return nil }
        return ". It is built on memberlist: simulate that with the preset 'memberlist-lan', or "
            + "find its settings with 'gossip-lab advise'."
    }

    /// Returns true if `word` is meant as a topology, and not as a file with a scenario.
    static func isTopology(_ word: String) -> Bool {
        // A pipe can be read only once.
        if TextFile.mayBlock(path: word) { return Overlay.named(word) != nil }
        if (try? Overlay.read(word)) != nil { return true }
        return describesGraph(word) && (try? JSONValue(scenarioFileAt: word)) == nil
    }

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

    /// Returns the kind of gossip that alone spreads the values of `scenario`; nil if there is
    /// none.
    package static func gossipOnlyModeName(of scenario: Scenario) -> String? {
        let spreading = scenario.broadcastProtocol
        return spreading.rule.sendsNothing ? spreading.antiEntropyMode?.name : nil
    }

    /// Returns true if `word` looks like a generator with arguments or a file with a graph, so that
    /// the errors of `--topology` apply to it.
    package static func describesGraph(_ word: String) -> Bool {
        Overlay.isFilelessTopology(word)
            || [".dot", ".gv", ".gml", ".graphml", ".csv", ".tsv", ".txt", ".edges", ".adjlist"]
                .contains(where: word.hasSuffix)
    }

    /// Returns true if `word` is meant as the path of a protocol file.
    package static func isProtocolFile(_ word: String) -> Bool { word.hasSuffix(".py") }
}
