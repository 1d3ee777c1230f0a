import Engine
import Text

/// One line of text that a picture shows in place of lines from a node: `→n6` for a link to n6, or
/// `↺` for a self-loop. `LinkPlan` decides which links get labels, and `LabelPlacement` where.
struct LinkLabel: Sendable {
    let source: NodeID
    let destinations: [NodeID]
    let text: String
    let area: Rect

    /// The number of rows to keep free for labels below a leaf of the heap topology: one for each
    /// of the two nodes that a leaf sends to.
    static let rows = 2

    var isLoop: Bool { text == "↺" }

    /// True if the text has a `→`. A lone `↺` has none, nor has the narrowest form, such as `6`.
    var hasArrow: Bool { text.unicodeScalars.contains("→") }

    /// True for a label at its node that has an arrow and one target, such as `→n6`. A label that
    /// is listed at the picture's edge starts with its source instead: `n14 → n6`.
    var isSingleArrow: Bool { text.hasPrefix("→") && destinations.count == 1 }

    /// True if the text ends in the sign of a self-loop, as `↺` and `→6↺` do.
    var endsInLoop: Bool { text.hasSuffix("↺") }

    /// The cell of the arrow, or else the first cell. Messages and faults are marked there.
    var markCell: Point {
        guard hasArrow else { return Point(column: area.column, row: area.row) }
        let textBeforeArrow = String(text.unicodeScalars.prefix { $0 != "→" })
        return Point(column: area.column + textBeforeArrow.displayWidth, row: area.row)
    }
}
