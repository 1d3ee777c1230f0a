import Engine
import Text

/// The nodes. Each is a tile with its name and, if there is room, its value set; in a large cluster
/// it is a dot. `NodeAppearance` chooses the colours and signs, and the code here places them. An
/// `index` is that of a node.
///
/// ```
/// █ n10 █     n11
/// █{0-3}█    {0-2}    █n12█
/// ```
///
/// A node is *filled* with colour if it runs, and has the value whose spread the picture shows or,
/// without such a value, is up to date. The colour usually tells when the value arrived. A real
/// node is *presumed* to have the value if the observed messages suggest so, but none of its
/// replies to clients has shown it yet.
extension ClusterPicture {
    mutating func drawNodes() {
        // Nodes that fit neither as tiles nor as dots are patches of colour in a territory.
        guard !layout.isTerritory else { return drawPatches() }

        let values = pane.tileValues(in: layout)
        for index in layout.positions.indices {
            let appearance = NodeAppearance(of: NodeID(index), in: self)
            if layout.nodeSize == .dot {
                drawDot(of: index, appearance)
            } else {
                drawTile(of: index, values: values?.texts[index], appearance)
                drawNote(at: index, appearance)
            }
        }
    }

    /// Draws a node that is a single cell. In place of a gauge, it has the gauge's colour while
    /// values are queued.
    private mutating func drawDot(of index: Int, _ appearance: NodeAppearance) {
        let filledGlyph = appearance.arrivalDigit ?? glyphs.fullNode
        let glyph = appearance.sign ?? (appearance.isFilled ? filledGlyph : glyphs.emptyNode)
        let isCollecting = isAboutMessages && appearance.isPlain && queuedCount(at: index) > 0
        let ownStyle = isCollecting ? .batch : appearance.dotStyle
        let style = index == pane.selectedNode?.index ? .selected : ownStyle
        canvas[layout.positions[index]] = Cell(glyph: glyph, style: style)
    }

