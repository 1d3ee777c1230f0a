import Drawing
import Engine
import Text

/// The opening screen: the cluster with a caption, and no other panes.
struct IntroScreen {
    let state: DashboardState

    /// The least height at which the caption has the legend above it, and the keys below it.
    private static let minRowsForLegendAndKeys = 12
    /// The rows of the legend, the keys, and a blank line before the keys.
    private static let legendAndKeyRows = 3

    func draw(on canvas: inout Canvas) {
        let screen = canvas.bounds

        let caption = Intro.caption(for: state.run.cluster.snapshot).wrapped(
            to: max(1, canvas.columns - 4))
        let hasLegendAndKeys = canvas.rows >= Self.minRowsForLegendAndKeys
        let textRows = caption.count + (hasLegendAndKeys ? Self.legendAndKeyRows : 0)
        let firstTextRow = canvas.rows - textRows

        let pictureArea = screen.topRows(firstTextRow)
        var pane = MapView.plainMap(of: state)
        pane.focus = state.run.cluster.snapshot.recentValues.last
        pane.arrivals = state.run.cluster.details.shownValueArrivals
        pane.drawPicture(on: &canvas, in: pictureArea)

        var lines = caption.map(StyledText.metric)
        if hasLegendAndKeys {
            let legend = pane.legendWithSymbols(ofPictureIn: pictureArea, within: screen.columns)
            lines = [legend] + lines + [.empty, .faint(IntroMode.keysText)]
        }
        for (offset, line) in lines.enumerated() {
            canvas.write(line, centeredIn: screen.line(firstTextRow + offset))
        }
    }
}
