import Engine
import Text

/// The trails of messages that came and went between two frames. A trail covers the whole way and
/// stands still, so it cannot be taken for a message in flight, which is a head that moves.
///
/// ```
/// ┅┅┅┅▸   useful, on a link       ┅┅╳     stopped by a cut (a set of blocked links)
/// ┄┄┄┄▸   redundant, on a link    ⠒⠒⠒⠒▸   an extra line, outside the links
/// ```
///
/// *Gossip* is any message of anti-entropy. Its trails keep apart from the links.
extension ClusterPicture {
    /// The amounts, in columns and best first, by which a curve of gossip between neighbours may
    /// bulge to keep apart from their link.
    private static let bulgesBesideLink: [Double] = [4.5, -4.5, 6, -6, 3, -3]

    /// The state that one trail passes on to the next while they are drawn.
    private struct TrailPass {
        /// The indices of the links whose line already shows a message in flight or a trail.
        var takenLinks: Set<Int>
        /// The number of trails that may still try for an extra line.
        var extraLineAttemptsLeft: Int
        /// The last cells of the stopped trails.
        var stops: [Point] = []
        /// True if "gossip stopped" has been written beside a trail. Only one gets this caption.
        var hasCaption = false
    }

    /// The largest number of extra lines.
    private var maxExtraLines: Int {
        // Extra lines would distract from the heavy lines of `drawRepairs`.
        let showsHeavyLine = pane.arrivalAcrossCut != nil || !pane.largestRepairTrails.isEmpty
        if showsHeavyLine { return 0 }

        // Among the links, more than a few would be a tangle. A picture without links has room for
        // one in every fourth row.
        let fewLines = 4
        return plan.links.isEmpty ? max(fewLines, canvas.rows / 4) : fewLines
    }

    /// Draws the trails. Returns the cells at which a cut has stopped one, which must be marked
    /// after the wall between the sides of the cut is drawn.
    mutating func drawTrails() -> [Point] {
        // There are no trails while the nodes glide to a new layout.
        guard !pane.trails.isEmpty, !plan.input.isMoving else { return [] }
        guard !layout.isGrouped else {
            drawTrailsBetweenGroups()
            return []
        }

        let linksInUse = messages.compactMap { plan.link(from: $0.source, to: $0.destination) }
        var pass = TrailPass(takenLinks: Set(linksInUse), extraLineAttemptsLeft: maxExtraLines)
        for trail in shownTrails { drawTrail(trail, in: &pass) }
        return pass.stops
    }

    /// The trails to draw, most important first. The largest repairs are left to `drawRepairs`.
    private var shownTrails: [MessageTrail] {
        let onlyNode = snapshot.showsLinksOfOneNodeOnly ? pane.selectedNode : nil
        let largestRepairs = pane.largestRepairTrails
        return pane.trails.filter { trail in
            if let onlyNode, trail.source != onlyNode, trail.destination != onlyNode {
                return false
            }
            let hasLine = trail.result != .lost && trail.source != trail.destination
            return hasLine && !largestRepairs.contains(trail)
        }
    }

    /// Draws a trail on its link, or else as an extra line, or else as a mark at its receiver.
    private mutating func drawTrail(_ trail: MessageTrail, in pass: inout TrailPass) {
        let isGossip = isAntiEntropy(trail.kind)
        if !isGossip, drawOnLink(trail, in: &pass) { return }
        if drawAsExtraLine(trail, in: &pass) { return }
        markReceiver(of: trail)
    }

    private func style(of trail: MessageTrail) -> Style {
        if isAntiEntropy(trail.kind) { return pane.gossipTrailStyle }
        guard trail.result != .redundant else { return .label }
        return trail.carriesFocusedValue ? .focus : .useful
    }

    /// Returns all of `route` or, for a stopped trail, the part up to the wall of the cut. A
    /// stopped trail that meets no wall ends halfway.
    private func travelledPart(of route: LinkRoute, by trail: MessageTrail) -> LinkRoute {
        guard trail.isStopped else { return route }
        let indexAtWall = route.steps.firstIndex { isOnWall($0.cell) }
        return route.prefix(through: indexAtWall ?? route.steps.count / 2)
    }

    private mutating func drawArrowhead(at end: LinkRoute.Step, style: Style) {
        guard !isCovered(end.cell) else { return }
        canvas[end.cell] = Cell(glyph: glyphs.arrows[end.forward.rawValue], style: style)
    }

    // MARK: On a link

    /// Shows a trail on the label or the line of its link. Returns false if there is neither.
    private mutating func drawOnLink(_ trail: MessageTrail, in pass: inout TrailPass) -> Bool {
        // A label, such as `→6`, lights up only for a message that got through.
        if let label = plan.label(from: trail.source, to: trail.destination) {
            if !trail.isStopped { write(label, style: style(of: trail)) }
            return true
        }

        guard let link = plan.link(from: trail.source, to: trail.destination) else { return false }
        let isLineFree = pass.takenLinks.insert(link).inserted
        if isLineFree {
            let drawn = drawDashed(trail, along: plan.links[link].route(from: trail.source))
            if trail.isStopped { pass.stops.append(drawn.lastStep.cell) }
        }
        return true
    }

