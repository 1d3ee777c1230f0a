import Engine
import Text

/// Repairs: messages, such as those of anti-entropy ("gossip"), that bring values to a node which
/// has missed them.
///
/// A node that a repair has reached gets a `◆`. Two kinds of messages get a heavy line, in the
/// style `.crossing`:
///
/// - `pane.crossing`: the message that brought the value in focus (the value that the picture is
///   about) to the other side of a partition after it healed. The style is named after it.
/// - `pane.largestRepairTrails`: up to three repairs that were too quick to be seen in flight, and so left only
///   a *trail*. The pane has already picked those that brought the most values.
///
/// ```
///       gossip          ◆
/// n4 ━━━━━━━━━━━▶ n5    n6
/// ```
///
/// The first heavy line that finds no route is replaced by the words "from" and "to" at its nodes.
/// If nodes are drawn in the frames of groups, such as data centres, there are no routes at all.
///
/// A separate list, `pane.dottedRepairPaths`, gets dotted lines. It has the repairs that are bringing the
/// value in focus to a node, or have just done so.
extension ClusterPicture {
    private struct RouteKey: Equatable {
        let arc: LinkPlan.Arc
        let picture: LinkPlan.Input
    }

    private static let heavyRoutes = Cache<RouteKey, LinkRoute?>()
    /// The most corners, and cells shared with other lines, of a line that the eye can follow.
    private static let maxCornerCount = 4
    private static let maxSharedCells = 5
    /// The `LinkRouter.closenessCost` of a heavy line. It is higher than that of a link, because a
    /// heavy line that ran along a node's tile would seem to join that node.
    private static let closenessCost = 8
    /// The number of cells above which a dotted path has a dot in every third cell, not second.
    private static let longPathCellCount = 30

    /// Marks the nodes that a repair has reached, and draws the message that crossed the cut.
    mutating func drawRepairs() {
        let hasRoomForMarks = layout.nodeSize != .dot && !layout.isGrouped
        if hasRoomForMarks { markRepairedNodes() }
        // There are no heavy lines while the nodes glide to a new layout.
        if !plan.input.isMoving { drawHeavyLines() }
    }

    /// Draws a `◆` beside each repaired node that still holds the value in focus. The receiver of
    /// the crossing is left to `drawHeavyLines`, which gives it an arrowhead or the word "to".
    /// While the nodes glide to a new layout, that receiver therefore has no mark.
    private mutating func markRepairedNodes() {
        guard let repaired = pane.arrivalMap?.repairedNodes, let holders = pane.focus?.holders
        else {
            return
        }
        for node in repaired where node != pane.arrivalAcrossCut?.node && holders.contains(node) {
            // A *port* is the cell beside a node at which messages without a line arrive.
            guard let port = entryPort(of: node) else { continue }
            canvas[port.cell] = Cell(glyph: glyphs.repair, style: .repair)
        }
    }

    // MARK: Heavy lines

    /// An arc (one direction between two nodes) that gets a heavy line.
    private struct HeavyArc {
        let arc: LinkPlan.Arc
        /// The word to write beside the line, such as "gossip"; nil for none.
        let name: String?
    }

    /// The arcs to show by a heavy line or by "from" and "to": the crossing, and then the trails.
    private var heavyArcs: [HeavyArc] {
        var arcs: [HeavyArc] = []
        if let crossing = pane.arrivalAcrossCut, let source = crossing.source {
            let name = crossing.isByRepair ? pane.repairName : nil
            arcs.append(HeavyArc(arc: LinkPlan.Arc(from: source, to: crossing.node), name: name))
        }
        // Among groups, only the crossing is shown. It will find no route, and so gets the words.
        guard !layout.isGrouped else { return arcs }

        for trail in pane.largestRepairTrails {
            let arc = LinkPlan.Arc(from: trail.source, to: trail.destination)
            if !arcs.contains(where: { $0.arc == arc }) {
                arcs.append(HeavyArc(arc: arc, name: pane.repairName))
            }
        }
        return arcs
    }

