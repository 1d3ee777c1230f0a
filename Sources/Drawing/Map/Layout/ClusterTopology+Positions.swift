package import Engine
import GraphLayout

/// The positions of the nodes for a topology that is exported to a file, so that other tools can
/// draw it much like the map.
extension ClusterTopology {
    /// The distance at which neighbours are placed, in Graphviz's points.
    private static let spacing = 100
    /// The largest graph that is laid out for a file.
    private static let largestWithPositions = 10_000

    /// Returns the graph with a position for each node. A graph that has positions keeps them; any
    /// other gets those of the map, in Graphviz's points. A very large graph is returned as it is.
    ///
    /// `nodeCount` is the size of the cluster. It is ignored if the topology dictates its own size.
    package func placedGraph(nodeCount: Int) -> TopologyGraph {
        var graph = graph(nodeCount: nodeCount)
        guard graph.nodeCount <= Self.largestWithPositions else { return graph }

        var given = graph.positions.map { position in
            position.map { LayoutPoint(x: $0.x, y: $0.y) }
        }
        let hasOwnPositions = given.contains { $0 != nil }
        if !hasOwnPositions {
            given = pointsFromBase(nodeCountAfterEdits: graph.nodeCount, clusterSize: nodeCount)
        }

        // A graph's own positions may have any unit, so only the map's are rounded to whole points.
        graph.positions = LayoutGraph(graph).points(keeping: given).map { point in
            hasOwnPositions
                ? TopologyGraph.Position(x: point.x, y: point.y)
                : TopologyGraph.Position(x: point.x.rounded(), y: point.y.rounded())
        }
        return graph
    }

    /// Returns the position that each node has in the base; nil for a node that an edit has added.
    private func pointsFromBase(nodeCountAfterEdits: Int, clusterSize: Int) -> [LayoutPoint?] {
        let basePoints = base.pointsOnMap(nodeCount: baseNodeCount ?? clusterSize)

        // A node's edit number is the index that it had in the base; added nodes have higher
        // numbers.
        return (0..<nodeCountAfterEdits).map { index in
            let number = editNumber(of: NodeID(index))
            return number < basePoints.count ? basePoints[number] : nil
        }
    }

    /// Returns the positions of a topology without edits, with neighbours about `spacing` apart.
    private func pointsOnMap(nodeCount: Int) -> [LayoutPoint] {
        // A graph without a fixed shape has a computed layout, whose links are about 1 long.
        if outline == .free {
            let key = GraphPlacement.Key(topology: self, nodeCount: nodeCount)
            let points = GraphPlacement.placement(for: key).points
            return points.map {
                LayoutPoint(x: Double(Self.spacing) * $0.x, y: Double(Self.spacing) * $0.y)
            }
        }

        // Lay the shape out as the map would, in a huge picture with one cell per Graphviz point.
        let area = pictureArea(nodeCount: nodeCount)
        guard let region = ClusterLayout.Region(nodeCount: nodeCount, size: .dot, area: area) else {
            return []  // Not reached: only an area without a single cell has no region.
        }
        // Rows count downwards, but y counts upwards.
        return region.positions(of: outline).map {
            LayoutPoint(x: Double($0.column), y: Double(area.rows - $0.row))
        }
    }

    /// Returns a picture in which the nodes of a fixed shape have about `spacing` cells each way.
    private func pictureArea(nodeCount: Int) -> Rect {
        let gridLength = Self.spacing * Self.gridSide(nodeCount: nodeCount)
        if outline == .square { return Rect(columns: gridLength, rows: gridLength) }

        if outline == .circle || outline == .star {
            // A diameter is about a third of the circumference. Tiny circles need some more.
            let diameter = Self.spacing * (nodeCount / 3 + 2)
            return Rect(columns: diameter, rows: diameter)
        }

        // A line or a tree gets the width for all nodes side by side. A line then needs just one
        // row, and a tree spreads its layers over any height.
        return Rect(columns: Self.spacing * nodeCount, rows: gridLength)
    }
}
