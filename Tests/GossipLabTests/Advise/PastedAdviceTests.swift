import Engine
import Formats
import Search
import TestSupport
import Testing
import Text

@testable import GossipLab

/// Every line for a program, read back from the text and simulated, meets the goal.
@Suite(.longTier) struct PastedAdviceTests {
    private static let seedCount = 6
    /// The runs of a line. They have other seeds than those from which it was chosen.
    private static let seeds = UInt64(1_000)..<1_009

    /// The options of `run` for each program's defaults, by its sources and not by our table.
    private static let defaults = [
        "Consul": "--preset memberlist-lan --rejoin-interval 30s",
        "Consul WAN": "--preset memberlist-wan --dissemination-fanout 3 --rejoin-interval 30s",
        "Mimir, Loki": "--preset memberlist-lan --tcp --probe-interval 5s --probe-timeout 2s",
        "Alertmanager": "--preset memberlist-lan --gossip-interval 60s --rejoin-interval 10s",
        "Nomad": "--preset memberlist-wan --rejoin-interval 30s",
    ]

    /// Our options by the programs' names for them, where the two differ.
    private static let options = [
        "gossip-interval": "batch-interval", "gossip-nodes": "dissemination-fanout",
        "retransmit-factor": "retransmit-mult", "pullpush-interval": "gossip-interval",
        "pushpull-interval": "gossip-interval", "reconnect-interval": "rejoin-interval",
    ]

    /// The simulation has no limits for these.
    private static let transport = ["max-concurrent-writes", "packet-dial-timeout"]

    struct Case: Sendable, CustomTestStringConvertible {
        let goal: String
        /// The options that hold for any program.
        let cluster: String
        /// The settings that the user gives.
        var settings = ""
        /// A part of the answer, which keeps the case from passing with no line at all.
        let words: String

        var testDescription: String { "\(goal) \(cluster) \(settings)" }
    }

    private static let cases = [
        Case(
            goal: "p95 <= 300ms", cluster: "--node-count 12 --latency 5 --time-limit 3",
            words: "gossip_lan = { gossip_interval = "),
        Case(
            goal: "p95 <= 1s", cluster: "--node-count 9 --latency 80 --time-limit 3",
            words: "-memberlist.max-concurrent-writes="),
        Case(
            goal: "median <= 2s", cluster: "--node-count 6 --latency 1 --time-limit 3",
            settings: "--batch-interval 1s --dissemination-fanout 5 --no-probes",
            words: "gossip_nodes = 5"),
        Case(
            goal: "p99 <= 200s",
            cluster: "--node-count 5 --latency 1 --rate 0.5 --time-limit 170 "
                + "--fault 'cut n4|* at 5s for 160s'", words: "-memberlist.rejoin-interval="),
        Case(
            goal: "detect <= 12s", cluster: "--node-count 9 --latency 50",
            words: "gossip_wan = { probe_interval = "),
        Case(
            goal: "detect <= 4s", cluster: "--node-count 6 --latency 1",
            settings: "--probe-timeout 50ms --lifeguard none", words: "probe-timeout=50ms"),
        Case(
            goal: "false-deaths <= 0",
            cluster: "--node-count 10 --latency 1 --fault 'pause n3 at 10s for 7s'",
            settings: "--suspicion-mult 10", words: "gossip_lan = { suspicion_mult = 10 }"),
    ]

    @Test(arguments: cases)
    func `every line meets the goal, and the headline agrees`(_ given: Case) throws {
        let goal = try GoalText.parse(given.goal)[0]
        let question = try AdviceQuestion(
            arguments: "\(given.cluster) \(given.settings)".shellWords(), under: nil, goals: [goal],
            cost: Quantity(.messagesPerOperation), seedCount: Self.seedCount)
        let text = try AdviceReport(answering: question, with: RunCache { _ in true }).text(
            isUTF8: false)
        #expect(text.contains(given.words), "\(text)")
        let lines = text.split(separator: "\n")
        for (name, defaults) in Self.defaults {
            let start = name.padded(to: 12) + " "
            guard let line = lines.first(where: { $0.hasPrefix(start) })?.dropFirst(start.count)
            else { continue }
            let isKept = line.hasPrefix("keep the defaults")
            if lines[0].hasPrefix("Keep the defaults") {
                #expect(
                    isKept == (lines[0].contains(name) || !lines[0].contains(" of ")), "\(text)")
            }
            guard isKept || line.hasPrefix("-") || line.hasPrefix("gossip_") else { continue }
            // Alertmanager sends its own changes less often than news about members.
            let isRarer = name == "Alertmanager" && !goal.isAboutFailureDetection
            let words = try "\(defaults) \(given.cluster)".shellWords()
            let arguments = words + (isRarer ? ["--retransmit-mult", "3"] : []) + Self.read(line)
            let scenario = try ScenarioOptions.parse(reading: arguments).scenario()
            #expect(Self.metric(goal, in: scenario) <= goal.upperLimit ?? 0, "\(name)\n\(text)")
        }
    }

    /// Returns the options of `run` that a line of flags or of HCL means.
    private static func read(_ line: Substring) -> [String] {
        line.matches(of: /([a-z][a-z_-]+) ?= ?"?([0-9][0-9a-z.]*)/).flatMap { match -> [String] in
            let name = String(match.1).replacing("_", with: "-")
            return transport.contains(name) ? [] : ["--\(options[name] ?? name)", String(match.2)]
        }
    }

    /// Returns the median of a metric over a few runs.
    private static func metric(_ goal: Goal, in scenario: Scenario) -> Double {
        let metrics = seeds.map { seed -> Double in
            var run = scenario.seeded(seed)
            switch goal.metric {
            case .falseDeaths:
                return Double(Experiment(run).runFailureDetector().falsePositives.count)
            case .detectionTime:
                let victim = NodeSet([NodeID(1)])
                run.faults = [ScheduledFault(.kill(.nodes(.nodes(victim))), from: .seconds(10))]
                return Experiment(run).runFailureDetector().crashes.first?.timeUntilAllKnow?
                    .inMilliseconds ?? .infinity
            default: return goal.metric.value(in: RunOutcome(Experiment(run).run())) ?? .infinity
            }
        }
        return metrics.sorted()[metrics.count / 2]
    }
}
