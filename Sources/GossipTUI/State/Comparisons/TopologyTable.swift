import Drawing
import Engine

/// The topologies that the user has tried, each with its `FloodProfile` under the present settings.
///
/// A row stays after a seek or a restart. It is computed again only if a setting changes on which
/// it depends.
///
/// Most topologies are built for whatever size the cluster has. A topology has a *fixed size* if it
/// is a graph from a file, or if the user's edits add or remove nodes. The *table size* is the
/// cluster's size before such edits.
struct TopologyTable: Hashable {
    struct Row: Hashable {
        let topology: ClusterTopology
        let nodeCount: Int
        let profile: FloodProfile
    }

    /// The settings on which the profiles depend.
    private struct Conditions: Hashable {
        let tableSize: Int
        let seed: UInt64
        /// The mean latency of a link, if all links are alike. The next two
        /// settings can make the links differ.
        let latency: TimeSpan
        let latencyMap: LatencyMap?
        let linkLatencies: LinkLatencies?
        let batchInterval: TimeSpan?

        init(_ scenario: Scenario) {
            let network = scenario.network
            // `baseNodeCount` is a fixed size before the edits; nil if the size is not fixed.
            tableSize = scenario.topology.baseNodeCount ?? scenario.nodeCount
            seed = scenario.seed
            // If all links are alike, any pair of nodes gives their latency.
            latency = network.latency(from: NodeID(0), to: NodeID(0)).mean
            latencyMap = network.latencyMap
            linkLatencies = network.linkLatencies
            batchInterval = scenario.broadcastProtocol.batching.interval
        }
    }

    /// The rows in the order in which they were first tried; empty until there are two.
    private(set) var rows: [Row] = []
    private(set) var currentRowIndex: Int?
    /// The user's own entry in the cycle of topologies that the key `t` steps through; nil until a
    /// topology is loaded or edited. A loaded graph is added to the cycle. An edited grid replaces
    /// the plain grid, and becomes the plain grid again if the user discards the edits.
    private(set) var extraTopologyInCycle: ClusterTopology?
    /// All topologies so far, without repetitions, and with the present seed. Those that do not fit
    /// the table size have no row.
    private var tried: [ClusterTopology] = []
    /// The conditions under which `rows` were computed; nil before the first update.
    private var conditions: Conditions?
    /// The topology history at the latest update, kept to notice when nothing has changed.
    private var lastTopologyHistory: [ClusterTopology] = []

    /// True if there is something to compare.
    var isShown: Bool { rows.count > 1 }

    // MARK: Updating the rows

    /// Adds the topologies of the run up to the moment that `runHistory` shows.
    ///
    /// `predecessor` is the scenario of the run that this run has replaced, if the two are
    /// compared. Its topology is added first, because the table of a reopened session starts empty,
    /// and would lack it.
    mutating func update(from runHistory: RunHistory, after predecessor: Scenario?) {
        let scenario = runHistory.run.currentScenario
        let starts = [predecessor?.topology, runHistory.run.scenario.topology].compactMap(\.self)
        let changes = runHistory.appliedEntries.compactMap(\.command.topology)
        update(topologyHistory: starts + changes + [scenario.topology], in: scenario)
    }

    /// Adds the topologies that the run has had, and computes the rows that are missing or out of
    /// date. `topologyHistory` lists them in order, and ends with that of `scenario`.
    mutating func update(topologyHistory: [ClusterTopology], in scenario: Scenario) {
        let present = Conditions(scenario)
        guard present != conditions || topologyHistory != lastTopologyHistory else { return }

        let reusableRows = present == conditions ? rows : []
        conditions = present
        lastTopologyHistory = topologyHistory
        for topology in topologyHistory { updateExtraTopology(with: topology) }

        tried = Self.distinctTopologies(in: tried + topologyHistory, seed: scenario.seed)
        let variants = tried.compactMap {
            Self.variant(of: scenario, with: $0, tableSize: present.tableSize)
        }

        // A single topology has nothing to be compared with, so its profile is not computed.
        let shown = variants.count > 1 ? variants : []
        rows = shown.map { variant in
            if let row = reusableRows.first(where: { $0.topology == variant.topology }) {
                return row
            }
            return Row(
                topology: variant.topology, nodeCount: variant.nodeCount,
                profile: FloodProfile(variant))
        }
        currentRowIndex = rows.firstIndex { $0.topology == scenario.topology }
    }

