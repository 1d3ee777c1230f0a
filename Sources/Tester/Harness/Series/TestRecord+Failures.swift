import Checkers
import Engine
import Formats
import Workloads

/// The ways in which test runs fail. Failed runs are counted by them, and `TestShrinker` searches
/// for a smaller run that fails in the same way.
///
/// A *kind* of failure is a few words without the details of one run, such as `a wrong sum` or
/// `no answer to any read`. Two runs fail in the same way if they share a kind.
extension TestRecord {
    static let neverReadyKind = "nodes did not get ready"

    private var isAcceptedByMaelstrom: Bool { exitStatus == 0 }

    private var wasAborted: Bool { failure != nil }

    /// The kinds of failure, the most important first; empty for a valid run.
    var failureKinds: [String] {
        if isAcceptedByMaelstrom { return [] }

        if wasAborted {
            let hasStarted = eventCount > 0
            guard hasStarted else { return [Self.neverReadyKind] }

            // The tester aborts a run midway if the nodes send far too many messages. It also does
            // if the log cannot be written, but such a run is not counted.
            return ["a message storm"]
        }
        if !nodeExits.isEmpty { return ["a node ended by itself"] }

        let verdict = verdict
        var kinds = failureKinds(foundByChecker: verdict.findings)
        kinds += verdict.typesWithoutSuccess.map { "no answer to any \($0)" }
        if !verdict.isAvailable { kinds.append("too many failed requests") }

        if verdict.validity == .invalid { return kinds }

        return kinds.isEmpty ? ["no clear verdict"] : kinds.map { "\($0), no clear verdict" }
    }

    /// Returns the checker's own kind of failure. Two mistakes, if they are its likely cause, put a
    /// more specific kind first: `["a wrong sum (a change was written over)", "a wrong sum"]`.
    ///
    /// If the checker names no kind, returns the types of the anomalies that make the run invalid.
    private func failureKinds(foundByChecker findings: Findings) -> [String] {
        guard let kind = findings.failureKind else {
            return findings.anomalies.filter(\.isForbidden).map(\.type)
        }
        switch likelyCause?.kind {
        case .overwriting?: return ["\(kind) (a change was written over)", kind]
        case .okAfterFailure?: return ["\(kind) (ok was said after a failure)", kind]
        default: return [kind]
        }
    }

    /// The reason why the run does not pass, whatever Maelstrom's verdict is; nil if there is none.
    /// Either the run has a `defect`, or it is valid, but too slow or too costly for a challenge.
    var objection: TestPool.Objection? {
        if let defect { return TestPool.Objection(kind: kind(ofDefect: defect), text: defect) }

        guard isAcceptedByMaelstrom, !judgement.exceededLimits.isEmpty else { return nil }

        // Name the run's own challenge or, if it has none, all whose limits are meant for it.
        let challengeNames = judgement.decisiveResults.map(\.name).joined(separator: " and ")
        return TestPool.Objection(
            kind: TestPool.Objection.exceededLimitsKind,
            text: "the run exceeds limits of \(challengeNames)")
    }

    /// Returns the kind of `defect`, such as `deadlock`. The defect is the text of a mistake or of
    /// an observation. If it is neither, the checker has found it.
    private func kind(ofDefect defect: String) -> String {
        if let mistake = mistakesToReport.first(where: { $0.clause == defect }) {
            return mistake.kind.rawValue.replacing("-", with: " ")
        }
        if let observation = observations.first(where: { $0.text == defect }) {
            return observation.kind.rawValue.replacing("-", with: " ")
        }
        return "proven mistake"
    }

    /// True if an anomaly proves the program wrong, even if shrinking has made this run short and
    /// its cluster small. A program that relies on the size of its challenge's cluster may crash or
    /// time out in such a run, and still pass the full test.
    ///
    /// A certain anomaly always counts. Any other counts only if no request timed out, and all
    /// mistakes are hypotheses.
    var hasConclusiveAnomaly: Bool {
        guard isJudged else { return false }

        let hasNoTimeOuts = measurements.traffic.timeOutCount == 0
        let hasOnlyInferredMistakes = mistakes.allSatisfy(\.kind.isHypothesis)
        let ranSmoothly = hasNoTimeOuts && hasOnlyInferredMistakes
        return verdict.findings.anomalies.contains { anomaly in
            anomaly.isForbidden && (anomaly.isCertain || ranSmoothly)
        }
    }

    /// True if the nodes fail by doing nothing: a type of request never succeeds, or they do not
    /// replicate. Early in a run, a correct node may do the same while it waits for an election, or
    /// for its first batch. So shrinking must not shorten such a run.
    ///
    /// This concerns `lin-kv` and transactions. The other workloads with shared data are judged by
    /// final reads, which follow a recovery period.
    var mayFailForLackOfTime: Bool {
        let isLinKVOrTransactions = plan.workload.kind == .register
        guard isLinKVOrTransactions, isJudged else { return false }

        // More time would not excuse a wrong reply.
        let hasWrongReply = verdict.findings.worstForbiddenAnomaly != nil
        if hasWrongReply { return false }

        let hasUnansweredType = !verdict.typesWithoutSuccess.isEmpty
        return hasUnansweredType || mistakesToReport.first?.kind == .noReplication
    }

    /// True if an attempt to reproduce this run must use real time, because virtual time may hide a
    /// race condition.
    ///
    /// This holds for a run with stress that took real time. Two kinds of run do not count: an
    /// aborted run, and a run that was meant to use virtual time but could not.
    var isStressedInRealTime: Bool {
        let tookRealTime = skippedTime == .zero
        let wasForcedIntoRealTime = virtualTimeObstacle != nil
        return plan.isStressed && tookRealTime && !wasForcedIntoRealTime && !wasAborted
    }
}
