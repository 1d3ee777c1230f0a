import Drawing
import Engine

/// The view `map`, with which the dashboard opens: the picture of the cluster, with the most
/// important panes of the other views beside it.
///
/// `ShownValue` decides which value the map is about: one that the user *follows*, or else the
/// dashboard's own choice. That value becomes the pane's `focus`, whose holders are in colour. Just
/// after the user has asked for a new value, the *awaited* value stands in for it.
///
/// `basicMap` has what every map shares. `mainMap` adds the value's paths, the marks for lost
/// messages, pending drops and misbehaving nodes, the selection and the caption.
enum MapView: DashboardView {
    static let kind = ViewKind.map

    static let panes = [
        PaneFactory(.cluster) { state, layout in
            let map = mainMap(of: state, in: layout)
            guard let spread = spreadPanes(of: state).first else { return map }
            // The broadcast tree takes the place of the map, and keeps its caption.
            return spread.replacing(map)
        },
        PaneFactory(.statistics) { state, layout in
            var headline = headline(of: state)
            if let frame = layout.frame(of: .statistics) {
                headline.columns = PaneFrame.contentArea(of: frame).columns
            }
            return MetricsPane(
                snapshot: state.run.cluster.snapshot,
                headline: headline.content(suspicion: state.run.suspicionView?.rumor),
                glyphs: state.glyphs, showsCostAsDuplicates: state.run.cluster.measuresDeliveries)
        },
        PaneFactory(.path) { state, _ in
            PathPane(
                path: state.run.cluster.details.path, snapshot: state.run.cluster.snapshot,
                glyphs: state.glyphs, keys: state.keys)
        },
        PaneFactory(.uplink) { state, _ in
            // The pane gets the keys for steps only while they step through its queue of messages.
            let keys = state.stepsThroughUplink ? state.keys : nil
            return UplinkPane(state.run.cluster, state.run.selection, stepKeys: keys)
        },
        PaneFactory(.changeSummary) { state, layout in
            let summary = ChangeSummary(
                state.run.shownValue, measure: state.latencyMeasure, map: layout.mapFrame,
                commands: state.clusterCommands)
            return ChangeSummaryPane(summary, of: state.run.cluster, state.preferences)
        },
        PaneFactory(.minimalRun) { state, _ in
            // Only the mode `minimalRun` has such a run. A factory must return some pane, so in
            // other modes it returns the log.
            guard case .minimalRun(let mode) = state.run.mode else {
                return LogPane(state.run.cluster, state.run.views.log, state.preferences)
            }
            return MinimalRunPane(
                run: mode.run, now: state.run.cluster.now,
                isOver: state.run.cluster.phase == .finished)
        },
    ]

    static func layOut(_ layout: inout ScreenLayout) { layout.layOutMap() }

    static func footer(in state: DashboardState) -> FooterKeys {
        let run = state.run
        let hasSelectedMessage = run.selectedMessage != nil
        let hasEditedTopology = !run.cluster.snapshot.topology.edits.isEmpty

        var actions = hasSelectedMessage ? FooterKeys.messageCommands : []
        actions += [.menu(.open), .cluster(.nextTopology), .cluster(.togglePartition)]
        if run.views.showsSpread { actions.append(.view(.toggleSpread)) }
        if run.cluster.hasMembership { actions += FooterKeys.faults }
        actions += [
            .cluster(.cycleBatchInterval), .time(.togglePause), .view(.next),
            .input(.openCommandLine("")),
        ]
        if hasEditedTopology { actions.append(.output(.saveTopology(nil))) }
        if run.clock.playback == .paused { actions += FooterKeys.steps }
        actions += [.run(.toggleRace), .cluster(.broadcast(at: nil))]
        return FooterKeys(actions: actions)
    }

    // MARK: Maps
    //
    // Races and lessons show these pictures too, perhaps of several clusters: side 0 is the first
    // cluster, and the sides from 1 are its rivals.

    /// Returns the map of a single cluster, with the selection and the marks for faults. Only a
    /// `layout` gives it a caption.
    static func mainMap(of state: DashboardState, in layout: ScreenLayout?) -> ClusterPane {
        let run = state.run
        var pane = basicMap(of: state, side: 0)

        // A value that the user has just asked for takes the focus, even before a node accepts it.
        if run.selection.isFocusOnMap || run.selection.valueOnMap != nil {
            if let awaitedValue = run.cluster.awaitedValue { pane.focus = awaitedValue }
            addPathsOfValue(of: run, to: &pane)
        }
        addFaultMarks(of: run, to: &pane)
        addSelection(of: run, to: &pane)
        pane.transition = run.views.transition  // The animation after a change of topology.

        if let layout {
            pane.showsMessageCount = layout.trafficCounterArea == nil
            pane.caption = caption(of: pane, state, in: layout)
        }

        // A node of a protocol file may choose its own peers instead of its neighbours.
        pane.peersOfSelectedNode = run.cluster.details.nodeReport?.links

        // The map may be about the failure detector (who suspects whom) instead of a value. That
        // overrides parts of the above, so it comes last. Its result, the time to detect a failure,
        // goes into the caption if there is no pane of statistics to show it.
        let lacksStatistics = layout.map { !$0.hasFrame(for: .statistics) } ?? false
        run.suspicionView?.show(in: &pane, givesResult: lacksStatistics)
        return pane
    }

