import Drawing
import Engine

/// The places of nodes, links, messages and values on the screen, for the mouse and the arrows.
///
/// It keeps nothing from drawing: each question computes the `ScreenLayout` of `state` again. A
/// cluster's *picture* is either its map or its *spread*, the tree along which a value travelled. A
/// race has a picture for each cluster.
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
        if let (spread, area) = spreads.first,
            let next = spread.neighbor(of: node, toward: direction, in: area)
        {
            return next
        }
        return clusterLayout.neighbor(of: node, toward: direction)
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
            return spreads.lazy.compactMap { spread, area in spread.node(at: point, in: area) }
                .first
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
        let showsSuspicion = run.views.current == .map && run.suspicionView != nil
        guard !showsSuspicion,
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

    // MARK: Cutting links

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

        let stroke = Segment(start: start, end: end)
        let positions = layout.positions
        let pane = MapView.map(of: state)
        let neighbors = run.cluster.snapshot.neighbors
        var links: [LinkGroup] = []
        for (index, destinations) in neighbors.enumerated() {
            let source = NodeID(index)
            for destination in destinations where destination != source {
                // A link in both directions is examined once, from its lower node.
                let isReverse =
                    destination.index < index && neighbors[destination.index].contains(source)
                let link = Segment(start: positions[index], end: positions[destination.index])
                guard !isReverse, !stroke.sharesEnd(with: link) else { continue }

                // A drawn link may bend. In a territory, where each node is an area and no link is
                // drawn, a link counts as straight.
                let cells: [Point]? =
                    layout.isTerritory
                    ? [] : pane.line(from: source, to: destination, inPicture: area)
                guard let cells else { continue }
                if stroke.crosses(polyline: [link.start] + cells + [link.end]) {
                    links.append(LinkGroup(between: source, and: destination))
                }
            }
        }
        return links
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
            return !isCollinear && startSide * endSide <= 0
                && other.side(of: start) * other.side(of: end) <= 0
        }

        /// Returns the sign of the cross product: -1 or 1 for the two sides of the segment's line,
        /// and 0 for a point on that line.
        private func side(of point: Point) -> Int {
            let across = (end.column - start.column) * (point.row - start.row)
            let down = (end.row - start.row) * (point.column - start.column)
            return (across - down).signum()
        }
    }
}

extension Point {
    /// Returns the same place, counted from the top left corner of `area`.
    func relative(to area: Rect) -> Point {
        Point(column: column - area.column, row: row - area.row)
    }
}
