import Drawing
import Engine

/// The dashboard's statistics view: latencies, traffic, the verdict, the path of a value and the
/// trade-off of settings.
enum StatisticsView: DashboardView {
    static let kind = ViewKind.statistics

    // MARK: Panes

    static let panes = [
        PaneFactory(.latency, smallScreenLabel: repliesLabel) { state, _ in
            latencyOrRepliesPane(in: state)
        },
        PaneFactory(.traffic) { state, _ in
            TrafficPane(
                snapshot: state.run.cluster.snapshot,
                measuresDeliveries: state.run.cluster.measuresDeliveries)
        },
        PaneFactory(.challenge, smallScreenLabel: adviceLabel) { state, _ in
            challengeOrAdvicePane(in: state)
        },
        PaneFactory(.topologies) { state, _ in
            TopologiesPane(state.run.exploration.topologies, of: state.run.cluster)
        },
        PaneFactory(.value) { state, _ in
            let details = state.run.cluster.details
            return ValuePane(
                snapshot: state.run.cluster.snapshot, value: state.run.selection.value,
                arrivals: details.shownValueArrivals, glyphs: state.glyphs, keys: state.keys,
                earlierArrivals: details.earlierRun?.arrivals)
        },
        PaneFactory(.tradeOff) { state, _ in
            TradeOffPane(
                snapshot: state.run.cluster.snapshot, search: state.paretoSearch,
                glyphs: state.glyphs, keys: state.keys,
                isMainPane: state.run.views.mainPane == .tradeOff)
        },
    ]

    /// Returns the histogram of latencies, or two histograms if a change is being compared. A
    /// workload that broadcasts no values has no latencies, and shows its replies instead.
    private static func latencyOrRepliesPane(in state: DashboardState) -> any Pane {
        let run = state.run
        guard run.cluster.snapshot.hasSpreadingWorkload else {
            return AnswersPane(snapshot: run.cluster.snapshot)
        }
        return HistogramPairPane(run.cluster, run.mode, state.preferences, in: run.views.current)
            ?? LatencyPane(run.cluster, run.mode, state.preferences, in: run.views.current)
    }

    private static func repliesLabel(for cluster: ClusterState) -> String? {
        cluster.snapshot.hasSpreadingWorkload ? nil : "replies"
    }

    /// Returns a simulated cluster's results in the challenges. Real nodes get advice on their
    /// mistakes instead.
    private static func challengeOrAdvicePane(in state: DashboardState) -> any Pane {
        guard let nodes = state.run.cluster.realNodes else {
            return ChallengePane(
                snapshot: state.run.cluster.snapshot, challenges: state.challenges,
                repairAdvice: state.context.repairAdvice)
        }
        return VerdictPane(nodes: nodes, keys: state.keys)
    }

    private static func adviceLabel(for cluster: ClusterState) -> String? {
        cluster.realNodes == nil ? nil : "advice"
    }

    // MARK: Keys

    private static let paretoActions: [Key: ParetoAction] = [
        .left: .choose(-1), .right: .choose(1), .enter: .run,
    ]

    static func footer(in state: DashboardState) -> FooterKeys {
        var actions: [Action] = [.view(.next), .cluster(.nextTopology)]
        guard state.run.cluster.snapshot.protocolState.hasValues else {
            return FooterKeys(actions: actions)
        }

        // The trade-off chart counts messages per client operation. A run that counts per delivery
        // of a value instead gets the keys for that chart only if the user has asked for it.
        let countsPerOperation = !state.run.cluster.measuresDeliveries
        if countsPerOperation || state.run.views.mainPane == .tradeOff {
            actions += [.cluster(.cycleBatchInterval), .pareto(.toggleSearch)]
        }
        actions += [
            .display(.histogram(nil)), .selection(.slowestValue), .display(.nextLatencyScale),
        ]

        // While the front is shown, Enter runs the selected point instead of opening the menu.
        let footer = FooterKeys(actions: actions)
        return showsFront(in: state) ? footer.hiding(.menu(.open)) : footer
    }

    static func action(for key: Key, in state: DashboardState) -> Action? {
        showsFront(in: state) ? paretoActions[key].map(Action.pareto) : nil
    }

    private static func showsFront(in state: DashboardState) -> Bool {
        guard state.run.views.mainPane == .tradeOff else { return false }
        let hasFront = state.paretoSearch.selectedCombination != nil
        return hasFront && ScreenLayout(state).hasFrame(for: .tradeOff)
    }

