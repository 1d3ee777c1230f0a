import TestSupport
import Testing

@testable import Engine

/// Values that spread in relay batches, compared with the same run message by message.
struct RelayBatchTests {
    private static func flood(
        _ topology: ClusterTopology, nodeCount: Int, _ adapt: (inout Scenario) -> Void = { _ in }
    ) -> Scenario {
        var scenario = Scenario()
        scenario.nodeCount = nodeCount
        scenario.topology = topology
        scenario.network.delivery = .ideal
        scenario.workload.timeLimit = .seconds(5)
        adapt(&scenario)
        return scenario
    }

    private static let scenarios = [
        flood(.grid, nodeCount: 25), flood(.heap, nodeCount: 2), flood(.total, nodeCount: 30),
        flood(.tree4, nodeCount: 200) { $0.network.latency.meanMilliseconds = 0 },
        flood(.line, nodeCount: 9) { $0.workload.requests = [.broadcast] },
        flood(.grid, nodeCount: 30) {
            $0.broadcastProtocol.antiEntropy = .push(every: .seconds(1), fanout: 2, relays: true)
            $0.faults = [
                ScheduledFault(.kill(.minority), 1_000, 2_000),
                ScheduledFault(.pause(.one), 2_500, 2_700),
                ScheduledFault(.partition(.majority), 3_000, 3_500),
            ]
        },
    ]

    @Test(.needsOptimizedEngine, arguments: scenarios)
    func manyMessagesAtOnceAreTheSameRunAsOneByOne(scenario: Scenario) {
        var whole = SimulatedCluster(scenario, isTraceMeasured: true)
        whole.run(until: .distantFuture)
        var single = SimulatedCluster(scenario, isTraceMeasured: true)
        while single.step(until: .distantFuture) {}
        var mixed = SimulatedCluster(scenario, isTraceMeasured: true)
        while mixed.phase != .finished {
            for _ in 0..<7 { _ = mixed.step(until: .distantFuture) }
            mixed.run(until: mixed.now + .milliseconds(37))
        }
        var traced = Simulator(scenario, sink: Measurements(nodeCount: scenario.nodeCount))
        traced.runToEnd()
        let reports = [whole.report, single.report, mixed.report, traced.report]
        #expect(Set(reports.map(RunOutcome.init)).count == 1)
        #expect(Set(reports.map(\.traffic)).count == 1)
        #expect(Set(reports.map(\.workload)).count == 1)
        #expect(
            Set([whole.eventCount, single.eventCount, mixed.eventCount, traced.eventCount]).count
                == 1)
    }

    @Test func theMessagesOfARelayBatchAreInFlightUntilEachArrives() throws {
        var scenario = Scenario.idle
        scenario.network.delivery = .ideal
        var simulator = Simulator(scenario, sink: Measurements(nodeCount: 25))
        simulator.apply(.broadcast(at: NodeID(12)))
        simulator.apply(.broadcast(at: NodeID(3)))
        var stepCount = 0
        repeat {
            let traffic = simulator.sink.traffic
            let inFlight = simulator.inFlight
            let numbers = Set(inFlight.map(\.message.number))
            #expect(numbers.count == inFlight.count)
            #expect(traffic.serverSendCount == traffic.serverReceiveCount + inFlight.count)
            #expect(simulator.nextInstant == inFlight.map(\.arrivesAt).min())
            stepCount += 1
        } while simulator.step()
        // A flood of the grid takes 2 x 40 links less 24 nodes that learn the value.
        #expect(stepCount - 1 == 2 * 56)
    }

    @Test func aClockThatWentAheadDoesNotDelayTheRestOfARelayBatch() {
        var scenario = Scenario.idle
        scenario.network.delivery = .ideal
        var cluster = SimulatedCluster(scenario, isTraceMeasured: false)
        cluster.apply(.broadcast(at: NodeID(12)))
        cluster.run(to: Instant(microseconds: 150_000), eventCount: 1)
        #expect(cluster.now == Instant(microseconds: 150_000))
        cluster.run(until: Instant(microseconds: 150_000))
        let arrivals = cluster.takeTrace().filter {
            if case .delivered = $0.event { true } else { false }
        }
        #expect(arrivals.map(\.instant.microseconds) == [100_000, 100_000, 100_000, 100_000])
    }

    @Test func aNewTopologyDoesNotTouchWhatWasSentAtTheSameInstant() {
        var run = FaultRun(nodeCount: 5, [])
        run.simulator.apply(.broadcast(at: NodeID(1)))
        run.simulator.apply(.change(.topology(.star)))
        run.simulator.apply(.broadcast(at: NodeID(1)))
        run.run(untilMilliseconds: 250)
        // Value 0 went along the line, and only then over the star.
        #expect(run.learnings(of: 0) == ["100 0", "100 1"])
        #expect(run.learnings(of: 2) == ["100 0", "200 1"])
        #expect(run.learnings(of: 3) == ["200 0", "200 1"])
    }
}
