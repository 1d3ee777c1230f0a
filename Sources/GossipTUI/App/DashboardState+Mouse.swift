import Drawing
import Engine
import Lessons

extension DashboardState {
    /// The largest distance between a click and its node, in cells.
    private static let reach = (columns: 1, rows: 0)

    /// Returns the action of the footer key that was clicked; nil if there is none.
    func footerAction(at mouse: Mouse) -> Action? {
        guard mouse.action == .press, !input.popup.isOpen || input.popup == .menu,
            mouse.row == ScreenLayout(self).footerRow
        else { return nil }
        return Footer(self).action(atColumn: mouse.column, of: columns)
    }

    /// Handles a mouse event. A click on a node starts a value there, in a race in both clusters. A
    /// drag from one node to another adds a link, or cuts the link between them; a drag across
    /// links cuts those links.
    mutating func point(_ mouse: Mouse) -> Effect? {
        // The selected node's set would take a row from the values under the pointer.
        if value(at: mouse.point) == nil { run.selection.isMarked = true }
        if input.popup == .menu {
            pointInMenu(mouse)
            return nil
        }
        if input.popup == .partitionMenu { return pointInPartitionMenu(mouse) }
        switch mouse.action {
        case .press: return press(mouse)
        case .drag: moveDrag(to: mouse)
        case .release: return release(mouse)
        case .wheelUp: wheel(mouse, by: -3)
        case .wheelDown: wheel(mouse, by: 3)
        }
        return nil
    }

    /// A click selects a line, or closes the menu if it is outside. The wheel moves the selection.
    private mutating func pointInMenu(_ mouse: Mouse) {
        let box = ParameterMenuBox(state: self, in: menuArea)
        switch mouse.action {
        case .wheelUp: chooseParameter(-1)
        case .wheelDown: chooseParameter(1)
        case .drag, .release: break
        case .press where !box.area.contains(mouse.point): input.popup = .closed
        case .press: run.views.menuRow = box.parameter(at: mouse.point) ?? run.views.menuRow
        }
    }

    /// A click chooses an entry, or closes the menu if it is outside.
    private mutating func pointInPartitionMenu(_ mouse: Mouse) -> Effect? {
        guard mouse.action == .press else { return nil }
        let menu = PartitionMenu(bindings: keys.partitionMenu, in: menuArea)
        guard menu.area.contains(mouse.point) else { return apply(.close) }
        return menu.action(at: mouse.point).flatMap { apply($0) }
    }

    private mutating func press(_ mouse: Mouse) -> Effect? {
        let node = node(at: mouse.point)
        run.selection.drag.node = node
        run.selection.node = node ?? run.selection.node
        if node != nil, run.views.showsSpread { run.views.spread.followsSelection = true }
        let isOnPicture = clusterArea?.contains(mouse.point) ?? false
        run.selection.drag.start = isOnPicture ? mouse : nil
        guard node == nil else { return nil }
        if let moment = moment(at: mouse.point) { return seek(to: moment) }
        if let view = ScreenLayout(self).viewBar?.view(at: mouse.point) {
            run.views.mainPane = view.mainPane
        } else if let value = value(at: mouse.point) {
            follow(value)
        }
        return nil
    }

    /// Moves the end of the rubber band.
    private mutating func moveDrag(to mouse: Mouse) {
        guard run.selection.drag.node != nil, run.selection.drag.start != nil,
            let area = clusterArea
        else { return }
        let point = mouse.point.relative(to: area)
        run.selection.drag.pointer = point
        run.selection.drag.target = node(at: mouse.point)
    }

