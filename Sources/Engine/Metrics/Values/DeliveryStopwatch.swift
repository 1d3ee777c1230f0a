/// Computes the latency of each delivery, from the acceptance of its value.
///
/// Only the first arrival at a node is a delivery. If the node loses the value in a crash and then
/// learns it again, the second arrival does not count.
struct DeliveryStopwatch: Sendable {
    /// Entry i is the time at which value i was accepted; nil before.
    private var acceptanceTimes = ValueTable<Instant?>()
    /// The number of deliveries to nodes that were down when the value was accepted.
    private(set) var catchUpDeliveryCount = 0
    /// Entry i holds the values that node i has lost in crashes. The array reaches only as far as
    /// the highest node that has crashed.
    private var lostValues: [ValueSet] = []

    /// Records that `node` learned `value`, and returns the latency. Returns nil if this is no
    /// delivery, because the node is the first to learn the value, or has held it before a crash.
    mutating func learn(_ value: ValueID, at node: NodeID, instant: Instant, _ faults: FaultLog)
        -> TimeSpan?
    {
        while value.index >= acceptanceTimes.count { acceptanceTimes.append(nil) }
        guard let acceptedAt = acceptanceTimes[value.index] else {
            acceptanceTimes.update(value.index) { $0 = instant }
            return nil
        }

        // Only a node that has crashed can have held the value before, or have been down.
        let mayHaveCrashed = node.index < lostValues.count
        if mayHaveCrashed {
            if lostValues[node.index].contains(value) { return nil }
            if faults.isDown(node, at: acceptedAt) { catchUpDeliveryCount += 1 }
        }
        return latency(of: value, at: instant)
    }

    /// Returns the latency of a value that arrives at `instant`; zero if the value had not been
    /// accepted by then.
    func latency(of value: ValueID, at instant: Instant) -> TimeSpan {
        max(.zero, instant - (acceptanceTimes[value.index] ?? instant))
    }

    mutating func crash(_ node: NodeID, holding values: ValueSet) {
        while node.index >= lostValues.count { lostValues.append(ValueSet()) }
        for value in values.subtracting(lostValues[node.index]) {
            _ = lostValues[node.index].insert(value)
        }
    }
}
