extension LayoutGraph {
    /// Returns a cut with few links into two halves, whose sizes differ by at most one. Entry i is
    /// true if node i is not on the side of node 0. O((n + links) log n).
    package func bisection() -> [Bool] {
        var sides = [Bool](repeating: false, count: nodeCount)
        var missing = nodeCount / 2
        var rest: (nodes: [Int], graph: LayoutGraph)?
        // Whole components cost nothing. The smallest that does not fit is cut.
        for part in components {
            guard part.nodes.count <= missing else {
                rest = part
                continue
            }
            for node in part.nodes { sides[node] = true }
            missing -= part.nodes.count
        }
        if missing > 0, let rest {
            for (node, side) in zip(rest.nodes, rest.graph.cut(size: missing)) {
                sides[node] = side
            }
        }
        return sides.map { $0 != sides[0] }
    }

    /// Returns `size` nodes of a connected graph with few links to the others. Each attempt starts
    /// from one end of an order of the nodes.
    private func cut(size: Int) -> [Bool] {
        let work: Int = neighbors.reduce(nodeCount) { $0 + $1.count }
        let attempts = max(2, min(16, 1_000_000 / work))
        let pivots = Pivots(of: self, count: max(4, attempts))
        let points = pivots.scaling()
        var direction = LayoutPoint(x: 1, y: 0)
        var best = Cut(self, first: 0..<size)
        best.improve()
        for attempt in 0..<attempts {
            let pivot = attempt % pivots.nodes.count
            var orders = [
                ascending(points.map { $0.x * direction.x + $0.y * direction.y }),
                depthFirstOrder(from: pivots.nodes[pivot]),
            ]
            var hops = [Int](repeating: -1, count: nodeCount)
            if attempts > 2 { orders.append(search(from: [pivots.nodes[pivot]], hops: &hops)) }
            for order in orders {
                var cut = Cut(self, first: order[..<size])
                cut.improve()
                if cut.linkCount < best.linkCount { best = cut }
            }
            // About 53 degrees, which never repeats a direction.
            direction = direction.rotated(by: LayoutPoint(x: 0.6, y: 0.8))
        }
        return best.sides
    }

    /// Returns the nodes in preorder, which keeps the subtrees of a tree together.
    private func depthFirstOrder(from origin: Int) -> [Int] {
        var isVisited = [Bool](repeating: false, count: nodeCount)
        var (stack, order) = ([origin], [Int]())
        while let node = stack.popLast() {
            if isVisited[node] { continue }
            isVisited[node] = true
            order.append(node)
            for other in neighbors[node] where !isVisited[other] { stack.append(other) }
        }
        return order
    }
}

/// Two sides of fixed sizes, improved as by Fiduccia and Mattheyses, "A linear-time heuristic for
/// improving network partitions", 1982.
private struct Cut {
    private let neighbors: [[Int]]
    private(set) var sides: [Bool]
    /// The number of links between the sides.
    private(set) var linkCount = 0
    /// Entry i is the number of links that moving node i would save.
    private var gains: [Int]

    init(_ graph: LayoutGraph, first nodes: some Sequence<Int>) {
        neighbors = graph.neighbors
        sides = [Bool](repeating: false, count: graph.nodeCount)
        gains = neighbors.map { -$0.count }
        for node in nodes { move(node) }
    }

    private mutating func move(_ node: Int) {
        linkCount -= gains[node]
        sides[node].toggle()
        gains[node] = -gains[node]
        for other in neighbors[node] { gains[other] += sides[other] == sides[node] ? -2 : 2 }
    }

    mutating func improve() {
        for _ in 0..<8 {
            let before = linkCount
            pass()
            if linkCount == before { return }
        }
    }

    /// Moves the best nodes, also at a loss, and goes back to the best balanced cut on the way.
    private mutating func pass() {
        var queues = [GainQueue(), GainQueue()]
        for node in sides.indices { queues[sides[node] ? 1 : 0].insert(node, gain: gains[node]) }
        var isLocked = [Bool](repeating: false, count: sides.count)
        var (moves, surplus) = ([Int](), 0)
        var best = (linkCount: linkCount, moveCount: 0)
        while moves.count < best.moveCount + 100 + sides.count / 50 {
            for side in 0..<2 {
                while let top = queues[side].top, isLocked[top.node] || gains[top.node] != top.gain
                {
                    queues[side].removeTop()
                }
            }
            guard let left = queues[0].top, let right = queues[1].top else { break }
            let node =
                (surplus == 0 ? left.gain >= right.gain : surplus < 0) ? left.node : right.node
            move(node)
            moves.append(node)
            isLocked[node] = true
            surplus += sides[node] ? 1 : -1
            for other in neighbors[node] where !isLocked[other] {
                queues[sides[other] ? 1 : 0].insert(other, gain: gains[other])
            }
            if surplus == 0 && linkCount < best.linkCount { best = (linkCount, moves.count) }
        }
        for node in moves[best.moveCount...] { move(node) }
    }
}

/// A binary heap of nodes with the highest gain on top, and among equal gains the latest.
private struct GainQueue {
    private var entries: [(gain: Int, age: Int, node: Int)] = []
    private var insertedCount = 0

    var top: (gain: Int, age: Int, node: Int)? { entries.first }

    private func isAbove(_ first: Int, _ second: Int) -> Bool {
        (entries[first].gain, entries[first].age) > (entries[second].gain, entries[second].age)
    }

    mutating func insert(_ node: Int, gain: Int) {
        var index = entries.count
        entries.append((gain, insertedCount, node))
        insertedCount += 1
        while index > 0 && isAbove(index, (index - 1) / 2) {
            entries.swapAt(index, (index - 1) / 2)
            index = (index - 1) / 2
        }
    }

    mutating func removeTop() {
        entries.swapAt(0, entries.count - 1)
        entries.removeLast()
        var index = 0
        while case var child = 2 * index + 1, child < entries.count {
            if child + 1 < entries.count && isAbove(child + 1, child) { child += 1 }
            guard isAbove(child, index) else { return }
            entries.swapAt(index, child)
            index = child
        }
    }
}
