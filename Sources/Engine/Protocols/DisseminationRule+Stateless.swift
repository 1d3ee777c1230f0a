/// Simple rules, under which a node at most passes new values on. They have no messages or state of
/// their own, and so need no `DisseminationStrategy`.
extension DisseminationRule {
    package static let flood = DisseminationRule(
        receivers: .neighbors,
        traits: ProtocolTraits(
            name: "flood", routing: .scenarioTopology, wording: .init(summary: "to all neighbours"))
    )

    /// Returns the simplest form of rumour mongering: a node sends a new value once, to `fanout`
    /// random nodes.
    package static func infectAndDie(fanout: Int = 5) -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "infect-and-die", routing: .random,
            tuning: .init(settings: [
                .init(name: "dissemination-fanout", values: [1, 2, 3, 4, 5, 6, 8, 10, 13])
            ]),
            wording: .init(summary: "once to random nodes"))
        return DisseminationRule(fanout: fanout, receivers: .random, traits: traits)
    }

    /// No forwarding: values spread only by anti-entropy.
    package static let antiEntropyOnly = DisseminationRule(
        traits: ProtocolTraits(
            name: "none", routing: .random,
            tuning: .init(settings: [.init(name: "gossip-fanout", values: [1, 2, 3, 4, 5, 6, 8])]),
            wording: .init(summary: "nowhere")))
}
