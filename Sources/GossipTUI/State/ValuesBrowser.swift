import Engine

/// The user's position in the pane that shows which values each node holds, with a column for each
/// value.
struct ValuesBrowser: Hashable {
    /// The number of values by which the pane can scroll back.
    static let maxDepth = 5_000

    /// One more than the newest value in the pane; nil to show the newest values.
    var end: Int?

    /// Scrolls by `columns`, to newer values if positive, in a run with `valueCount` values.
    mutating func scroll(by columns: Int, valueCount: Int) {
        let wanted = (end ?? valueCount) + columns
        guard wanted < valueCount else {
            end = nil
            return
        }

        // At least the oldest value within reach stays in the pane.
        let oldest = max(0, valueCount - Self.maxDepth)
        let lowestEnd = min(valueCount, oldest + 1)
        end = max(wanted, lowestEnd)
    }
}