    private mutating func release(_ mouse: Mouse) -> Effect? {
        defer { run.selection.drag = Selection.Drag() }
        if run.selection.drag.start?.point == mouse.point, let message = message(at: mouse.point) {
            return .message(.selectNumber(message.number))
        }
        if run.views.showsSpread, let start = run.selection.drag.start, start.point != mouse.point,
            run.selection.drag.node == nil || run.selection.drag.node != node(at: mouse.point)
        {
            return refuse("the spread has no links to edit: drag on the map")
        }
        if let source = run.selection.drag.node, let node = node(at: mouse.point) {
            if source != node { return join(source, node) }
            // After the key that starts a link, a click chooses its other end.
            if run.selection.linkStart != nil { return markOrToggleLink() }
            return switch run.mode.traits.click {
            // In the spread, a click shows the node's path, which a new value would replace.
            case .broadcast: !run.views.showsSpread && canStartValue(at: node) ? broadcast() : nil
            case .crash: change(.killOrRestart)
            case .nothing: nil
            }
        }
        guard let start = run.selection.drag.start?.point, start != mouse.point else { return nil }
        if !run.mode.traits.cutsAcrossLinks {
            return refuse("start and end a drag on a node")
        }
        let links = linksCrossed(from: start, to: mouse.point)
        if links.isEmpty { notice = "no link crossed" }
        return cutOrHeal(links)
    }

    /// Returns true if a click may broadcast at `node`: the node is running, and no history would
    /// be replaced.
    private func canStartValue(at node: NodeID) -> Bool {
        !run.cluster.isPast && !run.cluster.isOver
            && run.cluster.snapshot.nodeStates[node.index] == .running
            && refusal(of: .cluster(.broadcast(at: nil))) == nil
    }

    private mutating func wheel(_ mouse: Mouse, by lines: Int) {
        if slot(.values)?.contains(mouse.point) ?? false {
            scrollValues(by: lines)
        } else if slot(.log)?.contains(mouse.point) ?? false {
            scrollLog(by: lines)
        }
    }

    /// Returns the time at a position on the timeline; nil outside the timeline.
    private func moment(at point: Point) -> Instant? {
        guard let row = ScreenLayout(self).timelineRow else { return nil }
        return TimelineBar(state: self, columns: columns).moment(at: point, row: row)
    }

    /// Returns the value at this place; nil if there is none.
    private func value(at point: Point) -> ValueID? {
        guard run.views.current != .map || run.suspicionView == nil,
            let area = slot(.values).map(PaneFrame.inside(of:)),
            area.contains(point)
        else { return nil }
        return ValuesPane(self).value(at: point, in: area)
    }

    /// Returns the node whose symbol or name is at this cell or near it; nil if there is none.
    private func node(at point: Point) -> NodeID? {
        guard !run.views.showsSpread else {
            return spreads.lazy.compactMap { $0.node(at: point, in: $1) }.first
        }
        return pictures.lazy.compactMap { area, layout in
            layout.node(near: point.relative(to: area), reach: Self.reach)
        }.first
    }

    /// Returns the message that the map shows at this cell or beside it; nil if there is none.
    private func message(at point: Point) -> InFlightMessage? {
        guard !run.views.showsSpread, let area = slot(.cluster)?.inner else { return nil }
        return Screen(state: self).clusterPane(in: nil)
            .message(atColumn: point.column, row: point.row, in: area)
    }

    /// The pictures of clusters on the screen, with the places of their nodes.
    var pictures: [(area: Rect, layout: ClusterLayout)] {
        zip(pictureAreas, run.cluster.snapshots).map { area, cluster in
            (area, ClusterLayout(cluster, columns: area.columns, rows: area.rows))
        }
    }

    /// The spreads on the screen; empty while it shows maps.
    private var spreads: [(pane: SpreadPane, area: Rect)] {
        SpreadPane.panes(self, in: pictureAreas)
    }

    private var pictureAreas: [Rect] {
        guard case .race(let mode) = run.mode else { return clusterArea.map { [$0] } ?? [] }
        return RaceScreen(state: self, race: mode.race).pictures(in: ScreenLayout(self).body)
    }

    /// Returns the next node in a direction in the first picture; `node` itself if there is none.
    func neighbor(of node: NodeID, toward direction: Direction) -> NodeID {
        spreads.first.flatMap { $0.neighbor(of: node, toward: direction, in: $1) }
            ?? clusterLayout.neighbor(of: node, toward: direction)
    }

