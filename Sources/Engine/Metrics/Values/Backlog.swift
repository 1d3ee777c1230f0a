/// The deliveries that have not happened yet, for some values. A *delivery* is the arrival of one
/// value at one live node. The dashboard shows these counts with its latency histogram.
///
/// Each delivery is in one of three groups. A delivery that a fault delays is on a *detour* if the
/// value is under way, and can still reach the node while the fault lasts.
///
///     the value has stopped for good        ->  missing
///     delayed by a fault, without a detour  ->  blocked
///     delayed by a fault, on a detour       ->  pending, and in `detourCount`
///     not delayed                           ->  pending
package struct Backlog: Hashable, Sendable {
    /// The size of a group. A value counts in only one group: in `missing` if it has stopped, in
    /// `blocked` if any of its deliveries is blocked, and otherwise in `pending`.
    package struct Count: Hashable, Sendable {
        package var deliveryCount = 0
        package var valueCount = 0
    }

    /// The deliveries that are under way, perhaps on a detour.
    package private(set) var pending = Count()
    /// The deliveries that a fault blocks, or has blocked. They will be late.
    package private(set) var blocked = Count()
    /// The deliveries that will never happen.
    package private(set) var missing = Count()
    /// The number of pending deliveries that must go around a fault. They will be late, too.
    package private(set) var detourCount = 0
    /// The number of values that have a pending delivery without a detour.
    package private(set) var spreadingValueCount = 0

    package init() {}

    /// True if a delivery will be late, or will never happen.
    package var expectsLateOrMissing: Bool {
        blocked.valueCount + missing.valueCount + detourCount > 0
    }

    /// Adds a value that `lackingCount` nodes lack. A fault delays it for `delayedCount` of those
    /// nodes, which include `detourCount` nodes that it can reach by a detour. If the value
    /// `hasStopped`, it will reach none of the nodes that lack it.
    mutating func add(lackingCount: Int, delayedCount: Int, detourCount: Int, hasStopped: Bool) {
        if hasStopped {
            missing.deliveryCount += lackingCount
            missing.valueCount += 1
            return
        }

        // Of 10 lacking nodes, let 4 be delayed, 1 of them on a detour. Then 3 deliveries are
        // blocked, and 7 are pending: the 6 that are not delayed, and the detour.
        let blockedCount = delayedCount - detourCount
        self.detourCount += detourCount
        pending.deliveryCount += lackingCount - blockedCount
        blocked.deliveryCount += blockedCount
        if blockedCount > 0 { blocked.valueCount += 1 } else { pending.valueCount += 1 }

        let undelayedCount = lackingCount - delayedCount
        if undelayedCount > 0 { spreadingValueCount += 1 }
    }
}
