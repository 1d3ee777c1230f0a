package import Engine
import Text

/// The spread of a value: every node is drawn below the node from which it first got the value.
/// There is a row for each *hop*: the nodes that are equally many messages away from the origin.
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
/// too wide or too deep, each row is drawn as a list of names, or else as a bar or a histogram.
///
/// The *sign* of a node says that it is down or paused, or has lost the value. The *marks* of a
/// node stand after it: its sign, and symbols for a repair and for redundant copies (`◦`). The
/// arrowheads (`▼`) are messages in flight.
package struct SpreadPicture {
    /// The map of the same cluster, which has the nodes' states and colours.
    @Indirect var map: ClusterPane
    /// The record of when, and from whom, each node has got the value so far.
    let arrivals: ValueArrivals
    /// The tree so far.
    package let tree: SpreadTree
    /// The tree as it will be, or `tree` if that is not known. It decides the layout, so that
    /// nodes keep their places while the tree grows.
    package let plan: SpreadTree
    /// The nodes that hold the value now, which may be fewer than the tree has, since a crash can
    /// lose a value. Nil if the value is so old that the snapshot no longer tracks it.
    private let spread: ValueSpread?
    /// True if arrivals by a repair, such as anti-entropy, are marked. They are not marked in a
    /// large cluster, nor if no node gets the value by dissemination, as with gossip alone.
    let marksRepairs: Bool
    /// A topology to compare with, and the hops that a flood from the same origin needs in it; nil
    /// for none. The picture draws a line at that depth.
    package var rival: (name: String, depth: Int)?
    /// The node whose path from the origin is highlighted; nil for none.
    package var highlightedNode: NodeID?
    /// The plans of all pictures that stand side by side; empty for a single picture. If a plan of
    /// as many nodes as this one is too wide for a tree, this picture is not a tree either.
    package var otherPlans: [SpreadTree] = []

    /// Creates the picture of `arrivals`. If known, `expected` has these and the future arrivals.
    package init(_ arrivals: ValueArrivals, expected: ValueArrivals? = nil, on map: ClusterPane) {
        let tree = SpreadTree(arrivals, in: map.snapshot)
        self.map = map
        self.arrivals = arrivals
        self.tree = tree
        plan = expected.map { SpreadTree($0, in: map.snapshot) } ?? tree
        spread = map.snapshot.spread(of: arrivals.value)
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
        /// The layout of the tree; nil if the rows are drawn as names, bars or histograms.
        let layout: SpreadLayout?
    }

    func geometry(in area: Rect, scale: HopScale) -> Geometry {
        let bounds = Rect(columns: area.columns, rows: area.rows)
        let names = map.snapshot.nameVersions
        let waiting = WaitingArea(in: bounds, names: names, nodeCount: tree.nodeCount)
        let body = bounds.leftmost(waiting.area.column)
            .droppingColumns(scale.labelColumns(in: area.columns))

        func layout(of tree: SpreadTree) -> SpreadLayout? {
            SpreadLayout.layout(
                for: SpreadLayout.Input(
                    tree: tree, names: names, columns: body.columns,
                    firstCompactHop: scale.firstCompactHop))
        }

        // A tree needs a row for each hop. Pictures of equally large clusters are either all trees,
        // or none is.
        let comparable = otherPlans.filter { $0.nodeCount == plan.nodeCount }
        let hasRowPerHop = scale.hopsPerRow == 1
        let mayBeTree = hasRowPerHop && comparable.allSatisfy { layout(of: $0) != nil }
        return Geometry(
            scale: scale, waiting: waiting, body: body, layout: mayBeTree ? layout(of: plan) : nil)
    }

    /// Draws the picture into all of `area`.
    package func draw(on canvas: inout Canvas, in area: Rect, scale: HopScale) {
        guard area.columns > 0, area.rows > 0 else { return }
        var picture = Canvas(columns: area.columns, rows: area.rows)
        let geometry = geometry(in: area, scale: scale)
        scale.drawLabels(of: tree, on: &picture)

        let places = places(in: geometry)
        let showsSingleNodes = !places.isEmpty
        if let layout = geometry.layout {
            drawBranches(of: layout, in: geometry, on: &picture)
        } else if showsSingleNodes {
            drawChains(places, on: &picture)
        } else if tree.showsTimes {
            drawTimes(in: geometry, on: &picture)
        } else {
            drawBars(in: geometry, on: &picture)
        }

        for place in places { draw(place, on: &picture) }
        // Marks take only the cells that the nodes have left free.
        for place in places { drawMarks(of: place, on: &picture) }
        drawWaiting(in: geometry, on: &picture)
        drawRival(in: geometry, on: &picture)
        canvas.draw(picture, column: area.column, row: area.row)
    }

    /// Draws a dashed line at the depth of the `rival`, if that leaves a free line below the tree.
    private func drawRival(in geometry: Geometry, on canvas: inout Canvas) {
        guard let (name, depth) = rival else { return }
        let body = geometry.body
        let line = geometry.scale.line(ofHop: depth)
        let lastLineOfTree = geometry.scale.line(ofHop: plan.hops.count - 1)
        guard line > lastLineOfTree + 1 else { return }

        let origin = map.snapshot.label(of: tree.origin)
        let versions = [" from \(origin), \(name) needs ", " \(name) from \(origin): "].map {
            StyledText.label($0) + .metric(depth.grouped("hop") + " ")
        }
        guard let words = versions.first(where: { $0.columns <= body.columns }) else { return }
        canvas.fill(body.line(line), with: Cell(glyph: "┄", style: .frame))
        canvas.write(words, centeredIn: body.line(line))
    }

    // MARK: Nodes

    /// A node in the picture.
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
        return tree.hops.enumerated().flatMap { number, hop in
            hop.nodes.compactMap { node in
                guard let place = layout.places[node.index] else { return nil }
                let area = Rect(
                    column: geometry.body.column + place.start,
                    row: geometry.scale.line(ofHop: number), columns: place.width, rows: 1)
                return Place(node: node, area: area, label: place.label, gap: place.gap)
            }
        }
    }

    /// Returns the places of the nodes that are not in the tree; empty if they are only counted.
    func waitingPlaces(in geometry: Geometry) -> [Place] {
        guard geometry.waiting.hasPlaces else { return [] }
        let waitingNodes = (0..<tree.nodeCount).map(NodeID.init).filter { !tree.contains($0) }
        return waitingNodes.enumerated().map { rank, node in
            geometry.waiting.place(of: node, rank: rank)
        }
    }

    /// Returns true if `node` has the value at this moment.
    func holds(_ node: NodeID) -> Bool {
        guard map.snapshot.nodeStates[node.index] != .down else { return false }
        // For an old value, assume that a node that once got it still has it.
        guard let spread else { return tree.hasReached(node) }
        return spread.holders.contains(node)
    }

    /// Returns true if only a message, and no read, suggests that `node` has the value. That
    /// happens with real nodes, which are programs under test.
    func isPresumed(_ node: NodeID) -> Bool { spread?.presumedHolders.contains(node) ?? false }

    /// Returns the style whose colour stands for the time at which `node` got the value, as on the
    /// map; the plain style of a holder if the map has no such time.
    func arrivalStyle(of node: NodeID) -> Style {
        guard let colorIndex = map.arrivalMap?.colorIndex(at: node.index) else { return .holder }
        return ArrivalMap.ground(colorIndex: colorIndex, map.scale)
    }

    /// Returns the sign of a node that is down or paused, or has lost the value; nil for any other.
    private func sign(of node: NodeID) -> Cell? {
        if let sign = map.snapshot.nodeStates[node.index].sign(in: glyphs) { return sign }
        let hasLost = tree.hasReached(node) && !holds(node)
        return hasLost ? Cell(glyph: glyphs.emptyNode, style: .label) : nil
    }

    /// Returns the single cell that stands for `node`. A name is written in the style of this cell.
    private func dot(of node: NodeID) -> Cell {
        if let sign = sign(of: node) { return sign }
        guard holds(node) else { return Cell(glyph: glyphs.emptyNode, style: .faint) }
        if isPresumed(node) { return Cell(glyph: "░", style: .label) }
        return Cell(glyph: glyphs.fullNode, style: arrivalStyle(of: node))
    }

    private func draw(_ place: Place, on canvas: inout Canvas) {
        let node = place.node
        let dot = dot(of: node)
        let style = node == map.selectedNode ? .selected : dot.style

        // A presumed holder has shading in place of the blanks around its name.
        var text = place.label ?? String(dot.glyph)
        let isPadded = text.hasPrefix(" ")
        if isPadded, isPresumed(node) { text = "░\(text.dropFirst().dropLast())░" }
        canvas.write(text, column: place.area.column, row: place.area.row, style: style)
    }

    /// Returns the marks of a node, the most important first: its sign, a repair, and its redundant
    /// copies.
    private func marks(of place: Place) -> [Cell] {
        let node = place.node
        var marks: [Cell] = []

        // A dot needs no mark for its sign, because the sign replaces the dot.
        if !place.isDot, let sign = sign(of: node) { marks.append(sign) }
        if marksRepairs, tree.arrival(at: node)?.isByAntiEntropy == true {
            marks.append(Cell(glyph: glyphs.repair, style: .repair))
        }
        return marks + copyGlyphs(of: node).map { Cell(glyph: $0, style: .redundant) }
    }

    /// Returns the symbols for the redundant copies that `node` has received: `◦` for one, `◦◦` for
    /// two, `◦3` to `◦9`, and `◦+` for more.
    private func copyGlyphs(of node: NodeID) -> [Unicode.Scalar] {
        let areCopiesCounted = !arrivals.redundantCounts.isEmpty
        let count = areCopiesCounted ? arrivals.redundantCounts[node.index] : 0
        guard count > 2 else { return Array(repeating: glyphs.redundant, count: count) }

        let indexOfPlus = GlyphSet.digits.count - 1
        return [glyphs.redundant, GlyphSet.digits[min(count, indexOfPlus)]]
    }

    /// Draws the first marks of a node after it or, if nodes have no gaps, below it.
    private func drawMarks(of place: Place, on canvas: inout Canvas) {
        var cell = Point(column: place.area.endColumn, row: place.area.row)
        if place.gap == 0 {
            cell = Point(column: place.area.column, row: place.area.row + 1)
            guard canvas[cell] == .blank else { return }
        } else if canvas[cell].glyph == "╮" {
            // A branch turns down directly after the node, so the marks start after the corner.
            cell.column += 1
        }

        // A second mark is drawn only if the gap has a further cell to set it off the next node.
        let maxMarkCount = place.gap > 2 ? 2 : 1

        // A mark may cover a horizontal piece of a branch, but nothing else.
        for mark in marks(of: place).prefix(maxMarkCount) {
            guard canvas[cell] == .blank || canvas[cell].glyph == "─" else { break }
            canvas[cell] = mark
            cell.column += 1
        }
    }

    // MARK: The waiting nodes

    /// Draws the nodes that the value has not reached: one by one if they have places, and
    /// otherwise as their number above a gauge.
    private func drawWaiting(in geometry: Geometry, on canvas: inout Canvas) {
        // The first column of the waiting area is for a divider, and for the signs of nodes.
        let strip = geometry.waiting.area.droppingColumns(1)
        guard strip.columns > 0 else { return }

        // 1. The nodes that have places, each with its sign before it.
        let places = waitingPlaces(in: geometry)
        let listsNodes = !places.isEmpty
        let divider = geometry.waiting.area.leftmost(1).highest(places.count + 1)
        if listsNodes { canvas.fill(divider, with: Cell(glyph: "┊", style: .frame)) }
        for place in places {
            draw(place, on: &canvas)
            if !place.isDot, let sign = sign(of: place.node) {
                canvas[place.area.column - 1, place.area.row] = sign
            }
        }

        // 2. The heading, as long as some node that is not down still waits for the value.
        let states = map.snapshot.nodeStates
        let waitingCount = states.indices.count {
            states[$0] != .down && !tree.hasReached(NodeID($0))
        }
        guard waitingCount > 0 else {
            let lastRow = strip.line(geometry.scale.line(ofHop: tree.hops.count - 1))
            if !listsNodes { drawCompletion(on: &canvas, in: lastRow) }
            return
        }
        canvas.writeLine(.label(geometry.waiting.heading), in: strip)

        // 3. Without places, the number of waiting nodes above a gauge. The gauge's height is their
        // share of all nodes, rounded up.
        guard !listsNodes else { return }
        canvas.writeLine(.metric(waitingCount.grouped), in: strip.line(1))
        let gauge = strip.droppingRows(2).leftmost(strip.columns - 1)
        let height = (gauge.rows * waitingCount + states.count - 1) / states.count
        canvas.fill(gauge.highest(height), with: Cell(glyph: "░", style: .faint))
    }

    /// Writes `all 25` into `area` if all 25 nodes of the cluster have the value.
    private func drawCompletion(on canvas: inout Canvas, in area: Rect) {
        // For an old value, assume that all live nodes still have it.
        let holderCount = spread?.holderCount ?? map.snapshot.liveCount
        guard holderCount == tree.nodeCount else { return }
        let words = "all \(tree.nodeCount.grouped)"
        let text = StyledText(words.columns <= area.columns ? words : "all", .informed)
        canvas.writeLine(text, in: area)
    }
}
