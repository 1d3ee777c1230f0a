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
/// *Gossip* is any message of anti-entropy. Its trails keep apart from the links. A *repair* is a
/// message that brings a node values which it has missed. The repairs with the most values, the
/// `largestRepairTrails`, are not drawn here: `drawRepairs` gives them heavy lines.
extension ClusterPicture {
    /// The state that one trail passes on to the next while they are drawn.
    struct TrailPass {
        /// The indices of the links whose line already shows a message in flight or a trail.
        var takenLinks: Set<Int>
        /// The number of trails that may still try for an extra line.
        var extraLineAttemptsLeft: Int
        /// The last cells of the stopped trails.
        var stops: [Point] = []
        /// True if "gossip dropped" has been written beside a trail. Only one gets this caption.
        var hasCaption = false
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

    /// The trails to draw, most important first.
    private var shownTrails: [MessageTrail] {
        // A map that has only the selected node's links also has only that node's trails.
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

    /// Returns the style of a trail, which tells gossip, useful and redundant messages apart.
    func style(of trail: MessageTrail) -> Style {
        if isAntiEntropy(trail.kind) { return pane.gossipTrailStyle }
        guard trail.result != .redundant else { return .label }
        return trail.carriesFocusedValue ? .focus : .useful
    }

    /// Returns all of `route` or, for a stopped trail, the part up to the wall of the cut. A
    /// stopped trail that meets no wall ends halfway.
    func travelledPart(of route: LinkRoute, by trail: MessageTrail) -> LinkRoute {
        guard trail.isStopped else { return route }
        let indexAtWall = route.steps.firstIndex { isOnWall($0.cell) }
        return route.prefix(through: indexAtWall ?? route.steps.count / 2)
    }

    /// Draws the arrowhead of a trail, unless a node or a label covers its cell.
    mutating func drawArrowhead(at end: LinkRoute.Step, style: Style) {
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
            var route = plan.links[link].route(from: trail.source)
            if trail.source != plan.links[link].source, lanes.hasLane(link) {
                route = route.moved { lanes.cell(beside: $0, of: link) }
            }
            let drawn = drawDashed(trail, along: route)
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

    // MARK: At the receiver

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
    var gossipTrailStyle: Style { arrivalDisplay.hasColors ? .repair : .label }
}

/// The glyphs of trails. `pick` takes three forms of a glyph: for a terminal with braille, for one
/// with only blocks, and for one with only ASCII.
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
    var isStopped: Bool { result == .blockedByCut }
}
