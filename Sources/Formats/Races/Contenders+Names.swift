package import Engine

/// The words that name a contender.
extension Contenders {
    private static let gossipNames = ["push", "pull", "push-pull"]

    /// The names of the built-in protocols that forward values.
    package static let protocolNames = DisseminationRule.all.filter { !$0.sendsNothing }.map(\.name)

    /// The names of all topologies, presets, kinds of gossip and protocols.
    package static var names: [String] {
        Overlay.choices + NamedScenario.all.map(\.name)
            + gossipNames + protocolNames
    }

    /// Returns the options of `push`, `pull` or `push-pull`; nil for any other word.
    ///
    /// This is the textbook's gossip: in each round, every node contacts one random peer, and
    /// nothing else spreads values. A round has room for a request and its reply at the default
    /// latency.
    package static func gossipOptions(called word: String) -> [String]? {
        guard gossipNames.contains(word) else { return nil }
        return [
            "--dissemination", "none", "--gossip-mode", word, "--gossip-fanout", "1",
            "--gossip-clock", "synchronous", "--gossip-interval", "250ms", "--strict-rounds",
        ]
    }

    /// Returns the kind of gossip that alone spreads the values of `scenario`; nil if there is
    /// none.
    package static func name(of scenario: Scenario) -> String? {
        let spreading = scenario.broadcastProtocol
        return spreading.rule.sendsNothing ? spreading.repairMode?.name : nil
    }

    /// Returns true if `word` looks like a generator with arguments or a file with a graph, so that
    /// the errors of `--topology` apply to it.
    package static func describesGraph(_ word: String) -> Bool {
        Overlay.isName(word)
            || [".dot", ".gv", ".gml", ".graphml", ".csv", ".tsv", ".txt", ".edges", ".adjlist"]
                .contains(where: word.hasSuffix)
    }

    /// Returns true if `word` is meant as the path of a protocol file.
    package static func isProtocolFile(_ word: String) -> Bool { word.hasSuffix(".py") }
}
