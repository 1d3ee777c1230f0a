import Engine
import Text

/// The state of the links in this frame: the selection, faults, and the tree of links over which
/// the value that the user follows has spread.
///
/// The canvas already has the plain lines of the `LinkPlan`, so most of this only restyles them. A
/// *mutual* link is one line for both directions. A link is *travelled* if it is on the followed
/// value's tree. A *cut* is a set of blocked links, such as a partition.
extension ClusterPicture {
    /// The glyphs of a line that stands out. Without braille, most heavy lines (`┃`) would become
    /// `█` or `#`, so double lines (`║`) stand in for them.
    var emphasizedLineGlyphs: [Unicode.Scalar] {
        pane.glyphs == .braille ? LineWeight.heavy : LineWeight.double
    }

    /// Draws the states in order of importance. Each pass covers the earlier ones, also in cells
    /// that several links share.
    mutating func drawLinks() {
        if !marksAllMessages { brightenBusyLinks() }
        if needsLinesBeyondPlan { drawOmittedLinks() }
        for link in plan.links where isSelected(link) {
            restyle(link, .title, weight: LineWeight.double)
        }
        for link in plan.links where link.isAdded { drawAdded(link) }
        for link in plan.links where isTravelled(link) { restyle(link, .tree) }
        for link in plan.links where snapshot.isCrashedPeer(link.destination) {
            restyle(link, .cut)  // a dead link has the colour of a cut one
        }
        for link in plan.links where showsCut(link) { drawCut(link) }
        for link in plan.links { drawArrowheads(of: link) }
    }

    /// Brightens the links that have several messages in flight.
    private mutating func brightenBusyLinks() {
        var counts = [Int](repeating: 0, count: plan.links.count)
        for message in messages where message.fate != .cut {
            guard let link = plan.link(from: message.source, to: message.destination) else {
                continue
            }
            counts[link] += 1
        }
        for (link, count) in zip(plan.links, counts) where count > 1 { restyle(link, .label) }
    }

    // MARK: States

    /// True if the selected node or the followed value may use links that have no line in the plan.
    private var needsLinesBeyondPlan: Bool {
        if plan.omitsLinks { return true }
        // The plan for groups, such as data centres, cannot route a line to a single node.
        if layout.isGrouped { return false }
        let choosesOwnPeers = pane.peersOfSelectedNode != nil
        return choosesOwnPeers
    }

    /// True for a link of the selected node. If that node chooses its own peers, only the links to
    /// those peers count.
    private func isSelected(_ link: LinkPlan.Link) -> Bool {
        guard link.source == pane.selectedNode || link.destination == pane.selectedNode else {
            return false
        }
        let peer = link.source == pane.selectedNode ? link.destination : link.source
        guard let chosenPeers = pane.peersOfSelectedNode else { return true }
        return chosenPeers.contains(peer)
    }

    /// True if the followed value first reached `destination` from `source`.
    func isOnFollowedTree(from source: NodeID, to destination: NodeID) -> Bool {
        pane.followedValue?.sources[destination.index] == source
    }

    private func isTravelled(_ link: LinkPlan.Link) -> Bool {
        isOnFollowedTree(from: link.source, to: link.destination)
            || (link.isMutual && isOnFollowedTree(from: link.destination, to: link.source))
    }

    /// True if the link is to be marked as cut. It needs no mark if it crosses the `wall`, the line
    /// that is drawn between the sides of the cut.
    private func showsCut(_ link: LinkPlan.Link) -> Bool {
        guard isBlocked(link) else { return false }
        guard let wall else { return true }
        return !wall.separates(link.source, link.destination)
    }

    private func isBlocked(_ link: LinkPlan.Link) -> Bool {
        guard !snapshot.blockedLinks.isEmpty else { return false }
        if snapshot.blockedLinks.contains(from: link.source, to: link.destination) { return true }
        return link.isMutual
            && snapshot.blockedLinks.contains(from: link.destination, to: link.source)
    }

    // MARK: Lines

    /// Changes the style of a line and, given a table of `LineWeight`, its weight.
    private mutating func restyle(
        _ link: LinkPlan.Link, _ style: Style, weight: [Unicode.Scalar]? = nil
    ) {
        for step in link.route.steps {
            var cell = Cell(glyph: canvas[step.cell].glyph, style: style)
            if let weight, case .box(let sides)? = plan.router.strokes[step.cell] {
                cell.glyph = weight[Int(sides)]
            }
            canvas[step.cell] = cell
        }
    }

    /// Draws the line of a user-added link on top of other lines, with a plus sign in its middle.
    private mutating func drawAdded(_ link: LinkPlan.Link) {
        for step in link.route.steps {
            let glyph = glyphOfAddedLine(at: step)
            canvas[step.cell] = Cell(glyph: glyph, style: .addedLink)
        }
        let hasCellBetweenEnds = link.route.steps.count > 2
        if hasCellBetweenEnds { canvas[link.route.middle].glyph = "+" }
    }

