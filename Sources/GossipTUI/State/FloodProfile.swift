import Engine

/// The reach and the cost of a flood over one topology, computed from its graph.
struct FloodProfile: Hashable {
    /// The number of links; of arcs if the graph is directed.
    let linkCount: Int
    /// Entry i is the number of hops from node i to the farthest node. Empty in a large graph,
    /// where the other numbers come from a few origins, and the diameter is a lower bound.
    let eccentricities: [Int]
    /// The largest number of hops between two nodes; nil if some node cannot reach another.
    let diameter: Int?
    /// Two nodes that are so many hops apart; empty if there is no diameter.
    let farthestPair: [NodeID]
    /// The time from the worst origin to the last node, at mean latencies and with the longest wait
    /// for every batch; nil if there is no diameter.
    let worstLatency: TimeSpan?
    /// The messages for a single value, averaged over the origins.
    let messageCount: Double

    var isExact: Bool { !eccentricities.isEmpty }

    /// The limit of nodes times arcs for a search from every node: a grid of 2,500 nodes.
    private static let maxWork = 25_000_000

    /// Creates the profile of the topology of `scenario`. O(n links) within `maxWork`, and O(links)
    /// beyond.
    init(_ scenario: Scenario) {
        let neighbors = scenario.overlay.neighbors(nodeCount: scenario.nodeCount)
        let arcCount = neighbors.reduce(0) { $0 + $1.count }
        linkCount = scenario.overlay.isUndirected ? arcCount / 2 : arcCount
        let isExact = neighbors.count * (arcCount + 1) <= Self.maxWork
        var search = BreadthFirstSearch(neighbors)
        var (floods, totalMessageCount) = ([BreadthFirstSearch.Reach](), 0)
        // In a large graph, each search starts at the farthest node of the previous search.
        for index in 0..<(isExact ? neighbors.count : 3) {
            let farthest = isExact ? nil : floods.last?.farthest
            floods.append(search.run(from: farthest ?? NodeID(index)))
            totalMessageCount += search.floodMessageCount
        }
        eccentricities = isExact ? floods.map(\.hopCount) : []
        diameter = floods.allSatisfy(\.isComplete) ? floods.map(\.hopCount).max() : nil
        let longest = diameter.flatMap { hops in floods.first { $0.hopCount == hops } }
        farthestPair = longest.map { [$0.origin, $0.farthest] } ?? []
        messageCount = Double(totalMessageCount) / Double(floods.count)
        let wait = scenario.broadcastProtocol.batching.interval ?? .zero
        worstLatency = diameter.map { diameter in
            guard let map = scenario.network.latencyMap else {
                let latency = TimeSpan.milliseconds(
                    Int64(scenario.network.latency.meanMilliseconds))
                return (latency + wait) * Int64(diameter)
            }
            return floods.map { Self.latency(from: $0.origin.index, neighbors, map, wait: wait) }
                .reduce(.zero, max)
        }
    }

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
