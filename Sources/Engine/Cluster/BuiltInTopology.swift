/// A topology whose links follow from the index of a node and the size of the cluster.
///
/// The rest of the program knows a topology as a `ClusterTopology`, which wraps this type. To add
/// a topology, define it below and list it in `ClusterTopology.all`. The option `--topology`, the
/// menu and the drawing follow from that definition.
struct BuiltInTopology: Hashable, Sendable {
    let name: String
    /// The layout in which the nodes are drawn.
    let outline: ClusterTopology.Outline
    let isUndirected: Bool
    /// The possible sizes of a cluster.
    let nodeCounts: ClosedRange<Int>
    /// Returns the indices of the nodes that a node sends to. They may include indices outside the
    /// cluster, such as -1, which `neighbors(of:nodeCount:)` drops.
    fileprivate let candidates: @Sendable (_ index: Int, _ nodeCount: Int) -> [Int]

    /// Compares topologies by name, since their closures cannot be compared.
    static func == (left: Self, right: Self) -> Bool { left.name == right.name }

    func hash(into hasher: inout Hasher) { hasher.combine(name) }

    /// Returns the nodes that node `index` of `nodeCount` sends to.
    func neighbors(of index: Int, nodeCount: Int) -> [NodeID] {
        candidates(index, nodeCount).filter { (0..<nodeCount).contains($0) }.map(NodeID.init)
    }
}

extension ClusterTopology {
    /// Creates a built-in topology. `neighbors` returns the indices of the nodes that a node sends
    /// to, in sending order. Indices outside the cluster are ignored.
    private convenience init(
        _ name: String, drawnAs outline: Outline, isUndirected: Bool = true,
        nodeCounts: ClosedRange<Int> = 1...Int.max,
        neighbors candidates: @escaping @Sendable (_ index: Int, _ nodeCount: Int) -> [Int]
    ) {
        let topology = BuiltInTopology(
            name: name, outline: outline, isUndirected: isUndirected, nodeCounts: nodeCounts,
            candidates: candidates)
        self.init(source: .builtIn(topology))
    }

    /// The built-in topologies, in menu order.
    public static let all = [grid, line, total, tree2, tree3, tree4, ring, star, heap, chords]

    // MARK: Definitions

    /// Rows of ceil(sqrt n) nodes, with up to four neighbours each; the last row may be shorter.
    public static let grid = ClusterTopology("grid", drawnAs: .square) { index, nodeCount in
        let side = gridSide(nodeCount: nodeCount)
        let column = index % side
        let left = column > 0 ? [index - 1] : []
        let right = column < side - 1 ? [index + 1] : []
        let above = index - side
        let below = index + side
        return [above] + left + right + [below]
    }

    /// Each node is linked to the previous and the next one.
    public static let line = ClusterTopology("line", drawnAs: .line) { index, _ in
        [index - 1, index + 1]
    }

    /// Each node is linked to every other. The size is limited because flooding a value over all
    /// links takes about n² messages.
    public static let total = ClusterTopology("total", drawnAs: .circle, nodeCounts: 1...1_000) {
        index, nodeCount in (0..<nodeCount).filter { $0 != index }
    }

    public static let tree2 = tree(arity: 2)
    public static let tree3 = tree(arity: 3)
    public static let tree4 = tree(arity: 4)

    /// Returns a tree with `arity` children per node, numbered level by level from the root `n0`.
    static func tree(arity: Int) -> ClusterTopology {
        ClusterTopology("tree\(arity)", drawnAs: arity == 1 ? .line : .tree(arity)) {
            index, nodeCount in
            let parent = index == 0 ? [] : [(index - 1) / arity]
            let firstChild = arity * index + 1
            let children = (firstChild..<(firstChild + arity)).clamped(to: 0..<nodeCount)
            return parent + children
        }
    }

    /// A line whose ends are linked.
    public static let ring = ClusterTopology("ring", drawnAs: .circle, nodeCounts: 2...Int.max) {
        index, nodeCount in neighborsOnCircle(of: index, distances: [1], nodeCount: nodeCount)
    }

    /// `n0` is linked to every other node.
    public static let star = ClusterTopology("star", drawnAs: .star, nodeCounts: 2...Int.max) {
        index, nodeCount in index == 0 ? Array(1..<max(1, nodeCount)) : [0]
    }

    /// Node i sends to (2i+1) mod n and (2i+2) mod n. The links are directed, and do not form a
    /// tree.
    ///
    /// In k hops, a value reaches 2^k consecutive node numbers, modulo n, so ceil(log2 n) hops are
    /// enough from any origin. For 25 nodes, that is five hops where the grid needs up to eight.
    /// In return, the heap has fewer redundant paths.
    ///
    /// It is a generalised de Bruijn graph with 2n arcs. The modulus makes nodes n-1 and n-2
    /// neighbours of themselves.
    public static let heap = ClusterTopology("heap", drawnAs: .tree(2), isUndirected: false) {
        index, nodeCount in [(2 * index + 1) % nodeCount, (2 * index + 2) % nodeCount]
    }

    /// A circulant graph: n nodes on a circle, each linked in both directions to the nodes k and
    /// k+1 positions away. k is the smallest number for which 2k² + 2k + 1 is at least n.
    ///
    /// The diameter is k, the minimum for a circulant graph of degree four (Boesch and Wang,
    /// "Reliable circulant networks with minimum transmission delay", 1985). With 25 nodes, a value
    /// needs 3 hops from any origin.
    public static let chords = ClusterTopology("chords", drawnAs: .circle, nodeCounts: 2...Int.max)
    {
        index, nodeCount in
        var k = 1
        while 2 * k * k + 2 * k + 1 < nodeCount { k += 1 }
        return neighborsOnCircle(of: index, distances: [k, k + 1], nodeCount: nodeCount)
    }

    // MARK: Large complete graphs

    /// The largest size of `total` for protocols that do not flood it, but pick a few neighbours.
    package static let maxImplicitNodeCount = 20_000

    /// Returns true if this is `total` with more nodes than `nodeCounts` allows. The links are then
    /// implicit: a simulation does not store them one by one, and a protocol that would send over
    /// all of them is refused.
    package func isImplicitCompleteGraph(nodeCount: Int) -> Bool {
        nodeCount > nodeCounts.upperBound && self == .total
    }

    // MARK: Geometry

    /// Returns the nodes on a circle at these distances from `index`, both ways; ascending.
    private static func neighborsOnCircle(of index: Int, distances: [Int], nodeCount: Int) -> [Int]
    {
        let positions = distances.flatMap { distance -> [Int] in
            let ahead = (index + distance) % nodeCount
            // Adding a whole turn keeps the number from becoming negative.
            let behind = (index + nodeCount - distance % nodeCount) % nodeCount
            return [ahead, behind]
        }

        // On a small circle, positions may coincide with each other, or with the node itself.
        var neighbors: [Int] = []
        for position in positions.sorted() where position != index {
            if position != neighbors.last { neighbors.append(position) }
        }
        return neighbors
    }

    /// Returns the length of a row in a grid: the side of the smallest square that holds
    /// `nodeCount` nodes.
    package static func gridSide(nodeCount: Int) -> Int {
        // Start at a power of two that is at least the square root.
        let bits = Int.bitWidth - nodeCount.leadingZeroBitCount
        var side = 1 << ((bits + 1) / 2)

        // Newton's method with integers then descends to the square root, rounded down.
        while nodeCount / side < side { side = (side + nodeCount / side) / 2 }
        return side * side < nodeCount ? side + 1 : side
    }
}
