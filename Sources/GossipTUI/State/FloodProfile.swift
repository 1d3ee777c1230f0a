import Engine

/// The reach and the cost of a flood over one topology. They are computed from its graph rather
/// than measured, because the worst case needs every origin. `TopologyTable` has a profile for each
/// topology that the user has tried, and `RaceCourse` uses it to choose the first origin.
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

        // One breadth-first search for each origin, including the origin of the longest path.
        var searches: [BreadthFirstSearch.Reach] = []
        if let hops {
            searches = hops.searches.filter { $0.origin != hops.longest.origin } + [hops.longest]
        }

        let times = FloodTimes(over: neighbors, in: scenario)
        floods = searches.sorted { $0.origin < $1.origin }.map {
            times.flood(from: $0.origin, hopCount: $0.hopCount)
        }
        worstLatency = floods.map(\.time).max()
    }

    /// The largest number of hops between two nodes; a lower bound unless `isExact`, which the
    /// screen marks with `+`.
    var diameter: Int? { hops?.diameter }

    /// True unless the paths were measured from only a sample of the origins.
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
    private let uniformHopTime: TimeSpan?
    /// The microseconds of each hop, in the order of `neighbors`; empty if all hops are equal.
    private let lengths: [[Int64]]

    init(over neighbors: [[NodeID]], in scenario: Scenario) {
        let network = scenario.network
        let batchWait = scenario.broadcastProtocol.batching.interval ?? .zero
        var routes = RouteCache()
        func hopTime(from source: NodeID, to destination: NodeID) -> TimeSpan {
            network.latency(from: source, to: destination, routes: &routes).mean + batchWait
        }

        self.neighbors = neighbors
        if network.hasEqualLinks {
            uniformHopTime = hopTime(from: NodeID(0), to: NodeID(0))
            lengths = []
        } else {
            uniformHopTime = nil
            lengths = neighbors.enumerated().map { source, destinations in
                destinations.map { hopTime(from: NodeID(source), to: $0).microseconds }
            }
        }
    }

    /// Returns the flood from `origin`, whose farthest node is `hopCount` hops away.
    func flood(from origin: NodeID, hopCount: Int) -> FloodProfile.Flood {
        let time = uniformHopTime.map { $0 * Int64(hopCount) } ?? longestTime(from: origin)
        return FloodProfile.Flood(origin: origin, hopCount: hopCount, time: time)
    }

    /// Returns the time of the quickest path to the farthest node, by Dijkstra's algorithm.
    private func longestTime(from origin: NodeID) -> TimeSpan {
        let times = RouteCache.times(from: origin, nodeCount: neighbors.count) { node, relax in
            for (next, length) in zip(neighbors[node.index], lengths[node.index]) {
                relax(next, length)
            }
        }
        // A node that cannot be reached has the time `.max`.
        return .microseconds(times.filter { $0 < .max }.max() ?? 0)
    }
}
