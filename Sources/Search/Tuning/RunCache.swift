import Engine
import Synchronization

/// A cache of runs, shared between searches so that no scenario is run twice.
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

    /// The number of runs.
    var count: Int { cachedRuns.count }

    /// Returns the run of each scenario, executing any that are not cached. If
    /// `isAboutFailureDetection` is true, the runs measure only failure detection; otherwise also
    /// `quantities`, which must be the same in all calls.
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

        // An outcome has only some metrics, so this may repeat runs. It gives nil if it is stopped.
        let measured = outcomes.measuring(quantities, in: scenarios) { [shouldContinue] in
            shouldContinue(countBefore + scenarios.count)
        }
        return (measured ?? []).map(TrialRun.dissemination)
    }
}
