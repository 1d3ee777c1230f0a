/// A topology as data: adjacency lists, and optionally names, labels and positions.
package struct TopologyGraph: Hashable, Sendable {
    /// A position in any unit, with y growing upwards, as in Graphviz and on a map.
    package struct Position: Hashable, Sendable {
        package var x: Double
        package var y: Double

        package init(x: Double, y: Double) { (self.x, self.y) = (x, y) }
    }

    /// Entry i holds the nodes that node i sends to. An undirected link is in both lists.
    package var neighbors: [[NodeID]]
    /// Entry i is the unique name of node i; empty if the nodes are called `n0`, `n1` ….
    package var names: [String]
    /// Entry i is the label of node i, which need not be unique; empty if no node has a label.
    package var labels: [String?]
    /// Entry i is the position of node i; empty if no node has a position.
    package var positions: [Position?]

    package init(
        neighbors: [[NodeID]], names: [String] = [], labels: [String?] = [],
        positions: [Position?] = []
    ) {
        (self.neighbors, self.names) = (neighbors, names)
        (self.labels, self.positions) = (labels, positions)
    }

    package var nodeCount: Int { neighbors.count }
}
