import TestSupport
import Testing

@testable import Engine

/// GossipSub against two references: go-libp2p-pubsub 0.13.1 in virtual time, and nwaku under
/// Shadow. docs/reference/measurements.md describes both.
@Suite(.longTier)
struct GossipSubAcceptanceTests {
    private static let seeds: [UInt64] = LongTests.areWanted ? [42, 1, 2] : [42]

    private static func isClose(_ value: Double?, to reference: Double, within share: Double)
        -> Bool
    {
        value.map { abs($0 - reference) <= share * reference } ?? false
    }

    struct LibraryRun: Sendable {
        var size = 128_000
        var degree = 8
        var megabits = 50
        var validation: Int64 = 1
        var sendsIDontWant = true
        let mean: Double
        let p95: Double
        let duplicates: Double
        var meshDegree = 8.6
    }

    static let libraryRuns = [
        LibraryRun(size: 2_000, mean: 179, p95: 209, duplicates: 5.44),
        LibraryRun(mean: 419, p95: 520, duplicates: 4.87),
        LibraryRun(sendsIDontWant: false, mean: 422, p95: 531, duplicates: 6.64),
        LibraryRun(validation: 50, mean: 551, p95: 696, duplicates: 3.55),
        LibraryRun(size: 512_000, mean: 1_037, p95: 1_288, duplicates: 3.95),
        LibraryRun(degree: 4, mean: 446, p95: 561, duplicates: 2.85, meshDegree: 5.6),
        LibraryRun(degree: 12, mean: 415, p95: 520, duplicates: 8.35, meshDegree: 13.7),
        LibraryRun(megabits: 10, mean: 1_230, p95: 1_534, duplicates: 3.68),
    ]

    @Test(arguments: libraryRuns, seeds)
    func `Ethereum's settings are within 5 % of the real library`(run: LibraryRun, seed: UInt64) {
        var scenario = NamedScenario.ethereum.scenario.seeded(seed)
        scenario.workload.valueSize = run.size
        scenario.network.nodeBandwidth = run.megabits * 1_000_000
        scenario.broadcastProtocol.rule.meshDegree = run.degree
        scenario.broadcastProtocol.rule[GossipSubKeys.validation] = .milliseconds(run.validation)
        scenario.broadcastProtocol.rule[GossipSubKeys.idontwant] = run.sendsIDontWant
        let report = Experiment(scenario).run()
        #expect(report.isValid && report.traffic.broadcastCount == 5)
        let references: [(Metric, Double)] = [
            (.meanDeliveryLatency, run.mean), (.deliveryLatency(0.95), run.p95),
            (.duplicatesPerNode, run.duplicates),
            (.of(GossipSubMonitor.meshDegree), run.meshDegree),
        ]
        for (metric, reference) in references {
            let value = metric.value(in: report)
            #expect(
                Self.isClose(value, to: reference, within: 0.05), "\(metric.name) \(value ?? 0)")
        }
    }

    /// The sizes with their mean and p95, from the raw data of waku-org/research,
    /// rln-delay-simulations.
    static let shadowRuns: [(size: Int, mean: Double, p95: Double)] = [
        (10_000, 508, 627), (100_000, 828, 1_027), (500_000, 1_768, 2_217),
    ]

    @Test(arguments: shadowRuns, seeds)
    func `Waku's settings are within 10 % of Shadow`(
        run: (size: Int, mean: Double, p95: Double), seed: UInt64
    ) {
        var rule = DisseminationRule.gossipSub()
        (rule[GossipSubKeys.dLow], rule[GossipSubKeys.gossipFactor]) = (4, 0.05)
        (rule[GossipSubKeys.floodPublish], rule[GossipSubKeys.floodPublishLimit]) = (
            true, 12_500_000
        )
        rule[GossipSubKeys.validation] = .milliseconds(12)
        var scenario = NamedScenario.ethereum.scenario.seeded(seed)
        scenario.broadcastProtocol.rule = rule
        scenario.topology = GraphGenerator.randomRegular.topology([100])
        scenario.network.latency.meanMilliseconds = 100
        (scenario.network.nodeBandwidth, scenario.workload.valueSize) = (38_000_000, run.size)
        let report = Experiment(scenario).run()
        // Shadow's times include the origin's proof and the last validation.
        let overhead = 162.0
        for (metric, reference) in [
            (Metric.meanDeliveryLatency, run.mean), (.deliveryLatency(0.95), run.p95),
        ] {
            let value = metric.value(in: report)
            #expect(
                Self.isClose(value, to: reference - overhead, within: 0.1),
                "\(metric.name) \(value ?? 0)")
        }
    }
}
