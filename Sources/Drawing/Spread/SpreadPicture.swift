package import Engine
import Text

/// The spread of a value: a row for each hop, with every node below the node that told it.
///
/// ```
///  hop  ms new                        waiting
///    0   0   1        n0               n5
///                 ╭────┴────╮          n6
///    1 100   2    n1◦       n2
///               ╭─┴─╮     ▼─┴─▼
///    2 200   2  n3  n4
/// ```
///
/// A tree that is too wide or too deep is drawn as a bar or a histogram for each row.
package struct SpreadPicture {
    /// The map of the same cluster, which has the nodes' states and colours.
    @Indirect var map: ClusterPane
    let arrivals: ValueArrivals
    /// The tree so far.
    package let tree: SpreadTree
    /// The tree as it will be. It decides the layout, so that nodes keep their places.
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
        (self.map, self.arrivals, self.tree) = (map, arrivals, tree)
        plan = expected.map { SpreadTree($0, in: map.snapshot) } ?? tree
        (spread, highlightedNode) = (map.snapshot.spread(of: arrivals.value), map.selectedNode)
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
        /// The layout of the tree; nil for bars.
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
        for place in places { drawMarks(of: place, on: &picture) }
        drawWaiting(in: geometry, on: &picture)
        drawRival(in: geometry, on: &picture)
        canvas.draw(picture, column: area.column, row: area.row)
    }

    /// Draws a line at the last hop of the other topology, if that is below the tree.
    private func drawRival(in geometry: Geometry, on canvas: inout Canvas) {
        guard let (name, depth) = rival else { return }
        let (scale, body) = (geometry.scale, geometry.body)
        let line = scale.line(ofHop: depth)
        let origin = map.snapshot.label(of: tree.origin)
        let versions = [" from \(origin), \(name) needs ", " \(name) from \(origin): "].map {
            StyledText.label($0) + .metric(depth.grouped("hop") + " ")
        }
        guard line > scale.line(ofHop: plan.hops.count - 1) + 1,
            let words = versions.first(where: { $0.columns <= body.columns })
        else { return }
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

    /// Returns the places of the nodes that the value has reached, hop by hop; empty for bars.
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
        map.snapshot.nodeStates[node.index] != .down
            && spread?.holders.contains(node) ?? (tree.arrival(at: node) != nil)
    }

    /// Returns true if only a message suggests that the real node has the value.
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

    private func draw(_ place: Place, on canvas: inout Canvas) {
        let node = place.node
        var dot =
            sign(of: node)
            ?? (!holds(node)
                ? Cell(glyph: glyphs.emptyNode, style: .faint)
                : isPresumed(node)
                    ? Cell(glyph: "░", style: .label)
                    : Cell(glyph: glyphs.fullNode, style: fill(of: node)))
        if node == map.selectedNode { dot.style = .selected }
        var text = place.label ?? String(dot.glyph)
        if isPresumed(node), text.hasPrefix(" ") { text = "░\(text.dropFirst().dropLast())░" }
        canvas.write(text, column: place.area.column, row: place.area.row, style: dot.style)
    }

    /// Draws the signs of a node and its redundant copies after it or, without room, below it.
    private func drawMarks(of place: Place, on canvas: inout Canvas) {
        let node = place.node
        var marks = place.label == nil ? [] : [sign(of: node)].compactMap(\.self)
        if marksRepairs, tree.arrival(at: node)?.isByAntiEntropy == true {
            marks.append(Cell(glyph: glyphs.repair, style: .repair))
        }
        let counts = arrivals.redundantCounts
        let count = counts.isEmpty ? 0 : counts[node.index]
        marks += [glyphs.redundant, count > 2 ? GlyphSet.digits[min(count, 10)] : glyphs.redundant]
            .prefix(count).map { Cell(glyph: $0, style: .redundant) }
        var cell = Point(column: place.area.endColumn, row: place.area.row)
        let isFree = { (cell: Cell) in cell == .blank || cell.glyph == "─" }
        if place.gap == 0 {
            cell = Point(column: place.area.column, row: place.area.row + 1)
            guard canvas[cell] == .blank else { return }
        } else if canvas[cell].glyph == "╮" {
            cell.column += 1
        }
        for mark in marks.prefix(place.gap > 2 ? 2 : 1) where isFree(canvas[cell]) {
            canvas[cell] = mark
            cell.column += 1
        }
    }

    // MARK: The side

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
        let gauge = side.droppingRows(2).leftmost(side.columns - 1)
        let height = (gauge.rows * waitingCount + states.count - 1) / states.count
        canvas.fill(gauge.highest(height), with: Cell(glyph: "░", style: .faint))
    }

    /// Says beside the last row that all nodes have the value, if they do.
    private func drawCompletion(on canvas: inout Canvas, in area: Rect) {
        guard spread?.holderCount ?? map.snapshot.liveCount == tree.nodeCount else { return }
        let words = "all \(tree.nodeCount.grouped)"
        let text = StyledText(words.columns <= area.columns ? words : "all", .informed)
        canvas.writeLine(text, in: area)
    }

    // MARK: The legend

    /// Returns the meaning of the marks and colours of the picture in `area`, in at most `columns`.
    package func legend(ofPictureIn area: Rect, scale: HopScale, within columns: Int) -> StyledText
    {
        let nodes = places(in: geometry(in: area, scale: scale)).map(\.node)
        if nodes.isEmpty, tree.showsTimes {
            let texts = [
                "the nodes of each hop by their arrival times, in ms", "arrival times, in ms",
            ]
            return .faint(texts.first { $0.columns <= columns } ?? "")
        }
        let spreading = map.snapshot.scenario.broadcastProtocol
        let exchange = spreading.repair?.name
        var notes: [StyledText] = []
        func explain(_ glyph: Unicode.Scalar, _ style: Style, _ words: String, if isShown: Bool) {
            if isShown { notes.append(.sign(glyph, style) + .faint(" \(words)")) }
        }
        if tree.untracedCount > 0 {
            notes.append(.faint("\(tree.untracedCount.grouped) with unknown sender"))
        }
        if nodes.contains(where: isPresumed) { notes.append(.faint("no colour: not read yet")) }
        let states = map.snapshot.nodeStates
        explain(glyphs.down, .crashed, "down", if: !nodes.isEmpty && states.contains(.down))
        explain(glyphs.paused, .paused, "paused", if: !nodes.isEmpty && states.contains(.paused))
        explain(
            glyphs.emptyNode, .label, "lost it",
            if: nodes.contains { states[$0.index] == .running && !holds($0) })
        explain(
            glyphs.repair, .repair, exchange ?? "repair",
            if: marksRepairs && nodes.contains { tree.arrival(at: $0)?.isByAntiEntropy == true })
        explain(
            glyphs.redundant, .redundant, "redundant copy",
            if: !nodes.isEmpty && !arrivals.redundantCounts.isEmpty)
        let marks = StyledText.joining(notes, within: columns)
        // The rows have their times, so colours need no digits.
        guard map.scale == .colors, let colors = map.arrivalMap else { return marks }
        var times = colors.legend(within: columns - marks.columns - 2, .colors)
        // The longest form ends with the mark of a repair, which is explained above.
        if times.spans.contains(where: { $0.style == .repair }) {
            times = colors.legend(within: times.columns - 1, .colors)
        }
        return .joining([marks, times])
    }
}
