import Engine
import Files
import Formats
import Synchronization
import Text

/// The limits of the unoptimized program with which `scripts/lab` starts.
///
/// It simulates about twenty times more slowly than an optimized program. That program takes many
/// minutes to build, so it is worth having only for work that would otherwise take minutes too.
/// The limits of the tester are in `TesterLoad`.
enum QuickBuild {
    /// The most work, in nodes times client operations, that runs without optimization. This is 400
    /// runs of the article's test, which take 3 to 10 minutes of processor time.
    private static let maxWork = 20_000_000.0
    /// The operations that a run counts for at least, because its setup and its timers take time
    /// even if clients do little.
    private static let minOperationCount = 200.0

    /// The processor time after which a job gets the advice to use an optimized build. A test that
    /// only waits for its nodes would gain nothing.
    private static let slowJob = Duration.seconds(30)
    private static let hasAdvised = Atomic(false)

    /// Switches to an optimized program, if that is possible and it is too much work to run each of
    /// `scenarios` with `seedCount` seeds.
    static func relaunchOptimized(ifLarge scenarios: some Sequence<Scenario>, seedCount: Int = 1) {
        guard !Launcher.isOptimized else { return }

        var runCount = 0
        var largestNodeCount = 0
        var work = 0.0
        for scenario in scenarios {
            runCount += seedCount
            largestNodeCount = max(largestNodeCount, scenario.nodeCount)
            work += Double(seedCount) * Double(scenario.nodeCount) * operationCount(in: scenario)
        }
        guard work > maxWork else { return }

        let runs = runCount == 1 ? "this run" : "these \(runCount.grouped) runs"
        Launcher.lab.relaunchOptimized(
            because: "\(runs) of up to \(largestNodeCount.groupedWithNoun("node")) would take "
                + "minutes or more without an optimized build")
    }

    private static func operationCount(in scenario: Scenario) -> Double {
        let load = scenario.workload
        guard load.sendsAtRandomTimes, let timeLimit = load.timeLimit else {
            return minOperationCount
        }
        return max(minOperationCount, load.rate * timeLimit.inSeconds)
    }

    /// Returns the advice to use an optimized build once, when the program has computed for a
    /// while; otherwise nil.
    static func takeAdviceIfSlow() -> String? {
        guard !Launcher.isOptimized, ProcessorTime.ofProcess > slowJob else { return nil }
        return hasAdvised.exchange(true, ordering: .relaxed) ? nil : Launcher.lab.advice
    }
}
