import Engine
import Text

/// The extra lines (`⠒⠒⠒⠒▸`), which show trails that do not run along a link. A *trail* is the path
/// of a message that came and went between two frames. It is *stopped* if the message ran into a
/// cut, which is a set of blocked links.
///
/// An extra line shows a message between nodes without a link, a message of anti-entropy
/// ("gossip"), or a call to a *service*, such as a key-value store, which is a box below the nodes.
extension ClusterPicture {
    /// The amounts, in columns and best first, by which a curve of gossip between neighbours may
    /// bulge to keep apart from their link.
    private static let bulgesBesideLink: [Double] = [4.5, -4.5, 6, -6, 3, -3]

    /// The largest number of extra lines.
    var maxExtraLines: Int {
        // Extra lines would distract from the heavy lines that highlight a few messages: the one
        // that crossed a healed cut, and those that repaired the most losses.
        let showsHeavyLine = pane.arrivalAcrossCut != nil || !pane.largestRepairTrails.isEmpty
        if showsHeavyLine { return 0 }

        // Among the links, more than a few would be a tangle. A picture without links has room for
        // one in every fourth row.
        let fewLines = 4
        return plan.links.isEmpty ? max(fewLines, canvas.rows / 4) : fewLines
    }

    /// Draws a trail as an extra line. Returns false if it gets none.
    mutating func drawAsExtraLine(_ trail: MessageTrail, in pass: inout TrailPass) -> Bool {
        // The heap topology is drawn as a tree, which only stopped trails may cross.
        if plan.input.isHeap && !trail.isStopped { return false }
        guard pass.extraLineAttemptsLeft > 0 else { return false }
        pass.extraLineAttemptsLeft -= 1
        guard let route = extraRoute(of: trail) else { return false }

        let drawn = drawDotted(trail, along: route)
        guard trail.isStopped else { return true }
        pass.stops.append(drawn.lastStep.cell)
        if isAntiEntropy(trail.kind), !pass.hasCaption {
            pass.hasCaption = drawFirstFittingText(
                ["gossip dropped", "dropped"], along: drawn, style: .repair)
        }
        return true
    }

    /// Returns a line for a trail that does not follow a link; nil if no line passes the nodes.
    private func extraRoute(of trail: MessageTrail) -> LinkRoute? {
        guard let source = boxIndex(of: trail.source),
            let destination = boxIndex(of: trail.destination)
        else { return nil }

        // The line to a service is straight, whatever it passes.
        let involvesService = isService(box: source) || isService(box: destination)
        if involvesService { return plan.directRoute(from: source, to: destination) }

        // Beside a link, the straight line (a bulge of 0) is the last resort.
        let isBesideLink = plan.link(from: trail.source, to: trail.destination) != nil
        let bulges = isBesideLink ? Self.bulgesBesideLink + [0] : LinkPlan.bulges
        return plan.router.curve(from: source, to: destination, bulges: bulges)
    }

    /// Returns the index of a node or a service among the boxes of the plan, where the services
    /// follow the nodes; nil if it has no box.
    private func boxIndex(of node: NodeID) -> Int? {
        if node.index < layout.positions.count { return node.index }
        let service = snapshot.services.prefix(layout.serviceAreas.count).firstIndex {
            $0.service == node
        }
        return service.map { layout.positions.count + $0 }
    }

    private func isService(box: Int) -> Bool { box >= layout.positions.count }

    /// Draws a line that passes behind links and text. Returns the part of `route` that it spans.
    private mutating func drawDotted(_ trail: MessageTrail, along route: LinkRoute) -> LinkRoute {
        let travelled = travelledPart(of: route, by: trail)
        let style = style(of: trail)
        for step in travelled.steps where !isCovered(step.cell) {
            guard plan.router.strokes[step.cell] == nil, !canvas[step.cell].isText else { continue }
            // Without braille, `/` and `\` would look like one more link.
            let glyph = plan.router.usesBraille ? step.stroke.glyph : glyphs.tail
            canvas[step.cell] = Cell(glyph: glyph, style: style)
        }
        if !trail.isStopped { drawArrowhead(at: travelled.lastStep, style: style) }
        return travelled
    }
}

extension Cell {
    /// True for a letter or a digit, which a line passes behind.
    fileprivate var isText: Bool {
        glyph.properties.isAlphabetic || GlyphSet.digits.contains(glyph)
    }
}
