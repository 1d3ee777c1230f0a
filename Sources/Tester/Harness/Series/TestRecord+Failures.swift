import Checkers
import Engine
import Formats
import Workloads

/// The ways in which test runs fail. Failed runs are counted by them, and *shrinking* searches for
/// a smaller run that fails in the same way.
///
/// A *kind* of failure is a few words without the details of one run, such as `a wrong sum` or
/// `no answer to any read`. Two runs fail in the same way if they share a kind.
///
/// An *anomaly* is a wrong result that the checker finds in the clients' replies. A *mistake* is
/// wrong behaviour that the tester finds in a node, such as a deadlock.
extension TestRecord {
    /// The kind of failure of a program that does not even start.
    static let neverReadyKind = "nodes did not get ready"

    private var isAcceptedByMaelstrom: Bool { exitStatus == 0 }

    /// True if the run could not start or continue.
    private var wasAborted: Bool { failure != nil }

    /// The kinds of failure, the most important first; empty for a valid run.
    var failureKinds: [String] {
        if isAcceptedByMaelstrom { return [] }

        if wasAborted {
            if eventCount == 0 { return [Self.neverReadyKind] }

            // Only a storm of messages aborts a run midway and still leaves a complete log.
            return ["a message storm"]
        }
        if !nodeExits.isEmpty { return ["a node ended by itself"] }

        let verdict = verdict
        var kinds = failureKinds(foundByChecker: verdict.findings)
        kinds += verdict.typesWithoutSuccess.map { "no answer to any \($0)" }
        if !verdict.isAvailable { kinds.append("too many failed requests") }

        if verdict.validity == .invalid { return kinds }

        // The run is neither valid nor invalid: the checker could not decide.
        return kinds.isEmpty ? ["no clear verdict"] : kinds.map { "\($0), no clear verdict" }
    }

    /// Returns the checker's own kind of failure. For two likely causes, a more specific kind comes
    /// first: `["a wrong sum (a change was written over)", "a wrong sum"]`.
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
    ///
    /// 1. The run has a `defect`: a clause that describes a proven fault of the program.
    /// 2. The run is valid, but exceeds a limit, such as on latency, of a *challenge* (exercise).
    var objection: TestPool.Objection? {
        if let defect { return TestPool.Objection(kind: kind(ofDefect: defect), text: defect) }

        guard isAcceptedByMaelstrom, !judgement.exceededLimits.isEmpty else { return nil }

        // Name the run's own challenge or, if it has none, all whose limits are meant for it.
        let challengeNames = judgement.decisiveResults.map(\.name).joined(separator: " and ")
        return TestPool.Objection(
            kind: TestPool.Objection.exceededLimitsKind,
            text: "the run exceeds limits of \(challengeNames)")
    }

    /// Returns the kind of the mistake or observation whose text is `defect`, such as `deadlock`.
    private func kind(ofDefect defect: String) -> String {
        if let mistake = mistakesToReport.first(where: { $0.clause == defect }) {
            return mistake.kind.rawValue.replacing("-", with: " ")
        }
        if let observation = observations.first(where: { $0.text == defect }) {
            return observation.kind.rawValue.replacing("-", with: " ")
        }
        return "proven mistake"
    }

    /// True if the replies have an anomaly that neither a short run nor a small cluster excuses.
    ///
    /// A crash or a time-out is no proof: a node may rely on the size of its challenge's cluster.
    /// An anomaly that later operations could disprove (not `isCertain`) counts only if the run
    /// went smoothly: no request timed out, and any mistakes were only inferred, not observed.
    var hasConclusiveAnomaly: Bool {
        guard isJudged else { return false }

        let hasNoTimeOuts = measurements.traffic.timeOutCount == 0
        let hasOnlyInferredMistakes = mistakes.allSatisfy(\.kind.isHypothesis)
        let ranSmoothly = hasNoTimeOuts && hasOnlyInferredMistakes
        return verdict.findings.anomalies.contains { anomaly in
            anomaly.isForbidden && (anomaly.isCertain || ranSmoothly)
        }
    }

    /// True if the nodes fail by doing nothing, which a correct node may do early in a run: it may
    /// wait for an election, or for its first batch. Shrinking then keeps the time limit.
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

    /// True if the run had a disturbed schedule (*stress*) and took real time, although its program
    /// could have run in virtual time, which skips idle periods. The run may have hit a race
    /// condition that virtual time hides, so it is repeated in real time.
    var isStressedInRealTime: Bool {
        let tookRealTime = skippedTime == .zero
        let wasForcedIntoRealTime = virtualTimeObstacle != nil
        return plan.isStressed && tookRealTime && !wasForcedIntoRealTime && !wasAborted
    }

    /// True if the log that was read lacks its last line.
    package var isCutOff: Bool { lacksEndLine }
}
