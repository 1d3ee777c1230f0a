import Engine

/// The reach and the cost of a flood over one topology, computed from its graph.
struct FloodProfile: Hashable {
    /// The number of links; of arcs if the graph is directed.
    let linkCount: Int
    /// The paths from all origins or, in a large graph, from a few; nil if some node cannot reach
    /// another.
    let hops: HopStatistics?
    /// The time from the worst origin to the last node, at mean latencies and with the longest wait
    /// for every batch; nil if there is no diameter.
    let worstLatency: TimeSpan?

    /// The limit of nodes times arcs for a search from every node: a grid of 2,500 nodes.
    private static let maxWork = 31_000_000

    /// Creates the profile of the topology of `scenario`. O(n links) within `maxWork`, and O(links)
    /// beyond.
    init(_ scenario: Scenario) {
        let neighbors = scenario.overlay.neighbors(nodeCount: scenario.nodeCount)
        let graph = TopologyGraph(neighbors: neighbors)
        linkCount = graph.linkCount
        hops = graph.hopStatistics(stepLimit: Self.maxWork, sampleLimit: 2)
        let wait = scenario.broadcastProtocol.batching.interval ?? .zero
        worstLatency = hops.map { hops in
            guard let map = scenario.network.latencyMap else {
                let latency = TimeSpan.milliseconds(
                    Int64(scenario.network.latency.meanMilliseconds))
                return (latency + wait) * Int64(hops.diameter)
            }
            return (hops.searches + [hops.longest])
                .map { Self.latency(from: $0.origin.index, neighbors, map, wait: wait) }
                .reduce(.zero, max)
        }
    }

    /// The largest number of hops between two nodes; a lower bound unless `isExact`.
    var diameter: Int? { hops?.diameter }

    var isExact: Bool { hops?.isExact ?? true }

    /// The messages for a single value from the worst origin; nil if there is no diameter.
    var messageCount: Int? { hops?.floodMessageCounts.upperBound }

    /// Entry i is the number of hops from node i to the farthest node; empty unless `isExact`.
    var eccentricities: [Int] { isExact ? hops?.searches.map(\.hopCount) ?? [] : [] }

    /// Returns the time to the last node when links differ in latency (Bellman-Ford with a queue).
    private static func latency(
        from origin: Int, _ neighbors: [[NodeID]], _ map: LatencyMap, wait: TimeSpan
    ) -> TimeSpan {
        var times = [TimeSpan?](repeating: nil, count: neighbors.count)
        times[origin] = .zero
        var queue: ArraySlice<(node: Int, time: TimeSpan)> = [(origin, .zero)]
        while let (node, time) = queue.popFirst() {
            guard times[node] == time else { continue }
            for next in neighbors[node] {
                let latency = map.meanMilliseconds(from: NodeID(node), to: next)
                let arrival = time + wait + TimeSpan.milliseconds(Int64(latency))
                guard times[next.index].map({ arrival < $0 }) ?? true else { continue }
                times[next.index] = arrival
                queue.append((next.index, arrival))
            }
        }
        return times.compactMap(\.self).reduce(.zero, max)
    }
}
