import Drawing
import Engine

/// The links that the user cuts with a *stroke*: a drag of the mouse across the map, taken as a
/// straight line.
extension ScreenGeometry {
    /// Returns the links that the stroke from `start` to `end` crosses. A link does not count if
    /// the stroke begins or ends exactly at one of its nodes.
    func linksCrossed(from start: Point, to end: Point) -> [LinkGroup] {
        guard let area = clusterArea else { return [] }
        let layout = clusterLayout
        let stroke = Segment(start: start.relative(to: area), end: end.relative(to: area))

        // If the map draws groups of nodes, one line stands for all links between two groups.
        if layout.isGrouped {
            return layout.groupsCrossed(from: stroke.start, to: stroke.end).map { one, other in
                LinkGroup(from: .nodes(one), to: .nodes(other), isMutual: true)
            }
        }

        let positions = layout.positions
        let map = MapView.plainMap(of: state)
        func isCrossed(from source: NodeID, to destination: NodeID) -> Bool {
            let link = Segment(start: positions[source.index], end: positions[destination.index])
            if stroke.sharesEnd(with: link) { return false }

            // A territory, a map in which each node is an area, draws no links. There a link counts
            // as the straight line between its nodes.
            if layout.isTerritory { return stroke.crosses(polyline: [link.start, link.end]) }

            // Elsewhere the stroke must cross the link as it is drawn, and a drawn link may bend.
            guard let cells = map.line(from: source, to: destination, inPicture: area) else {
                return false
            }
            return stroke.crosses(polyline: [link.start] + cells + [link.end])
        }

        return linkedPairs.filter { isCrossed(from: $0.source, to: $0.destination) }.map {
            LinkGroup(between: $0.source, and: $0.destination)
        }
    }

    /// The ends of the links between different nodes. A link in both directions is listed once,
    /// from the node with the lower index.
    private var linkedPairs: [(source: NodeID, destination: NodeID)] {
        let neighbors = state.run.cluster.snapshot.neighbors
        var pairs: [(source: NodeID, destination: NodeID)] = []
        for (index, destinations) in neighbors.enumerated() {
            let source = NodeID(index)
            for destination in destinations where destination != source {
                let isListedInReverse =
                    destination.index < index && neighbors[destination.index].contains(source)
                if !isListedInReverse { pairs.append((source, destination)) }
            }
        }
        return pairs
    }

    /// A straight line between two cells.
    private struct Segment {
        let start: Point
        let end: Point

        func sharesEnd(with other: Segment) -> Bool {
            start == other.start || start == other.end || end == other.start || end == other.end
        }

        /// Returns true if the segment intersects the line that joins `points` in their order.
        func crosses(polyline points: [Point]) -> Bool {
            zip(points, points.dropFirst()).contains { intersects(Segment(start: $0, end: $1)) }
        }

        /// Returns true if neither segment lies wholly on one side of the other. Collinear segments
        /// do not count.
        private func intersects(_ other: Segment) -> Bool {
            let startSide = side(of: other.start)
            let endSide = side(of: other.end)
            let isCollinear = startSide == 0 && endSide == 0
            // A product is positive only if both ends are on the same side.
            let otherReachesThisLine = startSide * endSide <= 0
            let thisReachesOtherLine = other.side(of: start) * other.side(of: end) <= 0
            return !isCollinear && otherReachesThisLine && thisReachesOtherLine
        }

        /// Returns the sign of the cross product: -1 or 1 for the two sides of the segment's line,
        /// and 0 for a point on that line.
        private func side(of point: Point) -> Int {
            let direction = (x: end.column - start.column, y: end.row - start.row)
            let offset = (x: point.column - start.column, y: point.row - start.row)
            return (direction.x * offset.y - direction.y * offset.x).signum()
        }
    }
}
