/// The results of a series, which show how much of a result is chance.
package struct SeriesReport: Sendable {
    /// The scenario, with the seed of the first run.
    package let scenario: Scenario
    /// The number of runs that were asked for.
    package let requestedCount: Int
    /// The finished runs, in order of their seeds, without a gap.
    package let outcomes: [RunOutcome]

    /// Creates the report on `outcomes`; the seed of `outcomes[i]` is the scenario's seed plus i.
    package init(scenario: Scenario, requestedCount: Int, outcomes: [RunOutcome]) {
        precondition(
            outcomes.enumerated().allSatisfy { index, run in
                run.seed == scenario.seed + UInt64(index)
            },
            "the runs of a series need consecutive seeds from \(scenario.seed)")
        self.scenario = scenario
        self.requestedCount = requestedCount
        self.outcomes = outcomes
    }

    /// True if the series was stopped before its last run.
    package var isPartial: Bool { outcomes.count < requestedCount }

    /// True if all runs are valid.
    package var isValid: Bool { outcomes.allSatisfy(\.isValid) }

    /// The seeds of the runs that are not valid, ascending.
    package var invalidSeeds: [UInt64] { outcomes.lazy.filter { !$0.isValid }.map(\.seed) }

    /// The share of valid runs, with its confidence interval. Runs that their script ended early
    /// have no verdict, and are left out.
    package var validShare: MeanEstimate {
        let judged = outcomes.withVerdict
        return MeanEstimate(successCount: judged.count(where: \.isValid), of: judged.count)
    }
}
