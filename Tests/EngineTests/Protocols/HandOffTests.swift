import TestSupport
import Testing

@testable import Engine

/// The default node sends a client's value to another node before it acknowledges it.
struct HandOffTests {
    /// Returns two seconds of steady load, during which `victim` crashes.
    private func crash(
        of victim: Int, atMilliseconds moment: Int64, among nodeCount: Int, restarts: Bool
    ) -> Scenario {
        var scenario = NamedScenario.defaultNode.scenario.seeded(UInt64(moment))
        scenario.nodeCount = nodeCount
        scenario.workload.timeLimit = .seconds(2)
        scenario.faults = [
            ScheduledFault(.kill(.nodes(.some(victim))), moment, restarts ? moment + 50 : nil)
        ]
        return scenario
    }

    /// The moments fall at all phases of the batches, from the start to the last request.
    private static let moments = Array(stride(from: 3 as Int64, to: 2_000, by: 37))

    private func lostCount(in scenario: Scenario) -> Int {
        let report = Experiment(scenario).run()
        return report.propagation.incomplete.count + (report.isValid ? 0 : 1)
    }

    @Test(.needsOptimizedEngine, arguments: [2, 3, 5, 25], [false, true])
    func `One crash loses no value, at any node and moment`(nodeCount: Int, restarts: Bool) {
        for victim in 0..<nodeCount {
            for moment in LongTests.sample(Self.moments, oneIn: nodeCount) {
                let scenario = crash(
                    of: victim, atMilliseconds: moment, among: nodeCount, restarts: restarts)
                #expect(lostCount(in: scenario) == 0, "n\(victim) at \(moment) ms")
            }
        }
    }

    @Test(arguments: [0, 1])
    func `The same crashes lose values only without the hand-off`(victim: Int) {
        var lostCounts = [false: 0, true: 0]
        for moment in Self.moments.suffix(4) {
            for handsOff in [false, true] {
                var scenario = crash(of: victim, atMilliseconds: moment, among: 3, restarts: true)
                scenario.broadcastProtocol.rule[DisseminationRule.handOff] = handsOff
                lostCounts[handsOff, default: 0] += lostCount(in: scenario)
            }
        }
        #expect(lostCounts[true] == 0)
        #expect(lostCounts[false] != 0)
    }

    @Test(
        .needsOptimizedEngine, arguments: [0, 20, 1_000] as [Int64],
        [nil, AntiEntropy(.push, every: .seconds(1), fanout: 1)])
    func `It also protects a node with other batches or anti-entropy`(
        interval: Int64, antiEntropy: AntiEntropy?
    ) {
        for victim in 0..<3 {
            for moment in LongTests.sample(Self.moments, oneIn: 6) {
                var scenario = crash(of: victim, atMilliseconds: moment, among: 3, restarts: true)
                scenario.broadcastProtocol.antiEntropy = antiEntropy
                scenario.broadcastProtocol.batching =
                    interval == 0 ? .eager : .every(.milliseconds(interval), sendsEmpty: false)
                #expect(lostCount(in: scenario) == 0, "n\(victim) at \(moment) ms")
            }
        }
    }

    @Test(arguments: [0, 2])
    func `A node that is cut off acknowledges every value`(node: Int) {
        var scenario = NamedScenario.defaultNode.scenario
        scenario.nodeCount = 3
        scenario.workload.timeLimit = .seconds(2)
        scenario.faults = [ScheduledFault(.cut(.mutual(.some(node), .everyone)), 0, nil)]

        let report = Experiment(scenario).run()
        #expect(report.traffic.timeOutCount == 0)
        #expect(report.workload.attemptCount > 50)
        #expect(report.workload.stableCount == report.workload.attemptCount)
    }
}
