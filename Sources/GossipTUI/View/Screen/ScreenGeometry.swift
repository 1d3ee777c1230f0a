import Drawing
import Engine

/// The places of nodes, links, messages and values on the screen, for the mouse and the arrows.
struct ScreenGeometry {
    /// The largest distance between a click and its node, in cells.
    private static let reach = (columns: 1, rows: 0)

    let state: DashboardState

    private var run: RunState { state.run }

    // MARK: Pictures

    /// The area of the cluster's picture; nil if there is none.
    var clusterArea: Rect? {
        ScreenLayout(state).frame(of: .cluster).map { ClusterPane.pictureArea(in: $0.inner) }
    }

    /// The places of the nodes in that area.
    var clusterLayout: ClusterLayout {
        let area = clusterArea
        return ClusterLayout(
            run.cluster.snapshot, columns: area?.columns ?? state.columns,
            rows: area?.rows ?? state.rows,
            options: ClusterLayout.Options(hasRivals: !run.cluster.rivals.isEmpty))
    }

    /// The pictures of clusters on the screen, with the places of their nodes.
    var pictures: [(area: Rect, layout: ClusterLayout)] {
        let areas = pictureAreas
        guard case .race(let mode) = run.mode else { return areas.map { ($0, clusterLayout) } }
        let maps = RaceScreen(state: state, race: mode.race).maps(in: areas)
        return zip(areas, maps).map { ($0, $1.restingLayout(in: $0)) }
    }

    /// Returns the next node in a direction in the first picture; `node` itself if there is none.
    func neighbor(of node: NodeID, toward direction: Direction) -> NodeID {
        spreads.first.flatMap { $0.neighbor(of: node, toward: direction, in: $1) }
            ?? clusterLayout.neighbor(of: node, toward: direction)
    }

    /// The spreads on the screen; empty while it shows maps.
    private var spreads: [(pane: SpreadPane, area: Rect)] {
        MapView.spreads(of: state, in: pictureAreas)
    }

    private var pictureAreas: [Rect] {
        guard case .race(let mode) = run.mode else { return clusterArea.map { [$0] } ?? [] }
        return RaceScreen(state: state, race: mode.race).pictures(in: ScreenLayout(state).body)
    }

    // MARK: Hit testing

    /// Returns the node whose symbol or name is at this cell or near it; nil if there is none.
    func node(at point: Point) -> NodeID? {
        guard !run.views.showsSpread else {
            return spreads.lazy.compactMap { $0.node(at: point, in: $1) }.first
        }
        return pictures.lazy.compactMap { area, layout in
            layout.node(near: point.relative(to: area), reach: Self.reach)
        }.first
    }

    /// Returns the message that the map shows at this cell or beside it; nil if there is none.
    func message(at point: Point) -> InFlightMessage? {
        guard !run.views.showsSpread, let area = ScreenLayout(state).frame(of: .cluster)?.inner
        else { return nil }
        return MapView.mainMap(of: state, in: nil)
            .message(atColumn: point.column, row: point.row, in: area)
    }

    /// Returns the value at this place; nil if there is none.
    func value(at point: Point) -> ValueID? {
        guard run.views.current != .map || run.suspicionView == nil,
            let area = ScreenLayout(state).frame(of: .values).map(PaneFrame.inside(of:)),
            area.contains(point)
        else { return nil }
        return NodesView.valueSets(of: state, in: ScreenLayout(state)).value(at: point, in: area)
    }

    /// Returns the time at a position on the timeline; nil outside the timeline.
    func moment(at point: Point) -> Instant? {
        guard let row = ScreenLayout(state).timelineRow else { return nil }
        return TimelineBar(run.cluster, run.clock, state.preferences, columns: state.columns)
            .moment(at: point, row: row)
    }

    /// Returns the links that a straight line crosses, without those of a node at either end of it.
    func linksCrossed(from start: Point, to end: Point) -> [LinkGroup] {
        guard let area = clusterArea else { return [] }
        let layout = clusterLayout
        let start = start.relative(to: area)
        let end = end.relative(to: area)
        guard !layout.isGrouped else {
            return layout.groupsCrossed(from: start, to: end).map { one, other in
                LinkGroup(from: .nodes(one), to: .nodes(other), isMutual: true)
            }
        }

        let positions = layout.positions
        let pane = MapView.map(of: state)
        let neighbors = run.cluster.snapshot.neighbors
        var links: [LinkGroup] = []
        for (index, destinations) in neighbors.enumerated() {
            for destination in destinations where destination.index != index {
                let isSecond =
                    destination.index < index
                    && neighbors[destination.index].contains(NodeID(index))
                let link = (positions[index], positions[destination.index])
                let isTouched = [start, end].contains { $0 == link.0 || $0 == link.1 }
                guard !isSecond, !isTouched else { continue }

                // A link may bend. In a field of nodes it has no line, and counts as straight.
                let line =
                    layout.isTerritory
                    ? nil : pane.line(from: NodeID(index), to: destination, inPicture: area)
                guard line != nil || layout.isTerritory else { continue }
                let points = [link.0] + (line ?? []) + [link.1]
                let isCrossed = zip(points, points.dropFirst()).contains {
                    Self.cross((start, end), $0)
                }
                if isCrossed { links.append(LinkGroup(between: NodeID(index), and: destination)) }
            }
        }
        return links
    }

    /// Returns true if two line segments intersect. Collinear segments do not count.
    private static func cross(_ one: (Point, Point), _ other: (Point, Point)) -> Bool {
        let sides = (side(of: other.0, to: one), side(of: other.1, to: one))
        return sides != (0, 0) && sides.0 * sides.1 <= 0
            && side(of: one.0, to: other) * side(of: one.1, to: other) <= 0
    }

    /// The side of a line on which a point lies: -1, 0 or 1.
    private static func side(of point: Point, to way: (Point, Point)) -> Int {
        let across = (way.1.column - way.0.column) * (point.row - way.0.row)
        let down = (way.1.row - way.0.row) * (point.column - way.0.column)
        return (across - down).signum()
    }
}

extension Point {
    /// Returns the same place, counted from the top left corner of `area`.
    func relative(to area: Rect) -> Point {
        Point(column: column - area.column, row: row - area.row)
    }
}
