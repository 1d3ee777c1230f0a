import Engine
import Text

/// Draws the marks that a protocol has given its nodes over the cluster's finished picture, and
/// explains them in a legend. `ClusterPane` creates it from the protocol's `Marking`.
///
/// A mark (`NodeMark`) has a shade, which becomes the node's colour, and a symbol. If the marks are
/// the steps of a scale from low to high, and the terminal has enough colours, the symbols are left
/// out. A node with three rows looks like this:
///
/// ```
/// ░░░░░░▲   ← the symbol
/// ░░n12░░
/// ░42.50░   ← the node's values, or the number that the protocol gives it
/// ```
struct MarkingOverlay {
    private let marking: Marking
    /// The way in which the picture shows colours. It is unrelated to `marking.scale`.
    private let colorForm: ArrivalScale

    /// The styles of `NodeMark.shades`, from dark blue over green to dark orange.
    private static let styles: [Style] = [
        .heard5, .heard4, .heard2, .heard0, .holder, .heard6, .heard7, .heard8, .heard9,
    ]

    init(_ marking: Marking, scale: ArrivalScale) {
        self.marking = marking
        colorForm = scale
    }

    /// True unless the marks are the steps of a scale, and colours alone can tell them apart.
    private var showsSymbols: Bool { marking.scale == nil || colorForm != .colors }

    private func style(of mark: NodeMark) -> Style {
        // Where symbols tell the steps of a scale apart, three colours suffice.
        let shade = marking.scale != nil && showsSymbols ? mark.shade.signum() : mark.shade
        return Self.style(ofShade: shade)
    }

    static func style(ofShade shade: Int) -> Style { styles[shade - NodeMark.shades.lowerBound] }

    private func cell(of mark: NodeMark) -> Cell {
        Cell(glyph: showsSymbols ? mark.symbol : " ", style: style(of: mark))
    }

    /// Returns the number below the name of `node`, with fewer decimals the larger it is: `42.50`,
    /// `425.0`, `4250`. Empty if the node has no number, or a huge one.
    private func numberText(of node: NodeID) -> String {
        guard node.index < marking.numbers.count, let number = marking.numbers[node.index],
            abs(number) < 1e12
        else { return "" }
        if number < 99.995 { return number.fixed(2) }
        return number.fixed(number < 999.95 ? 1 : 0)
    }

    /// Draws over the running nodes of a finished picture.
    func draw(on canvas: inout Canvas, layout: ClusterLayout, of pane: ClusterPane) {
        let states = pane.snapshot.nodeStates
        if layout.isTerritory && !layout.isGrouped {
            return drawTerritory(on: &canvas, layout: layout)
        }

        let valueSets = marking.value == nil ? nil : pane.tileValues(in: layout)
        for index in layout.positions.indices.prefix(states.count) where states[index] == .running {
            let node = NodeID(index)
            guard let mark = marking.mark(of: node) else { continue }
            let area = layout.area(of: index)
            let style = style(of: mark)
            let textStyle = node == pane.selectedNode ? .selected : style
            canvas.fill(area, with: Cell(glyph: " ", style: style))

            let hasRoomForName = !layout.isTerritory && area.columns >= 2
            guard hasRoomForName else {
                canvas.fill(area, with: Cell(glyph: cell(of: mark).glyph, style: textStyle))
                continue
            }

            // In a node of one or two rows, the symbol takes the last cell of the name's row.
            let row = area.rows == 2 ? area.row : area.middle.row
            let room = area.columns - (showsSymbols && area.rows < 3 ? 1 : 0)
            let fullName = layout.labels.isEmpty ? pane.snapshot.names[node] : layout.labels[index]
            let name = fitting(fullName, of: node, beside: mark, in: area, of: pane)
                .shortened(to: room)
            canvas.write(
                name, column: area.column + (room - name.columns) / 2, row: row, style: textStyle)
            if showsSymbols { canvas[area.endColumn - 1, area.row] = cell(of: mark) }

            let detail = area.rows > 1 ? valueSets?.texts[index] ?? numberText(of: node) : ""
            if detail.columns <= area.columns {
                canvas.write(
                    detail, column: area.column + (area.columns - detail.columns) / 2,
                    row: row + 1, style: style)
            }
        }
    }

