import Engine
import Text

/// Draws each `MessageTrail`. A trail covers the whole way and stands still, so it cannot be taken
/// for a message in flight, which is a head that moves.
///
/// ```
/// ┅┅┅┅▸   useful, on a link       ┅┅╳     stopped by a cut
/// ┄┄┄┄▸   redundant, on a link    ⠒⠒⠒⠒▸   an extra line, outside the links
/// ```
///
/// An *extra line* shows a message between nodes without a link, a call to a service, or gossip,
/// whose trails keep apart from the links. The `largestRepairTrails` are left to `RepairPainter`.
struct TrailPainter {
    private let scene: ClusterScene
    /// The indices of the links whose line already shows a message in flight or a trail.
    private var takenLinks: Set<Int> = []
    /// The number of trails that may still try for an extra line.
    private var extraLineAttemptsLeft = 0
    /// The last cells of the stopped trails.
    private var stoppedEnds: [Point] = []
    /// True if "gossip dropped" has been written beside a trail. Only one gets this caption.
    private var hasCaption = false

    init(scene: ClusterScene) { self.scene = scene }

    mutating func draw(on canvas: inout PictureCanvas) {
        guard !scene.pane.trails.isEmpty, !scene.plan.input.isMoving else { return }
        guard !scene.layout.isGrouped else { return drawTrailsBetweenGroups(on: &canvas) }

        let linksInUse = scene.messages.compactMap {
            scene.plan.link(from: $0.source, to: $0.destination)
        }
        takenLinks = Set(linksInUse)
        extraLineAttemptsLeft = maxExtraLines
        for trail in shownTrails { drawTrail(trail, on: &canvas) }
    }

    /// Marks the cells at which a cut has stopped one of the drawn trails.
    func drawFaultMarks(on canvas: inout Canvas) {
        for cell in stoppedEnds { canvas[cell] = Cell(glyph: scene.glyphs.cut, style: .cut) }
    }

    /// The trails to draw, most important first.
    private var shownTrails: [MessageTrail] {
        // A map that has only the selected node's links also has only that node's trails.
        let onlyNode = scene.snapshot.showsLinksOfOneNodeOnly ? scene.pane.selectedNode : nil
        let largestRepairs = scene.pane.largestRepairTrails
        return scene.pane.trails.filter { trail in
            if let onlyNode, trail.source != onlyNode, trail.destination != onlyNode {
                return false
            }
            let hasLine = trail.result != .lost && trail.source != trail.destination
            return hasLine && !largestRepairs.contains(trail)
        }
    }

    private mutating func drawTrail(_ trail: MessageTrail, on canvas: inout PictureCanvas) {
        let isGossip = scene.isAntiEntropy(trail.kind)
        if !isGossip, drawOnLink(trail, on: &canvas) { return }
        if drawAsExtraLine(trail, on: &canvas) { return }
        markReceiver(of: trail, on: &canvas)
    }

    private func style(of trail: MessageTrail) -> Style {
        if scene.isAntiEntropy(trail.kind) { return scene.pane.gossipTrailStyle }
        guard trail.result != .redundant else { return .label }
        return trail.carriesFocusedValue ? .focus : .useful
    }

    /// Returns all of `route` or, for a stopped trail, the part up to the wall of the cut. A
    /// stopped trail that meets no wall ends halfway.
    private func travelledPart(of route: LinkRoute, by trail: MessageTrail) -> LinkRoute {
        guard trail.isStopped else { return route }
        let indexAtWall = route.steps.firstIndex { scene.isOnWall($0.cell) }
        return route.prefix(through: indexAtWall ?? route.steps.count / 2)
    }

    private func drawArrowhead(at end: LinkRoute.Step, style: Style, on canvas: inout PictureCanvas)
    {
        guard !scene.isCovered(end.cell) else { return }
        canvas[end.cell] = Cell(glyph: scene.glyphs.arrows[end.forward.rawValue], style: style)
    }

    // MARK: On a link

    /// Shows a trail on the label or the line of its link. Returns false if there is neither.
    private mutating func drawOnLink(_ trail: MessageTrail, on canvas: inout PictureCanvas) -> Bool
    {
        // A label, such as `→6`, lights up only for a message that got through.
        if let label = scene.plan.label(from: trail.source, to: trail.destination) {
            if !trail.isStopped { canvas.base.write(label, style: style(of: trail)) }
            return true
        }

        guard let link = scene.plan.link(from: trail.source, to: trail.destination) else {
            return false
        }
        let isLineFree = takenLinks.insert(link).inserted
        if isLineFree {
            var route = scene.plan.links[link].route(from: trail.source)
            if trail.source != scene.plan.links[link].source, scene.lanes.hasLane(link) {
                route = route.moved { scene.lanes.cell(beside: $0, of: link) }
            }
            let drawn = drawDashed(trail, along: route, on: &canvas)
            if trail.isStopped { stoppedEnds.append(drawn.lastStep.cell) }
        }
        return true
    }

