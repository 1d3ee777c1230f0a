/// The protocol by which a node spreads values: three independent choices of dissemination,
/// batching and anti-entropy.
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
    /// nodes (`--gossip-peers neighbors`). The hub and memberlist do not support this.
    public var gossipsWithNeighbors = false
    /// The schedule of the batch timer (`--batch-clock`).
    package var batchClock = AntiEntropy.Clock.periodic

    package init(
        _ rule: DisseminationRule, batching: Batching = .eager, antiEntropy: AntiEntropy? = nil
    ) {
        self.rule = rule
        self.batching = batching
        self.antiEntropy = antiEntropy
    }
}

extension BroadcastProtocol {
    /// The traits of the dissemination rule.
    package var traits: ProtocolTraits { rule.traits }

    /// The strategy of the nodes; nil if the rule needs no messages or state of its own.
    var strategyType: (any DisseminationStrategy.Type)? { traits.strategyType?(self) }

    /// True if a node forwards each new value at once, to all neighbours but the sender.
    var floodsAtOnce: Bool { rule.floods && batching == .eager }

    /// True if `gossipsWithNeighbors` is supported.
    package var canGossipWithNeighbors: Bool { !traits.sending.knowsAllNodes }

    /// The links that values take.
    package var routing: ProtocolTraits.Routing {
        traits.routing == .random && gossipsWithNeighbors && canGossipWithNeighbors
            ? .given : traits.routing
    }

    /// True if the topology has no effect, because a protocol file never reads its neighbours.
    package var fileIgnoresTopology: Bool {
        traits.file?.declarations?.readsNeighbors == false && !gossipsWithNeighbors
    }

    /// True if another topology can change how values spread.
    package var usesTopology: Bool {
        let repairsAlongLinks = gossipsWithNeighbors && antiEntropy != nil
        return (routing == .given && !fileIgnoresTopology) || repairsAlongLinks
    }

    /// True if a node is known to forward a value as soon as it learns it, without a timer.
    package var forwardsAtOnce: Bool {
        let mayWait = traits.file.map { $0.declarations?.setsTimers ?? true } ?? false
        return batching == .eager && roundInterval == nil && !mayWait
    }

    /// The length of a round; nil unless values spread in rounds alone.
    package var roundInterval: TimeSpan? {
        rule.roundInterval ?? (rule.sendsNothing ? antiEntropy?.interval : nil)
    }

    /// The time for which a node checks a value from another node before it forwards it.
    package var validationTime: TimeSpan { traits.sending.validationTime?(rule) ?? .zero }

    /// Returns the nodes of a cluster that receive values, but pass none on. O(nodes).
    package func silentNodes(among nodeCount: Int) -> NodeSet {
        traits.sending.silentNodes?(rule, nodeCount) ?? NodeSet()
    }

    /// True if nodes keep version vectors. Those do not cover values from before a switch to this
    /// protocol.
    package var usesVectors: Bool { traits.recovery.carriesOrigins && strategyType != nil }

    /// True if a restarted node tells the others, without waiting for a message.
    package var announcesRestarts: Bool { traits.recovery.announcesRestarts }

    /// True if a node disseminates the values that it learns in an anti-entropy exchange.
    var relaysRepairs: Bool { antiEntropy?.relays ?? true }

    /// True if the strategy times its batches itself.
    var schedulesBatches: Bool { traits.sending.schedulesBatches?(rule) ?? false }

    /// The period of the node's batch timer; nil if it does not batch, or if its strategy schedules
    /// batches itself.
    package var batchTick: TimeSpan? {
        if schedulesBatches { return nil }
        return batching.interval ?? (traits.sending.alwaysBatches ? .milliseconds(1) : nil)
    }

    /// True if the gaps between batches are exponential, so that the interval is the mean wait of a
    /// value, and not its longest.
    package var hasPoissonBatches: Bool { batchTick != nil && batchClock == .poisson }

    /// True if a node forwards a new value as soon as it learns it.
    var flushesAtOnce: Bool { batching == .eager && !traits.sending.alwaysBatches }

    /// Returns the time between two exchanges of a node; nil if there are none.
    package func exchangeInterval(nodeCount: Int) -> TimeSpan? {
        antiEntropy.map {
            $0.interval * Int64(traits.recovery.exchangeScale?(nodeCount) ?? 1)
        }
    }

    /// Switches to another dissemination rule. Applies the rule's defaults, and removes the
    /// settings that it does not use.
    package mutating func adopt(_ new: DisseminationRule) {
        if new.name != rule.name {
            // The exchanges were the way in which values spread, and the new rounds replace them.
            if rule.sendsNothing && new.roundInterval != nil { antiEntropy = nil }
            // Such a rule has anti-entropy only if the user adds it.
            if new.traits.recovery.isBuiltIn { antiEntropy = nil }
            rule = new
            traits.tuning.adoptDefaults?(&self)
        } else if new.traits.file != nil || traits.file != nil {
            rule = new
        }
        if new.sendsNothing || new.roundInterval != nil || traits.sending.decidesWhenToSend {
            batching = .eager
        }
        if !canGossipWithNeighbors { gossipsWithNeighbors = false }
        if !traits.recovery.carriesOrigins { antiEntropy?.usesVectors = false }
    }
}

