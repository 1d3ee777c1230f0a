import Engine

/// The user's position in the pane of value sets.
struct ValuesBrowser: Hashable {
    /// The number of values by which the pane can scroll back.
    static let maxDepth = 5_000

    /// One more than the newest value in the pane; nil to show the newest values.
    var end: Int?

    /// Scrolls by `columns`, to newer values if positive, in a run with `valueCount` values.
    mutating func scroll(by columns: Int, valueCount: Int) {
        let wanted = (end ?? valueCount) + columns
        let oldest = max(0, valueCount - Self.maxDepth)
        end = wanted >= valueCount ? nil : max(wanted, min(valueCount, oldest + 1))
    }
}
