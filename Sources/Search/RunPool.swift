import Dispatch
package import Engine
import Platform
import Synchronization

/// Simulates many scenarios in parallel, and delivers their results in the order of the scenarios.
///
/// Each *worker* is a thread that takes the next scenario whenever it has finished a run. Runs may
/// finish in any order: if run 2 ends before run 1, its results wait until run 1 is delivered.
///
/// This is the entry to the module `Search`, which answers questions that need many runs. Scenarios
/// and goals go in; reports, recommended settings and minimal failing scenarios come out. Read
/// `SettingSearch.swift` next. The other parts are:
///
/// - `BackgroundRuns`: parallel runs for a caller that polls instead of waiting.
/// - `SettingSearch`: the search for the cheapest settings that meet all goals.
/// - `ShrinkStrategy.swift`: the search for a minimal failing scenario.
/// - `MinimalRun`: a minimal failing run as text, with its `RunTimeline`.
package struct RunPool: Sendable {
    /// The state of the runs at some moment.
    package struct Progress: Sendable {
        package var finishedCount = 0
        /// The progress of each active run, 0...1, by the index of its scenario.
        package var shares: [Int: Double] = [:]
        /// The time since the pool started.
        package var elapsed = Duration.zero
    }

    package typealias Results = (report: RunReport, outcome: RunOutcome)

    private struct SharedState<Failure: Error> {
        var nextToStart = 0
        var nextToDeliver = 0
        /// The reorder buffer: results that wait for an earlier run to finish, by their index.
        var waiting: [Int: Results] = [:]
        var progress = Progress()
        /// The error that `onResults` has thrown, which stops the pool.
        var failure: Failure?

        mutating func takeNext(of count: Int) -> Int? {
            guard nextToStart < count else { return nil }
            defer { nextToStart += 1 }
            return nextToStart
        }

        /// Ends the run at `index`. `results` is nil if it was stopped.
        mutating func finish(
            _ results: Results?, at index: Int, onResults: (Int, Results) throws(Failure) -> Void
        ) {
            progress.shares[index] = nil
            guard let results else { return }

            progress.finishedCount += 1
            waiting[index] = results
            deliverWaitingResults(to: onResults)
        }

        /// Delivers results in order, up to the first run that has not finished.
        mutating func deliverWaitingResults(to onResults: (Int, Results) throws(Failure) -> Void) {
            while failure == nil, let results = waiting.removeValue(forKey: nextToDeliver) {
                do throws(Failure) {
                    try onResults(nextToDeliver, results)
                    nextToDeliver += 1
                } catch {
                    failure = error
                }
            }
        }
    }

    /// The scenarios to run; each must have a time limit.
    private let scenarios: [Scenario]
    private let workerCount: Int?
    private let quantities: [Quantity]

    /// Creates a pool that makes one run per core at a time, or fewer if `workerCount` is lower.
    /// The outcomes have the values of `quantities`.
    package init(scenarios: [Scenario], workerCount: Int? = nil, quantities: [Quantity] = []) {
        self.scenarios = scenarios
        self.workerCount = workerCount
        self.quantities = quantities
    }

    /// Runs all scenarios, until `shouldContinue` returns false or `onResults` throws.
    ///
    /// `shouldContinue` is called on several threads. Once it has returned false, it must keep
    /// returning false. `onResults` is called for each finished run, with its index among the
    /// scenarios: in ascending order, without gaps, one call at a time, on any thread. It runs
    /// under the pool's lock, so it must not ask for the progress. If the pool stops early,
    /// finished runs that come after an unfinished one are dropped.
    package func run<Failure: Error>(
        while shouldContinue: @escaping @Sendable (_ progress: () -> Progress) -> Bool,
        onResults: @escaping @Sendable (_ index: Int, _ results: Results) throws(Failure) -> Void
    ) throws(Failure) {
        let state = Mutex(SharedState<Failure>())
        let start = ContinuousClock.now

        let currentProgress = { @Sendable () -> Progress in
            var progress = state.withLock(\.progress)
            progress.elapsed = .now - start
            return progress
        }

        let isActive = { @Sendable () -> Bool in
            let hasFailed = state.withLock { $0.failure != nil }
            return !hasFailed && shouldContinue(currentProgress)
        }

        let workerCount = min(workerCount ?? .max, scenarios.count, Processors.usableCount)
        DispatchQueue.performInParallel(iterations: workerCount) { _ in
            while isActive(), let index = state.withLock({ $0.takeNext(of: scenarios.count) }) {
                let report = Experiment(scenarios[index]).run { progress in
                    state.withLock { $0.progress.shares[index] = progress.share }
                    return isActive()
                }
                let results = results(from: report, while: isActive)
                state.withLock { $0.finish(results, at: index, onResults: onResults) }
            }
        }

        if let failure = state.withLock(\.failure) { throw failure }
    }

    /// Measures the `quantities` of a run, which repeats the run if its report lacks some. Returns
    /// nil if the run or the measuring was stopped.
    private func results(from report: RunReport, while isActive: () -> Bool) -> Results? {
        guard !report.isInterrupted else { return nil }
        guard let outcome = RunOutcome(report, measuring: quantities, while: isActive) else {
            return nil
        }
        return (report, outcome)
    }

    /// Runs all scenarios, or stops early when `shouldContinue` returns false. Returns the outcomes
    /// of the runs before the first unfinished one.
    package func outcomes(
        while shouldContinue: @escaping @Sendable (_ progress: () -> Progress) -> Bool
    ) -> [RunOutcome] {
        let outcomes = Mutex<[RunOutcome]>([])
        run(while: shouldContinue) { _, results in
            let outcome = results.outcome
            outcomes.withLock { $0.append(outcome) }
        }
        return outcomes.withLock(\.self)
    }
}
