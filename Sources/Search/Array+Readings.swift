package import Engine

/// The measuring of further quantities for simulated runs that have finished.
///
/// A `RunOutcome` has only some quantities. To get another, the run is simulated again.
extension Array where Element == RunOutcome {
    /// Returns these outcomes with the values of `quantities`. `scenarios[i]` is the scenario of
    /// `self[i]`.
    ///
    /// Repeated runs call `isWanted` regularly, on several threads. If it returns false, the
    /// measuring is cancelled, and the result is nil.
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
