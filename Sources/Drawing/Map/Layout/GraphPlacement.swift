import Engine
import GraphLayout

/// The positions and labels of a graph without a fixed outline, independent of the screen's size.
struct GraphPlacement: Sendable {
    struct Key: Equatable {
        /// A topology without edits.
        let topology: ClusterTopology
        let nodeCount: Int
    }

    let key: Key
    let graph: LayoutGraph
    /// Entry i is the position of node i: scaled from the graph's file, or else computed.
    let points: [LayoutPoint]
    /// The text in each node: its name. If the graph gives the node a different label, that comes
    /// first, as in `AMES 14`.
    let labels: [String]

    static let cache = Cache<Key, GraphPlacement>()

    static func placement(for key: Key) -> GraphPlacement {
        cache.value(for: key) { GraphPlacement(key) }
    }

    private init(_ key: Key) {
        let source = key.topology.graph(nodeCount: key.nodeCount)
        self.key = key
        graph = LayoutGraph(source)

        // A file's coordinates may be so large that squaring them for a distance would overflow, so
        // scale them to at most 1. The tiny minimum avoids a division by zero if all are 0.
        let tinyMinimum = 1e-100
        let largestCoordinate: Double = source.positions.reduce(tinyMinimum) { largest, position in
            max(largest, abs(position?.x ?? 0), abs(position?.y ?? 0))
        }
        let given = source.positions.map { position in
            position.map { LayoutPoint(x: $0.x / largestCoordinate, y: $0.y / largestCoordinate) }
        }
        points = graph.points(keeping: given)

        labels = (0..<source.nodeCount).map { index in
            let name = key.topology.nodeNames[NodeID(index)]
            let label = source.labels.isEmpty ? nil : source.labels[index]
            guard let label, !label.isEmpty, label != name else { return name }
            return "\(label) \(name)"
        }
    }
}

extension LayoutGraph {
    init(_ graph: TopologyGraph) { self.init(neighbors: graph.neighbors.map { $0.map(\.index) }) }
}
