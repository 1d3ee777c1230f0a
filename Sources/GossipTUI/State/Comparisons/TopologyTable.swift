import Drawing
import Engine

/// The topologies that the user has tried, each with a `FloodProfile`: the hops, the time and the
/// messages that a flood needs in it under the present settings.
///
/// `TopologiesPane` lists the rows, and `comparison(with:in:)` compares two of them after a change
/// of topology. A row stays after a seek or a restart. It is computed again only if a setting
/// changes on which it depends.
///
/// A topology is an `Overlay`. Most are built for whatever size the cluster has. A graph from a
/// file has a *fixed size*, and so has a topology in which the user has added or removed nodes.
struct TopologyTable: Hashable {
    /// One topology, with the computed reach and cost of a flood over it.
    struct Row: Hashable {
        let overlay: Overlay
        let nodeCount: Int
        let profile: FloodProfile
    }

    /// The settings on which the profiles depend.
    private struct Conditions: Hashable {
        /// The size of the cluster before the user added or removed nodes.
        let baseNodeCount: Int
        let seed: UInt64
        /// The mean latency of a link, in milliseconds, if all links are alike. The next two
        /// settings can make the links differ.
        let latency: Int
        let latencyMap: LatencyMap?
        let linkLatencies: LinkLatencies?
        let batchInterval: TimeSpan?

        init(_ scenario: Scenario) {
            let network = scenario.network
            baseNodeCount = scenario.overlay.baseNodeCount ?? scenario.nodeCount
            seed = scenario.seed
            // If all links are alike, any pair of nodes gives their latency.
            latency = network.latency(from: NodeID(0), to: NodeID(0)).meanMilliseconds
            latencyMap = network.latencyMap
            linkLatencies = network.linkLatencies
            batchInterval = scenario.broadcastProtocol.batching.interval
        }
    }

    /// The rows in the order in which they were first tried; empty until there are two.
    private(set) var rows: [Row] = []
    /// The index of the present topology's row.
    private(set) var currentRowIndex: Int?
    /// The latest graph that the user has loaded or edited, with the default seed; nil if there is
    /// none. The key for the next topology offers it among the standard topologies.
    private(set) var loadedOrEditedGraph: Overlay?
    /// All topologies so far, without repetitions, and with the present seed. Those that do not fit
    /// the present size of the cluster have no row.
    private var tried: [Overlay] = []
    /// The conditions under which `rows` were computed; nil before the first update.
    private var conditions: Conditions?
    /// The run's topologies at the latest update, kept to notice when nothing has changed.
    private var lastPath: [Overlay] = []

    /// True if there is something to compare.
    var isShown: Bool { rows.count > 1 }

    // MARK: Updating the rows

    /// Adds the topologies of the run up to the moment that `history` shows.
    ///
    /// `predecessor` is the scenario of the run that this run has replaced, if any. Its topology is
    /// added first, because the table of a reopened session starts empty, and would lack it.
    mutating func update(from history: RunHistory, after predecessor: Scenario?) {
        let scenario = history.run.currentScenario
        let starts = [predecessor?.overlay, history.run.scenario.overlay].compactMap(\.self)
        let changes = history.appliedEntries.compactMap(\.liveCommand.overlay)
        update(topologyHistory: starts + changes + [scenario.overlay], in: scenario)
    }

    /// Adds the topologies in `path`, and computes the rows that are missing or out of date. `path`
    /// lists the topologies that the run has had, in order, and ends with that of `scenario`.
    mutating func update(topologyHistory path: [Overlay], in scenario: Scenario) {
        let present = Conditions(scenario)
        guard present != conditions || path != lastPath else { return }

        let validRows = present == conditions ? rows : []
        conditions = present
        lastPath = path
        updateLoadedOrEditedGraph(along: path)

        let size = present.baseNodeCount
        let variants = Self.variants(of: scenario, with: tried + path, nodeCount: size)
        tried = variants.map(\.overlay)

        // A single topology has nothing to be compared with, so its profile is not computed.
        let comparable = variants.filter { Self.isComparable($0, atSize: size) }
        let shown = comparable.count > 1 ? comparable : []
        rows = shown.map { variant in
            if let row = validRows.first(where: { $0.overlay == variant.overlay }) { return row }
            return Row(
                overlay: variant.overlay, nodeCount: variant.nodeCount,
                profile: FloodProfile(variant))
        }
        currentRowIndex = rows.firstIndex { $0.overlay == scenario.overlay }
    }

