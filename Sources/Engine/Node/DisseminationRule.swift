/// A dissemination protocol, with its settings: the choice that `--protocol` makes.
///
/// A simple rule, such as the flood, only names the `receivers` of a new value. A rule with its own
/// messages or state names a `DisseminationStrategy` in its `traits`.
///
/// To add a protocol, put its `DisseminationStrategy` and its rule in a file in `Protocols`, and
/// list the rule in `all`. For marks and metrics of its own, add a `ProtocolMonitor`.
package struct DisseminationRule: Hashable, Sendable {
    /// The nodes to which a node without a strategy sends a new value.
    enum Receivers: Hashable, Sendable {
        /// No node. Either a strategy does the sending, or values spread by anti-entropy alone.
        case nobody
        /// Every neighbour except the one that sent the value.
        case neighbors
        /// `fanout` different random peers. Each batch goes to newly drawn nodes.
        case random
        /// Every other node, but only from the node that got the value from a client.
        case all
    }

    /// A setting that only one rule has. `value` encodes it as an integer: a time in
    /// microseconds, a fraction in millionths, a flag as 0 or 1. Its `SettingKey` converts it.
    struct RuleSpecificSetting: Hashable, Sendable {
        let name: String
        var value: Int
    }

    /// The default length of a round. It leaves time for a message and its reply at the default
    /// latency of 100 ms.
    package static let standardRoundInterval = TimeSpan.milliseconds(250)

    /// The number of random nodes that get a value or batch at a time; nil if the rule has no such
    /// setting.
    @RuleSetting package var fanout: Int?
    /// The length of a round; nil if the rule has no rounds.
    @RuleSetting package var roundInterval: TimeSpan?
    /// The settings that only this rule has. The rule's source file declares a `SettingKey` for
    /// each.
    private(set) var settings: [RuleSpecificSetting] = []
    /// The nodes that get a new value, unless a strategy sends it.
    private(set) var receivers = Receivers.nobody
    /// The rule's name, strategy and other fixed properties. Every node has a copy of the rule, so
    /// the traits are stored on the heap, where all copies share them.
    @Indirect package var traits: ProtocolTraits

    /// The name, without the settings.
    package var name: String { traits.name }

    /// The metrics that only this rule has.
    package var metrics: [ProtocolMetric] { traits.reporting.metrics }

    /// True if values go to all neighbours but their sender.
    package var floods: Bool { receivers == .neighbors }

    /// True if the origin sends a value to all nodes, so that none forwards it.
    package var sendsToAll: Bool { receivers == .all }

    /// True if nodes simply forward new values to the `receivers`, without acknowledgements or
    /// retries.
    package var forwardsWithoutRetries: Bool { receivers != .nobody }

    /// True if the rule itself sends nothing, so that values spread by anti-entropy alone.
    package var sendsNothing: Bool { receivers == .nobody && traits.strategyType == nil }

    /// The value of a setting; nil if the rule lacks the setting. An assignment is ignored if the
    /// rule lacks the setting, or if the new value is nil.
    package subscript<Value>(key: SettingKey<Value>) -> Value? {
        get { settings.first { $0.name == key.name }.map { Value.restored(from: $0.value) } }
        set {
            guard let newValue, let index = settings.firstIndex(where: { $0.name == key.name })
            else { return }
            settings[index].value = newValue.storedValue
        }
    }

    /// Returns the value of a setting, or its default if the rule lacks it.
    func value<Value>(_ key: SettingKey<Value>) -> Value { self[key] ?? key.defaultValue }
}

/// A setting that some rules have and others lack, such as the fan-out. The initial value decides:
/// a setting that starts as nil ignores all assignments, and any other setting ignores nil.
@propertyWrapper
package struct RuleSetting<Value: Hashable & Sendable>: Hashable, Sendable {
    package var wrappedValue: Value? {
        didSet {
            // A rule can neither gain the setting nor lose it.
            if oldValue == nil || wrappedValue == nil { wrappedValue = oldValue }
        }
    }

    package init(wrappedValue: Value?) { self.wrappedValue = wrappedValue }
}
