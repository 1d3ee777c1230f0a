import Checkers
import Engine
import Workloads

/// A second run in real time, after a failure for which virtual time or the machine may be to
/// blame.
///
/// Virtual time requires tracing the nodes, which denies them a few operations. A node must not
/// fail because of the tester, so the second run has no tracing. See "Reruns without tracing" in
/// `docs/development/tester.md`.
package struct Rerun: Sendable {
    /// The suspected cause of the first run's result.
    package enum Cause: Sendable {
        case tracingRefusal
        /// A node did not reply to `init` or `topology`. Tracing is to blame only if the node
        /// replies in the second run.
        case failedStartup
        case busyMachine
    }

    package let plan: TestPlan
    package let cause: Cause
    var followsRealTime = false

    /// The sentences that announce the second run. They give no verdict, since the second run may
    /// pass.
    package var announcement: String {
        switch cause {
        case .tracingRefusal:
            let refusal = plan.reasonForRealTime ?? ""
            return "\(refusal). The run is repeated in real time, without tracing."
        case .failedStartup:
            return "a node did not get ready, so all nodes are started once more."
        case .busyMachine:
            let ending = followsRealTime ? "." : " in real time."
            return "the machine was busy, so this attempt does not count. It is repeated\(ending)"
        }
    }
}

extension TestPlan {
    /// Returns the same plan with nodes that are not traced, and so cannot be paced. The report
    /// gives `reason`, if any, for the use of real time.
    func untraced(because reason: String?) -> TestPlan {
        var plan = self
        plan.usesVirtualTime = false
        plan.isPaced = false
        plan.reasonForRealTime = reason
        return plan
    }
}

extension TestRun {
    /// The longest wait of a node for a CPU that is no excuse for a failure.
    ///
    /// It is 0.1 s, because time-outs are seldom shorter. Under stress, the tester itself stalls
    /// nodes for up to 0.2 s, which they must tolerate, so the limit is 0.5 s.
    private var toleratedCPUWait: TimeSpan { .milliseconds(record.plan.isStressed ? 500 : 100) }

    /// The rerun that replaces this finished run; nil if the result stands.
    package var rerun: Rerun? {
        guard let rerun = rerunWithoutTracing ?? rerunForLimits else { return nil }

        let plan = rerun.plan.usingDataSubfolder("again")
        return Rerun(plan: plan, cause: rerun.cause, followsRealTime: !record.plan.usesVirtualTime)
    }

    /// The second attempt at a valid run whose limits, such as a challenge's latency, could not be
    /// judged because the machine was busy. A run on the dashboard gets none.
    private var rerunForLimits: Rerun? {
        let isValid = record.exitStatus == 0
        let isOnDashboard = !record.plan.isUnattended
        guard isValid, !isOnDashboard, !record.plan.isSecondAttempt else { return nil }

        let reasons = record.judgement.reasonsNotJudged
        guard !reasons.isEmpty, reasons.allSatisfy(\.isBusyMachine) else { return nil }

        var plan = record.plan.untraced(because: record.plan.reasonForRealTime)
        plan.isSecondAttempt = true
        return Rerun(plan: plan, cause: .busyMachine)
    }

    /// The rerun of a traced run that has failed, by the first rule that applies:
    ///
    /// 1. Tracing has denied an operation to a node.
    /// 2. A node never got ready.
    /// 3. The load of the machine may explain the failure.
    private var rerunWithoutTracing: Rerun? {
        let isStoreWritable = store.failure == nil
        guard processRun.machine.isTraced, record.hasEndedInFailure, isStoreWritable else {
            return nil
        }
        let plan = record.plan
        let isPacedByUser = plan.isPaced

        // 1. A user who paces the run on the dashboard may have caused a wrong result on purpose.
        let hasVerdict = record.isJudged
        let mayBeIntended = isPacedByUser && hasVerdict
        if let refusal = processRun.machine.tracingRefusal, !mayBeIntended {
            return Rerun(plan: plan.untraced(because: refusal), cause: .tracingRefusal)
        }

        // 2. A second start catches effects of tracing that nobody has foreseen. It costs 10 s if a
        // node never replies to `init`.
        if let failure = record.failure, isSetupUnanswered {
            // A node that is starved of CPU time misses its deadline with or without tracing, so
            // the report does not blame virtual time for it.
            let wasStarved = record.nodeExits.isEmpty && longestCPUWait > toleratedCPUWait
            let reason = wasStarved ? nil : "\(failure) in virtual time"
            return Rerun(plan: plan.untraced(because: reason), cause: .failedStartup)
        }

        // 3. As in rule 1, the failure of a paced run may be intended.
        guard mayBeDueToLoad, !isPacedByUser else { return nil }
        return Rerun(plan: plan.untraced(because: nil), cause: .busyMachine)
    }

    private var isSetupUnanswered: Bool { !processRun.clients.tracker.pendingSetupCalls.isEmpty }

    var failedDueToTracing: Bool {
        !processRun.programs.exitsByNode.isEmpty && processRun.machine.tracingRefusal != nil
    }

    /// True if the run may have failed only because the machine was busy. There are two ways:
    ///
    /// - The nodes were late. All of these hold: the run skipped idle time, a node waited long for
    ///   a CPU, a request timed out, and no anomaly is proven.
    /// - The nodes had a *backlog*: work that kept them busy after the clients had stopped.
    ///
    /// Load never explains a crash, a malformed message or a deadlock.
    private var mayBeDueToLoad: Bool {
        guard record.isJudged else { return false }

        let hasSkippedIdleTime = record.skippedTime > .zero
        let wasStarved = hasSkippedIdleTime && longestCPUWait > toleratedCPUWait
        let mayHaveBeenLate = wasStarved && !record.rulesOutLateness
        guard mayHaveBeenLate || hasBacklog else { return false }

        let unrelatedToLoad: [Mistake.Kind] = [
            .threadEnded, .uncaughtError, .notAMessage, .mixedLines, .malformedReply,
            .unknownReceiver, .wrongReply, .deadlock,
        ]
        return !record.mistakes.contains { unrelatedToLoad.contains($0.kind) }
    }

    /// True if the nodes were busy for most of the recovery period, and no anomaly is proven. This
    /// applies only after stress, whose stalls slow traced nodes down on a busy machine.
    private var hasBacklog: Bool {
        let stayedInVirtualTime = record.virtualTimeObstacle == nil
        let wasStoppedAsInvalid = provenInvalidAt != nil
        guard let skippedBeforeRecovery = processRun.stress.idleTimeSkippedBeforeRecovery,
            record.plan.workload.hasFinalReads, stayedInVirtualTime, !wasStoppedAsInvalid
        else { return false }

        // Time is skipped only while all nodes sleep.
        let idleTimeInRecovery = record.skippedTime - skippedBeforeRecovery
        let wereMostlyBusy = idleTimeInRecovery * 2 < record.plan.scenario.recovery
        return wereMostlyBusy && !record.hasProvenAnomaly
    }
}