    /// Returns what fits of a node's name into its `area`. In a node of one row, that leaves room
    /// for the symbol of `mark`.
    private func fitting(
        _ fullName: String, of node: NodeID, beside mark: NodeMark, in area: Rect,
        of pane: ClusterPane
    ) -> String {
        let isSymbolBeside = showsSymbols && area.rows == 1
        // Without a colon before it, a symbol that is a digit would look like a part of the name.
        let needsColon = isSymbolBeside && GlyphSet.digits.contains(mark.symbol)
        let room = area.columns - (isSymbolBeside ? 1 : 0) - (needsColon ? 1 : 0)

        var name = fullName
        if name.columns > room {
            // `n12` becomes `12`. If not even that fits, the symbol takes the place of the name.
            let number = "\(pane.snapshot.overlay.editNumber(of: node))"
            if name == "n\(number)" || room < 3 { name = number.columns <= room ? number : "" }
            name = name.shortened(to: room)
        }
        guard needsColon, !name.isEmpty else { return name }
        return (name + ":").rightAligned(to: area.columns - 1)
    }

    /// Draws over a cluster that is too large for names (see `Territory`). Each cell shows the mark
    /// of its first node. Partitions, outages and the selection stay visible.
    private func drawTerritory(on canvas: inout Canvas, layout: ClusterLayout) {
        let tiles = TerritoryMap(layout, in: canvas.bounds)
        let keptStyles: [Style] = [.cut, .crashed, .paused, .selected]
        // In colour, one symbol in the middle of a node's tile is enough.
        let side = Overlay.gridSide(nodeCount: layout.positions.count)
        let isSparse = colorForm == .colors && canvas.columns >= 2 * side

        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns where !keptStyles.contains(canvas[column, row].style) {
                guard let index = tiles.nodes[column, row].first?.lowerBound else { continue }
                let isMiddle = tiles.territory.middle(of: index).column == column
                guard let mark = marking.mark(of: NodeID(index)) else {
                    // Clear the cell of an unmarked node. The picture below may have coloured it
                    // for another node in the same cell, which would look like one more state.
                    if canvas[column, row].style != .frame { canvas[column, row] = .blank }
                    continue
                }
                canvas[column, row] = cell(of: mark)
                if isSparse && !isMiddle { canvas[column, row].glyph = " " }
            }
        }
    }

    /// Returns the meaning of the colours and symbols in at most `columns`.
    func legend(of layout: ClusterLayout, within columns: Int) -> StyledText {
        let marks = marking.groups.map(\.mark)
        let signs = marks.map(cell).map { StyledText.sign($0.glyph, $0.style) }

        guard let words = marking.scale else {
            // Explain each mark, and then the nodes without a mark.
            let entries = zip(signs, marks).map { sign, mark in sign + .faint(" \(mark.meaning)") }
            let hasGreyTiles = colorForm == .colors && !layout.isTerritory && layout.size != .dot
            let sample: StyledText = hasGreyTiles ? .sign(" ", .tile) : .faint("else")
            let rest = marking.unmarked.map { [sample + .faint(" \($0)")] } ?? []
            return .joining(entries + rest, within: columns)
        }

        // The marks of a scale form a bar, of which only the ends and the middle are explained.
        let bar = signs.reduce(StyledText.empty, +)
        let full: StyledText = .faint("\(words.low) ") + bar + .faint(" \(words.high)")
        let brief: StyledText = .faint("low ") + bar + .faint(" high")
        var middle = StyledText.empty
        if let index = marks.firstIndex(where: { $0.shade == 0 }) {
            middle = .faint("  ") + signs[index] + .faint(" \(words.middle)")
        }
        return [full + middle, brief + middle, brief].first { $0.columns <= columns } ?? .empty
    }
}
