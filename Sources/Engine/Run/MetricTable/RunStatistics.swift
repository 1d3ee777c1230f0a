/// The data that the dashboard and a report have in common, so that a `Metric` needs only one
/// formula for both.
///
/// A `RunReport` covers the whole run, but most changes of settings restart the dashboard's
/// `RunFigures`. A quantile is given as a `share`: 0.5 for the median, and 1 for the maximum.
protocol RunStatistics {
    var traffic: TrafficCounts { get }
    /// The number of nodes, without those that never ran.
    var nodeCount: Int { get }
    /// The times from accepting a value until each other node had it.
    var deliveryLatencies: LatencyHistogram { get }
    /// The messages per value that has spread; nil if none has, or if they were not counted.
    var valueCost: ValueCost? { get }

    /// The number of values that some live node lacks.
    var missingAtLiveNodesCount: Int { get }
    /// The number of values that some node lacks, live or crashed. A crash erases a node's values,
    /// so while a node is down, every value counts.
    ///
    /// The exception is the report on a run with `Scenario.endsAtConvergence`. Such a run is
    /// judged by its live nodes alone, so its report leaves out the crashed nodes here too.
    var missingAtAnyNodeCount: Int { get }

    /// Returns a quantile of the times until all live nodes had a value, in milliseconds.
    func latency(at share: Double) -> Double?
    /// Returns a quantile of the stable latencies, in milliseconds.
    func stableLatency(at share: Double) -> Double?
}

extension RunReport: RunStatistics {
    var nodeCount: Int { participantCount }
    var missingAtAnyNodeCount: Int { propagation.incomplete.count }

    func latency(at share: Double) -> Double? { propagation.latencies[share]?.inMilliseconds }

    func stableLatency(at share: Double) -> Double? {
        Quantiles(sorted: workload.stableLatencies)[share].map(Double.init)
    }
}

extension RunFigures: RunStatistics {
    var missingAtLiveNodesCount: Int { incompleteCount }

    var missingAtAnyNodeCount: Int { missingAtDownNodesCount ?? missingAtLiveNodesCount }

    func latency(at share: Double) -> Double? { propagation.quantile(share)?.inMilliseconds }

    func stableLatency(at share: Double) -> Double? {
        // A stable latency is above 0 only if a read missed the value. If all are 0, nothing was
        // measured.
        let isUnmeasured = stable.maximum == .zero
        return isUnmeasured ? nil : stable.quantile(share)?.inMilliseconds
    }
}
