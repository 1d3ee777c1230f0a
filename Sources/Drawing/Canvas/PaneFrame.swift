/// The border around a pane, with its title in the upper edge.
///
/// ```
/// ╭ cluster ── 25 nodes ─────╮   the first pane of a column
/// │                          │
/// ├ values ── the newest 60 ─┤   a later pane shares this edge with the pane above it
/// │                          │
/// ╰──────────────────────────╯
/// ```
///
/// A title consists of the pane's name and, optionally, ` ── ` and a note.
package enum PaneFrame {
    /// The columns of the upper edge that a title cannot cover: `╭` at the left, `─╮` at the right.
    fileprivate static let cornerColumns = 3
    /// The blanks before and after a title.
    private static let blankColumns = 2

    /// Returns the maximum width of a title that is shown in full.
    package static func titleColumns(in area: Rect) -> Int {
        max(0, area.columns - cornerColumns - blankColumns)
    }

    /// Returns the content area of a pane: `frame` without the border, and without one column of
    /// padding on each side.
    package static func contentArea(of frame: Rect) -> Rect { frame.inset(columns: 2, rows: 1) }
}

extension Canvas {
    /// Draws the border of a pane along the edges of `area`, and clears the inside. `isFirst` is
    /// false if the upper edge is also the lower edge of another pane.
    package mutating func drawFrame(_ area: Rect, title: String, isFirst: Bool = true) {
        drawBox(area, style: .frame)
        if !isFirst {
            self[area.column, area.row].glyph = "├"
            self[area.endColumn - 1, area.row].glyph = "┤"
        }

        let room = area.columns - PaneFrame.cornerColumns
        let heading = Self.heading(for: title, toBeCutTo: room)
        write(heading, column: area.column + 1, row: area.row, width: max(0, room))
    }

    /// Returns `title` in its styles, with a blank at each end. Writing it will cut it to `room`,
    /// usually after a whole word. The note is left out if not even its first word would remain.
    private static func heading(for title: String, toBeCutTo room: Int) -> StyledText {
        let words = title.split(separator: " ", omittingEmptySubsequences: false)
        let nameWords = words.prefix { $0 != "──" }
        let name = StyledText(" \(nameWords.joined(separator: " ")) ", .title)
        let hasNote = nameWords.count < words.count
        guard hasNote else { return name }

        let note = words.dropFirst(nameWords.count + 1).joined(separator: " ")
        let whole = name + StyledText("── ", .frame) + .label("\(note) ")
        if whole.columns <= room { return whole }

        // The shortest useful cut is ` name ── word …`.
        let firstWord = note.prefix { $0 != " " }
        let shortestCut = name.columns + "── ".count + firstWord.count + " …".count
        return shortestCut <= room ? whole : name
    }
}