    /// Draws the `heavyArcs`. The first one without room for a line gets the words "from" and "to"
    /// at its nodes instead.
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
            } else if endsOfUnroutedRepair.isEmpty {
                // Only one arc gets these words. With several pairs of them, nobody could tell
                // which belong together. The picture's `endsOfUnroutedRepair` records the two nodes of that
                // arc, whether it is the crossing or a trail. `drawNodes` later gives those nodes a
                // colour of their own.
                endsOfUnroutedRepair = NodeSet([source, destination])
                annotate(source.index, with: "from", style: .crossing)
                annotate(destination.index, with: "to", style: .crossing)
            }
        }

        // The words come last, so that no line runs through them.
        for heavy in arcs {
            guard let name = heavy.name, let route = lines[heavy.arc] else { continue }
            drawFirstFittingText([name], along: route, style: .crossing)
        }
    }

    /// Returns the line for a repair; nil if there is none, or if it would run along another repair
    /// or the wall of a partition, and hide it. It may intersect them in one cell.
    private func freeRoute(from source: NodeID, to destination: NodeID) -> LinkRoute? {
        guard !layout.isGrouped, let route = heavyRoute(from: source, to: destination) else {
            return nil
        }

        let hiddenCount = route.steps.count {
            canvas[$0.cell].style == .crossing || isOnWall($0.cell)
        }
        return hiddenCount <= 1 ? route : nil
    }

    private mutating func drawHeavy(_ route: LinkRoute) {
        // `weight` is a table of line characters. `emphasizedLineGlyphs` has the heavy ones (`━`), or double
        // ones (`═`) if the terminal lacks those. The wall of a partition is a heavy line too, and
        // only colour tells the two apart. So a terminal without colours always gets double lines.
        // Such a terminal is known by its `arrivalDisplay`: it shows arrival times as plain `.digits`.
        let isColorless = arrivalDisplay == .digits
        let weight = isColorless ? LineWeight.double : emphasizedLineGlyphs
        for step in route.steps {
            var glyph = step.stroke.glyph
            if case .box(let sides) = step.stroke { glyph = weight[Int(sides)] }
            canvas[step.cell] = Cell(glyph: glyph, style: .crossing)
        }
        let end = route.steps[route.steps.count - 1]
        canvas[end.cell].glyph = glyphs.largeArrow(end.forward)
    }

    /// Writes the first of `names` that fits beside a line, as near to its middle as possible.
    /// Returns false if none does.
    @discardableResult
    mutating func drawFirstFittingText(_ names: [String], along route: LinkRoute, style: Style)
        -> Bool
    {
        let middleFirst = route.steps.indices.ordered(from: route.steps.count / 2).map {
            route.steps[$0]
        }
        for name in names {
            let starts = middleFirst.flatMap { step -> [Point] in
                let cell = step.cell
                if step.forward.isHorizontal {
                    // Centred above the line, or below it.
                    let column = cell.column - name.columns / 2
                    return [
                        Point(column: column, row: cell.row - 1),
                        Point(column: column, row: cell.row + 1),
                    ]
                }
                // To the right of the line, or to its left, with a cell between them.
                return [
                    Point(column: cell.column + 2, row: cell.row),
                    Point(column: cell.column - 1 - name.columns, row: cell.row),
                ]
            }
            if write(name, atFirstFreeOf: starts, style: style) { return true }
        }
        return false
    }

    /// Returns the line of the link between two nodes or, if they have none, a new line around the
    /// other nodes; nil if no such line is easy to follow.
    private func heavyRoute(from source: NodeID, to destination: NodeID) -> LinkRoute? {
        if let index = plan.link(from: source, to: destination) {
            return plan.links[index].route(from: source)
        }

        let arc = LinkPlan.Arc(from: source, to: destination)
        return Self.heavyRoutes.value(for: RouteKey(arc: arc, picture: plan.input)) {
            var router = plan.router
            router.searchBudget = .max
            router.closenessCost = Self.closenessCost
            guard
                let route = router.detour(from: arc.source, to: arc.destination, mayOverlap: false)
            else { return nil }

            // Without `mayOverlap`, the route cannot run along another line, but it can still
            // intersect one. Each intersection is a shared cell.
            let cornerCount = route.steps.count { !$0.isStraight }
            let sharedCount = route.steps.count { router.strokes[$0.cell] != nil }
            let isClean = cornerCount <= Self.maxCornerCount && sharedCount <= Self.maxSharedCells
            return isClean ? route : nil
        }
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
