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
        #expect(flood.quantity.estimate(in: outcomes).mean == 800)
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

    @Test func `a lower limit is judged by the lower end of the interval`() {
        let goal = Goal(Quantity(.messagesPerOperation), .atLeast, .number(10))
        let estimate = MeanEstimate(of: [9, 11, 13])
        #expect(goal.limitRatio { _ in estimate } > 1)
        #expect(goal.limitRatio(isOptimistic: true) { _ in estimate } < 1)
    }
}

extension Condition {
    fileprivate init(_ metric: Metric, atMost limit: Double) {
        self.init(Quantity(metric), .atMost, .number(limit))
    }
}
