import Engine
import Settings

/// A program built on memberlist: its defaults, the settings that its users can change, and the way
/// to write them.
///
/// The facts are from the sources of the programs in 2026; of Alertmanager 0.34 and Nomad 2.0.
struct MemberlistProgram: Sendable {
    /// The values of memberlist's settings, by our names.
    typealias Values = [String: String]

    let name: String
    /// Returns the defaults in a cluster with this number of nodes.
    let defaults: @Sendable (_ nodeCount: Int) -> Values
    /// The program's own name for each setting that it has, by ours, in the order of a line.
    let settings: [(name: String, own: String)]
    /// Returns the text that gives settings, by the program's names, their values.
    let line: @Sendable ([(own: String, value: String)]) -> String

    /// True if users can change the setting with this name of ours.
    func has(_ name: String) -> Bool { settings.contains { $0.name == name } }

    /// Returns the text that changes the defaults to those of `scenario`; empty if nothing changes.
    func line(for scenario: Scenario) -> String {
        let usual = Self.fitting(defaults(scenario.nodeCount), nodeCount: scenario.nodeCount)
        var changed = settings.filter { scenario.text(of: $0.name) != usual[$0.name] }
            .map { (own: $0.own, value: scenario.text(of: $0.name)) }
        if scenario.network.opensConnections, has("dissemination-fanout"),
            case let count = Self.writerCount(in: scenario),
            count > Self.usualWriterCount
        {
            changed.append(("max-concurrent-writes", "\(count)"))
        }
        return changed.isEmpty ? "" : line(changed)
    }

    /// Returns `values` for a cluster of this size: a node tells no more others than there are.
    static func fitting(_ values: Values, nodeCount: Int) -> Values {
        var values = values
        if let fanout = values["dissemination-fanout"].flatMap(Int.init) {
            values["dissemination-fanout"] = "\(max(1, min(fanout, nodeCount - 1)))"
        }
        return values
    }

    /// The connections that a node of Mimir or Loki opens at a time. Packets beyond them are lost.
    private static let usualWriterCount = 3

    /// Returns the number of connections that are enough for the packets of a node, half of them in
    /// reserve. Each takes a round trip.
    private static func writerCount(in scenario: Scenario) -> Int {
        let roundTrip = 2 * longestLatency(in: scenario)
        let interval = scenario.broadcastProtocol.batching.interval?.inMilliseconds ?? 1
        let busyCount = Double((scenario.broadcastProtocol.rule.fanout ?? 0) * roundTrip) / interval
        return Int((1.5 * busyCount).rounded(.up))
    }

    /// Returns the programs for which a question about `scenario` may be meant.
    static func all(for scenario: Scenario, isAboutDeaths: Bool = false) -> [MemberlistProgram] {
        if isAboutDeaths { return watching(in: scenario) }
        // Only these open connections.
        if scenario.network.opensConnections { return [grafana] }
        return [consul(isWide: isWide(scenario)), grafana, alertmanager, nomad]
    }

    /// True if the nodes are too far apart for a single data centre of Consul, in which a round
    /// trip takes 50 ms at most.
    private static func isWide(_ scenario: Scenario) -> Bool { longestLatency(in: scenario) > 25 }

    /// The mean latency of the longest links, in milliseconds.
    private static func longestLatency(in scenario: Scenario) -> Int {
        scenario.network.latencyMap?.meanMilliseconds.upperBound
            ?? scenario.network.latency.meanMilliseconds
    }

    // MARK: Programs

    /// Returns Consul with its pool for a LAN or a WAN, which takes its numbers from the former.
    private static func consul(isWide: Bool) -> MemberlistProgram {
        consul(
            isWide ? "Consul WAN" : "Consul", isWide: isWide,
            values(
                isWide ? "500ms" : "200ms", nodes: 3, factor: 4, exchange: isWide ? "60s" : "30s"),
            [
                ("batch-interval", "gossip_interval"), ("dissemination-fanout", "gossip_nodes"),
                ("retransmit-mult", "retransmit_mult"),
            ])
    }

    private static func consul(
        _ name: String, isWide: Bool, _ defaults: Values, _ settings: [(String, String)]
    ) -> MemberlistProgram {
        MemberlistProgram(
            name: name, defaults: { _ in defaults }, settings: settings,
            line: { settings in
                let members = settings.map { own, value in
                    "\(own) = \(value.allSatisfy(\.isNumber) ? value : "\"\(value)\"")"
                }
                return "gossip_\(isWide ? "wan" : "lan") = { \(members.joined(separator: ", ")) }"
            })
    }

    /// Mimir and Loki have the same library, dskit, and its flags.
    private static let grafana = MemberlistProgram(
        name: "Mimir, Loki",
        defaults: { _ in
            values("200ms", nodes: 3, factor: 4, exchange: "30s").merging(["tcp": "on"]) { $1 }
        },
        settings: [
            ("batch-interval", "gossip-interval"), ("dissemination-fanout", "gossip-nodes"),
            ("retransmit-mult", "retransmit-factor"), ("gossip-interval", "pullpush-interval"),
        ],
        line: { $0.map { "-memberlist.\($0.own)=\($0.value)" }.joined(separator: " ") })

    /// Each node tells half of the others at a time.
    private static let alertmanager = MemberlistProgram(
        name: "Alertmanager",
        defaults: { nodeCount in
            let half = max(nodeCount / 2, 3)
            return values("200ms", nodes: half, factor: half, exchange: "60s")
        },
        settings: [
            ("batch-interval", "gossip-interval"), ("gossip-interval", "pushpull-interval"),
        ],
        line: { $0.map { "--cluster.\($0.own)=\($0.value)" }.joined(separator: " ") })

    /// Returns the programs whose users can change how nodes find out who is alive. They begin with
    /// the settings of `scenario`.
    private static func watching(in scenario: Scenario) -> [MemberlistProgram] {
        let names = ["probe-interval", "probe-timeout", "suspicion-mult"]
        let defaults = Values(uniqueKeysWithValues: zip(names, names.map(scenario.text)))
        return [
            consul(
                "Consul", isWide: isWide(scenario), defaults,
                names.map { ($0, $0.replacing("-", with: "_")) }),
            MemberlistProgram(
                name: "Alertmanager",
                defaults: { _ in defaults.merging(["suspicion-mult": "4"]) { $1 } },
                settings: [
                    ("probe-interval", "probe-interval"), ("probe-timeout", "probe-timeout"),
                ], line: alertmanager.line),
        ]
    }

    /// Its servers have memberlist's defaults for a WAN.
    private static let nomad = MemberlistProgram(
        name: "Nomad",
        defaults: { _ in values("500ms", nodes: 4, factor: 4, exchange: "60s") }, settings: [],
        line: { _ in "" })

    private static func values(
        _ interval: String, nodes: Int, factor: Int, exchange: String
    ) -> Values {
        [
            "batch-interval": interval, "dissemination-fanout": "\(nodes)",
            "retransmit-mult": "\(factor)", "gossip-interval": exchange,
        ]
    }
}
