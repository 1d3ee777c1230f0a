/// The latencies so far of each incomplete value that has had no late delivery. A value is
/// incomplete while a live node lacks it, and `DeliveryLog` decides which deliveries are late.
///
/// The dashboard's histogram of the time before a cut shows only values that met no fault. If a
/// fault catches a value midway, its earlier deliveries must leave that histogram. `Measurements`
/// therefore keeps them here, and takes them out once the value is complete. That takes one
/// allocation for each value, and none for a delivery.
struct UndisturbedLatencies: Sendable {
    /// The number of newest values whose latencies are kept. Without a limit, the latencies of a
    /// value that dies out would stay for ever, since it never completes.
    private static let keptValueCount = 4_096

    private var table = ValueTable<[TimeSpan]?>()

    /// The latencies of `value`; nil if it is complete, too old, or has had a late delivery.
    subscript(value: ValueID) -> [TimeSpan]? {
        value.index < table.count ? table[value.index] : nil
    }

    /// Makes room for the deliveries of a new value in a cluster of `nodeCount` nodes.
    mutating func begin(_ value: ValueID, nodeCount: Int) {
        while table.count <= value.index { table.append(nil) }
        table.update(value.index) { latencies in
            latencies = []
            latencies?.reserveCapacity(nodeCount)
        }
        if value.index >= Self.keptValueCount {
            _ = take(ValueID(value.index - Self.keptValueCount))
        }
    }

    /// Keeps the latency of a delivery or, if that `isLate`, forgets all latencies of the value.
    mutating func record(_ latency: TimeSpan, of value: ValueID, isLate: Bool) {
        guard value.index < table.count else { return }
        table.update(value.index) { latencies in
            if isLate { latencies = nil } else { latencies?.append(latency) }
        }
    }

    /// Removes and returns the latencies of `value`.
    mutating func take(_ value: ValueID) -> [TimeSpan]? {
        guard value.index < table.count else { return nil }
        return table.update(value.index) { $0.take() }
    }
}
