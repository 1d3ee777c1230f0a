import Drawing
import Engine

/// Creates the pictures of the clusters from the dashboard's state. Races and lessons show them
/// too.
///
/// A *map* (`ClusterPane`) has the nodes, links and messages. A `SpreadPane` can take its place,
/// and draws the nodes as a tree, hop by hop. Both are about one value, the `ShownValue`. Every map
/// gets two things about that value:
///
///     focus        its progress: the nodes that hold it now
///     arrivalMap   a colour for each node, by the time at which it got the value
///
/// The `mainMap`, that of the map view, gets two more:
///
///     arrivals     its log: which node got it when, and from whom
///     followed     the links over which it travelled
extension MapView {
    /// Returns a cluster's plain map. It has neither the selection nor the marks for faults, which
    /// only `mainMap` shows. Side 0 is the first cluster, and the sides from 1 are its rivals in a
    /// race or a lesson.
    static func plainMap(of state: DashboardState, side: Int = 0) -> ClusterPane {
        var pane = basicMap(of: state, side: side)
        // `outdatedNodes` are the nodes that lack a value which has stopped spreading, is blocked,
        // or waits for a repair. A map would mark those nodes, but this plain map should not.
        pane.snapshot.outdatedNodes = NodeSet()
        return pane
    }

    /// Returns the part that `map` and `mainMap` have in common.
    private static func basicMap(of state: DashboardState, side: Int) -> ClusterPane {
        let cluster = state.run.cluster
        let shown = state.run.shownValue
        let snapshot = side == 0 ? cluster.snapshot : cluster.rivals[side - 1]

        // `spread(in:)` returns the nodes that hold the value. It is unrelated to `SpreadPane`.
        let progressOfValue = shown.spread(in: snapshot)
        var pane = ClusterPane(snapshot: snapshot, glyphs: state.glyphs, focus: progressOfValue)
        pane.isSideBySide = !cluster.rivals.isEmpty

        // The nodes are coloured by the time at which the value arrived.
        pane.arrivalDisplay = state.arrivalScale
        pane.arrivalMap = shown.arrivalMaps[side]
        // The times would give away the answer to a lesson's open question.
        pane.arrivalMap?.showsTimesInLegend = !state.run.mode.traits.withholdsAnswer

        // In a large tree, the last few hops reach nearly all nodes, and ranges of time would merge
        // them into one colour. So it is coloured by hop. But rivals keep their common scale of
        // time, and a `SpreadPane` already shows the hops by position.
        let colorsByHop = snapshot.isLargeTree && !pane.isSideBySide && !state.run.views.showsSpread
        if colorsByHop, let arrivals = shown.arrivalsByCluster[side] {
            pane.arrivalMap?.colorByHop(arrivals, in: snapshot)
        }

        // A message that arrives within one frame of the screen may never be seen in flight. The
        // map draws a trail along its link instead. `frameTime` is the simulated time of a frame.
        let frameTime = state.run.clock.pictureSpeed.trailTimes.frameDuration
        pane.hasFastLinks = snapshot.scenario.network.meanLatencies.upperBound < frameTime
        pane.trails = cluster.details.trails(inCluster: side)

        // Once no link is cut any more, the map marks where the value crossed the former cut.
        if snapshot.blockedLinks.isEmpty {
            pane.arrivalAcrossCut = cluster.details.arrivalAcrossCut(inCluster: side)
        }

        // The record of which nodes hold which values is fetched only for the first cluster.
        if side == 0 { pane.heldRanges = cluster.details.heldRanges }

        // Real nodes, which are programs under test, may use other links than those of the topology
        // that they were given.
        let hasRealNodes = cluster.realNodes != nil
        if hasRealNodes {
            let given = snapshot.scenario.overlay.neighbors(nodeCount: snapshot.scenario.nodeCount)
            pane.hasObservedLinks = snapshot.neighbors != given
        }
        return pane
    }

