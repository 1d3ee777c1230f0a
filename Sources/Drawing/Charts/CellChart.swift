package import Engine

/// A `TradeOffChart` drawn with characters, for the text report of a sweep and for the dashboard.
///
/// `ChartLayout` decides where most things go. The initializer then draws the whole chart into
/// `rows`. Each cell records the `Part` that it belongs to, so that the caller can colour it.
///
/// Here, `a` and `●` are the marks of two series, and the dots are the reference curve. The dashed
/// border encloses the results that a challenge allows.
///
/// ```
///   50┤         a
///   20┤╌╌╌╌╌╌╌╌╌╌╌challenge 3e┐
///     │    ·  ·  ·   ● now    ┊
///    5┤             ·  ·  ·   ┊
///     └────┬──────┬──────┬──────
///         200    500   1,000   ms
/// ```
package struct CellChart {
    package enum Part: Hashable {
        /// The axes, and the dots that connect the points of a series.
        case frame
        /// The numbers and the unit beside the axes, and the caption.
        case tickLabel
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

    private static let asciiCharacters: [Character: Character] = [
        "│": "|", "─": "-", "└": "+", "┤": "+", "┬": "+", "╌": "-", "┊": ":", "┐": "+", "·": "'",
    ]
    /// The room for the vertical axis and its labels.
    private static let columnsLeftOfPlot = 6
    /// The room for the horizontal axis and its labels.
    private static let rowsBelowPlot = 2
    /// The size of the plot if the grid has no room for more.
    private static let smallestPlot = (columns: 4, rows: 2)

    /// The cells of each row, from the top; nil for empty ones.
    package private(set) var rows: [[Cell?]]
    private let layout: ChartLayout
    private let isASCII: Bool

    private var chart: TradeOffChart { layout.chart }
    private var axisRow: Int { rows.count - Self.rowsBelowPlot }
    private var axisColumn: Int { Self.columnsLeftOfPlot - 1 }
    /// The first column beyond the grid.
    private var endColumn: Int { rows[0].count }

    /// Draws `chart` in a grid of this size, or a little more if that is too small for the axes.
    package init(_ chart: TradeOffChart, columns: Int, rows: Int, isASCII: Bool) {
        self.isASCII = isASCII
        let plotColumns = max(Self.smallestPlot.columns, columns - Self.columnsLeftOfPlot)
        let plotRows = max(Self.smallestPlot.rows, rows - Self.rowsBelowPlot)
        let plot = ChartLayout.Box(
            x: Double(Self.columnsLeftOfPlot), y: 0, width: Double(plotColumns),
            height: Double(plotRows))
        layout = ChartLayout(chart, in: plot, unit: .cell)
        let emptyRow = [Cell?](repeating: nil, count: Self.columnsLeftOfPlot + plotColumns)
        self.rows = Array(repeating: emptyRow, count: plotRows + Self.rowsBelowPlot)

        // From the back to the front: each step may cover the steps before it.
        drawAxes()
        drawVerticalTicks()
        drawHorizontalTicks()
        drawChallengeBorders()
        for place in layout.referenceCurve { draw("·", at: place, .reference) }
        if chart.connectsPointsInCells { connectPoints() }
        for mark in layout.marks { draw(mark) }
        if layout.appendsLabelsToMarks { appendLabelsToMarks() }
        write(chart.caption, column: Self.columnsLeftOfPlot + 1, row: 0, .tickLabel)
        for label in layout.labels { write(label) }
    }

    // MARK: Facts for the legend

    /// The character of the reference curve; nil if no part of it is visible.
    package var referenceSign: Character? {
        rows.joined().lazy.compactMap(\.self).first { $0.part == .reference }?.character
    }

    /// Returns the character that hides the first point of the series at `index`, if the whole
    /// series is hidden; nil if a part of the series is visible, or if it has no points.
    package func coveringCharacter(ofSeries index: Int) -> Character? {
        guard !rows.joined().contains(where: { $0?.part == .series(index) }),
            let mark = layout.marks.first(where: { $0.series == index })
        else { return nil }
        return rows[Int(mark.place.y)][Int(mark.place.x)]?.character
    }

    // MARK: Drawing

    private mutating func drawAxes() {
        for row in 0..<axisRow { draw("│", column: axisColumn, row: row, .frame) }
        for column in axisColumn..<endColumn { draw("─", column: column, row: axisRow, .frame) }
        draw("└", column: axisColumn, row: axisRow, .frame)
    }

    private mutating func drawVerticalTicks() {
        for (tick, y) in layout.yTicks {
            let label = chart.label(ofTick: tick)
            draw("┤", column: axisColumn, row: Int(y), .frame)
            write(label, column: max(0, axisColumn - label.count), row: Int(y), .tickLabel)
        }
    }

    private mutating func drawHorizontalTicks() {
        // The unit goes below the right end of the axis. No unit is longer than `ms`.
        let unitColumn = endColumn - "ms".count
        write(chart.xUnit, column: unitColumn, row: axisRow + 1, .tickLabel)

        // A label is centred below its tick. It is left out if it would touch the previous label or
        // the columns kept for the unit.
        var firstFreeColumn = 0
        for (tick, x) in layout.xTicks {
            let label = chart.label(ofTick: tick)
            let start = Int(x) - (label.count - 1) / 2
            draw("┬", column: Int(x), row: axisRow, .frame)
            guard start >= firstFreeColumn, start + label.count < unitColumn else { continue }
            write(label, column: start, row: axisRow + 1, .tickLabel)
            firstFreeColumn = start + label.count + 1
        }
    }

    /// Where borders cross, the first challenge is on top.
    private mutating func drawChallengeBorders() {
        for limits in chart.limits.reversed() { drawBorder(of: limits) }
    }

    /// Draws the upper and the right border of the area that a challenge allows.
    private mutating func drawBorder(of limits: ChallengeLimits) {
        let corner = layout.corner(of: limits)
        let right = Int(corner.x)
        let top = Int(corner.y)
        for column in Self.columnsLeftOfPlot..<right {
            draw("╌", column: column, row: top, .limit(limits))
        }
        for row in top..<axisRow { draw("┊", column: right, row: row, .limit(limits)) }
        draw("┐", column: right, row: top, .limit(limits))
    }

    /// Connects the points of each series with dots, leaving out the points themselves.
    private mutating func connectPoints() {
        for (start, end) in layout.lines.flatMap({ zip($0, $0.dropFirst()) }) {
            let width = end.x - start.x
            let height = end.y - start.y
            let stepCount = max(abs(width), abs(height))
            for step in stride(from: 1, to: stepCount, by: 1) {
                let place = ChartLayout.Point(
                    x: start.x + width * step / stepCount, y: start.y + height * step / stepCount)
                draw(isASCII ? "." : "·", at: place, .frame)
            }
        }
    }

    /// Draws a mark as the character of its series, such as `a`, or as a capital on the Pareto
    /// front. An incomparable point is an `x`.
    private mutating func draw(_ mark: ChartLayout.Mark) {
        let sign = chart.series[mark.series].sign
        let character: Character =
            switch mark.point.rank {
            case .front: sign.uppercased().first ?? sign
            case .dominated: sign
            case .incomparable: "x"
            }
        draw(character, at: mark.place, .series(mark.series))
    }

    /// Writes the label of each visible point right after its mark, as in `a16`, unless the label
    /// would leave the grid or cover anything but the `frame`.
    private mutating func appendLabelsToMarks() {
        for mark in layout.visibleMarks.reversed() {
            let row = Int(mark.place.y)
            let start = Int(mark.place.x) + 1
            let label = mark.point.label
            let cells = rows[row].dropFirst(start).prefix(label.count)
            let areCellsFree = cells.allSatisfy { $0 == nil || $0?.part == .frame }
            let fitsInRow = cells.count == label.count
            guard fitsInRow, areCellsFree else { continue }
            write(label, column: start, row: row, .series(mark.series))
        }
    }

    private mutating func write(_ label: ChartLayout.Label) {
        // The small chart of the dashboard keeps a label apart from the points around it.
        if chart.isSmall { eraseBackgroundPoints(beside: label) }
        let part: Part =
            switch label.owner {
            case .series(let index): .series(index)
            case .challenge(let limits): .limit(limits)
            }
        write(label.text, column: Int(label.box.x), row: Int(label.box.y), part)
    }

    /// Erases the points of a background series directly before and after `label`, where they would
    /// look like a part of its text.
    private mutating func eraseBackgroundPoints(beside label: ChartLayout.Label) {
        let row = Int(label.box.y)
        let start = Int(label.box.x)
        let adjacentColumns = [start - 1, start + label.text.count]
        for column in adjacentColumns where rows[row].indices.contains(column) {
            guard case .series(let index)? = rows[row][column]?.part,
                chart.series[index].isBackground
            else { continue }
            rows[row][column] = nil
        }
    }

    // MARK: Cells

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
