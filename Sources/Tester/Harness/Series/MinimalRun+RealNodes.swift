import Checkers
import Engine
import Files
import Formats
import Maelstrom
package import Search
import Text
import Workloads

/// Describes a minimal run that `TestShrinker` has found, and repeats it after the user has changed
/// the program.
///
/// Real programs are not deterministic, so a minimal run stands for several runs with the same
/// options and seed. Of these `runCount` runs, `failureCount` have failed. If only some have, the
/// failure is *intermittent*.
extension MinimalRun {
    /// The number of valid runs after which an intermittent failure counts as fixed.
    private static let validRunsForFix = 3

    /// Describes the first of the `failed` runs, out of `count` with the same options and seed; nil
    /// if none failed.
    ///
    /// `recovery` is the original test's pause before the final reads. Shrinking may have cut that
    /// pause, but the printed command has all of it, which a node that repairs slowly needs.
    init?(_ failed: [TestPool.Outcome], of count: Int, recovery: TimeSpan) throws {
        guard let shown = failed.first else { return nil }
        let (record, timeline) = try RunTimeline.read(Self.logLines(ofRunIn: shown.path))
        let judgement = record.judgement
        var plan = record.plan
        plan.scenario.recovery = recovery

        let usesVirtualTime = !record.isStressedInRealTime
        var arguments = plan.argumentsOfThisRun
        if !usesVirtualTime { arguments = arguments.adding(["--real-time"]) }

        // If Maelstrom accepts the run, only the tester objects to it, for example to a deadlock.
        // Such a run counts as failed only with `--must-pass`.
        let isAcceptedByMaelstrom = record.exitStatus == 0
        if isAcceptedByMaelstrom { arguments = arguments.adding(["--must-pass"]) }
        let isIntermittent = failed.count < count
        if isIntermittent { arguments = arguments.tryingRepeatedly }

        // Without a time limit, the clients operate until the run ends.
        let operationTime = plan.scenario.workload.timeLimit ?? record.end.sinceStart
        self.init(
            scenario: plan.scenario, operationTime: operationTime,
            timelineEntries: timeline.abridgedEntries, verdictReason: "\(judgement.reason).",
            command: arguments.command)

        // A long timeline has to be abridged. Only the report on a set or a counter still prints it
        // then; other reports rely on the verdict and the evidence.
        let isSetOrCounter = plan.workload.canRepeatFinalReads
        showsTimeline = timeline.fitsUnabridged || isSetOrCounter

        requestCount = timeline.requestCount
        verdictWord = judgement.verdictWord
        path = shown.path
        // The user's arguments may have options that the dashboard lacks, such as `--format`.
        self.arguments = (usesVirtualTime ? [] : ["--real-time"]) + plan.commandLine
        failureKind = shown.failure ?? ""
        runCount = count
        failureCount = failed.count
        failsOnlyUnderMustPass = isAcceptedByMaelstrom
        self.usesVirtualTime = usesVirtualTime
        setEvidenceAndAdvice(from: judgement, of: record)
    }

    private static func logLines(ofRunIn folder: String) throws -> [JSONValue] {
        var log = try LineReader(path: RunStore.logPath(in: folder))
        var lines: [JSONValue] = []
        while let line = try log.next()?.json { lines.append(line) }
        return lines
    }

    /// Takes the evidence and the advice from the checker's counterexample, or else from the
    /// diagnosed cause. If there is neither evidence nor a cause, the evidence is the first two
    /// observations.
    private mutating func setEvidenceAndAdvice(from judgement: Judgement, of record: TestRecord) {
        if let counterexample = judgement.counterexample {
            // The timeline already shows how a lost value spread.
            let hasLostValue = record.verdict.findings.firstLost != nil
            evidence = hasLostValue ? [] : counterexample.lines
            advice = counterexample.advice.isEmpty ? nil : counterexample.advice
        } else if let cause = judgement.cause {
            evidence = cause.shownEvidence
            advice = cause.adviceLine
        }

        if evidence.isEmpty && judgement.cause == nil {
            evidence = record.observations.prefix(2).map { "Observed: \($0.text)." }
        }
    }

    /// Repeats this run, which was shrunk from `fullPlan`, with the current program: once, or
    /// several times if the failure is intermittent. The runs are stored in the folder `store`.
    /// Returns the first new run that fails; nil if none does.
    ///
    /// `isProof` is true if the replies prove the program wrong. A crash, for example, is no proof:
    /// the program may rely on the number of nodes in `fullPlan`, and still pass that test.
    package func reproduceFailure(
        _ fullPlan: TestPlan, storingIn store: String,
        while shouldContinue: @escaping @Sendable () -> Bool
    ) throws -> (run: MinimalRun, isProof: Bool)? {
        let plan = planOfThisRun(shrunkFrom: fullPlan)
        let isIntermittent = failureCount < runCount
        let plans = Array(repeating: plan, count: isIntermittent ? Self.validRunsForFix : 1)
        let pool = TestPool(storingIn: store, mustPass: failsOnlyUnderMustPass)
        // Runs that were stopped have no outcome.
        let outcomes = pool.run(plans, while: shouldContinue).outcomes.compactMap(\.self)
        if let reason = pool.reasonForOptimizedTester { throw TesterTooSlow(reason: reason) }
        if let obstacle = pool.obstacle { throw InputFailure("\(obstacle).") }

        let failed = outcomes.filter { $0.failure != nil }
        guard var newRun = try MinimalRun(failed, of: outcomes.count, recovery: scenario.recovery)
        else { return nil }

        // There was no new search, so the facts about the search carry over.
        newRun.wasShrunk = wasShrunk
        newRun.wasCutShort = wasCutShort
        newRun.hypotheses = hypotheses

        // A run that had failed 10 times of 10 was repeated only once above. Keep its old counts,
        // so that the report still says "fails in 10 of 10 runs", and not "has failed once".
        let hasFailedInEachOfSeveralRuns = isReproducible
        if hasFailedInEachOfSeveralRuns {
            newRun.runCount = runCount
            newRun.failureCount = failureCount
        }
        return (newRun, isProof: failed[0].hasConclusiveAnomaly)
    }

    private func planOfThisRun(shrunkFrom fullPlan: TestPlan) -> TestPlan {
        // `changed(to:)` is needed to adapt the node names to the number of nodes. It copies only a
        // part of `scenario.workload`, so the next line sets the whole scenario.
        var plan = fullPlan.changed(to: scenario)
        plan.scenario = scenario
        plan.usesVirtualTime = usesVirtualTime

        plan.allowedHypotheses = hypotheses.map { Set($0.compactMap(Mistake.Kind.init)) }
        return plan
    }
}
