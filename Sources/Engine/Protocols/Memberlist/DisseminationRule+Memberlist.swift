/// The rule `--protocol memberlist`, which simulates HashiCorp's library of that name: its traits,
/// its settings, and the words for them.
extension DisseminationRule {
    private static let retransmitMultKey = SettingKey("retransmit-mult", default: 4)
    private static let probesKey = SettingKey("probes", default: true)
    private static let legacyKey = SettingKey("legacy", default: false)

    /// Returns the rule of `SWIMNode` or, without `probes`, of `MemberlistNode`.
    package static func memberlist(fanout: Int = 3, multiplier: Int = 4, probes: Bool = true)
        -> DisseminationRule
    {
        let traits = ProtocolTraits(
            name: "memberlist", routing: .random,
            strategyType: { $0.rule.probes == true ? SWIMNode.self : MemberlistNode.self },
            sending: .init(
                knowsAllNodes: true, missesNodes: true, alwaysBatches: true,
                schedulesBatches: { $0.probes == true }),
            recovery: .init(exchangeScale: { MemberlistNode.exchangeScale(nodeCount: $0) }),
            messages: .init(valueLimit: .init(inDatagram: 1_300, inStream: 10_000_000)),
            tuning: memberlistTuning,
            reporting: .init(monitor: MemberlistMonitor()), wording: memberlistWording)
        let settings = [
            retransmitMultKey.setting(multiplier), probesKey.setting(probes),
            legacyKey.setting(false),
        ]
        return DisseminationRule(fanout: fanout, settings: settings, traits: traits)
    }

    /// The values that a search for good settings tries, and the library's batches and push/pull
    /// for a protocol that has none.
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
            broadcastProtocol.antiEntropy =
                broadcastProtocol.antiEntropy
                ?? AntiEntropy(.pushPull, every: defaults.exchangeInterval, fanout: 1)
        })

    /// The words for the protocol. `settingNames` maps our options to the library's names.
    private static let memberlistWording = ProtocolTraits.Wording(
        summary: "to a few random nodes, several times, as Consul does",
        settingNames: [
            "batch-interval": "gossip_interval", "dissemination-fanout": "gossip_nodes",
            "retransmit-mult": "retransmit_mult", "gossip-interval": "push_pull_interval",
        ],
        verbName: { SWIMMessage.Verb(rawValue: $0)?.displayName },
        settingsPhrase: { ", multiplier \($0.multiplier ?? 0)" },
        message: SWIMMessage.words(for:))

    /// The retransmit multiplier: a node sends each value this many times per decimal digit of the
    /// node count.
    package var multiplier: Int? {
        get { self[Self.retransmitMultKey] }
        set { self[Self.retransmitMultKey] = newValue }
    }

    /// True if nodes probe each other to detect failures; nil if they keep no member lists.
    package var probes: Bool? {
        get { self[Self.probesKey] }
        set { self[Self.probesKey] = newValue }
    }

    /// True if probing nodes behave as in engine 3, so that its runs can be replayed. Values then
    /// have a separate exchange with any node, dead nodes get gossip for one exchange interval, and
    /// loss affects the messages of a stream but not its handshake. False without probes.
    package var isLegacy: Bool? {
        get { self[Self.legacyKey] }
        set { self[Self.legacyKey] = newValue }
    }
}

extension BroadcastProtocol {
    /// The protocol without failure detection, for hosts that offer only messages and no TCP
    /// streams.
    package var withoutProbes: BroadcastProtocol {
        var plain = self
        plain.rule.probes = false
        plain.rule.isLegacy = false
        return plain
    }
}

extension Scenario {
    /// True if the nodes keep member lists, with or without a failure detector.
    package var keepsMemberLists: Bool { broadcastProtocol.rule.probes != nil }

    /// True if the nodes run a failure detector (SWIM).
    package var detectsFailures: Bool { broadcastProtocol.rule.probes == true }
}
