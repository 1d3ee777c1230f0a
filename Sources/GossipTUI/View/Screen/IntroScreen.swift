import Drawing
import Engine
import Text

/// The opening screen: the cluster with a caption, and no other panes.
struct IntroScreen {
    let state: DashboardState

    func draw(on canvas: inout Canvas) {
        let words = Intro.caption(for: state.run.cluster.snapshot).wrapped(
            to: max(1, canvas.columns - 4))
        // With enough room, the scale is above the words, and the keys are below them.
        let isHigh = canvas.rows >= 12
        let (screen, top) = (canvas.bounds, canvas.rows - words.count - (isHigh ? 3 : 0))
        var pane = MapView.map(of: state)
        pane.focus = state.run.cluster.snapshot.recentValues.last
        pane.arrivals = state.run.cluster.details.arrivals
        pane.drawPicture(on: &canvas, in: screen.highest(top))
        var lines = words.map(StyledText.metric)
        if isHigh {
            let legend = pane.legendWithSymbols(
                ofPictureIn: screen.highest(top), within: screen.columns)
            lines = [legend] + lines + [.empty, .faint(IntroMode.keysText)]
        }
        for (offset, line) in lines.enumerated() {
            canvas.write(line, centeredIn: screen.line(top + offset))
        }
    }
}
