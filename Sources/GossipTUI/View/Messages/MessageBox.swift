import Drawing
import Engine

/// The selected message on the map, in a box that hides no node: over the panes beside the map,
/// or else below the picture.
struct MessageBox {
    let details: MessageDetails
    let area: Rect
    /// False if there is only room for the text.
    private let hasBorder: Bool

    /// The smallest useful box.
    private static let smallest = (columns: 24, rows: 5)
    /// The number of lines that the box has room for, if the screen allows.
    private static let lineCount = 8

    /// Creates the box; nil if no message is selected, if the diagram shows it, or if there is no
    /// room.
    init?(
        for record: MessageRecord?, _ cluster: ClusterState, glyphs: GlyphSet,
        in layout: ScreenLayout
    ) {
        guard let details = MessageDetails(of: record, in: cluster, glyphs: glyphs),
            cluster.details.messageWindow.rows.isEmpty,
            let map = layout.frame(of: .cluster), map.columns >= Self.smallest.columns
        else { return nil }
        self.details = details
        if let beside = Self.area(for: details, beside: map, in: layout) {
            (area, hasBorder) = (beside, true)
            return
        }
        let end = layout.footerRow ?? layout.rows
        let below = { (row: Int) in
            Rect(column: map.column, row: row, columns: map.columns, rows: max(0, end - row))
        }
        let free = below(ClusterPane.pictureArea(in: map.inner).endRow)
        hasBorder = free.rows >= Self.smallest.rows + 1
        // The caption stays visible if the box has room below the map's frame.
        let room = below(map.endRow).rows >= Self.lineCount ? below(map.endRow) : free
        let lines = details.lines(columns: room.columns - 4, rows: Self.lineCount)
        area = room.highest(lines.count + (hasBorder ? 2 : 0))
    }

    /// Returns the area of the first pane beside the map that has room for `details`, or else of
    /// all those panes; nil if it is too small. A pane that was half covered would be unreadable.
    private static func area(for details: MessageDetails, beside map: Rect, in layout: ScreenLayout)
        -> Rect?
    {
        let frames = layout.slots.map(\.frame).filter { $0.column == map.endColumn }
        guard var all = frames.first, let last = frames.last, all.columns >= smallest.columns
        else { return nil }
        all.rows = last.endRow - all.row
        // The lower edge belongs to the next pane as well.
        let areas = (frames + [all]).map { $0.highest($0.rows - 1) }
        let rows = details.lines(columns: all.columns - 4, rows: lineCount).count + 2
        return areas.first { $0.rows >= rows } ?? areas.last { $0.rows >= smallest.rows }
    }

    func draw(on canvas: inout Canvas) {
        canvas.fill(area, with: .blank)
        if hasBorder { canvas.drawBox(area, style: .title) }
        let inside = hasBorder ? PaneFrame.inside(of: area) : area.inset(columns: 2)
        canvas.write(details.lines(columns: inside.columns, rows: inside.rows), in: inside)
    }
}
