/// The deliveries that have not happened yet, for some values. A *delivery* is the arrival of one
/// value at one live node. The dashboard shows these counts with its latency histogram.
///
/// Each delivery is in one of three groups:
///
///     pending   no fault delays it, or the value can take a *detour* around the fault
///     blocked   a fault delays it, and there is no detour
///     missing   the value has stopped spreading for good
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
    /// The number of pending deliveries that are on a detour. They will be late, too.
    package private(set) var detourCount = 0
    /// The number of values that have a pending delivery without a detour.
    package private(set) var spreadingValueCount = 0

    package init() {}

    /// True if a delivery will be late, or will never happen.
    package var expectsLateOrMissing: Bool {
        blocked.valueCount + missing.valueCount + detourCount > 0
    }

    /// Adds the outstanding deliveries of one value.
    ///
    /// - Parameters:
    ///   - lackingCount: The number of nodes that lack the value.
    ///   - delayedCount: The number of those nodes for which a fault delays it.
    ///   - detouredCount: The number of the delayed nodes that it can reach by a detour.
    ///   - hasStopped: True if the value will reach none of the nodes that lack it.
    mutating func add(
        lackingCount: Int, delayedCount: Int, detourCount detouredCount: Int, hasStopped: Bool
    ) {
        if hasStopped {
            missing.deliveryCount += lackingCount
            missing.valueCount += 1
            return
        }

        // Of 10 lacking nodes, let 4 be delayed, 1 of them on a detour. Then 3 deliveries are
        // blocked, and 7 are pending: the 6 that are not delayed, and the detour.
        let blockedCount = delayedCount - detouredCount
        detourCount += detouredCount
        pending.deliveryCount += lackingCount - blockedCount
        blocked.deliveryCount += blockedCount
        if blockedCount > 0 { blocked.valueCount += 1 } else { pending.valueCount += 1 }

        let undelayedCount = lackingCount - delayedCount
        if undelayedCount > 0 { spreadingValueCount += 1 }
    }
}
