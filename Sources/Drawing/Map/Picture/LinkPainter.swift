import Engine

/// Draws the state of the links in this frame: the selection, faults, and the followed value's
/// tree.
///
/// The canvas already has the plain lines of the `LinkPlan`, so most of this only restyles them. A
/// link is *travelled* if it is on the followed value's tree.
struct LinkPainter {
    let scene: ClusterScene

    /// Draws the states in order of importance. Each pass covers the earlier ones, also in cells
    /// that several links share.
    func draw(on canvas: inout Canvas) {
        if !scene.marksAllMessages { brightenBusyLinks(on: &canvas) }
        if needsLinesBeyondPlan { drawOmittedLinks(on: &canvas) }
        for link in scene.plan.links where isSelected(link) {
            restyle(link, .title, weight: LineWeight.double, on: &canvas)
        }
        for link in scene.plan.links where link.isAdded { drawAdded(link, on: &canvas) }
        for link in scene.plan.links where isTravelled(link) { restyle(link, .tree, on: &canvas) }
        for link in scene.plan.links where scene.snapshot.isCrashedPeer(link.destination) {
            restyle(link, .cut, on: &canvas)  // a dead link has the colour of a cut one
        }
        for link in scene.plan.links where showsCut(link) { drawCut(link, on: &canvas) }
        for link in scene.plan.links { drawArrowheads(of: link, on: &canvas) }
    }

    private func brightenBusyLinks(on canvas: inout Canvas) {
        var counts = [Int](repeating: 0, count: scene.plan.links.count)
        for message in scene.messages where message.fate != .cut {
            guard let link = scene.plan.link(from: message.source, to: message.destination) else {
                continue
            }
            counts[link] += 1
        }
        for (link, count) in zip(scene.plan.links, counts) where count > 1 {
            restyle(link, .label, on: &canvas)
        }
    }

    // MARK: States

    /// True if the selected node or the followed value may use links that have no line in the plan.
    private var needsLinesBeyondPlan: Bool {
        if scene.plan.omitsLinks { return true }
        // The plan for groups cannot route a line to a single node.
        if scene.layout.isGrouped { return false }
        let choosesOwnPeers = scene.pane.peersOfSelectedNode != nil
        return choosesOwnPeers
    }

    /// True for a link of the selected node. If that node chooses its own peers, only the links to
    /// those peers count.
    private func isSelected(_ link: LinkPlan.Link) -> Bool {
        guard link.source == scene.pane.selectedNode || link.destination == scene.pane.selectedNode
        else {
            return false
        }
        let peer = link.source == scene.pane.selectedNode ? link.destination : link.source
        guard let chosenPeers = scene.pane.peersOfSelectedNode else { return true }
        return chosenPeers.contains(peer)
    }

    private func isTravelled(_ link: LinkPlan.Link) -> Bool {
        scene.isOnFollowedTree(from: link.source, to: link.destination)
            || (link.isMutual && scene.isOnFollowedTree(from: link.destination, to: link.source))
    }

    /// True if the link is to be marked as cut. It needs no mark if it crosses the wall.
    private func showsCut(_ link: LinkPlan.Link) -> Bool {
        guard isBlocked(link) else { return false }
        guard let wall = scene.wall else { return true }
        return !wall.separates(link.source, link.destination)
    }

    private func isBlocked(_ link: LinkPlan.Link) -> Bool {
        guard !scene.snapshot.blockedLinks.isEmpty else { return false }
        if scene.snapshot.blockedLinks.contains(from: link.source, to: link.destination) {
            return true
        }
        return link.isMutual
            && scene.snapshot.blockedLinks.contains(from: link.destination, to: link.source)
    }

    // MARK: Lines

    /// Changes the style of a line and, given a table of `LineWeight`, its weight.
    private func restyle(
        _ link: LinkPlan.Link, _ style: Style, weight: [Unicode.Scalar]? = nil,
        on canvas: inout Canvas
    ) {
        for step in link.route.steps {
            var cell = Cell(glyph: canvas[step.cell].glyph, style: style)
            if let weight, case .box(let sides)? = scene.plan.router.strokes[step.cell] {
                cell.glyph = weight[Int(sides)]
            }
            canvas[step.cell] = cell
        }
    }

    /// Draws the line of a user-added link on top of other lines, with a plus sign in its middle.
    private func drawAdded(_ link: LinkPlan.Link, on canvas: inout Canvas) {
        for step in link.route.steps {
            let glyph = glyphOfAddedLine(at: step, on: canvas)
            canvas[step.cell] = Cell(glyph: glyph, style: .addedLink)
        }
        let hasCellBetweenEnds = link.route.steps.count > 2
        if hasCellBetweenEnds { canvas[link.route.middle].glyph = "+" }
    }

