import Dispatch
package import Engine
import Platform
import Synchronization

/// Runs many scenarios in parallel, and delivers their reports in the order of the scenarios.
package struct RunPool: Sendable {
    /// The state of the runs at some moment.
    package struct Progress: Sendable {
        /// The number of finished runs.
        package var finishedCount = 0
        /// The progress of each active run, 0...1, by the index of its scenario.
        package var shares: [Int: Double] = [:]
        /// The time since the pool started.
        package var elapsed = Duration.zero
    }

    /// The results of a finished run.
    package typealias Results = (report: RunReport, outcome: RunOutcome)

    /// The state that the threads share.
    private struct SharedState<Failure: Error> {
        var nextStart = 0
        var nextToReport = 0
        /// The reorder buffer: reports that wait for an earlier run to finish.
        var waiting: [Int: Results] = [:]
        var progress = Progress()
        var failure: Failure?

        /// Returns the index of the next run; nil if all have started.
        mutating func takeNext(of count: Int) -> Int? {
            guard nextStart < count else { return nil }
            nextStart += 1
            return nextStart - 1
        }

        /// Ends the run at `index`. `results` is nil if it was stopped.
        mutating func finish(
            _ results: Results?, at index: Int, onResults: (Int, Results) throws(Failure) -> Void
        ) {
            progress.shares[index] = nil
            guard let results else { return }
            progress.finishedCount += 1
            waiting[index] = results
            while failure == nil, let results = waiting.removeValue(forKey: nextToReport) {
                do throws(Failure) {
                    try onResults(nextToReport, results)
                    nextToReport += 1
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

    /// Creates a pool with at most `workerCount` runs at a time, which never exceeds the number of
    /// cores; nil for one run per core. The outcomes have the values of `quantities`.
    package init(scenarios: [Scenario], workerCount: Int? = nil, quantities: [Quantity] = []) {
        self.scenarios = scenarios
        self.workerCount = workerCount
        self.quantities = quantities
    }

    /// Runs all scenarios, until `shouldContinue` returns false or `onResults` throws.
    ///
    /// `shouldContinue` is called on several threads. Once it has returned false, it must keep
    /// returning false. `onResults` is called for each finished run, with its index among the
    /// scenarios: in ascending order, without gaps, one call at a time, on any thread. It must not
    /// ask for the progress. If the pool stops early, finished runs that come after an unfinished
    /// one are dropped.
    package func run<Failure: Error>(
        while shouldContinue: @escaping @Sendable (_ progress: () -> Progress) -> Bool,
        onResults: @escaping @Sendable (_ index: Int, _ results: Results) throws(Failure) -> Void
    ) throws(Failure) {
        let state = Mutex(SharedState<Failure>())
        let start = ContinuousClock.now
        let isActive = { @Sendable in
            state.withLock { $0.failure == nil }
                && shouldContinue {
                    var progress = state.withLock(\.progress)
                    progress.elapsed = .now - start
                    return progress
                }
        }
        let workerCount = min(workerCount ?? .max, scenarios.count, 1_024)
        DispatchQueue.performInParallel(iterations: workerCount) { _ in
            while isActive(), let index = state.withLock({ $0.takeNext(of: scenarios.count) }) {
                let report = Experiment(scenarios[index]).run { progress in
                    state.withLock { $0.progress.shares[index] = progress.share }
                    return isActive()
                }
                let outcome =
                    report.isInterrupted
                    ? nil : RunOutcome(report, measuring: quantities, while: isActive)
                let results = outcome.map { Results(report, $0) }
                state.withLock { $0.finish(results, at: index, onResults: onResults) }
            }
        }
        if let failure = state.withLock(\.failure) { throw failure }
    }

    /// Runs all scenarios, or stops early when `shouldContinue` returns false. Returns the outcomes
    /// of the runs before the first unfinished one.
    package func outcomes(
        while shouldContinue: @escaping @Sendable (_ progress: () -> Progress) -> Bool
    ) -> [RunOutcome] {
        let outcomes = Mutex<[RunOutcome]>([])
        run(while: shouldContinue) { _, results in outcomes.withLock { $0.append(results.outcome) }
        }
        return outcomes.withLock(\.self)
    }
}