/// The policy that decides when a node forwards new values.
public enum Batching: Hashable, Sendable {
    /// At once: one message per value and neighbour.
    case eager
    /// Periodically: one message to each receiver, with the values that are new since the previous
    /// batch.
    ///
    /// The interval is above zero, and the first batch is sent at a random time within one interval
    /// of the start. If `sendsEmpty` is true, a batch is sent even without new values. On the
    /// `heap`, that costs two messages per node and interval under any load.
    case every(TimeSpan, sendsEmpty: Bool)

    /// The time between batches; nil if there are none.
    public var interval: TimeSpan? {
        if case .every(let interval, _) = self { interval } else { nil }
    }

    /// True if batches are sent even without new values.
    public var sendsEmpty: Bool {
        if case .every(_, true) = self { true } else { false }
    }
}

/// Anti-entropy: periodic exchanges with random peers, which repair what dissemination loses.
///
/// Demers et al., "Epidemic algorithms for replicated database maintenance", 1987.
public struct AntiEntropy: Hashable, Sendable {
    /// The content and direction of an exchange.
    public enum Mode: String, CaseIterable, Hashable, Sendable {
        /// The node sends all its values.
        case push
        /// The node sends a request, and the peer replies with all its values.
        case pull
        /// The node sends all its values, and the peer replies with all the values that it held
        /// before.
        case pushPull = "push-pull"
        /// The node sends a digest of its values. The peer replies with the values missing from the
        /// digest, and requests the values that it lacks itself. If both hold the same values,
        /// there is no reply.
        case pushPullDigest = "push-pull-digest"
    }

    /// The schedule of a node's exchanges.
    public enum Clock: String, CaseIterable, Hashable, Sendable {
        /// Every interval; the first one is at a random time within one interval of the start.
        case periodic
        /// After exponentially distributed gaps in whole microseconds, with the interval as their
        /// mean.
        case poisson
        /// At all multiples of the interval since the start, so that nodes with the same clock
        /// exchange in rounds.
        case synchronous
    }

    /// The time between two exchanges of a node; above zero.
    public var interval: TimeSpan
    /// The number of different random nodes in each exchange, 1 or more.
    ///
    /// If the cluster has fewer other nodes, the exchange is with all of them.
    public var fanout: Int
    /// The content and direction of each exchange.
    public var mode: Mode
    /// The times of the exchanges.
    public var clock = Clock.periodic
    /// True if a node disseminates the values that it learns in an exchange. Otherwise it passes
    /// them on only in its own exchanges.
    public var relays = true
    /// True if exchanges follow the textbook's model of rounds (`--strict-rounds`).
    ///
    /// A reply then has only the values that the node held at the start of its round, so a value
    /// travels one hop per round. A node without values does not push.
    public var hasStrictRounds = false
    /// True if nodes compare version vectors, in place of `mode`. This needs a rule whose messages
    /// carry the origin and sequence number of each value.
    package var usesVectors = false

    /// Creates exchanges with `fanout` nodes every `interval`, at a random phase, whose values are
    /// relayed.
    public init(_ mode: Mode, every interval: TimeSpan, fanout: Int) {
        self.mode = mode
        self.interval = interval
        self.fanout = fanout
    }

    /// Returns exchanges that push all values to `fanout` nodes every `interval`, at a random
    /// phase.
    public static func push(every interval: TimeSpan, fanout: Int, relays: Bool) -> AntiEntropy {
        var push = AntiEntropy(.push, every: interval, fanout: fanout)
        push.relays = relays
        return push
    }
}

/// An anti-entropy mode that users choose by name.
package struct AntiEntropyMode: Hashable, Sendable {
    fileprivate let mode: AntiEntropy.Mode
    /// True if nodes compare version vectors.
    package let usesVectors: Bool

    /// All modes.
    package static let all =
        AntiEntropy.Mode.allCases.map { AntiEntropyMode(mode: $0, usesVectors: false) }
        + [AntiEntropyMode(mode: .pushPullDigest, usesVectors: true)]

    /// The name on a command line.
    package var name: String { usesVectors ? Self.vectorsName : mode.rawValue }

    package static let vectorsName = "vectors"
}

extension BroadcastProtocol {
    /// The anti-entropy mode; nil for none. Changing the mode keeps the other anti-entropy
    /// settings.
    package var repairMode: AntiEntropyMode? {
        get { antiEntropy.map { AntiEntropyMode(mode: $0.mode, usesVectors: $0.usesVectors) } }
        set {
            antiEntropy = newValue.map { new in
                var changed = antiEntropy ?? AntiEntropy(new.mode, every: .seconds(5), fanout: 5)
                changed.mode = new.mode
                changed.usesVectors = new.usesVectors
                return changed
            }
        }
    }
}
