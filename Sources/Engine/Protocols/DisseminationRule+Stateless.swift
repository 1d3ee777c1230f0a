/// The rules that need no strategy, because a node only passes new values on.
extension DisseminationRule {
    /// The article's rule, which `Flood` carries out.
    package static let flood = DisseminationRule(
        receivers: .neighbors,
        traits: ProtocolTraits(
            name: "flood", routing: .given, wording: .init(summary: "to all neighbours")))

    /// Returns the simplest form of rumour mongering.
    package static func infectAndDie(fanout: Int = 5) -> DisseminationRule {
        let traits = ProtocolTraits(
            name: "infect-and-die", routing: .random,
            tuning: .init(settings: [
                .init(name: "dissemination-fanout", values: [1, 2, 3, 4, 5, 6, 8, 10, 13])
            ]),
            wording: .init(summary: "once to random nodes"))
        return DisseminationRule(fanout: fanout, receivers: .random, traits: traits)
    }

    /// Values spread by anti-entropy alone.
    package static let gossipOnly = DisseminationRule(
        traits: ProtocolTraits(
            name: "none", routing: .random,
            tuning: .init(settings: [.init(name: "gossip-fanout", values: [1, 2, 3, 4, 5, 6, 8])]),
            wording: .init(summary: "nowhere")))
}
