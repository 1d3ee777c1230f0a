import TestSupport
import Testing

@testable import Engine

/// Spokes that report to a hub, and the hubs that follow it when it is out of reach.
struct HubTests {
    private static func scenario(
        every interval: Int64, nodeCount: Int = 25, _ change: (inout Scenario) -> Void = { _ in }
    ) -> Scenario {
        var scenario = Scenario()
        scenario.nodeCount = nodeCount
        scenario.broadcastProtocol = BroadcastProtocol(
            .antiEntropyOnly, batching: .every(.milliseconds(interval), sendsEmpty: false))
        scenario.broadcastProtocol.rule = .hub
        scenario.workload.timeLimit = .seconds(20)
        change(&scenario)
        return scenario
    }

    /// With an interval of T and a latency of L, a value waits at its node and at the hub for T
    /// together, since reports arrive just before the next batch.
    @Test(.needsOptimizedEngine, arguments: [350, 500, 1_400] as [Int64])
    func `a value reaches all within two latencies and one interval`(interval: Int64) {
        let report = Experiment(Self.scenario(every: interval)).run()
        #expect(report.isValid)
        let latencies = report.propagation.latencies
        #expect(latencies[0].map { $0 >= .milliseconds(100) } == true)
        #expect(latencies[1].map { $0 < .milliseconds(200 + interval + 80) } == true)
        // In each interval a batch for 24 nodes and at most as many reports.
        let rounds = 20_000 / interval + 5
        #expect(report.traffic.serverSendCount < Int(rounds) * 48 + 24 * 5)
    }

    static let faults: [[Nemesis.Family]] = [
        [.partition], [.pause], [.loss], [.duplicate], [.clog], [.kill], Nemesis.Family.allCases,
    ]

    @Test(.needsOptimizedEngine, arguments: ["frontier-3d", "frontier-3e", "low-latency"], faults)
    func `no value is lost ten seconds after the faults end`(
        preset: String, families: [Nemesis.Family]
    ) throws {
        var scenario = try #require(NamedScenario.named(preset))
        scenario.nemesis.families = families
        scenario.nemesis.interval = .seconds(5)
        scenario.hasDurableNodes = families.contains(.kill)
        for seed in 1...(LongTests.areWanted ? 100 : 1) {
            scenario.seed = UInt64(seed)
            let report = Experiment(scenario).run()
            #expect(report.propagation.incomplete.isEmpty, "seed \(seed)")
            #expect(report.isValid, "seed \(seed)")
        }
    }

    static let blows: [Fault] = [
        .partition(.majority), .partition(.one), .partition(.minorityThird),
        .partition(.majoritiesRing),
        .kill(.nodes(.some(0))), .pause(.nodes(.some(0))), .pause(.minority),
    ]

    /// A second of a run with few messages has about 110.
    @Test(.needsOptimizedEngine, arguments: blows)
    func `no fault is followed by a storm of messages`(fault: Fault) {
        for seed in 1...(LongTests.areWanted ? 10 : 2) {
            var scenario = Self.scenario(every: 350) { $0.seed = UInt64(seed) }
            scenario.faults = [ScheduledFault(fault, 5_000, 10_000)]
            var cluster = Simulator(scenario, sink: Rates())
            cluster.runToEnd()
            let counts = cluster.sink.counts
            let calm = counts[1..<5].reduce(0, +) / 4
            #expect((counts[10..<20].max() ?? 0) <= 3 * calm, "seed \(seed): \(counts)")
        }
    }

    /// A report without an effect, and the time until the next node is heard.
    @Test(.needsOptimizedEngine, arguments: [350, 1_400] as [Int64])
    func `another node takes the hub's place while clients write`(interval: Int64) {
        for seed in 1...10 {
            let scenario = Self.scenario(every: interval) {
                $0.faults = [ScheduledFault(.kill(.nodes(.some(0))), 5_000, nil)]
                $0.seed = UInt64(seed)
            }
            let report = Experiment(scenario).run()
            let bound = TimeSpan.milliseconds(4 * interval + 1_000)
            #expect(report.propagation.latencies[1].map { $0 < bound } == true, "seed \(seed)")
        }
    }

