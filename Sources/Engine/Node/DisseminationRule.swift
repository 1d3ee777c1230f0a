/// A dissemination protocol, with its settings.
///
/// To add a protocol, put its `DisseminationStrategy` and its rule in a file of their own, as
/// `PlumtreeNode` does, and list the rule in `all`.
package struct DisseminationRule: Hashable, Sendable {
    /// The nodes to which a node without a strategy sends a new value.
    enum Receivers: Hashable, Sendable {
        case nobody
        /// Every neighbour except the one that sent the value.
        case neighbors
        /// `fanout` different random peers. Each batch goes to newly drawn nodes.
        case random
        /// Every other node, but only from the node that got the value from a client.
        case all
    }

    /// The number of random nodes that get a value or batch at a time.
    @RuleSetting package var fanout: Int?
    /// The retransmit multiplier: a node sends each value this many times per decimal digit of the
    /// node count.
    @RuleSetting package var multiplier: Int?
    /// The time after which a node asks for a value that was only announced to it.
    @RuleSetting package var graftTimeout: TimeSpan?
    /// The length of a round, in which a node contacts one random peer.
    @RuleSetting package var roundInterval: TimeSpan?
    /// The number of consecutive peers that knew a rumour, after which a node stops spreading it.
    @RuleSetting package var rumorCounter: Int?
    /// True if nodes probe each other to detect failures.
    @RuleSetting package var probes: Bool?
    /// True if probing nodes behave as in engine 3, so that its runs can be replayed. Values then
    /// have a separate exchange with any node, dead nodes get gossip for one exchange interval, and
    /// loss affects the messages of a stream but not its handshake. False without probes.
    @RuleSetting package var isLegacy: Bool?
    var receivers = Receivers.nobody
    /// The traits, in a one-element array, so that the rule's copies in a million nodes share
    /// storage.
    let shared: [ProtocolTraits]

    package var traits: ProtocolTraits { shared[0] }

    /// The name, without the settings.
    package var name: String { traits.name }

    /// The metrics that only this rule has.
    package var metrics: [ProtocolMetric] { traits.metrics }

    /// True if values go to all neighbours but their sender.
    package var floods: Bool { receivers == .neighbors }

    /// True if nodes forward new values, and send no other messages except for anti-entropy.
    package var repairsOnlyByGossip: Bool { receivers != .nobody }

    /// True if values spread by anti-entropy alone.
    package var sendsNothing: Bool { receivers == .nobody && traits.strategyType == nil }
}

/// A setting that only some rules have. In all other rules it is nil, and assignments are ignored.
@propertyWrapper
package struct RuleSetting<Value: Hashable & Sendable>: Hashable, Sendable {
    package var wrappedValue: Value? {
        didSet { if oldValue == nil || wrappedValue == nil { wrappedValue = oldValue } }
    }

    package init(wrappedValue: Value?) { self.wrappedValue = wrappedValue }
}

extension DisseminationRule {
    /// All rules with their default settings, in menu order.
    package static let all = [
        flood, infectAndDie(), direct, gossipOnly, plumtree(), hub, memberlist(), rumor(),
        pushSum(),
    ]

    /// A round that leaves time for a message and its reply at the default latency.
    package static let standardRoundInterval = TimeSpan.milliseconds(250)

    package static let flood = DisseminationRule(
        receivers: .neighbors,
        shared: [ProtocolTraits(name: "flood", summary: "to all neighbours", routing: .given)])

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

/// The properties that a dissemination rule declares, so that other code never has to test for a
/// particular rule.
package struct ProtocolTraits: Hashable, Sendable {
    /// The links that values take.
    package enum Routing: Hashable, Sendable {
        /// The links of the scenario's topology.
        case given
        /// The links of this topology, whatever the scenario says.
        case own(Overlay)
        /// Any links that the nodes choose. No links are drawn on screen.
        case random
    }

    /// A setting that the tuning search may vary.
    package struct TunableSetting: Sendable {
        package let name: String
        package let values: [Int]
        /// The values to try when messages can be lost; nil to use `values`.
        package var valuesUnderFaults: [Int]?
    }

    /// A library that implements the rule. Advice uses the library's names for its settings.
    package struct Library: Sendable {
        /// The library's name for each setting, keyed by our name.
        package let settingNames: [String: String]
        /// The size of the largest value that fits into one packet, in bytes.
        package let largestValue: Int
        /// The size of the largest value when each packet has its own TCP connection, in bytes.
        package let largestStreamedValue: Int
    }

    /// The name on a command line.
    package let name: String
    /// The receivers of a value in a few words.
    package let summary: String
    package let routing: Routing
    /// A description of the rule's built-in loss recovery; nil if it relies on anti-entropy.
    package var ownRepair: String?
    /// True if messages carry the origin of each value, so that anti-entropy can compare version
    /// vectors.
    package var carriesOrigins = false
    /// True if dissemination can miss nodes even without faults, so that only anti-entropy
    /// completes it.
    package var missesNodes = false
    /// True if nodes estimate the mean of their inputs.
    package var computesMean = false
    /// True if nodes cannot send a value at once.
    package var alwaysBatches = false
    package var tunableSettings: [TunableSetting] = []
    package var library: Library?
    /// The metrics that only this rule has.
    package var metrics: [ProtocolMetric] = []
    /// Applies the rule's default settings, except where the user has chosen a value.
    var adoptDefaults: @Sendable (inout BroadcastProtocol) -> Void = { _ in }
    /// Returns the strategy of the nodes; nil if they need no messages or state of their own.
    var strategyType: (@Sendable (BroadcastProtocol) -> (any DisseminationStrategy.Type)?)?

    package static func == (left: Self, right: Self) -> Bool { left.name == right.name }

    package func hash(into hasher: inout Hasher) { hasher.combine(name) }
}
