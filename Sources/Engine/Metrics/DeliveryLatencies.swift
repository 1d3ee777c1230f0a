/// The time from the acceptance of a value until its delivery, for each other node that it reaches.
///
/// A node that recovers its values after a crash adds no samples for them.
struct DeliveryLatencies: Sendable {
    /// The deliveries of the values accepted since the last change, like `RunFigures`.
    private(set) var sinceChange = LatencyHistogram()
    /// The deliveries of all earlier values.
    private var earlier = LatencyHistogram()
    /// Entry i is the time at which value i was accepted; nil before.
    private var acceptanceTimes = ValueTable<Instant?>()
    /// The number of values before the last change.
    private var valueCountBefore = 0
    /// Entry i is the number of values before the latest crash of node i; nodes beyond the end
    /// have never crashed.
    private var valueCountsAtCrash: [Int] = []

    /// The deliveries of the whole run.
    var all: LatencyHistogram { earlier.adding(sinceChange) }

    /// Records that `node` learned `value`. The first node to learn a value has accepted it.
    mutating func learn(_ value: ValueID, at node: NodeID, instant: Instant) {
        while value.index >= acceptanceTimes.count { acceptanceTimes.append(nil) }
        guard acceptanceTimes[value.index] != nil else {
            return acceptanceTimes.update(value.index) { $0 = instant }
        }
        let isRecovered =
            node.index < valueCountsAtCrash.count && value.index < valueCountsAtCrash[node.index]
        if !isRecovered { record(1, of: value, at: instant) }
    }

    /// Records that `count` nodes that have never crashed learned an accepted value.
    mutating func record(_ count: Int, of value: ValueID, at instant: Instant) {
        let latency = max(.zero, instant - (acceptanceTimes[value.index] ?? instant))
        if value.index < valueCountBefore {
            earlier.record(latency, count: count)
        } else {
            sinceChange.record(latency, count: count)
        }
    }

    mutating func crash(_ nodes: NodeSet) {
        for node in nodes {
            while node.index >= valueCountsAtCrash.count { valueCountsAtCrash.append(0) }
            valueCountsAtCrash[node.index] = acceptanceTimes.count
        }
    }

    /// Starts again after a change of topology, protocol, network or rate.
    mutating func reset() {
        (earlier, sinceChange) = (all, LatencyHistogram())
        valueCountBefore = acceptanceTimes.count
    }
}
