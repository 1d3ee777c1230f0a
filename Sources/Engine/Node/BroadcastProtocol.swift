/// The protocol by which a node spreads values. It combines three choices: where a new value goes
/// (`rule`), when it is sent (`batching`), and how lost values are repaired (`antiEntropy`).
///
/// For example, the preset `blog-heap-batched` floods a topology in batches every 50 ms, and pushes
/// all values to five random nodes every 5 s.
public struct BroadcastProtocol: Hashable, Sendable {
    /// The way in which new values spread.
    package var rule: DisseminationRule
    /// The time at which a new value is sent.
    public var batching: Batching
    /// The anti-entropy that repairs what dissemination loses; nil for none.
    public var antiEntropy: AntiEntropy?
    /// True if a node draws its random peers from its neighbours in the topology, and not from all
    /// nodes (`--gossip-peers neighbors`). The rules `hub` and `memberlist` do not support this,
    /// because their nodes know all others.
    public var gossipsWithNeighbors = false
    /// The schedule of the batch timer (`--batch-clock`), with the same choices as anti-entropy's.
    package var batchClock = AntiEntropy.Clock.periodic

    /// Creates a flood; by default an eager one, without anti-entropy.
    public init(batching: Batching = .eager, antiEntropy: AntiEntropy? = nil) {
        self.init(.flood, batching: batching, antiEntropy: antiEntropy)
    }

    package init(
        _ rule: DisseminationRule, batching: Batching = .eager, antiEntropy: AntiEntropy? = nil
    ) {
        self.rule = rule
        self.batching = batching
        self.antiEntropy = antiEntropy
    }
}

/// The policy that decides when a node forwards new values.
public enum Batching: Hashable, Sendable {
    /// At once: one message per value and neighbour.
    case eager
    /// Periodically: one message to each receiver, with the values that are new since the previous
    /// batch.
    ///
    /// The interval is above zero. With the default clock, a flood sends its first batch at a
    /// random time within one interval of the start. With `sendsEmpty`, it sends a batch even
    /// without new values: one message per neighbour and interval under any load.
    case every(TimeSpan, sendsEmpty: Bool)

    /// The time between batches; nil if there are none.
    public var interval: TimeSpan? {
        if case .every(let interval, _) = self { interval } else { nil }
    }

    /// True if batches are sent even without new values.
    public var sendsEmpty: Bool {
        if case .every(_, let sendsEmpty) = self { sendsEmpty } else { false }
    }
}
