import Engine
import Formats
import Search

/// A program built on memberlist: its defaults, the settings that it *exposes* for its users to
/// change, and the way to write them.
///
/// For example, the setting that we call `batch-interval` is `gossip_interval` in Consul's
/// configuration file, and the flag `-memberlist.gossip-interval` of Mimir.
struct MemberlistProgram: Sendable {
    /// Values of settings in command-line syntax, keyed by our names.
    typealias SettingValues = [String: String]

    /// The form of a program's configuration.
    enum Syntax: Sendable {
        /// A block with this name in HCL, HashiCorp's configuration language:
        /// `gossip_lan = { gossip_interval = "100ms" }`.
        case block(String)
        /// Flags with this prefix: `--cluster.gossip-interval=100ms`.
        case flags(String)
    }

    /// A setting in a configuration, under the program's name for it.
    struct Assignment {
        let name: String
        let value: String

        /// The assignment in HCL, where everything but a number is quoted.
        fileprivate var hcl: String {
            value.allSatisfy(\.isNumber) ? "\(name) = \(value)" : "\(name) = \"\(value)\""
        }
    }

    let name: String
    /// A value for every setting of the protocol, so that none comes from the user's scenario.
    let defaults: SettingValues
    /// Our name and the program's name for each setting that it exposes, in output order.
    private var exposedSettings: [(name: String, nameInProgram: String)] = []
    private var syntax = Syntax.flags("")
    /// The size in bytes of the largest update that the program spreads by gossip.
    private(set) var maxGossipValueBytes = Int.max
    /// A caveat for clusters of at least `nodeCount` nodes, where the defaults hold only under a
    /// condition, such as `with up to 7 --cluster.peer options`.
    private(set) var defaultsCaveat: (nodeCount: Int, words: String)?

    func exposes(_ name: String) -> Bool { exposedSettings.contains { $0.name == name } }

    /// Returns the defaults, overridden first by the exposed settings that the user has `given`,
    /// and then by the settings that a search has `chosen`.
    ///
    /// Unless the user has given the probe time-out, it is scaled with a chosen probe interval.
    func values(given: SettingValues, chosen: [SearchSpace.SettingChoice]) -> SettingValues {
        let exposedGiven = given.filter { exposes($0.key) }
        let baseline = defaults.merging(exposedGiven) { _, new in new }

        var values = baseline
        for setting in chosen { values[setting.name] = setting.text }

        let hasGivenTimeout = given["probe-timeout"] != nil
        if !hasGivenTimeout, let baselineProbes = Self.probeTiming(in: baseline),
            let interval = Self.timeSpan("probe-interval", in: values)
        {
            values["probe-timeout"] = "\(baselineProbes.probeTimeout(following: interval))"
        }
        return values
    }

    /// Returns nil unless `values` has both the probe interval and the time-out.
    private static func probeTiming(in values: SettingValues) -> MembershipSettings? {
        guard let timeout = timeSpan("probe-timeout", in: values),
            let interval = timeSpan("probe-interval", in: values)
        else { return nil }

        var settings = MembershipSettings()
        settings.probeInterval = interval
        settings.probeTimeout = timeout
        return settings
    }

    private static func timeSpan(_ name: String, in values: SettingValues) -> TimeSpan? {
        let text = values[name] ?? ""
        return OptionText.timeSpan(text[...])
    }

    static func clampingFanout(_ values: SettingValues, nodeCount: Int) -> SettingValues {
        var values = values
        if let fanout = values["dissemination-fanout"].flatMap(Int.init) {
            values["dissemination-fanout"] = "\(max(1, min(fanout, nodeCount - 1)))"
        }
        return values
    }

    /// Returns the configuration that changes the defaults to `values`, such as
    /// `--cluster.gossip-interval=100ms`; empty if nothing changes. `scenarios` describe the
    /// clusters in which the program is to run.
    func configurationLine(for values: SettingValues, in scenarios: [Scenario]) -> String {
        // Compare fan-outs by their effect: among 4 nodes, 3 and 5 both reach all the other nodes.
        let nodeCount = scenarios.map(\.nodeCount).max() ?? 1
        let effectiveDefaults = Self.clampingFanout(defaults, nodeCount: nodeCount)
        let effectiveValues = Self.clampingFanout(values, nodeCount: nodeCount)

        var changes: [Assignment] = []
        for (name, nameInProgram) in exposedSettings
        where effectiveValues[name] != effectiveDefaults[name] {
            changes.append(Assignment(name: nameInProgram, value: values[name] ?? ""))
        }

        // With a TCP connection per packet, slow links may need flags such as a longer time-out.
        changes += Self.transportFlags(for: scenarios)
        if changes.isEmpty { return "" }

        switch syntax {
        case .flags(let prefix):
            return changes.map { "\(prefix)\($0.name)=\($0.value)" }.joined(separator: " ")
        case .block(let name):
            return "\(name) = { \(changes.map(\.hcl).joined(separator: ", ")) }"
        }
    }
}

