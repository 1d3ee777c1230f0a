import Engine
import Text

/// The nodes. A node that holds the value in focus is filled with the colour of its arrival time.
/// If it shows its value set, only the row of its name is filled, so that the values keep their own
/// colours.
///
/// ```
/// ██ n10 ██   ╭─ n11 ─╮   ███████   ╭─────╮
/// │ 0-2 3 │   │ 0-2 · │   █ n12 █   │ n13 │    n14
/// ╰───────╯   ╰───────╯   ███████   ╰─────╯
/// ```
extension ClusterPicture {
    private var showsValueSets: Bool {
        layout.hasRoomForValueSets && snapshot.answers == nil
    }

    mutating func drawNodes() {
        guard !layout.isTerritory else { return drawShares() }
        let sets =
            showsValueSets
            ? ValueSetLine(snapshot, heldRanges: pane.heldRanges, focus: pane.focus, glyphs: glyphs)
            : nil
        for index in layout.positions.indices {
            let appearance = NodeAppearance(of: NodeID(index), in: self)
            if layout.size == .dot {
                let filled = appearance.digit ?? glyphs.fullNode
                let sign = appearance.sign ?? (appearance.isFilled ? filled : glyphs.emptyNode)
                let style =
                    appearance.isFilled && appearance.age != nil
                    ? appearance.fillStyle : appearance.lineStyle
                canvas[layout.positions[index]] = Cell(
                    glyph: sign, style: index == pane.selectedNode?.index ? .selected : style)
            } else {
                if let sets { drawValueSet(of: index, from: sets, appearance) }
                drawBody(of: index, appearance)
            }
        }
    }

    /// Draws the border of a node, and its values in the row below its name.
    private mutating func drawValueSet(
        of index: Int, from sets: ValueSetLine, _ appearance: NodeAppearance
    ) {
        let area = layout.area(of: index)
        let style = appearance.lineStyle == .informed ? .frame : appearance.lineStyle
        canvas.drawBox(area, style: style)
        // Without a lower edge, the values may take the place of the corners.
        var row = area.line(1).inset(columns: area.rows > 2 ? 1 : 0)
        // In the narrowest box, they may take the place of the sides.
        let cells = sets.cells(of: NodeID(index), within: max(5, row.columns))
        guard !cells.isEmpty, snapshot.nodeStates[index] != .down else { return }
        if cells.count > row.columns { row = area.line(1) }
        canvas.fill(row, with: .blank)
        let start = row.column + (row.columns - cells.count) / 2
        for (offset, cell) in cells.enumerated() { canvas[start + offset, row.row] = cell }
    }

    private mutating func drawBody(of index: Int, _ appearance: NodeAppearance) {
        let area = layout.area(of: index)
        let body = showsValueSets ? area.highest(1) : area
        let middle = body.middle.row
        if appearance.isPresumed {
            let style = appearance.age == nil ? appearance.lineStyle : appearance.fillStyle
            canvas.fill(body, with: Cell(glyph: "░", style: style))
        } else if appearance.isFilled {
            canvas.fill(body, with: Cell(glyph: " ", style: appearance.fillStyle))
        } else if body.rows > 2 {
            canvas.drawBox(body, style: appearance.lineStyle)
        } else if body == area {
            canvas.fill(body, with: .blank)
        }
        // A sign may replace the n of n12, but not the first letter of a long name.
        let signColumns = appearance.sign != nil && area.columns > 5 ? 1 : 0
        let name = name(of: NodeID(index), within: area.columns - signColumns)
        let isOnFill = appearance.isFilled && (!appearance.isPresumed || appearance.age != nil)
        let textStyle = isOnFill ? appearance.fillStyle : appearance.textStyle
        let start = area.column + max(signColumns, (area.columns - name.columns) / 2)
        if body != area && !appearance.isFilled {
            // The upper edge has a gap on each side of the name, if that leaves its corners.
            for column in [start - 1, start + name.columns]
            where body.inset(columns: 1).columnRange.contains(column) {
                canvas[column, middle] = .blank
            }
        }
        canvas.write(
            name, column: start, row: middle,
            style: index == pane.selectedNode?.index ? .selected : textStyle)
        // The narrowest nodes have room for their names only.
        if let sign = appearance.sign,
            start > area.column || !appearance.isFilled || area.columns > 2
        {
            canvas[max(area.column, start - 1), middle] = Cell(glyph: sign, style: textStyle)
        }
        let mark = hop(of: index)
        if let digit = appearance.digit, appearance.isFilled {
            let end = start + name.columns + (mark != nil && body != area ? 1 : 0)
            draw(digit, in: area, afterName: end, style: textStyle)
        }
        if start + name.columns < area.endColumn, let mark {
            canvas[start + name.columns, middle] = Cell(glyph: mark, style: textStyle)
        }
        drawWaiting(at: index, in: area)
    }

    /// Returns the name of a node or, in small pictures, its number.
    private func name(of node: NodeID, within columns: Int) -> String {
        guard layout.labels.isEmpty else { return layout.labels[node.index] }
        return columns == 2
            ? "\(snapshot.overlay.editNumber(of: node))"
            : snapshot.names[node].shortened(to: columns)
    }

