import Engine
import Text

/// The nodes. Each is a tile with its name and, if there is room, its value set. A tile has the
/// colour of the moment when the value in focus arrived, and is grey until then. `NodeAppearance`
/// chooses the colours and signs; the code here places them. An `index` is that of a node.
///
/// ```
/// █ n10 █   ░ n11 ░
/// █{0-3}█   ░{0-2}░   █n12█
/// ```
///
/// The value in focus is the value whose spread the picture shows; a node that has it is "filled".
/// The followed value is the value whose path is drawn. A real node is "presumed" to have a value
/// if the observed messages suggest so, but none of its replies to clients has shown it yet.
extension ClusterPicture {
    mutating func drawNodes() {
        // In a territory, the nodes are too many for tiles with names.
        guard !layout.isTerritory else { return drawPatches() }

        let values = pane.tileValues(in: layout)
        for index in layout.positions.indices {
            let appearance = NodeAppearance(of: NodeID(index), in: self)
            if layout.size == .dot {
                drawDot(of: index, appearance)
            } else {
                drawTile(of: index, values: values?.texts[index], appearance)
                // A tile gets one note at most, and its queue matters more than its arrival time.
                let hasQueueNote = drawQueueLength(at: index)
                let showsArrivalAsText = appearance.digit != nil  // on terminals short of colours
                if !hasQueueNote, appearance.isFilled, showsArrivalAsText {
                    drawArrival(at: index)
                }
            }
        }
    }

    /// Draws a node that is a single cell.
    private mutating func drawDot(of index: Int, _ appearance: NodeAppearance) {
        let filledGlyph = appearance.digit ?? glyphs.fullNode
        let sign = appearance.sign ?? (appearance.isFilled ? filledGlyph : glyphs.emptyNode)
        let hasArrivalColor = appearance.isFilled && appearance.colorIndex != nil
        let style = hasArrivalColor ? appearance.fillStyle : appearance.lineStyle
        canvas[layout.positions[index]] = Cell(
            glyph: sign, style: index == pane.selectedNode?.index ? .selected : style)
    }

    /// Draws a node's background, its name and `values` below it. A sign, such as that of an
    /// outage, goes to the left of the name if it fits, and the followed value's hop to the right.
    private mutating func drawTile(of index: Int, values: String?, _ appearance: NodeAppearance) {
        let margin = layout.hasTileMargins ? 1 : 0
        let area = layout.area(of: index).droppingRows(margin).inset(columns: margin)
        // A node that is only presumed to have the value has no fill behind its text, unless its
        // time of arrival (`colorIndex`) is known.
        let isPresumedWithoutTime = appearance.isPresumed && appearance.colorIndex == nil
        let isTextOnFill = appearance.isFilled && !isPresumedWithoutTime
        let style = isTextOnFill ? appearance.fillStyle : appearance.textStyle
        canvas.fill(area, with: background(appearance))

        let name = tileName(of: NodeID(index), within: area.columns)
        let row = area.row + (area.rows - 1) / 2
        let start = area.column + (area.columns - name.columns) / 2
        canvas.write(
            name, column: start, row: row,
            style: index == pane.selectedNode?.index ? .selected : style)
        if let values, snapshot.nodeStates[index] != .down {
            let column = area.column + (area.columns - values.columns) / 2
            canvas.write(values, column: column, row: row + 1, style: style)
        }

        if let sign = appearance.sign {
            let cell: Point
            if start > area.column {
                // The tile has room for the sign, and perhaps for a space before the name.
                canvas[start - 1, row] = Cell(glyph: " ", style: style)
                cell = Point(column: max(area.column, start - 2), row: row)
            } else {
                cell = signCell(outside: area)
            }
            canvas[cell] = Cell(
                glyph: sign, style: area.contains(cell) ? style : appearance.lineStyle)
        }

        if let hop = hop(of: index) {
            // The hop takes the tile's last column or, if the name has that, the cell after it.
            let column = max(area.endColumn - 1, start + name.columns)
            canvas[column, row] = Cell(glyph: hop, style: column < area.endColumn ? style : .tree)
        }
    }

    /// Returns the cell with which a tile is filled. The stipple `░` marks a node that is only
    /// presumed to have the value, and stands in for grey, as on terminals with few colours.
    private func background(_ appearance: NodeAppearance) -> Cell {
        if appearance.isPresumed {
            return Cell(
                glyph: "░",
                style: appearance.colorIndex == nil ? appearance.lineStyle : appearance.fillStyle)
        }
        if appearance.isFilled { return Cell(glyph: " ", style: appearance.fillStyle) }
        let hasGreyTile = appearance.textStyle == .tile
        if hasGreyTile { return Cell(glyph: " ", style: .tile) }

        let isWiderThanName = layout.size.columns > 3  // such as `n12`
        let hasStipple = pane.glyphs != .ascii && isWiderThanName
        return hasStipple ? Cell(glyph: "░", style: .frame) : .blank
    }

