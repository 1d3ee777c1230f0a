import Engine
import Text

/// A protocol's marks on the cluster's picture.
struct MarkingOverlay {
    private let marking: Marking
    private let scale: ArrivalScale

    /// The styles of `NodeMark.shades`.
    private static let styles: [Style] = [
        .heard5, .heard4, .heard2, .heard0, .holder, .heard6, .heard7, .heard8, .heard9,
    ]

    init(_ marking: Marking, scale: ArrivalScale) { (self.marking, self.scale) = (marking, scale) }

    /// True unless the colours of a scale say all.
    private var showsSymbols: Bool { marking.scale == nil || scale != .colors }

    private func style(of mark: NodeMark) -> Style {
        // Where symbols tell the steps of a scale apart, three colours suffice.
        let shade = marking.scale != nil && showsSymbols ? mark.shade.signum() : mark.shade
        return Self.style(ofShade: shade)
    }

    static func style(ofShade shade: Int) -> Style { styles[shade - NodeMark.shades.lowerBound] }

    private func cell(of mark: NodeMark) -> Cell {
        Cell(glyph: showsSymbols ? mark.symbol : " ", style: style(of: mark))
    }

    /// Returns the number below the name of `node` with four digits; empty if it has none.
    private func numberText(of node: NodeID) -> String {
        guard node.index < marking.numbers.count, let number = marking.numbers[node.index],
            abs(number) < 1e12
        else { return "" }
        return number.fixed(number < 99.995 ? 2 : number < 999.95 ? 1 : 0)
    }

    /// Draws over the running nodes of a finished picture.
    func draw(on canvas: inout Canvas, layout: ClusterLayout, of pane: ClusterPane) {
        let states = pane.snapshot.nodeStates
        if layout.isTerritory && !layout.isGrouped {
            return drawTiles(on: &canvas, layout: layout)
        }
        let sets = marking.value == nil ? nil : pane.tileValues(in: layout)
        for index in layout.positions.indices.prefix(states.count) where states[index] == .running {
            let node = NodeID(index)
            guard let mark = marking.mark(of: node) else { continue }
            let (area, style) = (layout.area(of: index), style(of: mark))
            let textStyle = node == pane.selectedNode ? .selected : style
            canvas.fill(area, with: Cell(glyph: " ", style: style))
            if layout.isTerritory || area.columns < 2 {
                canvas.fill(area, with: Cell(glyph: cell(of: mark).glyph, style: textStyle))
                continue
            }
            var name = layout.labels.isEmpty ? pane.snapshot.names[node] : layout.labels[index]
            let isSignBeside = showsSymbols && area.rows == 1
            let isDigitBeside = isSignBeside && GlyphSet.digits.contains(mark.symbol)
            let nameRoom = area.columns - (isDigitBeside ? 2 : isSignBeside ? 1 : 0)
            if name.columns > nameRoom {
                // In the smallest nodes, a symbol takes the place of the name.
                let number = "\(pane.snapshot.overlay.editNumber(of: node))"
                if name == "n\(number)" || nameRoom < 3 {
                    name = number.columns <= nameRoom ? number : ""
                }
                name = name.shortened(to: nameRoom)
            }
            // Without the colon, the digit would look like a part of the name.
            if isDigitBeside && !name.isEmpty {
                name = (name + ":").rightAligned(to: area.columns - 1)
            }
            let row = area.rows == 2 ? area.row : area.middle.row
            let room = area.columns - (showsSymbols && area.rows < 3 ? 1 : 0)
            name = name.shortened(to: room)
            canvas.write(
                name, column: area.column + (room - name.columns) / 2, row: row, style: textStyle)
            if showsSymbols {
                canvas[area.endColumn - 1, area.row] = cell(of: mark)
            }
            let number = area.rows > 1 ? sets?.texts[index] ?? numberText(of: node) : ""
            if number.columns <= area.columns {
                canvas.write(
                    number, column: area.column + (area.columns - number.columns) / 2,
                    row: row + 1, style: style)
            }
        }
    }