    // MARK: Layout

    /// The narrowest screen on which the trade-off chart fits beside other panes.
    private static let minColumnsForTradeOff = 96

    static func layOut(_ layout: inout ScreenLayout) {
        let isTradeOffMain = layout.content.mainPane == .tradeOff
        if isTradeOffMain, layout.columns < minColumnsForTradeOff {
            return layout.fillWithMainPane()
        }

        let claims = Claims(in: layout)

        // From the trade-off chart, the user tries out settings and watches them on the map. Each
        // new topology lengthens the table of topologies, so the map then has priority over it.
        let mapAndTable =
            isTradeOffMain
            ? [claims.map, claims.topologyTable] : [claims.topologyTable, claims.map]

        if !claims.hasPaneBesideMap {
            let left = [claims.latency, claims.traffic, claims.topologyTable]
            layout.layOutStacks([left, [claims.verdict, claims.map]])
        } else if layout.isWide {
            let left = [claims.latency, claims.traffic]
            let middle = [claims.path, claims.value, claims.tradeOff]
            let right = [claims.verdict] + mapAndTable
            layout.layOutStacks([left, middle, right])
        } else {
            let left = [claims.latency, claims.traffic] + mapAndTable
            let right = [claims.verdict, claims.path, claims.value, claims.tradeOff]
            layout.layOutStacks([left, right])
        }
    }

    /// The room that each pane asks for.
    private struct Claims {
        let latency: PaneClaim
        let traffic: PaneClaim
        let topologyTable: PaneClaim
        let verdict: PaneClaim
        let value: PaneClaim
        let path: PaneClaim
        let tradeOff: PaneClaim
        let map = PaneClaim.map

        /// False if no pane would fill a column of its own, which then goes to the map.
        let hasPaneBesideMap: Bool

        init(in layout: ScreenLayout) {
            let content = layout.content

            // A run that broadcasts no values has a pane of the nodes' replies in this place.
            if let replyRows = content.replyPaneRows {
                latency = PaneClaim(.latency, rows: min(max(2, replyRows), 12))
            } else {
                latency = PaneClaim(.latency, rows: 8, weight: 3)
            }
            // A value that does not stand out has a pane only if the user asks for it.
            let hidesValue = !content.hasNotableValue && content.mainPane != .value
            value = PaneClaim(
                .value, rows: content.broadcastsValues && !hidesValue ? 6 : 0, weight: 2)
            path = PaneClaim(.path, rows: content.hasPathPane ? PathPane.rows.usual : 0, weight: 1)

            // Traffic is counted per client operation, unless the run `measuresDeliveries` of
            // values to nodes. The pane then needs more rows, for a table of message kinds.
            traffic = PaneClaim(.traffic, rows: content.measuresDeliveries ? 8 : 4, weight: 1)

            let maxTableRows = max(4, layout.body.rows / 4)
            topologyTable = PaneClaim(.topologies, rows: min(content.topologyRows, maxTableRows))

            // The verdict appears together with the bar that announces the run's outcome.
            let hasOutcomeBar = content.outcomeRows > 0
            verdict = PaneClaim(.challenge, rows: hasOutcomeBar ? content.verdictRows : 0)

            let hasTradeOff = showsTradeOff(in: layout)
            tradeOff = PaneClaim(.tradeOff, rows: hasTradeOff ? 14 : 0, weight: 2)
            hasPaneBesideMap = !hidesValue || hasTradeOff || content.hasPathPane
        }
    }

    private static func showsTradeOff(in layout: ScreenLayout) -> Bool {
        let content = layout.content
        guard content.broadcastsValues, layout.columns >= minColumnsForTradeOff else {
            return false
        }
        if content.mainPane == .tradeOff { return true }

        // The chart counts per client operation, which does not suit a run that counts deliveries.
        return content.hasTradeOff && !content.measuresDeliveries
    }
}

extension ViewKind {
    static let statistics = ViewKind(named: "statistics")
}

extension PaneKind {
    static let latency = PaneKind("latency", in: .statistics)
    static let traffic = PaneKind("traffic", in: .statistics)
    static let challenge = PaneKind("challenge", in: .statistics)
    static let topologies = PaneKind("topologies", in: .statistics)
    static let value = PaneKind("value", in: .statistics)
    static let tradeOff = PaneKind("trade-off", in: .statistics)
}
