/// The time from the acceptance of a value until its delivery, for each node that it reaches.
///
/// Like `RunFigures`, it covers only the values accepted since the last change. A node that
/// recovers its values after a crash adds no samples for them.
struct DeliveryLatencies: Sendable {
    private(set) var histogram = LatencyHistogram()
    /// Entry i is the time at which value i was accepted; nil before.
    private var acceptanceTimes = ValueTable<Instant?>()
    /// The number of values before the last change.
    private var valueCountBefore = 0
    /// Entry i is the number of values before the latest crash of node i; nodes beyond the end
    /// have never crashed.
    private var valueCountsAtCrash: [Int] = []

    /// Records that `node` learned `value`. The first node to learn a value has accepted it.
    mutating func learn(_ value: ValueID, at node: NodeID, instant: Instant) {
        while value.index >= acceptanceTimes.count { acceptanceTimes.append(nil) }
        guard let start = acceptanceTimes[value.index] else {
            acceptanceTimes.update(value.index) { $0 = instant }
            return
        }
        let isRecovered =
            node.index < valueCountsAtCrash.count && value.index < valueCountsAtCrash[node.index]
        guard value.index >= valueCountBefore, !isRecovered else { return }
        histogram.record(max(.zero, instant - start))
    }

    mutating func crash(_ nodes: NodeSet) {
        for node in nodes {
            while node.index >= valueCountsAtCrash.count { valueCountsAtCrash.append(0) }
            valueCountsAtCrash[node.index] = acceptanceTimes.count
        }
    }

    /// Starts again after a change of topology, protocol, network or rate.
    mutating func reset() {
        histogram = LatencyHistogram()
        valueCountBefore = acceptanceTimes.count
    }
}
