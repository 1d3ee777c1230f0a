import Engine

/// The settings of GossipSub, with the names of its specification.
extension Setting {
    static let gossipSub = mesh + lazyGossip + forwarding

    private static let mesh = [
        Setting(
            "d", .spreading,
            """
            GossipSub's D: the desired number of peers in a node's mesh. It also sets --d-low to \
            3/4 of D, and --d-high to 3/2 of D or 12. (default: 6)
            """,
            .wholeNumber(0...1_000), example: "8", steps: degrees,
            get: { $0.broadcastProtocol.rule.meshDegree },
            set: { $0.broadcastProtocol.rule.meshDegree = $1 }, ifAbsent: notGossipSub),
        count(
            GossipSubKeys.dLow, "With fewer peers in its mesh, a node grafts up to D. (default: 5)"
        )
        .withLeadingSetting("d"),
        count(
            GossipSubKeys.dHigh,
            "With this many peers in its mesh, a node prunes to D. (default: 12)"
        )
        .withLeadingSetting("d"),
        count(
            GossipSubKeys.dOut,
            "The mesh peers that a node has dialled itself: at most D/2, and below --d-low. "
                + "(default: 2)"),
        own(
            GossipSubKeys.heartbeatInterval,
            "The time between mesh repairs and IHAVEs. (default: 1s)",
            .interval, example: "700ms", steps: ["100ms", "200ms", "500ms", "700ms", "1s", "2s"]),
        own(
            GossipSubKeys.pruneBackoff,
            "The time until a pruned peer may be grafted again. (default: 60s)",
            .duration(in: .seconds), example: "60s", steps: ["1s", "10s", "60s"]),
    ]

    private static let lazyGossip = [
        count(
            GossipSubKeys.dLazy,
            "The peers outside the mesh that get an IHAVE at a heartbeat. (default: 6)"),
        share(
            GossipSubKeys.gossipFactor,
            "The share of those peers that get an IHAVE, if that is more. (default: 0.25)"),
        count(
            GossipSubKeys.mcacheLen, "The heartbeats for which a node serves a value. (default: 5)"),
        count(
            GossipSubKeys.mcacheGossip, "The heartbeats in which it announces a value. (default: 3)"
        ),
    ]

    private static let forwarding = [
        own(
            GossipSubKeys.idontwant,
            "On a first copy, ask the mesh not to send the value (GossipSub 1.2). (default: on)",
            .flag),
        own(
            GossipSubKeys.idontwantThreshold,
            "The smallest --value-size with IDONTWANT. (default: 1024)",
            .bytes(upTo: 100_000_000), example: "1024, bytes",
            steps: ["0", "1024", "10000", "100000", "1000000"]),
        own(
            GossipSubKeys.validation,
            "The time that a node checks a value before it forwards it. (default: 0ms)",
            .duration(in: .milliseconds), example: "50ms",
            steps: ["0ms", "1ms", "10ms", "20ms", "50ms", "100ms", "200ms"]),
        own(
            GossipSubKeys.floodPublish,
            "A value's origin sends it to all its peers, the mesh first. (default: off)", .flag),
        own(
            GossipSubKeys.floodPublishLimit,
            "The bytes per value after which flood publishing stops; 0 for no limit. (default: 0)",
            .bytes(upTo: 1_000_000_000), example: "12.5MB",
            steps: ["0", "100000", "1000000", "12500000"],
            inactivity: {
                guard $0.broadcastProtocol.rule[GossipSubKeys.floodPublish] == false else {
                    return nil
                }
                return Inactivity(reason: "no flood publishing", advice: nil)
            }),
        share(
            GossipSubKeys.silentNodes,
            "The share of nodes, evenly spaced by number, that stay in the mesh but pass on no "
                + "values. (default: 0)"),
    ]

    private static let degrees = ["0", "1", "2", "3", "4", "5", "6", "8", "10", "12", "16", "24"]

    private static let notGossipSub = Inactivity(
        reason: "not gossipsub", advice: "needs GossipSub: choose '--protocol gossipsub'.")

    private static func count(_ key: SettingKey<Int>, _ help: String) -> Setting {
        own(key, help, .wholeNumber(0...2_000), example: "6", steps: degrees)
    }

    private static func share(_ key: SettingKey<Double>, _ help: String) -> Setting {
        own(
            key, help, .share, example: "0.25, or 25%",
            steps: ["0", "0.05", "0.1", "0.25", "0.5", "0.75", "1"])
    }

    private static func own<Value>(
        _ key: SettingKey<Value>, _ help: String, _ format: SettingFormat<Value>,
        example: String = "",
        steps: [String]? = nil,
        inactivity: @escaping @Sendable (Scenario) -> Inactivity? = { _ in nil }
    ) -> Setting {
        Setting(
            key.name, .spreading, help, format, example: example, steps: steps,
            get: { $0.broadcastProtocol.rule[key] },
            set: { $0.broadcastProtocol.rule[key] = $1 }, ifAbsent: notGossipSub,
            inactivity: inactivity)
    }
}