    /// Draws a large cluster, with the first node of each cell. Walls and markers stay visible.
    private func drawTiles(on canvas: inout Canvas, layout: ClusterLayout) {
        let tiles = TerritoryMap(layout, in: canvas.bounds)
        let markers: [Style] = [.cut, .crashed, .paused, .selected]
        // In colour, one symbol in the middle of a node's tile is enough.
        let side = Overlay.gridSide(nodeCount: layout.positions.count)
        let isSparse = scale == .colors && canvas.columns >= 2 * side
        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns where !markers.contains(canvas[column, row].style) {
                guard let index = tiles.nodes[column, row].first?.lowerBound else { continue }
                let isMiddle = tiles.territory.middle(of: index).column == column
                guard let mark = marking.mark(of: NodeID(index)) else {
                    // The picture below would show a neighbour in the same cell as a fourth state.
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
            let entries = zip(signs, marks).map { $0 + .faint(" \($1.meaning)") }
            let hasGreyTiles = scale == .colors && !layout.isTerritory && layout.size != .dot
            let sample: StyledText = hasGreyTiles ? .sign(" ", .tile) : .faint("else")
            let rest = marking.unmarked.map { [sample + .faint(" \($0)")] } ?? []
            return .joining(entries + rest, within: columns)
        }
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

extension ClusterPane {
    private var marking: Marking? {
        symbolMarking == nil
            ? snapshot.protocolState.marking(about: focus?.value) : nil
    }

    /// The marks without colours, such as those of a protocol file; nil if there are none.
    private var symbolMarking: Marking? {
        let marking = snapshot.protocolState.marking(about: nil)
        return marking?.hasColors == false ? marking : nil
    }

    /// The meanings of the marks without colours. Those of a protocol file have none.
    var symbolLegend: StyledText {
        let groups = snapshot.runsProtocolFile ? [] : symbolMarking?.groups ?? []
        return .joining(
            groups.map { .sign($0.mark.symbol, .metric) + .faint(" \($0.mark.meaning)") })
    }

    /// Draws the marks without colours, beside which the arrival times stay visible.
    func drawSymbols(on canvas: inout Canvas, layout: ClusterLayout) {
        for group in symbolMarking?.groups ?? [] {
            for node in group.nodes {
                let area = layout.area(of: node.index)
                // A node that shows only its number has no cell to spare.
                var column = area.column - (area.columns == 2 && area.column > 0 ? 1 : 0)
                // A letter that touches the name would read as a part of it.
                if snapshot.hasMesh, area.columns > 2, area.rows == 1, column > 0,
                    canvas[column, area.row].glyph == " ", canvas[column + 1, area.row].glyph != " "
                {
                    column -= 1
                }
                let below = canvas[column, area.row].style
                let isFilled = below == .holder || below == .tile || Style.heard.contains(below)
                canvas.write(
                    String(group.mark.symbol), column: column, row: area.row,
                    style: isFilled ? below : .metric)
            }
        }
    }

    /// The protocol's marks for the value in focus or for the whole cluster; nil if it has none.
    var marks: MarkingOverlay? {
        marking.flatMap {
            $0.groups.isEmpty && snapshot.protocolState.hasValues
                ? nil : MarkingOverlay($0, scale: scale)
        }
    }

    /// The pane for the picture below the marks, which replace the arrival times.
    var belowMarks: ClusterPane {
        guard let marking, !marking.groups.isEmpty else { return self }
        var pane = self
        pane.arrivalMap = nil
        if marking.value == nil { pane.arrivals = nil }
        return pane
    }

    /// Returns the protocol's sentence below the picture in at most `columns`; nil if it has none.
    /// With `hasHeadline`, it states the protocol's result, because no other pane does.
    package func protocolCaption(within columns: Int, hasHeadline: Bool = true) -> StyledText? {
        var versions = marking?.caption?.versions ?? []
        var tone = marking?.caption?.tone ?? .neutral
        if hasHeadline, let headline = snapshot.protocolState.headline, !headline.captions.isEmpty,
            headline.value == nil || headline.value == focus?.value
        {
            versions = headline.captions
            if headline.value != marking?.value { tone = .neutral }
        }
        guard !versions.isEmpty else { return nil }
        let style: Style =
            switch tone {
            case .neutral: .plain
            case .success: .pass
            case .warning: .warning
            }
        return StyledText(versions.first { $0.columns <= columns } ?? "", style)
    }
}
