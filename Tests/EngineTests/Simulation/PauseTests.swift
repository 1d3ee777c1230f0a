import TestSupport
import Testing

@testable import Engine

struct PauseTests {
    private func pausing(_ nodes: NodeGroup, _ start: Int64, _ end: Int64?) -> ScheduledFault {
        ScheduledFault(.pause(.nodes(nodes)), start, end)
    }

    @Test(arguments: NetworkModel.Delivery.allCases)
    func whatArrivesAtAPausedNodeIsHandedOverInOrderWhenItResumes(delivery: NetworkModel.Delivery) {
        var run = FaultRun(nodeCount: 3, [pausing(.some(1), 1_000, 2_000)]) {
            $0.network.delivery = delivery
        }
        run.broadcast(at: 0, times: [950, 1_100])
        run.broadcast(at: 2, times: [1_300])
        run.broadcast(at: 1, times: [1_500])
        run.broadcast(at: 0, times: [1_950])
        run.run(untilMilliseconds: 1_999)
        #expect(run.states(atMilliseconds: 1_999) == [.running, .paused, .running])
        #expect(run.learnings(of: 1).isEmpty)
        let waiting = run.simulator.inFlight.filter { $0.arrivesAt < run.simulator.now }
        #expect(waiting.map { ($0.arrivesAt.microseconds + 1_000) / 10_000 } == [105, 120, 140])
        #expect(run.states(atMilliseconds: 2_000) == [.running, .running, .running])
        #expect(run.learnings(of: 1) == ["2000 0", "2000 1", "2000 2", "2000 3"])
        run.run(untilMilliseconds: 5_000)
        #expect((0..<5).allSatisfy { run.ledger.isComplete(ValueID($0)) })
        #expect(run.outages == ["1000 paused n1", "2000 resumed n1"])
    }

    @Test func aCutCannotReachWhatWaitsForAPausedNode() {
        var run = FaultRun(
            nodeCount: 2,
            [
                pausing(.some(1), 1_000, 3_000),
                ScheduledFault(.cut(.mutual(.some(0), .some(1))), 2_000, 4_000),
            ])
        run.broadcast(at: 0, times: [1_500, 1_950, 2_500])
        run.run(untilMilliseconds: 5_000)
        #expect(run.learnings(of: 1) == ["3000 0"])
        #expect(run.drops(.cut) == ["2050 n0>n1", "2500 n0>n1"])
    }

    @Test(arguments: [false, true])
    func aHundredMissedBatchesAreOneBatchPerNeighbour(sendsEmpty: Bool) {
        var run = FaultRun(nodeCount: 3, [pausing(.some(1), 1_000, 6_000)]) {
            $0.broadcastProtocol.batching = .every(.milliseconds(50), sendsEmpty: sendsEmpty)
        }
        // Accepted 1 ms before the pause, and therefore sent with the first batch after it.
        run.broadcast(at: 1, times: [999])
        run.run(untilMilliseconds: 6_000)
        let batches = run.simulator.sink.trace.entries.filter { entry in
            guard case .sent(let message) = entry.event else { return false }
            return message.source == NodeID(1) && entry.instant.sinceStart > .milliseconds(1_000)
        }
        #expect(batches.count == 2)
        #expect(batches.allSatisfy { $0.instant.sinceStart == .seconds(6) })
        run.run(untilMilliseconds: 16_000)
        let later = run.timeline { event in
            guard case .sent(let message) = event, message.source == NodeID(1) else { return nil }
            return ""
        }
        // About 20 batches before the pause, one at its end, then one per interval with the same
        // phase.
        let intervals = (1_000 + 10_000) / 50
        #expect(!sendsEmpty || abs(later.count - 2 * (intervals + 1)) <= 2)
        #expect(run.ledger.isComplete(ValueID(0)))
    }

    @Test func aPausedRunLosesNothing() {
        var scenario = Scenario()
        scenario.nodeCount = 9
        scenario.workload.timeLimit = .seconds(10)
        scenario.faults = [
            pausing(.some(4), 1_000, 3_000), pausing(.everyone, 5_000, 7_000),
            pausing(.some(0, 8), 9_000, nil),
        ]
        let report = Experiment(scenario).run()
        #expect(report.isValid)
        #expect(report.propagation.completeCount > 300)
        #expect(report.traffic.serverReceiveCount == report.traffic.serverSendCount)
        #expect(report.propagation.latencies[1].map { $0 >= .seconds(2) } == true)
    }

    /// Clients that waited for a reply continue one after another, at the usual intervals.
    @Test(.needsOptimizedEngine, arguments: NetworkModel.Delivery.allCases)
    func clientsKeepTheirPaceAfterAllNodesStoodStill(delivery: NetworkModel.Delivery) {
        var run = FaultRun(nodeCount: 25, [pausing(.everyone, 2_000, 3_000)]) {
            $0.topology = .grid
            $0.network.delivery = delivery
            $0.workload = Workload()
        }
        run.run(untilMilliseconds: 20_000)
        let invocations = run.simulator.sink.trace.entries.compactMap { entry -> Instant? in
            guard case .invoked = entry.event else { return nil }
            return entry.instant
        }
        #expect(zip(invocations, invocations.dropFirst(2)).allSatisfy { $0 < $1 })
        // Gaps uniform in 0..<20 ms have a mean of 10 ms and a deviation of 5.8 ms, so 16 s see
        // 1,600 of them with a standard error of 23.
        let count = invocations.count { $0.sinceStart >= .seconds(4) }
        #expect(abs(count - 1_600) <= 4 * 23, "\(count) operations in 16 s, not 1600 +- 92")
    }

