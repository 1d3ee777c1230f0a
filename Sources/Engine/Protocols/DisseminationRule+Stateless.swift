/// The rules that need no strategy, because a node only passes new values on.
extension DisseminationRule {

    /// Returns the simplest form of rumour mongering.
    package static func infectAndDie(fanout: Int = 5) -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "infect-and-die", summary: "once to random nodes", routing: .random,
            tunableSettings: [
                .init(name: "dissemination-fanout", values: [1, 2, 3, 4, 5, 6, 8, 10, 13])
            ])
        return DisseminationRule(fanout: fanout, receivers: .random, shared: [traits])
    }

    /// Values spread by anti-entropy alone.
    package static let gossipOnly = DisseminationRule(shared: [
        ProtocolTraits(
            name: "none", summary: "nowhere", routing: .random,
            tunableSettings: [.init(name: "gossip-fanout", values: [1, 2, 3, 4, 5, 6, 8])])
    ])
}
