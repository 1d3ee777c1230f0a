import Checkers
import Engine
import Workloads

/// A second run in real time, after a failure for which virtual time may be to blame.
package struct Rerun: Sendable {
    /// The plan of the second run, whose nodes are not traced.
    package let plan: TestPlan
    /// The reason for the rerun, as a clause.
    package let reason: String

    /// True if the suspected cause is a busy machine, and not an incompatibility with tracing.
    package var isDueToLoad: Bool { plan.reasonForRealTime == nil }

    /// A sentence that announces the second run.
    package var note: String {
        "\(reason). It is repeated in real time\(isDueToLoad ? "" : ", without tracing")."
    }
}

extension TestPlan {
    /// Returns the same plan with nodes that are not traced. The report gives `reason`, if any.
    func untraced(because reason: String?) -> TestPlan {
        var plan = self
        (plan.usesVirtualTime, plan.isPaced, plan.reasonForRealTime) = (false, false, reason)
        return plan
    }
}

extension TestRun {
    /// The CPU wait beyond which load may explain a failure. Time-outs are seldom shorter than
    /// this. Under stress, nodes must tolerate stalls of 0.2 s anyway, and a real-time rerun would
    /// have none.
    private var maxLateness: TimeSpan { .milliseconds(record.plan.isStressed ? 500 : 100) }

    /// The rerun that replaces this finished run; nil if the result stands.
    package var rerun: Rerun? {
        guard nodes.machine.isTraced, record.exitStatus != 0, !record.isPartial,
            store.failure == nil
        else { return nil }
        let plan = record.plan
        // On the dashboard, the user may have caused a wrong result on purpose.
        if let refusal = nodes.machine.refusal, !plan.isPaced || !record.isJudged {
            return Rerun(
                plan: plan.untraced(because: refusal),
                reason: "the run has failed, and \(refusal)")
        }
        if let failure = record.failure, !nodes.tracker.pendingSetupCalls.isEmpty {
            let reason = "\(failure) in virtual time"
            return Rerun(
                plan: plan.untraced(because: reason), reason: "the run has failed: \(reason)")
        }
        guard mayBeDueToLoad, !plan.isPaced else { return nil }
        return Rerun(
            plan: plan.untraced(because: nil),
            reason: "the run has failed, but the machine was busy")
    }

    /// True if a node exited after the tracer refused an operation, which guarantees a rerun.
    var failedDueToTracing: Bool { !nodes.monitor.ends.isEmpty && nodes.machine.refusal != nil }

    /// True if the run may have failed only because virtual time gave the nodes no slack on a busy
    /// machine. Load never explains a crash, a malformed line or a deadlock.
    private var mayBeDueToLoad: Bool {
        let faults: [Mistake.Kind] = [
            .threadEnded, .uncaughtError, .notAMessage, .mixedLines, .deadlock,
        ]
        let isLate = record.skippedTime > .zero && lateness > maxLateness && !record.isProvenInvalid
        return record.isJudged && (isLate || hasBacklog)
            && !record.mistakes.contains { faults.contains($0.kind) }
    }

    /// True if the nodes were busy for most of the recovery period after stress, and more time
    /// might repair every anomaly. Stalls slow traced nodes down on a busy machine.
    private var hasBacklog: Bool {
        guard let skipped = nodes.skippedUnderStress, record.plan.workload.hasFinalReads,
            record.virtualTimeObstacle == nil, provenAt == nil
        else { return false }
        return (record.skippedTime - skipped) * 2 < record.plan.scenario.recovery
            && !record.verdict.findings.anomalies.contains { $0.isForbidden && $0.isCertain }
    }
}
