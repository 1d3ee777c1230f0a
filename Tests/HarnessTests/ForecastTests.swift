import Engine
import Maelstrom
import TestSupport
import Testing
import Workloads

@testable import Harness

/// Our own node on the tester's simulated network, and the simulator's forecast for the same
/// scenario.
///
/// Both use the same network, clients and faults, so their statistics differ only by the nodes.
@Suite(.longTier)
struct ForecastTests {
    /// Expects that a run has as many messages for each operation as foretold.
    private func checkForecast(
        nodeCount: Int, seconds: Int64, _ change: (inout Scenario) -> Void
    ) throws {
        let plan = TestPlan.short(BroadcastWorkload(), nodeCount: nodeCount) { scenario in
            scenario.workload.timeLimit = .seconds(seconds)
            scenario.workload.rate = 50
            change(&scenario)
        }
        let run = try ScriptedRun(plan, Self.ownNode(in: plan.scenario))
        var simulator = Simulator(plan.scenario, sink: Measurements(nodeCount: nodeCount))
        simulator.runToEnd()
        let found = try #require(run.record.measurements.traffic.messagesPerOperation)
        let foretold = try #require(simulator.sink.traffic.messagesPerOperation)
        #expect(abs(found / foretold - 1) < 0.05, "\(found), not \(foretold)")
        #expect(run.record.exitStatus == 0)
        #expect(run.record.mistakes.isEmpty)
    }

    @Test func aFloodIsAsForetold() throws {
        try checkForecast(nodeCount: 16, seconds: 3) { $0.network.latency.meanMilliseconds = 100 }
    }

    /// The latency is no multiple of the interval. Otherwise a tenth of a millisecond would decide
    /// whether a value waits for a whole interval.
    @Test func batchesAreAsForetold() throws {
        try checkForecast(nodeCount: 16, seconds: 3) { scenario in
            scenario.topology = .tree4
            scenario.network.latency.meanMilliseconds = 80
            scenario.broadcastProtocol.batching = .every(.milliseconds(50), sendsEmpty: false)
        }
    }

    @Test func emptyBatchesAreAsForetold() throws {
        try checkForecast(nodeCount: 16, seconds: 3) { scenario in
            let preset = NamedScenario.blogHeapBatched.scenario
            scenario.topology = preset.topology
            scenario.broadcastProtocol = preset.broadcastProtocol
            scenario.network.latency.meanMilliseconds = 80
        }
    }

    @Test(arguments: [
        AntiEntropy.push(every: .milliseconds(500), fanout: 2, relays: true),
        AntiEntropy(.pull, every: .milliseconds(500), fanout: 2),
    ])
    func gossipIsAsForetoldInSpiteOfFaults(gossip: AntiEntropy) throws {
        try checkForecast(nodeCount: 5, seconds: 6) { scenario in
            scenario.topology = .total
            scenario.network.latency.meanMilliseconds = 20
            scenario.broadcastProtocol.antiEntropy = gossip
            // All are over when clients stop, because only real ones wait for stopped nodes then.
            scenario.faults = [
                ScheduledFault(.partition(.majority), from: .seconds(1), to: .seconds(2)),
                ScheduledFault(.pause(.one), from: .seconds(2), to: .seconds(3)),
                ScheduledFault(.kill(.one), from: .seconds(4), to: .seconds(5)),
            ]
        }
    }

    /// Returns `maelstrom-broadcast` as a scripted program.
    private static func ownNode(in scenario: Scenario) -> ScriptedMachine.Program {
        let settings = NodeSettings(
            broadcastProtocol: scenario.broadcastProtocol, topology: scenario.topology,
            seed: scenario.seed)
        return { node in
            var service = BroadcastService(settings: settings, output: Lines())
            var wakesAt: Instant?
            func finish() {
                try? service.flush()
                node.print((service.output as? Lines)?.bytes ?? [])
                service.output = Lines()
                guard let deadline = service.nextDeadline, deadline != wakesAt else { return }
                wakesAt = deadline
                node.after(deadline - node.time) {
                    service.fireTimers(at: node.time)
                    finish()
                }
            }
            node.lineHandler = { line in
                service.fireTimers(at: node.time)
                service.receive(line, at: node.time)
                finish()
            }
        }
    }

    /// The lines that a node has written.
    private struct Lines: ServiceOutput {
        var bytes: [UInt8] = []

        mutating func write(_ lines: [UInt8]) { bytes += lines }

        mutating func report(_ diagnostic: String) { Issue.record("\(diagnostic)") }
    }
}
