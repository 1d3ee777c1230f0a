extension RunReport {
    /// The spread of a run's values as it really happened, whatever the clients' reads have shown.
    public struct Propagation: Sendable {
        /// The number of values that every judged node holds at the end.
        public let completeCount: Int
        /// The accepted values that a judged node lacks at the end, because they never reached it
        /// or a crash erased them; ascending.
        public let incomplete: [ValueID]
        /// The times from accepting a value until every live node held it for the first time.
        /// Values that never reached all nodes are left out.
        public let latencies: Quantiles<TimeSpan>
        /// The number of values with a latency, including those that a crash erased later.
        public let latencyCount: Int
        /// The times until all live nodes held a value, over all accepted values; `never` for a
        /// value that did not reach them all.
        package let timesToAllNodes: Quantiles<TimeSpan>
        /// The same as `timesToAllNodes`, but until 99 % of the live nodes held a value.
        package let timesToNearlyAllNodes: Quantiles<TimeSpan>
    }
}

extension RunReport.Propagation {
    /// Creates the spread of the measured values. A value is complete if `judgedNodeCount` nodes
    /// hold it.
    init(in measurements: Measurements, judgedNodeCount: Int) {
        let ledger = measurements.ledger
        let latencies = ledger.latencies
        let timesToAll = ledger.propagationTimes(forNearlyAll: false, never: TimeSpan.never)
        let timesToNearlyAll = ledger.propagationTimes(forNearlyAll: true, never: TimeSpan.never)
        self.init(
            completeCount: ledger.count(heldBy: judgedNodeCount),
            incomplete: ledger.values(heldByFewerThan: judgedNodeCount),
            latencies: Quantiles(sorted: latencies), latencyCount: latencies.count,
            timesToAllNodes: Quantiles(sorted: timesToAll),
            timesToNearlyAllNodes: Quantiles(sorted: timesToNearlyAll))
    }
}

extension TimeSpan {
    /// A sentinel for the latency of a value that did not arrive.
    package static let never = TimeSpan.microseconds(.max)
}
