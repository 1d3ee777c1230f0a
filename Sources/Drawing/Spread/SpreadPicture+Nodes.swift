import Engine
import Text

/// The look of a single node in the picture of a value's spread: its name or a dot, in the colour
/// of the time at which the value arrived.
///
/// The *sign* of a node says that it is down or paused, or has lost the value. The *marks* of a
/// node stand after it: its sign, a symbol if a repair such as anti-entropy brought the value, and
/// symbols for the redundant copies that it has received, as in `n1◦`.
extension SpreadPicture {
    /// Returns true if `node` has the value at this moment.
    func holds(_ node: NodeID) -> Bool {
        guard map.snapshot.nodeStates[node.index] != .down else { return false }

        // The holders of an old value are not tracked. Assume that no node has lost it.
        guard let valueSpread else { return treeSoFar.hasReachedByAnyPath(node) }
        return valueSpread.holders.contains(node)
    }

    /// Returns true if `node` is only *presumed* to have the value. This happens with real
    /// programs, whose memory cannot be inspected: the observed messages suggest that the node has
    /// the value, but none of its replies to clients has confirmed that yet.
    func isPresumed(_ node: NodeID) -> Bool { valueSpread?.presumedHolders.contains(node) ?? false }

    /// Returns the style whose colour stands for the time at which `node` got the value, as on the
    /// map; the plain style of a holder if the map has no such time.
    func arrivalStyle(of node: NodeID) -> Style {
        guard let colorIndex = map.arrivalMap?.colorIndex(at: node.index) else { return .holder }
        return ArrivalMap.backgroundStyle(colorIndex: colorIndex, map.arrivalDisplay)
    }

    /// Returns the sign of a node that is down or paused, or has lost the value; nil for any other.
    func sign(of node: NodeID) -> Cell? {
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

    /// Draws a node at its place: its name, or a dot if the place has no label.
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
}
