/// The statistics of a run since its last change of settings or load: its traffic, its latencies,
/// and the values that some live node lacks. `Measurements.statistics` computes them, and a
/// `ClusterSnapshot` carries them to the dashboard. Below, "since then" means since that change.
package struct RunFigures: Hashable, Sendable {
    /// The time of the last change of topology, protocol, network or rate; the start of the run if
    /// there was none.
    package var since = Instant.zero
    /// The counts of messages and operations since then. A message with one value or a batch, all
    /// from before the change, counts as *earlier* traffic, even if it is sent after the change.
    package var traffic = TrafficCounts()
    /// The number of messages between nodes that `traffic` leaves out as earlier traffic.
    var earlierMessageCount = 0
    /// The number of client operations before the change.
    var earlierOperationCount = 0
    /// The propagation latencies of the values accepted since then that have been complete.
    package var propagation = LatencyHistogram()
    /// The time from accepting a value until its delivery, for each delivery of those values.
    package var deliveryLatencies = LatencyHistogram()
    /// The number of late deliveries; 0 unless the run is watched.
    package var lateDeliveryCount = 0
    /// The number of nodes that take part. A node does not count if it was down when the first
    /// value of the whole run was accepted, and has not restarted.
    var nodeCount = 0
    /// The stable latencies. Reads only sample the nodes, so a stable latency is usually shorter
    /// than the propagation latency.
    ///
    /// This normally covers the same values as `propagation`. When a watched run without changes
    /// has finished, it is replaced by the latencies of Maelstrom's report, which can also cover
    /// values that did not reach every node.
    package var stable = LatencyHistogram()
    /// The age of the oldest value accepted since then that a live node lacks, possibly because of
    /// a crash; nil if every live node holds them all.
    package var oldestIncompleteAge: TimeSpan?
    /// The number of values accepted since then that a live node lacks.
    package var incompleteCount = 0
    /// The number of values accepted since then that a node which is down lacks; nil while no node
    /// is down. A crash erases a node's values, so it lacks all of them.
    var missingAtDownNodesCount: Int?
    /// The messages per value since then; nil while there is no estimate yet, and in a run that is
    /// not watched.
    package var valueCost: ValueCost?
    /// The value accepted since then that has the longest latency, or an incomplete value that has
    /// already waited longer. Ties go to the earliest value; nil if there is none.
    package var slowestValue: ValueID?
    /// The messages sent in each full quarter of a second during the last 30 s of the run, newest
    /// last.
    package var sentPerQuarterSecond: [Int] = []

    /// The numbers of messages between nodes and of operations since the start of the run.
    package var totals: (messageCount: Int, operationCount: Int) {
        (
            earlierMessageCount + traffic.serverSendCount,
            earlierOperationCount + traffic.operationCount
        )
    }

    /// Creates statistics; by default nothing is measured.
    package init(
        since: Instant = .zero, traffic: TrafficCounts = TrafficCounts(),
        propagation: LatencyHistogram = LatencyHistogram(),
        stable: LatencyHistogram = LatencyHistogram(), oldestIncompleteAge: TimeSpan? = nil,
        sentPerQuarterSecond: [Int] = []
    ) {
        self.since = since
        self.traffic = traffic
        self.propagation = propagation
        self.stable = stable
        self.oldestIncompleteAge = oldestIncompleteAge
        self.sentPerQuarterSecond = sentPerQuarterSecond
    }
}
