package import Engine

/// The measuring of further quantities, such as those in a goal, for runs that have finished.
extension Array where Element == RunOutcome {
    /// Returns these outcomes with the values of `quantities`; nil if `isWanted`, which is called
    /// on several threads, has returned false. `scenarios[i]` is the scenario of `self[i]`.
    ///
    /// A run is repeated if its outcome lacks a quantity: a report holds only some metrics.
    package func measuring(
        _ quantities: [Quantity], in scenarios: [Scenario], while isWanted: @Sendable () -> Bool
    ) -> [RunOutcome]? {
        let results = [Int](indices).concurrentMap(chunkSize: 1) { index -> RunOutcome? in
            var outcome = self[index]
            let isComplete = outcome.measure(quantities, in: scenarios[index], while: isWanted)
            return isComplete ? outcome : nil
        }

        let completed = results.compactMap(\.self)
        return completed.count == count ? completed : nil
    }
}
