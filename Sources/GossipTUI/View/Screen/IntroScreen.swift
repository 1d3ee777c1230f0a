import Drawing
import Engine
import Text

/// The opening screen: the cluster with a caption, and no other panes.
struct IntroScreen {
    let state: DashboardState

    func draw(on canvas: inout Canvas) {
        let screen = canvas.bounds
        let caption = Intro.caption(for: state.run.cluster.snapshot).wrapped(
            to: max(1, canvas.columns - 4))
        // With enough room, there are three more lines: the legend above the caption, and a blank
        // line and the keys below it.
        let hasLegendAndKeys = canvas.rows >= 12
        let textRow = canvas.rows - caption.count - (hasLegendAndKeys ? 3 : 0)
        let pictureArea = screen.highest(textRow)

        var pane = MapView.map(of: state)
        pane.focus = state.run.cluster.snapshot.recentValues.last
        pane.arrivals = state.run.cluster.details.arrivals
        pane.drawPicture(on: &canvas, in: pictureArea)

        var lines = caption.map(StyledText.metric)
        if hasLegendAndKeys {
            let legend = pane.legendWithSymbols(ofPictureIn: pictureArea, within: screen.columns)
            lines = [legend] + lines + [.empty, .faint(IntroMode.keysText)]
        }
        for (offset, line) in lines.enumerated() {
            canvas.write(line, centeredIn: screen.line(textRow + offset))
        }
    }
}
