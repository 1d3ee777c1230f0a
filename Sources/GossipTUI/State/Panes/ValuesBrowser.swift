import Drawing
import Engine

/// The user's position in the pane that shows which values each node holds, with a column for each
/// value.
///
/// Values are numbered from 0, in the order of their start. The pane shows a window of them:
///
///     0 ··· oldestInReach ··· [ the pane's columns ] end ··· valueCount
struct ValuesBrowser: Hashable {
    /// The number of the value after the pane's last column; nil to keep showing the newest values.
    var end: Int?
    /// The number of values when the user began to scroll back; nil if they have not.
    private var startCount: Int?

    /// Scrolls by `columns`, to newer values if positive, in a run with `valueCount` values.
    mutating func scroll(by columns: Int, valueCount: Int) {
        if end == nil { startCount = valueCount }

        // Under load, values come faster than one can scroll. So returning to where the scrolling
        // began is enough to show the newest values again.
        let wantedEnd = (end ?? valueCount) + columns
        guard wantedEnd < min(valueCount, startCount ?? valueCount) else {
            self = ValuesBrowser()
            return
        }

        // Scrolling back stops when the last column has the oldest value within reach.
        let oldestInReach = max(0, valueCount - ValueSets.maxDepth)
        let lowestEnd = min(valueCount, oldestInReach + 1)
        end = max(wantedEnd, lowestEnd)
    }
}
