import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom

/// The test with many seeds: `--runs 50`, or `--until-failure`.
extension TestCommand {
    /// The limit for `--until-failure` without `--runs`.
    private static let maxRuns = 100_000

    func runSeries() throws -> TestResult {
        let progress = ProgressLine()
        let start = ContinuousClock.now
        let requestedCount = runs
        let pool = TestPool(storingIn: store, mustPass: requiresPass)

        var series = TestSeries(plan: try plan, pool: pool)
        series.run(count: requestedCount ?? Self.maxRuns, endsWithFailure: untilFailure) {
            progress.update { Self.progressText(of: pool, total: requestedCount, since: start) }
        }
        progress.clear()

        if let reason = pool.reasonForOptimizedTester {
            return continueInOptimizedTester(because: reason)
        }
        if let obstacle = pool.obstacle {
            StandardError.writeLine("Error: \(obstacle).")
            return TestResult(exitStatus: Self.noVerdictStatus)
        }

        // Point the link `store/latest` at a failed run, or else at a run with an objection, and
        // not at the run that happened to start last. Prefer a run that is quick to repeat.
        let outcomes = series.outcomes
        let failures = outcomes.quickestFirst.filter { $0.failure != nil }
        let firstWithObjection = outcomes.quickestFirst.first { $0.objection != nil }
        if let interesting = failures.first ?? firstWithObjection {
            RunStore.linkAsLatest(interesting.path, in: store)
        }

        let summary = TestSeriesReport(
            outcomes: outcomes, requestedCount: requestedCount ?? outcomes.count, load: series.load,
            arguments: typedArguments, plan: series.plan)
        return TestResult(
            exitStatus: Self.exitStatus(after: outcomes), failures: failures, outcomes: outcomes,
            report: report(text: summary.text, json: summary.json))
    }

    private static func exitStatus(after outcomes: [TestPool.Outcome]) -> Int32 {
        if ProgressLine.isInterrupted { return ExitCode.interrupted.rawValue }

        let worstFirst = [noVerdictStatus, invalidStatus, unknownStatus]
        for status in worstFirst where outcomes.contains(where: { $0.exitStatus == status }) {
            return status
        }
        return 0
    }

    /// Returns the progress of a series, such as `12 of 50 runs, 1 failed, about 9 s left`. `total`
    /// is nil for `--until-failure` without `--runs`.
    private static func progressText(
        of pool: TestPool, total: Int?, since start: ContinuousClock.Instant
    ) -> String {
        let (finished, failed) = pool.counts
        let elapsed = ContinuousClock.now - start
        let totalText = total.map { "\($0)" } ?? "many"
        let counts = "\(finished) of \(totalText) runs, \(failed) failed"
        guard let total, finished > 0 else { return "\(counts), \(Int(elapsed / .seconds(1))) s" }

        let timeLeft = elapsed * (Double(total - finished) / Double(finished))
        let secondsLeft = Int(timeLeft / .seconds(1)) + 1
        return "\(counts), about \(secondsLeft) s left"
    }
}