    /// Returns the cell for the sign of a node whose name fills its tile.
    private func signCell(outside area: Rect) -> Point {
        let left = Point(column: area.column - 1, row: area.row)
        let right = Point(column: area.endColumn, row: area.row)
        let above = Point(column: area.middle.column, row: area.row - 1)
        // A tile with margins has an empty row above it, whose right end takes the sign.
        if layout.hasTileMargins { return Point(column: area.endColumn - 1, row: above.row) }

        // Between two close tiles, a sign could belong to either.
        let hasCloseLeftNeighbor = isCovered(left.moved(.left))
        let cells = hasCloseLeftNeighbor ? [above, left, right] : [left, above, right]
        let free = cells.first { canvas.bounds.contains($0) && !isCovered($0) }
        // Without a free cell, the sign covers the first cell of the tile.
        return free ?? Point(column: area.column, row: area.row)
    }

    /// Returns the text of a node: its label in a graph that has labels, or else its name.
    private func tileName(of node: NodeID, within columns: Int) -> String {
        guard layout.labels.isEmpty else { return layout.labels[node.index] }
        // Two columns hold only the number, such as `12` for n12. A node keeps its edit number when
        // other nodes are removed.
        let hasRoomOnlyForNumber = columns == 2
        if hasRoomOnlyForNumber { return "\(snapshot.overlay.editNumber(of: node))" }
        return snapshot.names[node].shortened(to: columns)
    }

    /// Returns the hop at which the node got the followed value, as a superscript digit; nil if no
    /// value is followed or the terminal has no superscripts. Plain digits would look like part of
    /// the name.
    private func hop(of index: Int) -> Unicode.Scalar? {
        guard pane.glyphs == .braille, !layout.showsNumbers else { return nil }
        guard let hop = pane.followed?.hops[index] else { return nil }
        // After the ten digits comes `⁺`, for any higher hop.
        return GlyphSet.raisedDigits[min(hop, 10)]
    }

    // MARK: Notes beside a tile

    /// Draws the number of values that are queued for the node's next batch, such as `(3)`. Returns
    /// false if it draws nothing, as in a picture with many messages or very small nodes.
    private mutating func drawQueueLength(at index: Int) -> Bool {
        guard !isBusy, !layout.showsNumbers, index < snapshot.waitingCounts.count,
            snapshot.waitingCounts[index] > 0
        else { return false }
        return annotate(index, with: "(\(snapshot.waitingCounts[index]))", style: .label)
    }

    /// Draws the arrival time, such as `+3`, outside the tile, where it cannot be taken for a name
    /// or a value.
    private mutating func drawArrival(at index: Int) {
        // The two ends of a repair without a line already have a note: "from" or "to".
        let hasFromOrToNote = crossingEnds.contains(NodeID(index))
        guard !layout.showsNumbers, !hasFromOrToNote,
            let mark = pane.arrivalMap?.mark(at: index)
        else { return }
        // With few colours, a node whose value was held up by a fault (a late node) has a colour of
        // its own, and needs no mark.
        if scale == .digitsOnColors, pane.arrivalMap?.isLate(at: index) == true { return }
        annotate(index, with: mark, style: .faint)
    }

    /// Writes `text` above, beside or below a tile. Returns false if it has no room there.
    @discardableResult
    mutating func annotate(_ index: Int, with text: String, style: Style) -> Bool {
        let tile = layout.area(of: index)
        if layout.hasTileMargins {
            // The top row of the node's area is an empty margin, which takes the text.
            canvas.write(
                text, column: tile.column + 1, row: tile.row, style: style, width: tile.columns - 1)
            return true
        }

        let aboveRight = Point(
            column: max(tile.middle.column + 1, tile.endColumn - text.columns), row: tile.row - 1)
        let right = Point(column: tile.endColumn + 1, row: tile.row)
        let belowRight = Point(column: tile.middle.column + 1, row: tile.endRow)
        let aboveLeft = Point(column: tile.middle.column - text.columns, row: tile.row - 1)
        return write(text, atFirstFreeOf: [aboveRight, right, belowRight, aboveLeft], style: style)
    }

    /// Writes `text` at the first of `starts` where it hides nothing, and touches no tile or
    /// message at its ends. Returns false if there is none.
    @discardableResult
    mutating func write(_ text: String, atFirstFreeOf starts: [Point], style: Style) -> Bool {
        let width = text.columns
        let start = starts.first { start in
            (-1...width).allSatisfy { offset in
                let cell = Point(column: start.column + offset, row: start.row)
                let isMargin = offset == -1 || offset == width
                if isMargin { return !isCovered(cell) && !hasMessage(at: cell) }
                return isVacant(cell) && canvas[cell] == .blank && !isOnWall(cell)
            }
        }
        guard let start else { return false }
        canvas.write(text, column: start.column, row: start.row, style: style)
        return true
    }

}
