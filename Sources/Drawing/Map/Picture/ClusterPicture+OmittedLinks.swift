import Engine
import Text

/// The links for which the `LinkPlan` has no line, as in a dense graph, where lines for all links
/// would merge. The picture still draws those that matter now: the links over which the selected
/// node sends, and those over which the value that the user follows has spread. If a corner is
/// free, a note there says that links are hidden. An arc is one direction of a link.
extension ClusterPicture {
    /// The limit on the search for curves around the nodes, which runs in every frame. If the
    /// selected node and the followed value have more arcs, all that are drawn here are straight.
    private static let maxCurvedArcs = 64

    /// Draws the links without a line that the selected node sends over, or the followed value
    /// took.
    mutating func drawOmittedLinks() {
        // Some of these arcs may already have a line.
        let arcs = arcsOfSelectedNode + arcsOfFollowedValue
        let seeksCurves = arcs.count <= Self.maxCurvedArcs
        // A bulge says how far a curve bends. With none to try, the router finds no curve.
        let bulges = seeksCurves ? LinkPlan.bulges : []
        for (source, destination) in arcs where source != destination {
            let hasLine = plan.link(from: source, to: destination) != nil
            if hasLine { continue }
            // An arc that is shown at its ends, by a label such as `→n6`, needs no line.
            if plan.showsMessagesOnlyAtEnds(from: source, to: destination) { continue }

            let route =
                plan.router.curve(from: source.index, to: destination.index, bulges: bulges)
                ?? plan.directRoute(from: source.index, to: destination.index)
            guard let route else { continue }
            drawOmitted(
                .init(source: source, destination: destination, isMutual: false, route: route))
        }
    }

    /// The arcs over which the selected node sends.
    private var arcsOfSelectedNode: [(source: NodeID, destination: NodeID)] {
        guard let node = pane.selectedNode, node.index < snapshot.neighbors.count else { return [] }
        // `peersOfSelectedNode` is nil unless the protocol lets nodes choose their peers.
        let peers = pane.peersOfSelectedNode ?? linkTargets(of: node)
        return peers.map { (node, $0) }
    }

    /// The arcs that the followed value took; empty if the plan has left out none of the links.
    private var arcsOfFollowedValue: [(source: NodeID, destination: NodeID)] {
        // Either the plan has dropped links itself, or it was given only those of the selected
        // node, as happens if nodes choose their peers in a dense graph.
        let lacksLines = plan.omitsLinks || snapshot.showsLinksOfOneNodeOnly
        guard lacksLines, let followed = pane.followedValue else { return [] }

        var arcs: [(source: NodeID, destination: NodeID)] = []
        // Entry i of `sources` is the node from which node i got the value, perhaps over no link.
        for (index, source) in followed.sources.enumerated() {
            if let source, linkTargets(of: source).contains(NodeID(index)) {
                arcs.append((source, NodeID(index)))
            }
        }
        return arcs
    }

    /// Returns the nodes to which `node` has a link.
    private func linkTargets(of node: NodeID) -> [NodeID] { snapshot.mapLinks[node.index] }

    /// Draws a one-way link that has no line in the plan. It passes behind the plan's lines, and
    /// behind whatever covers a cell (`isCovered`), such as a node or a label.
    private mutating func drawOmitted(_ link: LinkPlan.Link) {
        let style = highlightStyle(
            of: link, isTravelled: isOnFollowedTree(from: link.source, to: link.destination))
        for step in link.route.steps
        where plan.router.strokes[step.cell] == nil && !isCovered(step.cell) {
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

    // MARK: Note

    /// Adds a note to a free corner that some links are left out.
    mutating func drawHiddenLinksNote() {
        guard plan.omitsLinks else { return }
        for lines in [["some links", "are hidden"], ["some links are hidden"]] {
            if drawInFreeCorner(lines.map(StyledText.faint)) { return }
        }
    }

    /// Draws `lines`, and returns true, if a corner has room for them. With `atTop`, only the upper
    /// corners count.
    mutating func drawInFreeCorner(_ lines: [StyledText], atTop: Bool = false) -> Bool {
        let width = lines.map(\.columns).reduce(0, max)
        let right = canvas.columns - width
        let bottom = canvas.rows - lines.count
        let corners = [(0, bottom), (0, 0), (right, bottom), (right, 0)].filter {
            !atTop || $0.1 == 0
        }
        // The text needs a blank cell on either side too.
        let free = corners.first { column, row in
            (-1...width).allSatisfy { across in
                lines.indices.allSatisfy { canvas[column + across, row + $0] == .blank }
            }
        }
        let isPictureLargerThanText = bottom > 0 && right > 0
        guard let (column, row) = free, isPictureLargerThanText else { return false }

        let corner = Rect(column: column, row: row, columns: width, rows: lines.count)
        canvas.write(lines, in: corner)
        return true
    }
}
