import Drawing
import Engine

/// The dashboard's statistics view: latencies, traffic, the verdict, the path of a value and the
/// trade-off of settings.
///
/// As a `DashboardView`, it declares how each of its panes is made from the state, where the panes
/// go on the screen, and which keys the footer offers. The *main pane* gets the widest column.
enum StatisticsView: DashboardView {
    static let kind = ViewKind.statistics

    static let panes = [
        // Workloads that broadcast no values have only replies to show.
        PaneSource(.latency, name: { $0.snapshot.answers == nil ? nil : "replies" }) { state, _ in
            guard state.run.cluster.snapshot.answers == nil else {
                return AnswersPane(snapshot: state.run.cluster.snapshot)
            }

            // Two histograms if a change is being compared, and otherwise one.
            let run = state.run
            return HistogramPairPane(
                run.cluster, run.mode, state.preferences, in: run.views.current)
                ?? LatencyPane(run.cluster, run.mode, state.preferences, in: run.views.current)
        },
        PaneSource(.traffic) { state, _ in
            TrafficPane(
                snapshot: state.run.cluster.snapshot,
                measuresDeliveries: state.run.cluster.measuresDeliveries)
        },
        PaneSource(.challenge, name: { $0.realNodes == nil ? nil : "advice" }) { state, _ in
            guard let nodes = state.run.cluster.realNodes else {
                return ChallengePane(
                    snapshot: state.run.cluster.snapshot, challenges: state.challenges)
            }
            return VerdictPane(nodes: nodes, keys: state.keys)
        },
        PaneSource(.topologies) { state, _ in
            TopologiesPane(state.run.exploration.topologies, of: state.run.cluster)
        },
        PaneSource(.value) { state, _ in
            ValuePane(
                snapshot: state.run.cluster.snapshot, value: state.run.selection.value,
                arrivals: state.run.cluster.details.arrivals, glyphs: state.glyphs,
                keys: state.keys, earlierRun: state.run.cluster.details.earlierRun?.arrivals)
        },
        PaneSource(.tradeOff) { state, _ in
            TradeOffPane(
                snapshot: state.run.cluster.snapshot, search: state.paretoSearch,
                glyphs: state.glyphs, keys: state.keys,
                isMain: state.run.views.mainPane == .tradeOff)
        },
    ]

    /// The keys for choosing a point of the Pareto front, while it is on the screen.
    private static let paretoActions: [Key: ParetoAction] = [
        .left: .choose(-1), .right: .choose(1), .enter: .run,
    ]

    static func layOut(_ layout: inout ScreenLayout) {
        let content = layout.content
        let hasValues = content.answerRows == nil

        // The trade-off chart needs the width of a small screen.
        let hasRoomForChart = layout.columns >= 96
        if content.mainPane == .tradeOff, !hasRoomForChart { return layout.fillWithMainPane() }

        // Each pane claims its least rows, and a share of the spare rows. A claim of 0 rows omits
        // the pane.
        let latency = PaneClaim(
            .latency, rows: content.answerRows.map { min(max(2, $0), 12) } ?? 8,
            weight: hasValues ? 3 : 0)
        let traffic = PaneClaim(.traffic, rows: content.measuresDeliveries ? 8 : 4, weight: 1)
        let table = PaneClaim(
            .topologies, rows: min(content.topologyRows, max(4, layout.body.rows / 4)))
        let verdict = PaneClaim(.challenge, rows: content.outcomeRows > 0 ? content.verdictRows : 0)
        let value = PaneClaim(.value, rows: hasValues ? 6 : 0, weight: 2)
        let path = PaneClaim(.path, rows: content.hasPath ? PathPane.rows.usual : 0, weight: 1)

        // The chart counts messages per operation, as Maelstrom does. A run that is measured per
        // delivery shows it only as the main pane.
        let wantsTradeOff =
            (content.hasTradeOff && !content.measuresDeliveries) || content.mainPane == .tradeOff
        let tradeOff = PaneClaim(
            .tradeOff, rows: hasValues && hasRoomForChart && wantsTradeOff ? 14 : 0, weight: 2)

        // Earlier panes of a column have priority. Running points of the trade-off chart adds rows
        // to the table of topologies, which must not displace the map on which they run.
        let mapAndTable = content.mainPane == .tradeOff ? [.map, table] : [table, .map]
        layout.layOutColumns(
            layout.isWide
                ? [[latency, traffic], [path, value, tradeOff], [verdict] + mapAndTable]
                : [[latency, traffic] + mapAndTable, [verdict, path, value, tradeOff]])
    }

    static func footer(in state: DashboardState) -> FooterKeys {
        var actions: [Action] = [.view(.next), .cluster(.nextTopology)]
        guard state.run.cluster.snapshot.protocolState.hasValues else {
            return FooterKeys(actions: actions)
        }
        if !state.run.cluster.measuresDeliveries || state.run.views.mainPane == .tradeOff {
            actions += [.cluster(.cycleBatchInterval), .pareto(.toggleSearch)]
        }
        actions += [
            .display(.histogram(nil)), .selection(.slowestValue), .display(.nextLatencyScale),
        ]

        // While the Pareto front is shown, Enter runs the chosen point instead of opening the menu.
        return FooterKeys(
            actions: actions, words: showsFront(in: state) ? [.menu(.open): nil] : [:])
    }

    static func action(for key: Key, in state: DashboardState) -> Action? {
        showsFront(in: state) ? paretoActions[key].map(Action.pareto) : nil
    }

    /// Returns true if the Pareto front is on the screen, so that the arrow keys select from it.
    private static func showsFront(in state: DashboardState) -> Bool {
        state.run.views.mainPane == .tradeOff && state.paretoSearch.choice != nil
            && ScreenLayout(state).shows(.tradeOff)
    }
}

extension ViewKind {
    static let statistics = ViewKind(named: "statistics")
}

extension PaneKind {
    static let latency = PaneKind("latency", in: .statistics)
    static let traffic = PaneKind("traffic", in: .statistics)
    /// The verdict on the challenges, or on real nodes.
    static let challenge = PaneKind("challenge", in: .statistics)
    /// The table of the topologies tried.
    static let topologies = PaneKind("topologies", in: .statistics)
    /// The path of the followed value.
    static let value = PaneKind("value", in: .statistics)
    static let tradeOff = PaneKind("trade-off", in: .statistics)
}
