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
/// The *value in focus* is the value whose spread the picture shows. A node that has it is
/// *filled*. If the picture also draws that value's path, `pane.followedValue` has the path. A real node
/// is *presumed* to have a value if the observed messages suggest so, but none of its replies to
/// clients has shown it yet.
///
/// A `NodeAppearance` has three styles:
///
/// ```
/// fillStyle   a tile in colour, with its text; a dot that shows an arrival time
/// textStyle   the text in any other tile
/// glyphStyle   glyphs on the map's plain background, such as other dots, or a sign beside a tile
/// ```
extension ClusterPicture {
    mutating func drawNodes() {
        // A "territory" is the layout of last resort, for nodes that do not fit as tiles or dots.
        // Each node is then a patch of colour without a name.
        guard !layout.isTerritory else { return drawPatches() }

        let values = pane.tileValues(in: layout)
        for index in layout.positions.indices {
            let appearance = NodeAppearance(of: NodeID(index), in: self)
            if layout.nodeSize == .dot {
                drawDot(of: index, appearance)
            } else {
                drawTile(of: index, values: values?.texts[index], appearance)
                // Beside the tile: the length of its queue, `(3)`, or its arrival time, `+4`.
                drawNote(at: index, appearance)
            }
        }
    }

    /// Draws a node that is a single cell.
    private mutating func drawDot(of index: Int, _ appearance: NodeAppearance) {
        let filledGlyph = appearance.digit ?? glyphs.fullNode
        let sign = appearance.sign ?? (appearance.isFilled ? filledGlyph : glyphs.emptyNode)
        let hasArrivalColor = appearance.isFilled && appearance.colorIndex != nil
        let style = hasArrivalColor ? appearance.fillStyle : appearance.glyphStyle
        canvas[layout.positions[index]] = Cell(
            glyph: sign, style: index == pane.selectedNode?.index ? .selected : style)
    }

    /// Draws a node's background, its name and `values` below it. A sign, such as that of an
    /// outage, goes to the left of the name if it fits, and the followed value's hop to the right.
    private mutating func drawTile(of index: Int, values: String?, _ appearance: NodeAppearance) {
        let margin = layout.hasTileMargins ? 1 : 0
        let area = layout.area(of: index).droppingRows(margin).inset(columns: margin)
        let style = styleOfText(appearance)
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
                glyph: sign, style: area.contains(cell) ? style : appearance.glyphStyle)
        }

        if let hop = hop(of: index) {
            // The hop takes the tile's last column or, if the name has that, the cell after it.
            let column = max(area.endColumn - 1, start + name.columns)
            canvas[column, row] = Cell(glyph: hop, style: column < area.endColumn ? style : .tree)
        }
    }

    /// Returns the style of the text in a tile, which matches the tile's `background`.
    private func styleOfText(_ appearance: NodeAppearance) -> Style {
        guard appearance.isFilled else { return appearance.textStyle }
        // A presumed node is filled too, but its tile is stippled (`░`). The stipple is in
        // `fillStyle` only if the node has an arrival time. Otherwise the tile is not in colour,
        // and its text is that of a node without the value.
        let showsArrivalTime = appearance.colorIndex != nil
        if appearance.isPresumed && !showsArrivalTime { return appearance.textStyle }
        return appearance.fillStyle
    }

    /// Returns the cell that covers a tile behind its text. The first rule that applies decides.
    private func background(_ appearance: NodeAppearance) -> Cell {
        // 1. A presumed node is stippled, in the colour of its arrival time if it has one.
        if appearance.isPresumed {
            let showsArrivalTime = appearance.colorIndex != nil
            return Cell(
                glyph: "░", style: showsArrivalTime ? appearance.fillStyle : appearance.glyphStyle)
        }

        // 2. A node that certainly has the value is solid colour.
        if appearance.isFilled { return Cell(glyph: " ", style: appearance.fillStyle) }

        // 3. Any other node is grey. Where a solid grey cannot be used, as on a terminal with few
        // colours, a dim stipple stands in for it, or else the tile stays blank.
        if appearance.hasGreyBackground { return Cell(glyph: " ", style: .tile) }
        let isWiderThanName = layout.nodeSize.columns > 3  // such as `n12`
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
        // Two columns hold only the number, such as `12` for n12. It is the node's "edit number":
        // the index that the node would have if no nodes had been removed from the cluster.
        let hasRoomOnlyForNumber = columns == 2
        if hasRoomOnlyForNumber { return "\(snapshot.overlay.editNumber(of: node))" }
        return snapshot.names[node].shortened(to: columns)
    }

    /// Returns the hop at which the node got the followed value, as a superscript digit. Plain
    /// digits would look like part of the name. The result is nil in three cases:
    ///
    /// - The terminal has no superscripts. Only the glyph set `.braille` has them.
    /// - The picture is so crowded that `n12` is shortened to `12` (`shortensNamesToNumbers`).
    /// - No value is followed, or the node has no hop on its path.
    private func hop(of index: Int) -> Unicode.Scalar? {
        guard pane.glyphs == .braille, !layout.shortensNamesToNumbers else { return nil }
        guard let hop = pane.followedValue?.hops[index] else { return nil }
        // After the ten digits comes `⁺`, for any higher hop.
        return GlyphSet.raisedDigits[min(hop, 10)]
    }

}
