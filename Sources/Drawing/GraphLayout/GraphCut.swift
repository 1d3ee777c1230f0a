/// A division of a graph's nodes into two sides, which `improve()` changes so that fewer links run
/// between the sides. The sides keep their sizes.
///
/// The method is that of Fiduccia and Mattheyses, "A linear-time heuristic for improving network
/// partitions", 1982.
struct GraphCut {
    private let neighbors: [[Int]]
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

        // Begin with all nodes on the false side, where moving a node would cut all of its links.
        sides = [Bool](repeating: false, count: graph.nodeCount)
        gains = neighbors.map { -$0.count }
        for node in nodes { move(node) }
    }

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
        var falseQueue = GainQueue()
        var trueQueue = GainQueue()
        for node in sides.indices {
            if sides[node] {
                trueQueue.insert(node, gain: gains[node])
            } else {
                falseQueue.insert(node, gain: gains[node])
            }
        }
        var isLocked = [Bool](repeating: false, count: sides.count)
        var movedNodes: [Int] = []
        // The number of nodes by which the true side has grown: -1, 0 or 1.
        var surplus = 0
        var bestLinkCount = linkCount
        var bestMoveCount = 0

        // The pass gives up this many moves after its best cut. More moves take longer, but can
        // lead out of a deeper local minimum.
        let maxFruitlessMoveCount = 100 + sides.count / 50

        while movedNodes.count - bestMoveCount < maxFruitlessMoveCount {
            removeOutdatedTops(from: &falseQueue, isLocked: isLocked)
            removeOutdatedTops(from: &trueQueue, isLocked: isLocked)
            guard let onFalseSide = falseQueue.top, let onTrueSide = trueQueue.top else { break }

            // If the sides have their original sizes, move the node with the higher gain. Otherwise
            // move a node from the side that has one too many.
            let node: Int
            if surplus == 0 {
                node = onFalseSide.gain >= onTrueSide.gain ? onFalseSide.node : onTrueSide.node
            } else {
                node = surplus > 0 ? onTrueSide.node : onFalseSide.node
            }
            move(node)
            movedNodes.append(node)
            isLocked[node] = true
            surplus += sides[node] ? 1 : -1

            // The move has changed the gains of the neighbours, so queue them again.
            for other in neighbors[node] where !isLocked[other] {
                if sides[other] {
                    trueQueue.insert(other, gain: gains[other])
                } else {
                    falseQueue.insert(other, gain: gains[other])
                }
            }

            if surplus == 0 && linkCount < bestLinkCount {
                bestLinkCount = linkCount
                bestMoveCount = movedNodes.count
            }
        }

        for node in movedNodes[bestMoveCount...] { move(node) }
    }

    /// Removes entries until the top of `queue` is an unlocked node with its current gain. When a
    /// node is queued again with a new gain, its old entry stays in the queue until this drops it.
    /// So do the entries of a node that has moved.
    private func removeOutdatedTops(from queue: inout GainQueue, isLocked: [Bool]) {
        while let top = queue.top, isLocked[top.node] || gains[top.node] != top.gain {
            queue.removeTop()
        }
    }

    private mutating func move(_ node: Int) {
        linkCount -= gains[node]
        sides[node].toggle()
        gains[node] = -gains[node]

        // A link adds 1 to the gains of its ends while it is cut, and -1 while it is not. Each link
        // of `node` has just changed from one case to the other, which makes a difference of 2.
        for other in neighbors[node] {
            let isCut = sides[other] != sides[node]
            gains[other] += isCut ? 2 : -2
        }
    }
}
