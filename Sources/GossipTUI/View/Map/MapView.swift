import Drawing
import Engine

/// The view `map`, with which the dashboard opens: the picture of the cluster, with the most
/// important panes of the other views beside it.
///
/// This file lists the view's own panes and its footer. `ScreenLayout.layOutMap` decides which
/// panes are shown, and where.
enum MapView: DashboardView {
    static let kind = ViewKind.map

    /// For each kind of pane, the function that creates it from the state and the screen's layout.
    static let panes = [
        PaneFactory(.cluster) { state, layout in
            let map = mainMap(of: state, in: layout)
            // On request, the spread (the tree along which a value travelled) replaces the map.
            guard let spread = spreadPanes(of: state).first else { return map }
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

    /// Returns the keys of the footer, most important first: a narrow screen keeps the first ones.
    static func footer(in state: DashboardState) -> FooterKeys {
        let run = state.run
        let hasSelectedMessage = run.selectedMessage != nil
        let hasEditedTopology = !run.cluster.snapshot.overlay.edits.isEmpty
        let openCommandLine = Action.input(.openCommandLine(""))

        var actions = hasSelectedMessage ? FooterKeys.messageCommands : []
        actions += [.menu(.open), .cluster(.nextTopology), .cluster(.togglePartition)]
        if run.views.showsSpread { actions.append(.view(.toggleSpread)) }
        if run.cluster.hasMembership { actions += FooterKeys.faults }
        actions += [
            .cluster(.cycleBatchInterval), .time(.togglePause), .view(.next), openCommandLine,
        ]
        if hasEditedTopology { actions.append(.output(.saveTopology(nil))) }
        if run.clock.playback == .paused { actions += FooterKeys.steps }
        actions += [.run(.toggleRace), .cluster(.broadcast(at: nil))]
        return FooterKeys(actions: actions)
    }
}

extension ViewKind {
    static let map = ViewKind(named: "map")
}

extension PaneKind {
    /// The map itself.
    static let cluster = PaneKind("cluster", in: .map)
    /// The main result in large digits, and the cost of a value in messages.
    static let statistics = PaneKind("statistics", in: .map)
    /// The events of the minimal run: the smallest run found that still shows a failure.
    static let minimalRun = PaneKind("minimal run", in: .map)
}
