import Engine
import Text

/// The trails of messages that came and went between two frames. A trail covers the whole way and
/// stands still, so it cannot be taken for a message in flight, which is a head that moves.
///
/// ```
/// ┅┅┅┅▸   useful      ┄┄┄┄▸   redundant      ┅┅╳      stopped by a cut
/// ⠒⠒⠒⠒▸   outside the links, as gossip is    ━━━━▶    a repair after a fault
/// ```
///
/// *Gossip* is any message of anti-entropy, whether or not it brings something new. Its trail has a
/// style of its own, `gossipTrailStyle`.
///
/// A *repair* is a message that brought values which its receiver had missed. `pane.largestRepairTrails` lists
/// the largest few. `drawRepairs` gives those heavy lines, so they are left out here.
///
/// A *cut* is a set of blocked links, and the *wall* is the line that is drawn between its sides.
extension ClusterPicture {
    /// The amounts, in columns and best first, by which a curve of gossip between neighbours may
    /// bulge to keep apart from their link.
    private static let bulgesBesideLink: [Double] = [4.5, -4.5, 6, -6, 3, -3]

    /// The largest number of lines outside the links. Further trails mark only their receivers.
    private var maxExtraLines: Int {
        // Extra lines would distract from a heavy line. The largest repairs get one, and so does
        // the `arrivalAcrossCut`: the message that brought a value across a cut after it had healed.
        let showsHeavyLine = pane.arrivalAcrossCut != nil || !pane.largestRepairTrails.isEmpty
        if showsHeavyLine { return 0 }

        // Among the links, more than a few would be a tangle. A picture without links has room for
        // one in every fourth row.
        let fewLines = 4
        return plan.links.isEmpty ? max(fewLines, canvas.rows / 4) : fewLines
    }

    /// Draws the trails. Returns the cells at which a cut has stopped one, which must be marked
    /// after the wall is drawn.
    ///
    /// The form of a trail depends on how its link is drawn. Gossip must not be taken for a message
    /// on a link. So gossip skips forms 1 and 2, and curves away from its link if there is room.
    ///
    /// 1. The link is a label at the sender, such as `→6`: the label lights up. If a cut has
    ///    stopped the trail, nothing is drawn.
    /// 2. The link is a line: it becomes dashed. If a message or an earlier trail is already on
    ///    that line, the trail is not drawn at all.
    /// 3. There is neither: the trail gets an extra line, up to `maxExtraLines`.
    /// 4. It gets no extra line either: at most its receiver is marked.
    mutating func drawTrails() -> [Point] {
        // There are no trails while the nodes glide to a new layout.
        guard !pane.trails.isEmpty, !plan.input.isMoving else { return [] }
        guard !layout.isGrouped else {
            drawTrailsBetweenGroups()
            return []
        }

        // A link with a message in flight already shows that it is in use.
        var takenLinks = Set(messages.compactMap { plan.link(from: $0.source, to: $0.destination) })
        var extraLinesLeft = maxExtraLines
        var stops: [Point] = []
        var hasNamedStop = false

        for trail in shownTrails {
            let isGossip = isAntiEntropy(trail.kind)
            let isStopped = trail.result == .blockedByCut
            let link = plan.link(from: trail.source, to: trail.destination)

            // 1. The label.
            if !isGossip, let label = plan.label(from: trail.source, to: trail.destination) {
                if !isStopped { write(label, style: style(of: trail)) }
                continue
            }

            // 2. The line of the link.
            if !isGossip, let link {
                guard takenLinks.insert(link).inserted else { continue }
                let drawn = drawDashed(trail, along: plan.links[link].route(from: trail.source))
                if isStopped { stops.append(drawn.lastStep.cell) }
                continue
            }

            // 3. An extra line. The limit counts attempts, including those that find no route.
            if extraLinesLeft > 0, mayCrossPicture(trail) {
                extraLinesLeft -= 1
                if let route = extraRoute(of: trail, isBesideLink: link != nil) {
                    let drawn = drawExtraLine(trail, along: route)
                    if isStopped { stops.append(drawn.lastStep.cell) }
                    // `drawFirstFittingText` writes the first of these texts that fits beside the line. Once
                    // one trail has such a text, the others get none.
                    if isStopped, isGossip, !hasNamedStop {
                        hasNamedStop = drawFirstFittingText(
                            ["gossip stopped", "stopped"], along: drawn, style: .repair)
                    }
                    continue
                }
            }

            // 4. The receiver.
            markReceiver(of: trail)
        }
        return stops
    }

    /// Returns true if a trail may get an extra line (form 3). Only the heap topology restricts
    /// that. The heap is drawn as a tree, and an extra line would cross the whole picture. There:
    ///
    /// - A stopped trail may still get its line.
    /// - Any other trail goes on to form 4, `markReceiver`.
    private func mayCrossPicture(_ trail: MessageTrail) -> Bool {
        trail.result == .blockedByCut || !plan.input.isHeap
    }

    /// The trails that get a thin line, most important first.
    private var shownTrails: [MessageTrail] {
        // If the nodes choose their peers and the links are too dense, the map draws only those of
        // the selected node (its "mesh"). It then shows only the trails from and to that node.
        let onlyNode = snapshot.showsLinksOfOneNodeOnly ? pane.selectedNode : nil
        let heavyTrails = pane.largestRepairTrails
        return pane.trails.filter { trail in
            if let onlyNode, trail.source != onlyNode, trail.destination != onlyNode {
                return false
            }
            let hasLine = trail.result != .lost && trail.source != trail.destination
            return hasLine && !heavyTrails.contains(trail)
        }
    }

