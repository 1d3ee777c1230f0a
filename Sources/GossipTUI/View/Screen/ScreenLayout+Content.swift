import Drawing
import Engine
import Lessons

extension ScreenLayout {
    enum Surroundings: Hashable {
        /// The header, the outcome, the row of views, the timeline and the footer.
        case main
        /// The title and the text of a lesson's chapter.
        case lesson(LessonLayout)
    }

    enum BodyKind: Hashable {
        /// The panes of the current view.
        case view
        /// The same, and beside the map the events of the smallest run found that still fails.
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
        /// True if the tree along which a value travelled takes the place of the map.
        var showsBroadcastTree = false
        /// True if the main pane has the whole body.
        var isZoomed = false
        /// The rows for the `OutcomeBar` below the header; 0 if the screen has no such bar.
        var outcomeRows = 0
        /// The rows that a mistake in a protocol file takes above the body.
        var failureRows = 0
        /// The rows of the pane that explains the outcome, such as why a challenge was not passed.
        var verdictRows = 4
        /// True if there is advice for real nodes.
        var hasAdvice = false
        /// The rows of the pane that counts each node's replies to clients. Only a run of real
        /// nodes that broadcast no values has that pane; nil in any other run.
        var replyPaneRows: Int?
        /// True if real nodes store data under keys, such as registers. The pane of values then has
        /// a row for each key instead of each node.
        var hasKeyedData = false
        /// The rows that the whole table of topologies needs; 0 if there is no table.
        var topologyRows = 0
        /// True if the map has the effect of the latest change beside it.
        var hasChangeSummary = false
        /// The number of batch intervals in that summary; 0 if it is about something else.
        var intervalCount = 0
        /// True if that summary is the curve of the values that faults keep from nodes.
        var hasMissingCurve = false
        /// True if several values spread at once, so that the value sets are a raster.
        var hasRaster = false
        /// The glyphs of the raster, which decide how many values fit into a row.
        var glyphs = GlyphSet.braille
        /// False under load, where no value stands out until the user follows one or the run ends.
        var hasNotableValue = true
        /// True if charts of the protocol take the place of the value sets or the histogram.
        var hasProtocolCharts = false
        var hasMembership = false
        /// True if a pane explains the path by which a value reached its last node.
        var hasPathPane = false
        var hasUplinks = false
        var hasUplinkBesideMap = false
        /// True if the statistics count per delivery, and not per client operation.
        var measuresDeliveries = false
        /// True if a search for good settings is running or has a choice, so that the chart of the
        /// trade-off between latency and messages has something to show.
        var hasTradeOff = false
        var surroundings = Surroundings.main
        var bodyKind = BodyKind.view

        var broadcastsValues: Bool { replyPaneRows == nil }
    }

    /// The `verdictRows` for real nodes, without and with a counterexample: the evidence of a
    /// mistake.
    private static let verdictRowsOfRealNodes = 7
    private static let verdictRowsWithCounterexample = 11

    init(_ state: DashboardState) {
        let cluster = state.run.cluster
        var content = Content(nodeCount: cluster.snapshot.scenario.nodeCount)

        content.mainPane = state.run.views.mainPane
        let hasSearchResult = state.paretoSearch.selectedCombination != nil
        content.hasTradeOff = state.paretoSearch.isSearching || hasSearchResult
        content.glyphs = state.preferences.glyphs
        content.isZoomed = state.run.views.isZoomed
        content.showsBroadcastTree = state.run.views.spread.isShown

        content.outcomeRows = OutcomeBar.rows(for: state)
        content.failureRows = FailureBox(state)?.reservedRows ?? 0
        if let realNodes = cluster.realNodes {
            let hasCounterexample = realNodes.counterexample != nil
            content.verdictRows =
                hasCounterexample ? Self.verdictRowsWithCounterexample : Self.verdictRowsOfRealNodes
            content.hasAdvice = realNodes.advice != nil
        }

        if let answers = cluster.snapshot.answers {
            // There is a count for each node. Plan for two nodes in a row, rounding up.
            content.replyPaneRows = (answers.counts.count + 1) / 2
            content.hasKeyedData = answers.haveKeys
        }
        content.hasMembership = cluster.hasMembership
        content.hasPathPane = cluster.showsHopTimes
        content.measuresDeliveries = cluster.measuresDeliveries
        content.hasUplinks = cluster.hasUplinks
        content.hasUplinkBesideMap = state.run.hasUplinkBesideMap
        content.topologyRows =
            cluster.snapshot.ignoresTopology
            ? 0 : TopologiesPane.rows(for: state.run.exploration.topologies)
        if let comparison = cluster.comparison {
            content.hasChangeSummary = comparison.change.hasSummary
            let comparesBatches = comparison.change.kind == .batching
            content.intervalCount = comparesBatches ? 2 + comparison.earlierIntervals.count : 0
        }
        content.hasMissingCurve = cluster.showsMissingCurve
        content.hasRaster = cluster.snapshot.hasOverlappingValues
        content.hasNotableValue =
            state.run.selection.followedValue != nil || !cluster.snapshot.isUnderLoad
            || cluster.snapshot.phase == .finished
        content.hasProtocolCharts = !cluster.snapshot.protocolState.charts.isEmpty

        switch state.run.mode {
        case .intro, .playground: break
        case .minimalRun: content.bodyKind = .minimalRun
        case .race: content.bodyKind = .clusters
        case .lesson(let mode):
            let chapter = mode.chapterState
            let hasSingleCluster = cluster.rivals.isEmpty
            content.surroundings = .lesson(LessonLayout(state, chapter))
            content.bodyKind =
                hasSingleCluster ? .chapter(Self.paneView(of: chapter, in: state)) : .clusters
        }
        self.init(columns: state.columns, rows: state.rows, content)
    }

    /// Returns the view by which the panes of a chapter are placed. A histogram with a single bar
    /// compares nothing, so it gives its room to the picture of the cluster.
    private static func paneView(of chapter: ChapterState, in state: DashboardState) -> Chapter.View
    {
        let snapshot = state.run.cluster.snapshot
        let hasHistogram = chapter.paneView == .latency && snapshot.protocolState.charts.isEmpty
        guard hasHistogram else { return chapter.paneView }

        let histogram = LatencyPane(snapshot: snapshot, chosenMeasure: state.latencyMeasure)
        return histogram.isSingleBar ? .map : .latency
    }
}
