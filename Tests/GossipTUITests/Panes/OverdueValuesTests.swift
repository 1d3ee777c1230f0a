import Drawing
import Engine
import Testing

@testable import GossipTUI

/// The warning about values that have stopped short of some nodes.
struct OverdueValuesTests {
    private func run(_ change: (inout Scenario) -> Void) -> WatchedRun {
        var scenario = Scenario()
        (scenario.workload.rate, scenario.workload.timeLimit) = (0, nil)
        change(&scenario)
        var run = WatchedRun(scenario)
        run.apply(LiveCommand.broadcast(at: NodeID(0)))
        return run
    }

    @Test(arguments: [100, 2_000], [0, 1_500] as [Int64])
    func `A healthy flood raises no alarm, however slow`(latency: Int, batch: Int64) {
        var run = run {
            ($0.overlay, $0.network.latency.meanMilliseconds) = (.line, latency)
            if batch > 0 {
                $0.broadcastProtocol.batching = .every(.milliseconds(batch), sendsEmpty: false)
            }
        }
        for tick: Int64 in 1...100 {
            run.run(until: .zero + .milliseconds(230 * tick))
            #expect(OverdueValues(run.snapshot(newest: 1)) == nil, "at \(run.now)")
        }
    }

    @Test func `Lost messages are red, and the residue of a rumour is not`() {
        var lossy = run { $0.network.loss = 0.9 }
        var rumor = run { ($0.nodeCount, $0.broadcastProtocol) = (400, .rumor(counter: 1)) }
        lossy.run(until: .zero + .seconds(20))
        rumor.run(until: .zero + .seconds(20))
        #expect(OverdueValues(lossy.snapshot(newest: 1))?.style == .fail)
        #expect(OverdueValues(rumor.snapshot(newest: 1))?.style == .warning)
    }
}
