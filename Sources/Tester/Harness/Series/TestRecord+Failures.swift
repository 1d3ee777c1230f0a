import Checkers
import Engine
import Formats
import Workloads

/// The ways in which runs fail, by which they are counted and shrunk.
extension TestRecord {
    /// The kind of failure of a program that does not even start.
    static let neverReadyKind = "nodes did not get ready"

    /// The kinds of failure in a few words, the most important first; empty for a valid run. They
    /// are equal for runs that fail in the same way.
    var failureKinds: [String] {
        if exitStatus == 0 { return [] }
        // Only a storm aborts a run midway and leaves a complete log.
        if failure != nil { return [eventCount > 0 ? "a message storm" : Self.neverReadyKind] }
        if !nodeExits.isEmpty { return ["a node ended by itself"] }
        let verdict = verdict
        var kinds =
            verdict.findings.failureKind == nil
            ? verdict.findings.anomalies.filter(\.isForbidden).map(\.type) : []
        if let fault = verdict.findings.failureKind {
            switch likelyCause?.kind {
            case .overwriting?: kinds.append("\(fault) (a change was written over)")
            case .okAfterFailure?: kinds.append("\(fault) (ok was said after a failure)")
            default: break
            }
            kinds.append(fault)
        }
        kinds += verdict.typesWithoutSuccess.map { "no answer to any \($0)" }
        if !verdict.isAvailable { kinds.append("too many failed requests") }
        if verdict.validity == .invalid { return kinds }
        return kinds.isEmpty ? ["no clear verdict"] : kinds.map { "\($0), no clear verdict" }
    }

    /// The reason why the run does not pass, whatever Maelstrom's verdict is; nil if there is none.
    var objection: TestPool.Objection? {
        if let defect {
            let kind =
                mistakesToReport.first { $0.clause == defect }?.kind.rawValue
                ?? observations.first { $0.text == defect }?.kind.rawValue
            return .init(kind: kind?.replacing("-", with: " ") ?? "proven mistake", text: defect)
        }
        guard exitStatus == 0, !judgement.exceededLimits.isEmpty else { return nil }
        let names = judgement.decisiveResults.map(\.name).joined(separator: " and ")
        return .init(
            kind: TestPool.Objection.exceededLimitsKind, text: "the run exceeds limits of \(names)")
    }

    /// True if the replies have an anomaly that neither a short run nor a small cluster excuses.
    /// A crash or a time-out is no proof: a node may rely on the size of its challenge's cluster.
    var hasConclusiveAnomaly: Bool {
        let isSmooth =
            measurements.traffic.timeOutCount == 0 && mistakes.allSatisfy(\.kind.isHypothesis)
        return isJudged
            && verdict.findings.anomalies.contains { $0.isForbidden && ($0.isCertain || isSmooth) }
    }

    /// True if the nodes fail by doing nothing, which a correct node may do early in a run: it may
    /// wait for an election, or for its first batch. Final reads would come late enough.
    var mayFailForLackOfTime: Bool {
        plan.workload.kind == .register && isJudged && verdict.findings.worstForbiddenAnomaly == nil
            && (!verdict.typesWithoutSuccess.isEmpty
                || mistakesToReport.first?.kind == .noReplication)
    }

    /// True if the run was under stress in real time, although its program does not need that. It
    /// may have hit a race condition that virtual time hides, so it is repeated in real time.
    var isStressedInRealTime: Bool {
        plan.isStressed && skippedTime == .zero && virtualTimeObstacle == nil && failure == nil
    }

    /// True if the log that was read lacks its last line.
    package var isCutOff: Bool { lacksEndLine }
}
