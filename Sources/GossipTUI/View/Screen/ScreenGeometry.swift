import Drawing
import Engine

/// The places of nodes, links, messages and values on the screen, for the mouse and the arrows.
///
/// Nothing is remembered from drawing: each call computes the `ScreenLayout` of `state` again. A
/// cluster's *picture* is either its map or its `SpreadPane`. A race has a picture for each
/// cluster.
struct ScreenGeometry {
    /// The largest distance between a click and its node, in cells.
    private static let reach = (columns: 1, rows: 0)

    let state: DashboardState

    private var run: RunState { state.run }

    // MARK: Pictures

    var clusterArea: Rect? {
        ScreenLayout(state).frame(of: .cluster).map { ClusterPane.pictureArea(in: $0.insideBorder) }
    }

    /// The places of the nodes in `clusterArea` or, if there is none, on the whole screen.
    var clusterLayout: ClusterLayout {
        let area = clusterArea
        let showsValue = run.selection.valueOnMap != nil
        let shownValue = showsValue ? run.shownValue.spread(in: run.cluster.snapshot) : nil
        return ClusterLayout(
            run.cluster.snapshot, columns: area?.columns ?? state.columns,
            rows: area?.rows ?? state.rows,
            options: ClusterLayout.Options(isSideBySide: !run.cluster.rivals.isEmpty),
            origin: (run.cluster.awaitedValue ?? shownValue)?.origin)
    }

    var pictures: [(area: Rect, layout: ClusterLayout)] {
        let areas = pictureAreas
        guard case .race(let mode) = run.mode else { return areas.map { ($0, clusterLayout) } }

        let maps = RaceScreen(state: state, race: mode.race).maps(in: areas)
        // If nodes are moving to new places, use the places where they will stop.
        return zip(areas, maps).map { area, map in (area, map.layoutWithoutAnimation(in: area)) }
    }

    /// Returns the next node in a direction in the first picture; `node` itself if there is none.
    func neighbor(of node: NodeID, toward direction: Direction) -> NodeID {
        // A spread that has no tree finds no neighbour. The map's layout then decides.
        if let (spread, area) = spreads.first,
            let next = spread.neighbor(of: node, toward: direction, in: area)
        {
            return next
        }
        return clusterLayout.neighbor(of: node, toward: direction)
    }

    /// The spreads on the screen; empty while it shows maps.
    private var spreads: [(pane: SpreadPane, area: Rect)] {
        MapView.spreadPanes(of: state, in: pictureAreas)
    }

    private var pictureAreas: [Rect] {
        guard case .race(let mode) = run.mode else { return clusterArea.map { [$0] } ?? [] }
        return RaceScreen(state: state, race: mode.race).pictureAreas(in: ScreenLayout(state).body)
    }

    // MARK: Hit testing

    /// Returns the node whose symbol or name is at this cell or near it; nil if there is none.
    func node(at point: Point) -> NodeID? {
        if run.views.showsSpread {
            for (spread, area) in spreads {
                if let node = spread.node(at: point, in: area) { return node }
            }
        } else {
            for (area, layout) in pictures {
                let place = point.relative(to: area)
                if let node = layout.node(near: place, reach: Self.reach) { return node }
            }
        }
        return nil
    }

    /// Returns the message that the map shows at this cell or beside it; nil if there is none.
    func message(at point: Point) -> InFlightMessage? {
        guard !run.views.showsSpread,
            let area = ScreenLayout(state).frame(of: .cluster)?.insideBorder
        else { return nil }
        return MapView.mainMap(of: state, in: nil)
            .message(atColumn: point.column, row: point.row, in: area)
    }

    func value(at point: Point) -> ValueID? {
        // The map view may show which nodes are suspected of having failed, instead of values.
        let showsSuspicion = run.views.current == .map && run.suspicionView != nil
        guard !showsSuspicion else { return nil }

        let layout = ScreenLayout(state)
        guard let frame = layout.frame(of: .values) else { return nil }
        let area = PaneFrame.contentArea(of: frame)
        guard area.contains(point) else { return nil }
        return NodesView.valueSetsPane(of: state, in: layout).value(at: point, in: area)
    }

    /// Returns the time at a position on the timeline; nil outside the timeline.
    func moment(at point: Point) -> Instant? {
        guard let row = ScreenLayout(state).timelineRow else { return nil }
        return TimelineBar(run.cluster, run.clock, state.preferences, columns: state.columns)
            .moment(at: point, row: row)
    }

    // MARK: Strokes

    /// Returns the links that a *stroke*, a straight drag of the mouse from `start` to `end`,
    /// crosses. A link does not count if the stroke begins or ends exactly at one of its nodes.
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

    private struct Segment {
        let start: Point
        let end: Point

        func sharesEnd(with other: Segment) -> Bool {
            start == other.start || start == other.end || end == other.start || end == other.end
        }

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

extension Point {
    func relative(to area: Rect) -> Point {
        Point(column: column - area.column, row: row - area.row)
    }
}
