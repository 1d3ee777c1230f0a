import Engine

/// The settings of GossipSub, with the names of its specification: `--d 8 --d-lazy 6`.
///
/// A node forwards values to the peers in its *mesh*, which it *grafts* (adds) and *prunes*
/// (removes) at each heartbeat. To other peers it only announces values, with IHAVE messages.
///
/// Most settings are built from a key in `GossipSubKeys`, which has the option's name (`dLow` is
/// `--d-low`) and finds its value in the protocol's rule.
extension Setting {
    static let gossipSub = mesh + lazyGossip + forwarding

    /// The size of the mesh, and its upkeep.
    private static let mesh = [
        Setting(
            "d", .spreading,
            """
            GossipSub's D: the desired number of peers in a node's mesh. It also sets --d-low to \
            3/4 of D, and --d-high to 3/2 of D or 12. (default: 6)
            """,
            .wholeNumber(0...1_000), example: "8", steps: degreeSteps,
            get: { $0.broadcastProtocol.rule.meshDegree },
            set: { $0.broadcastProtocol.rule.meshDegree = $1 }, ifAbsent: notGossipSub),
        countSetting(
            GossipSubKeys.dLow,
            "With fewer peers in its mesh, a node grafts up to D. (default: 5)"
        )
        .withLeadingSetting("d"),
        countSetting(
            GossipSubKeys.dHigh,
            "With this many peers in its mesh, a node prunes to D. (default: 12)"
        )
        .withLeadingSetting("d"),
        countSetting(
            GossipSubKeys.dOut,
            "The mesh peers that a node has dialled itself: at most D/2, and below --d-low. "
                + "(default: 2)"),
        keyedSetting(
            GossipSubKeys.heartbeatInterval,
            "The time between mesh repairs and IHAVEs. (default: 1s)",
            .interval, example: "700ms", steps: ["100ms", "200ms", "500ms", "700ms", "1s", "2s"]),
        keyedSetting(
            GossipSubKeys.pruneBackoff,
            "The time until a pruned peer may be grafted again. (default: 60s)",
            .duration(in: .seconds), example: "60s", steps: ["1s", "10s", "60s"]),
    ]

    /// The announcements to peers outside the mesh.
    private static let lazyGossip = [
        countSetting(
            GossipSubKeys.dLazy,
            "The peers outside the mesh that get an IHAVE at a heartbeat. (default: 6)"),
        shareSetting(
            GossipSubKeys.gossipFactor,
            "The share of those peers that get an IHAVE, if that is more. (default: 0.25)"),
        countSetting(
            GossipSubKeys.mcacheLen,
            "The heartbeats for which a node serves a value. (default: 5)"),
        countSetting(
            GossipSubKeys.mcacheGossip,
            "The heartbeats in which it announces a value. (default: 3)"),
    ]

    /// The sending of the values themselves.
    private static let forwarding = [
        keyedSetting(
            GossipSubKeys.idontwant,
            "On a first copy, ask the mesh not to send the value (GossipSub 1.2). (default: on)",
            .flag),
        keyedSetting(
            GossipSubKeys.idontwantThreshold,
            "The smallest --value-size with IDONTWANT. (default: 1024)",
            .bytes(upTo: 100_000_000), example: "1024, bytes",
            steps: ["0", "1024", "10000", "100000", "1000000"]),
        keyedSetting(
            GossipSubKeys.validation,
            "The time that a node checks a value before it forwards it. (default: 0ms)",
            .duration(in: .milliseconds), example: "50ms",
            steps: ["0ms", "1ms", "10ms", "20ms", "50ms", "100ms", "200ms"]),
        keyedSetting(
            GossipSubKeys.floodPublish,
            "A value's origin sends it to all its peers, the mesh first. (default: off)", .flag),
        keyedSetting(
            GossipSubKeys.floodPublishLimit,
            "The bytes per value after which flood publishing stops; 0 for no limit. (default: 0)",
            .bytes(upTo: 1_000_000_000), example: "12.5MB",
            steps: ["0", "100000", "1000000", "12500000"],
            inactivity: ifNoFloodPublishing),
        shareSetting(
            GossipSubKeys.silentNodes,
            "The share of nodes, evenly spaced by number, that stay in the mesh but pass on no "
                + "values. (default: 0)"),
    ]

    private static let degreeSteps = [
        "0", "1", "2", "3", "4", "5", "6", "8", "10", "12", "16", "24",
    ]

    private static let notGossipSub = Inactivity(
        reason: "not gossipsub", advice: "needs GossipSub: choose '--protocol gossipsub'.")

    @Sendable private static func ifNoFloodPublishing(_ scenario: Scenario) -> Inactivity? {
        // Other protocols lack the key. For them, `keyedSetting` gives the reason `notGossipSub`.
        guard let isOn = scenario.broadcastProtocol.rule[GossipSubKeys.floodPublish] else {
            return nil
        }

        return isOn ? nil : Inactivity(reason: "no flood publishing", advice: nil)
    }

    private static func countSetting(_ key: SettingKey<Int>, _ help: String) -> Setting {
        keyedSetting(key, help, .wholeNumber(0...2_000), example: "6", steps: degreeSteps)
    }

    private static func shareSetting(_ key: SettingKey<Double>, _ help: String) -> Setting {
        keyedSetting(
            key, help, .share, example: "0.25, or 25%",
            steps: ["0", "0.05", "0.1", "0.25", "0.5", "0.75", "1"])
    }

    /// Returns the setting that reads and writes `key` in GossipSub's rule, and is named after it.
    /// It is inactive under any other protocol, and where `inactivity` returns a further reason.
    private static func keyedSetting<Value>(
        _ key: SettingKey<Value>, _ help: String, _ format: SettingFormat<Value>,
        example: String = "", steps: [String]? = nil,
        inactivity: @escaping @Sendable (Scenario) -> Inactivity? = { _ in nil }
    ) -> Setting {
        Setting(
            key.name, .spreading, help, format, example: example, steps: steps,
            get: { $0.broadcastProtocol.rule[key] },
            set: { $0.broadcastProtocol.rule[key] = $1 }, ifAbsent: notGossipSub,
            inactivity: inactivity)
    }
}
