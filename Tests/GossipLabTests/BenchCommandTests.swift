import ArgumentParser
import Engine
import Foundation
import JSON
import Testing

@testable import GossipLab

@Suite struct BenchCommandTests {
    /// Grids with known link counts: whole squares, short last rows, a single row.
    @Test(arguments: [(2, 1), (3, 2), (5, 5), (7, 8), (9, 12), (23, 36), (25, 40), (30, 49)])
    func aFloodDeliversWhatTheLinksOfItsGridDemand(nodeCount: Int, linkCount: Int) {
        let flood = BenchCommand.FloodMeasurement(nodeCount: nodeCount, valueCount: 30)
        #expect(flood.expectedDeliveryCount == 30 * (2 * linkCount - (nodeCount - 1)))
        #expect(flood.deliveryCount == flood.expectedDeliveryCount)
        #expect(flood.completeCount == 30)
        #expect(flood.isExact)
    }

    /// The checksum is that of the Rust program in `Benchmarks/peers`.
    @Test func aFloodOfTheRandomRegularGraphCrossesItsFiftyLinks() {
        let flood = BenchCommand.FloodMeasurement(
            nodeCount: 25, valueCount: 3, graph: .randomRegular)
        #expect(flood.deliveryCount == 3 * (2 * 50 - 24) && flood.isExact)
        #expect(flood.linkChecksum == 13808)
    }

    @Test func theClusterIsBuiltBeforeAnythingIsSent() {
        let flood = GridFlood(nodeCount: 25, valueCount: 2)
        #expect(flood.deliveryCount == 0)
        #expect(flood.completeCount == 0)
        #expect(flood.expectedDeliveryCount == 112)
    }

    @Test func theJSONReportCarriesTheCounts() throws {
        let report = BenchCommand.Report(
            floods: [BenchCommand.FloodMeasurement(nodeCount: 25, valueCount: 3)],
            preset: BenchCommand.PresetRun())
        let data = Data(report.json.description.utf8)
        let json = try #require(JSONSerialization.jsonObject(with: data) as? [String: Any])
        let floods = try #require(json["floods"] as? [[String: Any]])
        #expect(floods.count == 1)
        #expect(floods[0]["node-count"] as? Int == 25)
        #expect(floods[0]["delivery-count"] as? Int == 168)
        let preset = try #require(json["preset"] as? [String: Any])
        #expect(preset["name"] as? String == "maelstrom-grid")
        #expect(preset["msgs-per-broadcast"] as? Double == 56)
        #expect(json["valid?"] as? Bool == true)
    }

    @Test func `the preset ethereum is timed against the preset maelstrom-grid`() throws {
        let (grid, run) = (BenchCommand.PresetRun(), EthereumRun(nodeCount: 30))
        let report = BenchCommand.Report(floods: [], preset: grid, ethereum: [run])
        let line = try #require(report.text.split(separator: "\n").dropFirst().first)
        #expect(line.hasPrefix("ethereum, 30 nodes ") && line.hasSuffix(" times maelstrom-grid"))
        let data = Data(report.json.description.utf8)
        let json = try #require(JSONSerialization.jsonObject(with: data) as? [String: Any])
        let runs = try #require(json["ethereum"] as? [[String: Any]])
        let ratio = try #require(runs[0]["ratio-to-preset"] as? Double)
        #expect(abs(ratio * grid.seconds / run.seconds - 1) < 1e-9 && report.isExact)
    }

    @Test func theTextReportHasOneLineForEachMeasurementAndTheVerdictLast() {
        let report = BenchCommand.Report(
            floods: [
                BenchCommand.FloodMeasurement(nodeCount: 4, valueCount: 1),
                BenchCommand.FloodMeasurement(nodeCount: 25, valueCount: 1),
            ], preset: nil)
        let lines = report.text.split(separator: "\n")
        #expect(lines.count == 3)
        #expect(lines[0].hasPrefix(" 4 nodes    5 deliveries "))
        #expect(lines[1].hasPrefix("25 nodes   56 deliveries "))
        #expect(lines[2].hasPrefix("valid"))
    }

    @Test(arguments: [
        (["--node-count", "1"], "it must be a whole number from 2 to 1000000"),
        (["--node-count", "-1"], "'--node-count <n>': it must be a whole number from 2"),
        (["--node-count", "x"], "'--node-count <n>': it must be a whole number from 2"),
        (["--node-count", "1000001"], "'--node-count <n>': it must be a whole number from 2"),
        (["--node-count", "9", "--value-count", "0"], "'--value-count <n>': it must be a whole"),
        (["--value-count", "9"], "--node-count too"),
        (["--large", "--node-count", "9"], "leave out --node-count"),
    ])
    func wrongOptionsAreNamed(arguments: [String], words: String) {
        let error = #expect(throws: (any Error).self) { try BenchCommand.parse(arguments) }
        let message = error.map { BenchCommand.message(for: $0) } ?? ""
        #expect(message.contains(words), "\(message)")
    }
}
