import Engine
import Lessons

extension ScreenLayout {
    /// The parts of the screen around the body.
    enum Frame: Hashable {
        /// The header, the outcome, the row of views, the timeline and the footer.
        case main
        /// The title and the text of a lesson's chapter.
        case lesson(LessonLayout)
    }

    /// The content of the body.
    enum Filling: Hashable {
        /// The panes of the current view.
        case view
        /// The same, with the events of the minimal failing run beside the map.
        case minimalRun
        /// The picture that a lesson's chapter asks for.
        case chapter(Chapter.View)
        /// Several clusters side by side, and no panes.
        case clusters
    }

    /// The facts about a run that decide which panes it has, and their sizes. With the size of the
    /// screen, they are the whole input of a `ScreenLayout`.
    struct Content: Hashable {
        var nodeCount: Int
        /// The pane that the user asked for, which also determines the view.
        var mainPane = PaneKind.cluster
        /// True if the spread, the tree along which a value travelled, takes the place of the map.
        var hasSpread = false
        /// True if the main pane has the whole screen.
        var isZoomed = false
        /// The rows for the `OutcomeBar` below the header; 0 if the run has no outcome.
        var outcomeRows = 0
        /// The rows that a mistake in a protocol file takes above the body.
        var failureRows = 0
        /// The rows for the reasons of the outcome.
        var verdictRows = 4
        /// True if there is advice for real nodes, the programs under test.
        var hasAdvice = false
        /// The rows for the replies of real nodes that broadcast no values; otherwise nil.
        var answerRows: Int?
        /// True if the pane of values has a row for each key instead of each node.
        var hasKeys = false
        /// The rows that the whole table of topologies needs; 0 if there is no table.
        var topologyRows = 0
        /// True if the map has the effect of the latest change beside it.
        var hasChangeSummary = false
        /// True if charts of the protocol take the place of the value sets or the histogram.
        var hasProtocolCharts = false
        /// True if the nodes keep member lists.
        var hasMembership = false
        /// True if the path to the last node has a pane.
        var hasPath = false
        /// True if nodes have uplinks, the outgoing connections in which messages queue.
        var hasUplinks = false
        /// True if the map has the pane of an uplink beside it.
        var hasUplinkBesideMap = false
        /// True if the statistics count per delivery, and not per client operation.
        var measuresDeliveries = false
        /// True if a search has given the trade-off chart something to compare, or is about to.
        var hasTradeOff = false
        var frame = Frame.main
        var filling = Filling.view
    }

    /// Creates the layout of the dashboard's current screen.
    init(_ state: DashboardState) {
        let cluster = state.run.cluster
        var content = Content(nodeCount: cluster.snapshot.scenario.nodeCount)

        // The user's choices.
        content.mainPane = state.run.views.mainPane
        content.hasTradeOff = state.paretoSearch.isSearching || state.paretoSearch.choice != nil
        content.isZoomed = state.run.views.isZoomed
        content.hasSpread = state.run.views.spread.isShown

        // The outcome of the run, and the reasons for it.
        content.outcomeRows = OutcomeBar.rows(for: state)
        content.failureRows = FailureBox(state)?.reservedRows ?? 0
        if let realNodes = cluster.realNodes {
            content.verdictRows = realNodes.counterexample == nil ? 7 : 11
        }
        content.hasAdvice = cluster.realNodes?.advice != nil

        // The panes that only some runs have.
        content.answerRows = cluster.snapshot.answers.map { ($0.counts.count + 1) / 2 }
        content.hasKeys = cluster.snapshot.answers?.haveKeys ?? false
        content.hasMembership = cluster.hasMembership
        content.hasPath = cluster.showsHopTimes
        content.measuresDeliveries = cluster.measuresDeliveries
        content.hasUplinks = cluster.hasUplinks
        content.hasUplinkBesideMap = state.run.hasUplinkBesideMap
        content.topologyRows =
            cluster.snapshot.ignoresTopology
            ? 0 : TopologiesPane.rows(for: state.run.exploration.topologies)
        content.hasChangeSummary = cluster.comparison?.change.hasSummary == true
        content.hasProtocolCharts = !cluster.snapshot.protocolState.charts.isEmpty

        switch state.run.mode {
        case .intro, .playground: break
        case .minimalRun: content.filling = .minimalRun
        case .race: content.filling = .clusters
        case .lesson(let mode):
            content.frame = .lesson(LessonLayout(state, mode.shown))
            content.filling = cluster.rivals.isEmpty ? .chapter(mode.shown.paneView) : .clusters
        }
        self.init(columns: state.columns, rows: state.rows, content)
    }
}
