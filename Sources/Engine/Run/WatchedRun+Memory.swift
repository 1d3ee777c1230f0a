/// Estimates of a run's memory. `RunHistory` keeps copies of the run as checkpoints, and a copy
/// shares the storage that has not changed with the copy before it.
extension WatchedRun {
    /// Returns the approximate memory per value in a cluster of `nodeCount` nodes, in bytes,
    /// measured as the growth of a long run.
    public static func bytesPerValue(nodeCount: Int) -> Int { 300 + nodeCount / 2 }

    /// Returns the approximate number of bytes that the run does not share with `previous`, an
    /// earlier state of it. O(values + nodes + messages in flight).
    ///
    /// The constants are measured sizes. The protocol's state counts in full, as if none of it were
    /// shared.
    func estimatedBytes(notSharedWith previous: WatchedRun) -> Int {
        let measurements = cluster.measurements
        let nodeCount = scenario.nodeCount
        let copiedCount = measurements.copiedValueCount(since: previous.cluster.measurements)

        let journalBytes = 400_000 + journal.contentBytes
        let nodeBytes = nodeCount * 250
        // Value records and holdings both have one bit for each pair of a node and a value.
        let valueRecordBytes = copiedCount * (250 + nodeCount / 8)
        let holdingBytes = nodeCount * measurements.ledger.valueCount / 8
        let arrivalBytes = cluster.watchLog.arrivals.bytes(
            notSharedWith: previous.cluster.watchLog.arrivals)
        let messageBytes = cluster.watchLog.messages.bytes(
            notSharedWith: previous.cluster.watchLog.messages)
        let protocolBytes = (cluster as? SimulatedCluster)?.protocolBytes ?? 0

        return journalBytes + nodeBytes + valueRecordBytes + holdingBytes
            + measurements.checkerBytes + arrivalBytes + messageBytes + protocolBytes
    }
}
