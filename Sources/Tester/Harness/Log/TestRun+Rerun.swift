import Checkers
import Engine
import Workloads

/// A second run in real time, after a failure for which virtual time or the machine may be to
/// blame.
package struct Rerun: Sendable {
    /// The suspected cause of the first run's result.
    package enum Cause: Sendable {
        /// Tracing has denied an operation to a node.
        case tracingRefusal
        /// A node did not get ready. Tracing is to blame only if it gets ready in the second run.
        case failedStartup
        /// The machine was busy.
        case busyMachine
    }

    /// The plan of the second run, whose nodes are not traced.
    package let plan: TestPlan
    package let cause: Cause
    /// True if the first run was in real time, too.
    var followsRealTime = false

    /// The sentences that announce the second run. They give no verdict, since that run may pass.
    package var announcement: String {
        switch cause {
        case .tracingRefusal:
            "\(plan.reasonForRealTime ?? ""). The run is repeated in real time, without tracing."
        case .failedStartup: "a node did not get ready, so all nodes are started once more."
        case .busyMachine:
            "the machine was busy, so this attempt does not count. It is repeated"
                + (followsRealTime ? "." : " in real time.")
        }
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
        (rerunWithoutTracing ?? rerunForLimits).map {
            Rerun(
                plan: $0.plan.usingDataSubfolder("again"), cause: $0.cause,
                followsRealTime: !record.plan.usesVirtualTime)
        }
    }

    /// The second attempt at a run whose limits could not be judged, because the machine was busy.
    private var rerunForLimits: Rerun? {
        guard record.exitStatus == 0, record.plan.isUnattended, !record.plan.isSecondAttempt,
            case let gaps = record.judgement.reasonsNotJudged, !gaps.isEmpty,
            gaps.allSatisfy(\.isBusyMachine)
        else { return nil }

        var plan = record.plan.untraced(because: record.plan.reasonForRealTime)
        plan.isSecondAttempt = true
        return Rerun(plan: plan, cause: .busyMachine)
    }

    private var rerunWithoutTracing: Rerun? {
        guard processRun.machine.isTraced, record.exitStatus != 0, !record.isPartial,
            store.failure == nil
        else { return nil }
        let plan = record.plan
        // On the dashboard, the user may have caused a wrong result on purpose.
        if let refusal = processRun.machine.tracingRefusal, !plan.isPaced || !record.isJudged {
            return Rerun(plan: plan.untraced(because: refusal), cause: .tracingRefusal)
        }
        // A second start catches effects of tracing that nobody has foreseen. It costs 10 s if a
        // node never replies to `init`.
        if let failure = record.failure, !processRun.clientTracker.pendingSetupCalls.isEmpty {
            // A node that is starved of CPU time misses its deadline with or without tracing.
            let isLate = record.nodeExits.isEmpty && longestCPUWait > maxLateness
            let reason = isLate ? nil : "\(failure) in virtual time"
            return Rerun(plan: plan.untraced(because: reason), cause: .failedStartup)
        }
        guard mayBeDueToLoad, !plan.isPaced else { return nil }
        return Rerun(plan: plan.untraced(because: nil), cause: .busyMachine)
    }

    /// True if a node exited after the tracer refused an operation, which guarantees a rerun.
    var failedDueToTracing: Bool {
        !processRun.monitor.exitsByNode.isEmpty && processRun.machine.tracingRefusal != nil
    }

    /// True if the run may have failed only because virtual time gave the nodes no slack on a busy
    /// machine. Load never explains a crash, a malformed message or a deadlock.
    private var mayBeDueToLoad: Bool {
        let faults: [Mistake.Kind] = [
            .threadEnded, .uncaughtError, .notAMessage, .mixedLines, .malformedReply,
            .unknownReceiver, .wrongReply, .deadlock,
        ]
        let isLate =
            record.skippedTime > .zero && longestCPUWait > maxLateness && !record.isProvenInvalid
        return record.isJudged && (isLate || hasBacklog)
            && !record.mistakes.contains { faults.contains($0.kind) }
    }

    /// True if the nodes were busy for most of the recovery period after stress, and more time
    /// might repair every anomaly. Stalls slow traced nodes down on a busy machine.
    private var hasBacklog: Bool {
        guard let skipped = processRun.skippedUnderStress, record.plan.workload.hasFinalReads,
            record.virtualTimeObstacle == nil, provenInvalidAt == nil
        else { return false }
        return (record.skippedTime - skipped) * 2 < record.plan.scenario.recovery
            && !record.verdict.findings.anomalies.contains { $0.isForbidden && $0.isCertain }
    }
}
