package import Engine
import Text

/// The picture of a value's `SpreadTree`, with a row for each hop.
///
/// ```
///  hop  ms new                        not yet
///    0   0   1        n0               n5
///                 ╭────┴────╮          n6
///    1 100   2    n1◦       n2
///               ╭─┴─╮     ▼─┴─▼
///    2 200   2  n3  n4
/// ```
///
/// From left to right, the picture has the labels of the rows (`HopScale`), the tree
/// (`SpreadLayout`), and the nodes that the value has not reached (`WaitingArea`). If the tree is
/// too wide or too deep, the rows take the first of these forms that applies:
///
/// 1. *Chains* of names, such as `n1──n2`, if the names fit.
/// 2. Histograms of the arrival *times*, if hops take unequal times.
/// 3. *Bars*, whose lengths show the numbers of nodes.
///
/// A *branch* joins a node to its parent, and stands for the message that brings it the value.
/// While that message is in flight, the branch grows behind an arrowhead (`▼`). *Marks* stand after
/// a node, such as `◦` for a redundant copy.
///
/// The extensions draw and find the nodes, draw the compact forms of rows, and word the legend.
package struct SpreadPicture {
    /// The map of the same cluster, which has the nodes' states and colours.
    @Indirect private(set) var map: ClusterPane
    let arrivals: ValueArrivals
    package let treeSoFar: SpreadTree
    /// The tree so far, with any further arrivals that a simulation predicts. It decides
    /// the layout, so that nodes stay put while the tree grows as predicted.
    package let finalTree: SpreadTree
    /// The nodes that hold the value now, which may be fewer than the tree has, since a crash can
    /// lose a value. Nil if the value is so old that the snapshot no longer tracks it.
    let valueSpread: ValueSpread?
    /// True if arrivals by a repair are marked. False in a large cluster, and if no node gets the
    /// value by the protocol's ordinary forwarding.
    let marksRepairs: Bool
    /// A topology to compare with, and the hops that a flood from the same origin needs in it; nil
    /// for none. The picture draws a line at that depth.
    package var comparedTopology: (name: String, depth: Int)?
    /// The node whose path from the origin is highlighted; nil for none.
    package var highlightedNode: NodeID?
    /// The final trees of all pictures that stand side by side for comparison; empty for a single
    /// picture.
    package var comparedFinalTrees: [SpreadTree] = []

    /// Creates the picture of `arrivals`. If known, `expected` has these and the future arrivals.
    package init(_ arrivals: ValueArrivals, expected: ValueArrivals? = nil, on map: ClusterPane) {
        let tree = SpreadTree(arrivals, in: map.snapshot)
        self.map = map
        self.arrivals = arrivals
        self.treeSoFar = tree
        finalTree = expected.map { SpreadTree($0, in: map.snapshot) } ?? tree
        valueSpread = map.snapshot.spread(of: arrivals.value)
        highlightedNode = map.selectedNode
        marksRepairs =
            tree.nodeCount <= SpreadLayout.maxNodeCount
            && (expected ?? arrivals).arrivals.contains { $0.kind == .dissemination }
    }

    var glyphs: ClusterGlyphs { ClusterGlyphs(map.glyphs) }

    /// The parts of a picture of one size. Positions count from the picture's top left corner.
    struct Geometry {
        let scale: HopScale
        let waiting: WaitingArea
        /// The area between the labels of the rows and the waiting nodes.
        let body: Rect
        /// The layout of the tree; nil if the rows are drawn as chains, histograms or bars.
        let layout: SpreadLayout?
    }

    func geometry(in area: Rect, scale: HopScale) -> Geometry {
        let bounds = Rect(columns: area.columns, rows: area.rows)
        let names = map.snapshot.nameVersions
        let waiting = WaitingArea(in: bounds, names: names, nodeCount: treeSoFar.nodeCount)
        let body = bounds.leftColumns(waiting.area.column)
            .droppingColumns(scale.labelColumns(in: area.columns))

        // Returns nil if the tree is too wide.
        func layout(of tree: SpreadTree) -> SpreadLayout? {
            SpreadLayout.layout(
                for: SpreadLayout.Input(
                    tree: tree, names: names, columns: body.columns,
                    firstCompactHop: scale.firstCompactHop))
        }

        // Clusters of equal size that stand side by side are drawn as trees only if all of them
        // fit, so that they can be compared.
        let comparable = comparedFinalTrees.filter { $0.nodeCount == finalTree.nodeCount }
        let mayBeTree = scale.hasRowPerHop && comparable.allSatisfy { layout(of: $0) != nil }
        return Geometry(
            scale: scale, waiting: waiting, body: body,
            layout: mayBeTree ? layout(of: finalTree) : nil)
    }

    package func draw(on canvas: inout Canvas, in area: Rect, scale: HopScale) {
        guard area.columns > 0, area.rows > 0 else { return }
        var picture = Canvas(columns: area.columns, rows: area.rows)
        let geometry = geometry(in: area, scale: scale)
        scale.drawLabels(of: treeSoFar, on: &picture)

        let places = places(in: geometry)
        if let layout = geometry.layout {
            drawBranches(of: layout, in: geometry, on: &picture)
        } else if !places.isEmpty {
            drawChains(places, on: &picture)
        } else if treeSoFar.hasUnequalHopTimes {
            drawTimes(in: geometry, on: &picture)
        } else {
            drawBars(in: geometry, on: &picture)
        }

        for place in places { draw(place, on: &picture) }
        // Marks take only the cells that the nodes have left free.
        for place in places { drawMarks(of: place, on: &picture) }
        drawWaiting(in: geometry, on: &picture)
        drawComparedDepth(in: geometry, on: &picture)
        canvas.draw(picture, column: area.column, row: area.row)
    }

    /// Draws a dashed line at the depth of the `comparedTopology`, if that leaves a free line below
    /// the tree.
    private func drawComparedDepth(in geometry: Geometry, on canvas: inout Canvas) {
        guard let (name, depth) = comparedTopology else { return }
        let body = geometry.body
        let line = geometry.scale.line(ofHop: depth)
        let lastLineOfTree = geometry.scale.line(ofHop: finalTree.hops.count - 1)
        guard line > lastLineOfTree + 1 else { return }

        let origin = map.snapshot.label(of: treeSoFar.origin)
        let versions = [" from \(origin), \(name) needs ", " \(name) from \(origin): "].map {
            StyledText.label($0) + .metric(depth.groupedWithNoun("hop") + " ")
        }
        guard let words = versions.first(where: { $0.columns <= body.columns }) else { return }
        canvas.fill(body.line(line), with: Cell(glyph: "┄", style: .frame))
        canvas.write(words, centeredIn: body.line(line))
    }

    // MARK: Places

    struct Place {
        let node: NodeID
        let area: Rect
        /// The text; nil for a dot.
        let label: String?
        /// The least number of free cells after the node.
        var gap = 1

        var isDot: Bool { label == nil }
    }

    /// Returns the places of the nodes that the value has reached, hop by hop; empty for bars and
    /// histograms.
    func places(in geometry: Geometry) -> [Place] {
        guard let layout = geometry.layout else { return chainPlaces(in: geometry) }
        return treeSoFar.hops.enumerated().flatMap { number, hop in
            hop.nodes.compactMap { node in
                guard let place = layout.places[node.index] else { return nil }
                let area = Rect(
                    column: geometry.body.column + place.start,
                    row: geometry.scale.line(ofHop: number), columns: place.width, rows: 1)
                return Place(node: node, area: area, label: place.label, gap: place.gap)
            }
        }
    }

    // MARK: Branches

    /// The kinds of branches. Where branches overlap, the kind that is listed later is shown.
    private enum BranchKind: Comparable {
        /// The message is in flight, or its receiver is only presumed to have the value.
        case unconfirmed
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
        var kind = BranchKind.unconfirmed

        mutating func addLine(toward direction: Direction, kind: BranchKind) {
            directions |= direction.bit
            self.kind = max(self.kind, kind)
        }

        var cell: Cell { Cell(glyph: LineWeight.light[Int(directions)], style: kind.style) }
    }

    /// Draws a branch for each message of the final tree that has left its sender.
    private func drawBranches(
        of layout: SpreadLayout, in geometry: Geometry, on canvas: inout Canvas
    ) {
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
        if isPresumed(arrival.node) { return .unconfirmed }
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
