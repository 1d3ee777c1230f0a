/// A graph to be drawn or cut. Directions, self-loops and duplicate links make no difference.
///
/// All results are deterministic.
package struct LayoutGraph: Sendable {
    /// Entry i holds the nodes that share a link with node i, in ascending order.
    let neighbors: [[Int]]

    /// Creates the graph in which node i is linked to `neighbors[i]`.
    package init(neighbors: [[Int]]) {
        var incoming = [[Int]](repeating: [], count: neighbors.count)
        for node in neighbors.indices {
            for other in neighbors[node] where other != node {
                incoming[other].append(node)
                incoming[node].append(other)
            }
        }
        // Transposing a symmetric graph sorts its lists.
        var lists = [[Int]](repeating: [], count: neighbors.count)
        for node in incoming.indices {
            for other in incoming[node] where lists[other].last != node {
                lists[other].append(node)
            }
        }
        self.neighbors = lists
    }

    private init(sorted neighbors: [[Int]]) { self.neighbors = neighbors }

    package var nodeCount: Int { neighbors.count }

    /// Each link once, with the lower node first.
    var links: [(Int, Int)] {
        var links: [(Int, Int)] = []
        for node in neighbors.indices {
            for other in neighbors[node] where other > node { links.append((node, other)) }
        }
        return links
    }

    /// Returns the number of pairs of links that cross. O(links²).
    package func crossingCount(at points: [LayoutPoint]) -> Int {
        let links = links
        var count = 0
        for (index, (a, b)) in links.enumerated() {
            for (c, d) in links[..<index]
            where LayoutPoint.cross(points[a], points[b], points[c], points[d]) { count += 1 }
        }
        return count
    }

    /// Returns up to `limit` nodes in breadth-first order, and sets their `hops`. Nodes whose
    /// `hops` are not negative count as visited.
    func search(from origins: [Int], hops: inout [Int], limit: Int = .max) -> [Int] {
        var (queue, head) = (origins, 0)
        for origin in origins { hops[origin] = 0 }
        while head < queue.count && queue.count < min(limit, nodeCount) {
            let node = queue[head]
            head += 1
            for other in neighbors[node] where hops[other] < 0 {
                if queue.count >= limit { return queue }
                hops[other] = hops[node] + 1
                queue.append(other)
            }
        }
        return queue
    }

    func hops(from origin: Int) -> [Int] {
        var hops = [Int](repeating: -1, count: nodeCount)
        _ = search(from: [origin], hops: &hops)
        return hops
    }

    /// The connected components, largest first. Node i of `graph` is `nodes[i]` of the whole.
    var components: [(nodes: [Int], graph: LayoutGraph)] {
        var hops = [Int](repeating: -1, count: nodeCount)
        var rank = hops
        var parts: [(nodes: [Int], graph: LayoutGraph)] = []
        for root in 0..<nodeCount where hops[root] < 0 {
            let found = search(from: [root], hops: &hops)
            if found.count == nodeCount { return [(Array(0..<nodeCount), self)] }
            let nodes = found.sorted()
            for index in nodes.indices { rank[nodes[index]] = index }
            parts.append((nodes, LayoutGraph(sorted: nodes.map { neighbors[$0].map { rank[$0] } })))
        }
        return ascending(parts.map { -Double($0.nodes.count) }).map { parts[$0] }
    }
}

/// Returns the indices of `keys` in ascending order of the keys; equal keys keep their order.
func ascending(_ keys: [Double]) -> [Int] { keys.indices.sorted { keys[$0] < keys[$1] } }
