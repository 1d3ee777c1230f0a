import Engine

/// The lines of the tree along which a value spreads. A *branch* joins a node to its parent, and
/// stands for the message that brings it the value. While that message is in flight, the branch
/// grows behind an arrowhead:
///
/// ```
///     n1          n2
///   ╭─┴─╮       ▼─┴─▼
///   n3  n4
/// ```
///
/// `treeSoFar` has the nodes at which the value has arrived. `finalTree` adds the arrivals that a
/// simulation predicts, including those of messages in flight. A *hop* is one level of a tree.
extension SpreadPicture {
    /// The kinds of branches. Where branches overlap, the kind that is listed later is shown.
    private enum BranchKind: Comparable {
        /// The message is in flight, or its receiver is a real program that has not shown the value
        /// to a client yet.
        case unconfirmed
        /// A repair, such as anti-entropy, brought the value.
        case repair
        case ordinary
        /// The branch is on the path from the root to the highlighted node.
        case highlighted

        var style: Style {
            switch self {
            case .unconfirmed: .link
            case .repair: .repair
            case .ordinary: .label
            case .highlighted: .tree
            }
        }
    }

    /// The branches that pass through one cell.
    private struct Junction {
        /// The sides by which lines leave the cell, as a set of `Direction.bit`.
        var directions: UInt8 = 0
        /// The kind that is shown.
        var kind = BranchKind.unconfirmed

        mutating func addLine(toward direction: Direction, kind: BranchKind) {
            directions |= direction.bit
            self.kind = max(self.kind, kind)
        }

        /// The box-drawing character with lines toward all `directions`, in the style of `kind`.
        var cell: Cell { Cell(glyph: LineWeight.light[Int(directions)], style: kind.style) }
    }

    /// Draws a branch for each message of the final tree that has left its sender.
    func drawBranches(of layout: SpreadLayout, in geometry: Geometry, on canvas: inout Canvas) {
        // A cell's glyph depends on all branches through it, so they are collected first.
        var junctions: [Point: Junction] = [:]
        var arrowheads: [(cell: Point, heading: Direction)] = []
        let highlightedPath = highlightedNode.map(treeSoFar.path) ?? []
        let now = map.snapshot.now
        let nodesBelowRoot = finalTree.hops.dropFirst().flatMap(\.nodes)
        for node in nodesBelowRoot {
            guard let arrival = finalTree.arrival(at: node), let sentAt = arrival.sentAt else {
                continue
            }
            // A message may wait in its sender's queue before it leaves.
            let departure = sentAt + arrival.transmission.queue
            guard departure <= now else { continue }

            var steps = steps(to: node, in: layout, geometry)[...]
            let isInFlight = !treeSoFar.contains(node)
            if isInFlight {
                steps = travelledPart(of: steps, from: departure, to: arrival.at, now: now)
                if let last = steps.last { arrowheads.append((last.end, last.heading)) }
            }

            let kind =
                isInFlight ? .unconfirmed : kind(of: arrival, highlightedPath: highlightedPath)
            for step in steps {
                junctions[step.start, default: Junction()].addLine(toward: step.heading, kind: kind)
                junctions[step.end, default: Junction()]
                    .addLine(toward: step.heading.opposite, kind: kind)
            }
        }

        for (point, junction) in junctions { canvas[point] = junction.cell }
        for (cell, heading) in arrowheads {
            canvas[cell] = Cell(glyph: glyphs.head(heading), style: .useful)
        }
    }

    /// Returns the steps that a message in flight has covered: the first, and a share of the others
    /// that grows with time.
    private func travelledPart(
        of steps: ArraySlice<Step>, from departure: Instant, to arrival: Instant, now: Instant
    ) -> ArraySlice<Step> {
        let flight = max(1, (arrival - departure).microseconds)
        // The share stays below 1, so that the last of the other steps waits for the arrival.
        let elapsed = min((now - departure).microseconds, flight - 1)
        let furtherSteps = Int(Int64(steps.count - 1) * elapsed / flight)
        return steps.prefix(1 + furtherSteps)
    }

    /// Returns the kind of a branch whose message has arrived.
    private func kind(of arrival: ValueArrivals.Arrival, highlightedPath: [NodeID]) -> BranchKind {
        if highlightedPath.contains(arrival.node) { return .highlighted }
        let awaitsClientRead = isPresumed(arrival.node)
        if awaitsClientRead { return .unconfirmed }
        return marksRepairs && arrival.isByRepair ? .repair : .ordinary
    }

    /// A move from one cell to the next.
    private struct Step {
        let start: Point
        let heading: Direction

        var end: Point { start.moved(heading) }
    }

    /// Returns the way from the parent of `node` to `node`: down, across and down again.
    private func steps(to node: NodeID, in layout: SpreadLayout, _ geometry: Geometry) -> [Step] {
        guard let parent = finalTree.parent(of: node), let parentHop = finalTree.hop(of: parent),
            let parentColumn = layout.places[parent.index]?.column,
            let nodeColumn = layout.places[node.index]?.column
        else { return [] }

        // The branch runs across after half of the way down, rounded down. Between adjacent lines,
        // it therefore runs across in the parent's own line.
        let parentLine = geometry.scale.line(ofHop: parentHop)
        let linesDown = geometry.scale.line(ofHop: parentHop + 1) - parentLine
        let sideways: Direction = nodeColumn > parentColumn ? .right : .left
        let across = repeatElement(sideways, count: abs(nodeColumn - parentColumn))
        var headings = [Direction](repeating: .down, count: linesDown)
        headings.insert(contentsOf: across, at: linesDown / 2)

        var cell = Point(column: geometry.body.column + parentColumn, row: parentLine)
        return headings.map { heading in
            let step = Step(start: cell, heading: heading)
            cell = step.end
            return step
        }
    }
}
