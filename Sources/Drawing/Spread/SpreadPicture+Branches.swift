import Engine

/// The lines of the tree. A *branch* joins a node to its parent, and stands for the message that
/// brought it the value. While that message is in flight, the branch grows behind an arrowhead:
///
/// ```
///     n1          n2
///   ╭─┴─╮       ▼─┴─▼
///   n3  n4
/// ```
extension SpreadPicture {
    /// The styles of branches. Where branches overlap, the later style wins.
    private static let rankedStyles: [Style] = [.link, .repair, .label, .tree]

    /// The branches that pass through one cell.
    private struct Junction {
        /// The sides by which lines leave the cell, as a set of `Direction.bit`.
        var directions: UInt8 = 0
        /// The index of the winning style in `rankedStyles`.
        var rank = 0

        mutating func addLine(toward direction: Direction, rank: Int) {
            directions |= direction.bit
            self.rank = max(self.rank, rank)
        }
    }

    /// Draws a branch for each message of the final tree, `plan`, that has left its sender.
    func drawBranches(of layout: SpreadLayout, in geometry: Geometry, on canvas: inout Canvas) {
        // A cell's glyph depends on all branches through it, so they are collected first.
        var junctions: [Point: Junction] = [:]
        var arrowheads: [(cell: Point, heading: Direction)] = []
        let highlightedPath = highlightedNode.map(tree.path) ?? []
        let now = map.snapshot.now
        for node in plan.hops.dropFirst().flatMap(\.nodes) {
            guard let arrival = plan.arrival(at: node), let sentAt = arrival.sentAt else {
                continue
            }
            let departure = sentAt + arrival.transmission.queue
            guard departure <= now else { continue }

            var steps = steps(to: node, in: layout, geometry)[...]
            let isInFlight = tree.hop(of: node) == nil
            if isInFlight {
                // Keep the share of the steps that the message has travelled.
                let flight = max(1, (arrival.at - departure).microseconds)
                let elapsed = min((now - departure).microseconds, flight - 1)
                steps = steps.prefix(Int(Int64(steps.count - 1) * elapsed / flight) + 1)
                if let last = steps.last { arrowheads.append((last.end, last.heading)) }
            }

            let style = isInFlight ? .link : style(of: arrival, highlightedPath: highlightedPath)
            let rank = Self.rankedStyles.firstIndex(of: style) ?? 0
            for step in steps {
                junctions[step.start, default: Junction()].addLine(toward: step.heading, rank: rank)
                junctions[step.end, default: Junction()]
                    .addLine(toward: step.heading.opposite, rank: rank)
            }
        }

        for (cell, junction) in junctions {
            canvas[cell] = Cell(
                glyph: LineWeight.light[Int(junction.directions)],
                style: Self.rankedStyles[junction.rank])
        }
        for (cell, heading) in arrowheads {
            canvas[cell] = Cell(glyph: glyphs.head(heading), style: .useful)
        }
    }

    /// Returns the style of the branch whose message has arrived.
    private func style(of arrival: ValueArrivals.Arrival, highlightedPath: [NodeID]) -> Style {
        if highlightedPath.contains(arrival.node) { return .tree }
        if isPresumed(arrival.node) { return .link }
        return marksRepairs && arrival.isByAntiEntropy ? .repair : .label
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