    static func plainMap(of state: DashboardState, side: Int = 0) -> ClusterPane {
        var pane = basicMap(of: state, side: side)
        // The snapshot itself carries one mark for faults, on the nodes that a value has failed to
        // reach. Remove it.
        pane.snapshot.outdatedNodes = NodeSet()
        return pane
    }

    private static func basicMap(of state: DashboardState, side: Int) -> ClusterPane {
        let cluster = state.run.cluster
        let snapshot = side == 0 ? cluster.snapshot : cluster.rivals[side - 1]

        let showsValue = state.run.selection.valueOnMap != nil
        let focus = showsValue ? state.run.shownValue.spread(in: snapshot) : nil
        var pane = ClusterPane(snapshot: snapshot, glyphs: state.glyphs, focus: focus)
        pane.isSideBySide = !cluster.rivals.isEmpty

        pane.arrivalDisplay = state.arrivalDisplay
        if showsValue {
            colorNodesByArrival(of: state, side: side, in: &pane)
            pane.redundantCopies = state.run.shownValue.markedRedundantCopies(inCluster: side)
        }

        // A message that arrives within one frame of the screen may never be seen in flight. The
        // map draws a trail along its link instead. `frameTime` is the simulated time of a frame.
        let frameTime = state.run.clock.pictureSpeed.trailTimes.frameDuration
        pane.hasFastLinks = snapshot.scenario.network.meanLatencies.upperBound < frameTime
        pane.trails = cluster.details.trails(inCluster: side)

        // Once no link is cut any more, the map marks where the value crossed the former cut.
        if showsValue, snapshot.blockedLinks.isEmpty {
            pane.arrivalAcrossCut = cluster.details.arrivalAcrossCut(inCluster: side)
        }

        // Which nodes hold which values is known only for the first cluster.
        if side == 0 { pane.heldRanges = cluster.details.heldRanges }

        // Real nodes may use other links than those of the topology that they were given.
        pane.hasRealNodes = cluster.realNodes != nil
        if pane.hasRealNodes {
            let given = snapshot.scenario.topology.neighbors(nodeCount: snapshot.scenario.nodeCount)
            pane.hasObservedLinks = snapshot.neighbors != given
        }
        return pane
    }

    private static func colorNodesByArrival(
        of state: DashboardState, side: Int, in pane: inout ClusterPane
    ) {
        pane.arrivalMap = state.run.shownValue.arrivalMaps[side]
        // The times would give away the answer to a lesson's open question.
        pane.arrivalMap?.showsTimesInLegend = !state.run.mode.traits.withholdsAnswer
    }

    /// Adds the lines along which the shown value has travelled.
    private static func addPathsOfValue(of run: RunState, to pane: inout ClusterPane) {
        pane.followedValue = run.shownValue.drawnTree

        // From the arrivals, the map draws a dotted line where a repair has just brought the value.
        // Those that were last fetched from the run may belong to another value than the focus.
        let fetched = run.cluster.details.shownValueArrivals
        pane.arrivals = fetched?.value == pane.focus?.value ? fetched : nil
    }

    /// Marks the messages that the network has just lost, those that the moves of a puzzle drop,
    /// and the real nodes that misbehave.
    private static func addFaultMarks(of run: RunState, to pane: inout ClusterPane) {
        pane.lostMessages = run.cluster.details.losses
        pane.pendingDrops = run.mode.traits.drops
        pane.nodesWithMistakes = run.cluster.realNodes?.misbehaving ?? NodeSet()
    }

    private static func addSelection(of run: RunState, to pane: inout ClusterPane) {
        // If nodes choose their own peers, a dense map draws only the links of the selected node.
        // It then needs that node even while it is not highlighted.
        let selection = run.selection
        pane.selectedNode =
            pane.snapshot.showsLinksOfOneNodeOnly ? selection.node : selection.highlightedNode
        pane.linkDraft = selection.linkDraft
        pane.selectedMessageNumber = run.selectedMessage?.number
    }

    // MARK: Beside a map, or in its place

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

    // MARK: The caption
    //
    // The line below the map, such as `Value 5, new at n14: 23 of 25 nodes have it.` It avoids
    // latencies that would seem to contradict the histogram beside the map, which has those of many
    // values.

