/// The links of a running simulation: the neighbours of all nodes in one array (compressed sparse
/// row format). For the line n0 ─ n1 ─ n2:
///
///     targets:   n1 │ n0 n2 │ n1
///     indices:  0..<1  1..<3  3..<4
///     of node:   n0     n1     n2
///
/// The list also counts the decimal digits of node numbers. A message contains the names of its
/// sender and its receiver, so its size depends on these digits: the link from n7 to n12 has three.
/// The digits are summed in advance for each node. The simulation can thus record the size of all
/// messages that a node sends to its neighbours in one step; see `countLinks(of:excluding:)`.
struct AdjacencyList: Sendable {
    /// The place of one node's neighbours in `targets`, and its counts of digits.
    private struct Entry {
        /// The index in `targets` of the node's first neighbour.
        var start: Int32
        /// The index after its last neighbour.
        var end: Int32
        /// The digits in the node's own number.
        var ownDigitCount: Int32
        /// The total number of digits in the node numbers at both ends of the node's outgoing
        /// links.
        var linkDigitCount: Int32
    }

    private var entries: [Entry] = []
    private var targets: [NodeID] = []

    /// Creates a list without nodes, for use where no links are needed or known yet.
    init() {}

    init(_ topology: ClusterTopology, nodeCount: Int) {
        if topology.isImplicitCompleteGraph(nodeCount: nodeCount) {
            // A complete graph that is too large to store link by link.
            self.init(completeGraphOf: nodeCount)
        } else if let builtIn = topology.uneditedBuiltIn {
            // A built-in topology yields one list at a time, without building the whole graph.
            self.init(nodeCount: nodeCount) { builtIn.neighbors(of: $0, nodeCount: nodeCount) }
        } else {
            self.init(topology.neighbors(nodeCount: nodeCount))
        }
    }

    /// Creates the links in which node i sends to `lists[i]`.
    init(_ lists: [[NodeID]]) { self.init(nodeCount: lists.count) { lists[$0] } }

    private init(nodeCount: Int, neighborsOfNode: (Int) -> [NodeID]) {
        entries.reserveCapacity(nodeCount)
        for index in 0..<nodeCount {
            let neighbors = neighborsOfNode(index)
            let ownDigitCount = NodeID(index).rawValue.decimalDigitCount
            let linkDigitCount = neighbors.reduce(0) {
                $0 + ownDigitCount + $1.rawValue.decimalDigitCount
            }
            entries.append(
                Entry(
                    start: Int32(targets.count), end: Int32(targets.count + neighbors.count),
                    ownDigitCount: Int32(ownDigitCount), linkDigitCount: Int32(linkDigitCount)))
            targets += neighbors
        }
    }

    /// Creates a complete graph in O(n). All nodes are listed twice, and the neighbours of a node
    /// are those between its two places: in `n0 n1 n2 n0 n1 n2`, those of `n1` are `n2 n0`.
    private init(completeGraphOf nodeCount: Int) {
        let nodes = (0..<nodeCount).map(NodeID.init)
        let totalDigitCount = nodes.reduce(0) { $0 + $1.rawValue.decimalDigitCount }
        targets = nodes + nodes
        entries = nodes.map { node in
            // The node has n - 1 links. Its own number is on each of them, and every other number
            // is on one.
            let ownDigitCount = node.rawValue.decimalDigitCount
            let otherDigitCount = totalDigitCount - ownDigitCount
            let linkDigitCount = ownDigitCount * (nodeCount - 1) + otherDigitCount
            return Entry(
                start: Int32(node.index + 1), end: Int32(node.index + nodeCount),
                ownDigitCount: Int32(ownDigitCount), linkDigitCount: Int32(linkDigitCount))
        }
    }

    /// The number of stored neighbours. It is the number of links, counted in each direction,
    /// except in the compact form of a large complete graph, where it is 2n.
    var storedCount: Int { targets.count }

    /// Element i holds the neighbours of node i. O(links).
    var lists: [[NodeID]] { entries.indices.map { Array(neighbors(of: NodeID($0))) } }

    /// Returns the indices of the neighbours of `node`, for use with the subscript.
    @inline(__always)
    func indices(of node: NodeID) -> Range<Int> {
        let entry = entries[node.index]
        return Int(entry.start)..<Int(entry.end)
    }

    @inline(__always)
    subscript(index: Int) -> NodeID { targets[index] }

    func neighbors(of node: NodeID) -> ArraySlice<NodeID> { targets[indices(of: node)] }

    /// Counts the links over which `node` forwards a value that it got from `sender`: those to all
    /// other neighbours. `digitCount` is the total of the digits in the node numbers at their ends.
    @inline(__always)
    func countLinks(of node: NodeID, excluding sender: NodeID) -> (count: Int, digitCount: Int) {
        let indices = indices(of: node)
        let entry = entries[node.index]

        // Start with all links of the node, and take away any that lead to `sender`.
        var count = indices.count
        var digitCount = Int(entry.linkDigitCount)
        for index in indices where targets[index] == sender {
            count -= 1
            digitCount -= Int(entry.ownDigitCount + entries[sender.index].ownDigitCount)
        }
        return (count, digitCount)
    }
}
