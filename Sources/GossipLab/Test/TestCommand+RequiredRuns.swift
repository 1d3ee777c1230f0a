import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Text

/// The answer to `gossip-lab test --challenge`, with the runs that the challenge adds to those that
/// the user has asked for.
extension TestCommand {
    /// Returns `initial`, the result of the user's runs, with the answer to the challenge. The
    /// required runs are added unless a run has failed.
    func answeringChallenge(after initial: TestResult) throws -> TestResult {
        // Each `plan` draws a new seed, unless the user has given one.
        var plan = try plan
        if let seed = initial.outcomes.first?.seed { plan.scenario.seed = seed }
        guard let name = plan.challengeName, let required = plan.requiredRuns else {
            return initial
        }

        let result =
            initial.outcomes.challengeResult
            ?? ChallengeResult(name: name, limits: nil, verdicts: [])
        var whole = initial
        guard initial.exitStatus == 0 else {
            whole.answer = ChallengeAnswer(result, endingWith: initial.verdict)
            return whole
        }

        let hasPartitionRun = !initial.outcomes.allSatisfy(\.lacksPartitions)
        let answer = ChallengeAnswer(result, completing: required, hasPartitionRun: hasPartitionRun)
        { kind, scenario in
            let added = addRun(of: plan.replacingScenario(with: scenario), as: kind)
            whole.exitStatus = added.exitStatus
            whole.failures = added.failures

            // The run with partitions need only be correct, so its gaps do not count.
            let isCorrectEnough = kind == .partitions && added.exitStatus == 0
            return ChallengeAnswer.AddedRun(
                kind: kind, scenario: scenario, verdict: isCorrectEnough ? .passed : added.verdict,
                store: added.outcomes.first?.path)
        }
        whole.answer = answer
        return whole
    }

    /// Runs `plan`, and returns the result of a test with only this run.
    ///
    /// Each run points the link `store/latest` at its own folder. Unless the added run fails, the
    /// link is put back to the previous run.
    private func addRun(of plan: TestPlan, as kind: RequiredRuns.Kind) -> TestResult {
        // Our own node gets a fresh `--data-dir`, without the values of earlier runs.
        let plan = plan.usingDataSubfolder(kind.rawValue.replacing(" ", with: "-"))
        let progress = ProgressLine()
        let pool = TestPool(storingIn: store, mustPass: true)
        let previousLatest = FileIdentity.resolved("\(store)/latest")

        let outcomes = pool.run([plan]) { progress.update { kind.phrase } }.outcomes
        progress.clear()

        // The outcome is nil if the run has not finished.
        guard let outcome = outcomes.compactMap(\.self).first else {
            if ProgressLine.isInterrupted {
                return TestResult(exitStatus: ExitCode.interrupted.rawValue)
            }
            if let reason = pool.reasonForOptimizedTester {
                return continueInOptimizedTester(because: reason)
            }
            StandardError.writeLine("Error: \(pool.obstacle ?? "the run has no verdict").")
            return TestResult(exitStatus: Self.noVerdictStatus)
        }

        if outcome.exitStatus == 0 { RunStore.linkAsLatest(previousLatest, in: store) }
        return TestResult(outcome)
    }

    /// Returns `answer`, followed by the report that explains it: that of an added run which has
    /// not passed, or else `report`, which is about the user's runs.
    func text(of answer: ChallengeAnswer, after outcomes: [TestPool.Outcome], report: String) throws
        -> String
    {
        guard let folder = answer.decisiveRun?.store, let first = outcomes.first,
            var log = try TestLog.opened(at: folder)
        else { return (answer.lines + [report]).joined(separator: "\n") }

        let progress = ProgressLine()
        try log.read(showing: progress)
        progress.clear()

        let earlier =
            outcomes.count == 1
            ? Fact("first run", "valid, with seed \(first.seed); see \(first.path.shellQuoted)")
            : Fact("first runs", "all \(outcomes.count) valid, from seed \(first.seed) on")
        let details = log.record.reportText(logPath: folder, hasChallengeVerdicts: false)
        return (answer.lines + [earlier.line, "", details]).joined(separator: "\n")
    }
}
