import Checkers
import Engine
import Formats
import Workloads

/// The ways in which runs fail, by which they are counted and shrunk.
///
/// A *kind* of failure is a few words without the details of one run, such as `a wrong sum` or
/// `no answer to any read`. Two runs fail in the same way if they share a kind.
extension TestRecord {
    /// The kind of failure of a program that does not even start.
    static let neverReadyKind = "nodes did not get ready"

    /// The kinds of failure, the most important first; empty for a valid run.
    var failureKinds: [String] {
        if exitStatus == 0 { return [] }

        // `failure` says why the run could not start or continue.
        if failure != nil {
            // Only a storm of messages aborts a run midway and still leaves a complete log.
            let wasAbortedMidway = eventCount > 0
            return [wasAbortedMidway ? "a message storm" : Self.neverReadyKind]
        }
        if !nodeExits.isEmpty { return ["a node ended by itself"] }

        let verdict = verdict
        var kinds = failureKinds(foundByChecker: verdict.findings)
        kinds += verdict.typesWithoutSuccess.map { "no answer to any \($0)" }
        if !verdict.isAvailable { kinds.append("too many failed requests") }

        if verdict.validity == .invalid { return kinds }
        return kinds.isEmpty ? ["no clear verdict"] : kinds.map { "\($0), no clear verdict" }
    }

    /// Returns the checker's own kind of failure, preceded by a variant with the likely cause if
    /// there is one. If the checker names no kind, returns the types of the forbidden anomalies.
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
    /// It is the `defect`, a clause that proves the nodes broken. In a valid run without one, it is
    /// an exceeded limit of a challenge, such as on latency.
    var objection: TestPool.Objection? {
        if let defect { return TestPool.Objection(kind: kind(ofDefect: defect), text: defect) }

        guard exitStatus == 0, !judgement.exceededLimits.isEmpty else { return nil }

        // The decisive results are those of the challenges of which the run must pass one.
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
    /// An anomaly that later operations could disprove (not `isCertain`) counts only in a run
    /// without time-outs, and without mistakes other than those that a rule has inferred.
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
        guard plan.workload.kind == .register, isJudged else { return false }
        guard verdict.findings.worstForbiddenAnomaly == nil else { return false }

        let hasUnansweredType = !verdict.typesWithoutSuccess.isEmpty
        return hasUnansweredType || mistakesToReport.first?.kind == .noReplication
    }

    /// True if the run had a disturbed schedule (*stress*) and took real time, although its program
    /// could have run in virtual time. It may have hit a race condition that virtual time hides, so
    /// it is repeated in real time.
    var isStressedInRealTime: Bool {
        let tookRealTime = skippedTime == .zero
        let wasForcedIntoRealTime = virtualTimeObstacle != nil
        return plan.isStressed && tookRealTime && !wasForcedIntoRealTime && failure == nil
    }

    /// True if the log that was read lacks its last line.
    package var isCutOff: Bool { lacksEndLine }
}
