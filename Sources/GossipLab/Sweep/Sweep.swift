import Engine
import Search
import Synchronization

/// Runs of a plan, some of which may already be complete.
struct Sweep {
    /// The runs, in execution order.
    let runs: [Scenario]
    /// `outcomes[i]` is the outcome of run i; nil if it is not complete.
    private(set) var outcomes: [RunOutcome?]
    /// The number of complete runs.
    private(set) var completedCount: Int
    /// The outcomes that `runMissing` has added last.
    private(set) var newOutcomes: [RunOutcome] = []
    /// The quantities that the goals and the axes need.
    var quantities: [Quantity] = []
    /// The maximum number of runs at a time, which never exceeds the number of cores; nil for one
    /// run per core.
    var workerCount: Int?

    /// Creates a sweep of `runs`. `outcomes` returns the earlier result of the run at an index.
    init(runs: [Scenario], outcomes: (Int) -> RunOutcome? = { _ in nil }) {
        self.runs = runs
        self.outcomes = runs.indices.map(outcomes)
        completedCount = self.outcomes.count { $0 != nil }
    }

    var isComplete: Bool { completedCount == runs.count }

    /// The indices of the runs that are not complete.
    var missingRunIndices: [Int] { runs.indices.filter { outcomes[$0] == nil } }

    /// Executes the missing runs, or stops early when `shouldContinue`, which is called as by
    /// `RunPool`, returns false.
    ///
    /// `keep` is called for each finished run with its index, in order, one call at a time, on any
    /// thread. If it throws, the sweep ends without that run.
    mutating func runMissing(
        while shouldContinue: @escaping @Sendable (_ progress: () -> RunPool.Progress) -> Bool,
        keep: @escaping @Sendable (Int, RunPool.Results) throws -> Void
    ) throws {
        let missing = missingRunIndices
        let made = Mutex<[RunOutcome]>([])
        defer {
            newOutcomes = made.withLock(\.self)
            for (index, outcome) in zip(missing, newOutcomes) { outcomes[index] = outcome }
            completedCount += newOutcomes.count
        }
        let pool = RunPool(
            scenarios: missing.map { runs[$0] }, workerCount: workerCount, quantities: quantities)
        try pool.run(while: shouldContinue) { index, results in
            try keep(missing[index], results)
            made.withLock { $0.append(results.outcome) }
        }
    }

    /// Adds the `quantities` to those outcomes of a complete sweep that were stored without them.
    /// Returns false if `isWanted` has.
    mutating func measureQuantities(while isWanted: @Sendable () -> Bool) -> Bool {
        let known = outcomes.compactMap(\.self)
        guard let all = known.adding(quantities, of: runs, while: isWanted) else { return false }
        outcomes = all
        return true
    }

    /// The report on the complete runs.
    var report: SweepReport {
        SweepReport(
            of: zip(runs, outcomes).lazy.compactMap { run, outcome in outcome.map { (run, $0) } })
    }
}
