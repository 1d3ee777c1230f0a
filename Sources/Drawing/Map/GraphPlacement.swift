package import Engine
import GraphLayout

/// The positions and labels of a graph without a fixed outline, independent of the screen's size.
struct GraphPlacement: Sendable {
    struct Key: Equatable {
        /// A topology without edits.
        let overlay: Overlay
        let nodeCount: Int
    }

    let key: Key
    let graph: LayoutGraph
    /// The graph's own positions, or else those of a layout.
    let points: [LayoutPoint]
    /// The text in each node. A label that is not unique is followed by the node's name.
    let labels: [String]

    static let cache = Cache<Key, GraphPlacement>()

    /// Returns the placement, from the cache if possible.
    static func placement(for key: Key) -> GraphPlacement {
        cache.value(for: key) { GraphPlacement(key) }
    }

    private init(_ key: Key) {
        let source = key.overlay.graph(nodeCount: key.nodeCount)
        (self.key, graph) = (key, LayoutGraph(source))
        // A file may have any unit, even one whose squares overflow.
        let largest: Double = source.positions.reduce(1e-100) {
            max($0, abs($1?.x ?? 0), abs($1?.y ?? 0))
        }
        points = graph.points(
            keeping: source.positions.map { position in
                position.map { LayoutPoint(x: $0.x / largest, y: $0.y / largest) }
            })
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

extension Overlay {
    /// The largest graph that is laid out for a file.
    private static let largestWithPositions = 10_000

    /// Returns the graph with a position for each node: its own, or else the position on the map,
    /// in Graphviz's points. Graphs of more than 10,000 nodes get no new positions.
    package func placedGraph(nodeCount: Int) -> TopologyGraph {
        var graph = graph(nodeCount: nodeCount)
        guard graph.nodeCount <= Self.largestWithPositions else { return graph }
        var given = graph.positions.map { $0.map { LayoutPoint(x: $0.x, y: $0.y) } }
        let hasPositions = given.contains { $0 != nil }
        if !hasPositions {
            let points = base.pointsOnMap(nodeCount: baseNodeCount ?? nodeCount)
            given = (0..<graph.nodeCount).map { index in
                let number = editNumber(of: NodeID(index))
                return number < points.count ? points[number] : nil
            }
        }
        graph.positions = LayoutGraph(graph).points(keeping: given).map { point in
            hasPositions
                ? TopologyGraph.Position(x: point.x, y: point.y)
                : TopologyGraph.Position(x: point.x.rounded(), y: point.y.rounded())
        }
        return graph
    }

    /// Returns the positions of a topology without edits, with neighbours about 100 apart.
    private func pointsOnMap(nodeCount: Int) -> [LayoutPoint] {
        let side = Self.gridSide(nodeCount: nodeCount)
        guard outline != .free else {
            let key = GraphPlacement.Key(overlay: self, nodeCount: nodeCount)
            let points = GraphPlacement.placement(for: key).points
            return points.map { LayoutPoint(x: 100 * $0.x, y: 100 * $0.y) }
        }
        let isSpread = outline == .circle || outline == .star
        let width = 100 * (outline == .square ? side : isSpread ? nodeCount / 3 + 2 : nodeCount)
        let height = isSpread ? width : 100 * side
        let region = ClusterLayout.Region(
            nodeCount: nodeCount, size: .dot, area: Rect(columns: width, rows: height))
        return (region?.positions(of: outline) ?? []).map {
            LayoutPoint(x: Double($0.column), y: Double(height - $0.row))
        }
    }
}