    /// Draws the batch that the node is collecting: in its lower edge or, if the node is small,
    /// at a corner.
    private mutating func drawWaiting(at index: Int, in area: Rect) {
        guard snapshot.waitingCounts.indices.contains(index), snapshot.waitingCounts[index] > 0
        else { return }
        let text = ClusterGlyphs.batch(of: snapshot.waitingCounts[index])
        if area.rows > 2, text.count < area.columns {
            return canvas.write(
                text, column: area.endColumn - 1 - text.count, row: area.endRow - 1, style: .label)
        }
        // Among busy links, it would look like a batch in flight.
        guard !isBusy, !layout.showsNumbers else { return }
        let column = area.middle.column + 1
        let row = [area.endRow, area.row - 1].first { row in
            (0..<text.count).map { Point(column: column + $0, row: row) }.allSatisfy {
                canvas.bounds.contains($0) && canvas[$0] == .blank && !isCovered($0)
            }
        }
        if let row { canvas.write(text, column: column, row: row, style: .label) }
    }

    /// Draws the digit for the arrival time where it cannot be mistaken for part of the name: in
    /// the node's upper edge or, if the node is one row high, after or above it.
    private mutating func draw(
        _ digit: Unicode.Scalar, in area: Rect, afterName end: Int, style: Style
    ) {
        // Beside a number, the digit would look like a part of it.
        guard area.columns > 2 else { return }
        let last = area.endColumn - 1
        if showsValueSets {
            // The name is in the same row. If they would touch, the digit takes the lower corner.
            let row = end < last ? area.row : area.endRow - 1
            if row != area.row + 1 || !("0"..."9").contains(canvas[last, row].glyph) {
                canvas[last, row] = Cell(glyph: digit, style: style)
            }
        } else if area.rows > 1 {
            canvas[last - 1, area.row] = Cell(glyph: digit, style: style)
        } else {
            let after = Point(column: end < last ? last : last + 1, row: area.row)
            let isApart = end < last || !isCovered(after) && !isCovered(after.moved(.right))
            if area.columns > 3, end <= last, isApart, after.column < canvas.columns {
                if messageAt[after] < 0, messageAt[after.moved(.right)] < 0 {
                    canvas[after] = Cell(glyph: digit, style: .label)
                }
                return
            }
            // A name that fills its node gets a tab with the node's background.
            let tabs = [
                Point(column: last, row: area.row - 1), Point(column: last + 2, row: area.row),
            ]
            let tab = tabs.first { cell in
                canvas.bounds.contains(cell) && canvas[cell] == .blank
                    && ![cell, cell.moved(.left), cell.moved(.right)].contains(where: isCovered)
            }
            if let tab { canvas[tab] = Cell(glyph: digit, style: style) }
        }
    }

    /// Returns the hop at which the node got the followed value, as a superscript digit; nil if no
    /// value is followed or the terminal has no superscripts. Plain digits would look like part of
    /// the name.
    private func hop(of index: Int) -> Unicode.Scalar? {
        guard pane.glyphs == .braille else { return nil }
        return pane.followed?.hops[index].map { GlyphSet.raisedDigits[min($0, 10)] }
    }
}

/// The colours and symbols of a node.
struct NodeAppearance {
    /// True if the node holds the value in focus.
    let isFilled: Bool
    /// True if it is known only from messages that the node holds the value.
    let isPresumed: Bool
    /// The arrival time as an index into `ArrivalColor.all`; nil if unknown.
    var age: Int?
    /// The age as a digit, if there are no colours.
    var digit: Unicode.Scalar?
    /// The style of a filled node with its name.
    var fillStyle = Style.holder
    /// The style of the border of an empty node, and of a node without a name.
    var lineStyle: Style
    /// The style of the name of an empty node.
    var textStyle = Style.label
    /// The symbol for an outage, a mistake, isolation or delivery by anti-entropy; nil for none.
    var sign: Unicode.Scalar?

    init(of node: NodeID, in picture: ClusterPicture) {
        let snapshot = picture.snapshot
        let holds =
            picture.pane.focus.map { $0.holders.contains(node) }
            ?? snapshot.answers.map { $0.isCurrent(at: node) } ?? (snapshot.valueCount > 0)
        isPresumed = picture.pane.focus?.presumedHolders.contains(node) ?? false
        lineStyle = holds ? .informed : .frame
        if holds, let age = picture.pane.arrivalMap?.age(at: node.index) {
            self.age = age
            fillStyle = ArrivalMap.ground(age: age, picture.scale)
            if picture.scale != .colors { digit = GlyphSet.digits[age] }
            if picture.pane.arrivalMap?.repairedNodes.contains(node) ?? false {
                sign = picture.glyphs.repair
            } else if snapshot.scenario.broadcastProtocol.rule.sendsNothing,
                node == picture.pane.arrivalMap?.origin, picture.layout.size.columns > 2
            {
                // Where gossip marks all other holders, the origin would seem to lack the value.
                sign = picture.glyphs.fullNode
            }
        }
        if picture.pane.misbehaving.contains(node) {
            (fillStyle, lineStyle, textStyle, age) = (.outdated, .fail, .fail, nil)
            sign = picture.glyphs.mistake
        }
        if picture.isolatedNodes.contains(node) {
            (lineStyle, textStyle, sign) = (.cut, .cut, picture.glyphs.cut)
        }
        let outage = snapshot.nodeStates[node.index].sign(in: picture.glyphs)
        isFilled = holds && outage == nil
        if let outage { (lineStyle, textStyle, sign) = (outage.style, outage.style, outage.glyph) }
    }
}