    /// Draws a node's background, its name and `values` below it. A sign, such as that of an
    /// outage, goes to the left of the name if it fits, and the followed value's hop to the right.
    private mutating func drawTile(of index: Int, values: String?, _ appearance: NodeAppearance) {
        let margin = layout.hasMarginsAroundGroupedNodes ? 1 : 0
        let area = layout.area(of: index).droppingRows(margin).inset(columns: margin)
        let (background, style) = tileLook(appearance)
        canvas.fill(area, with: background)

        let name = tileName(of: NodeID(index), within: area.columns)
        let row = area.row + (area.rows - 1) / 2
        let start = area.column + (area.columns - name.displayWidth) / 2
        canvas.write(
            name, column: start, row: row,
            style: index == pane.selectedNode?.index ? .selected : style)
        if let values, snapshot.nodeStates[index] != .down {
            let column = area.column + (area.columns - values.displayWidth) / 2
            canvas.write(values, column: column, row: row + 1, style: style)
        }

        // In a single row, the gauge would hide that the node has the value in focus.
        let hasRoomForGauge = area.rows > 1 || !appearance.isFilled
        if appearance.sign == nil, hasRoomForGauge { drawGauge(of: index, in: area.bottomRows(1)) }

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
                glyph: sign, style: area.contains(cell) ? style : appearance.glyphStyle)
        }

        if let hop = hop(of: index) {
            // The hop takes the tile's last column or, if the name has that, the cell after it.
            let column = max(area.endColumn - 1, start + name.displayWidth)
            canvas[column, row] = Cell(glyph: hop, style: column < area.endColumn ? style : .tree)
        }
    }

    /// Fills `row` from the left with the values that are queued for the node's next batch: one
    /// cell for a single value, and another whenever they double. Text in the row stays legible.
    private mutating func drawGauge(of index: Int, in row: Rect) {
        let count = queuedCount(at: index)
        guard count > 0, index != pane.selectedNode?.index || layout.nodeSize.rows > 1 else {
            return
        }

        let length = 1 + MessageMark.doublings(of: count)
        for column in row.leftColumns(min(length, row.columns)).columnRange {
            let glyph = canvas[column, row.row].glyph
            if glyph == " " || glyph == "░" {
                canvas[column, row.row] = Cell(glyph: "▒", style: .message)
            } else if glyph.displayWidth == 1, glyph != Cell.rightHalf,
                canvas[column, row.row].style != .fail
            {
                // The name stays legible. Without colours, this part of the gauge is an underline.
                canvas[column, row.row].style = .batch
            }
        }
    }

    private func queuedCount(at index: Int) -> Int {
        index < snapshot.queuedValueCounts.count ? snapshot.queuedValueCounts[index] : 0
    }

    /// Returns the cell that covers a tile behind its text, and the style of that text.
    private func tileLook(_ appearance: NodeAppearance) -> (background: Cell, textStyle: Style) {
        if appearance.isPresumed { return presumedTileLook(appearance) }
        if appearance.isFilled {
            return (Cell(glyph: " ", style: appearance.fillStyle), appearance.fillStyle)
        }
        // A gauge needs a box to fill. A dim stipple is faint on any background.
        let size = layout.nodeSize
        let isLargerThanName = size.columns > 3 || size.rows > 1  // such as `n12`
        let hasStipple = isAboutMessages && pane.glyphs != .ascii && isLargerThanName
        return (Cell(glyph: hasStipple ? "░" : " ", style: .tile), appearance.textStyle)
    }

    /// Returns the look of a presumed node: a stipple, in the colour of its arrival time if any.
    private func presumedTileLook(_ appearance: NodeAppearance)
        -> (background: Cell, textStyle: Style)
    {
        guard appearance.colorIndex != nil else {
            return (Cell(glyph: "░", style: appearance.glyphStyle), appearance.textStyle)
        }
        let textStyle = appearance.isFilled ? appearance.fillStyle : appearance.textStyle
        return (Cell(glyph: "░", style: appearance.fillStyle), textStyle)
    }

    /// Returns the cell for the sign of a node whose name fills its tile.
    private func signCell(outside area: Rect) -> Point {
        let left = Point(column: area.column - 1, row: area.row)
        let right = Point(column: area.endColumn, row: area.row)
        let above = Point(column: area.middle.column, row: area.row - 1)
        // A tile with margins has an empty row above it, whose right end takes the sign.
        if layout.hasMarginsAroundGroupedNodes {
            return Point(column: area.endColumn - 1, row: above.row)
        }

        // Between two close tiles, a sign could belong to either.
        let hasCloseLeftNeighbor = isCovered(left.moved(.left))
        let cells = hasCloseLeftNeighbor ? [above, left, right] : [left, above, right]
        let free = cells.first { canvas.bounds.contains($0) && !isCovered($0) }
        // Without a free cell, the sign covers the first cell of the tile.
        return free ?? Point(column: area.column, row: area.row)
    }

    /// Returns the text of a node: its label in a graph that has labels, or else its name. A tile
    /// of two columns gets only the number in the name.
    private func tileName(of node: NodeID, within columns: Int) -> String {
        guard layout.labels.isEmpty else { return layout.labels[node.index] }
        let hasRoomOnlyForNumber = columns == 2
        if hasRoomOnlyForNumber {
            let numberInName = snapshot.overlay.editNumber(of: node)  // 12 for n12
            return "\(numberInName)"
        }
        return snapshot.names[node].shortened(to: columns)
    }

    /// Returns the hop at which the node got the value that the user follows; nil to show none. It
    /// is a superscript, because plain digits would look like part of the name.
    private func hop(of index: Int) -> Unicode.Scalar? {
        let hasSuperscripts = pane.glyphs == .braille
        let hasRoomForHop = !layout.shortensNamesToNumbers
        guard hasSuperscripts, hasRoomForHop else { return nil }
        guard let hop = pane.followedValue?.hops[index] else { return nil }
        // After the ten digits comes `⁺`, for any higher hop.
        return GlyphSet.raisedDigits[min(hop, 10)]
    }
}