    /// Makes the line of a trail's link dashed. Returns the part of `route` that it has drawn.
    private func drawDashed(
        _ trail: MessageTrail, along route: LinkRoute, on canvas: inout PictureCanvas
    ) -> LinkRoute {
        // Dim the link's own arrowhead, so that a stopped message does not seem to have arrived.
        if trail.isStopped { canvas[route.lastStep.cell].style = .link }

        let travelled = travelledPart(of: route, by: trail)
        let style = style(of: trail)
        let isStrong = trail.result != .redundant
        for step in travelled.steps where !scene.isCovered(step.cell) {
            // Take the cell's stroke from all lines together, so that a fork keeps its branches.
            let stroke = scene.plan.router.strokes[step.cell] ?? step.stroke
            let dash = scene.glyphs.dash(for: stroke, isStrong: isStrong)
            canvas[step.cell] = Cell(glyph: dash ?? stroke.glyph, style: style)
        }
        if !trail.isStopped { drawArrowhead(at: travelled.lastStep, style: style, on: &canvas) }
        return travelled
    }

    // MARK: Extra lines

    /// The amounts, in columns and best first, by which a curve of gossip between neighbours may
    /// bulge to keep apart from their link.
    private static let bulgesBesideLink: [Double] = [4.5, -4.5, 6, -6, 3, -3]

    /// The largest number of extra lines.
    private var maxExtraLines: Int {
        // Extra lines would distract from the heavy lines of repairs.
        let showsHeavyLine =
            scene.pane.arrivalAcrossCut != nil || !scene.pane.largestRepairTrails.isEmpty
        if showsHeavyLine { return 0 }

        // Among the links, more than a few would be a tangle. A picture without links has room for
        // one in every fourth row.
        let fewLines = 4
        return scene.plan.links.isEmpty ? max(fewLines, scene.bounds.rows / 4) : fewLines
    }

    /// Draws a trail as an extra line. Returns false if it gets none.
    private mutating func drawAsExtraLine(_ trail: MessageTrail, on canvas: inout PictureCanvas)
        -> Bool
    {
        // The heap topology is drawn as a tree, which only stopped trails may cross.
        if scene.plan.input.isHeap && !trail.isStopped { return false }
        guard extraLineAttemptsLeft > 0 else { return false }
        extraLineAttemptsLeft -= 1
        guard let route = extraRoute(of: trail) else { return false }

        let drawn = drawDotted(trail, along: route, on: &canvas)
        guard trail.isStopped else { return true }
        stoppedEnds.append(drawn.lastStep.cell)
        if scene.isAntiEntropy(trail.kind), !hasCaption {
            hasCaption = canvas.drawFirstFittingText(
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
        if involvesService { return scene.plan.directRoute(from: source, to: destination) }

        // Beside a link, the straight line (a bulge of 0) is the last resort.
        let isBesideLink = scene.plan.link(from: trail.source, to: trail.destination) != nil
        let bulges = isBesideLink ? Self.bulgesBesideLink + [0] : LinkPlan.bulges
        return scene.plan.router.curve(from: source, to: destination, bulges: bulges)
    }

    /// Returns the index of a node or a service among the boxes of the plan, where the services
    /// follow the nodes; nil if it has no box.
    private func boxIndex(of node: NodeID) -> Int? {
        if node.index < scene.layout.positions.count { return node.index }
        let service = scene.snapshot.services.prefix(scene.layout.serviceAreas.count).firstIndex {
            $0.service == node
        }
        return service.map { scene.layout.positions.count + $0 }
    }

    private func isService(box: Int) -> Bool { box >= scene.layout.positions.count }

    /// Draws a line that passes behind links and text. Returns the part of `route` that it spans.
    private func drawDotted(
        _ trail: MessageTrail, along route: LinkRoute, on canvas: inout PictureCanvas
    ) -> LinkRoute {
        let travelled = travelledPart(of: route, by: trail)
        let style = style(of: trail)
        for step in travelled.steps where !scene.isCovered(step.cell) {
            guard scene.plan.router.strokes[step.cell] == nil, !canvas[step.cell].isText else {
                continue
            }
            // Without braille, `/` and `\` would look like one more link.
            let glyph = scene.plan.router.usesBraille ? step.stroke.glyph : scene.glyphs.tail
            canvas[step.cell] = Cell(glyph: glyph, style: style)
        }
        if !trail.isStopped { drawArrowhead(at: travelled.lastStep, style: style, on: &canvas) }
        return travelled
    }

    // MARK: At the receiver

    /// Draws an arrowhead beside the receiver of a trail without a line, if the trail was useful.
    /// In the heap topology, where gossip that arrives never has a line, any gossip gets one too.
    private func markReceiver(of trail: MessageTrail, on canvas: inout PictureCanvas) {
        let isNotable =
            trail.result == .useful || (scene.plan.input.isHeap && scene.isAntiEntropy(trail.kind))
        guard isNotable, !trail.isStopped,
            trail.destination.index < scene.layout.positions.count,
            let port = scene.entryPort(of: trail.destination)
        else { return }
        let glyph = scene.glyphs.arrows[port.heading.rawValue]
        canvas[port.cell] = Cell(glyph: glyph, style: style(of: trail))
    }

    // MARK: Between groups

    private func drawTrailsBetweenGroups(on canvas: inout PictureCanvas) {
        guard let groups = scene.layout.groups else { return }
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

/// The glyphs of trails.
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
    fileprivate var isStopped: Bool { result == .blockedByCut }
}

extension Cell {
    /// True for a letter or a digit, which a line passes behind.
    fileprivate var isText: Bool {
        glyph.properties.isAlphabetic || GlyphSet.digits.contains(glyph)
    }
}
