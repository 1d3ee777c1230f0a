import Engine

/// The lines of the tree. A branch grows from the time at which its message leaves the sender.
extension SpreadPicture {
    /// The styles of branches. Where branches overlap, the later style wins.
    private static let ranks: [Style] = [.link, .repair, .label, .tree]

    func drawBranches(of layout: SpreadLayout, in geometry: Geometry, on canvas: inout Canvas) {
        var lines: [Point: (directions: UInt8, rank: Int)] = [:]
        var heads: [(cell: Point, heading: Direction)] = []
        let selectedPath = highlightedNode.map(tree.path) ?? []
        let now = map.snapshot.now
        for node in plan.hops.dropFirst().flatMap(\.nodes) {
            guard let arrival = plan.arrival(at: node),
                let start = arrival.sentAt.map({ $0 + arrival.transmission.queue }), start <= now
            else { continue }
            var steps = steps(to: node, in: layout, geometry)[...]
            var style: Style =
                isPresumed(node)
                ? .link : marksRepairs && arrival.isByAntiEntropy ? .repair : .label
            if selectedPath.contains(node) { style = .tree }
            if tree.hop(of: node) == nil {
                let flight = max(1, (arrival.at - start).microseconds)
                let done = Int64(steps.count - 1) * min((now - start).microseconds, flight - 1)
                (steps, style) = (steps.prefix(Int(done / flight) + 1), .link)
                if let last = steps.last { heads.append((last.end, last.heading)) }
            }
            let rank = Self.ranks.firstIndex(of: style) ?? 0
            for step in steps {
                for (cell, way) in [(step.start, step.heading), (step.end, step.heading.opposite)] {
                    let old = lines[cell] ?? (0, 0)
                    lines[cell] = (old.directions | way.bit, max(old.rank, rank))
                }
            }
        }
        for (cell, line) in lines {
            canvas[cell] = Cell(
                glyph: LineWeight.light[Int(line.directions)], style: Self.ranks[line.rank])
        }
        for (cell, heading) in heads {
            canvas[cell] = Cell(glyph: glyphs.head(heading), style: .useful)
        }
    }

    /// A move from one cell to the next.
    private struct Step {
        let start: Point
        let heading: Direction

        var end: Point { start.moved(heading) }
    }

    /// Returns the way from the parent of `node` to `node`: down, across and down again.
    private func steps(to node: NodeID, in layout: SpreadLayout, _ geometry: Geometry) -> [Step] {
        guard let parent = plan.parent(of: node), let hop = plan.hop(of: parent),
            let from = layout.places[parent.index]?.column,
            let to = layout.places[node.index]?.column
        else { return [] }
        let pitch = geometry.scale.line(ofHop: hop + 1) - geometry.scale.line(ofHop: hop)
        var headings = [Direction](repeating: .down, count: pitch)
        headings.insert(
            contentsOf: repeatElement(to > from ? .right : .left, count: abs(to - from)),
            at: pitch / 2)
        var cell = Point(column: geometry.body.column + from, row: geometry.scale.line(ofHop: hop))
        return headings.map { heading in
            let step = Step(start: cell, heading: heading)
            cell = step.end
            return step
        }
    }
}
