import Drawing
import Engine

/// A box on top of the panes with the `MessageDetails` of the selected message, for screens that
/// show the map but no sequence diagram.
///
/// The box must hide no node of the map, so it takes the first of these places that has room:
///
/// 1. The panes to the right of the map.
/// 2. The rows below the map's frame.
/// 3. The rows below the picture of the nodes, where the box covers the map's caption.
struct MessageBox {
    let details: MessageDetails
    let area: Rect
    /// False if there is only room for the text.
    private let hasBorder: Bool

    /// The smallest useful box, with its border.
    private static let smallest = (columns: 24, rows: 5)
    /// The most lines of text that the box asks room for.
    private static let maxLineCount = 8
    /// The rows of the border, and the columns of the border with its padding.
    private static let borderRows = 2
    private static let borderColumns = 4
    /// The fewest rows below the map's frame that count as room for the box.
    private static let minRowsBelowFrame = 8
    private static let minRowsForBorder = 6

    /// Creates the box; nil if no message is selected, if the diagram shows it, or if the map is
    /// missing or narrower than the smallest box.
    init?(
        for record: MessageRecord?, _ cluster: ClusterState, glyphs: GlyphSet,
        in layout: ScreenLayout
    ) {
        // The rows of the sequence diagram are fetched only while the diagram is open.
        let isDiagramOpen = !cluster.details.messageWindow.rows.isEmpty
        guard !isDiagramOpen, let details = MessageDetails(of: record, in: cluster, glyphs: glyphs),
            let map = layout.frame(of: .cluster), map.columns >= Self.smallest.columns
        else { return nil }
        self.details = details

        if let beside = Self.area(for: details, beside: map, in: layout) {
            area = beside
            hasBorder = true
        } else {
            let room = Self.room(below: map, in: layout)
            hasBorder = room.rows >= Self.minRowsForBorder
            let lines = details.lines(
                columns: room.columns - Self.borderColumns, rows: Self.maxLineCount)
            area = room.topRows(lines.count + (hasBorder ? Self.borderRows : 0))
        }
    }

    /// Returns the area of the first pane beside the map that has room for `details`, or else of
    /// all those panes; nil if even that is too small. The box covers whole panes, because a pane
    /// that is half covered would be unreadable.
    private static func area(for details: MessageDetails, beside map: Rect, in layout: ScreenLayout)
        -> Rect?
    {
        let frames = layout.slots.map(\.frame).filter { $0.column == map.endColumn }
        guard let top = frames.first, let bottom = frames.last, top.columns >= smallest.columns
        else { return nil }
        var wholeColumn = top
        wholeColumn.rows = bottom.endRow - top.row

        let lines = details.lines(columns: wholeColumn.columns - borderColumns, rows: maxLineCount)
        let neededRows = lines.count + borderRows

        // The lower edge of a frame stays uncovered, since it may belong to the next pane as well.
        func withoutLowerEdge(_ frame: Rect) -> Rect { frame.topRows(frame.rows - 1) }
        if let pane = frames.map(withoutLowerEdge).first(where: { $0.rows >= neededRows }) {
            return pane
        }

        // The whole column will do even if it holds only a part of the text, in a smallest box.
        let column = withoutLowerEdge(wholeColumn)
        return column.rows >= min(neededRows, smallest.rows) ? column : nil
    }

    /// Returns the rows from the map's frame down to the footer. If those are too few, the room
    /// starts higher, right below the picture of the nodes.
    private static func room(below map: Rect, in layout: ScreenLayout) -> Rect {
        let endRow = layout.footerRow ?? layout.rows
        let hasRoomBelowFrame = endRow - map.endRow >= minRowsBelowFrame
        let row =
            hasRoomBelowFrame ? map.endRow : ClusterPane.pictureArea(in: map.insideBorder).endRow
        return Rect(column: map.column, row: row, columns: map.columns, rows: max(0, endRow - row))
    }

    func draw(on canvas: inout Canvas) {
        canvas.fill(area, with: .blank)
        if hasBorder { canvas.drawBox(area, style: .title) }
        let inside =
            hasBorder
            ? PaneFrame.contentArea(of: area) : area.inset(columns: Self.borderColumns / 2)
        canvas.write(details.lines(columns: inside.columns, rows: inside.rows), in: inside)
    }
}
