import Engine
import Text

/// The value sets in the nodes of a small cluster.
///
/// ```
/// ╭ n3 ─────╮
/// │ {0-4 7} │
/// ╰─────────╯
/// ```
extension ClusterPicture {
    /// Draws a node's values in the row below its name.
    mutating func drawValueSet(of node: NodeID, in area: Rect, style: Style) {
        let values = snapshot.recentValues
        let firstRecent = values.first?.value.index ?? 0
        let older = (pane.heldRanges ?? []).filter {
            $0.values.lowerBound < firstRecent && $0.holders.contains(node)
        }
        let recent = values.filter { $0.holders.contains(node) }.map(\.value.index).sorted()
        let text = Self.setText(
            older.map { $0.values.clamped(to: 0...firstRecent - 1) } + recent.map { $0...$0 },
            hasOlder: pane.heldRanges == nil && values.count < snapshot.valueCount
                && firstRecent > 0,
            within: area.columns - (area.rows > 2 ? 2 : 0))
        canvas.write(
            text, column: area.column + (area.columns - text.columns) / 2, row: area.row + 1,
            style: style)
    }

    /// Returns ascending ranges as text: `{0-4 7}`. An ellipsis replaces the oldest values if
    /// they do not fit, or if there are older values that the snapshot does not list.
    static func setText(_ values: [ClosedRange<Int>], hasOlder: Bool, within columns: Int) -> String
    {
        var ranges: [ClosedRange<Int>] = []
        for value in values {
            if let last = ranges.last, last.upperBound + 1 == value.lowerBound {
                ranges[ranges.count - 1] = last.lowerBound...value.upperBound
            } else {
                ranges.append(value)
            }
        }
        let words = ranges.suffix(columns).map {
            $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)-\($0.upperBound)"
        }
        for first in 0..<max(1, words.count) {
            let start = hasOlder || first > 0 ? "{…" : "{"
            let text = start + words[first...].joined(separator: " ") + "}"
            if text.columns <= columns { return text }
        }
        let newest = values.last.map { "{…\($0.upperBound)}" } ?? "{…}"
        return newest.columns <= columns ? newest : "{…}"
    }
}
