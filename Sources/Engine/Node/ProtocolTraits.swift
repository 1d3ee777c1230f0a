/// The properties that a dissemination rule declares, so that other code never has to test for a
/// particular rule.
///
/// For example, the hub's rule declares `recovery.isBuiltIn`, and other code asks for that trait
/// instead of the rule's name. A trait that depends on settings is a closure.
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

    /// The name on a command line.
    package let name: String
    package let routing: Routing
    /// Returns the strategy of the nodes; nil if they need no messages or state of their own.
    var strategyType: (@Sendable (BroadcastProtocol) -> (any DisseminationStrategy.Type)?)?
    /// The result that the nodes work towards; nil if they spread values. A rule with a goal needs
    /// a `monitor` that tests for it.
    package var goal: ProtocolGoal?
    /// The file that defines the rule; nil for a built-in rule. It is indirect, because nodes copy
    /// their traits.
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
        /// True if each node pushes values to a mesh: some of its neighbours, its
        /// `NodeReport.links`.
        package var hasMesh = false
        /// True if every node knows all others, so that it never draws peers from a topology.
        package var knowsAllNodes = false
        /// True if dissemination can miss nodes even without faults, so that only anti-entropy
        /// completes it.
        package var missesNodes = false
        /// True if the nodes decide when to send, so that batching has no effect.
        package var decidesWhenToSend = false
        /// True if nodes cannot send a value at once.
        package var alwaysBatches = false
        /// True if the strategy's retries ride on batches, so that it must be told of new batching.
        var retriesInBatches = false
        /// Returns true if the strategy times its batches itself, in place of the node's timer.
        var schedulesBatches: (@Sendable (DisseminationRule) -> Bool)?
        /// Returns the time for which a node checks a value from another node before it forwards
        /// it.
        var validationTime: (@Sendable (DisseminationRule) -> TimeSpan)?
        /// Returns the nodes of a cluster that receive values, but pass none on.
        var silentNodes: (@Sendable (DisseminationRule, _ nodeCount: Int) -> NodeSet)?
    }

    /// The ways in which nodes get the values that they have missed.
    package struct Recovery: Sendable {
        /// True if the rule does not rely on anti-entropy.
        package var isBuiltIn = false
        /// Returns the rule's repair of some values, to which anti-entropy can be added.
        package var partialRepair: (@Sendable (DisseminationRule) -> Repair?)?
        /// True if messages carry the origin of each value, so that anti-entropy can compare
        /// version vectors.
        package var carriesOrigins = false
        /// True if a comparison of version vectors falls back to a push, so that it needs no reply.
        var pushesToSilentPeers = false
        /// True if a restarted node must speak first, because other nodes may never write to it.
        var announcesRestarts = false
        /// Returns the factor that stretches the anti-entropy interval in a cluster of this size.
        var exchangeScale: (@Sendable (_ nodeCount: Int) -> Int)?
    }

    /// The rule's own messages.
    package struct Messages: Sendable {
        /// The verbs with a declared purpose. Any other verb gets its purpose from the message's
        /// kind.
        package var verbs: [MessageVerb] = []
        /// The verb of messages that only offer the values that they name; nil if there is none.
        /// The simulation does not visit a receiver that holds them all.
        var announcement: MessageVerb?
        /// Nil if values of any size can be sent.
        package var valueLimit: ValueLimit?
    }

    /// The sizes of the largest values that the rule can send, in bytes.
    package struct ValueLimit: Sendable {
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
        /// Applies the rule's default settings, except where the user has chosen a value.
        var adoptDefaults: (@Sendable (inout BroadcastProtocol) -> Void)?

        /// True if the rule has its own defaults for batching and anti-entropy.
        package var hasOwnDefaults: Bool { adoptDefaults != nil }
    }

    /// A setting that the tuning search may vary.
    package struct TunableSetting: Sendable {
        package let name: String
        package let values: [Int]
        /// The values to try when messages can be lost; nil to use `values`.
        package var valuesUnderFaults: [Int]?
    }

    /// The rule's own measurements.
    package struct Reporting: Sendable {
        /// The metrics that only this rule has. Its `monitor` gives their values.
        package var metrics: [ProtocolMetric] = []
        /// The monitor at the start of a run; nil if the rule shows nothing of its own.
        var monitor: (any ProtocolMonitor)?
    }
}
