import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Workloads

/// The test with a single seed, as in `gossip-lab test -w echo --bin ./node.py`.
///
/// Progress and mistakes go to standard error while the nodes run, and the report follows at the
/// end. An *attempt* is one start of the nodes; if it is inconclusive, another replaces it.
///
/// For virtual time, the tester *traces* the nodes' processes, as a debugger does.
extension TestCommand {
    private enum Attempt {
        case ended(TestResult)
        /// The run has no report, because a rerun replaces it.
        case inconclusive(Rerun)
    }

    /// Runs the test once, and again in real time if virtual time or the machine may be to blame
    /// for a failure.
    func runOnce() throws -> TestResult {
        var plan = try plan
        plan.reportsClientMessages = logNetSend

        while true {
            switch try attempt(plan) {
            case .ended(let result): return result
            case .inconclusive(let rerun):
                // If a node has failed to start, there is nothing to announce yet: tracing is to
                // blame only if the node does start in the rerun, which is not traced.
                if rerun.cause != .failedStartup {
                    StandardError.writeLine("Note: \(rerun.announcement)")
                }
                plan = rerun.plan
            }
        }
    }

    private func attempt(_ plan: TestPlan) throws -> Attempt {
        let run: TestRun
        do {
            run = try TestRun(plan, storingIn: store)
        } catch {
            let reason = TestRun.startFailureReason(for: error, plan, storingIn: store)
            StandardError.writeLine("Error: \(reason).")
            let isProgramToBlame = error is ProgramFailure
            let status = isProgramToBlame ? Self.noVerdictStatus : Self.usageError.rawValue
            return .ended(TestResult(exitStatus: status))
        }

        let progress = ProgressLine()
        var printer = TestRunPrinter(
            for: self, plan: plan, folder: run.store.path, progress: progress)

        run.reportFirstAnomaly(checkInterval: .seconds(1))
        while run.state.isActive {
            let notifications = run.runTurn()
            // Print a mistake only after a second of real time. In virtual time, most runs end
            // before anyone could read an earlier message.
            printer.show(notifications, mistakesOlderThan: .seconds(1))

            let shouldContinue = progress.update(showing: { run.progressText })
            guard shouldContinue else { break }  // The user has pressed Ctrl-C.
        }
        progress.clear()

        let lastNotifications = run.endAndWriteResults()
        if run.needsOptimizedTester, let reason = run.record.failure {
            return .ended(continueInOptimizedTester(because: reason))
        }
        if let rerun = run.rerun { return .inconclusive(rerun) }

        if format == .text {
            // The report will include the mistakes that have not been printed, so print none.
            printer.show(lastNotifications, mistakesOlderThan: nil)
        } else {
            printer.show(lastNotifications, mistakesOlderThan: .zero)
        }
        if let end = run.provenInvalidAt {
            StandardError.writeLine(
                "The run was stopped at \(end.text), because it can no longer be valid.")
        }

        if let message = run.store.failureMessage { StandardError.writeLine("Note: \(message).") }
        return .ended(result(of: run))
    }

    private func result(of run: TestRun) -> TestResult {
        let record = run.record
        let wasEndedEarly = record.isPartial
        var result =
            wasEndedEarly
            ? TestResult(exitStatus: ExitCode.interrupted.rawValue)
            : TestResult(TestPool.Outcome(run, mustPass: requiresPass))

        // The answer to a challenge takes the place of the verdicts on this single run.
        let isAnswered = options.namesChallenge
        result.report = report(
            text: record.reportText(logPath: run.store.path, hasChallengeVerdicts: !isAnswered),
            json: record.json)

        // Like Maelstrom, end with its closing words if the run has a verdict.
        if Self.isStartedAsMaelstrom && format == .text && record.isJudged && !isAnswered {
            result.closingText = "\n\(record.maelstromClosingText)"
        }
        return result
    }

    /// True if the program was started as `maelstrom`, by scripts that expect Maelstrom's last
    /// line.
    private static var isStartedAsMaelstrom: Bool {
        CommandLine.arguments.first?.split(separator: "/").last == "maelstrom"
    }
}

extension TestRun {
    /// The progress as text, such as `12 s of 30 s`.
    fileprivate var progressText: String {
        guard state == .running, let limit = record.plan.scenario.workload.timeLimit else {
            return "starting"
        }

        let elapsedSeconds = Int(now.sinceStart.inSeconds)
        let limitSeconds = Int(limit.inSeconds)
        if elapsedSeconds < limitSeconds { return "\(elapsedSeconds) s of \(limitSeconds) s" }

        // The clients have stopped. Some workloads now let the nodes recover, before a last read.
        return record.plan.workload.hasFinalReads ? "recovering" : "waiting for the last replies"
    }
}
