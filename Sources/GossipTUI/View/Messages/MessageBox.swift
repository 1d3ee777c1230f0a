import Drawing
import Engine

/// The selected message on the map, in a box at the lower or upper edge of the picture.
struct MessageBox {
    let details: MessageDetails
    let area: Rect

    /// Creates the box for the `picture`, away from the message; nil if none is selected, if the
    /// diagram shows it, or if there is no room.
    init?(_ state: DashboardState, in picture: Rect) {
        guard let details = MessageDetails(state), state.details.messageWindow.rows.isEmpty,
            picture.rows >= 6, picture.columns >= 20
        else { return nil }
        let lines = details.lines(columns: picture.columns - 4, rows: picture.rows >= 14 ? 5 : 4)
        let layout = ClusterLayout(state.snapshot, columns: picture.columns, rows: picture.rows)
        let rows = [details.record.source, details.record.destination]
            .filter { layout.positions.indices.contains($0.index) }
            .map { layout.positions[$0.index].row }
        let isLow = rows.reduce(0, +) * 2 > rows.count * picture.rows
        self.details = details
        area = isLow ? picture.highest(lines.count + 2) : picture.lowest(lines.count + 2)
    }

    func draw(on canvas: inout Canvas) {
        canvas.drawBox(area, style: .frame)
        let inside = PaneFrame.inside(of: area)
        canvas.write(details.lines(columns: inside.columns, rows: inside.rows), in: inside)
    }
}
