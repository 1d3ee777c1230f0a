import Engine

/// The hops, the time and the messages that a flood needs in one topology.
///
/// The figures are computed from the graph rather than measured, because the worst case needs a
/// flood from every origin.
struct FloodProfile: Hashable {
    /// The hops and the time that a value needs from one origin to the last node.
    struct Flood: Hashable {
        let origin: NodeID
        let hopCount: Int
        /// The time at mean latencies, with the longest wait for every batch.
        let time: TimeSpan
    }

    /// The number of links, or of arcs (one-way links) if the graph is directed.
    let linkCount: Int
    /// The paths from all origins or, in a large graph, from a few; nil if some node cannot reach
    /// another.
    let hops: HopStatistics?
    /// A flood from each origin of `hops` and from node 0, by ascending origin; empty if `hops` is
    /// nil.
    let floods: [Flood]
    /// The time of the slowest flood; nil if there is none.
    let worstLatency: TimeSpan?

    /// The most steps for a search from every node, enough for a grid of 2,500 nodes. A graph that
    /// needs more steps is searched only from a sample of its nodes.
    static let maxWork = 31_000_000

    /// Returns the most origins in that sample. Each origin costs a search of the whole graph,
    /// so the largest clusters get fewer.
    private static func sampleLimit(nodeCount: Int) -> Int { nodeCount > 20_000 ? 2 : 8 }

    /// Creates the profile of the topology of `scenario`. O(nodes × links) within `maxWork`, and
    /// O(links) beyond.
    init(_ scenario: Scenario, maxWork: Int = maxWork) {
        let neighbors = scenario.topology.neighbors(nodeCount: scenario.nodeCount)
        let graph = TopologyGraph(neighbors: neighbors)
        linkCount = graph.linkCount
        hops = graph.hopStatistics(
            stepLimit: maxWork, sampleLimit: Self.sampleLimit(nodeCount: scenario.nodeCount))

        // `hops` has a breadth-first search from each origin. Its `longest` search is one of those,
        // or an extra search from outside the sample. Include it exactly once in either case.
        var searches: [BreadthFirstSearch.Reach] = []
        if let hops {
            searches = hops.searches.filter { $0.origin != hops.longest.origin } + [hops.longest]

            // Node 0 is a grid's corner and a tree's root, so the flood from there is the clearest.
            if !searches.contains(where: { $0.origin == NodeID(0) }) {
                var search = BreadthFirstSearch(neighbors)
                searches.append(search.run(from: NodeID(0)))
            }
        }

        let times = FloodTimes(over: neighbors, in: scenario)
        floods = searches.sorted { $0.origin < $1.origin }.map {
            times.flood(from: $0.origin, hopCount: $0.hopCount)
        }
        worstLatency = floods.map(\.time).max()
    }

    /// The largest number of hops between two nodes; a lower bound unless `isExact`, which the
    /// screen marks with `+`.
    var diameter: Int? { floods.map(\.hopCount).max() }

    /// True unless the paths were measured from only a sample of the origins.
    var isExact: Bool { hops?.isExact ?? true }

    /// The messages for a single value from the worst origin; nil if there is no diameter.
    var messageCount: Int? { hops?.floodMessageCounts.upperBound }

    /// Entry i is the number of hops from node i to the farthest node; empty unless `isExact`.
    var eccentricities: [Int] { isExact ? floods.map(\.hopCount) : [] }
}

extension ClusterSnapshot {
    /// True if a value takes the time that a `FloodProfile` computes: nodes forward it at once, and
    /// neither chance, gossip nor a fault changes that.
    var floodsAsComputed: Bool {
        let spreading = scenario.broadcastProtocol
        let isPlainFlood =
            spreading.rule.floods && spreading.forwardsAtOnce && spreading.antiEntropy == nil
        let network = scenario.network
        let isPredictable = network.latency.distribution == .constant && !scenario.hasSlowSenders
        return isPlainFlood && isPredictable && network.loss == .zero && faults.isEmpty
    }
}

/// The time of each hop of a flood: the mean latency, and the longest wait for a batch.
private struct FloodTimes {
    private enum HopTimes {
        /// Every hop takes this time.
        case equal(TimeSpan)
        /// Entry [i][k] is the time from node i to `neighbors[i][k]`.
        case perLink(microseconds: [[Int64]])
    }

    private let neighbors: [[NodeID]]
    private let hopTimes: HopTimes

    init(over neighbors: [[NodeID]], in scenario: Scenario) {
        let network = scenario.network
        let batchWait = scenario.broadcastProtocol.batching.interval ?? .zero
        var routes = RouteCache()
        func hopTime(from source: NodeID, to destination: NodeID) -> TimeSpan {
            network.latency(from: source, to: destination, routes: &routes).mean + batchWait
        }

        self.neighbors = neighbors
        if network.hasSingleMeanLatency {
            // All links are equal, so any pair of nodes gives their time.
            hopTimes = .equal(hopTime(from: NodeID(0), to: NodeID(0)))
        } else {
            let microseconds = neighbors.enumerated().map { source, destinations in
                destinations.map { hopTime(from: NodeID(source), to: $0).microseconds }
            }
            hopTimes = .perLink(microseconds: microseconds)
        }
    }

    /// Returns the flood from `origin`, whose farthest node is `hopCount` hops away.
    func flood(from origin: NodeID, hopCount: Int) -> FloodProfile.Flood {
        let time =
            switch hopTimes {
            case .equal(let hopTime): hopTime * Int64(hopCount)
            case .perLink(let microseconds): longestTime(from: origin, over: microseconds)
            }
        return FloodProfile.Flood(origin: origin, hopCount: hopCount, time: time)
    }

    /// Returns the time of the quickest path to the farthest node, by Dijkstra's algorithm.
    private func longestTime(from origin: NodeID, over hopMicroseconds: [[Int64]]) -> TimeSpan {
        let times = RouteCache.times(from: origin, nodeCount: neighbors.count) { node, relax in
            for (next, time) in zip(neighbors[node.index], hopMicroseconds[node.index]) {
                relax(next, time)
            }
        }
        // A node that cannot be reached has the time `.max`.
        return .microseconds(times.filter { $0 < .max }.max() ?? 0)
    }
}
