import Drawing
import Engine

/// The topologies that the user has tried, each with its profile under the present settings.
///
/// A row stays after a seek or a restart. It is computed again only if a setting changes on which
/// it depends.
struct TopologyTable: Hashable {
    struct Row: Hashable {
        let overlay: Overlay
        let nodeCount: Int
        let profile: FloodProfile
    }

    /// The settings on which the profiles depend.
    private struct Conditions: Hashable {
        /// The size before nodes were added or removed.
        let nodeCount: Int
        let seed: UInt64
        let latency: Int
        let latencyMap: LatencyMap?
        let linkLatencies: LinkLatencies?
        let batchInterval: TimeSpan?
    }

    /// The rows in the order in which they were first tried; empty until there are two.
    private(set) var rows: [Row] = []
    /// The index of the present topology's row.
    private(set) var current: Int?
    /// The latest graph that the user has loaded or edited.
    private(set) var own: Overlay?
    private var tried: [Overlay] = []
    private var conditions: Conditions?
    /// The topologies of the run up to the moment shown, as of the latest update.
    private var path: [Overlay] = []

    /// True if there is something to compare.
    var isShown: Bool { rows.count > 1 }

    /// Adds the topologies of the run up to the moment that `history` shows. If the run has
    /// replaced a `predecessor`, that comes first, because a reopened session has not tried it.
    mutating func update(from history: RunHistory, after predecessor: Scenario?) {
        let scenario = history.run.currentScenario
        let starts = [predecessor?.overlay, history.run.scenario.overlay].compactMap(\.self)
        let changes = history.appliedEntries.compactMap(\.liveCommand.overlay)
        update(path: starts + changes + [scenario.overlay], in: scenario)
    }

    /// Adds the topologies in `path`, the last of which is that of `scenario`.
    mutating func update(path: [Overlay], in scenario: Scenario) {
        let present = Conditions(
            nodeCount: scenario.overlay.baseNodeCount ?? scenario.nodeCount, seed: scenario.seed,
            latency: scenario.network.latency(from: NodeID(0), to: NodeID(0)).meanMilliseconds,
            latencyMap: scenario.network.latencyMap, linkLatencies: scenario.network.linkLatencies,
            batchInterval: scenario.broadcastProtocol.batching.interval)
        guard present != conditions || path != self.path else { return }
        let known = present == conditions ? rows : []
        conditions = present
        self.path = path
        for overlay in path.map(\.unseeded)
        where !Scenario.topologyOrder.contains(overlay) || overlay == own?.base.unseeded {
            own = overlay
        }
        var scenarios: [Scenario] = []
        for overlay in tried + path {
            var variant = scenario
            (variant.overlay, variant.nodeCount) = (
                overlay, overlay.fixedNodeCount ?? present.nodeCount
            )
            if !scenarios.contains(where: { $0.overlay == variant.overlay }) {
                scenarios.append(variant)
            }
        }
        tried = scenarios.map(\.overlay)
        scenarios.removeAll {
            !$0.overlay.nodeCounts.contains($0.nodeCount)
                || $0.nodeCount != present.nodeCount
                    && $0.overlay.baseNodeCount != present.nodeCount
        }
        rows = (scenarios.count > 1 ? scenarios : []).map { variant in
            known.first { $0.overlay == variant.overlay }
                ?? Row(
                    overlay: variant.overlay, nodeCount: variant.nodeCount,
                    profile: FloodProfile(variant))
        }
        current = rows.firstIndex { $0.overlay == scenario.overlay }
    }

    private struct Pairing: Equatable {
        let graphs: Pair<Row>
        let nodeStates: [NodeState]
    }

    private static let comparisons = Cache<Pairing, TopologyComparison>()

    /// Compares the topology of `snapshot` with the `previous` topology. Returns nil if the table
    /// lacks either.
    func comparison(with previous: Overlay, in snapshot: ClusterSnapshot) -> TopologyComparison? {
        let other = rows.firstIndex { $0.overlay.unseeded == previous.unseeded }
        guard let current, let other, other != current else { return nil }

        let states = snapshot.nodeStates
        let graphs = Pair(baseline: rows[other], changed: rows[current])
        return Self.comparisons.value(for: Pairing(graphs: graphs, nodeStates: states)) {
            TopologyComparison(graphs) {
                $0.index < states.count && states[$0.index] == .running
            }
        }
    }
}

extension ClusterSnapshot {
    /// True if values travel over the links of the scenario's topology.
    var followsTopology: Bool {
        scenario.broadcastProtocol.routing == .given && !hasChosenLinks && !ignoresTopology
    }
}
