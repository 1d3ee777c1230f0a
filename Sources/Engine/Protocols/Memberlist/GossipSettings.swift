/// The gossip settings of a `MemberlistNode` or a `SWIMNode`, which follow HashiCorp's memberlist.
struct GossipSettings: Hashable, Sendable {
    /// The time between two rounds of gossip.
    let interval: TimeSpan
    /// The number of peers that get a packet in each round.
    let fanout: Int
    /// The number of times that a value is sent, per decimal digit of the node count.
    private let multiplier: Int
    /// The time between two push/pulls, which exchange the whole state, in a small cluster.
    let exchangeInterval: TimeSpan
    /// True if the node follows an older model; see `DisseminationRule.isLegacy`.
    let isLegacy: Bool
    /// True if values travel in memberlist's own push/pull, which then carries both members and
    /// values. The library lacks any other `--gossip-mode`, `--gossip-fanout` or `--gossip-clock`,
    /// so such anti-entropy uses a separate timer. With a failure detector, both kinds of exchange
    /// skip peers that are not alive.
    let exchangesValues: Bool

    /// Takes the settings from `broadcastProtocol`, with memberlist's defaults for the rest.
    init(_ broadcastProtocol: BroadcastProtocol) {
        interval = broadcastProtocol.batching.interval ?? .milliseconds(200)
        fanout = broadcastProtocol.rule.fanout ?? 3
        multiplier = broadcastProtocol.rule.multiplier ?? 4
        exchangeInterval = broadcastProtocol.antiEntropy?.interval ?? .seconds(30)
        isLegacy = broadcastProtocol.rule.isLegacy == true

        let repair = broadcastProtocol.antiEntropy
        exchangesValues =
            !isLegacy && repair?.mode == .pushPull && repair?.fanout == 1
            && repair?.clock == .periodic
    }

    /// Returns the number of packets in which a value or an update is sent.
    func retransmitLimit(nodeCount: Int) -> Int {
        // ceil(log10(n + 1)) is the number of digits of n.
        multiplier * Int32(nodeCount).decimalDigitCount
    }
}
