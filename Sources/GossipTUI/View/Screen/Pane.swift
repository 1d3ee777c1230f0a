import Drawing
import Engine
import Text

/// A part of the screen with a title.
protocol Pane {
    /// The name and, after ` ── `, a description.
    var title: String { get }
    /// Returns the title, shortened to `columns` if possible.
    func title(within columns: Int) -> String
    /// Returns a summary in at most `columns`, for screens with only one line for the pane.
    func summary(within columns: Int) -> StyledText
    /// Draws the content inside the frame.
    func draw(on canvas: inout Canvas, in area: Rect)
}

extension Pane {
    func title(within columns: Int) -> String { title }
}

extension ClusterPane: Pane {
    /// Creates the picture of the value in focus.
    /// Sides from 1 are the rivals in a race.
    init(_ state: DashboardState, side: Int = 0) {
        let cluster = side == 0 ? state.run.cluster.snapshot : state.run.cluster.rivals[side - 1]
        self.init(
            snapshot: cluster, glyphs: state.glyphs, focus: state.run.shownValue.spread(in: cluster)
        )
        snapshot.outdatedNodes = NodeSet()
        arrivalMap = state.run.shownValue.arrivalMaps[side]
        scale = state.arrivalScale
        arrivalMap?.namesTimes = !state.run.mode.traits.withholdsAnswer
        if cluster.blockedLinks.isEmpty {
            crossing = state.run.cluster.details.crossing(inCluster: side)
        }
        if side == 0 { heldRanges = state.run.cluster.details.heldRanges }
        if state.run.cluster.realNodes != nil {
            let given = cluster.scenario.overlay.neighbors(nodeCount: cluster.scenario.nodeCount)
            hasObservedLinks = cluster.neighbors != given
        }
    }

    func summary(within columns: Int) -> StyledText { .label(summary.shortened(to: columns)) }
}
