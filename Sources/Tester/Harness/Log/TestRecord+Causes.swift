import Checkers
import Engine
import Formats
import Workloads

/// The causes of a result: the mistakes of the nodes, or a busy machine.
extension TestRecord {
    /// The mistakes to report, one of each kind, the worst first. Consequences are omitted if there
    /// is a decisive mistake. A missing reply is omitted if some reply came after its client's
    /// time-out.
    package var mistakesToReport: [Mistake] {
        let firstOfEachKind = Mistake.Kind.allCases.compactMap { kind in
            mistakes.first { $0.kind == kind }
        }
        let hasDecisiveMistake = firstOfEachKind.contains(where: \.kind.isDecisive)
        let hasLateReply = firstOfEachKind.contains { $0.kind == .lateReply }

        return firstOfEachKind.filter { mistake in
            if hasDecisiveMistake && mistake.kind.isConsequence { return false }
            if hasLateReply && mistake.kind == .noReply { return false }
            return true
        }
    }

    /// The mistake that explains why the run is not valid, by the first rule that applies:
    ///
    /// 1. The run is valid: nil.
    /// 2. There is a decisive mistake: the first one.
    /// 3. The run has collapsed under a habit of forwarding: that habit.
    /// 4. Nodes that share data gave a wrong result: nil. For example, an error reply is not named
    ///    as the cause of a lost value, because it is not decisive.
    /// 5. Otherwise the worst mistake, if there is any.
    package var likelyCause: Mistake? {
        if isJudged && verdict.validity == .valid { return nil }

        let candidates = mistakesToReport
        if let decisive = candidates.first(where: \.kind.isDecisive) { return decisive }

        let hasCollapsed = !isJudged || measurements.traffic.timeOutCount > 0
        let habit = candidates.first { $0.kind.isHabit || $0.kind == .forwardingLoop }
        if hasCollapsed, let habit { return habit }

        let findings = verdict.findings
        let hasWrongResult = findings.validity == .invalid || findings.worstForbiddenAnomaly != nil
        let nodesShareData = plan.workload.needsReplication
        if hasWrongResult && nodesShareData { return nil }

        return candidates.first
    }

    // MARK: A busy machine

    /// A warning that a busy machine may have caused the run's failure. It is given if the run
    /// `isJudged`, and the lost time is at least 10 % of the time limit and at least 1 s. A proven
    /// anomaly rules the warning out, because no delay makes correct nodes show one.
    var busyMachineWarning: String? {
        guard isJudged, let lateness else { return nil }

        let timeUntilLastEvent = end.sinceStart
        let duration = plan.scenario.workload.timeLimit ?? timeUntilLastEvent
        let hasLostMuchTime = lateness.total >= max(.seconds(1), duration / 10)
        guard hasLostMuchTime, !hasProvenAnomaly else { return nil }

        return "\(lateness.text). That can delay messages and fire the time-outs of correct nodes, "
            + "so repeat the test on an idle machine"
    }

    /// True if a node waited for a CPU for over a quarter of the time in which clients worked.
    var isCPUStarved: Bool {
        guard let timeLimit = plan.scenario.workload.timeLimit else { return false }
        return cpuWait.inSeconds > timeLimit.inSeconds / 4
    }
}