    /// The area of the cluster's picture; nil if there is none.
    var clusterArea: Rect? { slot(.cluster).map { ClusterPane.pictureArea(in: $0.inner) } }

    /// The frame of a pane; nil if it is not on the screen.
    private func slot(_ pane: PaneKind) -> Rect? {
        ScreenLayout(self).slots.first { $0.pane == pane }?.frame
    }

    /// The places of the nodes in that area.
    var clusterLayout: ClusterLayout {
        let area = clusterArea
        return ClusterLayout(
            run.cluster.snapshot, columns: area?.columns ?? columns, rows: area?.rows ?? rows)
    }
}

/// Cutting and healing links with the mouse.
extension DashboardState {
    /// Handles a drag between two nodes. It adds a link if there is none, and removes an added
    /// link. Any other link is cut in both directions, or healed.
    mutating func join(_ source: NodeID, _ destination: NodeID) -> Effect? {
        run.selection.linkStart = nil
        guard max(source, destination).index < run.cluster.snapshot.neighbors.count else {
            return nil
        }
        if let reason = refusal(of: .clusterSettings) { return refuse(reason) }
        let isOriginal =
            run.mode.traits.drag == .cutOrLink
            && run.cluster.snapshot.hasLink(between: source, and: destination)
            && !run.cluster.snapshot.overlay.hasAddedLink(between: source, and: destination)
        return isOriginal
            ? cutOrHeal([Self.link(source, destination)]) : toggleLink(source, destination)
    }

    /// Cuts the links, or heals them if all were cut that way.
    mutating func cutOrHeal(_ links: [LinkGroup]) -> Effect? {
        guard let first = links.first else { return nil }
        let name =
            links.count == 1
            ? run.cluster.snapshot.names.naming("\(first)") : "\(links.count) links"
        let areCut = links.allSatisfy { link in
            run.cluster.snapshot.faults.contains { fault in
                if case .cut(let cut) = fault { link.isSame(as: cut) } else { false }
            }
        }
        return change(
            by: links.map { areCut ? .healLinks($0) : .strike(.cut($0)) },
            notice: areCut
                ? "healed \(name)" : "cut \(name); do it again to heal, or type :heal for all links"
        )
    }

    /// Returns the links that a straight line crosses, without those of a node at either end of it.
    func linksCrossed(from start: Point, to end: Point) -> [LinkGroup] {
        guard let area = clusterArea else { return [] }
        let layout = clusterLayout
        let (start, end) = (start.relative(to: area), end.relative(to: area))
        guard !layout.isGrouped else {
            return layout.groupsCrossed(from: start, to: end).map { one, other in
                LinkGroup(from: .nodes(one), to: .nodes(other), isMutual: true)
            }
        }
        let (positions, pane) = (layout.positions, ClusterPane(self))
        var links: [LinkGroup] = []
        for (index, destinations) in run.cluster.snapshot.neighbors.enumerated() {
            for destination in destinations where destination.index != index {
                let isSecond =
                    destination.index < index
                    && run.cluster.snapshot.neighbors[destination.index].contains(NodeID(index))
                let link = (positions[index], positions[destination.index])
                let isTouched = [start, end].contains { $0 == link.0 || $0 == link.1 }
                guard !isSecond, !isTouched else { continue }
                // A link may bend. In a field of nodes it has no line, and counts as straight.
                let line =
                    layout.isTerritory
                    ? nil : pane.line(from: NodeID(index), to: destination, inPicture: area)
                guard line != nil || layout.isTerritory else { continue }
                let points = [link.0] + (line ?? []) + [link.1]
                guard
                    zip(points, points.dropFirst()).contains(where: { Self.cross((start, end), $0) }
                    )
                else { continue }
                links.append(Self.link(NodeID(index), destination))
            }
        }
        return links
    }

    private static func link(_ one: NodeID, _ other: NodeID) -> LinkGroup {
        LinkGroup(from: .nodes(NodeSet([one])), to: .nodes(NodeSet([other])), isMutual: true)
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
    fileprivate func relative(to area: Rect) -> Point {
        Point(column: column - area.column, row: row - area.row)
    }
}
