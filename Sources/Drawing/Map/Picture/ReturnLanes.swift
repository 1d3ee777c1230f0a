import Engine

/// Second lines beside the two-way links, so that each direction has a lane of its own under load.
/// A mark then shows its direction by its lane, as on a one-way link.
///
/// ```
/// n0 ◂──▪──── n1     the return lane
///    ────■──▸        the line of the plan
/// ```
///
/// Only a straight link gets a lane, and only if its nodes are large enough to end both lines.
struct ReturnLanes {
    /// Entry i leads from a cell of `plan.links[i]` to the cell beside it on the return lane; nil
    /// if the link has no lane.
    private let offsets: [(columns: Int, rows: Int)?]

    static let none = ReturnLanes(offsets: [])

    private init(offsets: [(columns: Int, rows: Int)?]) { self.offsets = offsets }

    init(in plan: LinkPlan) {
        offsets = plan.links.map { link in
            guard link.isMutual, !link.isAdded else { return nil }
            let candidates =
                link.route.lastStep.forward.isHorizontal ? [(0, -1)] : [(2, 0), (1, 0)]
            return candidates.first { Self.isFree($0, beside: link, in: plan) }
        }
    }

    /// The fewest cells of a lane: an arrowhead, and two for marks.
    private static let minLength = 3

    private static func isFree(
        _ offset: (columns: Int, rows: Int), beside link: LinkPlan.Link, in plan: LinkPlan
    ) -> Bool {
        let steps = link.route.steps
        guard steps.count >= minLength, link.route.isOrthogonal else { return false }
        func beside(_ cell: Point) -> Point {
            Point(column: cell.column + offset.columns, row: cell.row + offset.rows)
        }

        let start = beside(steps[0].cell.moved(steps[0].backward))
        let end = beside(link.route.lastStep.cell.moved(link.route.lastStep.forward))
        let boxes = plan.input.boxes
        guard boxes[link.source.index].contains(start), boxes[link.destination.index].contains(end)
        else { return false }

        return steps.allSatisfy { step in
            let cell = beside(step.cell)
            return step.isStraight && plan.router.strokes[cell] == nil
                && plan.router.owners[cell] == LinkRouter.noOwner
        }
    }

    /// Returns true if `plan.links[link]` has a lane for each direction.
    func hasLane(_ link: Int) -> Bool { link < offsets.count && offsets[link] != nil }

    /// Returns the cell of the return lane beside `cell` of a link; `cell` itself without a lane.
    func cell(beside cell: Point, of link: Int) -> Point {
        guard link < offsets.count, let offset = offsets[link] else { return cell }
        return Point(column: cell.column + offset.columns, row: cell.row + offset.rows)
    }

    /// Draws each lane like the line beside it, which may be selected or cut, and an arrowhead at
    /// the end of both.
    func draw(on canvas: inout Canvas, plan: LinkPlan, glyphs: ClusterGlyphs) {
        for (index, link) in plan.links.enumerated() where hasLane(index) {
            let steps = link.route.steps
            let first = steps[0]
            let last = link.route.lastStep
            // A small graph has an arrowhead at both ends of its line.
            if plan.hasAllArrowheads { canvas[first.cell].glyph = first.stroke.glyph }
            for step in steps { canvas[cell(beside: step.cell, of: index)] = canvas[step.cell] }

            let laneEnd = cell(beside: first.cell, of: index)
            canvas[cell(beside: last.cell, of: index)].glyph = canvas[first.cell].glyph
            canvas[laneEnd].glyph = glyphs.arrows[first.backward.rawValue]
            canvas[last.cell].glyph = glyphs.arrows[last.forward.rawValue]
        }
    }
}
