import Drawing
import Engine
import Text

/// The partial redraw with which `ScreenPainter` moves the messages between two full redraws. It
/// draws the pictures of the clusters again, over the canvas of the previous frame.
extension Screen {
    /// Redraws only the clusters. Returns false if the whole screen must be redrawn instead.
    func redrawClusters(on canvas: inout Canvas) -> Bool {
        let hasSameSize = canvas.columns == state.columns && canvas.rows == state.rows
        guard hasSameSize, !mayCoverPicture else { return false }

        let layout = ScreenLayout(state)
        switch state.run.mode {
        case .intro, .lesson: return false
        case .race(let mode):
            return RaceScreen(state: state, race: mode.race).redrawClusters(
                on: &canvas, in: layout.body)
        case .playground, .minimalRun: break
        }

        guard let frame = layout.frame(of: .cluster) else { return false }
        let area = ClusterPane.pictureArea(in: frame.insideBorder)
        // The spread, the tree along which a value travelled, may take the place of the map.
        if let spread = MapView.spreadPanes(of: state).first {
            spread.drawPicture(on: &canvas, in: area)
        } else {
            // The map needs a layout only for its caption, which is not redrawn.
            MapView.mainMap(of: state, in: nil).drawPicture(on: &canvas, in: area)
        }
        return true
    }

    /// True if a box, a popup or a long notice may lie over the picture, where a partial redraw
    /// would paint over it.
    private var mayCoverPicture: Bool {
        // A notice that wraps grows upwards from the row above the footer.
        let hasLongNotice = (state.notice.text?.displayWidth ?? 0) >= state.columns
        let hasMessageBox = state.run.selectedMessage != nil
        // A failed run has a box too, but then time stands still, and no message moves.
        let hasBoxForRejectedSave = state.run.cluster.fileStatus.rejectedSave != nil
        return hasMessageBox || hasBoxForRejectedSave || state.input.popup.isOpen || hasLongNotice
    }
}
