import Engine
import Search
import Synchronization

/// The runs of a sweep and their outcomes so far. It executes the runs that have no outcome yet.
struct Sweep {
    /// The runs, in execution order.
    let runs: [Scenario]
    /// `outcomes[i]` is the outcome of run i; nil if it is not complete.
    private(set) var outcomes: [RunOutcome?]
    private(set) var completedCount: Int
    /// The outcomes that the latest call of `runMissing` has added.
    private(set) var newOutcomes: [RunOutcome] = []
    /// The quantities to measure in each run, because the goals or the axes need them.
    var quantities: [Quantity] = []
    /// The maximum number of runs at a time, which never exceeds the number of cores; nil for one
    /// run per core.
    var workerCount: Int?

    /// `outcomes` returns the earlier result of the run at an index.
    init(runs: [Scenario], outcomes: (Int) -> RunOutcome? = { _ in nil }) {
        self.runs = runs
        self.outcomes = runs.indices.map(outcomes)
        completedCount = self.outcomes.count { $0 != nil }
    }

    var isComplete: Bool { completedCount == runs.count }

    var missingRunIndices: [Int] { runs.indices.filter { outcomes[$0] == nil } }

    /// Executes the missing runs in a `RunPool`, which polls `shouldContinue` and stops early when
    /// that returns false. `shouldContinue` gets a function that returns the progress so far.
    ///
    /// `keep` is called for each finished run with its index, in order, one call at a time, on any
    /// thread. If it throws, the sweep ends without that run.
    mutating func runMissing(
        while shouldContinue: @escaping @Sendable (_ progress: () -> RunPool.Progress) -> Bool,
        keep: @escaping @Sendable (Int, RunPool.Results) throws -> Void
    ) throws {
        let missingIndices = missingRunIndices
        let keptOutcomes = Mutex<[RunOutcome]>([])

        // Record the kept runs even if a later `keep` throws. They were kept in order, so they are
        // the first of the missing runs.
        defer {
            newOutcomes = keptOutcomes.withLock(\.self)
            for (index, outcome) in zip(missingIndices, newOutcomes) { outcomes[index] = outcome }
            completedCount += newOutcomes.count
        }

        let pool = RunPool(
            scenarios: missingIndices.map { runs[$0] }, workerCount: workerCount,
            quantities: quantities)
        try pool.run(while: shouldContinue) { indexInPool, results in
            try keep(missingIndices[indexInPool], results)
            keptOutcomes.withLock { $0.append(results.outcome) }
        }
    }

    /// Adds the `quantities` to those outcomes of a complete sweep that were stored without them.
    /// This repeats their runs. Returns false, and changes nothing, if `isWanted` returns false.
    mutating func measureQuantities(while isWanted: @Sendable () -> Bool) -> Bool {
        // The sweep is complete, so no outcome is nil, and the indices still match those of `runs`.
        let allOutcomes = outcomes.compactMap(\.self)
        guard let measured = allOutcomes.measuring(quantities, in: runs, while: isWanted) else {
            return false
        }
        outcomes = measured
        return true
    }

    /// The report on the complete runs.
    var report: SweepReport {
        let completeRuns = zip(runs, outcomes).lazy.compactMap {
            run, outcome -> (scenario: Scenario, outcome: RunOutcome)? in
            guard let outcome else { return nil }
            return (run, outcome)
        }
        return SweepReport(of: completeRuns)
    }
}
