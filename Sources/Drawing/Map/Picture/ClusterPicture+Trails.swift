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
/// Gossip means anti-entropy here. A cut is a set of blocked links, and the wall is the line that
/// is drawn between its sides. `ClusterPicture+Repairs.swift` draws the heavy lines of repairs.
extension ClusterPicture {
    /// The amounts, in columns and best first, by which a curve of gossip between neighbours may
    /// bulge to keep apart from their link.
    private static let bulgesBesideLink: [Double] = [4.5, -4.5, 6, -6, 3, -3]

    /// The largest number of lines outside the links. Further trails mark only their receivers.
    private var maxExtraLines: Int {
        // Extra lines would hide the heavy line of a repair.
        let showsRepair = pane.crossing != nil || !pane.repairs.isEmpty
        if showsRepair { return 0 }

        // Among the links, more than a few would be a tangle. A picture without links has room for
        // one in every fourth row.
        let fewLines = 4
        return plan.links.isEmpty ? max(fewLines, canvas.rows / 4) : fewLines
    }

    /// Draws the trails. Returns the cells at which a cut has stopped one, which must be marked
    /// after the wall is drawn.
    ///
    /// A trail takes the first of these forms that applies. Gossip (anti-entropy) skips the first
    /// two, so that it is not taken for a message on a link.
    ///
    /// 1. The label of its link lights up.
    /// 2. The line of its link becomes dashed, unless a message or an earlier trail is on it.
    /// 3. It gets an extra line, up to `maxExtraLines`.
    /// 4. Only its receiver is marked.
    mutating func drawTrails() -> [Point] {
        guard !pane.trails.isEmpty, !plan.input.isMoving else { return [] }
        guard !layout.isGrouped else {
            drawTrailsBetweenGroups()
            return []
        }

        // A link with a message in flight already shows that it is in use.
        var takenLinks = Set(messages.compactMap { plan.link(from: $0.source, to: $0.destination) })
        var extraLineCount = 0
        var stops: [Point] = []
        var hasNamedStop = false
        let extraLineLimit = maxExtraLines

        for trail in shownTrails {
            let isGossip = isAntiEntropy(trail.kind)
            let link = plan.link(from: trail.source, to: trail.destination)
            if !isGossip, let label = plan.label(from: trail.source, to: trail.destination) {
                if trail.result != .stopped { write(label, style: style(of: trail)) }
                continue
            }

            let isOnLink = link != nil && !isGossip
            var route: LinkRoute?
            if let link, isOnLink {
                guard takenLinks.insert(link).inserted else { continue }
                route = plan.links[link].route(from: trail.source)
            } else if extraLineCount < extraLineLimit, mayCrossPicture(trail) {
                extraLineCount += 1
                route = extraRoute(of: trail, isBesideLink: link != nil)
            }
            guard var route else {
                markReceiver(of: trail)
                continue
            }

            // A stopped trail ends at the cut.
            let isStopped = trail.result == .stopped
            if isStopped {
                // Dim the link's own arrowhead beyond the cut, which would look like an arrival.
                if isOnLink, let end = route.steps.last {
                    canvas[end.cell].style = .link
                }
                route = route.prefix(through: stopIndex(on: route))
            }
            draw(trail, along: route, isOnLink: isOnLink)

            guard isStopped else { continue }
            stops.append(route.steps[route.steps.count - 1].cell)
            // The first stopped gossip that has room for the words is explained.
            if isGossip, !hasNamedStop {
                hasNamedStop = drawName(
                    ["gossip stopped", "stopped"], along: route, style: .repair)
            }
        }
        return stops
    }

    /// Returns false for a trail in the heap topology, unless a cut has stopped it. A line outside
    /// the heap's tree would cross the whole picture, which messages in flight do not do either.
    private func mayCrossPicture(_ trail: MessageTrail) -> Bool {
        trail.result == .stopped || !plan.input.isHeap
    }

    /// The trails that get a thin line, most important first.
    private var shownTrails: [MessageTrail] {
        // If the map shows the peers of only the selected node, it shows only that node's trails.
        let meshNode = snapshot.showsOneMesh ? pane.selectedNode : nil
        let heavyTrails = pane.repairs
        return pane.trails.filter { trail in
            if let meshNode, trail.source != meshNode, trail.destination != meshNode {
                return false
            }
            let hasLine = trail.result != .lost && trail.source != trail.destination
            return hasLine && !heavyTrails.contains(trail)
        }
    }

