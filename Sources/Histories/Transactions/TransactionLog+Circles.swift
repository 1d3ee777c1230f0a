extension TransactionLog {
    /// Returns the fault that circles of one form are, with the example as its story.
    func anomaly(of finding: CircleSearch.Finding) -> Anomaly {
        let summary: String
        let remedy: String
        switch (finding.form, finding.time) {
        case (.writes, .none):
            summary = "transactions overwrote each other"
            remedy =
                "Their writes went through each other. Apply all writes of a transaction at once, "
                + "under one lock or with one cas."
        case (.reads, .none):
            summary = "transactions read each other's writes"
            remedy =
                "Each saw what the other wrote, so neither was first. Show no writes before the "
                + "transaction commits."
        case (.oneMiss, .none), (.separateMisses, .none):
            summary = "no order of transactions explains what they read"
            remedy =
                "No order of the transactions explains what they read. Let each read from a single "
                + "state of all keys."
        case (.adjacentMisses, .none):
            summary = "transactions missed each other's writes"
            remedy =
                "Each missed what the other wrote. When a transaction commits, check that nothing it "
                + "read has changed since."
        case (.writes, _), (.reads, _):
            summary = "the order of the data is not that of time"
            remedy =
                "The order of the data contradicts that of time. Answer only when the writes are in "
                + "their final place."
        default:
            summary = "a transaction read an old state"
            remedy =
                "An answered write was missing from a later read. Read from the newest state: ask the "
                + "place that decides the order, and not a copy."
        }
        return Anomaly(
            finding.type, count: finding.count, summary: summary,
            evidence: finding.example.map(story) ?? [], remedy: remedy)
    }

    /// Returns a line for each transaction of a circle: what it did, and why the next one comes
    /// after it.
    private func story(of circle: Circle) -> [Evidence] {
        // The story begins with the transaction that began first.
        let first =
            circle.steps.indices.min {
                transactions[Int(circle.steps[$0].transaction)].begin.place
                    < transactions[Int(circle.steps[$1].transaction)].begin.place
            } ?? 0
        let steps = circle.steps[first...] + circle.steps[..<first]
        return zip(steps, steps.dropFirst() + steps.prefix(1)).map { step, next in
            let follower = "process \(transactions[Int(next.transaction)].process)"
            return evidence(in: step.transaction, text(of: step, before: follower))
        }
    }

    private func text(of step: Circle.Step, before follower: String) -> String {
        switch step.kind {
        case .writeWrite:
            return "wrote to key \(keyName(step.version)); \(follower) replaced that with "
                + value(of: step.version)
        case .writeRead:
            return "wrote \(value(of: step.version)) to key \(keyName(step.version)); \(follower) "
                + "read it"
        case .readWrite:
            return "read key \(keyName(step.version)) without \(value(of: step.version)), which "
                + "\(follower) wrote"
        case .process: return "went on as \(follower) with the next transaction"
        default: return "had its answer before \(follower) began"
        }
    }
}
