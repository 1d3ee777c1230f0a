/// A topology as data: adjacency lists, and optionally names, labels and positions.
///
/// The readers of graph files and the generators produce one. `Overlay.graph(nodeCount:)` returns
/// one for any topology.
package struct TopologyGraph: Hashable, Sendable {
    /// A position in any unit, with y growing upwards, as in Graphviz and on a map.
    package struct Position: Hashable, Sendable {
        package var x: Double
        package var y: Double

        package init(x: Double, y: Double) {
            self.x = x
            self.y = y
        }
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
        self.neighbors = neighbors
        self.names = names
        self.labels = labels
        self.positions = positions
    }

    package var nodeCount: Int { neighbors.count }
}
