package import Engine
import GraphLayout

/// The positions of the nodes for a topology that is exported to a file, so that other tools can
/// draw it as the map does.
extension Overlay {
    /// The distance at which neighbours are placed, in Graphviz's points.
    private static let spacing = 100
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
            // Nodes that edits have added get no position here; the layout below places them.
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

    /// Returns the positions of a topology without edits, with neighbours about `spacing` apart.
    private func pointsOnMap(nodeCount: Int) -> [LayoutPoint] {
        let side = Self.gridSide(nodeCount: nodeCount)
        guard outline != .free else {
            let key = GraphPlacement.Key(overlay: self, nodeCount: nodeCount)
            let points = GraphPlacement.placement(for: key).points
            return points.map {
                LayoutPoint(x: Double(Self.spacing) * $0.x, y: Double(Self.spacing) * $0.y)
            }
        }

        // Lay the outline out as for a picture that has a cell for each point.
        let isRound = outline == .circle || outline == .star
        let nodesAcross =
            if outline == .square { side } else if isRound { nodeCount / 3 + 2 } else { nodeCount }
        let width = Self.spacing * nodesAcross
        let height = isRound ? width : Self.spacing * side
        let region = ClusterLayout.Region(
            nodeCount: nodeCount, size: .dot, area: Rect(columns: width, rows: height))
        // Rows count downwards, but y counts upwards.
        return (region?.positions(of: outline) ?? []).map {
            LayoutPoint(x: Double($0.column), y: Double(height - $0.row))
        }
    }
}
