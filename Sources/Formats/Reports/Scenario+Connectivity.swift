package import Engine

/// Warns if the topology (`overlay`) of a scenario keeps some nodes from reaching others:
/// `… has 2 parts that are not connected`.
extension Scenario {
    /// A warning if the links do not lead from every node to every other; otherwise nil. O(links).
    package var connectivityWarning: String? {
        // A topology with a regular shape, such as a grid, is checked only if it has `edits`,
        // each of which adds or removes a link or a node.
        let isUsersGraph = overlay.givenGraph != nil
        let mayBeDisconnected = overlay.isRandom || isUsersGraph || !overlay.edits.isEmpty
        guard mayBeDisconnected else { return nil }

        let outgoing = overlay.neighbors(nodeCount: nodeCount)
        let incoming = overlay.isUndirected ? outgoing : Self.reversingLinks(outgoing)
        let name = overlay.title + seedSuffixIfRandom

        // A search that follows links in both directions visits one whole part of the graph.
        let partCount = Self.searchCount(along: [outgoing, incoming])
        if partCount > 1 { return "\(name) has \(partCount) parts that are not connected" }
        if overlay.isUndirected { return nil }

        // Every node reaches every other if the first node reaches all, and all reach the first.
        let isStronglyConnected =
            Self.searchCount(along: [outgoing]) <= 1 && Self.searchCount(along: [incoming]) <= 1
        if isStronglyConnected { return nil }
        return "the one-way links of \(name) do not lead from every node to every other"
    }

    /// The `connectivityWarning`, if the protocol sends values along the links or draws its random
    /// peers from a node's neighbours; otherwise nil.
    package var unreachableNodesWarning: String? {
        let followsLinks =
            broadcastProtocol.routing == .scenarioTopology || broadcastProtocol.gossipsWithNeighbors
        return followsLinks ? connectivityWarning : nil
    }

    /// Returns for each node the nodes that have a link to it.
    private static func reversingLinks(_ outgoing: [[NodeID]]) -> [[NodeID]] {
        var incoming = [[NodeID]](repeating: [], count: outgoing.count)
        for (source, targets) in outgoing.enumerated() {
            for target in targets { incoming[target.index].append(NodeID(source)) }
        }
        return incoming
    }

    /// Returns the number of depth-first searches that it takes to visit all nodes. A search may
    /// follow the links of any of `graphs`, each of which has a list of neighbours per node.
    private static func searchCount(along graphs: [[[NodeID]]]) -> Int {
        var isVisited = [Bool](repeating: false, count: graphs[0].count)
        var count = 0
        for start in isVisited.indices where !isVisited[start] {
            count += 1

            isVisited[start] = true
            var stack = [start]
            while let node = stack.popLast() {
                for graph in graphs {
                    for next in graph[node] where !isVisited[next.index] {
                        isVisited[next.index] = true
                        stack.append(next.index)
                    }
                }
            }
        }
        return count
    }
}
