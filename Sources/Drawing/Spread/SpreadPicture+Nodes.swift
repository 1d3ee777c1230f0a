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
        // For an old value, assume that a node that once got it still has it.
        guard let holding else { return tree.hasReached(node) }
        return holding.holders.contains(node)
    }

    /// Returns true if `node` is a real program that has the value to judge by the observed
    /// messages, although none of its replies to clients has shown the value yet.
    func isPresumed(_ node: NodeID) -> Bool { holding?.presumedHolders.contains(node) ?? false }

    /// Returns the style whose colour stands for the time at which `node` got the value, as on the
    /// map; the plain style of a holder if the map has no such time.
    func arrivalStyle(of node: NodeID) -> Style {
        guard let colorIndex = map.arrivalMap?.colorIndex(at: node.index) else { return .holder }
        return ArrivalMap.ground(colorIndex: colorIndex, map.scale)
    }

    /// Returns the sign of a node that is down or paused, or has lost the value; nil for any other.
    func sign(of node: NodeID) -> Cell? {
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

    func draw(_ place: Place, on canvas: inout Canvas) {
        let node = place.node
        let dot = dot(of: node)
        let style = node == map.selectedNode ? .selected : dot.style

        // A presumed holder has shading in place of the blanks around its name.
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

        // The list of digits ends with `+`.
        let indexOfPlus = GlyphSet.digits.count - 1
        return [glyphs.redundant, GlyphSet.digits[min(count, indexOfPlus)]]
    }

    /// Draws the first marks of a node after it or, if nodes have no gaps, below it.
    func drawMarks(of place: Place, on canvas: inout Canvas) {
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
}
