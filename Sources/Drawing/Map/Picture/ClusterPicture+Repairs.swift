import Engine
import Text

/// Repairs: messages, such as those of anti-entropy ("gossip"), that bring values to a node which
/// has missed them. The value in focus is the value whose spread the picture shows.
///
/// ```
///       gossip          ◆
/// n4 ━━━━━━━━━━━▶ n5    n6
/// ```
///
/// - A *heavy line*, in the style `.crossing`, shows the *arrival across a cut*: the message that
///   brought the value in focus over blocked links once they had healed. Of the repairs that were
///   too quick to be seen in flight, those that brought the most values get heavy lines too.
/// - A `◆` marks a node that got the value in focus by a repair.
/// - A *dotted path* shows a repair that is bringing the value in focus, or has just done so.
extension ClusterPicture {
    private struct RouteKey: Equatable {
        let arc: LinkPlan.Arc
        let planInput: LinkPlan.Input
    }

    private static let heavyRoutes = Cache<RouteKey, LinkRoute?>()
    /// The most corners, and intersections with other lines, of a line that the eye can follow.
    private static let maxCornerCount = 4
    private static let maxIntersectionCount = 5
    /// The `LinkRouter.closenessCost` of a heavy line. It is higher than that of a link, because a
    /// heavy line that ran along a node's tile would seem to join that node.
    private static let closenessCost = 8
    /// The number of cells above which a dotted path has a dot in every third cell, not second.
    private static let longPathCellCount = 30

    /// Marks the nodes that a repair has reached, and draws the heavy lines.
    mutating func drawRepairs() {
        let hasRoomForMarks = layout.nodeSize != .dot && !layout.isGrouped
        if hasRoomForMarks { markRepairedNodes() }
        // There are no heavy lines while the nodes glide to a new layout.
        if !plan.input.isMoving { drawHeavyLines() }
    }

    /// Draws a `◆` beside each repaired node that still holds the value in focus. The receiver of
    /// the arrival across a cut gets none, since a heavy line usually ends there.
    private mutating func markRepairedNodes() {
        guard let repaired = pane.arrivalMap?.repairedNodes else { return }
        guard let holders = pane.focus?.holders else { return }
        for node in repaired where node != pane.arrivalAcrossCut?.node && holders.contains(node) {
            guard let port = entryPort(of: node) else { continue }
            canvas[port.cell] = Cell(glyph: glyphs.repair, style: .repair)
        }
    }

    // MARK: Heavy lines

    /// An arc (one direction between two nodes) that gets a heavy line.
    private struct HeavyArc {
        let arc: LinkPlan.Arc
        /// The word to write beside the line, such as "gossip"; nil for none.
        let caption: String?
    }

    /// The arc of the arrival across a cut, and then those of the largest repairs.
    private var heavyArcs: [HeavyArc] {
        var arcs: [HeavyArc] = []
        if let arrival = pane.arrivalAcrossCut, let source = arrival.source {
            let arc = LinkPlan.Arc(from: source, to: arrival.node)
            arcs.append(HeavyArc(arc: arc, caption: arrival.isByRepair ? pane.repairName : nil))
        }
        // A picture of groups, such as data centres, does not show the largest repairs.
        guard !layout.isGrouped else { return arcs }

        for trail in pane.largestRepairTrails {
            let arc = LinkPlan.Arc(from: trail.source, to: trail.destination)
            if !arcs.contains(where: { $0.arc == arc }) {
                arcs.append(HeavyArc(arc: arc, caption: pane.repairName))
            }
        }
        return arcs
    }

    /// Draws the `heavyArcs` with their captions.
    private mutating func drawHeavyLines() {
        let arcs = heavyArcs
        var lines: [LinkPlan.Arc: LinkRoute] = [:]
        for heavy in arcs {
            let arc = heavy.arc
            let source = NodeID(arc.source)
            let destination = NodeID(arc.destination)
            // Two nodes that repair each other share a line, which gets a second head at its start.
            if let back = lines[LinkPlan.Arc(from: destination, to: source)] {
                canvas[back.steps[0].cell].glyph = glyphs.largeArrow(back.steps[0].backward)
            } else if let route = freeRoute(from: source, to: destination) {
                drawHeavy(route)
                lines[arc] = route
            } else {
                markEndsOfUnroutedRepair(from: source, to: destination)
            }
        }

        // The captions come last, so that no line runs through them.
        for heavy in arcs {
            guard let caption = heavy.caption, let route = lines[heavy.arc] else { continue }
            drawFirstFittingText([caption], along: route, style: .crossing)
        }
    }

    /// Writes "from" and "to" at the nodes of a heavy line that has no route. Only the first such
    /// line gets these words: with several pairs, nobody could tell which belong together.
    private mutating func markEndsOfUnroutedRepair(from source: NodeID, to destination: NodeID) {
        guard endsOfUnroutedRepair.isEmpty else { return }

        // One word without the other would explain nothing.
        let unmarked = canvas
        if annotate(source.index, with: "from", style: .crossing),
            annotate(destination.index, with: "to", style: .crossing)
        {
            endsOfUnroutedRepair = NodeSet([source, destination])
        } else {
            canvas = unmarked
        }
    }

