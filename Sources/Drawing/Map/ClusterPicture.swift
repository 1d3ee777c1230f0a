import Engine
import Text

/// The picture of the cluster. From bottom to top: links, labels, trails, repairs, messages and
/// nodes.
struct ClusterPicture {
    @Indirect var pane: ClusterPane
    @Indirect var snapshot: ClusterSnapshot
    let glyphs: ClusterGlyphs
    let scale: ArrivalScale
    /// The line between the sides of a cut; nil if there is none.
    let wall: CutWall?
    /// Nodes that are cut off from most of their group or cluster, if no wall shows the cut.
    let isolatedNodes: NodeSet
    /// The pane's `filledNodes`, which would otherwise be computed again for each node.
    let filledNodes: NodeSet
    let layout: ClusterLayout
    /// The picture so far.
    var canvas: Canvas
    /// The lines and labels of the links.
    let plan: LinkPlan
    /// The messages to draw.
    let messages: [InFlightMessage]
    let sendsBatches: Bool
    /// The number of `messages` that are not empty batches.
    let loadedCount: Int
    /// Entry i is the number of messages on `plan.links[i]`, without batches.
    private(set) var traffic: [Int]
    /// The index in `messages` of the message that is drawn in a cell; -1 for none.
    var messageAt: CellMap<Int32>
    /// The two ends of the message that crossed a healed cut, if it has no line.
    var crossingEnds = NodeSet()

    init(_ pane: ClusterPane, layout: ClusterLayout, columns: Int, rows: Int) {
        (self.pane, self.layout, snapshot) = (pane, layout, pane.snapshot)
        (glyphs, scale) = (ClusterGlyphs(pane.glyphs), pane.scale(in: layout))
        plan = pane.linkPlan(for: layout, columns: columns, rows: rows)
        wall = layout.isGrouped ? nil : Self.wall(in: pane.snapshot, plan)
        isolatedNodes =
            wall == nil ? Self.isolatedNodes(in: pane.snapshot, layout, plan) : NodeSet()
        filledNodes = pane.filledNodes
        canvas = plan.canvas
        if layout.hopBar != nil {
            canvas = Canvas(columns: columns, rows: rows)
            canvas.draw(plan.canvas, column: 0, row: 0)
        }
        sendsBatches = pane.snapshot.sendsBatches
        messages = Self.visibleMessages(in: pane)
        loadedCount = sendsBatches ? messages.count { !$0.content.isEmptyBatch } : messages.count
        messageAt = CellMap(-1, columns: columns, rows: rows)
        traffic = Array(repeating: 0, count: plan.links.count)
        for message in messages where message.fate != .cut && !sendsBatches {
            if let link = plan.link(from: message.source, to: message.destination) {
                traffic[link] += 1
            }
        }
        drawLinksToServices()
        if let groups = layout.groups { drawGroups(of: groups) }
        drawLinks()
        drawStubs()
        if !layout.isGrouped, pane.crossing == nil { drawRepairPaths() }
        drawLabels()
        let stops = drawTrails()
        drawRepairs()
        drawMessages()
        drawLosses()
        drawWall()
        for cell in stops { canvas[cell] = Cell(glyph: glyphs.cut, style: .cut) }
        drawFaultMarks()
        drawFaultsOnLabels()
        if let groups = layout.groups { drawMarks(of: groups) }
        drawNodes()
        drawServices()
        drawNote()
    }

    /// True if a node, a label, a group or a service covers the cell.
    func isCovered(_ cell: Point) -> Bool { plan.router.owners[cell] >= 0 }

    /// Returns the part of the path between two nodes or services that the endpoints do not cover;
    /// nil if nothing is left.
    func route(from source: NodeID, to destination: NodeID) -> VisiblePath? {
        guard let start = middle(of: source), let end = middle(of: destination) else { return nil }
        let path = LinkPath(from: start, to: end, resolution: .cell)
        var first = 0
        while first <= path.lastStep && isCovered(path.cell(at: first)) { first += 1 }
        guard first <= path.lastStep else { return nil }
        var last = path.lastStep
        while isCovered(path.cell(at: last)) { last -= 1 }
        return VisiblePath(path: path, visible: first...last)
    }

    /// A path and its steps between the nodes at both ends. Other nodes may still cover some.
    struct VisiblePath {
        let path: LinkPath
        let visible: ClosedRange<Int>
    }
}

// MARK: Services

/// The services below the cluster, with lines from the nodes that have called them.
extension ClusterPicture {
    /// Returns the middle cell of a node or a service; nil if it is not in the picture.
    private func middle(of node: NodeID) -> Point? {
        if node.index < layout.positions.count { return layout.positions[node.index] }
        return zip(snapshot.services, layout.services).first { $0.0.service == node }?.1.middle
    }

    private mutating func drawLinksToServices() {
        for service in snapshot.services {
            for node in service.users {
                guard let start = middle(of: node), let end = middle(of: service.service) else {
                    continue
                }
                let ends = [start, end].map {
                    Rect(column: $0.column, row: $0.row, columns: 1, rows: 1)
                }
                let line = LinkRoute(
                    from: ends[0], to: ends[1], bulge: 0, hasDots: plan.router.hasDots)
                for step in line?.steps ?? [] where canvas[step.cell] == .blank {
                    canvas[step.cell] = Cell(glyph: step.stroke.glyph, style: .link)
                }
            }
        }
    }

    private mutating func drawServices() {
        for (service, area) in zip(snapshot.services, layout.services) {
            let name = snapshot.names[service.service].shortened(to: area.columns - 2)
            canvas.drawBox(area, style: .title)
            canvas.write(StyledText(name, .title), centeredIn: area)
        }
    }
}
