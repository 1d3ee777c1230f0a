extension Linearization {
    /// Returns a short proof that `operations` are not linearizable at index `last`, on a register
    /// that starts with one of `initialValues`. The proof is the indices of a few operations that
    /// cannot be explained whatever the others did, and the history index from which they are
    /// impossible, whatever the register held there.
    static func proof(
        of operations: [RegisterOperation], from initialValues: Set<Int32>, at last: Int
    ) -> (operations: [Int], start: Int) {
        let end = operations[last].completionIndex ?? .max
        let values = Set(operations.flatMap(\.values)).union(initialValues)
        let first = operations.map(\.invocationIndex).min() ?? 0
        // The number of states that the search may visit. A longer proof is better than a long
        // wait.
        var totalBudget = 250_000
        let isImpossible = { (operations: [RegisterOperation], start: Int) in
            let most = max(0, min(20_000, totalBudget))
            var budget = most
            // The register's value is known only before the first operation.
            let outcome = check(
                operations, from: start <= first ? initialValues : values, budget: &budget)
            totalBudget -= most - budget + operations.count / 8
            return if case .impossible = outcome { true } else { false }
        }
        // A later start gives a shorter proof. Most violations follow from a few operations.
        let starts = operations.map(\.invocationIndex).filter { $0 < end }.sorted(by: >).prefix(200)
        let start =
            starts.first { start in
                let rest = candidates(in: operations, from: start, to: end)
                return isImpossible(
                    rest.map { operations[$0].openUnlessWithin(start: start, end: end) }, start)
            } ?? first
        // Writes are more informative than reads, so reads are dropped first.
        let candidateIndices = candidates(in: operations, from: start, to: end)
            .sorted { operations[$0].isRead && !operations[$1].isRead }
        var rest = candidateIndices.map { operations[$0].openUnlessWithin(start: start, end: end) }
        totalBudget = 250_000
        guard isImpossible(rest, start) else { return ([last], first) }
        var length = max(1, rest.count / 2)
        while totalBudget > 0 {
            for position in stride(from: 0, to: rest.count, by: length) {
                let range = position..<min(position + length, rest.count)
                guard totalBudget > 0, rest[range].contains(where: { $0.completionIndex != nil })
                else {
                    continue
                }
                var fewer = rest
                for index in range { fewer[index].completionIndex = nil }
                if isImpossible(fewer, start) { rest = fewer }
            }
            if length == 1 { break }
            length /= 2
        }
        return (
            candidateIndices.indices.filter { rest[$0].completionIndex != nil }.map {
                candidateIndices[$0]
            },
            start
        )
    }

    /// Returns the operations that may have taken effect between two history indices.
    private static func candidates(
        in operations: [RegisterOperation], from start: Int, to end: Int
    ) -> [Int] {
        operations.indices.filter {
            operations[$0].invocationIndex < end && operations[$0].completionIndex ?? .max >= start
        }
    }
}

extension RegisterOperation {
    /// Returns the operation as indeterminate, unless it is known to have taken effect between two
    /// history indices.
    func openUnlessWithin(start: Int, end last: Int) -> RegisterOperation {
        var operation = self
        if invocationIndex < start || completionIndex ?? .max > last {
            operation.completionIndex = nil
        }
        return operation
    }
}
