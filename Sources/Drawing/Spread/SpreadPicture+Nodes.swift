package import Engine
import Text

/// Drawing and finding single nodes. Each is its name or a dot, in the colour of the time at which
/// the value arrived.
extension SpreadPicture {
    /// Returns true if `node` has the value at this moment.
    func holds(_ node: NodeID) -> Bool {
        guard map.snapshot.nodeStates[node.index] != .down else { return false }

        // The holders of an old value are not tracked. Assume that no node has lost it.
        guard let valueSpread else { return treeSoFar.hasReachedByAnyPath(node) }
        return valueSpread.holders.contains(node)
    }

    func isPresumed(_ node: NodeID) -> Bool { valueSpread?.presumedHolders.contains(node) ?? false }

    /// Returns the style whose colour stands for the time at which `node` got the value, as on the
    /// map; the plain style of a holder if the map has no such time.
    func arrivalStyle(of node: NodeID) -> Style {
        guard let colorIndex = map.arrivalMap?.colorIndex(at: node.index) else { return .holder }
        return ArrivalMap.backgroundStyle(colorIndex: colorIndex, map.arrivalDisplay)
    }

    /// Returns the sign of a node that is down or paused, or has lost the value; nil for any other.
    private func sign(of node: NodeID) -> Cell? {
        if let sign = map.snapshot.nodeStates[node.index].sign(in: glyphs) { return sign }
        let hasLost = treeSoFar.hasReachedByAnyPath(node) && !holds(node)
        return hasLost ? Cell(glyph: glyphs.emptyNode, style: .label) : nil
    }

    /// Returns the single cell that stands for `node`. A name is written in the style of this cell.
    private func dot(of node: NodeID) -> Cell {
        if let sign = sign(of: node) { return sign }
        guard holds(node) else { return Cell(glyph: glyphs.emptyNode, style: .faint) }
        if isPresumed(node) { return Cell(glyph: "░", style: .label) }
        return Cell(glyph: glyphs.fullNode, style: arrivalStyle(of: node))
    }

    func draw(_ place: Place, on canvas: inout Canvas) {
        let node = place.node
        let dot = dot(of: node)
        let style = node == map.selectedNode ? .selected : dot.style

        // Where there is room, `SpreadLayout` pads a name with a blank on each side. A presumed
        // holder has shading there instead: ` n1 ` becomes `░n1░`.
        var text = place.label ?? String(dot.glyph)
        let isPadded = text.hasPrefix(" ")
        if isPadded, isPresumed(node) { text = "░\(text.dropFirst().dropLast())░" }
        canvas.write(text, column: place.area.column, row: place.area.row, style: style)
    }

    // MARK: Marks

