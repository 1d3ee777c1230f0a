/// The progress of a cluster after its latest partition.
package struct PartitionRecovery: Hashable, Sendable {
    /// The median propagation latency before the partition; nil if no value was complete.
    package let usualLatency: TimeSpan?
    /// The number of values at the end of the partition; nil while it lasts.
    package var valueCount: Int?
    /// The time at which the latest of those values became complete, if that was after the end.
    package private(set) var latestCompletion: Instant?
    /// The slowest of the values that became complete after the end, and its latency.
    package private(set) var slowestValue: ValueID?
    package private(set) var longestLatency = TimeSpan.zero

    mutating func complete(_ value: ValueID, acceptedAt: Instant, after latency: TimeSpan) {
        guard value.index < valueCount ?? 0 else { return }
        latestCompletion = max(latestCompletion ?? .zero, acceptedAt + latency)
        if latency > longestLatency { (slowestValue, longestLatency) = (value, latency) }
    }
}
