package import Engine

extension Array where Element == RunOutcome {
    /// Returns the outcomes of `scenarios` with the values of `quantities`; nil if `isWanted`,
    /// which is called on several threads, has returned false.
    ///
    /// A run is repeated if its outcome lacks a quantity: a report holds only some metrics.
    package func adding(
        _ quantities: [Quantity], of scenarios: [Scenario], while isWanted: @Sendable () -> Bool
    ) -> [RunOutcome]? {
        let results = [Int](indices).concurrentMap(chunkSize: 1) { index -> RunOutcome? in
            var outcome = self[index]
            return outcome.measure(quantities, in: scenarios[index], while: isWanted)
                ? outcome : nil
        }
        return results.contains(nil) ? nil : results.compactMap(\.self)
    }
}
