import Checkers
import Workloads

/// Selects the mistakes that a report shows, and the mistake that explains a failed run.
///
/// A *mistake* is something wrong that the tester saw a node do. A *decisive* mistake, such as a
/// deadlock, explains a wrong result. A *consequence*, such as a missing reply, may merely follow
/// from a decisive mistake. `Mistake.Kind` lists the kinds of mistakes, the worst first.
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
    /// 3. Nodes that share data gave a wrong result: nil. For example, an error reply is not named
    ///    as the cause of a lost value, because it is not decisive.
    /// 4. Otherwise the worst mistake, if there is any.
    package var likelyCause: Mistake? {
        if isJudged && verdict.validity == .valid { return nil }

        let candidates = mistakesToReport
        if let decisive = candidates.first(where: \.kind.isDecisive) { return decisive }

        let findings = verdict.findings
        let hasWrongResult = findings.validity == .invalid || findings.worstForbiddenAnomaly != nil
        let nodesShareData = plan.workload.needsReplication
        if hasWrongResult && nodesShareData { return nil }

        return candidates.first
    }
}
