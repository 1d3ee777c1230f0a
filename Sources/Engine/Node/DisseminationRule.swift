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
        case nobody
        /// Every neighbour except the one that sent the value.
        case neighbors
        /// `fanout` different random peers. Each batch goes to newly drawn nodes.
        case random
        /// Every other node, but only from the node that got the value from a client.
        case all
    }

    /// The value of a `SettingKey`.
    struct OwnSetting: Hashable, Sendable {
        let name: String
        var value: Int
    }

    /// A round that leaves time for a message and its reply at the default latency.
    package static let standardRoundInterval = TimeSpan.milliseconds(250)

    /// The number of random nodes that get a value or batch at a time.
    @RuleSetting package var fanout: Int?
    /// The length of a round, in which a node contacts one random peer.
    @RuleSetting package var roundInterval: TimeSpan?
    /// The settings that only this rule has. Its file declares a `SettingKey` for each.
    var settings: [OwnSetting] = []
    /// The nodes that get a new value, unless a strategy sends it.
    var receivers = Receivers.nobody
    /// The traits. They are indirect, so that the rule's copies in a million nodes share them.
    @Indirect package var traits: ProtocolTraits

    /// The name, without the settings.
    package var name: String { traits.name }

    /// The metrics that only this rule has.
    package var metrics: [ProtocolMetric] { traits.reporting.metrics }

    /// True if values go to all neighbours but their sender.
    package var floods: Bool { receivers == .neighbors }

    /// True if the origin sends a value to all nodes, so that none forwards it.
    package var sendsToAll: Bool { receivers == .all }

    /// True if nodes forward new values, and send no other messages except for anti-entropy.
    package var repairsOnlyByGossip: Bool { receivers != .nobody }

    /// True if values spread by anti-entropy alone.
    package var sendsNothing: Bool { receivers == .nobody && traits.strategyType == nil }
}

/// A setting that several rules have. In all other rules it is nil, and assignments are ignored.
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
