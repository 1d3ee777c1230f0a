extension TransactionLog {
    /// Returns the anomaly for the cycles of one form, with the example cycle as its evidence.
    func anomaly(of finding: CycleSearch.Finding) -> Anomaly {
        let summary: String
        let advice: String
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
        default:
            summary = "a transaction read stale data"
            advice =
                "A transaction must see the writes of all transactions that come before it."
        }
        return Anomaly(
            finding.type, count: finding.componentCount, summary: summary,
            evidence: finding.example.map(counterexample) ?? [], advice: advice)
    }

    /// Returns a line for each transaction of a cycle: what it did, and why it precedes the next.
    private func counterexample(of cycle: Cycle) -> [Evidence] {
        // Start with the transaction that was invoked first.
        let first =
            cycle.steps.indices.min {
                transactions[Int(cycle.steps[$0].transaction)].begin.index
                    < transactions[Int(cycle.steps[$1].transaction)].begin.index
            } ?? 0
        let steps = cycle.steps[first...] + cycle.steps[..<first]
        return zip(steps, steps.dropFirst() + steps.prefix(1)).map { step, next in
            let successor = "process \(transactions[Int(next.transaction)].process)"
            return evidence(in: step.transaction, text(of: step, before: successor))
        }
    }

    private func text(of step: Cycle.Step, before successor: String) -> String {
        switch step.kind {
        case .writeWrite:
            return "wrote to key \(keyName(step.version)); \(successor) replaced that with "
                + valueText(of: step.version)
        case .writeRead:
            return
                "wrote \(valueText(of: step.version)) to key \(keyName(step.version)); \(successor) "
                + "read it"
        case .readWrite:
            return
                "read key \(keyName(step.version)) without \(valueText(of: step.version)), which "
                + "\(successor) wrote"
        case .process: return "ran its next transaction as \(successor)"
        default: return "completed before \(successor) began"
        }
    }
}