    /// Remembers the latest loaded or edited graph in `path`. If the user has since gone back to
    /// the same graph without its edits, remembers that instead.
    private mutating func updateLoadedOrEditedGraph(along path: [Overlay]) {
        // Overlays with different seeds are unequal, so give all the default seed (`withDefaultSeed`),
        // which the standard topologies have.
        for overlay in path.map(\.withDefaultSeed) {
            let isStandard = Scenario.topologyOrder.contains(overlay)
            let discardsEdits = overlay == loadedOrEditedGraph?.base.withDefaultSeed
            if !isStandard || discardsEdits { loadedOrEditedGraph = overlay }
        }
    }

    /// Returns a copy of `scenario` for each distinct topology in `overlays`. A copy has
    /// `nodeCount` nodes, unless its topology has a fixed size.
    private static func variants(
        of scenario: Scenario, with overlays: [Overlay], nodeCount: Int
    ) -> [Scenario] {
        var variants: [Scenario] = []
        for overlay in overlays {
            var variant = scenario
            // The setter gives a random topology the seed of `scenario`. So one that was tried with
            // two seeds is kept once.
            variant.overlay = overlay
            variant.nodeCount = overlay.requiredNodeCount ?? nodeCount
            let isNew = !variants.contains { $0.overlay == variant.overlay }
            if isNew { variants.append(variant) }
        }
        return variants
    }

    /// Returns true if `variant` belongs in a table of clusters of `size` nodes. A grid of 25 with
    /// an added node belongs in the table for 25, but a loaded graph of 30 nodes does not.
    private static func isComparable(_ variant: Scenario, atSize size: Int) -> Bool {
        let supportedSizes = variant.overlay.nodeCounts
        guard supportedSizes.contains(variant.nodeCount) else { return false }

        let hasThatSize = variant.nodeCount == size
        let hadThatSizeBeforeEdits = variant.overlay.baseNodeCount == size
        return hasThatSize || hadThatSizeBeforeEdits
    }

    // MARK: Comparing two rows

    /// The inputs of a comparison, as the key of its cache.
    private struct Pairing: Equatable {
        let graphs: Pair<Row>
        let nodeStates: [NodeState]
    }

    private static let comparisons = Cache<Pairing, TopologyComparison>()

    /// Compares the topology of `snapshot` with the `previous` topology. Returns nil if the table
    /// lacks either.
    func comparison(with previous: Overlay, in snapshot: ClusterSnapshot) -> TopologyComparison? {
        // The rows have the present seed, but `previous` may have another, so ignore the seeds.
        let previousIndex = rows.firstIndex {
            $0.overlay.withDefaultSeed == previous.withDefaultSeed
        }
        guard let currentRowIndex, let previousIndex, previousIndex != currentRowIndex else {
            return nil
        }

        let states = snapshot.nodeStates
        let graphs = Pair(baseline: rows[previousIndex], changed: rows[currentRowIndex])
        func canStartValue(at origin: NodeID) -> Bool {
            origin.index < states.count && states[origin.index] == .running
        }
        return Self.comparisons.value(for: Pairing(graphs: graphs, nodeStates: states)) {
            TopologyComparison(graphs, usable: canStartValue)
        }
    }
}

extension ClusterSnapshot {
    /// True if values travel over the links of the scenario's topology, so that the table applies.
    /// Some protocols choose their own links, and real nodes may ignore the links that they get.
    var followsTopology: Bool {
        scenario.broadcastProtocol.routing == .scenarioTopology && !protocolFileReportsLinks
            && !ignoresTopology
    }
}
