package import Engine

/// A `TradeOffChart` drawn with characters, for the text report of a sweep and for the dashboard.
///
/// `ChartLayout` decides where everything goes. The initializer then draws the whole chart into
/// `rows`. Each cell records the `Part` that it belongs to, so that the caller can colour it.
///
/// ```
///   50│         a
///   20┤╌╌╌╌╌╌╌╌╌╌challenge 3e┐
///     │    ·  ·  ·   ● now    ┊
///    5┤             ·  ·  ·   ┊
///     └────┬──────┬──────┬──────
///         200    500   1,000   ms
/// ```
package struct CellChart {
    /// The part of the chart that a cell belongs to.
    package enum Part: Hashable {
        case frame
        case tickLabel
        /// The `ReferenceCurve`: the cost of an efficient hub.
        case reference
        /// The border of the area that a challenge allows, and its name.
        case limit(ChallengeLimits)
        /// The points of the series at an index, and their labels.
        case series(Int)
    }

    package struct Cell: Hashable {
        package let character: Character
        package let part: Part
    }

    /// Stand-ins for characters beyond ASCII.
    private static let asciiCharacters: [Character: Character] = [
        "│": "|", "─": "-", "└": "+", "┤": "+", "┬": "+", "╌": "-", "┊": ":", "┐": "+", "·": "'",
    ]
    /// The columns left of the plot: labels and the axis.
    private static let margin = 6

    /// The cells of each row, from the top; nil for empty ones.
    package private(set) var rows: [[Cell?]]
    private let layout: ChartLayout
    private let isASCII: Bool

    /// Draws `chart` in a grid of this size, or a little more if that is too small for the axes.
    package init(_ chart: TradeOffChart, columns: Int, rows: Int, isASCII: Bool) {
        self.isASCII = isASCII
        let plot = ChartLayout.Box(
            x: Double(Self.margin), y: 0, width: Double(max(4, columns - Self.margin)),
            height: Double(max(2, rows - 2)))
        layout = ChartLayout(chart, in: plot, unit: .cell)
        let emptyRow = [Cell?](repeating: nil, count: Self.margin + Int(plot.width))
        self.rows = Array(repeating: emptyRow, count: Int(plot.height) + 2)

        // From the back to the front: each step may cover the steps before it.
        drawAxes()
        for limits in chart.limits.reversed() { draw(limits) }
        for place in layout.reference { draw("·", at: place, .reference) }
        if chart.axes != nil { drawLines() }
        for mark in layout.marks { draw(mark) }
        if layout.joinsLabels { joinLabels() }
        write(chart.caption, column: Self.margin + 1, row: 0, .tickLabel)
        for label in layout.labels {
            if chart.isSmall { clear(around: label) }
            write(label.text, column: Int(label.box.x), row: Int(label.box.y), part(of: label))
        }
    }

    /// Draws a point as the sign of its series, which is a capital on the Pareto front.
    private mutating func draw(_ mark: ChartLayout.Mark) {
        let sign = layout.chart.series[mark.series].sign
        let character: Character =
            switch mark.point.rank {
            case .front: sign.uppercased().first ?? sign
            case .dominated: sign
            case .incomparable: "x"
            }
        draw(character, at: mark.place, .series(mark.series))
    }

    /// Returns the series or the challenge that `label` belongs to.
    private func part(of label: ChartLayout.Label) -> Part {
        if let series = label.series { return .series(series) }
        let chart = layout.chart
        let limits = chart.limits.first { chart.name(of: $0) == label.text }
        return limits.map(Part.limit) ?? .frame
    }

    /// Connects the points of each series with dots.
    private mutating func drawLines() {
        for (start, end) in layout.lines.flatMap({ zip($0, $0.dropFirst()) }) {
            let width = end.x - start.x
            let height = end.y - start.y
            let count = max(abs(width), abs(height))
            for step in stride(from: 1, to: count, by: 1) {
                let place = ChartLayout.Point(
                    x: start.x + width * step / count, y: start.y + height * step / count)
                draw(isASCII ? "." : "·", at: place, .frame)
            }
        }
    }

    /// Writes the label of each visible point after its sign, unless it would cover another point.
    private mutating func joinLabels() {
        // Of several marks in one place, the last is visible.
        var places: Set<ChartLayout.Point> = []
        for mark in layout.marks.reversed() where places.insert(mark.place).inserted {
            let row = Int(mark.place.y)
            let start = Int(mark.place.x) + 1
            let label = mark.point.label
            let cells = rows[row].dropFirst(start).prefix(label.count)
            let areCellsFree = cells.allSatisfy { $0 == nil || $0?.part == .frame }
            guard cells.count == label.count, areCellsFree else { continue }
            write(label, column: start, row: row, .series(mark.series))
        }
    }

    /// Removes points in the background that would touch a label.
    private mutating func clear(around label: ChartLayout.Label) {
        let row = Int(label.box.y)
        let start = Int(label.box.x)
        let adjacentColumns = [start - 1, start + label.text.count]
        for column in adjacentColumns where rows[row].indices.contains(column) {
            guard case .series(let index)? = rows[row][column]?.part,
                layout.chart.series[index].isBackground
            else { continue }
            rows[row][column] = nil
        }
    }

    /// The character of the reference curve; nil if no part of it is visible.
    package var referenceSign: Character? {
        rows.joined().lazy.compactMap(\.self).first { $0.part == .reference }?.character
    }

    /// Returns the character that covers the series at `index`; nil if a part of the series is
    /// visible.
    package func cover(ofSeries index: Int) -> Character? {
        guard !rows.joined().contains(where: { $0?.part == .series(index) }),
            let mark = layout.marks.first(where: { $0.series == index })
        else { return nil }
        return rows[Int(mark.place.y)][Int(mark.place.x)]?.character
    }

    private mutating func drawAxes() {
        let axisColumn = Self.margin - 1
        let axisRow = rows.count - 2
        let endColumn = rows[0].count
        for row in 0..<axisRow { draw("│", column: axisColumn, row: row, .frame) }
        for column in axisColumn..<endColumn { draw("─", column: column, row: axisRow, .frame) }
        draw("└", column: axisColumn, row: axisRow, .frame)

        for (tick, y) in layout.yTicks {
            let label = layout.chart.label(ofTick: tick)
            draw("┤", column: axisColumn, row: Int(y), .frame)
            write(label, column: max(0, axisColumn - label.count), row: Int(y), .tickLabel)
        }

        // A label below the axis is left out if it would touch the previous label or the unit.
        let unitColumn = endColumn - 2
        write(layout.chart.xUnit, column: unitColumn, row: axisRow + 1, .tickLabel)
        var firstFreeColumn = 0
        for (tick, x) in layout.xTicks {
            let label = layout.chart.label(ofTick: tick)
            let start = Int(x) - (label.count - 1) / 2
            draw("┬", column: Int(x), row: axisRow, .frame)
            guard start >= firstFreeColumn, start + label.count < unitColumn else { continue }
            write(label, column: start, row: axisRow + 1, .tickLabel)
            firstFreeColumn = start + label.count + 1
        }
    }

    /// Draws the upper and the right border of the area that a challenge allows.
    private mutating func draw(_ limits: ChallengeLimits) {
        let corner = layout.corner(of: limits)
        let column = Int(corner.x)
        let row = Int(corner.y)
        for column in Self.margin..<column { draw("╌", column: column, row: row, .limit(limits)) }
        for row in row..<rows.count - 2 { draw("┊", column: column, row: row, .limit(limits)) }
        draw("┐", column: column, row: row, .limit(limits))
    }

    private mutating func draw(_ character: Character, at place: ChartLayout.Point, _ part: Part) {
        draw(character, column: Int(place.x), row: Int(place.y), part)
    }

    private mutating func draw(_ character: Character, column: Int, row: Int, _ part: Part) {
        let shown = isASCII ? Self.asciiCharacters[character] ?? character : character
        rows[row][column] = Cell(character: shown, part: part)
    }

    private mutating func write(_ text: String, column: Int, row: Int, _ part: Part) {
        for (offset, character) in text.enumerated() {
            draw(character, column: column + offset, row: row, part)
        }
    }
}