    /// Returns `topologies` without repetitions, after giving each the `seed`. A random topology
    /// that was tried with two seeds is thus kept once.
    private static func distinctTopologies(in topologies: [ClusterTopology], seed: UInt64)
        -> [ClusterTopology]
    {
        var distinct: [ClusterTopology] = []
        for topology in topologies {
            let seeded = topology.seeded(seed)
            if !distinct.contains(seeded) { distinct.append(seeded) }
        }
        return distinct
    }

    /// Returns a copy of `scenario` with the topology `topology`; nil if that topology does not
    /// belong in the table for clusters of `tableSize` nodes.
    private static func variant(
        of scenario: Scenario, with topology: ClusterTopology, tableSize: Int
    )
        -> Scenario?
    {
        guard let nodeCount = rowNodeCount(of: topology, tableSize: tableSize) else { return nil }

        var variant = scenario
        variant.topology = topology
        variant.nodeCount = nodeCount
        return variant
    }

    /// Returns the number of nodes in the row of `topology`; nil if it gets no row. A topology of
    /// fixed size must have the table size before or after its edits. For a table size of 25:
    ///
    ///     topology                        before edits   after edits   result
    ///     a plain grid                    not fixed      not fixed     25
    ///     a grid of 25 with a node added  25             26            26
    ///     a loaded graph of 30 nodes      30             30            nil
    private static func rowNodeCount(of topology: ClusterTopology, tableSize: Int) -> Int? {
        guard let sizeBeforeEdits = topology.baseNodeCount,
            let sizeAfterEdits = topology.requiredNodeCount
        else {
            // The size is not fixed, but a topology supports only a certain range of sizes.
            return topology.nodeCounts.contains(tableSize) ? tableSize : nil
        }
        let fitsTable = sizeBeforeEdits == tableSize || sizeAfterEdits == tableSize
        return fitsTable ? sizeAfterEdits : nil
    }

    private mutating func updateExtraTopology(with seeded: ClusterTopology) {
        // `topologyOrder` lists the standard topologies with the default seed, and `==` compares
        // seeds too.
        let topology = seeded.withDefaultSeed
        let isLoadedOrEdited = !Scenario.topologyOrder.contains(topology)
        let extraWithoutEdits = extraTopologyInCycle?.base.withDefaultSeed
        let discardsEdits = topology == extraWithoutEdits
        if isLoadedOrEdited || discardsEdits { extraTopologyInCycle = topology }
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
    func comparison(with previous: ClusterTopology, in snapshot: ClusterSnapshot)
        -> TopologyComparison?
    {
        // The rows have the present seed, but `previous` may have another, so ignore the seeds.
        let previousIndex = rows.firstIndex {
            $0.topology.withDefaultSeed == previous.withDefaultSeed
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

extension TopologyTable.Row {
    private struct Search: Equatable {
        let topology: ClusterTopology
        let nodeCount: Int
        let origin: NodeID
    }

    private static let hopCounts = Cache<Search, Int>()

    /// Returns the hops from `origin` to the farthest node; nil if the graph is not connected, or
    /// lacks that node. In a large graph, the `profile` has only a few origins, so this may search.
    func hopCount(from origin: NodeID) -> Int? {
        guard profile.hops != nil, origin.index < nodeCount else { return nil }
        if let flood = profile.floods.first(where: { $0.origin == origin }) {
            return flood.hopCount
        }

        let key = Search(topology: topology, nodeCount: nodeCount, origin: origin)
        return Self.hopCounts.value(for: key) {
            var search = BreadthFirstSearch(topology.neighbors(nodeCount: nodeCount))
            return search.run(from: origin).hopCount
        }
    }
}