    private static func caption(
        of pane: ClusterPane, _ state: DashboardState, in layout: ScreenLayout
    )
        -> StyledText
    {
        let traits = state.run.mode.traits
        let marginColumns = 2
        let mapColumns = layout.frame(of: .cluster)?.insideBorder.columns ?? 0
        let columns = mapColumns - marginColumns
        // Without the pane of statistics, the protocol's caption gives the `MapHeadline` instead.
        let lacksStatistics = !layout.hasFrame(for: .statistics)

        if layout.hasFrame(for: .cluster),
            let own = pane.protocolCaption(within: columns, prefersHeadline: lacksStatistics)
        {
            return own
        }
        // A lesson's own text speaks until there is a value.
        if traits.isNarrated, pane.snapshot.valueCount == 0 { return .empty }
        if !traits.withholdsAnswer, let repair = pane.repairCaption(within: columns) {
            return repair
        }
        if let load = pane.loadCaption(within: columns) { return load }
        return valueCaption(of: pane, state, in: layout).text(within: columns)
    }

    private static func valueCaption(
        of pane: ClusterPane, _ state: DashboardState, in layout: ScreenLayout
    ) -> ClusterCaption {
        let snapshot = pane.snapshot
        let traits = state.run.mode.traits

        // A large map has no single links and marks that account for the messages. There, the
        // remark on unused links matters more than the latency, which the other panes show.
        let isLarge = snapshot.neighbors.count > ClusterLayout.maxNodeCountWithPartialLinks
        let remarksOnLinks = isLarge ? pane.remarksOnUnusedLinks : []
        let showsLatency = remarksOnLinks.isEmpty && shouldShowLatency(of: pane, state, in: layout)
        var caption = ClusterCaption(
            snapshot: snapshot, focus: pane.focus,
            latency: showsLatency ? focusLatency(in: pane) : nil,
            isRepaired: pane.arrivalMap?.hasRepairedLateNode ?? false)
        if !traits.withholdsAnswer {
            caption.remarks = remarksOnLinks + pane.remarksOnRedundantCopies
        }
        caption.isFromEarlierSettings = shouldMentionLastChange(in: pane, state)
        caption.explainsObstacle = !traits.withholdsAnswer
        caption.isNumberKnown = pane.focus.map(state.run.cluster.isNumberKnown) ?? true

        let isMoving = pane.focus.map { snapshot.valueStates.state(of: $0.value).isMoving } ?? false
        if !traits.isNarrated, !isMoving {
            caption.nextValueTime = state.run.cluster.details.nextValueTime
        }
        return caption
    }

    private static func shouldShowLatency(
        of pane: ClusterPane, _ state: DashboardState, in layout: ScreenLayout
    ) -> Bool {
        guard let focus = pane.focus, focus.holderCount >= pane.snapshot.liveCount else {
            return false
        }

        // Beside a histogram of stable latencies, the exact latency would seem to contradict it. So
        // it is left out, unless the user follows a value.
        let isChosenByUser = state.run.selection.followedValue != nil
        if !isChosenByUser, state.latencyMeasure == .stable { return false }

        // The caption does not repeat a time that a pane shows.
        if pathPaneShowsTime(of: focus.value, state, in: layout) { return false }
        let isInHeadline =
            layout.hasFrame(for: .statistics) && headline(of: state).showsLatency(of: focus.value)
        return !isInHeadline
    }

    /// Returns true if the screen has a pane with the path of `value` to its last node.
    private static func pathPaneShowsTime(
        of value: ValueID, _ state: DashboardState, in layout: ScreenLayout
    ) -> Bool {
        guard layout.hasFrame(for: .path), let path = state.run.cluster.details.path else {
            return false
        }
        // If the user has chosen a node, the path leads there instead.
        let leadsToLastNode = !path.isChosen
        return path.value == value && leadsToLastNode
    }

    /// Returns the nominal latency of the value in focus.
    ///
    /// Returns nil if the last arrival was a *recovery*, at a node that had lost the value in a
    /// crash. The histogram leaves recoveries out, so this time could exceed its maximum.
    private static func focusLatency(in pane: ClusterPane) -> TimeSpan? {
        guard let all = pane.arrivals else { return nil }
        let withoutRecoveries = pane.snapshot.firstArrivalPerNode(among: all)
        let endsWithRecovery = all.arrivals.last != withoutRecoveries.arrivals.last
        return endsWithRecovery ? nil : pane.snapshot.nominalDuration(of: all)
    }

    /// Returns true if the caption should add "before the last change", so that a time from the old
    /// settings is not taken for a result of the new ones.
    private static func shouldMentionLastChange(in pane: ClusterPane, _ state: DashboardState)
        -> Bool
    {
        // The statistics begin again at each change of settings.
        let statistics = pane.snapshot.statistics
        let lastChange = statistics.since
        guard let lastArrival = pane.arrivals?.arrivals.last, lastArrival.at < lastChange
        else { return false }

        // A value that the user follows keeps the remark. Otherwise the remark only bridges the
        // wait for the first delivery under the new settings.
        let isChosenByUser = state.run.selection.followedValue != nil
        let hasNoDeliverySinceChange = statistics.deliveryLatencies.count == 0
        return isChosenByUser || hasNoDeliverySinceChange
    }
}

extension ViewKind {
    static let map = ViewKind(named: "map")
}

extension PaneKind {
    static let cluster = PaneKind("cluster", in: .map)
    static let statistics = PaneKind("statistics", in: .map)
    static let minimalRun = PaneKind("minimal run", in: .map)
}
