import Engine
import Text

/// Draws a protocol's `Marking` over the cluster's finished picture, and explains it in a legend.
///
/// The shade of a `NodeMark` becomes the node's colour. If the marks are the steps of a scale,
/// their symbols are left out on a terminal with enough colours. A node with three rows looks like
/// this:
///
/// ```
/// ░░░░░░▲   ← the symbol
/// ░░n12░░
/// ░42.50░   ← the node's values, or the number that the protocol gives it
/// ```
struct MarkingOverlay {
    private let marking: Marking
    /// True if the terminal has enough colours to tell all shades apart.
    private let hasAllColors: Bool

    /// The styles of the shades -4 to 4. They are borrowed from the map of arrival times, for their
    /// colours alone.
    private static let styles: [Style] = [
        .heard5, .heard4, .heard2, .heard0,  // -4 to -1: dark to light blue
        .holder,  // 0: green
        .heard6, .heard7, .heard8, .heard9,  // 1 to 4: light to dark orange
    ]

    init(_ marking: Marking, colorSupport: ArrivalDisplay) {
        self.marking = marking
        hasAllColors = colorSupport == .colors
    }

    private var isScale: Bool { marking.scale != nil }

    private var showsSymbols: Bool { !isScale || !hasAllColors }

    private func style(of mark: NodeMark) -> Style {
        // With few colours, the symbols tell the steps of a scale apart. The colour then only says
        // whether a step is below the middle, at it, or above it.
        let usesThreeShades = isScale && !hasAllColors
        return Self.style(ofShade: usesThreeShades ? mark.shade.signum() : mark.shade)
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

        // From these limits on, the number would be rounded up to `100.00` or `1000.0`.
        if number < 99.995 { return number.fixed(2) }
        return number.fixed(number < 999.95 ? 1 : 0)
    }

    // MARK: Drawing

    /// Draws the marks over a finished picture. Nodes that are down or paused keep their look.
    func draw(on canvas: inout Canvas, layout: ClusterLayout, of pane: ClusterPane) {
        if layout.isTerritory && !layout.isGrouped {
            return drawTerritory(on: &canvas, layout: layout)
        }

        let states = pane.snapshot.nodeStates
        // If the marks are about one broadcast value, the nodes list their values.
        let heldValues = marking.value != nil ? pane.tileValues(in: layout) : nil
        for index in layout.positions.indices.prefix(states.count) where states[index] == .running {
            let node = NodeID(index)
            guard let mark = marking.mark(of: node) else { continue }
            let area = layout.area(of: index)
            let nameStyle = node == pane.selectedNode ? .selected : style(of: mark)

            let hasRoomForName = !layout.isTerritory && area.columns >= 2
            guard hasRoomForName else {
                canvas.fill(area, with: Cell(glyph: cell(of: mark).glyph, style: nameStyle))
                continue
            }

            let hasRowForDetail = area.rows > 1
            let box = NodeBox(
                area: area, name: MarkedNodeName(of: node, in: layout, of: pane),
                nameStyle: nameStyle,
                detail: hasRowForDetail ? heldValues?.texts[index] ?? numberText(of: node) : nil)
            draw(box, with: mark, on: &canvas)
        }
    }

    /// A node that has room for its name.
    private struct NodeBox {
        let area: Rect
        let name: MarkedNodeName
        let nameStyle: Style
        /// The text below the name: the node's values, or else its number. Nil in a single row.
        let detail: String?
    }

    private func draw(_ box: NodeBox, with mark: NodeMark, on canvas: inout Canvas) {
        let area = box.area
        let style = style(of: mark)
        canvas.fill(area, with: Cell(glyph: " ", style: style))

        // Of two rows, the name takes the upper one, which leaves the lower one for the detail.
        let nameRow = area.rows == 2 ? area.row : area.middle.row
        let symbol = showsSymbols ? mark.symbol : nil
        box.name.draw(
            on: &canvas, in: area, row: nameRow, style: box.nameStyle, leavingRoomFor: symbol)
        if showsSymbols { canvas[area.endColumn - 1, area.row] = cell(of: mark) }

        if let detail = box.detail, detail.displayWidth <= area.columns {
            let column = area.column + (area.columns - detail.displayWidth) / 2
            canvas.write(detail, column: column, row: nameRow + 1, style: style)
        }
    }

    /// Draws over a territory, in which a node may have several cells or share a cell with other
    /// nodes. Each cell shows the mark of its first node.
    private func drawTerritory(on canvas: inout Canvas, layout: ClusterLayout) {
        let map = TerritoryMap(layout, in: canvas.bounds)
        // Partitions, outages and the selection stay visible. Their cells are known by their style.
        let keptStyles: [Style] = [.cut, .crashed, .paused, .selected]
        // If the nodes are wide and in colour, a symbol in each node's middle column is enough.
        let nodesPerRow = ClusterTopology.gridSide(nodeCount: layout.positions.count)
        let hasWideNodes = canvas.columns >= 2 * nodesPerRow
        let hasSymbolsOnlyInMiddle = hasAllColors && hasWideNodes

        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns where !keptStyles.contains(canvas[column, row].style) {
                guard let firstNode = map.nodes[column, row].first?.lowerBound else { continue }
                guard let mark = marking.mark(of: NodeID(firstNode)) else {
                    // The picture below may have coloured this cell, as for a holder, and
                    // that colour would look like one more mark. So only the grey outline stays.
                    let isOutline = canvas[column, row].style == .frame
                    if !isOutline { canvas[column, row] = .blank }
                    continue
                }
                canvas[column, row] = cell(of: mark)
                let isMiddle = map.territory.middle(of: firstNode).column == column
                if hasSymbolsOnlyInMiddle && !isMiddle { canvas[column, row].glyph = " " }
            }
        }
    }

    // MARK: Legend

    /// Returns the meaning of the colours and symbols in at most `columns`.
    func legend(within columns: Int) -> StyledText {
        let marks = marking.groups.map(\.mark)
        if let scale = marking.scale { return legend(of: scale, steps: marks, within: columns) }

        var entries = marks.map { sample(of: $0) + .faint(" \($0.meaning)") }
        if let meaningOfNoMark = marking.unmarkedMeaning {
            entries.append(.faint("else \(meaningOfNoMark)"))
        }
        return .joining(entries, within: columns)
    }

    /// Returns the steps of a scale as a bar. Only its ends and its middle step are explained.
    private func legend(of scale: Marking.Scale, steps: [NodeMark], within columns: Int)
        -> StyledText
    {
        let bar = steps.map(sample).reduce(StyledText.empty, +)
        let full: StyledText = .faint("\(scale.low) ") + bar + .faint(" \(scale.high)")
        let brief: StyledText = .faint("low ") + bar + .faint(" high")
        var middle = StyledText.empty
        if let middleStep = steps.first(where: { $0.shade == 0 }) {
            middle = .faint("  ") + sample(of: middleStep) + .faint(" \(scale.middle)")
        }
        return [full + middle, brief + middle, brief].first { $0.columns <= columns } ?? .empty
    }

    private func sample(of mark: NodeMark) -> StyledText {
        let cell = cell(of: mark)
        return .sign(cell.glyph, cell.style)
    }
}
