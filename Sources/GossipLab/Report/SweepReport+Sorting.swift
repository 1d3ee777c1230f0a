import Engine
import Formats

/// Reports whose rows are sorted by their options, whatever the order of the runs: `grid, 50ms`
/// comes before `grid, 1s`, and both come before `tree4, 0ms`.
extension SweepReport {
    /// Creates the report on `runs`. Runs that differ only in their seeds form one combination.
    init(of runs: some Sequence<(scenario: Scenario, outcome: RunOutcome)>) {
        var outcomes: [Scenario: [RunOutcome]] = [:]
        for run in runs {
            let scenarioIgnoringSeed = run.scenario.seeded(0)
            outcomes[scenarioIgnoringSeed, default: []].append(run.outcome)
        }
        self.init(sorting: outcomes.map { Combination(scenario: $0.key, outcomes: $0.value) })
    }

    /// The first option in which two combinations differ decides their order.
    init(sorting combinations: [Combination]) {
        let table = combinations.lazy.map(\.scenario).optionColumns
        let differingColumns = table.differingIndices.map { table.columns[$0] }

        let order = combinations.indices.sorted { left, right in
            for column in differingColumns where column[left] != column[right] {
                return column[left].comesBefore(column[right])
            }
            return left < right
        }
        self.init(order.map { combinations[$0] })
    }
}
