import Drawing
import Engine

/// The dashboard's statistics view: latencies, traffic, the verdict, the path of a value and the
/// trade-off of settings.
///
/// As a `DashboardView`, it declares how each of its panes is made from the state, where the panes
/// go on the screen, and which keys the footer offers. The *main pane* is the pane that the user
/// has asked for.
enum StatisticsView: DashboardView {
    static let kind = ViewKind.statistics

    static let panes = [
        // Workloads that broadcast no values have no latencies, and show replies instead. A `name`
        // of nil keeps the usual name of the pane.
        PaneSource(.latency, name: { $0.snapshot.hasSpreadingWorkload ? nil : "replies" }) {
            state, _ in
            guard state.run.cluster.snapshot.hasSpreadingWorkload else {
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
        // A simulated cluster is judged by challenges. Real nodes, which are programs under test,
        // get advice on their mistakes instead.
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

    /// The keys for choosing a point of the Pareto front: the settings in the trade-off chart that
    /// no others beat in both latency and messages.
    private static let paretoActions: [Key: ParetoAction] = [
        .left: .choose(-1), .right: .choose(1), .enter: .run,
    ]

    /// The narrowest screen on which the trade-off chart fits beside other panes.
    private static let minColumnsForTradeOff = 96

    static func layOut(_ layout: inout ScreenLayout) {
        let content = layout.content
        // Only a workload without values has rows for the replies of its nodes.
        let hasValues = content.answerRows == nil

        let hasRoomForChart = layout.columns >= minColumnsForTradeOff
        if content.mainPane == .tradeOff, !hasRoomForChart { return layout.fillWithMainPane() }

        // Each pane claims the fewest `rows` in which it is useful, and its `weight` is its share
        // of the spare rows. A claim of 0 rows omits the pane.
        let latency =
            if let answerRows = content.answerRows {
                PaneClaim(.latency, rows: min(max(2, answerRows), 12))
            } else {
                PaneClaim(.latency, rows: 8, weight: 3)
            }
        // A run that is measured per delivery needs more rows, for the table of message kinds.
        let traffic = PaneClaim(.traffic, rows: content.measuresDeliveries ? 8 : 4, weight: 1)
        let maxTableRows = max(4, layout.body.rows / 4)
        let table = PaneClaim(.topologies, rows: min(content.topologyRows, maxTableRows))
        let hasOutcomeToExplain = content.outcomeRows > 0
        let verdict = PaneClaim(.challenge, rows: hasOutcomeToExplain ? content.verdictRows : 0)
        let value = PaneClaim(.value, rows: hasValues ? 6 : 0, weight: 2)
        let path = PaneClaim(.path, rows: content.hasPath ? PathPane.rows.usual : 0, weight: 1)

        // The trade-off chart counts messages per client operation. A run that is measured per
        // delivery does not count in that way, so it has the chart only if the user asks for it.
        let wantsTradeOff =
            (content.hasTradeOff && !content.measuresDeliveries) || content.mainPane == .tradeOff
        let tradeOff = PaneClaim(
            .tradeOff, rows: hasValues && hasRoomForChart && wantsTradeOff ? 14 : 0, weight: 2)

        // If rows are short, earlier panes of a column have priority. Each point of the trade-off
        // chart that the user runs adds a row to the table of topologies. The map comes first in
        // that case, so that the growing table does not displace the map that shows the runs.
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
        let countsPerOperation = !state.run.cluster.measuresDeliveries
        if countsPerOperation || state.run.views.mainPane == .tradeOff {
            actions += [.cluster(.cycleBatchInterval), .pareto(.toggleSearch)]
        }
        actions += [
            .display(.histogram(nil)), .selection(.slowestValue), .display(.nextLatencyScale),
        ]

        // While the Pareto front is shown, Enter runs the chosen point instead of opening the menu.
        // A word of nil removes the menu from the footer.
        return FooterKeys(
            actions: actions, words: showsFront(in: state) ? [.menu(.open): nil] : [:])
    }

    static func action(for key: Key, in state: DashboardState) -> Action? {
        showsFront(in: state) ? paretoActions[key].map(Action.pareto) : nil
    }

    /// Returns true if the Pareto front is on the screen, so that the arrow keys select from it.
    private static func showsFront(in state: DashboardState) -> Bool {
        guard state.run.views.mainPane == .tradeOff else { return false }
        let hasFront = state.paretoSearch.choice != nil
        return hasFront && ScreenLayout(state).shows(.tradeOff)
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
