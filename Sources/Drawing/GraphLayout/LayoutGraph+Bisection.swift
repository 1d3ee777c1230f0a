/// Cutting a graph into two halves with few links between them (minimum bisection).
///
/// This is a heuristic: it tries several first guesses, lets `GraphCut` improve each, and keeps
/// the best.
extension LayoutGraph {
    /// The limits on the number of attempts for one cut, each of which makes a few guesses.
    private static let minAttemptCount = 2
    private static let maxAttemptCount = 16
    /// The limit on the attempts times the size of the graph, unless `minAttemptCount` exceeds it.
    private static let maxCutWork = 1_000_000
    /// The fewest pivots from which the layout for the guesses is made.
    private static let minCutPivotCount = 4

    /// Returns a cut with few links into two halves, whose sizes differ by at most one. Entry i is
    /// true if node i is not on the side of node 0. O((n + links) log n).
    package func bisection() -> [Bool] {
        // The half that is being filled has the side true, and lacks `missingCount` nodes.
        var sides = [Bool](repeating: false, count: nodeCount)
        var missingCount = nodeCount / 2

        // Fill one half with whole components, which cuts no link.
        var smallestLeftOver: Component?
        for component in components {
            guard component.nodes.count <= missingCount else {
                // The components come largest first, so this one is the smallest so far.
                smallestLeftOver = component
                continue
            }
            for node in component.nodes { sides[node] = true }
            missingCount -= component.nodes.count
        }

        // Cut the nodes that are still missing out of the smallest component that did not fit.
        if missingCount > 0, let component = smallestLeftOver {
            let isChosen = component.graph.chooseSide(count: missingCount)
            for (node, side) in zip(component.nodes, isChosen) { sides[node] = side }
        }

        // Name the sides so that node 0 is on the false side.
        return sides.map { $0 != sides[0] }
    }

    /// Chooses `count` nodes of a connected graph that have few links to the others. Entry i is
    /// true if node i is chosen.
    ///
    /// Each guess takes the first `count` nodes in some order. Most of the orders tend to keep
    /// neighbours together.
    private func chooseSide(count: Int) -> [Bool] {
        // The size of the graph is the number of its nodes and of the ends of its links.
        let graphSize: Int = neighbors.reduce(nodeCount) { $0 + $1.count }
        let affordableCount = min(Self.maxAttemptCount, Self.maxCutWork / graphSize)
        let attemptCount = max(Self.minAttemptCount, affordableCount)
        let isVeryLarge = affordableCount <= Self.minAttemptCount

        // The pivots give a quick layout in the plane, and each attempt starts its searches at one
        // of them.
        let pivots = Pivots(of: self, count: max(Self.minCutPivotCount, attemptCount))
        let points = pivots.roughLayout()

        var best = GraphCut(self, separating: 0..<count)
        best.improve()

        var direction = LayoutPoint(x: 1, y: 0)
        for attempt in 0..<attemptCount {
            // The orders are: across the layout in `direction`, depth first and, unless the graph
            // is very large, breadth first.
            let origin = pivots.nodes[attempt % pivots.nodes.count]
            var orders = [
                sortedIndices(by: points.map { $0.dot(direction) }), depthFirstOrder(from: origin),
            ]
            if !isVeryLarge {
                var hops = [Int](repeating: Self.unreached, count: nodeCount)
                orders.append(search(from: [origin], hops: &hops))
            }

            for order in orders {
                var cut = GraphCut(self, separating: order[..<count])
                cut.improve()
                if cut.linkCount < best.linkCount { best = cut }
            }

            // Turn by the angle of the unit vector (0.6, 0.8), about 53 degrees. No multiple of
            // that angle is a full turn, so each attempt has a new direction.
            direction = direction.rotated(by: LayoutPoint(x: 0.6, y: 0.8))
        }
        return best.sides
    }

    /// Returns the nodes in preorder, which keeps the subtrees of a tree together.
    private func depthFirstOrder(from origin: Int) -> [Int] {
        var isVisited = [Bool](repeating: false, count: nodeCount)
        var stack = [origin]
        var order: [Int] = []
        while let node = stack.popLast() {
            if isVisited[node] { continue }
            isVisited[node] = true
            order.append(node)
            for other in neighbors[node] where !isVisited[other] { stack.append(other) }
        }
        return order
    }
}
