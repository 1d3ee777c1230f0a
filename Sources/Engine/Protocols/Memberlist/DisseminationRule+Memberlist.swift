extension DisseminationRule {
    private static let retransmitMultKey = SettingKey("retransmit-mult", default: 4)
    private static let probesKey = SettingKey("probes", default: true)

    /// Returns the rule of `SWIMNode` or, without `probes`, of `MemberlistNode`.
    package static func memberlist(fanout: Int = 3, multiplier: Int = 4, probes: Bool = true)
        -> DisseminationRule
    {
        // A value must leave room for headers in a packet, which holds 1,400 bytes over UDP, and
        // 10 MiB over TCP.
        let valueLimit = ProtocolTraits.ValueSizeLimit(inDatagram: 1_300, inStream: 10_000_000)
        let traits = ProtocolTraits(
            name: "memberlist", routing: .random,
            strategyType: { broadcastProtocol in
                let runsFailureDetector = broadcastProtocol.rule.runsFailureDetector == true
                return runsFailureDetector ? SWIMNode.self : MemberlistNode.self
            },
            sending: .init(
                knowsAllNodes: true, mayMissNodesWithoutFaults: true, alwaysBatches: true,
                // `SWIMNode` times its own batches; `MemberlistNode` uses the standard timer.
                strategyTimesBatches: { rule in rule.runsFailureDetector == true }),
            recovery: .init(exchangeIntervalFactor: {
                MemberlistNode.exchangeIntervalFactor(nodeCount: $0)
            }),
            messages: .init(valueSizeLimit: valueLimit),
            tuning: memberlistTuning,
            reporting: .init(monitor: MemberlistMonitor()), wording: memberlistWording)
        let settings = [retransmitMultKey.setting(multiplier), probesKey.setting(probes)]
        return DisseminationRule(fanout: fanout, settings: settings, traits: traits)
    }

    /// If batching or anti-entropy is off at a switch to this rule, it is turned on with the
    /// library's interval.
    private static let memberlistTuning = ProtocolTraits.Tuning(
        settings: [
            .init(
                name: "dissemination-fanout", values: [1, 2, 3, 4, 6], valuesUnderFaults: [2, 3, 4]),
            .init(name: "retransmit-mult", values: [2, 3, 4, 6], valuesUnderFaults: [4, 6]),
        ],
        adoptDefaults: { broadcastProtocol in
            let defaults = GossipSettings(broadcastProtocol)
            if broadcastProtocol.batching == .eager {
                broadcastProtocol.batching = .every(defaults.interval, sendsEmpty: false)
            }
            if broadcastProtocol.antiEntropy == nil {
                broadcastProtocol.antiEntropy = AntiEntropy(
                    .pushPull, every: defaults.exchangeInterval, fanout: 1)
            }
        })

    private static let memberlistWording = ProtocolTraits.Wording(
        summary: "to a few random nodes, several times, as Consul does",
        librarySettingNames: [
            "batch-interval": "gossip_interval", "dissemination-fanout": "gossip_nodes",
            "retransmit-mult": "retransmit_mult", "gossip-interval": "push_pull_interval",
        ],
        verbName: { SWIMMessage.Verb(rawValue: $0)?.displayName },
        settingsPhrase: { ", multiplier \($0.retransmitMultiplier ?? 0)" },
        message: SWIMMessage.words(for:))

    /// The retransmit multiplier: a node sends each value this many times per decimal digit of the
    /// node count. Nil for any other rule.
    package var retransmitMultiplier: Int? {
        get { self[Self.retransmitMultKey] }
        set { self[Self.retransmitMultKey] = newValue }
    }

    /// True if nodes probe each other to detect failures; nil for any other rule.
    package var runsFailureDetector: Bool? {
        get { self[Self.probesKey] }
        set { self[Self.probesKey] = newValue }
    }
}

extension BroadcastProtocol {
    /// The protocol without failure detection, for hosts that offer only messages and no TCP
    /// streams.
    ///
    /// Any other rule stays unchanged, because a rule ignores a setting that it lacks.
    package var withoutProbes: BroadcastProtocol {
        var plain = self
        plain.rule.runsFailureDetector = false
        return plain
    }
}

extension Scenario {
    /// True if the rule is memberlist, with or without a failure detector.
    package var usesMemberlist: Bool { broadcastProtocol.rule.runsFailureDetector != nil }

    package var detectsFailures: Bool { broadcastProtocol.rule.runsFailureDetector == true }
}
