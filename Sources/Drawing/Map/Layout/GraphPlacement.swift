import Engine
import GraphLayout

/// The positions and labels of a graph without a fixed outline, independent of the screen's size.
///
/// An outline is a built-in shape, such as a grid or a circle. Other graphs need a computed layout.
/// `ClusterLayout` scales the placement to the picture.
struct GraphPlacement: Sendable {
    /// Everything that a placement depends on.
    struct Key: Equatable {
        /// A topology without edits.
        let overlay: Overlay
        let nodeCount: Int
    }

    let key: Key
    let graph: LayoutGraph
    /// The graph's own positions, or else those of a layout.
    let points: [LayoutPoint]
    /// The text in each node: its name, after the graph's label for it if that is different.
    let labels: [String]

    static let cache = Cache<Key, GraphPlacement>()

    /// Returns the placement, from the cache if possible.
    static func placement(for key: Key) -> GraphPlacement {
        cache.value(for: key) { GraphPlacement(key) }
    }

    private init(_ key: Key) {
        let source = key.overlay.graph(nodeCount: key.nodeCount)
        self.key = key
        graph = LayoutGraph(source)

        // Scale the given positions to at most 1, because a file may have any unit, even one whose
        // squares overflow. Starting above zero avoids a division by zero.
        let largest: Double = source.positions.reduce(1e-100) {
            max($0, abs($1?.x ?? 0), abs($1?.y ?? 0))
        }
        let given = source.positions.map { position in
            position.map { LayoutPoint(x: $0.x / largest, y: $0.y / largest) }
        }
        points = graph.points(keeping: given)

        labels = (0..<source.nodeCount).map { index in
            let name = key.overlay.nodeNames[NodeID(index)]
            let label = source.labels.isEmpty ? nil : source.labels[index]
            guard let label, !label.isEmpty, label != name else { return name }
            return "\(label) \(name)"
        }
    }
}

extension LayoutGraph {
    init(_ graph: TopologyGraph) { self.init(neighbors: graph.neighbors.map { $0.map(\.index) }) }
}
