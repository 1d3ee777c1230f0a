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

    /// The sizes of the largest values that the rule can send, in bytes.
    package struct ValueLimit: Sendable {
        /// The largest value that fits into one packet.
        package let inDatagram: Int
        /// The largest value when each packet has its own TCP connection.
        package let inStream: Int
    }

    /// The name on a command line.
    package let name: String
    /// The receivers of a value in a few words.
    package let summary: String
    package let routing: Routing
    /// A description of the rule's built-in loss recovery; nil if it relies on anti-entropy.
    package var ownRepair: String?
    /// Returns the rule's repair of some values, to which anti-entropy can be added.
    package var partialRepair: (@Sendable (DisseminationRule) -> Repair?)?
    /// True if each node pushes values to a mesh: some of its neighbours, its `NodeReport.links`.
    package var hasMesh = false
    /// The reason why a node with a value may never send it to a neighbour, as a predicate.
    package var omission: String?
    /// True if the nodes decide when to send, so that batching has no effect.
    package var decidesWhenToSend = false
    /// True if messages carry the origin of each value, so that anti-entropy can compare version
    /// vectors.
    package var carriesOrigins = false
    /// True if a comparison of version vectors falls back to a push, so that it needs no reply.
    var pushesToSilentPeers = false
    /// True if dissemination can miss nodes even without faults, so that only anti-entropy
    /// completes it.
    package var missesNodes = false
    /// True if every node knows all others, so that it never draws peers from a topology.
    package var knowsAllNodes = false
    /// True if nodes cannot send a value at once.
    package var alwaysBatches = false
    package var tunableSettings: [TunableSetting] = []
    /// The names of the settings in a library that implements the rule, keyed by our names; empty
    /// if the rule models no library.
    package var settingNames: [String: String] = [:]
    /// Nil if values of any size can be sent.
    package var valueLimit: ValueLimit?
    /// The result that the nodes work towards; nil if they spread values. A rule with a goal needs
    /// a `monitor` that tests for it.
    package var goal: ProtocolGoal?
    /// The metrics that only this rule has. Its `monitor` gives their values.
    package var metrics: [ProtocolMetric] = []
    /// The verbs whose purpose is declared. That of any other follows from the message's kind.
    package var verbs: [MessageVerb] = []
    /// The verb of messages that only offer the values that they name; nil if there is none. The
    /// simulation does not visit a receiver that holds them all.
    var announcement: MessageVerb?
    /// The file that defines the rule; nil for a built-in rule. It is indirect, because nodes copy
    /// their traits.
    @Indirect package var file: ProtocolFile? = nil
    /// Returns the words that follow the rule's name to state its own settings: ` with k = 2`.
    package var settingsPhrase: @Sendable (DisseminationRule) -> String = { _ in "" }
    /// Returns the time for which a node checks a value from another node before it forwards it.
    var validationTime: (@Sendable (DisseminationRule) -> TimeSpan)?
    /// Returns those of a number of nodes that receive values, but pass none on.
    var silentNodes: (@Sendable (DisseminationRule, _ nodeCount: Int) -> NodeSet)?
    /// Returns a sentence about own settings that contradict each other; nil if there are none.
    package var contradiction: (@Sendable (DisseminationRule) -> String?)?
    /// Returns a warning about own settings that do not take effect as given; nil if all do.
    package var adjustment: (@Sendable (DisseminationRule) -> String?)?
    /// Returns a sentence if results with values of this size are known to be unreliable.
    package var limitOfModel: (@Sendable (_ valueSize: Int) -> String?)?
    /// Returns the words for one of the rule's control messages; nil for any other message.
    var words: (@Sendable (ControlMessage) -> MessageWords?)?
    /// Applies the rule's default settings, except where the user has chosen a value.
    var adoptDefaults: (@Sendable (inout BroadcastProtocol) -> Void)?
    /// Returns the strategy of the nodes; nil if they need no messages or state of their own.
    var strategyType: (@Sendable (BroadcastProtocol) -> (any DisseminationStrategy.Type)?)?
    /// The monitor at the start of a run; nil if the rule shows nothing of its own.
    var monitor: (any ProtocolMonitor)?

    /// True if the rule has its own defaults for batching and anti-entropy.
    package var hasOwnDefaults: Bool { adoptDefaults != nil }

    package static func == (left: Self, right: Self) -> Bool {
        left.name == right.name && left.file == right.file
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(name) }
}
