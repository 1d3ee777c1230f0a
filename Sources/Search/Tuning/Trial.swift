package import Engine

/// A choice of settings with the results of its simulated runs, from which a `SettingSearch` learns
/// the cost of the settings and whether they meet the goals.
///
/// Each condition has its own runs, which differ in their seeds, and the goals must be met under
/// each. Goals about dissemination and about failure detection have different runs and costs.
package struct Trial: Sendable {
    /// The settings. The first is the period.
    package let settings: [SearchSpace.SettingChoice]
    /// The scenario under each condition.
    package let scenarios: [Scenario]
    /// The runs under each condition. A condition is identified by its index here.
    package let runs: [[TrialRun]]
    /// The verdict under each condition.
    package let results: [GoalResult]
    /// The highest mean cost under any condition; infinity if nothing was measured.
    package let cost: Double

    init(
        of settings: [SearchSpace.SettingChoice], in conditions: [(Scenario, runs: [TrialRun])],
        goals: [Goal], cost: Double
    ) {
        self.settings = settings
        self.cost = cost
        scenarios = conditions.map(\.0)
        runs = conditions.map(\.runs)

        let quantities = goals.quantities
        results = runs.map { conditionRuns in
            GoalResult(
                of: goals, in: conditionRuns.map { Readings(of: quantities, operand: $0.value) })
        }
    }

    package var meetsGoals: Bool { results.allSatisfy(\.isMet) }

    /// The highest `GoalResult.limitRatio`; the goals are met at 1 or less.
    package var worstRatioToGoalLimit: Double { results.map(\.limitRatio).max() ?? 0 }

    /// The runs that meet the goals, under the condition where the smallest share does.
    package var tally: RunTally {
        results.map(\.tally).min { $0.share < $1.share } ?? RunTally(0, of: 0)
    }

    /// Returns the condition under which `goal` is hardest to meet.
    package func hardestCondition(for goal: Goal) -> Int {
        let ratios = results.map { result in
            var decisive = Readings()
            for quantity in goal.quantities {
                decisive[quantity] = result.decisiveValue(of: quantity)
            }
            return goal.limitRatio(in: decisive)
        }
        return ratios.indices.max { ratios[$0] < ratios[$1] } ?? 0
    }

    /// The longest time until all nodes had a value, in any run; infinite if some never did. Nil
    /// if the runs are about failure detection.
    package var maxLatencyMilliseconds: Double? {
        // The argument is a quantile of the values' latencies, so 1 is their maximum.
        let maxLatency = Metric.timeToAllNodes(1)
        return runs.joined().compactMap { $0.outcome.flatMap(maxLatency.value(in:)) }.max()
    }
}

package enum TrialRun: Sendable {
    case dissemination(RunOutcome)
    /// A run that measured only failure detection.
    case failureDetection(MembershipReport)

    var outcome: RunOutcome? {
        guard case .dissemination(let outcome) = self else { return nil }
        return outcome
    }

    var membershipReport: MembershipReport? {
        guard case .failureDetection(let report) = self else { return nil }
        return report
    }

    /// Returns the value by which a goal on `operand` judges this run.
    fileprivate func value(of operand: Quantity) -> Double? {
        switch self {
        case .dissemination(let outcome):
            return outcome.value(of: outcome.quantityForGoal(operand))
        case .failureDetection(let report) where operand.metric == .falseDeaths:
            // A node counts once, however often it was falsely declared dead.
            return Double(Set(report.falsePositives.map(\.node)).count)
        case .failureDetection(let report):
            // The only other metric is the time to detection, which is 0 without a crash.
            let times = report.crashes.map { $0.timeUntilAllKnow?.inMilliseconds ?? .infinity }
            return times.max() ?? 0
        }
    }
}
