import Engine

/// The reach and the cost of a flood over one topology, computed from its graph.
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
    private static let maxWork = 31_000_000

    /// Creates the profile of the topology of `scenario`. O(n links) within `maxWork`, and O(links)
    /// beyond.
    init(_ scenario: Scenario) {
        let neighbors = scenario.overlay.neighbors(nodeCount: scenario.nodeCount)
        let graph = TopologyGraph(neighbors: neighbors)
        linkCount = graph.linkCount
        hops = graph.hopStatistics(
            stepLimit: Self.maxWork, sampleLimit: scenario.nodeCount > 20_000 ? 2 : 8)
        let searches = hops.map { hops in
            hops.searches.filter { $0.origin != hops.longest.origin } + [hops.longest]
        }
        floods = (searches ?? []).sorted { $0.origin < $1.origin }.map {
            Flood(from: $0.origin, hopCount: $0.hopCount, over: neighbors, in: scenario)
        }
        worstLatency = floods.map(\.time).max()
    }

    /// The largest number of hops between two nodes; a lower bound unless `isExact`.
    var diameter: Int? { hops?.diameter }

    var isExact: Bool { hops?.isExact ?? true }

    /// The messages for a single value from the worst origin; nil if there is no diameter.
    var messageCount: Int? { hops?.floodMessageCounts.upperBound }

    /// Entry i is the number of hops from node i to the farthest node; empty unless `isExact`.
    var eccentricities: [Int] { isExact ? floods.map(\.hopCount) : [] }

    /// Returns the flood from `origin` in the topology of `scenario`, and the number of nodes that
    /// each hop reaches for the first time. O(n + links).
    static func front(from origin: NodeID, in scenario: Scenario) -> (flood: Flood, sizes: [Int]) {
        let neighbors = scenario.overlay.neighbors(nodeCount: scenario.nodeCount)
        let hops = distances(from: origin, over: neighbors) { _, _ in 1 }
        var sizes = [Int](repeating: 0, count: Int(hops.max() ?? 0))
        for hop in hops where hop > 0 { sizes[Int(hop) - 1] += 1 }
        return (Flood(from: origin, hopCount: sizes.count, over: neighbors, in: scenario), sizes)
    }

    /// Returns the lengths of the shortest paths from `origin` to the nodes that it can reach
    /// (Bellman-Ford with a queue).
    fileprivate static func distances(
        from origin: NodeID, over neighbors: [[NodeID]], length: (NodeID, NodeID) -> Int64
    ) -> [Int64] {
        var distances = [Int64](repeating: .max, count: neighbors.count)
        distances[origin.index] = 0
        var queue: ArraySlice<(node: NodeID, distance: Int64)> = [(origin, 0)]
        while let (node, distance) = queue.popFirst() {
            guard distances[node.index] == distance else { continue }
            for next in neighbors[node.index] {
                let longer = distance + length(node, next)
                guard longer < distances[next.index] else { continue }
                distances[next.index] = longer
                queue.append((next, longer))
            }
        }
        return distances.filter { $0 < .max }
    }
}

extension FloodProfile.Flood {
    fileprivate init(
        from origin: NodeID, hopCount: Int, over neighbors: [[NodeID]], in scenario: Scenario
    ) {
        (self.origin, self.hopCount) = (origin, hopCount)
        let wait = scenario.broadcastProtocol.batching.interval ?? .zero
        let hop = { (source: NodeID, destination: NodeID) -> TimeSpan in
            let latency = scenario.network.latency(from: source, to: destination)
            return wait + .milliseconds(Int64(latency.meanMilliseconds))
        }
        guard scenario.network.latencyMap != nil else {
            time = hop(origin, origin) * Int64(hopCount)
            return
        }
        let times = FloodProfile.distances(from: origin, over: neighbors) {
            hop($0, $1).microseconds
        }
        time = .microseconds(times.max() ?? 0)
    }
}
