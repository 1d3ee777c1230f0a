/// Shrinks a history that is not linearizable to the few operations that prove it.
///
/// For example, of a long history with a stale read, only `write 2` and a later `read 1` remain.
/// The other operations of that period are not deleted, but made open by removing their completion.
/// The proof therefore holds whatever they did.
extension Linearization {
    /// Returns a short proof that no order explains `operations[failed]`, on a register that starts
    /// with one of `initialValues`.
    ///
    /// The proof is sought in a *window*: the part of the history from some start up to the
    /// completion of the failed operation.
    ///
    /// - Returns: The indices into `operations` of the few that form the proof, and the history
    ///   index at which their window starts.
    static func proof(
        of operations: [RegisterOperation], from initialValues: Set<Int32>, at failed: Int
    ) -> (operations: [Int], start: Int) {
        var search = ProofSearch(operations, from: initialValues, failingAt: failed)

        // 1. Cut off as much of the beginning of the history as possible.
        let start = search.latestStart()

        // 2. Collect the rest: `window[i]` stands for `operations[candidates[i]]`. Reads come
        // first: step 3 opens operations from the front, and so tends to keep the writes, which are
        // more informative.
        let candidates = search.candidates(from: start)
            .sorted { operations[$0].isRead && !operations[$1].isRead }
        let window = search.window(of: candidates, from: start)

        // If the budget does not suffice to confirm that the window is impossible, name only the
        // failed operation.
        search.renewBudget()
        guard search.isImpossible(window, from: start) else {
            return ([failed], search.historyStart)
        }

        // 3. Make as many operations open as possible. The others are the proof.
        let shrunk = search.shrinking(window, from: start)
        let neededPositions = shrunk.indices.filter { !shrunk[$0].isOpen }
        return (neededPositions.map { candidates[$0] }, start)
    }
}

/// Repeated checks of windows of one history, on a shared budget of states.
private struct ProofSearch {
    /// The number of states that may be visited to find the start, and again to shrink the window.
    /// A longer proof is better than a long wait.
    private static var budgetPerPhase: Int { 250_000 }
    private static var budgetPerCheck: Int { 20_000 }
    /// A check is also charged one state for every so many of its operations.
    private static var operationsPerState: Int { 8 }
    /// The number of starts to try. Most violations follow from a few operations.
    private static var maxStartCount: Int { 200 }

    private let operations: [RegisterOperation]
    private let initialValues: Set<Int32>
    /// Every value that the register may ever hold.
    private let allValues: Set<Int32>
    /// The history index of the first invocation.
    let historyStart: Int
    /// The history index of the completion that no order explains.
    private let end: Int
    private var budget = ProofSearch.budgetPerPhase

    init(_ operations: [RegisterOperation], from initialValues: Set<Int32>, failingAt failed: Int) {
        self.operations = operations
        self.initialValues = initialValues
        allValues = Set(operations.flatMap(\.values)).union(initialValues)
        historyStart = operations.map(\.invocationIndex).min() ?? 0
        end = operations[failed].completionIndex ?? .max
    }

    mutating func renewBudget() { budget = Self.budgetPerPhase }

    /// Returns the latest invocation whose window is found to be impossible, or else
    /// `historyStart`. A later start gives a shorter proof.
    mutating func latestStart() -> Int {
        let invocations = operations.map(\.invocationIndex).filter { $0 < end }
        for start in invocations.sorted(by: >).prefix(Self.maxStartCount) {
            let window = window(of: candidates(from: start), from: start)
            if isImpossible(window, from: start) { return start }
        }
        return historyStart
    }

    /// Returns the indices of the operations that may have taken effect between `start` and `end`.
    func candidates(from start: Int) -> [Int] {
        operations.indices.filter { index in
            let operation = operations[index]
            return operation.invocationIndex < end && (operation.completionIndex ?? .max) >= start
        }
    }

    /// Returns the operations at `indices`. Those that may have taken effect before `start` or
    /// after `end` become open.
    func window(of indices: [Int], from start: Int) -> [RegisterOperation] {
        indices.map { index in
            var operation = operations[index]
            if operation.invocationIndex < start || (operation.completionIndex ?? .max) > end {
                operation.completionIndex = nil
            }
            return operation
        }
    }

    /// Returns true if no order explains the window; false also if the budget does not suffice.
    mutating func isImpossible(_ window: [RegisterOperation], from start: Int) -> Bool {
        // The register's value is known only before the first operation. A window that starts later
        // must be impossible whatever the register held.
        let values = start <= historyStart ? initialValues : allValues

        // `budget` can be negative, because a check is charged only afterwards.
        let granted = max(0, min(Self.budgetPerCheck, budget))
        var remaining = granted
        let outcome = Linearization.check(window, from: values, budget: &remaining)
        let visitedCount = granted - remaining
        budget -= visitedCount + window.count / Self.operationsPerState

        return if case .impossible = outcome { true } else { false }
    }

    /// Makes as many operations of the window open as it can, while the window stays impossible.
    ///
    /// As in delta debugging, it tries to open each half, then each quarter, and so on down to
    /// single operations.
    mutating func shrinking(_ window: [RegisterOperation], from start: Int) -> [RegisterOperation] {
        var window = window
        var chunkLength = max(1, window.count / 2)
        while chunkLength > 0, budget > 0 {
            for chunkStart in stride(from: 0, to: window.count, by: chunkLength) {
                let chunk = chunkStart..<min(chunkStart + chunkLength, window.count)
                guard budget > 0, !window[chunk].allSatisfy(\.isOpen) else { continue }

                var attempt = window
                for index in chunk { attempt[index].completionIndex = nil }
                if isImpossible(attempt, from: start) { window = attempt }
            }
            chunkLength /= 2
        }
        return window
    }
}