    /// Returns the route for a heavy line, if there is one and it is free: at most one of its cells
    /// is taken by another heavy line or by the wall that marks a cut. Nil in a picture of groups.
    private func freeRoute(from source: NodeID, to destination: NodeID) -> LinkRoute? {
        guard !layout.isGrouped, let route = heavyRoute(from: source, to: destination) else {
            return nil
        }

        let takenCellCount = route.steps.count {
            canvas[$0.cell].style == .crossing || isOnWall($0.cell)
        }
        return takenCellCount <= 1 ? route : nil
    }

    /// Returns the line of the link between two nodes or, if they have none, a new line around the
    /// other nodes; nil if no such line is easy to follow.
    private func heavyRoute(from source: NodeID, to destination: NodeID) -> LinkRoute? {
        if let index = plan.link(from: source, to: destination) {
            return plan.links[index].route(from: source)
        }

        let arc = LinkPlan.Arc(from: source, to: destination)
        return Self.heavyRoutes.value(for: RouteKey(arc: arc, planInput: plan.input)) {
            var router = plan.router
            router.searchBudget = .max
            router.closenessCost = Self.closenessCost
            guard
                let route = router.detour(from: arc.source, to: arc.destination, mayOverlap: false)
            else { return nil }

            let cornerCount = route.steps.count { !$0.isStraight }
            let intersectionCount = route.steps.count { router.strokes[$0.cell] != nil }
            let isClean =
                cornerCount <= Self.maxCornerCount && intersectionCount <= Self.maxIntersectionCount
            return isClean ? route : nil
        }
    }

    /// Draws a heavy line, with an arrowhead at its end.
    private mutating func drawHeavy(_ route: LinkRoute) {
        // Without colours, a heavy line would look like the wall of a cut, so it is doubled.
        let lineGlyphs = arrivalDisplay.hasColors ? emphasizedLineGlyphs : LineWeight.double
        for step in route.steps {
            var glyph = step.stroke.glyph
            if case .box(let sides) = step.stroke { glyph = lineGlyphs[Int(sides)] }
            canvas[step.cell] = Cell(glyph: glyph, style: .crossing)
        }
        let end = route.steps[route.steps.count - 1]
        canvas[end.cell].glyph = glyphs.largeArrow(end.forward)
    }

    /// Writes the first of `texts` that fits beside a line, as near to its middle as possible.
    /// Returns false if none does.
    @discardableResult
    mutating func drawFirstFittingText(_ texts: [String], along route: LinkRoute, style: Style)
        -> Bool
    {
        let middleFirst = route.steps.indices.ordered(from: route.steps.count / 2).map {
            route.steps[$0]
        }
        for text in texts {
            let starts = middleFirst.flatMap { step -> [Point] in
                let cell = step.cell
                if step.forward.isHorizontal {
                    // Centred above the line, or below it.
                    let column = cell.column - text.displayWidth / 2
                    return [
                        Point(column: column, row: cell.row - 1),
                        Point(column: column, row: cell.row + 1),
                    ]
                }
                // To the right of the line, or to its left, with a cell between them.
                return [
                    Point(column: cell.column + 2, row: cell.row),
                    Point(column: cell.column - 1 - text.displayWidth, row: cell.row),
                ]
            }
            if write(text, atFirstFreeOf: starts, style: style) { return true }
        }
        return false
    }

    // MARK: Dotted paths

    /// Draws dotted lines for anti-entropy messages, which do not follow the topology's links.
    mutating func drawDottedRepairPaths() {
        for (source, destination) in pane.dottedRepairPaths {
            // A message that is shown only at its two nodes must not cross the picture.
            guard !plan.showsMessagesOnlyAtEnds(from: source, to: destination),
                let line = visiblePath(from: source, to: destination)
            else { continue }

            let dotSpacing = line.visible.count > Self.longPathCellCount ? 3 : 2
            for step in line.visible where step.isMultiple(of: dotSpacing) {
                canvas[line.path.cell(at: step)] = Cell(glyph: glyphs.tail, style: .repair)
            }
        }
    }
}

extension ArrivalDisplay {
    /// True if the terminal has colours, even if only a few.
    var hasColors: Bool { self != .digits }
}

extension Range<Int> {
    /// Returns the numbers by their distance from `start`; of two equally distant, the higher
    /// first. For `0..<5` and a start of 2, that is 2, 3, 1, 4, 0.
    fileprivate func ordered(from start: Int) -> some Sequence<Int> {
        (0...2 * count).lazy.map { turn in
            // The turns 0, 1, 2, 3, 4 have the offsets 0, +1, -1, +2, -2.
            turn.isMultiple(of: 2) ? start - turn / 2 : start + turn / 2 + 1
        }
        .filter { contains($0) }
    }
}
