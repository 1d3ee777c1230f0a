/// The data that the dashboard and a report have in common, so that a `Metric` needs only one
/// formula for both.
///
/// A `RunReport` covers the whole run, and the dashboard's `RunFigures` the part since the last
/// change of settings. A quantile is given as a `share`: 0.5 for the median, and 1 for the maximum.
protocol RunStatistics {
    var traffic: TrafficCounts { get }
    /// The number of nodes, without those that never ran.
    var nodeCount: Int { get }
    /// The times from accepting a value until each other node had it.
    var deliveryLatencies: LatencyHistogram { get }
    /// The cost of the values that have spread; nil if there are none, or if it was not counted.
    var valueCost: ValueCost? { get }
    /// The number of values that some live node lacks. A node is live unless it is down.
    var missingCount: Int { get }
    /// The number of values that some node lacks, be it live or down. A crash erases a node's
    /// values, so with 10 values that have reached everyone and one node down, this is 10 and
    /// `missingCount` is 0.
    var incompleteAtAnyNodeCount: Int { get }

    /// Returns a quantile of the times until all live nodes had a value, in milliseconds.
    func latency(at share: Double) -> Double?
    /// Returns a quantile of the *stable latencies*, in milliseconds. They are Maelstrom's
    /// estimates of the times that values took to spread, derived from the clients' reads.
    func stableLatency(at share: Double) -> Double?
}

extension RunReport: RunStatistics {
    /// The number of values that some node lacks. A run that is judged by its live nodes alone
    /// (`Scenario.convergesOnLiveNodes`) ignores the nodes that are down even here.
    var incompleteAtAnyNodeCount: Int { propagation.incomplete.count }

    func latency(at share: Double) -> Double? { propagation.latencies[share]?.inMilliseconds }

    func stableLatency(at share: Double) -> Double? {
        Quantiles(sorted: workload.stableLatencies)[share].map(Double.init)
    }
}

extension RunFigures: RunStatistics {
    var missingCount: Int { incompleteCount }

    /// The number of values that a down node lacks, which is all of them; `missingCount` if no node
    /// is down.
    var incompleteAtAnyNodeCount: Int { missingAtDownNodesCount ?? missingCount }

    func latency(at share: Double) -> Double? { propagation.quantile(share)?.inMilliseconds }

    func stableLatency(at share: Double) -> Double? {
        // A stable latency is above 0 only if a read missed the value. If all are 0, nothing was
        // measured.
        let isUnmeasured = stable.maximum == .zero
        return isUnmeasured ? nil : stable.quantile(share)?.inMilliseconds
    }
}
