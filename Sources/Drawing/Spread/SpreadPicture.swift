package import Engine
import Text

/// The spread of a value: a row for each hop, with every node below the node that told it.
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
    /// The holders of the value; nil if it is too old for the snapshot.
    let spread: ValueSpread?
    /// False if all messages are of one kind, as with gossip alone, so that none is a repair.
    let marksRepairs: Bool
    /// Another topology, with the hops that a flood from the same origin needs there; nil for none.
    package var rival: (name: String, depth: Int)?
    /// The node whose path is highlighted; nil for none.
    package var highlightedNode: NodeID?
    /// The plans of the pictures beside this one. If any is too wide for a tree, none is a tree.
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

    /// The parts of a picture of one size, counted from its corner.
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

        // Pictures of equally large clusters are either all trees, or none is.
        let comparable = otherPlans.filter { $0.nodeCount == plan.nodeCount }
        let isTree = scale.hopsPerRow == 1 && comparable.allSatisfy { layout(of: $0) != nil }
        return Geometry(
            scale: scale, waiting: waiting, body: body, layout: isTree ? layout(of: plan) : nil)
    }

    /// Draws the picture into all of `area`.
    package func draw(on canvas: inout Canvas, in area: Rect, scale: HopScale) {
        guard area.columns > 0, area.rows > 0 else { return }
        var picture = Canvas(columns: area.columns, rows: area.rows)
        let geometry = geometry(in: area, scale: scale)
        scale.drawLabels(of: tree, on: &picture)

        let places = places(in: geometry)
        if let layout = geometry.layout {
            drawBranches(of: layout, in: geometry, on: &picture)
        } else if places.isEmpty, tree.showsTimes {
            drawTimes(in: geometry, on: &picture)
        } else if places.isEmpty {
            drawBars(in: geometry, on: &picture)
        } else {
            drawChains(places, on: &picture)
        }

        for place in places { draw(place, on: &picture) }
        // Marks take only the cells that the nodes have left free.
        for place in places { drawMarks(of: place, on: &picture) }
        drawWaiting(in: geometry, on: &picture)
        drawRival(in: geometry, on: &picture)
        canvas.draw(picture, column: area.column, row: area.row)
    }

    /// Draws a line at the last hop of the other topology, if that is below the tree.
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
        /// The least number of free cells after it.
        var gap = 1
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

    /// Returns the places of the other nodes; empty if they are only counted.
    func waitingPlaces(in geometry: Geometry) -> [Place] {
        guard geometry.waiting.hasPlaces else { return [] }
        return (0..<tree.nodeCount).map(NodeID.init).filter { tree.hop(of: $0) == nil }
            .enumerated().map { geometry.waiting.place(of: $1, rank: $0) }
    }

    /// Returns true if `node` has the value at this moment.
    func holds(_ node: NodeID) -> Bool {
        guard map.snapshot.nodeStates[node.index] != .down else { return false }
        guard let spread else { return tree.arrival(at: node) != nil }
        return spread.holders.contains(node)
    }

    /// Returns true if only a message, and no read, suggests that `node` has the value. That
    /// happens with real nodes, which are programs under test.
    func isPresumed(_ node: NodeID) -> Bool { spread?.presumedHolders.contains(node) ?? false }

    /// Returns the colour of the time at which `node` got the value.
    func fill(of node: NodeID) -> Style {
        map.arrivalMap?.age(at: node.index).map { ArrivalMap.ground(age: $0, map.scale) } ?? .holder
    }

    /// Returns the symbol of a node that is stopped, or has lost the value; nil for any other.
    private func sign(of node: NodeID) -> Cell? {
        let hasLost = tree.arrival(at: node) != nil && !holds(node)
        return map.snapshot.nodeStates[node.index].sign(in: glyphs)
            ?? (hasLost ? Cell(glyph: glyphs.emptyNode, style: .label) : nil)
    }

    /// Returns the single cell that stands for `node`. A name is written in the style of this cell.
    private func dot(of node: NodeID) -> Cell {
        if let sign = sign(of: node) { return sign }
        guard holds(node) else { return Cell(glyph: glyphs.emptyNode, style: .faint) }
        if isPresumed(node) { return Cell(glyph: "░", style: .label) }
        return Cell(glyph: glyphs.fullNode, style: fill(of: node))
    }

    private func draw(_ place: Place, on canvas: inout Canvas) {
        let node = place.node
        let dot = dot(of: node)
        let style = node == map.selectedNode ? .selected : dot.style

        // A presumed holder has shading in place of the blanks around its name.
        var text = place.label ?? String(dot.glyph)
        if isPresumed(node), text.hasPrefix(" ") { text = "░\(text.dropFirst().dropLast())░" }
        canvas.write(text, column: place.area.column, row: place.area.row, style: style)
    }

    /// Returns the marks of a node, the most important first: its sign, a repair, and its redundant
    /// copies.
    private func marks(of place: Place) -> [Cell] {
        let node = place.node
        var marks: [Cell] = []

        // A dot is itself the sign.
        if place.label != nil, let sign = sign(of: node) { marks.append(sign) }
        if marksRepairs, tree.arrival(at: node)?.isByAntiEntropy == true {
            marks.append(Cell(glyph: glyphs.repair, style: .repair))
        }

        // One or two copies have a mark each. More copies have one mark and their number.
        let counts = arrivals.redundantCounts
        let copyCount = counts.isEmpty ? 0 : counts[node.index]
        let second = copyCount > 2 ? GlyphSet.digits[min(copyCount, 10)] : glyphs.redundant
        let copies = [glyphs.redundant, second].prefix(copyCount)
        return marks + copies.map { Cell(glyph: $0, style: .redundant) }
    }

    /// Draws the first marks of a node after it or, without room, below it.
    private func drawMarks(of place: Place, on canvas: inout Canvas) {
        var cell = Point(column: place.area.endColumn, row: place.area.row)
        if place.gap == 0 {
            cell = Point(column: place.area.column, row: place.area.row + 1)
            guard canvas[cell] == .blank else { return }
        } else if canvas[cell].glyph == "╮" {
            cell.column += 1
        }

        // A mark may cover a horizontal piece of a branch, but nothing else.
        for mark in marks(of: place).prefix(place.gap > 2 ? 2 : 1) {
            guard canvas[cell] == .blank || canvas[cell].glyph == "─" else { break }
            canvas[cell] = mark
            cell.column += 1
        }
    }

    // MARK: The waiting nodes

    /// Draws the nodes that the value has not reached: one by one if they have places, and
    /// otherwise as their number above a gauge.
    private func drawWaiting(in geometry: Geometry, on canvas: inout Canvas) {
        let side = geometry.waiting.area.droppingColumns(1)
        guard side.columns > 0 else { return }

        let places = waitingPlaces(in: geometry)
        let divider = geometry.waiting.area.leftmost(1).highest(places.count + 1)
        if !places.isEmpty { canvas.fill(divider, with: Cell(glyph: "┊", style: .frame)) }
        for place in places {
            draw(place, on: &canvas)
            if place.label != nil, let sign = sign(of: place.node) {
                canvas[place.area.column - 1, place.area.row] = sign
            }
        }

        let states = map.snapshot.nodeStates
        let waitingCount = states.indices.count {
            states[$0] != .down && tree.arrival(at: NodeID($0)) == nil
        }
        guard waitingCount > 0 else {
            let line = side.line(geometry.scale.line(ofHop: tree.hops.count - 1))
            if places.isEmpty { drawCompletion(on: &canvas, in: line) }
            return
        }

        canvas.writeLine(.label(geometry.waiting.heading), in: side)
        guard places.isEmpty else { return }
        canvas.writeLine(.metric(waitingCount.grouped), in: side.line(1))

        // The gauge's height is the waiting share of all nodes, rounded up.
        let gauge = side.droppingRows(2).leftmost(side.columns - 1)
        let height = (gauge.rows * waitingCount + states.count - 1) / states.count
        canvas.fill(gauge.highest(height), with: Cell(glyph: "░", style: .faint))
    }

    /// Says beside the last row that all nodes have the value, if they do.
    private func drawCompletion(on canvas: inout Canvas, in area: Rect) {
        let holderCount = spread?.holderCount ?? map.snapshot.liveCount
        guard holderCount == tree.nodeCount else { return }
        let words = "all \(tree.nodeCount.grouped)"
        let text = StyledText(words.columns <= area.columns ? words : "all", .informed)
        canvas.writeLine(text, in: area)
    }
}
