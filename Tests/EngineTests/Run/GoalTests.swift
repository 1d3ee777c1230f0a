import TestSupport
import Testing

@testable import Engine

/// Goals for the latency and cost of runs.
struct GoalTests {
    private static func outcomes(_ change: (inout Scenario) -> Void) -> [RunOutcome] {
        var scenario = Scenario()
        scenario.workload.timeLimit = .seconds(3)
        scenario.recovery = .seconds(2)
        change(&scenario)
        return (1...3).map { RunOutcome(Experiment(scenario.seeded($0)).run()) }
    }

    @Test func `the ratio of a goal is that of the metric to its limit`() {
        let outcomes = Self.outcomes { $0.network.delivery = .ideal }
        let flood = Goal(.timeToAllNodes(1), atMost: 1_600)
        // Eight hops of 100 ms across the grid.
        #expect(GoalResult(of: [flood], in: outcomes).decisiveValue(of: flood.quantity) == 800)
        #expect(flood.limitRatio(in: outcomes) == 0.5)
    }

    @Test func `a value that never arrives breaks every limit`() {
        let cut = Self.outcomes { scenario in
            let links = LinkGroup(
                from: .nodes(NodeSet([NodeID(24)])), to: .everyone, isMutual: true)
            scenario.faults = [ScheduledFault(.cut(links), from: .zero)]
        }
        #expect(Goal(.timeToAllNodes(0.5), atMost: 1e9).limitRatio(in: cut) == .infinity)
        // One node of 25 is more than 1 %.
        #expect(Goal(.timeToNearlyAllNodes(0.5), atMost: 1e9).limitRatio(in: cut) == .infinity)
    }

    @Test(.needsOptimizedEngine)
    func `the last 1 % of the nodes may be left out`() {
        let cut = Self.outcomes { scenario in
            scenario.nodeCount = 200
            scenario.topology = .total
            scenario.workload.rate = 10
            let links = LinkGroup(
                from: .nodes(NodeSet([NodeID(199)])), to: .everyone, isMutual: true)
            scenario.faults = [ScheduledFault(.cut(links), from: .zero)]
        }
        #expect(Goal(.timeToAllNodes(1), atMost: 1e9).limitRatio(in: cut) == .infinity)
        #expect(Goal(.timeToNearlyAllNodes(0.5), atMost: 200).limitRatio(in: cut) < 1)
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            (Condition.Relation.atMost, 800.0, true), (.below, 800, false), (.atLeast, 800, true),
            (.above, 800, false), (.above, 0, true), (.equal, 800, true), (.equal, 801, false),
            (.near, 880, true), (.near, 900, false), (.below, .infinity, true),
            (.equal, .infinity, false), (.atMost, 0, false),
        ])
    func `a goal is met if its condition holds`(
        relation: Condition.Relation, limit: Double, isMet: Bool
    ) {
        let goal = Goal(Quantity(.timeToAllNodes(1)), relation, .number(limit))
        let outcomes = Self.outcomes { $0.network.delivery = .ideal }
        #expect((goal.limitRatio(in: outcomes) <= 1) == isMet)
    }

    private static let quantity = Quantity(.messagesPerOperation)

    /// Returns the result of a goal in runs with the values 1, 2 … `runCount`.
    private static func result(_ relation: Condition.Relation, _ limit: Double, runCount: Int)
        -> GoalResult
    {
        let runs = (1...runCount).reversed().map { [quantity: Double($0)] }
        return GoalResult(of: [Goal(quantity, relation, .number(limit))], in: runs)
    }

    @Test(arguments: [(1, 1), (10, 10), (19, 19), (20, 19), (30, 29), (100, 95)])
    func `a limit must hold in 95 % of the runs`(runCount: Int, required: Int) {
        let met = Self.result(.atMost, Double(required), runCount: runCount)
        #expect(met.isMet && met.limitRatio == 1 && met.tally == RunTally(required, of: runCount))
        #expect(met.decisiveValue(of: Self.quantity) == Double(required))

        let missed = Self.result(.below, Double(required), runCount: runCount)
        #expect(!missed.isMet && missed.limitRatio > 1 && missed.tally.metCount == required - 1)
    }

    @Test func `a lower limit is decided by the low runs`() {
        #expect(Self.result(.atLeast, 6, runCount: 100).isMet)
        #expect(!Self.result(.atLeast, 7, runCount: 100).isMet)
        #expect(Self.result(.atLeast, 7, runCount: 100).decisiveValue(of: Self.quantity) == 6)
    }

    @Test func `a limit of 0 still has a decisive value`() {
        #expect(Self.result(.atMost, 0, runCount: 20).decisiveValue(of: Self.quantity) == 19)
    }

    @Test func `a run counts only if it meets all goals`() {
        let goals = [
            Goal(Self.quantity, .atMost, .number(19)), Goal(Self.quantity, .atLeast, .number(2)),
        ]
        let result = GoalResult(of: goals, in: (1...20).map { [Self.quantity: Double($0)] })
        #expect(!result.isMet && result.tally == RunTally(18, of: 20))
    }

    @Test func `further runs cannot make up for too many misses`() {
        #expect(RunTally(3, of: 8).mayBeEnough(of: 100))
        #expect(!RunTally(2, of: 8).mayBeEnough(of: 100))
        #expect(!RunTally(0, of: 0).isEnough)
    }
}

extension Condition {
    fileprivate init(_ metric: Metric, atMost limit: Double) {
        self.init(Quantity(metric), .atMost, .number(limit))
    }

    fileprivate func limitRatio(in outcomes: [RunOutcome]) -> Double {
        GoalResult(of: [self], in: outcomes).limitRatio
    }
}
