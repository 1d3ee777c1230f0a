/// A division of a graph's nodes into two sides, which `improve()` changes so that fewer links run
/// between the sides. The sides keep their sizes. `LayoutGraph.bisection()` uses it.
///
/// The method is that of Fiduccia and Mattheyses, "A linear-time heuristic for improving network
/// partitions", 1982.
struct GraphCut {
    private let neighbors: [[Int]]
    /// Entry i is the side of node i: true or false.
    private(set) var sides: [Bool]
    /// The number of links between the sides.
    private(set) var linkCount = 0
    /// Entry i is the gain of node i: the amount by which `linkCount` would fall if the node
    /// changed sides. It is negative if `linkCount` would rise.
    private var gains: [Int]

    private static let maxPassCount = 8

    /// Creates the cut with `nodes` on the true side, and all other nodes on the false side.
    init(_ graph: LayoutGraph, separating nodes: some Sequence<Int>) {
        neighbors = graph.neighbors
        sides = [Bool](repeating: false, count: graph.nodeCount)
        gains = neighbors.map { -$0.count }
        for node in nodes { move(node) }
    }

    /// Makes passes until one brings no improvement, or `maxPassCount` is reached.
    mutating func improve() {
        for _ in 0..<Self.maxPassCount {
            let before = linkCount
            makePass()
            if linkCount == before { return }
        }
    }

    /// Moves one node after another, each with the highest gain on its side, and then goes back to
    /// the best cut on the way whose sides had their original sizes.
    ///
    /// It also makes moves at a loss, which lets it leave a local minimum. A node that has moved is
    /// locked for the rest of the pass.
    private mutating func makePass() {
        var queues = [GainQueue(), GainQueue()]
        for node in sides.indices {
            queues[Self.queueIndex(ofSide: sides[node])].insert(node, gain: gains[node])
        }
        var isLocked = [Bool](repeating: false, count: sides.count)
        var movedNodes: [Int] = []
        // The number of nodes by which the true side has grown: -1, 0 or 1.
        var surplus = 0
        var best = (linkCount: linkCount, moveCount: 0)
        let maxFruitlessMoveCount = 100 + sides.count / 50

        while movedNodes.count < best.moveCount + maxFruitlessMoveCount {
            // A node is queued again whenever its gain changes, so some entries are out of date.
            for index in 0..<2 {
                while let top = queues[index].top, isLocked[top.node] || gains[top.node] != top.gain
                {
                    queues[index].removeTop()
                }
            }
            guard let onFalseSide = queues[Self.queueIndex(ofSide: false)].top,
                let onTrueSide = queues[Self.queueIndex(ofSide: true)].top
            else { break }

            // If the sides have their sizes, take the higher gain. Otherwise restore the sizes.
            let movesToTrueSide = surplus == 0 ? onFalseSide.gain >= onTrueSide.gain : surplus < 0
            let node = movesToTrueSide ? onFalseSide.node : onTrueSide.node
            move(node)
            movedNodes.append(node)
            isLocked[node] = true
            surplus += sides[node] ? 1 : -1
            for other in neighbors[node] where !isLocked[other] {
                queues[Self.queueIndex(ofSide: sides[other])].insert(other, gain: gains[other])
            }

            if surplus == 0 && linkCount < best.linkCount { best = (linkCount, movedNodes.count) }
        }

        // Undo the moves after the best cut.
        for node in movedNodes[best.moveCount...] { move(node) }
    }

    /// Puts `node` on the other side, and updates `linkCount` and `gains`.
    private mutating func move(_ node: Int) {
        linkCount -= gains[node]
        sides[node].toggle()
        gains[node] = -gains[node]
        // A link adds 1 to the gains of its ends while it is cut, and -1 while it is not.
        for other in neighbors[node] { gains[other] += sides[other] == sides[node] ? -2 : 2 }
    }

    private static func queueIndex(ofSide side: Bool) -> Int { side ? 1 : 0 }
}

/// A binary heap of nodes with the highest gain on top, and among equal gains the latest.
private struct GainQueue {
    struct Entry {
        let gain: Int
        /// The number of entries that were inserted before this one.
        let sequenceNumber: Int
        let node: Int
    }

    private var entries: [Entry] = []
    private var insertedCount = 0

    var top: Entry? { entries.first }

    mutating func insert(_ node: Int, gain: Int) {
        var index = entries.count
        entries.append(Entry(gain: gain, sequenceNumber: insertedCount, node: node))
        insertedCount += 1

        // Sift the new entry up.
        while index > 0 {
            let parent = (index - 1) / 2
            guard belongsAbove(index, parent) else { return }
            entries.swapAt(index, parent)
            index = parent
        }
    }

    mutating func removeTop() {
        entries.swapAt(0, entries.count - 1)
        entries.removeLast()

        // Sift down the entry that has taken the place of the top.
        var index = 0
        while case var child = 2 * index + 1, child < entries.count {
            if child + 1 < entries.count && belongsAbove(child + 1, child) { child += 1 }
            guard belongsAbove(child, index) else { return }
            entries.swapAt(index, child)
            index = child
        }
    }

    private func belongsAbove(_ first: Int, _ second: Int) -> Bool {
        (entries[first].gain, entries[first].sequenceNumber)
            > (entries[second].gain, entries[second].sequenceNumber)
    }
}
