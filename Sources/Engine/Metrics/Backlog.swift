/// The deliveries that have not happened yet, for some values. A *delivery* is the arrival of one
/// value at one live node. The dashboard shows these counts with its latency histogram.
///
/// Each delivery is in one of three groups: `pending`, `heldUp` or `missing`. While a fault lasts,
/// a delayed delivery counts as pending if the value is under way in its node's part of the
/// cluster, and so can take a *detour*. The deliveries that are held up therefore match the nodes
/// that the map shows beyond the cut.
package struct Backlog: Hashable, Sendable {
    /// A number of deliveries, and of the values that are counted with them.
    package struct Count: Hashable, Sendable {
        package var deliveries = 0
        package var values = 0
    }

    /// The deliveries that are under way, perhaps on a detour. A value counts here if all of its
    /// remaining deliveries do.
    package private(set) var pending = Count()
    /// The deliveries that a fault holds up, or has held up. They will be late.
    package private(set) var heldUp = Count()
    /// The deliveries that will never happen.
    package private(set) var missing = Count()
    /// The number of pending deliveries that must go around a fault. They will be late, too.
    package private(set) var detourCount = 0
    /// The number of values that have a pending delivery without a detour.
    package private(set) var spreadingCount = 0

    package init() {}

    /// True if a delivery will be late, or will never happen.
    package var isDisturbed: Bool { heldUp.values + missing.values + detourCount > 0 }

    /// Adds a value that `lackingCount` nodes lack. A fault delays it for `delayedCount` of those
    /// nodes, which include `detourCount` nodes that it can reach by a detour.
    mutating func add(lackingCount: Int, delayedCount: Int, detourCount: Int, hasStopped: Bool) {
        guard !hasStopped else {
            missing.deliveries += lackingCount
            missing.values += 1
            return
        }

        let heldUpCount = delayedCount - detourCount
        self.detourCount += detourCount
        pending.deliveries += lackingCount - heldUpCount
        heldUp.deliveries += heldUpCount
        if heldUpCount > 0 { heldUp.values += 1 } else { pending.values += 1 }
        if lackingCount > delayedCount { spreadingCount += 1 }
    }
}
