import Engine
import Synchronization

/// A cache of simulated runs, which searches for good settings share so that none repeats a run.
///
/// A scenario includes its seed. So if a search raises the number of seeds for some settings from
/// 10 to 20, only 10 runs are new. New runs are made in parallel.
package final class RunCache {
    private struct Key: Hashable {
        let scenario: Scenario
        let isAboutFailureDetection: Bool
    }

    private var cachedRuns: [Key: TrialRun] = [:]
    private let shouldContinue: @Sendable (_ runCount: Int) -> Bool

    /// Creates an empty cache. `shouldContinue` is called with the number of runs so far, on
    /// several threads. If it returns false, the search throws a `CancellationError`.
    package init(while shouldContinue: @escaping @Sendable (_ runCount: Int) -> Bool) {
        self.shouldContinue = shouldContinue
    }

    var count: Int { cachedRuns.count }

    /// Returns the run of each scenario, executing any that are not cached.
    ///
    /// `quantities` are the measurements that a dissemination run must include, such as the p99
    /// latency. They are not part of the key, so all calls for dissemination must pass the same.
    func runs(
        of scenarios: [Scenario], measuring quantities: [Quantity], isAboutFailureDetection: Bool
    ) throws -> [TrialRun] {
        func key(for scenario: Scenario) -> Key {
            Key(scenario: scenario, isAboutFailureDetection: isAboutFailureDetection)
        }

        var seen: Set<Scenario> = []
        var uncached: [Scenario] = []
        for scenario in scenarios where cachedRuns[key(for: scenario)] == nil {
            if seen.insert(scenario).inserted { uncached.append(scenario) }
        }

        let newRuns =
            if isAboutFailureDetection {
                runFailureDetection(uncached)
            } else {
                runDissemination(uncached, measuring: quantities)
            }
        let wasStopped = newRuns.count != uncached.count
        if wasStopped { throw CancellationError() }

        for (scenario, run) in zip(uncached, newRuns) { cachedRuns[key(for: scenario)] = run }
        return scenarios.compactMap { cachedRuns[key(for: $0)] }
    }

    /// Returns a run for each scenario, or fewer runs if the search was stopped.
    private func runFailureDetection(_ scenarios: [Scenario]) -> [TrialRun] {
        let startedCount = Atomic(count)
        let runs = scenarios.concurrentMap(chunkSize: 4) { [shouldContinue] scenario -> TrialRun? in
            let runCount = startedCount.add(1, ordering: .relaxed).newValue
            guard shouldContinue(runCount) else { return nil }
            return .failureDetection(Experiment(scenario).runFailureDetector())
        }
        return runs.compactMap(\.self)
    }

    /// Returns a run for each scenario, or fewer runs if the search was stopped.
    private func runDissemination(
        _ scenarios: [Scenario], measuring quantities: [Quantity]
    ) -> [TrialRun] {
        let countBefore = count
        let outcomes = RunPool(scenarios: scenarios).outcomes { [shouldContinue] progress in
            shouldContinue(countBefore + progress().finishedCount)
        }

        // `measuring` repeats each run whose outcome lacks one of the `quantities`.
        let measured = outcomes.measuring(quantities, in: scenarios) { [shouldContinue] in
            shouldContinue(countBefore + scenarios.count)
        }
        return (measured ?? []).map(TrialRun.dissemination)
    }
}