    /// Returns the map of a single cluster, with the selection. Only a `layout` gives it a caption.
    static func mainMap(of state: DashboardState, in layout: ScreenLayout?) -> ClusterPane {
        let run = state.run
        let details = run.cluster.details
        var pane = basicMap(of: state, side: 0)

        // The user may just have asked for a new value, which no node has accepted yet. During that
        // wait, the focus is `awaitedValue`, a stand-in without holders. Only the focus is
        // replaced: `arrivalMap` and `followedValue` still describe the `ShownValue`.
        pane.focus = run.cluster.awaitedValue ?? pane.focus
        // `details.arrivals` is the log that was last fetched from the run, and may be that of
        // another value. `shown.arrivals` in `basicMap` checks that log against the `ShownValue`.
        // Here the log must match the focus, which may be the stand-in.
        let areArrivalsOfFocus = details.shownValueArrivals?.value == pane.focus?.value
        pane.arrivals = areArrivalsOfFocus ? details.shownValueArrivals : nil
        pane.followedValue = run.shownValue.drawnTree

        // The marks for faults: messages that the network has just lost, messages that the moves of
        // a puzzle drop, and real nodes that misbehave.
        pane.lostMessages = details.losses
        pane.pendingDrops = run.mode.traits.drops
        pane.nodesWithMistakes = run.cluster.realNodes?.misbehaving ?? NodeSet()

        // The animation after a change of topology.
        pane.transition = run.views.transition

        // The selection always has a `node`, but maps normally show it only once it is marked. A
        // map with too many links draws only those of the selected node (`showsLinksOfOneNodeOnly`), so it
        // needs that node in any case.
        let selection = run.selection
        pane.selectedNode =
            pane.snapshot.showsLinksOfOneNodeOnly ? selection.node : selection.highlightedNode
        pane.linkDraft = selection.linkDraft  // The link that the user is drawing.
        pane.selectedMessageNumber = run.selectedMessage?.number

        if let layout {
            // The map shows the number of messages in flight, unless the layout has room for a
            // `TrafficCounter` in the bottom border of the view.
            let hasTrafficCounter = layout.trafficCounterArea != nil
            pane.showsMessageCount = !hasTrafficCounter
            pane.caption = caption(of: pane, state, in: layout)
        }

        // In a protocol that the user has written in Python, a node may choose its own peers
        // instead of its neighbours in the topology. `nodeReport` has those of the selected node.
        pane.peersOfSelectedNode = details.nodeReport?.links

        // The map may be about the failure detector (who suspects whom) instead of a value. That
        // overrides parts of the above, so it comes last. Without the pane of statistics, its
        // caption must give the main result.
        let lacksStatistics = layout.map { !$0.hasFrame(for: .statistics) } ?? false
        run.suspicionView?.show(in: &pane, givesResult: lacksStatistics)
        return pane
    }

    /// Returns the result that the pane of statistics shows beside the map.
    static func headline(of state: DashboardState) -> MapHeadline {
        MapHeadline(
            cluster: state.run.cluster, selection: state.run.selection,
            measure: state.latencyMeasure)
    }

    /// Returns a `SpreadPane` for each cluster; empty while the screen shows maps.
    static func spreadPanes(of state: DashboardState) -> [SpreadPane] {
        guard state.run.views.showsSpread else { return [] }
        return SpreadPane.panes(state.run.shownValue, state.run.views.spread, in: state.context) {
            plainMap(of: state, side: $0)
        }
    }

    /// Returns each `SpreadPane` with its area; empty while the screen shows maps.
    static func spreadPanes(of state: DashboardState, in areas: [Rect]) -> [(
        pane: SpreadPane, area: Rect
    )] {
        // The trees can be compared only if they have the same scale. So each spaces its hops as if
        // it had the area with the fewest rows.
        let fewestRows = areas.map(\.rows).min() ?? .max
        return zip(spreadPanes(of: state), areas).map { pane, area in
            var pane = pane
            pane.maxTreeRows = fewestRows
            return (pane, area)
        }
    }
}
