/// The properties that a dissemination rule declares, so that other code never has to test for a
/// particular rule.
///
/// For example, the rule `hub` repairs losses itself. It declares `recovery.hasBuiltInFullRepair`,
/// and other code asks for that trait instead of the rule's name. A trait that depends on settings
/// is a closure, which is nil for the rules that lack the trait.
package struct ProtocolTraits: Hashable, Sendable {
    /// The links that values take.
    package enum Routing: Hashable, Sendable {
        /// The links of the scenario's topology.
        case scenarioTopology
        /// The links of a topology that belongs to the rule, such as the hub's star, whatever the
        /// scenario says.
        case fixedTopology(ClusterTopology)
        /// Any links that the nodes choose. No links are drawn on screen.
        case random
    }

    /// The name on a command line.
    package let name: String
    package let routing: Routing
    /// Returns the type of the nodes' strategy; nil if they need no messages or state of their own
    /// under these settings.
    var strategyType: (@Sendable (BroadcastProtocol) -> (any DisseminationStrategy.Type)?)?
    /// The result that the nodes work towards, such as push-sum's average; nil if they only spread
    /// values. A rule with a goal needs a `reporting.monitor` that tests for it.
    package var goal: ProtocolGoal?
    /// The Python file that defines the rule; nil for a built-in rule. It is stored on the heap,
    /// which keeps copies of the traits small.
    @Indirect package var file: ProtocolFile? = nil

    package var sending = Sending()
    package var recovery = Recovery()
    package var messages = Messages()
    package var tuning = Tuning()
    package var reporting = Reporting()
    package let wording: Wording

    /// Closures cannot be compared, so the name and the file identify the traits.
    package static func == (left: Self, right: Self) -> Bool {
        left.name == right.name && left.file == right.file
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(name) }
}

// MARK: - Behaviour

extension ProtocolTraits {
    /// The receivers of new values, and the time at which they are sent.
    package struct Sending: Sendable {
        /// True if each node pushes new values to a mesh, a subset of its neighbours that it
        /// chooses and reports as `NodeReport.links`.
        package var hasMesh = false
        /// True if every node knows all others, so that it never draws peers from a topology.
        package var knowsAllNodes = false
        /// True if the rule counts on anti-entropy for the nodes that its dissemination misses even
        /// without faults, as memberlist does.
        package var mayMissNodesWithoutFaults = false
        /// True if the nodes decide when to send, so that batching has no effect.
        package var decidesWhenToSend = false
        /// True if nodes send values only on a timer, even if the batching is `eager`.
        package var alwaysBatches = false
        /// True if the strategy sends its retries as part of its batches, so that it must be told
        /// when the batching changes.
        var retriesInBatches = false
        /// Returns true if the strategy times its batches itself, in place of the node's timer.
        var strategyTimesBatches: (@Sendable (DisseminationRule) -> Bool)?
        /// Returns the time for which a node checks a value from another node before it forwards
        /// it.
        var validationTime: (@Sendable (DisseminationRule) -> TimeSpan)?
        /// Returns the nodes of a cluster that receive values, but pass none on.
        var silentNodes: (@Sendable (DisseminationRule, _ nodeCount: Int) -> NodeSet)?
    }

    /// The ways in which nodes get the values that they have missed.
    package struct Recovery: Sendable {
        /// True if the rule recovers all missed values itself, without anti-entropy.
        package var hasBuiltInFullRepair = false
        /// Returns the rule's own way of recovering some, but not all, missed values, such as
        /// retries. Anti-entropy can be added to cover the rest.
        package var partialRepair: (@Sendable (DisseminationRule) -> Repair?)?
        /// True if messages carry the origin of each value, so that anti-entropy can compare
        /// version vectors.
        package var carriesOrigins = false
        /// True if a node sends values unasked to a peer that does not answer a comparison of
        /// version vectors. Values then also cross a link that works in only one direction.
        var pushesToSilentPeers = false
        /// True if a restarted node must contact the others, because they may never send to it
        /// otherwise.
        var announcesRestarts = false
        /// Returns the factor that stretches the anti-entropy interval in a cluster of this size.
        var exchangeIntervalFactor: (@Sendable (_ nodeCount: Int) -> Int)?
    }

    package struct Messages: Sendable {
        /// The verbs for which the rule declares a purpose.
        package var verbs: [MessageVerb] = []
        /// The verb of messages that only name values that their sender can supply, such as
        /// GossipSub's IHAVE; nil if there is none. If the receiver already holds all those values,
        /// the simulation saves time by not passing the message to the node.
        var announcement: MessageVerb?
        /// The limit on the size of a value; nil if values of any size can be sent.
        package var valueSizeLimit: ValueSizeLimit?
    }

    /// The sizes of the largest values that the rule can send, in bytes.
    package struct ValueSizeLimit: Sendable {
        /// The largest value that fits into one packet.
        package let inDatagram: Int
        /// The largest value when each packet has its own TCP connection.
        package let inStream: Int
    }
}

// MARK: - Settings and reports

extension ProtocolTraits {
    /// The rule's defaults, and the settings that a search may vary.
    package struct Tuning: Sendable {
        package var settings: [TunableSetting] = []
        /// Adjusts the batching and anti-entropy of a protocol that has just switched to this rule.
        var adoptDefaults: (@Sendable (inout BroadcastProtocol) -> Void)?

        /// True if the rule has its own defaults for batching and anti-entropy.
        package var hasOwnDefaults: Bool { adoptDefaults != nil }
    }

    /// A setting that the search for a protocol's best settings may vary.
    package struct TunableSetting: Sendable {
        package let name: String
        package let values: [Int]
        /// The values to try when messages can be lost; nil to use `values`.
        package var valuesUnderFaults: [Int]?
    }

    package struct Reporting: Sendable {
        /// The metrics that only this rule has. Its `monitor` gives their values.
        package var metrics: [ProtocolMetric] = []
        /// The initial state of the observer that measures a run under this rule; nil if the rule
        /// shows nothing of its own.
        var monitor: (any ProtocolMonitor)?
    }
}
