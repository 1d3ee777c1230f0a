import Engine

/// The programs that are built on the gossip library memberlist, with their defaults. These come
/// from the sources of memberlist 1b4c746, Serf a24f620, dskit 0682988 and Alertmanager 68fb2d5,
/// Consul's `agent/config/default.go` and `nomad/config.go`.
///
/// The keys are our names of the settings. Beware that our `batch-interval` is memberlist's gossip
/// interval, and our `gossip-interval` is its push-pull interval. The other arguments are:
///
///     exposedSettings       what users can change, each as (our name, the program's name)
///     syntax                a named block in a configuration file, or flags with a prefix
///     maxGossipValueBytes   the size of the largest update that the program spreads by gossip
///     defaultsCaveat        an assumption to mention for clusters of at least `nodeCount` nodes
extension MemberlistProgram {
    /// Returns the programs that could run in clusters like those of `scenarios`.
    static func all(for scenarios: [Scenario], isAboutFailureDetection: Bool) -> [MemberlistProgram]
    {
        // Only Mimir and Loki open a connection for each packet.
        if scenarios.contains(where: \.network.opensConnections) { return [grafana] }

        // Within a single Consul data centre, a round trip takes 50 ms at most: 25 ms each way.
        let spansDataCentres = scenarios.contains { $0.maxLatencyMilliseconds > 25 }
        return [
            spansDataCentres ? consulWAN : consul, grafana,
            alertmanager(isAboutFailureDetection: isAboutFailureDetection), nomad,
        ]
    }

    /// The library's `DefaultLANConfig`.
    static let lanDefaults: SettingValues = [
        "batch-interval": "200ms", "dissemination-fanout": "3", "retransmit-mult": "4",
        "gossip-interval": "30s", "dead-gossip-time": "30s", "rejoin-interval": "0s",
        "probe-interval": "1s", "probe-timeout": "500ms", "suspicion-mult": "4",
        "indirect-checks": "3", "tcp": "off",
        // These are options of the simulation; the library has no such settings.
        "probes": "on", "lifeguard": "all", "legacy-memberlist": "off", "send-empty-batches": "off",
        "gossip-mode": "push-pull", "gossip-fanout": "1", "gossip-clock": "periodic",
        "gossip-relay": "on",
    ]

    /// The differences of `DefaultWANConfig`.
    private static let wan: SettingValues = [
        "batch-interval": "500ms", "dissemination-fanout": "4", "gossip-interval": "60s",
        "dead-gossip-time": "60s", "probe-interval": "5s", "probe-timeout": "3s",
        "suspicion-mult": "6",
    ]

    /// Serf, on which Consul and Nomad are built, reconnects to failed members.
    private static let serf: SettingValues = ["rejoin-interval": "30s"]

    /// Returns the `lanDefaults` with `changes`, of which a later one overrides an earlier one.
    private static func lan(with changes: SettingValues...) -> SettingValues {
        var values = lanDefaults
        for change in changes { values.merge(change) { _, new in new } }
        return values
    }

    private static let consul = MemberlistProgram(
        name: "Consul", defaults: lan(with: serf),
        exposedSettings: [
            ("batch-interval", "gossip_interval"), ("dissemination-fanout", "gossip_nodes"),
            ("retransmit-mult", "retransmit_mult"), ("probe-interval", "probe_interval"),
            ("probe-timeout", "probe_timeout"), ("suspicion-mult", "suspicion_mult"),
        ], syntax: .block("gossip_lan"))

    /// Consul takes `gossip_nodes` of its WAN pool from the defaults for a LAN.
    private static let consulWAN = MemberlistProgram(
        name: "Consul WAN", defaults: lan(with: wan, serf, ["dissemination-fanout": "3"]),
        exposedSettings: consul.exposedSettings, syntax: .block("gossip_wan"))

    /// Mimir and Loki share the dskit library and its flags.
    private static let grafana = MemberlistProgram(
        name: "Mimir, Loki",
        defaults: lan(with: ["probe-interval": "5s", "probe-timeout": "2s", "tcp": "on"]),
        exposedSettings: [
            ("batch-interval", "gossip-interval"), ("dissemination-fanout", "gossip-nodes"),
            ("retransmit-mult", "retransmit-factor"), ("gossip-interval", "pullpush-interval"),
            ("dead-gossip-time", "gossip-to-dead-nodes-time"),
            ("rejoin-interval", "rejoin-interval"),
        ], syntax: .flags("-memberlist."))

    /// Alertmanager's fan-out is half the number of `--cluster.peer` options, and at least 3. The
    /// defaults here assume a fan-out of 3.
    ///
    /// Alertmanager's own updates have the fan-out as their retransmit multiplier. Membership
    /// updates, on which failure detection depends, have the library's multiplier of 4.
    private static func alertmanager(isAboutFailureDetection: Bool) -> MemberlistProgram {
        MemberlistProgram(
            name: "Alertmanager",
            defaults: lan(with: [
                "retransmit-mult": isAboutFailureDetection ? "4" : "3", "gossip-interval": "60s",
                "rejoin-interval": "10s",
            ]),
            exposedSettings: [
                ("batch-interval", "gossip-interval"), ("gossip-interval", "pushpull-interval"),
                ("probe-interval", "probe-interval"), ("probe-timeout", "probe-timeout"),
                ("rejoin-interval", "reconnect-interval"),
            ], syntax: .flags("--cluster."), maxGossipValueBytes: 700,
            defaultsCaveat: (
                nodeCount: 8, words: "with up to 7 --cluster.peer options, such as one DNS name"
            ))
    }

    private static let nomad = MemberlistProgram(name: "Nomad", defaults: lan(with: wan, serf))
}
