import Drawing
import Engine

/// The maps and spreads of the clusters, which races and lessons also show.
extension MapView {
    /// Returns the map of the shown value. Sides from 1 are the rivals.
    static func map(of state: DashboardState, side: Int = 0) -> ClusterPane {
        let cluster = state.run.cluster
        let shown = state.run.shownValue
        let snapshot = side == 0 ? cluster.snapshot : cluster.rivals[side - 1]

        var pane = ClusterPane(
            snapshot: snapshot, glyphs: state.glyphs, focus: shown.spread(in: snapshot))
        pane.snapshot.outdatedNodes = NodeSet()
        pane.scale = state.arrivalScale
        pane.arrivalMap = shown.arrivalMaps[side]
        pane.arrivalMap?.namesTimes = !state.run.mode.traits.withholdsAnswer
        pane.hasRivals = !cluster.rivals.isEmpty
        if snapshot.isLargeTree, !pane.hasRivals, !state.run.views.showsSpread,
            let path = shown.arrivals[side]
        {
            pane.arrivalMap?.colorByHop(path, in: snapshot)
        }

        let frame = state.run.clock.pictureSpeed.trailTimes.frame
        pane.hasFastLinks = snapshot.scenario.network.meanLatencies.upperBound < frame
        pane.trails = cluster.details.trails(inCluster: side)
        if snapshot.blockedLinks.isEmpty {
            pane.crossing = cluster.details.crossing(inCluster: side)
        }
        if side == 0 { pane.heldRanges = cluster.details.heldRanges }
        if cluster.realNodes != nil {
            let given = snapshot.scenario.overlay.neighbors(nodeCount: snapshot.scenario.nodeCount)
            pane.hasObservedLinks = snapshot.neighbors != given
        }
        return pane
    }

    /// Returns the map of a single cluster, with the selection. Only a `layout` gives it a caption.
    static func mainMap(of state: DashboardState, in layout: ScreenLayout?) -> ClusterPane {
        let run = state.run
        let details = run.cluster.details
        var pane = map(of: state)
        pane.snapshot = run.cluster.snapshot
        pane.focus = run.cluster.awaitedValue ?? pane.focus
        pane.arrivals = details.arrivals?.value == pane.focus?.value ? details.arrivals : nil
        pane.followed = run.shownValue.drawnPath
        pane.losses = details.losses
        pane.drops = run.mode.traits.drops
        pane.misbehaving = run.cluster.realNodes?.misbehaving ?? NodeSet()
        pane.transition = run.views.transition

        // Without a selection, a picture of one mesh would have no links at all.
        let selection = run.selection
        pane.selectedNode = pane.snapshot.showsOneMesh ? selection.node : selection.markedNode
        pane.draft = selection.linkDraft
        pane.selectedMessage = run.selectedMessage?.number

        if let layout {
            pane.countsMessages = layout.counterEdge == nil
            pane.caption = caption(of: pane, state, in: layout)
        }
        pane.chosenLinks = details.nodeReport?.links
        run.suspicionView?.show(in: &pane, hasHeadline: layout?.shows(.statistics) == false)
        return pane
    }

    private static func caption(
        of pane: ClusterPane, _ state: DashboardState, in layout: ScreenLayout
    ) -> StyledText {
        let snapshot = pane.snapshot
        let traits = state.run.mode.traits
        let columns = (layout.frame(of: .cluster)?.inner.columns ?? 0) - 2
        let hasHeadline = !layout.shows(.statistics)
        if layout.shows(.cluster),
            let own = pane.protocolCaption(within: columns, hasHeadline: hasHeadline)
        {
            return own
        }
        // A chapter has its own words for a cluster without values.
        if traits.isNarrated, snapshot.valueCount == 0 { return .empty }

        if !traits.withholdsAnswer, let repair = pane.repairCaption(within: columns) {
            return repair
        }

        // Beside a challenge's latencies, a true latency would seem to contradict them.
        let isFollowed = state.run.selection.followedValue != nil
        let hidesTime = !isFollowed && state.latencyMeasure == .stable
        let isFinished = pane.focus.map { $0.holderCount >= snapshot.liveCount } ?? false
        var time: TimeSpan?
        // The time of a recovery after a crash could exceed the histogram's maximum.
        if isFinished, !hidesTime, let path = pane.arrivals,
            snapshot.deliveries(among: path).arrivals.last == path.arrivals.last
        {
            time = snapshot.nominalDuration(of: path)
        }
        let value = pane.focus?.value
        let path = layout.shows(.path) ? state.run.cluster.details.path : nil
        let isExplained = path.map { $0.value == value && !$0.isChosen } ?? false

        var caption = ClusterCaption(
            snapshot: snapshot, focus: pane.focus, latency: isExplained ? nil : time,
            isRepaired: pane.arrivalMap?.isRepaired ?? false,
            hasTime: hasHeadline || (isFinished && !headline(of: state).isTime(of: value)))
        let lastArrival = pane.arrivals?.arrivals.last?.at ?? .distantFuture
        let isBesideEmptyHistogram = snapshot.statistics.deliveries.count == 0
        caption.isFromEarlierSettings =
            (isFollowed || isBesideEmptyHistogram) && lastArrival < snapshot.statistics.since
        caption.tellsFate = !traits.withholdsAnswer
        let isMoving = value.map { snapshot.valueStates.state(of: $0).isMoving } ?? false
        if !traits.isNarrated, !isMoving {
            caption.nextValueTime = state.run.cluster.details.nextValueTime
        }
        return caption.text(within: columns)
    }

    static func headline(of state: DashboardState) -> MapHeadline {
        MapHeadline(
            cluster: state.run.cluster, selection: state.run.selection,
            measure: state.latencyMeasure)
    }

    /// Returns a spread for each cluster; empty while the screen shows maps.
    static func spreads(of state: DashboardState) -> [SpreadPane] {
        guard state.run.views.showsSpread else { return [] }
        return SpreadPane.panes(state.run.shownValue, state.run.views.spread, in: state.context) {
            map(of: state, side: $0)
        }
    }

    /// Returns the spreads with their `areas`, all on one scale; empty while the screen shows maps.
    static func spreads(of state: DashboardState, in areas: [Rect]) -> [(
        pane: SpreadPane, area: Rect
    )] {
        zip(spreads(of: state), areas).map { pane, area in
            var pane = pane
            pane.commonLines = areas.map(\.rows).min() ?? .max
            return (pane, area)
        }
    }
}