    private func glyphOfAddedLine(at step: LinkRoute.Step, on canvas: Canvas) -> Unicode.Scalar {
        // The plan has one stroke per cell. Where lines meet, that is the stroke of the earlier
        // line, or a blend of both. If it is this line's, keep the glyph and its weight.
        let planned = scene.plan.router.strokes[step.cell]
        if planned == step.stroke { return canvas[step.cell].glyph }

        // Only box-drawing lines can form a junction. `own` and `other` have a bit for each side of
        // the cell that their line leads to.
        guard case .box(let own) = step.stroke, case .box(let other)? = planned else {
            return step.stroke.glyph
        }

        // The added line hides the other, so that a crossing does not look like a junction. They
        // merge only if they share a side, or if the other line would vanish altogether.
        //
        //     case                             added   other   result
        //     they cross                       ─       │       ─
        //     they share a side                ─       ┐       ┬
        //     the other has only this cell     ─       │       ┼
        let sharesSide = own & other != 0
        guard sharesSide || isWholeLine(step.cell, sides: other) else { return step.stroke.glyph }
        return LineWeight.light[Int(own | other)]
    }

    /// True if the line that leaves `cell` through `sides` has no other cell: a node or a label
    /// lies beyond each of them.
    private func isWholeLine(_ cell: Point, sides: UInt8) -> Bool {
        for side in Direction.all where sides & side.bit != 0 {
            guard scene.isCovered(cell.moved(side)) else { return false }
        }
        return true
    }

    /// Draws a cut link, with a gap in every fourth cell, starting two cells from its middle:
    /// `── ─╳─ ──`. `drawFaultMarks` adds the cross later.
    private func drawCut(_ link: LinkPlan.Link, on canvas: inout Canvas) {
        restyle(link, .cut, on: &canvas)
        let middle = link.route.steps.count / 2
        for (index, step) in link.route.steps.enumerated() where abs(index - middle) % 4 == 2 {
            canvas[step.cell] = .blank
        }
    }

    /// Returns the style of a line or an arrowhead that is drawn over the plan.
    private func highlightStyle(of link: LinkPlan.Link, isTravelled: Bool) -> Style {
        if isTravelled { return .tree }
        if isSelected(link) { return .title }
        return scene.isAboutMessages ? .link : .label
    }

    // MARK: Arrowheads

    private func drawArrowheads(of link: LinkPlan.Link, on canvas: inout Canvas) {
        drawArrowhead(of: link, isForward: true, on: &canvas)
        if link.isMutual { drawArrowhead(of: link, isForward: false, on: &canvas) }
    }

    /// Draws the arrowhead for one direction of a link. In a plan without `hasAllArrowheads`, only
    /// a travelled direction gets one.
    private func drawArrowhead(of link: LinkPlan.Link, isForward: Bool, on canvas: inout Canvas) {
        let source = isForward ? link.source : link.destination
        let destination = isForward ? link.destination : link.source
        let isArcTravelled = scene.isOnFollowedTree(from: source, to: destination)
        guard scene.plan.hasAllArrowheads || isArcTravelled else { return }

        let steps = link.route.steps
        let end = steps[isForward ? steps.count - 1 : 0]
        let heading = isForward ? end.forward : end.backward
        var head = arrowhead(at: end.cell, heading, to: destination)

        // Both directions of a one-cell link share that cell. A travelled direction has it to
        // itself. If neither is travelled, the cell gets a double arrow.
        let sharesCell = steps.count == 1 && link.isMutual
        if sharesCell && !isArcTravelled {
            if scene.isOnFollowedTree(from: destination, to: source) { return }
            head.glyph = end.forward.isHorizontal ? "↔" : "↕"
        }

        let looksCut = showsCut(link) || scene.snapshot.isCrashedPeer(destination)
        let style = looksCut ? .cut : highlightStyle(of: link, isTravelled: isArcTravelled)
        canvas[head.cell] = Cell(glyph: head.glyph, style: style)
    }

    /// Returns the arrowhead for a line that ends in `cell`. If the cell lies diagonally off a
    /// corner of the node, an arrowhead there would point past the node. It then moves sideways, to
    /// the cell above or below that corner, if that cell is free.
    private func arrowhead(at cell: Point, _ heading: Direction, to node: NodeID)
        -> (cell: Point, glyph: Unicode.Scalar)
    {
        let nearest = scene.plan.input.boxes[node.index].nearest(to: cell)
        let moved = Point(column: nearest.column, row: cell.row)
        let isOffCorner = nearest.column != cell.column && nearest.row != cell.row
        guard isOffCorner, !scene.isCovered(moved) else {
            return (cell, scene.glyphs.arrows[heading.rawValue])
        }
        return (moved, scene.glyphs.arrows[Direction(from: moved, to: nearest).rawValue])
    }

    // MARK: Faults

