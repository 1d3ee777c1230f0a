import Engine
import TestSupport
import Testing

/// Simulated runs compared with recorded Maelstrom runs. The simulated results are means over 20
/// seeds if GOSSIP_LONG_TESTS is set, and over 3 otherwise.
///
/// Each row is one recorded run of 20 s. Its latencies are stable latencies in milliseconds.
@Suite(.longTier)
struct MaelstromAcceptanceTests {
    struct Row: Sendable, CustomTestStringConvertible {
        let name: String
        let scenario: Scenario
        /// Messages per broadcast, exact for a plain flood; nil if the nodes also send empty
        /// batches.
        var perBroadcast: Double?
        /// Messages per operation; nil unless the nodes also send empty batches.
        var perOperation: Double?
        let median: Double
        let p95: Double
        let maximum: Double
        var messageTolerance = 0.03
        var latencyTolerance = 0.05
        /// Larger than the other tolerances, because the maximum is a single draw.
        var maximumTolerance = 0.1

        var testDescription: String { name }
    }

    private static func scenario(
        _ topology: ClusterTopology, _ batching: Batching = .eager,
        _ antiEntropy: AntiEntropy? = nil
    ) -> Scenario {
        var scenario = Scenario()
        scenario.topology = topology
        scenario.broadcastProtocol = BroadcastProtocol(
            batching: batching, antiEntropy: antiEntropy)
        return scenario
    }

    private static var exponentialGrid: Scenario {
        var scenario = scenario(.grid)
        scenario.network.latency.distribution = .exponential
        return scenario
    }

    private static var smallRing: Scenario {
        var scenario = scenario(.ring)
        scenario.nodeCount = 10
        scenario.workload.rate = 50
        scenario.network.latency.meanMilliseconds = 50
        return scenario
    }

    private static let batches = Batching.every(.milliseconds(50), sendsEmpty: false)
    private static let emptyBatches = Batching.every(.milliseconds(50), sendsEmpty: true)
    private static let gossip = AntiEntropy.push(every: .seconds(5), fanout: 5, relays: true)

    static let rows: [Row] = [
        Row(
            name: "grid", scenario: scenario(.grid), perBroadcast: 56,
            median: 450, p95: 675, maximum: 784),
        // The longest of a thousand exponential latencies differs by a tenth from run to run.
        Row(
            name: "grid, exponential", scenario: exponentialGrid, perBroadcast: 56,
            median: 222, p95: 440, maximum: 678, maximumTolerance: 0.2),
        Row(
            name: "tree4", scenario: scenario(.tree4), perBroadcast: 24,
            median: 358, p95: 486, maximum: 509),
        Row(
            name: "line", scenario: scenario(.line), perBroadcast: 24,
            median: 1_521, p95: 2_193, maximum: 2_380),
        Row(
            name: "ring of 10", scenario: smallRing, perBroadcast: 11,
            median: 104, p95: 156, maximum: 244),
        Row(
            name: "heap, 50 ms", scenario: scenario(.heap, batches), perBroadcast: 18.8,
            median: 478, p95: 597, maximum: 667),
        Row(
            name: "tree4, 50 ms", scenario: scenario(.tree4, batches), perBroadcast: 7.95,
            median: 397, p95: 542, maximum: 606),
        Row(
            name: "grid, 50 ms", scenario: scenario(.grid, batches), perBroadcast: 26.8,
            median: 569, p95: 795, maximum: 898),
        Row(
            name: "heap, random gossip", scenario: scenario(.heap, .eager, gossip),
            perBroadcast: 49.9, median: 378, p95: 485, maximum: 507),
        Row(
            name: "heap, 50 ms, empty ones too", scenario: scenario(.heap, emptyBatches),
            perOperation: 15.28, median: 472, p95: 591, maximum: 642),
        // The recorded run was slower than the simulation; see docs/reference/measurements.md.
        Row(
            name: "the article's node", scenario: scenario(.heap, emptyBatches, gossip),
            perOperation: 16.66, median: 499, p95: 635, maximum: 686,
            messageTolerance: 0.05, latencyTolerance: 0.07),
    ]

    @Test(arguments: rows)
    func meansAgreeWithTheRecordedRun(row: Row) throws {
        let seedCount: UInt64 = LongTests.areWanted ? 20 : 3
        var medians: [Double] = []
        var p95s: [Double] = []
        var maxima: [Double] = []
        var perBroadcast: [Double] = []
        var perOperation: [Double] = []
        for seed in 1...seedCount {
            var scenario = row.scenario
            scenario.seed = seed
            let report = Experiment(scenario).run()
            #expect(report.isValid)
            let stable = Quantiles(sorted: report.workload.stableLatencies)
            medians.append(Double(try #require(stable[0.5])))
            p95s.append(Double(try #require(stable[0.95])))
            maxima.append(Double(try #require(stable[1])))
            perBroadcast.append(try #require(report.traffic.messagesPerBroadcast))
            perOperation.append(try #require(report.traffic.messagesPerOperation))
        }
        expectClose(medians, to: row.median, "median", row.latencyTolerance)
        expectClose(p95s, to: row.p95, "95 %", row.latencyTolerance)
        expectClose(maxima, to: row.maximum, "maximum", row.maximumTolerance)
        if let expected = row.perBroadcast {
            if row.scenario.broadcastProtocol == BroadcastProtocol() {
                #expect(perBroadcast.allSatisfy { $0 == expected })
            }
            expectClose(perBroadcast, to: expected, "messages per broadcast", row.messageTolerance)
        }
        if let expected = row.perOperation {
            expectClose(perOperation, to: expected, "messages per operation", row.messageTolerance)
        }
    }

    /// Expects the mean of `samples` within `tolerance` of `measured`. With few seeds, the mean may
    /// be off by four standard errors more.
    private func expectClose(
        _ samples: [Double], to measured: Double, _ name: String, _ tolerance: Double
    ) {
        let count = Double(samples.count)
        let mean = samples.reduce(0, +) / count
        let squares = samples.reduce(0) { $0 + ($1 - mean) * ($1 - mean) }
        let standardError = (squares / (count - 1) / count).squareRoot()
        let bound = tolerance * measured + (LongTests.areWanted ? 0 : 4 * standardError)
        #expect(
            abs(mean - measured) <= bound,
            "\(name): \(mean) simulated, \(measured) measured, bound \(bound)")
    }
}
