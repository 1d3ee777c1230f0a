import Engine
import Formats
import Search

/// Running a series, as in `gossip-lab run --runs 20`.
extension SeriesReport {
    /// Creates the report on new runs of `scenario` with `seedCount` consecutive seeds, starting
    /// with its own.
    ///
    /// The runs are made in parallel. `shouldContinue` is called meanwhile, with a function that
    /// gives their progress. If it returns false, the report covers only the runs before the first
    /// unfinished one.
    init(
        running scenario: Scenario, seedCount: Int,
        while shouldContinue: @escaping @Sendable (_ progress: () -> RunPool.Progress) -> Bool
    ) {
        let runs = (0..<UInt64(seedCount)).map { scenario.seeded(scenario.seed + $0) }
        self.init(
            scenario: scenario, requestedCount: seedCount,
            outcomes: RunPool(scenarios: runs).outcomes(while: shouldContinue))
    }

    var evidence: [ChallengeEvidence] { outcomes.map { ChallengeEvidence($0, of: scenario) } }
}
