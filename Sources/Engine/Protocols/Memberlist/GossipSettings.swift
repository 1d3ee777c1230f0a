/// The gossip settings of a `MemberlistNode` or a `SWIMNode`.
struct GossipSettings: Hashable, Sendable {
    /// The time between two rounds of gossip.
    let interval: TimeSpan
    /// The number of peers that get a packet in each round.
    let fanout: Int
    /// The library's `RetransmitMult`: the packets per value, for each digit of the cluster's size.
    private let multiplier: Int
    /// The time between two push/pulls in a small cluster.
    let exchangeInterval: TimeSpan
    /// True if values travel in memberlist's own push/pull, together with the list of members.
    ///
    /// That requires the anti-entropy settings to match what the library does: push/pull with one
    /// peer, at fixed intervals. With other settings, values travel in a separate exchange that has
    /// its own timer.
    let pushPullCarriesValues: Bool

    init(_ broadcastProtocol: BroadcastProtocol) {
        interval = broadcastProtocol.batching.interval ?? .milliseconds(200)
        fanout = broadcastProtocol.rule.fanout ?? 3
        multiplier = broadcastProtocol.rule.retransmitMultiplier ?? 4
        exchangeInterval = broadcastProtocol.antiEntropy?.interval ?? .seconds(30)

        let antiEntropy = broadcastProtocol.antiEntropy
        pushPullCarriesValues =
            antiEntropy?.mode == .pushPull && antiEntropy?.fanout == 1
            && antiEntropy?.clock == .periodic
    }

    /// Returns the number of packets in which a node sends a value, or news about a member.
    func retransmitLimit(nodeCount: Int) -> Int {
        // The library multiplies by ceil(log10(n + 1)), which is the number of digits of n.
        multiplier * Int32(nodeCount).decimalDigitCount
    }
}
