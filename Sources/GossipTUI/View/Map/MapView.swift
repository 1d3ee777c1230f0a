import Drawing
import Engine

/// The picture of the cluster, with the most important panes of the other views beside it.
enum MapView: DashboardView {
    static let kind = ViewKind.map

    static let panes = [
        PaneSource(.cluster) { state, layout in
            let map = Screen(state: state).clusterPane(in: layout)
            guard let spread = SpreadPane.panes(state).first else { return map }
            return spread.replacing(map)
        },
        PaneSource(.statistics) { state, _ in
            MetricsPane(
                snapshot: state.snapshot, headline: state.headline, glyphs: state.glyphs,
                measuresDeliveries: state.measuresDeliveries)
        },
        PaneSource(.path) { state, _ in
            PathPane(
                path: state.details.path, snapshot: state.snapshot, glyphs: state.glyphs,
                keys: state.keys)
        },
        PaneSource(.uplink) { state, _ in UplinkPane(state) },
        PaneSource(.comparison) { state, _ in ComparisonPane(state) },
        PaneSource(.minimalRun) { state, _ in
            guard case .minimalRun(let mode) = state.mode else { return LogPane(state) }
            return MinimalRunPane(run: mode.run, now: state.now, isOver: state.phase == .finished)
        },
    ]

    static func layOut(_ layout: inout ScreenLayout) { layout.layOutMap() }

    static func footer(in state: DashboardState) -> FooterKeys {
        var actions = state.selectedMessage == nil ? [] : FooterKeys.messageCommands
        actions += FooterKeys.ofMap
        if state.showsSpread { actions.append(.view(.toggleSpread)) }
        if state.hasMembership { actions += FooterKeys.faults }
        actions += [.run(.toggleRace), .view(.next), .cluster(.broadcast(at: nil))]
        if state.playback == .paused { actions += FooterKeys.steps }
        if !state.snapshot.overlay.edits.isEmpty { actions.append(.output(.saveTopology(nil))) }
        return FooterKeys(actions: actions)
    }
}

extension ViewKind {
    static let map = ViewKind(named: "map")
}

extension PaneKind {
    static let cluster = PaneKind("cluster", in: .map)
    /// The protocol's headline, and the cost of a value.
    static let statistics = PaneKind("statistics", in: .map)
    /// The events of the minimal failing run.
    static let minimalRun = PaneKind("minimal run", in: .map)
}
