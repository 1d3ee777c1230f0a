import Checkers
import Engine
import Files
import Formats
import Maelstrom
package import Search
import Text
import Workloads

extension MinimalRun {
    /// Describes the first of the `failed` runs, out of `count` with the same options and seed; nil
    /// if none failed. The run is to be repeated with the full `recovery` period.
    init?(_ failed: [TestPool.Outcome], of count: Int, recovery: TimeSpan) throws {
        guard let shown = failed.first else { return nil }
        var log = try LineReader(path: RunStore.logPath(in: shown.path))
        var lines: [JSONValue] = []
        while let line = try log.next()?.json { lines.append(line) }
        let (record, timeline) = try RunTimeline.read(lines)
        let judgement = record.judgement
        var plan = record.plan
        plan.scenario.recovery = recovery
        // The command repeats an intermittent failure until it occurs.
        let usesVirtualTime = !record.isStressedInRealTime
        let arguments = (usesVirtualTime ? [] : ["--real-time"]) + plan.commandLine
        let mustPass = record.exitStatus == 0
        let words =
            (failed.count < count ? ["--test-count", "20"] : []) + (mustPass ? ["--must-pass"] : [])
            + arguments
        self.init(
            scenario: plan.scenario,
            operationTime: plan.scenario.workload.timeLimit ?? record.end.sinceStart,
            timelineEntries: timeline.abridgedEntries, verdictReason: "\(judgement.reason).",
            command: "gossip-lab test " + words.shellCommand)
        isTimelineUseful = timeline.fitsUnabridged || plan.workload.canRepeatFinalReads
        requestCount = timeline.requestCount
        verdictWord = judgement.verdictWord
        path = shown.path
        self.arguments = arguments
        failureKind = shown.failure ?? ""
        runCount = count
        failureCount = failed.count
        self.mustPass = mustPass
        self.usesVirtualTime = usesVirtualTime
        if let proof = judgement.counterexample {
            evidence = record.verdict.findings.firstLost == nil ? proof.lines : []
            advice = proof.advice.isEmpty ? nil : proof.advice
        } else if let cause = judgement.cause {
            (evidence, advice) = (cause.shownEvidence, cause.adviceLine)
        }
        if evidence.isEmpty && judgement.cause == nil {
            evidence = record.observations.prefix(2).map { "Observed: \($0.text)." }
        }
    }

    /// Repeats this run, which was shrunk from `plan`, with the current program. Returns the new
    /// run if it fails; nil otherwise. Unless `isProof` is true, the program may still pass `plan`.
    package func repeated(
        _ plan: TestPlan, storingIn store: String,
        while shouldContinue: @escaping @Sendable () -> Bool
    ) throws -> (run: MinimalRun, isProof: Bool)? {
        var plan = plan.changed(to: scenario)
        (plan.scenario, plan.usesVirtualTime) = (scenario, usesVirtualTime)
        plan.allowedHypotheses = hypotheses.map { Set($0.compactMap(Mistake.Kind.init)) }
        // An intermittent failure counts as fixed after three valid runs.
        let plans = Array(repeating: plan, count: failureCount < runCount ? 3 : 1)
        let runs = TestPool(storingIn: store, mustPass: mustPass)
        let outcomes = runs.run(plans, while: shouldContinue).outcomes.compactMap(\.self)
        if let obstacle = runs.obstacle { throw InputFailure("\(obstacle).") }
        let failed = outcomes.filter { $0.failure != nil }
        guard var new = try MinimalRun(failed, of: outcomes.count, recovery: scenario.recovery)
        else { return nil }
        new.wasShrunk = wasShrunk
        new.wasCutShort = wasCutShort
        new.hypotheses = hypotheses
        if isReproducible { (new.runCount, new.failureCount) = (runCount, failureCount) }
        return (new, failed[0].hasConclusiveAnomaly)
    }
}