    @Test func aKilledNodeLosesWhatWaitedForItWhileItWasPaused() {
        var run = FaultRun(
            nodeCount: 2,
            [
                pausing(.some(1), 1_000, 3_000),
                ScheduledFault(.kill(.nodes(.some(1))), 2_000, 4_000),
            ])
        run.broadcast(at: 0, times: [1_100, 1_200, 2_100])
        run.run(untilMilliseconds: 5_000)
        #expect(run.learnings(of: 1).isEmpty)
        #expect(run.drops(.down) == ["2000 n0>n1", "2000 n0>n1", "2200 n0>n1"])
        #expect(run.outages == ["1000 paused n1", "2000 killed n1", "4000 restarted n1"])
    }

    @Test func aNodeIsDownOrPausedAsLongAsAnyFaultKeepsItSo() {
        var run = FaultRun(
            nodeCount: 2,
            [
                pausing(.some(0), 1_000, 7_000), pausing(.everyone, 2_000, 3_000),
                ScheduledFault(.kill(.nodes(.some(0))), 4_000, 6_000),
                ScheduledFault(.kill(.nodes(.everyone)), 5_000, 5_500),
            ])
        let expected: [(Int64, [NodeState])] = [
            (500, [.running, .running]), (1_500, [.paused, .running]),
            (2_500, [.paused, .paused]), (3_500, [.paused, .running]),
            (4_500, [.down, .running]), (5_250, [.down, .down]), (5_750, [.down, .running]),
            (6_500, [.paused, .running]), (7_500, [.running, .running]),
        ]
        for (time, states) in expected {
            #expect(run.states(atMilliseconds: time) == states, "at \(time) ms")
        }
        #expect(
            run.outages == [
                "1000 paused n0", "2000 paused n1", "3000 resumed n1", "4000 killed n0",
                "5000 killed n1", "5500 restarted n1", "6000 restarted n0", "6000 paused n0",
                "7000 resumed n0",
            ])
    }

    @Test func aPausedNodeTakesANewTopologyAndProtocolWhenItResumes() {
        var run = FaultRun(nodeCount: 5, [pausing(.some(3), 1_000, 2_000)]) {
            $0.broadcastProtocol.batching = .every(.seconds(100), sendsEmpty: false)
        }
        run.broadcast(at: 3, times: [500])
        run.run(untilMilliseconds: 1_500)
        run.simulator.apply(.change(.topology(.star)))
        run.simulator.apply(.change(.broadcastProtocol(BroadcastProtocol())))
        #expect(run.traffic.serverSendCount == 0)
        #expect(run.simulator.protocolInUse(by: NodeID(3)) != BroadcastProtocol())
        run.run(untilMilliseconds: 3_000)
        #expect(run.simulator.neighbors(of: NodeID(3)) == [NodeID(0)])
        #expect(run.simulator.protocolInUse(by: NodeID(3)) == BroadcastProtocol())
        // The value that waited for the next batch is sent with the change.
        #expect(run.learnings(of: 0) == ["2100 0"])
    }

    @Test func aRequestToAPausedNodeIsServedWhenItResumesEvenIfItsClientHasLeft() {
        var run = FaultRun(nodeCount: 2, [pausing(.some(0), 1_000, 9_000)])
        run.broadcast(at: 0, times: [2_000, 6_000])
        run.run(untilMilliseconds: 20_000)
        let timeline = run.timeline { event in
            switch event {
            case .timedOut(let operation): "gave up \(operation.number)"
            case .completed(let operation): "answered \(operation.number)"
            default: nil
            }
        }
        #expect(timeline == ["7000 gave up 0", "9000 answered 1"])
        #expect(run.learnings(of: 0) == ["9000 0", "9000 1"])
        #expect(run.learnings(of: 1) == ["9100 0", "9100 1"])
    }

    @Test(arguments: NetworkModel.Delivery.allCases)
    func aClientOfTheUserGivesUpAfterFiveSecondsToo(delivery: NetworkModel.Delivery) {
        var run = FaultRun(nodeCount: 2, [pausing(.some(0), 1_000, 9_000)]) {
            $0.network.delivery = delivery
        }
        run.broadcast(at: 0, times: [2_000])
        // A crash elsewhere looks at all values, and no node has this one yet.
        run.simulator.apply(.strike(.kill(.nodes(.some(1)))))
        run.run(untilMilliseconds: 20_000)
        #expect(
            run.timeline { if case .timedOut = $0 { "gave up" } else { nil } } == ["7000 gave up"])
        #expect(run.learnings(of: 0) == ["9000 0"])
    }
}
