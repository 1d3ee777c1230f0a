import Drawing
import Engine

/// The dashboard's statistics view: latencies, traffic, the verdict, the path of a value and the
/// trade-off of settings.
///
/// This file declares the panes and the keys; `StatisticsView+Layout.swift` places the panes. The
/// *main pane* is the one that the user has asked for.
enum StatisticsView: DashboardView {
    static let kind = ViewKind.statistics

    // MARK: Panes

    /// The factories that make each pane from the dashboard's state.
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

    /// Returns the label of a latency pane that shows replies; nil to keep the usual label.
    private static func repliesLabel(for cluster: ClusterState) -> String? {
        cluster.snapshot.hasSpreadingWorkload ? nil : "replies"
    }

    /// Returns a simulated cluster's results in the challenges, which are standard tests. Real
    /// nodes, which are programs under test, get advice on their mistakes instead.
    private static func challengeOrAdvicePane(in state: DashboardState) -> any Pane {
        guard let nodes = state.run.cluster.realNodes else {
            return ChallengePane(
                snapshot: state.run.cluster.snapshot, challenges: state.challenges,
                repairAdvice: state.context.repairAdvice)
        }
        return VerdictPane(nodes: nodes, keys: state.keys)
    }

    /// Returns the label of a challenge pane that shows advice; nil to keep the usual label.
    private static func adviceLabel(for cluster: ClusterState) -> String? {
        cluster.realNodes == nil ? nil : "advice"
    }

    // MARK: Keys

    /// The keys for selecting a point of the Pareto front: the settings in the trade-off chart that
    /// no others beat in both latency and messages.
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

    /// Returns true if the Pareto front is on the screen, so that the arrow keys select from it.
    private static func showsFront(in state: DashboardState) -> Bool {
        guard state.run.views.mainPane == .tradeOff else { return false }
        let hasFront = state.paretoSearch.selectedCombination != nil
        return hasFront && ScreenLayout(state).hasFrame(for: .tradeOff)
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