    /// Returns the glyph for one cell of an added line.
    private func glyphOfAddedLine(at step: LinkRoute.Step) -> Unicode.Scalar {
        // The plan has one stroke per cell. Where lines meet, that is the stroke of the earlier
        // line, or a blend of both. If it is this line's, keep the glyph and its weight.
        let planned = plan.router.strokes[step.cell]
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
            guard isCovered(cell.moved(side)) else { return false }
        }
        return true
    }

    /// Draws a cut link, with a gap in every fourth cell, starting two cells from its middle:
    /// `── ─╳─ ──`. `drawFaultMarks` adds the cross later.
    private mutating func drawCut(_ link: LinkPlan.Link) {
        restyle(link, .cut)
        let middle = link.route.steps.count / 2
        for (index, step) in link.route.steps.enumerated() where abs(index - middle) % 4 == 2 {
            canvas[step.cell] = .blank
        }
    }

    /// Returns the style of a line or an arrowhead that is drawn over the plan.
    func highlightStyle(of link: LinkPlan.Link, isTravelled: Bool) -> Style {
        if isTravelled { return .tree }
        if isSelected(link) { return .title }
        return isAboutMessages ? .link : .label
    }

    // MARK: Arrowheads

    /// Draws an arrowhead at each end of a link that receives.
    private mutating func drawArrowheads(of link: LinkPlan.Link) {
        drawArrowhead(of: link, isForward: true)
        if link.isMutual { drawArrowhead(of: link, isForward: false) }
    }

    /// Draws the arrowhead for one direction of a link. In a plan without `hasAllArrowheads`, only
    /// a travelled direction gets one.
    private mutating func drawArrowhead(of link: LinkPlan.Link, isForward: Bool) {
        let source = isForward ? link.source : link.destination
        let destination = isForward ? link.destination : link.source
        let isArcTravelled = isOnFollowedTree(from: source, to: destination)
        guard plan.hasAllArrowheads || isArcTravelled else { return }

        let steps = link.route.steps
        let end = steps[isForward ? steps.count - 1 : 0]
        let heading = isForward ? end.forward : end.backward
        var head = arrowhead(at: end.cell, heading, to: destination)

        // Both directions of a one-cell link share that cell. A travelled direction has it to
        // itself. If neither is travelled, the cell gets a double arrow.
        let sharesCell = steps.count == 1 && link.isMutual
        if sharesCell && !isArcTravelled {
            if isOnFollowedTree(from: destination, to: source) { return }
            head.glyph = end.forward.isHorizontal ? "↔" : "↕"
        }

        let looksCut = showsCut(link) || snapshot.isCrashedPeer(destination)
        let style = looksCut ? .cut : highlightStyle(of: link, isTravelled: isArcTravelled)
        canvas[head.cell] = Cell(glyph: head.glyph, style: style)
    }

    /// Returns the arrowhead for a line that ends in `cell`. If the cell lies diagonally off a
    /// corner of the node, an arrowhead there would point past the node. It then moves sideways, to
    /// the cell above or below that corner, if that cell is free.
    func arrowhead(at cell: Point, _ heading: Direction, to node: NodeID)
        -> (cell: Point, glyph: Unicode.Scalar)
    {
        let nearest = plan.input.boxes[node.index].nearest(to: cell)
        let moved = Point(column: nearest.column, row: cell.row)
        let isOffCorner = nearest.column != cell.column && nearest.row != cell.row
        guard isOffCorner, !isCovered(moved) else {
            return (cell, glyphs.arrows[heading.rawValue])
        }
        return (moved, glyphs.arrows[Direction(from: moved, to: nearest).rawValue])
    }

    // MARK: Faults

    /// Draws marks on the lines of cut links, and of links that lose, duplicate or delay messages.
    mutating func drawFaultMarks() {
        for fault in snapshot.faults {
            guard let sign = sign(of: fault), let impaired = fault.links else { continue }
            for link in plan.links {
                let isImpaired =
                    impaired.contains(from: link.source, to: link.destination)
                    || (link.isMutual && impaired.contains(from: link.destination, to: link.source))
                if isImpaired { canvas[link.route.middle] = Cell(glyph: sign, style: .warning) }
            }
        }
        for link in plan.links where showsCut(link) {
            canvas[link.route.middle] = Cell(glyph: glyphs.cut, style: .cut)
        }

        // If the user has ordered the next message on a link to be dropped, mark the receiving end.
        for case .next(let source, let destination) in pane.pendingDrops.map(\.target) {
            guard let index = plan.link(from: source, to: destination) else { continue }
            let link = plan.links[index]
            let end = link.source == source ? link.route.steps.last : link.route.steps.first
            canvas[end?.cell ?? link.route.middle] = Cell(glyph: glyphs.cut, style: .cut)
        }
    }

    /// The sign of links that lose, duplicate or delay messages; nil for other faults.
    func sign(of fault: Fault) -> Unicode.Scalar? {
        switch fault {
        case .loss: glyphs.loss
        case .duplication: glyphs.duplication
        case .clog: glyphs.clog
        case .partition, .cut, .kill, .pause: nil
        }
    }
}
