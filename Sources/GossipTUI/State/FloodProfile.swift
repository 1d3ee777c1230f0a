import Engine

/// The reach and the cost of a flood over one topology. They are computed from its graph rather
/// than measured, because the worst case needs every origin.
struct FloodProfile: Hashable {
    /// The way of a value from one node to the last node.
    struct Flood: Hashable {
        let origin: NodeID
        let hopCount: Int
        /// The time at mean latencies, with the longest wait for every batch.
        let time: TimeSpan
    }

    /// The number of links; of arcs if the graph is directed.
    let linkCount: Int
    /// The paths from all origins or, in a large graph, from a few; nil if some node cannot reach
    /// another.
    let hops: HopStatistics?
    /// The floods from the same origins, ascending.
    let floods: [Flood]
    /// The time of the slowest flood; nil if there is none.
    let worstLatency: TimeSpan?

    /// The limit of nodes times arcs for a search from every node: a grid of 2,500 nodes.
    static let maxWork = 31_000_000

    /// Creates the profile of the topology of `scenario`. O(n links) within `maxWork`, and O(links)
    /// beyond.
    init(_ scenario: Scenario, maxWork: Int = maxWork) {
        let neighbors = scenario.overlay.neighbors(nodeCount: scenario.nodeCount)
        let graph = TopologyGraph(neighbors: neighbors)
        linkCount = graph.linkCount
        hops = graph.hopStatistics(
            stepLimit: maxWork, sampleLimit: scenario.nodeCount > 20_000 ? 2 : 8)
        let searches = hops.map { hops in
            hops.searches.filter { $0.origin != hops.longest.origin } + [hops.longest]
        }
        let times = FloodTimes(over: neighbors, in: scenario)
        floods = (searches ?? []).sorted { $0.origin < $1.origin }.map {
            times.flood(from: $0.origin, hopCount: $0.hopCount)
        }
        worstLatency = floods.map(\.time).max()
    }

    /// The largest number of hops between two nodes; a lower bound unless `isExact`, which the
    /// screen marks with `+`.
    var diameter: Int? { hops?.diameter }

    var isExact: Bool { hops?.isExact ?? true }

    /// The messages for a single value from the worst origin; nil if there is no diameter.
    var messageCount: Int? { hops?.floodMessageCounts.upperBound }

    /// Entry i is the number of hops from node i to the farthest node; empty unless `isExact`.
    var eccentricities: [Int] { isExact ? floods.map(\.hopCount) : [] }
}

/// The time of each hop of a flood: the mean latency, and the longest wait for a batch.
private struct FloodTimes {
    private let neighbors: [[NodeID]]
    /// The time of every hop; nil if the links differ.
    private let constant: TimeSpan?
    /// The microseconds of each hop, in the order of `neighbors`; empty if they are constant.
    private let lengths: [[Int64]]

    init(over neighbors: [[NodeID]], in scenario: Scenario) {
        let (network, wait) = (scenario.network, scenario.broadcastProtocol.batching.interval)
        var routes = RouteCache()
        let hop = { (source: Int, destination: NodeID) -> TimeSpan in
            network.latency(from: NodeID(source), to: destination, routes: &routes).mean
                + (wait ?? .zero)
        }
        self.neighbors = neighbors
        constant = network.hasEqualLinks ? hop(0, NodeID(0)) : nil
        lengths = (network.hasEqualLinks ? [] : neighbors).enumerated().map { source, list in
            list.map { hop(source, $0).microseconds }
        }
    }

    func flood(from origin: NodeID, hopCount: Int) -> FloodProfile.Flood {
        let time = constant.map { $0 * Int64(hopCount) } ?? longestTime(from: origin)
        return FloodProfile.Flood(origin: origin, hopCount: hopCount, time: time)
    }

    private func longestTime(from origin: NodeID) -> TimeSpan {
        let times = RouteCache.times(from: origin, nodeCount: neighbors.count) { node, relax in
            for (next, length) in zip(neighbors[node.index], lengths[node.index]) {
                relax(next, length)
            }
        }
        return .microseconds(times.filter { $0 < .max }.max() ?? 0)
    }
}
