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
    /// The index of the present topology's row, and of the row to compare it with.
    private(set) var current: Int?
    private(set) var previous: Int?

    /// These two rows compared; nil if there are not two.
    private(set) var comparison: TopologyComparison?
    /// True if the latest change of the cluster was to its topology, and the user has not closed
    /// the comparison since.
    var isComparing: Bool { comparison != nil && isLatestChange && !isClosed }

    private var isLatestChange = true
    private var isClosed = false
    /// The topology before the present topology, even if it belonged to an earlier run.
    private var previousOverlay: Overlay?
    /// The latest graph that the user has loaded or edited.
    private(set) var own: Overlay?
    private var tried: [Overlay] = []
    private var conditions: Conditions?
    /// The topologies of the run up to the moment shown, as of the latest update.
    private var path: [Overlay] = []

    /// True if there is something to compare.
    var isShown: Bool { rows.count > 1 }

    /// Adds the topologies of the run up to the moment that `history` shows.
    mutating func update(from history: RunHistory) {
        let (scenario, moment) = (history.run.currentScenario, history.run.moment)
        var path = [history.run.scenario.overlay]
        isLatestChange = true
        for entry in history.entries where entry.moment <= moment {
            if let overlay = entry.liveCommand.overlay { path.append(overlay) }
            if case .broadcast = entry.liveCommand { continue }
            if case .change(.rate) = entry.liveCommand { continue }
            isLatestChange = entry.liveCommand.overlay != nil
        }
        update(path: path + [scenario.overlay], in: scenario)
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
        if path.last != self.path.last { (previousOverlay, isClosed) = (self.path.last, false) }
        (conditions, self.path) = (present, path)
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
        let visited = ([previousOverlay].compactMap(\.self) + path).compactMap { overlay in
            rows.firstIndex { $0.overlay == overlay.seeded(scenario.seed) }
        }
        previous = benchmark ?? (Array(rows.indices) + visited).last { $0 != current }
        compare(from: nil, in: scenario)
    }

    /// Compares the present and the previous topology from `origin`; nil for the worst origin.
    mutating func compare(from origin: NodeID?, in scenario: Scenario) {
        guard let current, let previous else { return comparison = nil }
        guard origin == nil || origin != comparison?.origin else { return }
        comparison = TopologyComparison(rows[current], rows[previous], from: origin, in: scenario)
    }

    /// Takes the comparison off the map until the topology changes again.
    mutating func closeComparison() { isClosed = true }

    /// For an edited topology, the fastest unedited row that it beats, or else the slowest that
    /// beats it; nil if there is neither.
    private var benchmark: Int? {
        guard let current, !rows[current].overlay.edits.isEmpty else { return nil }
        let times: [Int64] = rows.map { $0.profile.worstLatency?.microseconds ?? .max }
        let others = rows.indices.filter { rows[$0].overlay.edits.isEmpty }
            .sorted { times[$0] < times[$1] }
        return others.first { times[$0] > times[current] }
            ?? others.last { times[$0] < times[current] }
    }
}

extension LiveCommand {
    var cutsLinks: Bool {
        switch self {
        case .partition, .strike(.cut), .strike(.partition): true
        default: false
        }
    }

    /// The topology that the command sets; nil if it does something else.
    var overlay: Overlay? { if case .change(let change) = self { change.overlay } else { nil } }
}

extension DashboardState {
    /// True if the map has a comparison of topologies beside it.
    var comparesTopologies: Bool {
        topologies.isComparing && !snapshot.ignoresLinks && !snapshot.hasChosenLinks
            && snapshot.answers == nil && !snapshot.ignoresTopology
    }
}
