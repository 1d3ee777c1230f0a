import Checkers
package import Engine
import Formats
import Workloads

/// The verdict on a run of real nodes in words, with all that a report says about it:
///
///     VALID        no acknowledged value was lost, but too slow and too costly for 3d
///     cause        The nodes are too slow: the slowest value took 8 hops of 100 ms.
///
/// A run is *valid* if Maelstrom would accept it. To *pass* a challenge such as 3d, it must also
/// keep the challenge's limits, and show no *defect*: a proof that the nodes are broken.
package struct Judgement: Hashable, Sendable {
    /// The verdict in capitals, such as `VALID`.
    package internal(set) var verdictWord: String
    /// The reason, without a full stop: the mistake that explains the verdict, or else the
    /// checker's finding.
    package internal(set) var reason: String
    /// True if the run is valid, and false if it is not; nil if there is no verdict.
    package internal(set) var isValid: Bool?
    /// The checker's finding if `reason` names a mistake; nil otherwise.
    package internal(set) var checkerFinding: String?
    /// The proof that the nodes are broken, even if the run is valid; nil if there is none.
    package internal(set) var defect: String?
    /// The name of the run's own challenge; nil for none.
    package internal(set) var challengeName: String?
    /// The verdicts in that challenge, and in the others whose limits are meant for the run.
    package internal(set) var challengeResults: [ChallengeResult] = []
    /// A mistake that Maelstrom accepts in a valid run, as a clause; nil if there is none.
    package internal(set) var toleratedMistake: String?
    /// The warning that a busy machine may have added to a failure; nil if there is none.
    package internal(set) var busyMachineWarning: String?
    /// The counterexample of the first anomaly; nil if there is none, or if a mistake explains
    /// more.
    package internal(set) var counterexample: Counterexample?
    /// The mistake that explains the verdict; nil if there is none.
    package internal(set) var cause: Mistake?
    /// The mistakes to report, one of each kind, the worst first.
    package internal(set) var mistakes: [Mistake] = []
    /// Maelstrom's stable latencies.
    package internal(set) var stableLatencies = LatencyHistogram(ofMilliseconds: [])

    /// The results of which the run must pass one: that in its own challenge or, if it has none,
    /// all `challengeResults`.
    package var decisiveResults: [ChallengeResult] {
        challengeResults.filter { challengeName == nil || $0.name == challengeName }
    }

    /// The result in the run's own challenge; nil if it has none.
    package var ownChallengeResult: ChallengeResult? {
        challengeResults.first { $0.name == challengeName }
    }

    /// The missed limits that keep the run from passing; empty if it may still pass a challenge.
    package var exceededLimits: [ChallengeLimits.Excess] {
        let excessesByChallenge = decisiveResults.map(\.overallVerdict.excesses)
        let mayPassSomeChallenge = excessesByChallenge.contains(where: \.isEmpty)
        return mayPassSomeChallenge ? [] : excessesByChallenge.flatMap(\.self)
    }

    /// The reasons why the run is not judged; empty if it has passed or failed. Such a *gap* is,
    /// for example, another node count than the challenge's, or a machine that was too busy.
    package var reasonsNotJudged: [ChallengeVerdict.Gap] {
        let verdicts = decisiveResults.map(\.overallVerdict)
        if verdicts.contains(.passed) { return [] }

        let gapsByChallenge = verdicts.map(\.gaps).filter { !$0.isEmpty }
        if challengeName != nil { return gapsByChallenge.first ?? [] }

        // A run without a challenge is free to have other settings, so only a busy machine counts,
        // and only if it is among the gaps of every challenge that has any.
        let busyMachineGaps = gapsByChallenge.map { gaps in gaps.filter(\.isBusyMachine) }
        let affectsEveryChallenge = busyMachineGaps.allSatisfy { !$0.isEmpty }
        guard affectsEveryChallenge else { return [] }
        return busyMachineGaps.first ?? []
    }

    /// Returns the judgement on a run that could not start. It has no verdict, but counts as
    /// invalid.
    package static func failure(_ reason: String) -> Judgement {
        Judgement(verdictWord: "NO VERDICT", reason: reason, isValid: false)
    }
}

extension TestRecord {
    /// The verdict in words. It is recomputed on each access until the run ends.
    package var judgement: Judgement {
        let verdict = self.verdict
        let cause = likelyCause
        let findings = verdict.findings

        var judgement = headline(for: verdict, cause: cause)
        if isJudged && verdict.validity != .unknown {
            judgement.isValid = verdict.validity == .valid
        }
        judgement.cause = cause
        judgement.mistakes = mistakesToReport
        judgement.defect = defect
        judgement.challengeName = plan.challengeName
        judgement.challengeResults = challengeResults(isValid: judgement.isValid, findings)
        judgement.stableLatencies = LatencyHistogram(ofMilliseconds: findings.stableLatencies)

        let hasDecisiveCause = cause?.kind.isDecisive ?? false
        if !hasDecisiveCause, let anomaly = findings.worstForbiddenAnomaly {
            judgement.counterexample = Counterexample(anomaly, in: plan)
        }

        // A defect may be the reason for the missed limits, so it stays the only cause.
        let isValid = judgement.isValid ?? false
        let areNodesCorrect = isValid && judgement.defect == nil
        if areNodesCorrect && !judgement.exceededLimits.isEmpty { addMissedLimits(to: &judgement) }

        let hasFailed = !areNodesCorrect || judgement.cause != nil
        if hasFailed { judgement.busyMachineWarning = busyMachineWarning }
        return judgement
    }

    /// The proof that the nodes are broken, whatever Maelstrom's verdict is, as a clause; nil if
    /// there is none.
    package var defect: String? {
        if let mistake = mistakesToReport.first(where: \.kind.isDefect) { return mistake.clause }
        if let observation = observations.first(where: \.isDefect) { return observation.text }
        return exitStatus == 0 ? verdict.findings.defect : nil
    }

    /// Adds the causes of the missed limits, and extends the reason: `, but too slow for 3d`.
    private func addMissedLimits(to judgement: inout Judgement) {
        let causes = self.causes(of: judgement.exceededLimits)
        judgement.cause = causes.first
        judgement.mistakes += causes

        // With a tolerated mistake, the reason already contains a "but".
        let conjunction = judgement.toleratedMistake == nil ? ", but " : "; also "
        let complaints = causes.map { $0.kind == .tooSlow ? "too slow" : "too costly" }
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
        if let failure {
            // An aborted run reports why it was aborted, whatever else the nodes did. For a run
            // that never started, the mistake of a node is preferred.
            let hasStarted = eventCount > 0
            let reason = hasStarted ? failure : (cause?.clause ?? failure)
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

    /// Returns a reason such as `both nodes ended by themselves: n0 ended with status 3`. Without a
    /// `cause`, it lists the first exits.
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

    /// A mistake that Maelstrom accepts in a valid run, or a remark such as `3 of 50 requests had
    /// no answer`; nil if there is neither.
    private var remarkOnSuccess: String? {
        if let defect { return defect }

        let mistakes = mistakesToReport
        if let mistake = mistakes.first(where: { !$0.kind.isConsequence }) { return mistake.clause }

        let unansweredCount = measurements.traffic.timeOutCount
        guard !mistakes.isEmpty, unansweredCount > 0 else { return nil }
        return "\(unansweredCount) of \(verdict.total.all) requests had no answer"
    }
}