    /// Makes the line of a trail's link dashed. Returns the part of `route` that it has drawn.
    private mutating func drawDashed(_ trail: MessageTrail, along route: LinkRoute) -> LinkRoute {
        // Dim the link's own arrowhead, so that a stopped message does not seem to have arrived.
        if trail.isStopped { canvas[route.lastStep.cell].style = .link }

        let travelled = travelledPart(of: route, by: trail)
        let style = style(of: trail)
        let isStrong = trail.result != .redundant
        for step in travelled.steps where !isCovered(step.cell) {
            // Take the cell's stroke from all lines together, so that a fork keeps its branches.
            let stroke = plan.router.strokes[step.cell] ?? step.stroke
            let dash = glyphs.dash(for: stroke, isStrong: isStrong)
            canvas[step.cell] = Cell(glyph: dash ?? stroke.glyph, style: style)
        }
        if !trail.isStopped { drawArrowhead(at: travelled.lastStep, style: style) }
        return travelled
    }

    // MARK: Outside the links

    /// Draws a trail as an extra line. Returns false if it gets none.
    private mutating func drawAsExtraLine(_ trail: MessageTrail, in pass: inout TrailPass) -> Bool {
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
                ["gossip stopped", "stopped"], along: drawn, style: .repair)
        }
        return true
    }

    /// Returns a line for a trail that does not follow a link; nil if no line passes the nodes.
    private func extraRoute(of trail: MessageTrail) -> LinkRoute? {
        guard let source = boxIndex(of: trail.source),
            let destination = boxIndex(of: trail.destination)
        else { return nil }

        // The line to a service is straight, whatever it passes.
        let involvesService = max(source, destination) >= layout.positions.count
        if involvesService { return plan.directRoute(from: source, to: destination) }

        // Beside a link, the straight line (a bulge of 0) is the last resort.
        let isBesideLink = plan.link(from: trail.source, to: trail.destination) != nil
        let bulges = isBesideLink ? Self.bulgesBesideLink + [0] : LinkPlan.bulges
        return plan.router.curve(from: source, to: destination, bulges: bulges)
    }

    /// Returns the index of a node or a service among the boxes of the plan; nil if it has none.
    private func boxIndex(of node: NodeID) -> Int? {
        if node.index < layout.positions.count { return node.index }
        let service = snapshot.services.prefix(layout.serviceAreas.count).firstIndex {
            $0.service == node
        }
        return service.map { layout.positions.count + $0 }
    }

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

    /// Draws an arrowhead beside the receiver of a trail without a line, if the trail was useful.
    /// In the heap topology, where gossip that arrives never has a line, any gossip gets one too.
    private mutating func markReceiver(of trail: MessageTrail) {
        let isNotable = trail.result == .useful || (plan.input.isHeap && isAntiEntropy(trail.kind))
        guard isNotable, !trail.isStopped,
            trail.destination.index < layout.positions.count,
            let port = entryPort(of: trail.destination)
        else { return }
        let glyph = glyphs.arrows[port.heading.rawValue]
        canvas[port.cell] = Cell(glyph: glyph, style: style(of: trail))
    }

    // MARK: Between groups

    /// Lights up the lines between groups of nodes, such as data centres.
    private mutating func drawTrailsBetweenGroups() {
        guard let groups = layout.groups else { return }
        // The most important trail is drawn last, so that its style stays.
        for trail in shownTrails.reversed() where !trail.isStopped {
            let cells = groups.link(from: trail.source, to: trail.destination)?.cells ?? []
            let style = style(of: trail)
            for cell in cells where canvas[cell].style != .cut { canvas[cell].style = style }
        }
    }
}

extension ClusterPane {
    /// The style of a trail of gossip: the colour of repairs or, in a terminal without colours,
    /// plain text. There, the style of repairs would underline each dot.
    var gossipTrailStyle: Style {
        let isColorless = arrivalDisplay == .digits
        return isColorless ? .label : .repair
    }
}

extension ClusterGlyphs {
    /// Returns the dashed form of a straight piece of a link; nil for any other piece.
    func dash(for stroke: LinkRoute.Stroke, isStrong: Bool) -> Unicode.Scalar? {
        switch stroke {
        case .box(Direction.left.bit | Direction.right.bit):
            pick(isStrong ? "┅" : "┄", "·", ".")
        case .box(Direction.up.bit | Direction.down.bit):
            pick(isStrong ? "┇" : "┆", ":", ":")
        default: nil
        }
    }

    /// A sample of a useful trail on a link, for legends.
    package var trailSample: String {
        let dash = pick("┅", "·", ".")
        return "\(dash)\(dash)\(arrows[0])"
    }

    /// A sample of a trail outside the links.
    package var offLinkTrailSample: String {
        let dots = pick("⠒", "·", ".")
        return "\(dots)\(dots)\(arrows[0])"
    }
}

extension MessageTrail {
    /// True if a cut has stopped the message.
    fileprivate var isStopped: Bool { result == .blockedByCut }
}

extension Cell {
    /// True for a letter or a digit, which a line passes behind.
    fileprivate var isText: Bool {
        glyph.properties.isAlphabetic || GlyphSet.digits.contains(glyph)
    }
}
