/// The settings of GossipSub, with the defaults of go-libp2p-pubsub 0.13.
package enum GossipSubKeys {
    package static let d = SettingKey<Int>("d", default: 6)
    package static let dLow = SettingKey<Int>("d-low", default: 5)
    package static let dHigh = SettingKey<Int>("d-high", default: 12)
    package static let dOut = SettingKey<Int>("d-out", default: 2)
    package static let dLazy = SettingKey<Int>("d-lazy", default: 6)
    package static let gossipFactor = SettingKey<Double>("gossip-factor", default: 0.25)
    package static let heartbeatInterval = SettingKey<TimeSpan>(
        "heartbeat-interval", default: .seconds(1))
    package static let mcacheLen = SettingKey<Int>("mcache-len", default: 5)
    package static let mcacheGossip = SettingKey<Int>("mcache-gossip", default: 3)
    package static let pruneBackoff = SettingKey<TimeSpan>("prune-backoff", default: .seconds(60))
    package static let idontwant = SettingKey<Bool>("idontwant", default: true)
    package static let idontwantThreshold = SettingKey<Int>("idontwant-threshold", default: 1_024)
    package static let validation = SettingKey<TimeSpan>("validation", default: .zero)
    package static let floodPublish = SettingKey<Bool>("flood-publish", default: false)
    package static let floodPublishLimit = SettingKey<Int>("flood-publish-limit", default: 0)
    package static let silentNodes = SettingKey<Double>("silent-nodes", default: 0)

    static let defaults: [DisseminationRule.OwnSetting] = [
        d.setting(), dLow.setting(), dHigh.setting(), dOut.setting(), dLazy.setting(),
        gossipFactor.setting(), heartbeatInterval.setting(), mcacheLen.setting(),
        mcacheGossip.setting(), pruneBackoff.setting(), idontwant.setting(),
        idontwantThreshold.setting(), validation.setting(), floodPublish.setting(),
        floodPublishLimit.setting(), silentNodes.setting(),
    ]
}
