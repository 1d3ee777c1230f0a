import Drawing
import Engine

/// The view `map`, with which the dashboard opens: the picture of the cluster, with the most
/// important panes of the other views beside it.
///
/// This file lists the view's own panes and its footer. `ScreenLayout.layOutMap` decides which
/// panes are shown, and where.
enum MapView: DashboardView {
    static let kind = ViewKind.map

    static let panes = [
        PaneSource(.cluster) { state, layout in
            let map = mainMap(of: state, in: layout)
            // The tree along which the value travelled takes the map's place on request.
            return spreads(of: state).first?.replacing(map) ?? map
        },
        PaneSource(.statistics) { state, layout in
            var headline = headline(of: state)
            headline.columns = layout.frame(of: .statistics).map(PaneFrame.inside)?.columns ?? .max
            return MetricsPane(
                snapshot: state.run.cluster.snapshot,
                headline: headline.content(suspicion: state.run.suspicionView?.rumor),
                glyphs: state.glyphs, measuresDeliveries: state.run.cluster.measuresDeliveries)
        },
        PaneSource(.path) { state, _ in
            PathPane(
                path: state.run.cluster.details.path, snapshot: state.run.cluster.snapshot,
                glyphs: state.glyphs, keys: state.keys)
        },
        PaneSource(.uplink) { state, _ in
            let keys = state.stepsThroughUplink ? state.keys : nil
            return UplinkPane(state.run.cluster, state.run.selection, stepKeys: keys)
        },
        PaneSource(.changeSummary) { state, layout in
            let summary = ChangeSummary(
                state.run.shownValue, measure: state.latencyMeasure, map: layout.mapFrame,
                commands: state.clusterCommands)
            return ChangeSummaryPane(summary, of: state.run.cluster, state.preferences)
        },
        PaneSource(.minimalRun) { state, _ in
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
        var actions = state.run.selectedMessage == nil ? [] : FooterKeys.messageCommands
        actions += [.menu(.open), .cluster(.nextTopology), .cluster(.toggleCut)]
        if state.run.views.showsSpread { actions.append(.view(.toggleSpread)) }
        if state.run.cluster.hasMembership { actions += FooterKeys.faults }
        actions += [
            .cluster(.cycleBatchInterval), .time(.togglePause), .view(.next), .input(.type("")),
        ]
        if !state.run.cluster.snapshot.overlay.edits.isEmpty {
            actions.append(.output(.saveTopology(nil)))
        }
        if state.run.clock.playback == .paused { actions += FooterKeys.steps }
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
    /// The protocol's headline, and the cost of a value.
    static let statistics = PaneKind("statistics", in: .map)
    /// The events of the minimal failing run.
    static let minimalRun = PaneKind("minimal run", in: .map)
}
