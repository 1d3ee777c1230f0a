import Engine
import Text

/// The repairs of the value in focus. The message that brought it across a healed cut is the
/// strongest mark of the picture.
///
/// ```
///       gossip          ◆
/// n4 ━━━━━━━━━━━▶ n5    n6
/// ```
extension ClusterPicture {
    private struct CrossingKey: Equatable {
        let arc: LinkPlan.Arc
        let picture: LinkPlan.Input
    }

    private static let crossingRoutes = Cache<CrossingKey, LinkRoute?>()
    /// The limits of a line that the eye can follow.
    private static let maxCornerCount = 4
    private static let maxCrossedCells = 5

    /// Marks the nodes that a repair has reached, and draws the message that crossed the cut.
    mutating func drawRepairs() {
        let hasRoom = layout.size != .dot && !layout.isGrouped
        for node in pane.arrivalMap?.repairedNodes ?? NodeSet()
        where hasRoom && node != pane.crossing?.node {
            guard pane.focus?.holders.contains(node) == true, let port = port(of: node) else {
                continue
            }
            canvas[port.cell] = Cell(glyph: glyphs.repair, style: .repair)
        }
        drawCrossing()
    }

    private mutating func drawCrossing() {
        guard let crossing = pane.crossing, let source = crossing.source, !plan.input.isMoving
        else { return }
        guard !layout.isGrouped, let route = crossingRoute(from: source, to: crossing.node) else {
            crossingEnds = NodeSet([source, crossing.node])
            annotate(source.index, with: "from", style: .crossing)
            annotate(crossing.node.index, with: "to", style: .crossing)
            return
        }

        // Without colours, a heavy line would look like the cut.
        let weight = scale == .digits ? LineWeight.double : strongLines
        for step in route.steps {
            var glyph = step.stroke.glyph
            if case .box(let sides) = step.stroke { glyph = weight[Int(sides)] }
            canvas[step.cell] = Cell(glyph: glyph, style: .crossing)
        }
        let end = route.steps[route.steps.count - 1]
        canvas[end.cell].glyph = glyphs.largeArrow(end.forward)
        if let name = pane.name(of: crossing) { drawName(name, along: route) }
    }

    /// Writes `name` beside a line, as near to its middle as possible.
    private mutating func drawName(_ name: String, along route: LinkRoute) {
        let starts = route.steps.indices.ordered(from: route.steps.count / 2).flatMap {
            index -> [Point] in
            let cell = route.steps[index].cell
            return route.steps[index].forward.isHorizontal
                ? [-1, 1].map { Point(column: cell.column - name.columns / 2, row: cell.row + $0) }
                : [2, -1 - name.columns].map { Point(column: cell.column + $0, row: cell.row) }
        }
        write(name, atFirstFreeOf: starts, style: .crossing)
    }

    /// Returns the link between two nodes, or else a line of its own; nil if no clean line fits.
    private func crossingRoute(from source: NodeID, to destination: NodeID) -> LinkRoute? {
        if let index = plan.link(from: source, to: destination) {
            return plan.links[index].route(from: source)
        }

        let arc = LinkPlan.Arc(from: source, to: destination)
        return Self.crossingRoutes.value(for: CrossingKey(arc: arc, picture: plan.input)) {
            var router = plan.router
            router.searchBudget = .max
            // Along a tile, a heavy line would seem to join that node.
            router.closenessCost = 8
            guard
                let route = router.detour(from: arc.source, to: arc.destination, mayOverlap: false),
                route.steps.count(where: { $0.forward != $0.backward.opposite })
                    <= Self.maxCornerCount,
                route.steps.count(where: { router.strokes[$0.cell] != nil }) <= Self.maxCrossedCells
            else { return nil }
            return route
        }
    }

    /// Draws dotted lines for anti-entropy messages, which do not follow the topology's links.
    mutating func drawRepairPaths() {
        for repairPath in pane.repairPaths
        where !plan.isIndirect(from: repairPath.source, to: repairPath.destination) {
            let line = route(from: repairPath.source, to: repairPath.destination)
            guard let line else { continue }
            for step in line.visible where step.isMultiple(of: line.visible.count > 30 ? 3 : 2) {
                canvas[line.path.cell(at: step)] = Cell(glyph: glyphs.tail, style: .repair)
            }
        }
    }

}

extension ClusterPane {
    /// Returns the word for the message of an arrival; nil unless it is known to be a repair.
    func name(of crossing: ValueArrivals.Arrival) -> String? {
        guard crossing.isByAntiEntropy else { return nil }
        let spreading = snapshot.scenario.broadcastProtocol
        return spreading.antiEntropy == nil ? spreading.repair?.name ?? "repair" : "gossip"
    }
}
