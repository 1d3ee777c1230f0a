/// The border around a pane, with its title in the upper edge.
///
/// ```
/// ╭ cluster ── 25 nodes ─────╮      isFirst
/// │                          │
/// ├ values ── the newest 60 ─┤      not isFirst: the upper edge is the lower one of the pane above
/// │                          │
/// ╰──────────────────────────╯
/// ```
package enum PaneFrame {
    /// The maximum length of a full title.
    package static func titleColumns(in area: Rect) -> Int { max(0, area.columns - 5) }

    /// Returns the content area of a pane, with one column of padding on each side. The cluster
    /// pane uses no padding.
    package static func inside(of frame: Rect) -> Rect { frame.inset(columns: 2, rows: 1) }
}

extension Canvas {
    /// Draws the border of a pane along the edges of `area`, and clears the inside. `title` is its
    /// name and, after ` ── `, a note.
    package mutating func drawFrame(_ area: Rect, title: String, isFirst: Bool = true) {
        drawBox(area, style: .frame)
        if !isFirst {
            self[area.column, area.row].glyph = "├"
            self[area.endColumn - 1, area.row].glyph = "┤"
        }

        let words = title.split(separator: " ", omittingEmptySubsequences: false)
        let name = words.prefix { $0 != "──" }
        var heading = StyledText(" \(name.joined(separator: " ")) ", .title)
        if name.count < words.count {
            let note = words.dropFirst(name.count + 1).joined(separator: " ")
            let whole = heading + StyledText("── ", .frame) + .label("\(note) ")
            // A note of which not even the first word fits is left out.
            // The 5 columns are for `── ` before the word, and a blank and an ellipsis after it.
            let firstWord = note.prefix { $0 != " " }
            let leastColumns = heading.columns + 5 + firstWord.count
            if min(leastColumns, whole.columns) <= area.columns - 3 { heading = whole }
        }
        write(heading, column: area.column + 1, row: area.row, width: max(0, area.columns - 3))
    }
}