    /// Returns the marks of a node, the most important first: its sign, a repair, and its redundant
    /// copies.
    private func marks(of place: Place) -> [Cell] {
        let node = place.node
        var marks: [Cell] = []

        // A dot needs no mark for its sign, because the sign replaces the dot.
        if !place.isDot, let sign = sign(of: node) { marks.append(sign) }
        if marksRepairs, treeSoFar.arrival(at: node)?.isByRepair == true {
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

        // The list of digits ends with `+`.
        let indexOfPlus = GlyphSet.digits.count - 1
        return [glyphs.redundant, GlyphSet.digits[min(count, indexOfPlus)]]
    }

    /// Draws the first one or two marks of a node.
    ///
    /// They go into `place.gap`, the free cells between the node and the next one in its row. In a
    /// crowded row of dots that touch (`●●●●`), there is no gap, so a mark goes below its dot.
    func drawMarks(of place: Place, on canvas: inout Canvas) {
        var cell = Point(column: place.area.endColumn, row: place.area.row)
        if place.gap == 0 {
            cell = Point(column: place.area.column, row: place.area.row + 1)
            guard canvas[cell] == .blank else { return }
        } else if canvas[cell].glyph == "╮" {
            // A branch turns down directly after the node, so the marks start after the corner.
            cell.column += 1
        }

        // Two marks need a gap of three cells, so that a blank remains before the next node.
        let maxMarkCount = place.gap >= 3 ? 2 : 1

        // A mark may cover a horizontal piece of a branch, but nothing else.
        for mark in marks(of: place).prefix(maxMarkCount) {
            guard canvas[cell] == .blank || canvas[cell].glyph == "─" else { break }
            canvas[cell] = mark
            cell.column += 1
        }
    }

    // MARK: Waiting nodes

    // The strip is a *list* of the nodes if there is room, and otherwise a *count* above a gauge:
    //
    // ```
    // A list:  ┊not yet      A count:  not yet
    //          ┊n5                     412
    //          ┊n6                     ░░░░░░
    // ```
    //
    // The list has every node that is not in the tree. The count leaves out two kinds of them:
    // nodes that are down, and nodes that have got the value, but by an unknown path.

    private var clusterSize: Int { map.snapshot.nodeStates.count }

    /// Returns the places of the nodes that are not in the tree; empty if they are only counted.
    private func waitingPlaces(in geometry: Geometry) -> [Place] {
        guard geometry.waiting.hasPlaces else { return [] }
        let listedNodes = (0..<clusterSize).map(NodeID.init).filter { !treeSoFar.contains($0) }
        return listedNodes.enumerated().map { rank, node in
            geometry.waiting.place(of: node, rank: rank)
        }
    }

    /// Draws the strip: the list or the count, and a heading until all live nodes are reached.
    func drawWaiting(in geometry: Geometry, on canvas: inout Canvas) {
        // The first column is for the list's divider `┊`.
        let strip = geometry.waiting.area.droppingColumns(1)
        guard strip.columns > 0 else { return }

        let places = waitingPlaces(in: geometry)
        let states = map.snapshot.nodeStates
        let unreachedCount = states.indices.count {
            states[$0] != .down && !treeSoFar.hasReachedByAnyPath(NodeID($0))
        }

        if !places.isEmpty {
            drawList(places, on: &canvas, in: geometry.waiting.area)
        } else if unreachedCount > 0 {
            drawCount(unreachedCount, on: &canvas, in: strip)
        } else {
            // The strip is empty, and has room for a closing note beside the tree's last row.
            let lastRow = strip.line(geometry.scale.line(ofHop: treeSoFar.depth))
            drawCompletion(on: &canvas, in: lastRow)
        }

        if unreachedCount > 0 { canvas.writeLine(.label(geometry.waiting.heading), in: strip) }
    }

    /// Draws a divider, and each node as its name or, if names do not fit, as a dot. Before a name
    /// stands the sign of the node's state, such as that of a crash, if it has one.
    private func drawList(_ places: [Place], on canvas: inout Canvas, in area: Rect) {
        let divider = area.leftColumns(1).topRows(places.count + 1)
        canvas.fill(divider, with: Cell(glyph: "┊", style: .frame))
        for place in places {
            draw(place, on: &canvas)
            if !place.isDot, let sign = sign(of: place.node) {
                canvas[place.area.column - 1, place.area.row] = sign
            }
        }
    }

    /// Writes `count` below the heading's line, and below that a gauge whose height is its share of
    /// the cluster, rounded up.
    private func drawCount(_ count: Int, on canvas: inout Canvas, in strip: Rect) {
        canvas.writeLine(.metric(count.grouped), in: strip.line(1))
        let gauge = strip.droppingRows(2).leftColumns(strip.columns - 1)
        let height = (gauge.rows * count + clusterSize - 1) / clusterSize
        canvas.fill(gauge.topRows(height), with: Cell(glyph: "░", style: .faint))
    }

    /// Writes `all 25` into `area` if all 25 nodes of the cluster have the value.
    private func drawCompletion(on canvas: inout Canvas, in area: Rect) {
        // If the value is so old that it is no longer tracked, assume that live nodes have it.
        let holderCount = valueSpread?.holderCount ?? map.snapshot.liveCount
        guard holderCount == clusterSize else { return }
        let words = "all \(clusterSize.grouped)"
        let text = StyledText(words.displayWidth <= area.columns ? words : "all", .informed)
        canvas.writeLine(text, in: area)
    }

    // MARK: Finding nodes with the mouse and the arrow keys

    // Both methods take the `area` and the `scale` with which the picture was drawn.

    /// Returns the node at or beside a cell of the screen; nil if there is none.
    package func node(at point: Point, in area: Rect, scale: HopScale) -> NodeID? {
        guard area.contains(point) else { return nil }
        let geometry = geometry(in: area, scale: scale)
        let cell = Point(column: point.column - area.column, row: point.row - area.row)

        let places = places(in: geometry) + waitingPlaces(in: geometry)
        if let hit = places.first(where: { $0.area.contains(cell) }) { return hit.node }

        // A negative inset widens each place by a column on both sides.
        return places.first { $0.area.inset(columns: -1).contains(cell) }?.node
    }

    /// Returns the next node in a direction; `node` itself if there is none.
    ///
    /// In the tree, up leads to the parent, and down to the nearest child, or else to the nearest
    /// node of the next hop. Right leads from the end of a row to the first waiting node. Among the
    /// waiting nodes, the keys move in the order of the node numbers, and left leads to the origin.
    package func neighbor(
        of node: NodeID, toward direction: Direction, in area: Rect, scale: HopScale
    ) -> NodeID {
        let waiting = (0..<treeSoFar.nodeCount).lazy.map(NodeID.init).filter {
            !treeSoFar.contains($0)
        }
        guard let hop = treeSoFar.hop(of: node) else {
            return switch direction {
            case .left: treeSoFar.origin
            case .up: waiting.last { $0 < node } ?? node
            case .down, .right: waiting.first { $0 > node } ?? node
            }
        }

        // If the picture is too small for a tree, it has no layout, and the number of a node takes
        // the place of its column.
        let layout = geometry(in: area, scale: scale).layout
        func column(_ node: NodeID) -> Int { layout?.places[node.index]?.column ?? node.index }
        func nearest(_ nodes: [NodeID]) -> NodeID? {
            nodes.min { abs(column($0) - column(node)) < abs(column($1) - column(node)) }
        }

        let row = treeSoFar.hops[hop].nodes
        let below = hop + 1 < treeSoFar.hops.count ? treeSoFar.hops[hop + 1].nodes : []
        let next: NodeID? =
            switch direction {
            case .up: treeSoFar.parent(of: node)
            case .down: nearest(below.filter { treeSoFar.parent(of: $0) == node }) ?? nearest(below)
            case .left: nearest(row.filter { column($0) < column(node) })
            case .right: nearest(row.filter { column($0) > column(node) }) ?? waiting.first
            }
        return next ?? node
    }
}
