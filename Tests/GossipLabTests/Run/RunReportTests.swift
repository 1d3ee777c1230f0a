import ArgumentParser
import Engine
import Formats
import Foundation
import JSON
import Testing
import Text

@testable import GossipLab

@Suite struct RunReportTests {
    @Test func theJSONHasMaelstromsNamesAndTheReportsMetrics() throws {
        let report = Experiment(NamedScenario.maelstromGrid.scenario).run()
        let json = try Self.parse(report)
        #expect(
            Set(json.keys).subtracting(["engine"]) == [
                "version", "scenario", "digest", "net", "workload", "propagation", "valid?",
            ])
        let net = try #require(json["net"] as? [String: [String: Any]])
            .mapValues { $0.compactMapValues { $0 as? Double } }
        let servers = try #require(net["servers"])
        let workload = try #require(json["workload"] as? [String: Any])
        let attempts = try #require(workload["attempt-count"] as? Double)
        #expect(servers["msg-count"] == 56 * attempts)
        let perOperation = 56 * attempts / Double(report.traffic.operationCount)
        #expect(abs((servers["msgs-per-op"] ?? 0) - perOperation) < 1e-9)
        #expect(servers["value-count"] == 56 * attempts && servers["values-per-msg"] == 1)
        #expect(servers["byte-count"] == Double(report.traffic.sentBytes))
        let bytes = Double(report.traffic.sentBytes)
        #expect(
            abs((servers["bytes-per-op"] ?? 0) - bytes / Double(report.traffic.operationCount))
                < 1e-9)
        #expect(abs((servers["bytes-per-msg"] ?? 0) - bytes / (56 * attempts)) < 1e-9)
        #expect(net["clients"]?["msgs-per-op"] == nil)
        #expect(net["all"]?["send-count"] == Double(report.traffic.clientSendCount) + 56 * attempts)
        #expect(workload["stable-count"] as? Double == attempts)
        #expect((workload["lost"] as? [Double])?.isEmpty == true)
        let stable = try #require(workload["stable-latencies"] as? [String: Double])
        #expect(Set(stable.keys) == ["0", "0.5", "0.95", "0.99", "1"])
        let propagation = try #require(json["propagation"] as? [String: Any])
        let latencies = try #require(propagation["latencies"] as? [String: Double])
        #expect((396...420).contains(latencies["0"] ?? 0))
        #expect((792...825).contains(latencies["1"] ?? 0))
        #expect(json["valid?"] as? Bool == true)
        #expect((json["digest"] as? String)?.count == 16)
    }

    @Test func theJSONListsTheScenarioByOptionName() throws {
        let report = Experiment(Self.short(.blogFaultTolerant)).run()
        let scenario = try #require(Self.parse(report)["scenario"] as? [String: Any])
        #expect(scenario["node-count"] as? Int == 5)
        #expect(scenario["topology"] as? String == "grid")
        #expect(scenario["time-limit"] as? Int == 2)
        #expect(scenario["nemesis"] as? String == "partition")
        #expect(scenario["gossip-interval"] as? String == "2s")
        #expect(scenario["gossip-relay"] as? Bool == true)
        #expect(scenario["send-empty-batches"] as? Bool == false)
        #expect(scenario["recovery"] as? String == "10s")
        #expect(scenario["seed"] as? Int == 42)
    }

    @Test func whatWasNotMeasuredIsNull() throws {
        var scenario = Scenario()
        scenario.workload.rate = 0
        let json = try Self.parse(Experiment(scenario).run())
        let workload = try #require(json["workload"] as? [String: Any])
        #expect(workload["stable-latencies"] is NSNull)
        #expect(workload["valid?"] as? String == "unknown")
        let propagation = try #require(json["propagation"] as? [String: Any])
        #expect(propagation["latencies"] is NSNull)
        let net = try #require(json["net"] as? [String: [String: Any]])
        for metric in ["bytes-per-msg", "values-per-msg"] {
            #expect(net["servers"]?[metric] is NSNull)
        }
        let options = try #require(json["scenario"] as? [String: Any])
        #expect(options["gossip-interval"] is NSNull)
    }

    @Test func theTextTellsMessagesLatenciesAndVerdict() {
        let text = Experiment(NamedScenario.maelstromGrid.scenario).run().text
        #expect(text.contains("56.00 per broadcast"))
        #expect(text.contains("payload      1.00 values and 68.1 bytes per message, "))
        #expect(text.contains(/max (79[2-9]|8[01][0-9]) ms/))
        #expect(text.contains("challenge 3d not passed: median"))
        #expect(text.contains("repeat       gossip-lab run --seed 42"))
        #expect(text.split(separator: "\n").first?.hasPrefix("valid ") == true)
    }

    @Test func `the text has deliveries, duplicates and kinds, and no latency of missing reads`()
        throws
    {
        let options = "--node-count 3 --topology total --network ideal --value-size 1kB"
        let words = try "\(options) --value-interval 1s --time-limit 2".shellWords()
        let text = Experiment(try ScenarioOptions.parse(reading: words).scenario()).run().text
        #expect(text.contains("\nby kind      push 8 (8.52 kB)\n"), "\(text)")
        #expect(text.contains("\nduplicates   0.67 per node and value\n"))
        #expect(text.contains("\ndelivery     mean 100  p50 100  p95 100  p99 100  max 100 ms\n"))
        #expect(!text.contains("stable"))
    }

    @Test func whatFaultsDidIsToldWhereTheyDidSomething() throws {
        var scenario = Self.short(.maelstromGrid)
        #expect(!Experiment(scenario).run().text.contains("faults "))
        scenario.faults = [
            ScheduledFault(.kill(.nodes(.nodes(NodeSet([NodeID(12)])))), from: .milliseconds(500))
        ]
        let report = Experiment(scenario).run()
        let down = report.traffic.downCount
        #expect(down > 0)
        #expect(report.text.contains("faults       \(down) at nodes that were down"))
        let net = try #require(Self.parse(report)["net"] as? [String: [String: Any]])
        #expect(net["servers"]?["down-count"] as? Int == down)
        #expect(net["servers"]?["cut-count"] as? Int == 0)
    }

    @Test func emptyBatchesAreCountedPerSecondOfTheNodesLife() {
        var scenario = NamedScenario.blogHeapBatched.scenario
        // On Maelstrom's network, the run would end with the slowest final read, in the middle of
        // an interval.
        scenario.network.delivery = .ideal
        let text = Experiment(scenario).run().text
        #expect(text.contains(" 1025.0 per second"))
    }

    @Test func theChallengeIsOnlyJudgedAtItsOwnLoad() {
        var scenario = Self.short(.maelstromGrid)
        #expect(Experiment(scenario).run().text.contains("challenge 3e"))
        scenario.workload.rate = 99
        #expect(!Experiment(scenario).run().text.contains("challenge 3e"))
    }

    @Test func aRunThatIsNotValidPassesNoChallenge() {
        var scenario = NamedScenario.maelstromGrid.scenario
        scenario.topology = .tree4
        #expect(Experiment(scenario).run().text.contains("challenge 3e passed"))
        scenario.faults = [
            ScheduledFault(
                .kill(.nodes(.nodes(NodeSet([NodeID(24)])))), from: .milliseconds(500),
                to: .milliseconds(800))
        ]
        let text = Experiment(scenario).run().text
        #expect(text.contains("challenge 3e not passed: the run is not valid"))
    }

    @Test func aLostValueIsNamedInTheVerdict() {
        var scenario = Self.short(.maelstromGrid)
        scenario.network.loss = 1
        let report = Experiment(scenario).run()
        let verdict = report.text.split(separator: "\n").first ?? ""
        #expect(verdict.hasPrefix("INVALID "))
        #expect(
            verdict.contains("\(report.propagation.incomplete.count) missing at some node: 0 1"))
    }

    @Test(arguments: [
        (0.0, 0, "0"), (2.5, 0, "3"), (27.549, 2, "27.55"), (0.005, 2, "0.01"), (1.999, 2, "2.00"),
        (7.04, 1, "7.0"), (1_025, 1, "1025.0"),
    ])
    func aFixedPointNumberIsRounded(number: Double, digits: Int, text: String) {
        #expect(number.fixed(digits) == text)
    }

    private static func parse(_ report: RunReport) throws -> [String: Any] {
        let data = Data(report.json.description.utf8)
        return try #require(JSONSerialization.jsonObject(with: data) as? [String: Any])
    }

    /// Returns the scenario of `preset` with only 2 s of operations.
    private static func short(_ preset: NamedScenario) -> Scenario {
        var scenario = preset.scenario
        scenario.workload.timeLimit = .seconds(2)
        return scenario
    }

    @Test func aPartialReportSaysSoAndJudgesNothing() throws {
        let report = Experiment(NamedScenario.maelstromGrid.scenario).run { $0.share < 0.5 }
        let json = try Self.parse(report)
        #expect(json["partial"] as? Bool == true)
        #expect(json["valid?"] as? String == "unknown")
        #expect(report.text.split(separator: "\n").first?.hasPrefix("PARTIAL ") == true)
        #expect(!report.text.contains("challenge 3d"))
    }

    @Test func aFileNameWithSpacesCanBePastedIntoAShell() {
        var scenario = Scenario()
        scenario.network.latencyMap = LatencyMap(
            name: "my dc's.map", groups: ["all"], groupOfNode: Array(repeating: 0, count: 25),
            means: [[7]])
        let text = Experiment(scenario).run().text
        #expect(text.contains(#"run --latency-map inline:my%20dc%27s.map:"#))
        #expect(text.contains(", 7 ms one way by my dc's.map,"))
        #expect(!text.contains("challenge 3d"))
    }
}