    /// Draws marks on the lines of cut links, and of links that lose, duplicate or delay messages.
    func drawFaultMarks(on canvas: inout Canvas) {
        for fault in scene.snapshot.faults {
            guard let sign = fault.sign(in: scene.glyphs), let impaired = fault.links else {
                continue
            }
            for link in scene.plan.links {
                let isImpaired =
                    impaired.contains(from: link.source, to: link.destination)
                    || (link.isMutual && impaired.contains(from: link.destination, to: link.source))
                if isImpaired { canvas[link.route.middle] = Cell(glyph: sign, style: .warning) }
            }
        }
        for link in scene.plan.links where showsCut(link) {
            canvas[link.route.middle] = Cell(glyph: scene.glyphs.cut, style: .cut)
        }

        // If the user has ordered the next message on a link to be dropped, mark the receiving end.
        for case .next(let source, let destination) in scene.pane.pendingDrops.map(\.target) {
            guard let index = scene.plan.link(from: source, to: destination) else { continue }
            let link = scene.plan.links[index]
            let end = link.source == source ? link.route.steps.last : link.route.steps.first
            canvas[end?.cell ?? link.route.middle] = Cell(glyph: scene.glyphs.cut, style: .cut)
        }
    }

    // MARK: Links without a line in the plan

    /// The limit on the search for curves around the nodes, which runs in every frame. If the
    /// selected node and the followed value have more arcs, all that are drawn here are straight.
    private static let maxCurvedArcs = 64

    /// Draws those omitted links that matter now: the links over which the selected node sends, and
    /// those that the followed value took.
    private func drawOmittedLinks(on canvas: inout Canvas) {
        let arcs = arcsOfSelectedNode + arcsOfFollowedValue
        let seeksCurves = arcs.count <= Self.maxCurvedArcs
        // With no bulges to try, the router finds no curve.
        let bulges = seeksCurves ? LinkPlan.bulges : []
        for (source, destination) in arcs where source != destination {
            let hasLine = scene.plan.link(from: source, to: destination) != nil
            if hasLine { continue }
            if scene.plan.showsMessagesOnlyAtEnds(from: source, to: destination) { continue }

            let route =
                scene.plan.router.curve(from: source.index, to: destination.index, bulges: bulges)
                ?? scene.plan.directRoute(from: source.index, to: destination.index)
            guard let route else { continue }
            drawOmitted(
                .init(source: source, destination: destination, isMutual: false, route: route),
                on: &canvas)
        }
    }

    private var arcsOfSelectedNode: [(source: NodeID, destination: NodeID)] {
        guard let node = scene.pane.selectedNode, node.index < scene.snapshot.neighbors.count else {
            return []
        }
        let peers = scene.pane.peersOfSelectedNode ?? linkTargets(of: node)
        return peers.map { (node, $0) }
    }

    /// The arcs that the followed value took; empty if the plan has left out none of the links.
    private var arcsOfFollowedValue: [(source: NodeID, destination: NodeID)] {
        // Either the plan has dropped links itself, or it was given only those of the selected
        // node, as happens if nodes choose their peers in a dense graph.
        let lacksLines = scene.plan.omitsLinks || scene.snapshot.showsLinksOfOneNodeOnly
        guard lacksLines, let followed = scene.pane.followedValue else { return [] }

        var arcs: [(source: NodeID, destination: NodeID)] = []
        // A node may have got the value over no link.
        for (index, source) in followed.sources.enumerated() {
            if let source, linkTargets(of: source).contains(NodeID(index)) {
                arcs.append((source, NodeID(index)))
            }
        }
        return arcs
    }

    private func linkTargets(of node: NodeID) -> [NodeID] { scene.snapshot.mapLinks[node.index] }

    /// Draws a one-way link that has no line in the plan. It passes behind the plan's lines, nodes
    /// and labels.
    private func drawOmitted(_ link: LinkPlan.Link, on canvas: inout Canvas) {
        let style = highlightStyle(
            of: link, isTravelled: scene.isOnFollowedTree(from: link.source, to: link.destination))
        for step in link.route.steps
        where scene.plan.router.strokes[step.cell] == nil && !scene.isCovered(step.cell) {
            var stroke = step.stroke
            // Keep the dots that are already there. A braille glyph is U+2800 plus a bit per dot.
            let old = canvas[step.cell].glyph.value
            let isOldBraille = old >> 8 == 0x28
            if case .dots(let dots) = stroke, isOldBraille {
                stroke = .dots(dots | UInt8(old & 0xFF))
            }
            canvas[step.cell] = Cell(glyph: stroke.glyph, style: style)
        }
        if let end = link.route.steps.last {
            let head = arrowhead(at: end.cell, end.forward, to: link.destination)
            canvas[head.cell] = Cell(glyph: head.glyph, style: style)
        }
    }

    /// The length of a stub in cells.
    private static let stubLength = 2

    /// Draws the start of a line from each peer outside the mesh towards the selected node.
    func drawStubsOfNonMeshLinks(on canvas: inout Canvas) {
        guard scene.snapshot.showsLinksOfOneNodeOnly, !scene.layout.isGrouped,
            scene.layout.nodeSize != .dot,
            let mesh = scene.pane.mesh
        else { return }
        for peer in mesh.otherPeers {
            let steps = scene.plan.directRoute(from: peer.index, to: mesh.node.index)?.steps ?? []
            for step in steps.prefix(Self.stubLength) {
                let isFree = canvas[step.cell] == .blank && !scene.isCovered(step.cell)
                if isFree { canvas[step.cell] = Cell(glyph: step.stroke.glyph, style: .link) }
            }
        }
    }
}
