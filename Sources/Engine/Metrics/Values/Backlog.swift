/// The deliveries that have not happened yet, for some values.
///
/// A delivery is *missing* if a fault has kept the value from the node, or if the value has stopped
/// spreading. Any other is *under way*.
package struct Backlog: Hashable, Sendable {
    /// The size of a group. A value counts as missing if any of its deliveries is.
    package struct Count: Hashable, Sendable {
        package var deliveryCount = 0
        package var valueCount = 0
    }

    package private(set) var underWay = Count()
    package private(set) var missing = Count()
    /// The number of values that have a delivery under way.
    package private(set) var spreadingValueCount = 0
    /// True if a value will never reach the nodes that miss it.
    package private(set) var hasStoppedValue = false

    package init() {}

    package var hasMissing: Bool { missing.valueCount > 0 }

    mutating func add(_ entry: ValueStates.Entry, liveCount: Int, isRunOver: Bool) {
        add(
            lackingCount: liveCount - entry.holders.count, missingCount: entry.missingNodes.count,
            hasStopped: entry.state.hasStopped || isRunOver)
    }

    /// Adds a value that `lackingCount` nodes lack, of which `missingCount` miss it.
    mutating func add(lackingCount: Int, missingCount: Int, hasStopped: Bool = false) {
        underWay.deliveryCount += lackingCount - missingCount
        missing.deliveryCount += missingCount
        if missingCount > 0 { missing.valueCount += 1 } else { underWay.valueCount += 1 }

        if lackingCount > missingCount { spreadingValueCount += 1 }
        if hasStopped { hasStoppedValue = true }
    }
}