    @Test(.needsOptimizedEngine, arguments: [0, 1, 4_000] as [Int64])
    func `any interval works, with losses too`(interval: Int64) {
        let scenario = Self.scenario(every: interval) {
            $0.network.loss = 0.01
            if interval == 0 { $0.broadcastProtocol.batching = .eager }
        }
        let report = Experiment(scenario).run()
        #expect(report.isValid)
        let median = report.propagation.latencies[0.5] ?? .seconds(60)
        #expect(median < .milliseconds(500 + 2 * interval))
        #expect(report.traffic.messagesPerBroadcast.map { $0 < 40 } == true)
    }

    @Test func `a restarted node gets all that it has missed, even if little happens`() {
        for (node, seed) in [(0, 1), (3, 46)] as [(Int, UInt64)] {
            let scenario = Self.scenario(every: 350) {
                $0.workload.rate = 5
                $0.hasDurableNodes = true
                $0.faults = [ScheduledFault(.kill(.nodes(.some(node))), 5_000, 10_000)]
                $0.seed = seed
            }
            #expect(Experiment(scenario).run().propagation.incomplete.isEmpty)
        }
    }

    /// Returns the number of values that are missing somewhere after a change of the protocol.
    private static func missingCount(
        after change: BroadcastProtocol, at milliseconds: Int64, in scenario: Scenario
    ) -> Int {
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true)
        cluster.run(until: Instant(microseconds: milliseconds * 1_000))
        cluster.apply(.change(.broadcastProtocol(change)))
        cluster.run(until: .distantFuture)
        return cluster.report.propagation.incomplete.count
    }

    @Test(.needsOptimizedEngine, arguments: [4_050, 4_200] as [Int64])
    func `a change of the protocol loses nothing`(milliseconds: Int64) {
        let hub = Self.scenario(every: 350)
        for other in [BroadcastProtocol(), Self.scenario(every: 500).broadcastProtocol] {
            #expect(Self.missingCount(after: other, at: milliseconds, in: hub) == 0)
        }
    }

    @Test(.needsOptimizedEngine)
    func `the hub brings back what a flood has lost before`() {
        let flood = Self.scenario(every: 350) {
            $0.broadcastProtocol = BroadcastProtocol()
            $0.faults = [ScheduledFault(.partition(.majority), 3_000, 5_000)]
        }
        let hub = Self.scenario(every: 350).broadcastProtocol
        #expect(Self.missingCount(after: hub, at: 7_000, in: flood) == 0)
        #expect(Self.missingCount(after: flood.broadcastProtocol, at: 7_000, in: flood) > 0)
    }

    @Test func `each side of a cut has a hub of its own within two seconds`() {
        var scenario = Self.scenario(every: 100, nodeCount: 8) {
            $0.workload.rate = 0
            $0.workload.timeLimit = nil
        }
        scenario.network.delivery = .ideal
        var cluster = Simulator(scenario, sink: NoTrace())
        func holders(of value: Int) -> [Int] {
            (0..<8).filter { cluster.values(at: NodeID($0)).contains(ValueID(value)) }
        }
        for node in 0..<8 { cluster.apply(.broadcast(at: NodeID(node))) }
        cluster.run(until: cluster.now + .seconds(2))
        cluster.apply(.strike(.cut(.mutual(.some(0, 1, 2), .some(3, 4, 5, 6, 7)))))
        cluster.apply(.broadcast(at: NodeID(1)))
        cluster.apply(.broadcast(at: NodeID(5)))
        cluster.run(until: cluster.now + .seconds(2))
        #expect(holders(of: 8) == [0, 1, 2])
        #expect(holders(of: 9) == [3, 4, 5, 6, 7])
        cluster.apply(.heal)
        cluster.run(until: cluster.now + .seconds(4))
        #expect(holders(of: 8) == Array(0..<8))
        #expect(holders(of: 9) == Array(0..<8))
    }
}

/// The number of messages sent in each second.
private struct Rates: TraceSink {
    private(set) var counts: [Int] = []

    mutating func record(_ event: TraceEvent, at instant: Instant) {
        guard case .sent = event else { return }
        let second = Int(instant.microseconds / 1_000_000)
        while counts.count <= second { counts.append(0) }
        counts[second] += 1
    }
}
