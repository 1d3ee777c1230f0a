/// The deliveries of some values to live nodes that have not happened.
package struct Backlog: Hashable, Sendable {
    /// A number of deliveries, and of the values that are counted with them.
    package struct Count: Hashable, Sendable {
        package var deliveries = 0
        package var values = 0
    }

    /// The deliveries that no fault holds up. A value counts here if that is true of all.
    package private(set) var pending = Count()
    /// The deliveries that a fault holds up, or has held up. They will be late.
    package private(set) var heldUp = Count()
    /// The deliveries that will never happen.
    package private(set) var missing = Count()
    /// The number of values that have a pending delivery.
    package private(set) var spreadingCount = 0

    package init() {}

    /// Adds a value that `lackingCount` nodes lack, of which a fault holds up `heldUpCount`.
    mutating func add(lackingCount: Int, heldUpCount: Int, hasStopped: Bool) {
        guard !hasStopped else {
            missing.deliveries += lackingCount
            missing.values += 1
            return
        }

        pending.deliveries += lackingCount - heldUpCount
        heldUp.deliveries += heldUpCount
        if heldUpCount > 0 { heldUp.values += 1 } else { pending.values += 1 }
        if lackingCount > heldUpCount { spreadingCount += 1 }
    }
}
