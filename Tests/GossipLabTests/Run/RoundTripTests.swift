import ArgumentParser
import Engine
import Harness
import JSON
import TestSupport
import Testing

@testable import Formats
@testable import GossipLab

/// Tables of round trips, which clouds publish, as latencies one way.
@Suite struct RoundTripTests {
    private static let table = "ms,fra,iad,nrt\nfra,1,90,233\niad,90,0,156\nnrt,233,156,2"
    private static let means = [[1, 45, 117], [45, 0, 78], [117, 78, 1]]

    private static func scenario(_ arguments: String...) throws -> Scenario {
        var options = try ScenarioOptions.parse(
            reading: ["--node-count", "6", "--time-limit", "1"] + arguments)
        try options.useLatencyMap(table, called: "clouds.csv")
        return try options.scenario()
    }

    /// Returns the latencies between n0, n2 and n4, one in each group.
    private static func means(in scenario: Scenario) -> [[Int]] {
        let nodes = [0, 2, 4].map(NodeID.init)
        return nodes.map { from in
            nodes.map { scenario.network.latency(from: from, to: $0).meanMilliseconds }
        }
    }

    @Test func aMessageTakesHalfOfTheRoundTrip() throws {
        let halved = try Self.scenario("--round-trip")
        #expect(Self.means(in: halved) == Self.means)
        #expect(halved.network.latencyMap?.meanMilliseconds == 0...117)
        #expect(Self.means(in: try Self.scenario())[0] == [1, 90, 233])
        #expect(try Self.scenario("--no-round-trip") == Self.scenario())
    }

    @Test func theReportSaysWhatTheTableHas() throws {
        let halved = try Self.scenario("--round-trip")
        #expect(
            halved.summary.contains(", 0 to 117 ms one way (half of a round trip in clouds.csv), "))
        #expect(halved.command.contains(" --round-trip"))
        let plain = try Self.scenario()
        #expect(plain.summary.contains(", 0 to 233 ms one way by clouds.csv, "))
        #expect(!plain.command.contains("round-trip"))
    }

    @Test func storedRunsHaveTheSameLatenciesAgain() throws {
        let scenario = try Self.scenario("--round-trip")
        let read = try RunLine(parsing: Experiment(scenario).run().line)
        #expect(read.scenario == scenario && Self.means(in: read.scenario) == Self.means)
        let session = try Session(["version": "0.5.0", "scenario": scenario.json])
        #expect(session.scenario == scenario)
        #expect(try ScenarioOptions.parse(reading: []).scenario(base: scenario) == scenario)
        // Without the option, files are as short as before, and another map is not halved.
        #expect(try !"\(Self.scenario().json)".contains("round-trip"))
        var other = try ScenarioOptions.parse(reading: [])
        try other.useLatencyMap(Self.table, called: "other.csv")
        #expect(Self.means(in: try other.scenario(base: scenario))[0] == [1, 90, 233])
    }

    @Test func withoutATableThereIsNothingToHalve() throws {
        let failure = #expect(throws: ValidationError.self) {
            try ScenarioOptions.parse(reading: ["--round-trip"]).scenario()
        }
        #expect(failure?.message.contains("add '--latency-map FILE'") ?? false)
        let options = try TestOptions.parse(["-wecho", "--bin", "/bin/sh", "--round-trip"])
        #expect(throws: ValidationError.self) { try options.plan() }
    }

    @Test func realNodesHaveTheSameLatencies() throws {
        let file = try TemporaryFile(Self.table, ending: ".csv")
        defer { file.remove() }
        let options = try TestOptions.parse([
            "-wecho", "--bin", "/bin/sh", "--node-count", "6", "--latency-map", file.path,
            "--round-trip",
        ])
        #expect(Self.means(in: try options.plan().scenario) == Self.means)
    }
}
