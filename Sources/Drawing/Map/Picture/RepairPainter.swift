import Engine

/// Draws the repairs that stand out from the other messages.
///
/// ```
///       gossip          ◆
/// n4 ━━━━━━━━━━━▶ n5    n6
/// ```
///
/// - A *heavy line*, in the style `.crossing`, shows the *arrival across a cut*: the message that
///   brought the value in focus over blocked links once they had healed. The `largestRepairTrails`
///   get heavy lines too.
/// - A `◆` marks a node that got the value in focus by a repair.
/// - A *dotted path* shows a repair that is bringing the value in focus, or has just done so.
struct RepairPainter {
    private let scene: ClusterScene
    /// The sender and the receiver of a repair that has no room for its heavy line; usually empty.
    private(set) var endsOfUnroutedRepair = NodeSet()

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

    init(scene: ClusterScene) { self.scene = scene }

    mutating func draw(on canvas: inout PictureCanvas) {
        let hasRoomForMarks = scene.layout.nodeSize != .dot && !scene.layout.isGrouped
        if hasRoomForMarks { markRepairedNodes(on: &canvas) }
        if !scene.plan.input.isMoving { drawHeavyLines(on: &canvas) }
    }

    /// Draws a `◆` beside each repaired node that still holds the value in focus. The receiver of
    /// the arrival across a cut gets none, since a heavy line usually ends there.
    private func markRepairedNodes(on canvas: inout PictureCanvas) {
        guard let repaired = scene.pane.arrivalMap?.repairedNodes else { return }
        guard let holders = scene.pane.focus?.holders else { return }
        for node in repaired
        where node != scene.pane.arrivalAcrossCut?.node && holders.contains(node) {
            guard let port = scene.entryPort(of: node) else { continue }
            canvas[port.cell] = Cell(glyph: scene.glyphs.repair, style: .repair)
        }
    }

    // MARK: Heavy lines

    private struct HeavyArc {
        let arc: LinkPlan.Arc
        /// The word to write beside the line, such as "gossip"; nil for none.
        let caption: String?
    }

    /// The arc of the arrival across a cut, and then those of the largest repairs.
    private var heavyArcs: [HeavyArc] {
        var arcs: [HeavyArc] = []
        if let arrival = scene.pane.arrivalAcrossCut, let source = arrival.source {
            let arc = LinkPlan.Arc(from: source, to: arrival.node)
            arcs.append(
                HeavyArc(arc: arc, caption: arrival.isByRepair ? scene.pane.repairName : nil))
        }
        guard !scene.layout.isGrouped else { return arcs }

        for trail in scene.pane.largestRepairTrails {
            let arc = LinkPlan.Arc(from: trail.source, to: trail.destination)
            if !arcs.contains(where: { $0.arc == arc }) {
                arcs.append(HeavyArc(arc: arc, caption: scene.pane.repairName))
            }
        }
        return arcs
    }

    private mutating func drawHeavyLines(on canvas: inout PictureCanvas) {
        let arcs = heavyArcs
        var lines: [LinkPlan.Arc: LinkRoute] = [:]
        for heavy in arcs {
            let arc = heavy.arc
            let source = NodeID(arc.source)
            let destination = NodeID(arc.destination)
            // Two nodes that repair each other share a line, which gets a second head at its start.
            if let back = lines[LinkPlan.Arc(from: destination, to: source)] {
                canvas[back.steps[0].cell].glyph = scene.glyphs.largeArrow(back.steps[0].backward)
            } else if let route = freeRoute(from: source, to: destination, on: canvas) {
                drawHeavy(route, on: &canvas)
                lines[arc] = route
            } else {
                markEndsOfUnroutedRepair(from: source, to: destination, on: &canvas)
            }
        }

        // The captions come last, so that no line runs through them.
        for heavy in arcs {
            guard let caption = heavy.caption, let route = lines[heavy.arc] else { continue }
            canvas.drawFirstFittingText([caption], along: route, style: .crossing)
        }
    }

    /// Writes "from" and "to" at the nodes of a heavy line that has no route. Only the first such
    /// line gets these words: with several pairs, nobody could tell which belong together.
    private mutating func markEndsOfUnroutedRepair(
        from source: NodeID, to destination: NodeID, on canvas: inout PictureCanvas
    ) {
        guard endsOfUnroutedRepair.isEmpty else { return }

        // One word without the other would explain nothing.
        let unmarked = canvas
        if canvas.annotate(source.index, with: "from", style: .crossing),
            canvas.annotate(destination.index, with: "to", style: .crossing)
        {
            endsOfUnroutedRepair = NodeSet([source, destination])
        } else {
            canvas = unmarked
        }
    }

    /// Returns the route for a heavy line, if there is one and it is free: at most one of its cells
    /// is taken by another heavy line or by the wall. Nil in a picture of groups.
    private func freeRoute(from source: NodeID, to destination: NodeID, on canvas: PictureCanvas)
        -> LinkRoute?
    {
        guard !scene.layout.isGrouped, let route = heavyRoute(from: source, to: destination) else {
            return nil
        }

        let takenCellCount = route.steps.count {
            canvas[$0.cell].style == .crossing || scene.isOnWall($0.cell)
        }
        return takenCellCount <= 1 ? route : nil
    }

    /// Returns the line of the link between two nodes or, if they have none, a new line around the
    /// other nodes; nil if no such line is easy to follow.
    private func heavyRoute(from source: NodeID, to destination: NodeID) -> LinkRoute? {
        if let index = scene.plan.link(from: source, to: destination) {
            return scene.plan.links[index].route(from: source)
        }

        let arc = LinkPlan.Arc(from: source, to: destination)
        return Self.heavyRoutes.value(for: RouteKey(arc: arc, planInput: scene.plan.input)) {
            var router = scene.plan.router.unlimited(closenessCost: Self.closenessCost)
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

    private func drawHeavy(_ route: LinkRoute, on canvas: inout PictureCanvas) {
        // Without colours, a heavy line would look like the wall of a cut, so it is doubled.
        let lineGlyphs =
            scene.arrivalDisplay.hasColors ? scene.emphasizedLineGlyphs : LineWeight.double
        for step in route.steps {
            var glyph = step.stroke.glyph
            if case .box(let sides) = step.stroke { glyph = lineGlyphs[Int(sides)] }
            canvas[step.cell] = Cell(glyph: glyph, style: .crossing)
        }
        let end = route.steps[route.steps.count - 1]
        canvas[end.cell].glyph = scene.glyphs.largeArrow(end.forward)
    }

    // MARK: Dotted paths

    /// Draws dotted lines for anti-entropy messages, which do not follow the topology's links.
    /// There are none among groups, or if the arrival across a cut is highlighted instead.
    func drawDottedPaths(on canvas: inout Canvas) {
        guard !scene.layout.isGrouped, scene.pane.arrivalAcrossCut == nil else { return }

        for (source, destination) in scene.pane.dottedRepairPaths {
            // A message that is shown only at its two nodes must not cross the picture.
            guard !scene.plan.showsMessagesOnlyAtEnds(from: source, to: destination),
                let line = scene.visiblePath(from: source, to: destination)
            else { continue }

            let dotSpacing = line.visible.count > Self.longPathCellCount ? 3 : 2
            for step in line.visible where step.isMultiple(of: dotSpacing) {
                canvas[line.path.cell(at: step)] = Cell(glyph: scene.glyphs.tail, style: .repair)
            }
        }
    }
}

extension ArrivalDisplay {
    /// True if the terminal has colours, even if only a few.
    var hasColors: Bool { self != .digits }
}
