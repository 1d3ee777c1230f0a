import Engine
import TestSupport
import Testing

struct TracedRunTests {
    /// Returns a scenario with 2 s of operations and random faults of every kind.
    private static func faulty(_ delivery: NetworkModel.Delivery = .maelstrom) -> Scenario {
        var scenario = NamedScenario.blogHeapBatched.scenario
        scenario.network.delivery = delivery
        scenario.network.latency.distribution = .exponential
        scenario.nemesis.families = Nemesis.Family.allCases
        scenario.nemesis.interval = .milliseconds(300)
        scenario.workload.timeLimit = .seconds(2)
        return scenario
    }

    private static func pieces(of run: TracedRun) -> [[TimedEvent]] {
        var run = run
        var pieces: [[TimedEvent]] = []
        while let piece = run.nextPiece() { pieces.append(piece) }
        return pieces
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            NamedScenario.maelstromGrid.scenario, NamedScenario.blogFaultTolerant.scenario,
            faulty(),
            faulty(.ideal),
        ])
    func itIsTheRunThatAnExperimentMeasures(scenario: Scenario) {
        var run = TracedRun(scenario)
        var counts: [String: Int] = [:]
        while let piece = run.nextPiece() {
            for entry in piece {
                switch entry.event {
                case .sent: counts["sent", default: 0] += 1
                case .delivered: counts["delivered", default: 0] += 1
                case .invoked: counts["invoked", default: 0] += 1
                default: break
                }
            }
        }
        let report = Experiment(scenario).run()
        #expect(run.digest == report.digest)
        #expect(run.now.sinceStart == report.duration)
        #expect(counts["sent"] == report.traffic.serverSendCount)
        #expect(counts["delivered"] == report.traffic.serverReceiveCount)
        #expect(counts["invoked"] == report.traffic.operationCount)
    }

    @Test(.needsOptimizedEngine, arguments: [1, 7, 4_096, 10_000_000])
    func thePiecesAreTogetherTheWholeTrace(length: Int) {
        let scenario = Self.faulty()
        var simulator = Simulator(scenario, sink: RecordedTrace())
        simulator.runToEnd()
        let pieces = Self.pieces(of: TracedRun(scenario, pieceLength: length))
        #expect(Array(pieces.joined()) == simulator.sink.entries)
        // Only the last piece may be short, because most steps of this run have events.
        #expect(pieces.dropLast().allSatisfy { $0.count >= length })
    }

    @Test func theProgressIsThatOfWhatWasHandedOut() {
        var run = TracedRun(Self.faulty(), pieceLength: 100)
        var shares = [run.progress.share]
        var count = 0
        #expect(run.eventCount == 0)
        while let piece = run.nextPiece() {
            count += piece.count
            shares.append(run.progress.share)
            #expect(run.eventCount == count)
        }
        #expect(shares == shares.sorted())
        #expect(shares.first == 0 && shares.last == 1)
        #expect(run.nextPiece() == nil)
    }

    @Test(.needsOptimizedEngine)
    func whoeverWaitsWhileNothingHappensIsAskedNowAndThen() {
        var scenario = Scenario()
        scenario.workload.rate = 0
        scenario.workload.timeLimit = .seconds(5)
        // 25 timers fire 1,000 times a second, and there is nothing to send.
        scenario.broadcastProtocol.batching = .every(.milliseconds(1), sendsEmpty: false)
        let pieces = Self.pieces(of: TracedRun(scenario))
        #expect(pieces.count { $0.isEmpty } >= 2)
        #expect(pieces.joined().count == 2 + 2 * 25)
    }
}
