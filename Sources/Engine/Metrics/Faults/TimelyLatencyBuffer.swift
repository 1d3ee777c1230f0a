/// The delivery latencies of the values that are still spreading, and have had no late delivery so
/// far.
///
/// The dashboard's histogram of the latencies before a fault shows only values without any late
/// delivery. Whether a value qualifies is not settled until it is complete, so `Measurements`
/// collects its latencies here in the meantime:
///
/// 1. `begin` starts an empty list, with room for a latency from each node.
/// 2. `record` adds each delivery. The first late delivery discards the list for good.
/// 3. `take` hands the list over once the value is complete.
struct TimelyLatencyBuffer: Sendable {
    /// The number of newest values whose latencies are kept. Without a limit, the latencies of a
    /// value that dies out would stay for ever, since it never completes.
    private static let keptValueCount = 4_096

    /// Entry i is the list of value i; nil before `begin`, and once it is discarded or taken.
    private var table = ValueTable<[TimeSpan]?>()

    /// The latencies of `value`; nil if it is complete, too old, or has had a late delivery.
    subscript(value: ValueID) -> [TimeSpan]? {
        value.index < table.count ? table[value.index] : nil
    }

    mutating func begin(_ value: ValueID, nodeCount: Int) {
        while table.count <= value.index { table.append(nil) }
        table.update(value.index) { latencies in
            latencies = []
            latencies?.reserveCapacity(nodeCount)
        }

        let expiredIndex = value.index - Self.keptValueCount
        if expiredIndex >= 0 { table.update(expiredIndex) { $0 = nil } }
    }

    mutating func record(_ latency: TimeSpan, of value: ValueID, isLate: Bool) {
        guard value.index < table.count else { return }
        table.update(value.index) { latencies in
            if isLate { latencies = nil } else { latencies?.append(latency) }
        }
    }

    mutating func take(_ value: ValueID) -> [TimeSpan]? {
        guard value.index < table.count else { return nil }
        return table.update(value.index) { $0.take() }
    }
}
