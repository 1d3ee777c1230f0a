import Checkers
package import Engine
import Formats
import Workloads

/// The verdict on a run of real nodes in words.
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

    /// The verdict in the run's own challenge. If it has none, it may pass any of the `results`.
    package var decisiveResults: [ChallengeResult] {
        challengeResults.filter { challengeName == nil || $0.name == challengeName }
    }

    /// The result in the run's own challenge; nil if it has none.
    package var ownChallengeResult: ChallengeResult? {
        challengeResults.first { $0.name == challengeName }
    }

    /// The missed limits that keep the run from passing; empty if it may still pass a challenge.
    package var exceededLimits: [ChallengeLimits.Excess] {
        let all = decisiveResults.map(\.overallVerdict.excesses)
        return all.contains([]) ? [] : all.flatMap(\.self)
    }

    /// The reasons why the run is not judged; empty if it has passed or failed. A run without a
    /// challenge need not resemble one, so only a busy machine counts there.
    package var reasonsNotJudged: [ChallengeVerdict.Gap] {
        let verdicts = decisiveResults.map(\.overallVerdict)
        guard !verdicts.contains(.passed) else { return [] }
        let open = verdicts.map(\.gaps).filter { !$0.isEmpty }
        guard challengeName == nil else { return open.first ?? [] }

        let delays = open.map { $0.filter(\.isBusyMachine) }
        return delays.contains([]) ? [] : delays.first ?? []
    }

    /// Returns the judgement on a run that could not start.
    package static func failure(_ reason: String) -> Judgement {
        Judgement(verdictWord: "NO VERDICT", reason: reason, isValid: false)
    }
}

extension TestRecord {
    /// The verdict in words. It is recomputed on each access until the run ends.
    package var judgement: Judgement {
        let (verdict, cause) = (verdict, likelyCause)
        let findings = verdict.findings
        var judgement = words(for: verdict, cause)
        if isJudged && verdict.validity != .unknown {
            judgement.isValid = verdict.validity == .valid
        }
        (judgement.cause, judgement.mistakes, judgement.defect) = (cause, mistakesToReport, defect)
        judgement.challengeName = plan.challengeName
        judgement.challengeResults = challengeResults(isValid: judgement.isValid, findings)
        judgement.stableLatencies = LatencyHistogram(ofMilliseconds: findings.stableLatencies)
        if cause?.kind.isDecisive != true {
            judgement.counterexample = findings.worstForbiddenAnomaly.map {
                Counterexample($0, in: plan)
            }
        }
        // A defect may be the reason for the missed limits, so it stays the only cause.
        if judgement.isValid == true, judgement.defect == nil, !judgement.exceededLimits.isEmpty {
            let causes = self.causes(of: judgement.exceededLimits)
            let faults = causes.map { $0.kind == .tooSlow ? "too slow" : "too costly" }
            let names = judgement.decisiveResults.map(\.name).joined(separator: " or ")
            judgement.reason += judgement.toleratedMistake == nil ? ", but " : "; also "
            judgement.reason += "\(faults.joined(separator: " and ")) for \(names)"
            judgement.cause = causes.first
            judgement.mistakes += causes
        }
        let hasFailed =
            judgement.isValid != true || judgement.defect != nil || judgement.cause != nil
        if hasFailed { judgement.busyMachineWarning = busyMachineWarning }
        return judgement
    }

    /// The proof that the nodes are broken, whatever Maelstrom's verdict is, as a clause; nil if
    /// there is none.
    package var defect: String? {
        mistakesToReport.first(where: \.kind.isDefect)?.clause ?? observations.first(
            where: \.isDefect)?.text
            ?? (exitStatus == 0 ? verdict.findings.defect : nil)
    }

    private func words(for verdict: Verdict, _ cause: Mistake?) -> Judgement {
        let (word, reason) = (verdict.validity.uppercasedName, cause?.clause)
        if let failure {
            // An aborted run reports why it was aborted, whatever else the nodes did.
            return Judgement(
                verdictWord: "NO VERDICT", reason: eventCount > 0 ? failure : reason ?? failure)
        }
        if !nodeExits.isEmpty {
            let (count, all) = (nodeExits.count, plan.nodeNames.count)
            let list = nodeExits.prefix(3).joined(separator: "; ") + (count > 3 ? " …" : "")
            let share = count < all ? "\(count) of \(all)" : all == 2 ? "both" : "all \(all)"
            let others = count == 1 ? "" : "\(share) nodes ended by themselves: "
            return Judgement(verdictWord: "NO VERDICT", reason: reason.map { others + $0 } ?? list)
        }
        if isPartial {
            let length = "ended after \(Int(end.sinceStart.inSeconds)) s"
            return Judgement(
                verdictWord: "PARTIAL", reason: "\(length): \(verdict.findings.reason)")
        }
        let remark = verdict.validity == .valid ? remarkOnSuccess : nil
        guard let reason = remark.map({ "as in Maelstrom, but \($0)" }) ?? reason else {
            return Judgement(verdictWord: word, reason: verdict.reason)
        }
        return Judgement(
            verdictWord: word, reason: reason, checkerFinding: verdict.reason,
            toleratedMistake: remark)
    }

    /// A mistake that Maelstrom accepts in a valid run, or the number of requests without a reply;
    /// nil if there is neither.
    private var remarkOnSuccess: String? {
        if let defect { return defect }
        let causes = mistakesToReport
        let openCount = measurements.traffic.timeOutCount
        let requestCount = verdict.total.all
        if let cause = causes.first(where: { !$0.kind.isConsequence }) {
            return cause.clause
        }
        guard !causes.isEmpty, openCount > 0 else { return nil }
        return "\(openCount) of \(requestCount) requests had no answer"
    }
}
