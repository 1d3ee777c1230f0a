import Checkers
package import Engine
import Formats
import Workloads

/// The verdict on a run of real nodes in words, with all that a report says about it:
///
///     VALID        no acknowledged value was lost, but too slow and too costly for 3d
///     cause        The nodes are too slow: the slowest value took 8 hops of 100 ms.
///
/// A run is *valid* if Maelstrom would accept it. The *checker* decides that from the clients'
/// operations, and the judgement adds what the tester knows.
///
/// A challenge may have *limits* on latency and messages. To *pass* it, a run must be valid, keep
/// the limits, and show no *defect*: a proof that the nodes are broken. A run with a *gap*, such as
/// another node count than the challenge's or a machine that was too busy, is *not judged* in the
/// challenge.
package struct Judgement: Hashable, Sendable {
    /// The verdict in capitals, such as `VALID`.
    package fileprivate(set) var verdictWord: String
    /// The reason, without a full stop: the mistake that explains the verdict, or else the
    /// checker's finding.
    package fileprivate(set) var reason: String
    /// True if the run is valid, and false if it is not; nil if there is no verdict.
    package fileprivate(set) var isValid: Bool?
    /// The checker's finding if the run is judged and `reason` names a mistake; nil otherwise.
    package fileprivate(set) var checkerFinding: String?
    /// The proof that the nodes are broken, even if the run is valid; nil if there is none.
    package fileprivate(set) var defect: String?
    /// The name of the run's *own challenge*, for which the user has started it; nil for none.
    package fileprivate(set) var challengeName: String?
    /// The results in the run's own challenge, and in each other challenge with limits whose
    /// cluster and load the run has.
    package fileprivate(set) var challengeResults: [ChallengeResult] = []
    /// A mistake that Maelstrom accepts in a valid run, as a clause; nil if there is none.
    package fileprivate(set) var toleratedMistake: String?
    /// The warning that a busy machine may have added to a failure; nil if there is none.
    package fileprivate(set) var busyMachineWarning: String?
    /// The operations that prove the worst anomaly, such as a stale read; nil if there is none, or
    /// if a mistake explains the wrong result.
    package fileprivate(set) var counterexample: Counterexample?
    /// The mistake that explains the verdict; nil if there is none.
    package fileprivate(set) var cause: Mistake?
    /// One of each kind, the worst first.
    package fileprivate(set) var mistakes: [Mistake] = []
    package fileprivate(set) var stableLatencies = LatencyHistogram(ofMilliseconds: [])

    /// The results that decide whether the run passes: the result in its own challenge or, without
    /// an own challenge, all `challengeResults`. One passed result is enough.
    package var decisiveResults: [ChallengeResult] {
        challengeResults.filter { challengeName == nil || $0.name == challengeName }
    }

    /// The result in the run's own challenge; nil if it has none.
    package var ownChallengeResult: ChallengeResult? {
        challengeResults.first { $0.name == challengeName }
    }

    /// The missed limits that keep the run from passing. It is empty unless each of the
    /// `decisiveResults` has a missed limit: without an own challenge, a run that is too slow for
    /// 3d may still pass 3e.
    package var exceededLimits: [ChallengeLimits.Excess] {
        let excessesByChallenge = decisiveResults.map(\.overallVerdict.excesses)
        let mayPassSomeChallenge = excessesByChallenge.contains(where: \.isEmpty)
        return mayPassSomeChallenge ? [] : excessesByChallenge.flatMap(\.self)
    }

    /// The result for which the nodes get a recommendation: the last of the `decisiveResults`, if
    /// the nodes are correct and have missed a limit in each. A miss counts even if a busy machine
    /// has kept it from being judged.
    var challengeToAdviseOn: ChallengeResult? {
        let areNodesCorrect = (isValid ?? false) && defect == nil
        let missesEach = decisiveResults.allSatisfy { !$0.overallVerdict.measuredExcesses.isEmpty }
        return areNodesCorrect && missesEach ? decisiveResults.last : nil
    }

    /// The gaps that keep the run from being judged, by the first rule that applies:
    ///
    /// 1. The run has passed one of the `decisiveResults`: none.
    /// 2. It has an own challenge: the gaps in that challenge. A failed challenge has no gaps.
    /// 3. Each challenge with gaps has one that is due to a busy machine: those gaps of the first
    ///    challenge. Other gaps do not count, because the run is free to have other settings.
    /// 4. Some challenge has only other gaps, so an idle machine would not help there: none.
    package var reasonsNotJudged: [ChallengeVerdict.Gap] {
        let verdicts = decisiveResults.map(\.overallVerdict)
        if verdicts.contains(.passed) { return [] }

        let gapsByChallenge = verdicts.map(\.gaps).filter { !$0.isEmpty }
        let hasOwnChallenge = challengeName != nil
        if hasOwnChallenge { return gapsByChallenge.first ?? [] }

        let busyGapsByChallenge = gapsByChallenge.map { gaps in gaps.filter(\.isBusyMachine) }
        let wasTooBusyForEach = busyGapsByChallenge.allSatisfy { !$0.isEmpty }
        guard wasTooBusyForEach else { return [] }
        return busyGapsByChallenge.first ?? []
    }

    /// Returns the judgement on a run that could not start. Unlike other judgements without a
    /// verdict, it has `isValid` false.
    package static func failure(_ reason: String) -> Judgement {
        Judgement(verdictWord: "NO VERDICT", reason: reason, isValid: false)
    }
}

extension ChallengeVerdict {
    /// The missed limits, with those that a busy machine may explain.
    var measuredExcesses: [ChallengeLimits.Excess] {
        var all = excesses
        for case .busyMachine(_, let excused) in gaps { all += excused }
        return all
    }
}

extension TestRecord {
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

        // Without a decisive cause, show the operations that prove the result wrong.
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
    /// there is none. It is a mistake, an observation, or something that the checker has noticed in
    /// a run that it accepts.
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
    /// The remark is the first of these that exists:
    ///
    /// 1. The run's defect.
    /// 2. The worst mistake whose kind is neither a consequence nor a habit.
    /// 3. If there are consequences, the time-outs: `3 of 50 requests had no answer`.
    private var remarkOnSuccess: String? {
        if let defect { return defect }

        let mistakes = mistakesToReport.filter { !$0.kind.isHabit }
        if let mistake = mistakes.first(where: { !$0.kind.isConsequence }) { return mistake.clause }

        let hasConsequences = !mistakes.isEmpty
        let unansweredCount = measurements.traffic.timeOutCount
        guard hasConsequences, unansweredCount > 0 else { return nil }
        return "\(unansweredCount) of \(verdict.total.all) requests had no answer"
    }
}
