import Engine
import Text

/// Draws the nodes. Each is a *tile*, a box with its name and, if there is room, its values. In a
/// large cluster it is a *dot* of one cell, or a patch of a territory.
///
/// ```
/// █ n10 █     n11
/// █{0-3}█    {0-2}    █n12█
/// ```
///
/// `NodeAppearance` chooses the colours and signs, and the painter places them. An `index` is that
/// of a node.
struct NodePainter {
    let scene: ClusterScene
    /// The nodes that `RepairPainter` has marked with "from" and "to".
    let endsOfUnroutedRepair: NodeSet

    func draw(on canvas: inout PictureCanvas) {
        guard !scene.layout.isTerritory else { return drawPatches(on: &canvas.base) }

        let values = scene.pane.tileValues(in: scene.layout)
        for index in scene.layout.positions.indices {
            let appearance = appearance(of: index)
            if scene.layout.nodeSize == .dot {
                drawDot(of: index, appearance, on: &canvas.base)
            } else {
                drawTile(of: index, values: values?.texts[index], appearance, on: &canvas.base)
                drawNote(at: index, appearance, on: &canvas)
            }
        }
    }

    private func appearance(of index: Int) -> NodeAppearance {
        NodeAppearance(of: NodeID(index), in: scene, endsOfUnroutedRepair: endsOfUnroutedRepair)
    }

    // MARK: Dots and tiles

    /// Draws a node that is a single cell. In place of a gauge, it has the gauge's colour while
    /// values are queued.
    private func drawDot(of index: Int, _ appearance: NodeAppearance, on canvas: inout Canvas) {
        let filledGlyph = appearance.arrivalDigit ?? scene.glyphs.fullNode
        let glyph = appearance.sign ?? (appearance.isFilled ? filledGlyph : scene.glyphs.emptyNode)
        let isCollecting = scene.isAboutMessages && appearance.isPlain && queuedCount(at: index) > 0
        let ownStyle = isCollecting ? .batch : appearance.dotStyle
        let style = index == scene.pane.selectedNode?.index ? .selected : ownStyle
        canvas[scene.layout.positions[index]] = Cell(glyph: glyph, style: style)
    }

    /// Draws a node's background, its name and `values` below it. A sign, such as that of an
    /// outage, goes to the left of the name if it fits, and the followed value's hop to the right.
    private func drawTile(
        of index: Int, values: String?, _ appearance: NodeAppearance, on canvas: inout Canvas
    ) {
        let margin = scene.layout.hasMarginsAroundGroupedNodes ? 1 : 0
        let area = scene.layout.area(of: index).droppingRows(margin).inset(columns: margin)
        let (background, style) = tileLook(appearance)
        canvas.fill(area, with: background)

        let name = tileName(of: NodeID(index), within: area.columns)
        let row = area.row + (area.rows - 1) / 2
        let start = area.column + (area.columns - name.displayWidth) / 2
        canvas.write(
            name, column: start, row: row,
            style: index == scene.pane.selectedNode?.index ? .selected : style)
        if let values, scene.snapshot.nodeStates[index] != .down {
            let column = area.column + (area.columns - values.displayWidth) / 2
            canvas.write(values, column: column, row: row + 1, style: style)
        }

        // In a single row, the gauge would hide that the node has the value in focus.
        let hasRoomForGauge = area.rows > 1 || !appearance.isFilled
        if appearance.sign == nil, hasRoomForGauge {
            drawGauge(of: index, in: area.bottomRows(1), on: &canvas)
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
            let column = max(area.endColumn - 1, start + name.displayWidth)
            canvas[column, row] = Cell(glyph: hop, style: column < area.endColumn ? style : .tree)
        }
    }