extension MembershipSettings {
    /// Returns the probe time-out, scaled in proportion to a new probe `interval`.
    func probeTimeout(following interval: TimeSpan) -> TimeSpan {
        let ratio = Double(interval.microseconds) / Double(probeInterval.microseconds)
        return .microseconds(Int64((Double(probeTimeout.microseconds) * ratio).rounded()))
    }
}

// MARK: The programs

// The defaults come from the sources of memberlist 1b4c746, Serf a24f620, dskit 0682988 and
// Alertmanager 68fb2d5, Consul's `agent/config/default.go` and `nomad/config.go`.
//
// The keys are our names of the settings. Beware that our `batch-interval` is memberlist's gossip
// interval, and our `gossip-interval` is its push-pull interval.

extension MemberlistProgram {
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
        "probes": "on", "lifeguard": "all", "send-empty-batches": "off",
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

    /// A later change overrides an earlier one.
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

// MARK: Flags for slow connections

/// The extra flags that `advise` recommends for Grafana's Mimir and Loki. Their library, dskit,
/// opens a TCP connection for each gossip packet.
///
/// Over slow links, its defaults would drop packets that the simulation delivers:
///
///     flag                    Loki   Mimir
///     max-concurrent-writes   3      5
///     packet-dial-timeout     2 s    500 ms
///
/// A third flag, `stream-timeout`, is needed if opening a connection may take more than 2 s.
///
/// The same flags must suit both programs. So a flag is needed if the lower default is too low, and
/// its value is never below the higher default.
extension MemberlistProgram {
    /// Returns the flags that the slowest of `scenarios` need; empty if none uses such connections.
    static func transportFlags(for scenarios: [Scenario]) -> [Assignment] {
        let withConnections = scenarios.filter(\.network.opensConnections)
        let writerCount = withConnections.map(neededWriterCount(in:)).max() ?? 0
        let dialMilliseconds = withConnections.map(roundTripWithMargin(in:)).max() ?? 0
        return writerFlags(forCount: writerCount) + timeoutFlags(forMilliseconds: dialMilliseconds)
    }

    private static func writerFlags(forCount neededCount: Int) -> [Assignment] {
        let lokiDefault = 3
        let mimirDefault = 5
        guard neededCount > lokiDefault else { return [] }
        return [
            Assignment(name: "max-concurrent-writes", value: "\(max(mimirDefault, neededCount))")
        ]
    }

    private static func timeoutFlags(forMilliseconds neededMilliseconds: Int) -> [Assignment] {
        let lokiDialSeconds = 2
        let neededSecondsRoundedUp = (neededMilliseconds + 999) / 1_000
        let timeout = "\(max(lokiDialSeconds, neededSecondsRoundedUp))s"

        var flags: [Assignment] = []
        let mimirDialMilliseconds = 500
        if neededMilliseconds > mimirDialMilliseconds {
            flags.append(Assignment(name: "packet-dial-timeout", value: timeout))
        }

        // `stream-timeout` limits a longer exchange over TCP, such as a push-pull of the state.
        let lowerStreamTimeoutMilliseconds = 2_000
        if neededMilliseconds > lowerStreamTimeoutMilliseconds {
            flags.append(Assignment(name: "stream-timeout", value: timeout))
        }
        return flags
    }

    /// Returns the number of packets that a node must be able to write at the same time.
    private static func neededWriterCount(in scenario: Scenario) -> Int {
        let packetsPerInterval = scenario.broadcastProtocol.rule.fanout ?? 0
        let intervalMilliseconds = scenario.broadcastProtocol.batching.interval?.inMilliseconds ?? 1

        // A writer is busy for a round trip with each packet.
        let busyMilliseconds = Double(packetsPerInterval * roundTripWithMargin(in: scenario))
        return Int((busyMilliseconds / intervalMilliseconds).rounded(.up))
    }

    /// Returns the milliseconds of a round trip over the slowest links, plus a margin of 50 %.
    private static func roundTripWithMargin(in scenario: Scenario) -> Int {
        let roundTrip = 2 * scenario.maxLatencyMilliseconds
        return roundTrip + roundTrip / 2
    }
}

extension Scenario {
    /// The mean latency of the slowest links, in milliseconds.
    fileprivate var maxLatencyMilliseconds: Int {
        Int(network.meanLatencies.upperBound.inMilliseconds.rounded(.up))
    }
}
