/// Computes the time from the acceptance of a value until its delivery, for each other node that it
/// reaches. `Measurements` puts the results into the histograms of its periods.
///
/// Only the first delivery to a node counts, so a value that it recovers after a crash does not.
struct DeliveryLatencies: Sendable {
    /// Entry i is the time at which value i was accepted; nil before.
    private var acceptanceTimes = ValueTable<Instant?>()
    /// The number of deliveries to nodes that were down when the value was accepted.
    private(set) var catchUpCount = 0
    /// Entry i holds the values that node i has lost in crashes; nodes beyond the end have never
    /// crashed.
    private var forgotten: [ValueSet] = []

    /// Records that `node` learned `value`, and returns the latency; nil if that was no delivery.
    /// The first node to learn a value has accepted it.
    mutating func learn(_ value: ValueID, at node: NodeID, instant: Instant, _ faults: FaultLog)
        -> TimeSpan?
    {
        while value.index >= acceptanceTimes.count { acceptanceTimes.append(nil) }
        guard let start = acceptanceTimes[value.index] else {
            acceptanceTimes.update(value.index) { $0 = instant }
            return nil
        }

        let mayHaveCrashed = node.index < forgotten.count
        if mayHaveCrashed {
            if forgotten[node.index].contains(value) { return nil }
            if faults.isDown(node, at: start) { catchUpCount += 1 }
        }
        return latency(of: value, at: instant)
    }

    /// Returns the latency of an accepted value that arrives at `instant`.
    func latency(of value: ValueID, at instant: Instant) -> TimeSpan {
        max(.zero, instant - (acceptanceTimes[value.index] ?? instant))
    }

    /// Records that `node` crashed while it held `values`.
    mutating func crash(_ node: NodeID, holding values: ValueSet) {
        while node.index >= forgotten.count { forgotten.append(ValueSet()) }
        for value in values.subtracting(forgotten[node.index]) {
            _ = forgotten[node.index].insert(value)
        }
    }
}