    /// Fills `row` from the left with the values that are queued for the node's next batch: one
    /// cell for a single value, and another whenever they double. Text in the row stays legible.
    private func drawGauge(of index: Int, in row: Rect, on canvas: inout Canvas) {
        let count = queuedCount(at: index)
        guard count > 0, index != scene.pane.selectedNode?.index || scene.layout.nodeSize.rows > 1
        else {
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
        index < scene.snapshot.queuedValueCounts.count ? scene.snapshot.queuedValueCounts[index] : 0
    }

    /// Returns the cell that covers a tile behind its text, and the style of that text.
    private func tileLook(_ appearance: NodeAppearance) -> (background: Cell, textStyle: Style) {
        if appearance.isPresumed { return presumedTileLook(appearance) }
        if appearance.isFilled {
            return (Cell(glyph: " ", style: appearance.fillStyle), appearance.fillStyle)
        }
        // A gauge needs a box to fill. A dim stipple is faint on any background.
        let size = scene.layout.nodeSize
        let isLargerThanName = size.columns > 3 || size.rows > 1  // such as `n12`
        let hasStipple = scene.isAboutMessages && scene.pane.glyphs != .ascii && isLargerThanName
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
        if scene.layout.hasMarginsAroundGroupedNodes {
            return Point(column: area.endColumn - 1, row: above.row)
        }

        // Between two close tiles, a sign could belong to either.
        let hasCloseLeftNeighbor = scene.isCovered(left.moved(.left))
        let cells = hasCloseLeftNeighbor ? [above, left, right] : [left, above, right]
        let free = cells.first { scene.bounds.contains($0) && !scene.isCovered($0) }
        // Without a free cell, the sign covers the first cell of the tile.
        return free ?? Point(column: area.column, row: area.row)
    }

    /// Returns the text of a node: its label in a graph that has labels, or else its name. A tile
    /// of two columns gets only the number in the name.
    private func tileName(of node: NodeID, within columns: Int) -> String {
        guard scene.layout.labels.isEmpty else { return scene.layout.labels[node.index] }
        let hasRoomOnlyForNumber = columns == 2
        if hasRoomOnlyForNumber {
            return "\(scene.snapshot.topology.editNumber(of: node))"  // 12 for n12
        }
        return scene.snapshot.names[node].shortened(to: columns)
    }

    /// Returns the hop at which the node got the value that the user follows; nil to show none. It
    /// is a superscript, because plain digits would look like part of the name.
    private func hop(of index: Int) -> Unicode.Scalar? {
        let hasSuperscripts = scene.pane.glyphs == .braille
        let hasRoomForHop = !scene.layout.shortensNamesToNumbers
        guard hasSuperscripts, hasRoomForHop else { return nil }
        guard let hop = scene.pane.followedValue?.hops[index] else { return nil }
        // After the ten digits comes `⁺`, for any higher hop.
        return GlyphSet.raisedDigits[min(hop, 10)]
    }

    // MARK: Notes

    /// Draws the node's arrival time, if the terminal has too few colours to show it by the colour
    /// of the tile.
    private func drawNote(
        at index: Int, _ appearance: NodeAppearance, on canvas: inout PictureCanvas
    ) {
        let isShownWithValue = appearance.isFilled
        if isShownWithValue, appearance.needsArrivalAsText { drawArrival(at: index, on: &canvas) }
    }

    /// Draws the arrival time, such as `+3`, outside the tile, where it cannot be taken for a name
    /// or a value. The legend gives its unit.
    private func drawArrival(at index: Int, on canvas: inout PictureCanvas) {
        // The ends of an unrouted repair already have the notes "from" and "to".
        let hasFromOrToNote = endsOfUnroutedRepair.contains(NodeID(index))
        guard !scene.layout.shortensNamesToNumbers, !hasFromOrToNote,
            let note = scene.pane.arrivalMap?.timeNote(at: index)
        else { return }

        // With `.digitsOnColors`, tiles have one colour for "on time" and another for "late". The
        // note of a late node, `++`, would only repeat its colour.
        let isColoredAsLate =
            scene.arrivalDisplay == .digitsOnColors
            && scene.pane.arrivalMap?.isLate(at: index) == true
        if isColoredAsLate { return }
        canvas.annotate(index, with: note, style: .faint)
    }

    // MARK: Patches

    private func drawPatches(on canvas: inout Canvas) {
        let nodes = scene.layout.positions.indices.map {
            (index: $0, appearance: appearance(of: $0))
        }
        // If nodes share a cell, a node that lacks the value takes priority, so it is drawn last.
        for node in nodes where node.appearance.isFilled {
            drawPatch(of: node.index, node.appearance, on: &canvas)
        }
        for node in nodes where !node.appearance.isFilled {
            drawPatch(of: node.index, node.appearance, on: &canvas)
        }
    }

    private func drawPatch(of index: Int, _ appearance: NodeAppearance, on canvas: inout Canvas) {
        let fill =
            if let colorIndex = appearance.colorIndex {
                ArrivalMap.cell(colorIndex: colorIndex, scene.arrivalDisplay)
            } else {
                Cell(glyph: appearance.isPresumed ? "░" : "█", style: appearance.glyphStyle)
            }
        canvas.fill(scene.layout.area(of: index), with: appearance.isFilled ? fill : .blank)

        // The middle cell shows the first that applies: the selection's `+`, the origin's mark, the
        // node's own sign, such as that of an outage, or a dot for a node that is not filled.
        let middle = scene.layout.positions[index]
        let isOrigin = index == scene.pane.arrivalMap?.origin.index
        if isOrigin && appearance.isFilled {
            canvas[middle].glyph = scene.glyphs.fullNode
        } else if let sign = appearance.sign {
            canvas[middle].glyph = sign
            if !appearance.isFilled { canvas[middle].style = appearance.glyphStyle }
        } else if !appearance.isFilled {
            canvas[middle] = Cell(glyph: "·", style: .frame)
        }
        if index == scene.pane.selectedNode?.index {
            canvas[middle] = Cell(glyph: "+", style: .selected)
        }
    }
}
