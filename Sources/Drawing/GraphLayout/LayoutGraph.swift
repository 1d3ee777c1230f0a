/// A graph to be drawn or cut. Directions, self-loops and duplicate links make no difference.
///
/// Nodes are numbers from 0. There are three operations, which are all deterministic:
///
/// - `points(keeping:)` gives each node a position in the plane.
/// - `boxes(at:sizes:in:)` fits those positions into the cells of a terminal.
/// - `bisection()` cuts the graph into two halves.
package struct LayoutGraph: Sendable {
    /// A connected part of a graph, with its nodes numbered from 0 again.
    struct Component {
        /// Entry i is the number that node i of `graph` has in the whole graph.
        let nodes: [Int]
        let graph: LayoutGraph
    }

    /// The number of hops that is recorded for a node which a search has not reached.
    static var unreached: Int { -1 }

    /// Entry i holds the nodes that share a link with node i, in ascending order.
    let neighbors: [[Int]]

    /// Creates the graph in which node i is linked to `neighbors[i]`.
    package init(neighbors: [[Int]]) {
        // Enter each link at both of its ends.
        var unsorted = [[Int]](repeating: [], count: neighbors.count)
        for node in neighbors.indices {
            for other in neighbors[node] where other != node {
                unsorted[other].append(node)
                unsorted[node].append(other)
            }
        }

        // Visit the nodes in ascending order, and append each to the lists of its neighbours. This
        // sorts the lists. If a link is a duplicate, the node is already at the end of the list.
        var sorted = [[Int]](repeating: [], count: neighbors.count)
        for node in unsorted.indices {
            for other in unsorted[node] where sorted[other].last != node {
                sorted[other].append(node)
            }
        }
        self.neighbors = sorted
    }

    private init(sorted neighbors: [[Int]]) { self.neighbors = neighbors }

    package var nodeCount: Int { neighbors.count }

    /// Each link once, with the lower node first.
    var links: [(first: Int, second: Int)] {
        var links: [(first: Int, second: Int)] = []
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
            for (c, d) in links[..<index] {
                if LayoutPoint.segmentsCross(points[a], points[b], points[c], points[d]) {
                    count += 1
                }
            }
        }
        return count
    }

    /// Returns up to `limit` nodes in breadth-first order, beginning with `origins`.
    ///
    /// For each node returned, the entry in `hops` becomes the distance from the nearest origin.
    /// The search enters only nodes whose entry is `unreached`, so a caller that keeps `hops` for a
    /// further search excludes the nodes found so far.
    func search(from origins: [Int], hops: inout [Int], limit: Int = .max) -> [Int] {
        // The queue keeps all nodes found, and is the result. `head` is the next node to expand.
        var queue = origins
        var head = 0
        for origin in origins { hops[origin] = 0 }

        // Once all nodes are found, expanding the rest of the queue would only waste time.
        while head < queue.count && queue.count < min(limit, nodeCount) {
            let node = queue[head]
            head += 1
            for other in neighbors[node] where hops[other] == Self.unreached {
                if queue.count >= limit { return queue }
                hops[other] = hops[node] + 1
                queue.append(other)
            }
        }
        return queue
    }

    /// Returns the distance from `origin` to each node; `unreached` where there is no path.
    func hops(from origin: Int) -> [Int] {
        var hops = [Int](repeating: Self.unreached, count: nodeCount)
        _ = search(from: [origin], hops: &hops)
        return hops
    }

    /// The connected components, largest first.
    var components: [Component] {
        var hops = [Int](repeating: Self.unreached, count: nodeCount)
        var numberInComponent = [Int](repeating: 0, count: nodeCount)
        var parts: [Component] = []
        for root in 0..<nodeCount where hops[root] == Self.unreached {
            let found = search(from: [root], hops: &hops)
            // A connected graph is its own component, and needs no renumbering.
            if found.count == nodeCount {
                return [Component(nodes: Array(0..<nodeCount), graph: self)]
            }

            // Renumber the nodes from 0 in ascending order, which keeps the lists sorted.
            let nodes = found.sorted()
            for index in nodes.indices { numberInComponent[nodes[index]] = index }
            let lists = nodes.map { node in neighbors[node].map { numberInComponent[$0] } }
            parts.append(Component(nodes: nodes, graph: LayoutGraph(sorted: lists)))
        }

        let largestFirst = sortedIndices(by: parts.map { -Double($0.nodes.count) })
        return largestFirst.map { parts[$0] }
    }

    // MARK: Cells

    /// Returns a box of the given size for each node, within `area` and without overlaps; nil if
    /// no way to fit them is found. Each size must be at least one cell.
    ///
    /// The picture keeps the shape of `points`, but dense spots are spread out. Where there is
    /// room, boxes leave gaps for links, and keep off the links of other nodes.
    package func boxes(
        at points: [LayoutPoint], sizes: [CellBox.Size], in area: CellBox.Size
    ) -> [CellBox]? {
        precondition(
            points.count == nodeCount && sizes.count == nodeCount,
            "\(points.count) points and \(sizes.count) sizes for \(nodeCount) nodes")
        guard nodeCount > 0 else { return [] }

        let placement = CellPlacement(sizes: sizes, area: area)
        let hasEnoughCells = placement.occupancy(gap: CellPlacement.noGap) <= 1
        let doesEachBoxFit = sizes.allSatisfy { $0.columns <= area.columns && $0.rows <= area.rows }
        guard hasEnoughCells, doesEachBoxFit else { return nil }

        let targets = placement.targets(for: points)

        guard let boxes = placement.boxes(near: targets) else { return nil }

        var annealing = CellAnnealing(self, boxes: boxes, targets: targets, area: area)
        annealing.run()
        return annealing.boxes
    }
}

/// Returns the indices of `keys` in ascending order of the keys; equal keys keep their order.
func sortedIndices(by keys: [Double]) -> [Int] { keys.indices.sorted { keys[$0] < keys[$1] } }
