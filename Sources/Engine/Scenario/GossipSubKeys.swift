/// The settings of the GossipSub protocol, with the defaults of go-libp2p-pubsub 0.13.
///
/// Each key has the name of a command-line option, and is a subscript of a `DisseminationRule`, as
/// in `rule[GossipSubKeys.mcacheLen] = 6`.
///
/// A GossipSub node forwards new values to a few peers, its *mesh*. It *grafts* a peer to add
/// it to the mesh, and *prunes* a peer to remove it. At each periodic *heartbeat*, it repairs its
/// mesh, and tells some other peers which values it has, in an IHAVE message.
package enum GossipSubKeys {
    // MARK: The mesh

    /// The desired number of peers in a node's mesh, called D.
    package static let d = SettingKey<Int>("d", default: 6)
    /// With fewer peers than this in its mesh, a node grafts peers until it has D.
    package static let dLow = SettingKey<Int>("d-low", default: 5)
    /// With at least this many peers in its mesh, a node prunes peers until it has D.
    package static let dHigh = SettingKey<Int>("d-high", default: 12)
    /// The number of mesh peers that a node should have over connections that it opened.
    package static let dOut = SettingKey<Int>("d-out", default: 2)

    // MARK: Heartbeats

    /// The number of peers outside the mesh that get an IHAVE at a heartbeat.
    package static let dLazy = SettingKey<Int>("d-lazy", default: 6)
    /// The share of the peers outside the mesh that get an IHAVE, if that is more than `dLazy`.
    package static let gossipFactor = SettingKey<Double>("gossip-factor", default: 0.25)
    /// The time between two heartbeats.
    package static let heartbeatInterval = SettingKey<TimeSpan>(
        "heartbeat-interval", default: .seconds(1))
    /// The number of heartbeats for which a node serves a value from its message cache.
    package static let mcacheLen = SettingKey<Int>("mcache-len", default: 5)
    /// The number of heartbeats in which a node names a value in its IHAVE messages.
    package static let mcacheGossip = SettingKey<Int>("mcache-gossip", default: 3)
    /// The time until a pruned peer may be grafted again.
    package static let pruneBackoff = SettingKey<TimeSpan>("prune-backoff", default: .seconds(60))

    // MARK: Forwarding

    /// True if a node that gets the first copy of a value asks its mesh not to send another.
    package static let idontwant = SettingKey<Bool>("idontwant", default: true)
    /// The smallest size of a value, in bytes, for which a node sends that IDONTWANT message.
    package static let idontwantThreshold = SettingKey<Int>("idontwant-threshold", default: 1_024)
    /// The time for which a node checks a value before it forwards it.
    package static let validation = SettingKey<TimeSpan>("validation", default: .zero)
    /// True if the origin of a value sends it to all its peers, the mesh first. This is called
    /// *flood publishing*.
    package static let floodPublish = SettingKey<Bool>("flood-publish", default: false)
    /// The number of bytes per value after which flood publishing stops; 0 for no limit.
    package static let floodPublishLimit = SettingKey<Int>("flood-publish-limit", default: 0)
    /// The share of the nodes that stay in the mesh, but pass on no values.
    package static let silentNodes = SettingKey<Double>("silent-nodes", default: 0)

    /// All settings with their defaults, as a new GossipSub rule stores them.
    static let defaults: [DisseminationRule.RuleSpecificSetting] = [
        d.setting(), dLow.setting(), dHigh.setting(), dOut.setting(), dLazy.setting(),
        gossipFactor.setting(), heartbeatInterval.setting(), mcacheLen.setting(),
        mcacheGossip.setting(), pruneBackoff.setting(), idontwant.setting(),
        idontwantThreshold.setting(), validation.setting(), floodPublish.setting(),
        floodPublishLimit.setting(), silentNodes.setting(),
    ]
}
