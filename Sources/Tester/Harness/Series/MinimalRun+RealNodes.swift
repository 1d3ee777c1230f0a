import Checkers
import Engine
import Files
import Formats
import Maelstrom
package import Search
import Text
import Workloads

/// Minimal runs of real nodes: the description of a run that `TestShrinker` has found, and its
/// repetition after the user has changed the program.
///
/// Real programs are not deterministic, so a minimal run stands for several runs with the same
/// options and seed, of which perhaps only some failed: an *intermittent* failure.
extension MinimalRun {
    /// The `--test-count` with which the printed command repeats an intermittent failure until it
    /// occurs.
    private static let intermittentTestCount = 20
    /// The number of valid runs after which an intermittent failure counts as fixed.
    private static let validRunsForFix = 3

    /// Describes the first of the `failed` runs, out of `count` with the same options and seed; nil
    /// if none failed. The run is to be repeated with the full `recovery` period.
    init?(_ failed: [TestPool.Outcome], of count: Int, recovery: TimeSpan) throws {
        guard let shown = failed.first else { return nil }
        let (record, timeline) = try RunTimeline.read(Self.logLines(ofRunIn: shown.path))
        let judgement = record.judgement
        var plan = record.plan
        plan.scenario.recovery = recovery

        let usesVirtualTime = !record.isStressedInRealTime
        let arguments = (usesVirtualTime ? [] : ["--real-time"]) + plan.commandLine

        // If Maelstrom accepts the run, only the tester objects to it, for example to a deadlock.
        // Such a run counts as failed only with `--must-pass`.
        let mustPass = record.exitStatus == 0
        let command = Self.testCommand(
            arguments, isIntermittent: failed.count < count, mustPass: mustPass)

        self.init(
            scenario: plan.scenario,
            operationTime: plan.scenario.workload.timeLimit ?? record.end.sinceStart,
            timelineEntries: timeline.abridgedEntries, verdictReason: "\(judgement.reason).",
            command: command)

        // An abridged timeline explains less than the verdict and the evidence do, except for sets
        // and counters.
        let isSetOrCounter = plan.workload.canRepeatFinalReads
        showsTimeline = timeline.fitsUnabridged || isSetOrCounter

        requestCount = timeline.requestCount
        verdictWord = judgement.verdictWord
        path = shown.path
        self.arguments = arguments
        failureKind = shown.failure ?? ""
        runCount = count
        failureCount = failed.count
        self.failsOnlyUnderMustPass = mustPass
        self.usesVirtualTime = usesVirtualTime
        setEvidenceAndAdvice(from: judgement, of: record)
    }

    private static func logLines(ofRunIn folder: String) throws -> [JSONValue] {
        var log = try LineReader(path: RunStore.logPath(in: folder))
        var lines: [JSONValue] = []
        while let line = try log.next()?.json { lines.append(line) }
        return lines
    }

    /// Returns a command such as `gossip-lab test --test-count 20 --must-pass …`.
    private static func testCommand(
        _ arguments: [String], isIntermittent: Bool, mustPass: Bool
    ) -> String {
        var words: [String] = []
        if isIntermittent { words += ["--test-count", "\(intermittentTestCount)"] }
        if mustPass { words.append("--must-pass") }
        words += arguments
        return "gossip-lab test " + words.shellCommand
    }

    /// Takes the evidence and the advice from the checker's counterexample, or else from the
    /// diagnosed cause. If there is neither evidence nor a cause, observations are the evidence.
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

    /// Repeats this run, which was shrunk from `plan`, with the current program. Returns the new
    /// run if it fails; nil otherwise.
    ///
    /// `isProof` is true if the failure proves the program wrong. Otherwise the small size of the
    /// run may have caused it, and the program may still pass the full `plan`.
    package func reproduceFailure(
        _ plan: TestPlan, storingIn store: String,
        while shouldContinue: @escaping @Sendable () -> Bool
    ) throws -> (run: MinimalRun, isProof: Bool)? {
        let plan = planOfThisRun(shrunkFrom: plan)
        let isIntermittent = failureCount < runCount
        let plans = Array(repeating: plan, count: isIntermittent ? Self.validRunsForFix : 1)
        let pool = TestPool(storingIn: store, mustPass: failsOnlyUnderMustPass)
        let outcomes = pool.run(plans, while: shouldContinue).outcomes.compactMap(\.self)
        if let obstacle = pool.obstacle { throw InputFailure("\(obstacle).") }

        let failed = outcomes.filter { $0.failure != nil }
        guard var newRun = try MinimalRun(failed, of: outcomes.count, recovery: scenario.recovery)
        else { return nil }
        newRun.wasShrunk = wasShrunk
        newRun.wasCutShort = wasCutShort
        newRun.hypotheses = hypotheses
        // A reproducible failure was repeated only once, so it keeps the counts of its many runs.
        if isReproducible {
            newRun.runCount = runCount
            newRun.failureCount = failureCount
        }
        return (newRun, isProof: failed[0].hasConclusiveAnomaly)
    }

    /// Returns the plan with the program of `fullPlan` and the scenario of this run.
    private func planOfThisRun(shrunkFrom fullPlan: TestPlan) -> TestPlan {
        // `changed(to:)` adapts the node names to the number of nodes. Of the new workload, it
        // takes only the rate and the time limit, so the scenario is then set as a whole.
        var plan = fullPlan.changed(to: scenario)
        plan.scenario = scenario
        plan.usesVirtualTime = usesVirtualTime

        // Hypotheses are inferred mistakes, such as `no-retry`. A shrunk run may report only those
        // that the full run supported.
        plan.allowedHypotheses = hypotheses.map { Set($0.compactMap(Mistake.Kind.init)) }
        return plan
    }
}
