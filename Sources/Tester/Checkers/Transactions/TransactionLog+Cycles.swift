/// Explaining a dependency cycle, with a summary and a line of evidence for each transaction:
///
///     transactions missed each other's writes
///     read key 1 without 1, which process 2 wrote
///     read key 2 without 1, which process 1 wrote
extension TransactionLog {
    func anomaly(of finding: CycleSearch.Finding) -> Anomaly {
        let summary: String
        let advice: String
        // The last two cases are cycles that also have an edge for time.
        switch (finding.form, finding.ordering) {
        case (.g0, .none):
            summary = "transactions overwrote each other"
            advice =
                "The writes of two transactions must take effect in the same order in all keys."
        case (.g1c, .none):
            summary = "transactions read each other's writes"
            advice =
                "Each read another's write, so they form a cycle and none can come first."
        case (.gSingle, .none), (.gNonadjacent, .none):
            summary = "no order of transactions explains what they read"
            advice =
                "These transactions form a cycle: each must precede the next, and the last the "
                + "first."
        case (.g2, .none):
            summary = "transactions missed each other's writes"
            advice =
                "Each missed another's write (an anti-dependency), so none can come last."
        case (.g0, _), (.g1c, _):
            summary = "transactions took effect out of time order"
            advice =
                "A transaction that begins after another has completed must take effect after "
                + "it."
        case (.gSingle, _), (.gNonadjacent, _), (.g2, _):
            summary = "a transaction read stale data"
            advice =
                "A transaction must see the writes of all transactions that come before it."
        }

        // Cycles in one strongly connected component count once. There is no example if the search
        // for one ran out of budget.
        return Anomaly(
            finding.type, count: finding.componentCount, summary: summary,
            evidence: finding.example.map(counterexample) ?? [], advice: advice)
    }

    /// Returns a line for each transaction of a cycle: what it did, and why it precedes the next.
    private func counterexample(of cycle: Cycle) -> [Evidence] {
        func invocationIndex(ofStep index: Int) -> Int {
            self[transaction: cycle.steps[index].transaction].begin.index
        }

        let earliest = cycle.steps.indices.min {
            invocationIndex(ofStep: $0) < invocationIndex(ofStep: $1)
        }
        guard let earliest else { return [] }
        let rotatedSteps = cycle.steps[earliest...] + cycle.steps[..<earliest]
        let nextSteps = rotatedSteps.dropFirst() + rotatedSteps.prefix(1)

        return zip(rotatedSteps, nextSteps).map { step, next in
            let successor = "process \(self[transaction: next.transaction].process)"
            return evidence(in: step.transaction, reason(why: step, precedes: successor))
        }
    }

    /// Returns, for example, `wrote 3 to key 1; process 2 read it`.
    private func reason(why step: Cycle.Step, precedes successor: String) -> String {
        // Edges for time have no version, and use neither text.
        let key = keyName(of: step.version)
        let value = valueText(of: step.version)
        switch step.kind {
        case .writeWrite: return "wrote to key \(key); \(successor) replaced that with \(value)"
        case .writeRead: return "wrote \(value) to key \(key); \(successor) read it"
        case .readWrite: return "read key \(key) without \(value), which \(successor) wrote"
        case .process: return "ran its next transaction as \(successor)"
        // The only other kind of step is `.realtime`.
        default: return "completed before \(successor) began"
        }
    }
}
