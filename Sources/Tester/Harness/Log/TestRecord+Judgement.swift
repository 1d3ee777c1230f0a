import Checkers
import Engine
import Formats
import Workloads

/// Puts the verdict on a run into words, as a `Judgement`:
///
///     VALID        no acknowledged value was lost, but too slow and too costly for 3d
///
/// The `verdict` is the one that the test tool Maelstrom would give: valid, invalid or unknown. It
/// rests on the *findings* of the checker of the clients' operations, and counts only if the run
/// `isJudged`: it reached its end, and no node exited. The judgement adds what the tester knows:
///
/// * A *mistake* is something wrong that a node did. Its `clause` is like `n1 did not answer read`.
/// * The *cause* is the mistake that explains the verdict.
/// * A *defect* is a proof that the nodes are broken, even in a valid run.
/// * A *challenge*, such as 3d, is an exercise that may have *limits* on latency and messages.
extension TestRecord {
    /// The verdict in words, with the mistakes and the results in the challenges.
    package var judgement: Judgement {
        let verdict = self.verdict
        let cause = likelyCause
        let findings = verdict.findings

        var judgement = headline(for: verdict, cause: cause)
        let isValidityKnown = isJudged && verdict.validity != .unknown
        if isValidityKnown { judgement.isValid = verdict.validity == .valid }
        judgement.cause = cause
        judgement.mistakes = mistakesToReport
        judgement.defect = defect
        judgement.challengeName = plan.challengeName
        judgement.challengeResults = challengeResults(isValid: judgement.isValid, findings)
        judgement.stableLatencies = LatencyHistogram(ofMilliseconds: findings.stableLatencies)

        // A *decisive* cause suffices to explain a wrong result. Without such a cause, show the
        // operations that prove the result wrong.
        let hasDecisiveCause = cause?.kind.isDecisive ?? false
        if !hasDecisiveCause, let anomaly = findings.worstForbiddenAnomaly {
            judgement.counterexample = Counterexample(anomaly, in: plan)
        }

        // Missed limits are reported only for correct nodes. A defect may be the reason why the
        // limits were missed, so it is reported alone.
        let isValid = judgement.isValid ?? false
        let areNodesCorrect = isValid && judgement.defect == nil
        if areNodesCorrect && !judgement.exceededLimits.isEmpty { addMissedLimits(to: &judgement) }

        // If the run has failed in any way, a busy machine may be to blame. A valid run has no
        // `cause`, unless `addMissedLimits` has just set one.
        let hasPassed = areNodesCorrect && judgement.cause == nil
        if !hasPassed { judgement.busyMachineWarning = busyMachineWarning }
        return judgement
    }

    /// The proof that the nodes are broken, whatever Maelstrom's verdict is, as a clause; nil if
    /// there is none. It is a mistake, an *observation* (a fact that names no cause), or something
    /// that the checker has noticed in a run that it accepts.
    package var defect: String? {
        if let mistake = mistakesToReport.first(where: \.kind.isDefect) { return mistake.clause }
        if let observation = observations.first(where: \.isDefect) { return observation.text }

        let isValidInMaelstrom = exitStatus == 0
        return isValidInMaelstrom ? verdict.findings.defect : nil
    }

    /// Adds the causes of the missed limits, and extends the reason: `, but too slow for 3d`.
    private func addMissedLimits(to judgement: inout Judgement) {
        let causes = self.causes(of: judgement.exceededLimits)
        judgement.cause = causes.first
        judgement.mistakes += causes

        // If Maelstrom has tolerated a mistake, the reason is already "as in Maelstrom, but …".
        let conjunction = judgement.toleratedMistake == nil ? ", but " : "; also "
        let complaints = causes.map { $0.kind == .tooSlow ? "too slow" : "too costly" }

        // Name the run's own challenge or, if it has none, all whose limits are meant for it.
        let challenges = judgement.decisiveResults.map(\.name).joined(separator: " or ")
        judgement.reason +=
            "\(conjunction)\(complaints.joined(separator: " and ")) for \(challenges)"
    }

    /// Returns a judgement with only the verdict's word and its reason, by the first rule that
    /// applies:
    ///
    /// 1. The run could not start or continue, or a node has exited: `NO VERDICT`.
    /// 2. The run was ended early: `PARTIAL`, `ended after 2 s: …`.
    /// 3. The run is valid despite a mistake: `VALID`, `as in Maelstrom, but …`.
    /// 4. Otherwise Maelstrom's verdict, with the `cause` or else the checker's finding.
    private func headline(for verdict: Verdict, cause: Mistake?) -> Judgement {
        if let reasonForAbort = failure {
            // A run that has started reports why it was aborted, whatever else the nodes did. A run
            // that never started reports the mistake of a node instead, if there is one.
            let hasStarted = eventCount > 0
            let reason = hasStarted ? reasonForAbort : (cause?.clause ?? reasonForAbort)
            return Judgement(verdictWord: "NO VERDICT", reason: reason)
        }
        if !nodeExits.isEmpty {
            return Judgement(verdictWord: "NO VERDICT", reason: reasonAfterExits(cause: cause))
        }

        if isPartial {
            let seconds = Int(end.sinceStart.inSeconds)
            let reason = "ended after \(seconds) s: \(verdict.findings.reason)"
            return Judgement(verdictWord: "PARTIAL", reason: reason)
        }

        let word = verdict.validity.uppercasedName
        if verdict.validity == .valid, let remark = remarkOnSuccess {
            return Judgement(
                verdictWord: word, reason: "as in Maelstrom, but \(remark)",
                checkerFinding: verdict.reason, toleratedMistake: remark)
        }

        guard let cause else { return Judgement(verdictWord: word, reason: verdict.reason) }
        return Judgement(verdictWord: word, reason: cause.clause, checkerFinding: verdict.reason)
    }

    /// Returns the reason for a run in which nodes have exited, such as `both nodes ended by
    /// themselves: n0 ended with status 3`. Without a `cause`, it lists the first exits.
    private func reasonAfterExits(cause: Mistake?) -> String {
        let exitCount = nodeExits.count
        guard let cause else {
            let maxListed = 3
            let list = nodeExits.prefix(maxListed).joined(separator: "; ")
            return exitCount > maxListed ? list + " …" : list
        }
        if exitCount == 1 { return cause.clause }

        let nodeCount = plan.nodeNames.count
        let share =
            if exitCount < nodeCount {
                "\(exitCount) of \(nodeCount)"
            } else if nodeCount == 2 {
                "both"
            } else {
                "all \(nodeCount)"
            }
        return "\(share) nodes ended by themselves: \(cause.clause)"
    }

    /// The text after `as in Maelstrom, but` for a valid run; nil if there is nothing to remark.
    ///
    /// A *consequence* is a mistake that may merely follow from another, such as a missing reply.
    /// The remark is the first of these that exists:
    ///
    /// 1. The run's defect.
    /// 2. The worst mistake other than a consequence.
    /// 3. If there are consequences, the time-outs: `3 of 50 requests had no answer`.
    private var remarkOnSuccess: String? {
        if let defect { return defect }

        let mistakes = mistakesToReport
        if let mistake = mistakes.first(where: { !$0.kind.isConsequence }) { return mistake.clause }

        let hasConsequences = !mistakes.isEmpty
        let unansweredCount = measurements.traffic.timeOutCount
        guard hasConsequences, unansweredCount > 0 else { return nil }
        return "\(unansweredCount) of \(verdict.total.all) requests had no answer"
    }
}
