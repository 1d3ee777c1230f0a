/// The time from the acceptance of a value until its delivery, for each other node that it reaches.
///
/// Only the first delivery to a node counts, so a value that it recovers after a crash does not.
struct DeliveryLatencies: Sendable {
    /// The deliveries since the last change, like `RunFigures`.
    private(set) var sinceChange = LatencyHistogram()
    /// The deliveries before it.
    private var earlier = LatencyHistogram()
    /// Entry i is the time at which value i was accepted; nil before.
    private var acceptanceTimes = ValueTable<Instant?>()
    /// The number of deliveries to nodes that were down when the value was accepted.
    private var catchUpCount = 0
    /// Entry i holds the values that node i has lost in crashes; nodes beyond the end have never
    /// crashed.
    private var forgotten: [ValueSet] = []

    /// The number of deliveries to nodes that were up when the value was accepted.
    var dueCount: Int { earlier.count + sinceChange.count - catchUpCount }

    /// The deliveries of the whole run.
    var all: LatencyHistogram { earlier.adding(sinceChange) }

    /// Records that `node` learned `value`. The first node to learn a value has accepted it.
    mutating func learn(_ value: ValueID, at node: NodeID, instant: Instant, _ faults: FaultLog) {
        while value.index >= acceptanceTimes.count { acceptanceTimes.append(nil) }
        guard let start = acceptanceTimes[value.index] else {
            return acceptanceTimes.update(value.index) { $0 = instant }
        }
        if node.index < forgotten.count {
            if forgotten[node.index].contains(value) { return }
            if faults.isDown(node, at: start) { catchUpCount += 1 }
        }
        record(1, of: value, at: instant)
    }

    /// Records that `count` nodes that have never crashed learned an accepted value.
    mutating func record(_ count: Int, of value: ValueID, at instant: Instant) {
        let latency = max(.zero, instant - (acceptanceTimes[value.index] ?? instant))
        sinceChange.record(latency, count: count)
    }

    /// Records that `node` crashed while it held `values`.
    mutating func crash(_ node: NodeID, holding values: ValueSet) {
        while node.index >= forgotten.count { forgotten.append(ValueSet()) }
        for value in values.subtracting(forgotten[node.index]) {
            _ = forgotten[node.index].insert(value)
        }
    }

    /// Starts again after a change of topology, protocol, network or rate.
    mutating func reset() {
        (earlier, sinceChange) = (all, LatencyHistogram())
    }
}