    private func style(of trail: MessageTrail) -> Style {
        if isAntiEntropy(trail.kind) { return pane.gossipTrailStyle }
        guard trail.result != .redundant else { return .label }
        return trail.carriesFocusedValue ? .focus : .useful
    }

    /// Returns a line for a trail that does not follow a link; nil if no line passes the nodes.
    private func extraRoute(of trail: MessageTrail, isBesideLink: Bool) -> LinkRoute? {
        guard let source = boxIndex(of: trail.source),
            let destination = boxIndex(of: trail.destination)
        else { return nil }

        // The line to a service is straight, whatever it passes.
        let involvesService = max(source, destination) >= layout.positions.count
        if involvesService { return plan.directRoute(from: source, to: destination) }

        // Beside a link, the straight line (a bulge of 0) is the last resort.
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

    /// Makes the line of a trail's link dashed. Returns the part of `route` that it has drawn.
    private mutating func drawDashed(_ trail: MessageTrail, along route: LinkRoute) -> LinkRoute {
        // The link may have an arrowhead of its own at the receiver. Behind a stopped trail, a
        // bright arrowhead would suggest that the message had arrived. So dim that cell.
        if trail.result == .blockedByCut { canvas[route.lastStep.cell].style = .link }

        let travelled = travelledPart(of: route, by: trail)
        let style = style(of: trail)
        let isStrong = trail.result != .redundant
        for step in travelled.steps where !isCovered(step.cell) {
            // Take the cell's stroke from all lines together, so that a fork keeps its branches.
            let stroke = plan.router.strokes[step.cell] ?? step.stroke
            let dash = glyphs.dash(for: stroke, isStrong: isStrong)
            canvas[step.cell] = Cell(glyph: dash ?? stroke.glyph, style: style)
        }
        if trail.result != .blockedByCut { drawArrowhead(at: travelled.lastStep, style: style) }
        return travelled
    }

    /// Draws a line that passes behind links and text. Returns the part of `route` that it spans.
    private mutating func drawExtraLine(_ trail: MessageTrail, along route: LinkRoute) -> LinkRoute
    {
        let travelled = travelledPart(of: route, by: trail)
        let style = style(of: trail)
        for step in travelled.steps where !isCovered(step.cell) {
            guard plan.router.strokes[step.cell] == nil, !canvas[step.cell].isText else { continue }
            // Without braille, `/` and `\` would look like one more link, so the trail is dotted.
            let glyph = plan.router.usesBraille ? step.stroke.glyph : glyphs.tail
            canvas[step.cell] = Cell(glyph: glyph, style: style)
        }
        if trail.result != .blockedByCut { drawArrowhead(at: travelled.lastStep, style: style) }
        return travelled
    }

    /// Returns all of `route` or, for a stopped trail, the part up to the wall. A stopped trail
    /// that meets no wall ends halfway.
    private func travelledPart(of route: LinkRoute, by trail: MessageTrail) -> LinkRoute {
        guard trail.result == .blockedByCut else { return route }
        let indexAtWall = route.steps.firstIndex { isOnWall($0.cell) }
        return route.prefix(through: indexAtWall ?? route.steps.count / 2)
    }

    private mutating func drawArrowhead(at end: LinkRoute.Step, style: Style) {
        guard !isCovered(end.cell) else { return }
        canvas[end.cell] = Cell(glyph: glyphs.arrows[end.forward.rawValue], style: style)
    }

    /// Draws an arrowhead for a trail that has arrived, but has no line. It goes into the
    /// receiver's `entryPort`, a cell next to the node.
    ///
    /// A trail gets the arrowhead if it was useful. In the heap topology, gossip gets it even if it
    /// was not useful. Gossip that arrives has no line there, and would otherwise be invisible.
    private mutating func markReceiver(of trail: MessageTrail) {
        let isNotable = trail.result == .useful || (plan.input.isHeap && isAntiEntropy(trail.kind))
        guard isNotable, trail.result != .blockedByCut,
            trail.destination.index < layout.positions.count,
            let port = entryPort(of: trail.destination)
        else { return }
        let glyph = glyphs.arrows[port.heading.rawValue]
        canvas[port.cell] = Cell(glyph: glyph, style: style(of: trail))
    }

    /// Lights up the lines between groups of nodes, such as data centres.
    private mutating func drawTrailsBetweenGroups() {
        guard let groups = layout.groups else { return }
        // The most important trail is drawn last, so that its style stays.
        for trail in shownTrails.reversed() where trail.result != .blockedByCut {
            let cells = groups.link(from: trail.source, to: trail.destination)?.cells ?? []
            let style = style(of: trail)
            for cell in cells where canvas[cell].style != .cut { canvas[cell].style = style }
        }
    }
}

extension ClusterPane {
    /// The style of a trail of gossip. It borrows the colour of repairs, `.repair`. A terminal
    /// without colours shows that style as an underline, which would run below each dot of the
    /// trail, so there the trail is plain.
    var gossipTrailStyle: Style {
        // `arrivalDisplay` is the way to show arrival times. Only a terminal without colours uses `.digits`.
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
    package var extraTrailSample: String {
        let dots = pick("⠒", "·", ".")
        return "\(dots)\(dots)\(arrows[0])"
    }
}

extension Cell {
    /// True for a letter or a digit, which a line passes behind.
    fileprivate var isText: Bool {
        glyph.properties.isAlphabetic || GlyphSet.digits.contains(glyph)
    }
}
