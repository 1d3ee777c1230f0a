/// The neighbours of all nodes in one array (compressed sparse row format).
struct AdjacencyList: Sendable {
    private struct Entry {
        /// The index in `targets` of the node's first neighbour.
        var start: Int32
        /// The digits in the node's own number.
        var ownDigitCount: Int32 = 0
        /// The total number of digits in the node numbers at both ends of the node's outgoing
        /// links.
        var digitCount: Int32 = 0
    }

    /// An entry for each node, and one more for the end of the last node's neighbours.
    private var entries = [Entry(start: 0)]
    private var targets: [NodeID] = []

    /// Creates an empty list, for real nodes, which track their own neighbours.
    init() {}

    /// Creates the links of `overlay` between `nodeCount` nodes.
    init(_ overlay: Overlay, nodeCount: Int) {
        if let formula = overlay.formula {
            self.init(nodeCount: nodeCount) { formula.neighbors(of: $0, nodeCount: nodeCount) }
        } else {
            self.init(overlay.neighbors(nodeCount: nodeCount))
        }
    }

    /// Creates the links in which node i sends to `lists[i]`.
    init(_ lists: [[NodeID]]) { self.init(nodeCount: lists.count) { lists[$0] } }

    private init(nodeCount: Int, neighborsOfNode: (Int) -> [NodeID]) {
        entries.reserveCapacity(nodeCount + 1)
        for index in 0..<nodeCount {
            let neighbors = neighborsOfNode(index)
            let ownDigitCount = NodeID(index).rawValue.decimalDigitCount
            entries[index].ownDigitCount = Int32(ownDigitCount)
            entries[index].digitCount = Int32(
                neighbors.reduce(0) { $0 + ownDigitCount + $1.rawValue.decimalDigitCount })
            targets += neighbors
            entries.append(Entry(start: Int32(targets.count)))
        }
    }

    /// Returns the indices of the neighbours of `node`.
    @inline(__always)
    func indices(of node: NodeID) -> Range<Int> {
        Int(entries[node.index].start)..<Int(entries[node.index + 1].start)
    }

    /// The neighbour at `index`.
    @inline(__always)
    subscript(index: Int) -> NodeID { targets[index] }

    /// Returns the nodes to which `node` sends.
    func neighbors(of node: NodeID) -> ArraySlice<NodeID> { targets[indices(of: node)] }

    /// Returns the number of links from `node` to neighbours other than `source`, and the total
    /// digits in the node numbers at their ends. The digits determine the message sizes.
    @inline(__always)
    func tally(of node: NodeID, excluding source: NodeID) -> (count: Int, digitCount: Int) {
        let indices = indices(of: node)
        let entry = entries[node.index]
        var (count, digitCount) = (indices.count, Int(entry.digitCount))
        for index in indices where targets[index] == source {
            count -= 1
            digitCount -= Int(entry.ownDigitCount + entries[source.index].ownDigitCount)
        }
        return (count, digitCount)
    }
}