    private func style(of trail: MessageTrail) -> Style {
        if isAntiEntropy(trail.kind) { return pane.gossipTrailStyle }
        guard trail.result != .redundant else { return .label }
        return trail.hasFocus ? .focus : .useful
    }

    /// Returns a line for a trail that does not follow a link; nil if no line passes the nodes.
    private func extraRoute(of trail: MessageTrail, isBesideLink: Bool) -> LinkRoute? {
        guard let source = boxIndex(of: trail.source),
            let destination = boxIndex(of: trail.destination)
        else { return nil }

        // The line to a service is straight, whatever it passes.
        let involvesService = max(source, destination) >= layout.positions.count
        if involvesService { return plan.direct(from: source, to: destination) }

        // Beside a link, the straight line (a bulge of 0) is the last resort.
        let bulges = isBesideLink ? Self.bulgesBesideLink + [0] : LinkPlan.bulges
        return plan.router.curve(from: source, to: destination, bulges: bulges)
    }

    /// Returns the index of a node or a service among the boxes of the plan; nil if it has none.
    private func boxIndex(of node: NodeID) -> Int? {
        if node.index < layout.positions.count { return node.index }
        let service = snapshot.services.prefix(layout.services.count).firstIndex {
            $0.service == node
        }
        return service.map { layout.positions.count + $0 }
    }

    /// Returns the step at which a route meets the wall, or else its middle.
    private func stopIndex(on route: LinkRoute) -> Int {
        route.steps.firstIndex { isOnWall($0.cell) } ?? route.steps.count / 2
    }

    private mutating func draw(_ trail: MessageTrail, along route: LinkRoute, isOnLink: Bool) {
        let style = style(of: trail)
        for step in route.steps where !isCovered(step.cell) {
            if isOnLink {
                let isStrong = trail.result != .redundant
                // Take the cell's stroke from all lines together, so that a fork keeps its other
                // branch.
                let stroke = plan.router.strokes[step.cell] ?? step.stroke
                let dash = glyphs.dash(for: stroke, isStrong: isStrong)
                canvas[step.cell] = Cell(glyph: dash ?? stroke.glyph, style: style)
            } else if plan.router.strokes[step.cell] == nil, !canvas[step.cell].isText {
                // Without braille, a line of `/` and `\` would look like one more link, so the
                // trail is dotted.
                let glyph = plan.router.hasDots ? step.stroke.glyph : glyphs.tail
                canvas[step.cell] = Cell(glyph: glyph, style: style)
            }
        }

        let end = route.steps[route.steps.count - 1]
        guard trail.result != .stopped, !isCovered(end.cell) else { return }
        canvas[end.cell] = Cell(glyph: glyphs.arrows[end.forward.rawValue], style: style)
    }

    /// Draws an arrowhead at the receiver of a trail without a line, if the trail was useful.
    /// Gossip in the heap topology gets one even if it was not, because it gets no line there.
    private mutating func markReceiver(of trail: MessageTrail) {
        let isNotable = trail.result == .useful || (plan.input.isHeap && isAntiEntropy(trail.kind))
        guard isNotable, trail.result != .stopped, trail.destination.index < layout.positions.count,
            let port = port(of: trail.destination)
        else { return }
        let glyph = glyphs.arrows[port.heading.rawValue]
        canvas[port.cell] = Cell(glyph: glyph, style: style(of: trail))
    }

    /// Lights up the lines between groups of nodes, such as data centres.
    private mutating func drawTrailsBetweenGroups() {
        guard let groups = layout.groups else { return }
        // The most important trail is drawn last, so that its style stays.
        for trail in shownTrails.reversed() where trail.result != .stopped {
            let cells = groups.link(from: trail.source, to: trail.destination)?.cells ?? []
            let style = style(of: trail)
            for cell in cells where canvas[cell].style != .cut { canvas[cell].style = style }
        }
    }
}

extension ClusterPane {
    /// The style of a trail of gossip. A terminal without colours shows the style `.repair` as an
    /// underline, which would run below each dot of the trail, so there the trail is plain.
    var gossipTrailStyle: Style {
        let isColorless = scale == .digits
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
