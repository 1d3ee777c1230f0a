package import Engine
import Text

/// Histograms of a few samples each, on the same axes. A bar is a stack of *blocks*, one for each
/// sample, and the newest block stands out. A race draws one histogram for each cluster, with a
/// sample for each run that was scored.
///
/// ```
///               3
///          1   ███   2
///         ███  ███  ███
///  ▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔
///  0     200       400   ms
/// ```
package struct TallyChart {
    package struct TimeAxis {
        /// The time that the axis covers even before there are samples. Bars stay in place until a
        /// sample is longer than this.
        let expected: TimeSpan
        /// The time of which the samples are multiples, such as the latency of one hop; zero if
        /// they can be any time.
        let step: TimeSpan
        /// The unit below the axis, whose numbers are the samples in milliseconds. To count rounds,
        /// a caller passes each round as one millisecond, with the unit `rounds`.
        let unit: String

        package init(expected: TimeSpan, step: TimeSpan, unit: String) {
            self.expected = expected
            self.step = step
            self.unit = unit
        }
    }

    /// The columns that the axis leaves unused at its right end.
    private static let marginColumns = 2
    /// The least height of a plot that gives up its lowest row for the line of the axis.
    private static let minRowsForAxisLine = 5

    private let axis: LinearLatencyAxis
    private let unit: String
    /// `counts[i][bar]` is the number of samples in that bar of histogram i.
    private let counts: [[Int]]

    /// Creates a histogram of each list of `samples`, `columns` wide.
    package init(samples: [[TimeSpan]], timeAxis: TimeAxis, columns: Int) {
        let longest = samples.joined().reduce(timeAxis.expected, max)
        // Narrower bars give a finer axis, which can keep neighbouring steps in separate bars.
        let hasSteps = timeAxis.step > .zero
        let minBarColumns = hasSteps ? 2 : 3
        let axis = LinearLatencyAxis(
            upTo: longest, columns: max(1, columns - Self.marginColumns),
            constantHopTime: timeAxis.step,
            narrowestBar: minBarColumns)
        self.axis = axis
        unit = timeAxis.unit
        counts = samples.map { times in
            var bars = Array(repeating: 0, count: axis.barCount)
            for bar in times.compactMap(axis.bar(of:)) { bars[bar] += 1 }
            return bars
        }
    }

    /// Draws histogram `index`, with the labels of the axis in the last row of `area`. `newest` is
    /// the sample that stands out; nil for none.
    package func draw(_ index: Int, newest: TimeSpan?, on canvas: inout Canvas, in area: Rect) {
        canvas.fill(area.bottomRows(1), with: .blank)
        ChartAxes.drawLabels(
            axis.tickLabels, ending: .label(unit), on: &canvas, in: area.bottomRows(1))

        var plot = area.topRows(area.rows - 1)
        if plot.rows >= Self.minRowsForAxisLine {
            canvas.fill(plot.bottomRows(1), with: Cell(glyph: "▔", style: .frame))
            plot.rows -= 1
        }

        let newestIndex = newest.flatMap(axis.bar(of:))
        for (barIndex, count) in counts[index].enumerated() where count > 0 {
            let place = plot.droppingColumns(barIndex * axis.barColumns).leftColumns(
                axis.barColumns)
            drawBar(count, isNewest: barIndex == newestIndex, on: &canvas, in: place)
        }
    }

    /// Draws a bar of `count` blocks, with that number above it or, in a single row, beside it.
    private func drawBar(_ count: Int, isNewest: Bool, on canvas: inout Canvas, in place: Rect) {
        guard place.rows > 0 else { return }
        let highestCount = counts.joined().reduce(1, max)
        let countPosition = CountPosition(in: place, highestCount: highestCount)

        let stack = BlockStack(
            in: Self.barArea(in: place, countPosition: countPosition), highestCount: highestCount)
        stack.draw(count, highlightsTop: isNewest, on: &canvas)

        let label = StyledText("\(count)", isNewest ? .metric : .label)
        switch countPosition {
        case .aboveBar: canvas.write(label, centeredIn: stack.cells(of: count).line(-1))
        case .besideBar: canvas.writeLine(label, in: place.droppingColumns(stack.area.columns))
        case .hidden: break
        }
    }

    private enum CountPosition {
        case aboveBar, besideBar, hidden

        /// Chooses the position. If the highest count of all histograms is too wide for the `place`
        /// of a bar, no bar shows its count.
        init(in place: Rect, highestCount: Int) {
            let fits = "\(highestCount)".count < place.columns
            if fits {
                self = place.rows > 1 ? .aboveBar : .besideBar
            } else {
                self = .hidden
            }
        }
    }

    /// Returns the part of `place` that is left for the blocks.
    private static func barArea(in place: Rect, countPosition: CountPosition) -> Rect {
        if countPosition == .besideBar { return place.leftColumns(1) }

        // The last column is a gap to the next bar. The top row, unless it is the only one, is kept
        // for the count, even for a hidden one.
        let withoutGap = place.leftColumns(max(1, place.columns - 1))
        return place.rows > 1 ? withoutGap.droppingRows(1) : withoutGap
    }
}

/// The room for one bar, which fills from the bottom with blocks of equal height.
private struct BlockStack {
    let area: Rect
    /// The number of blocks that fill the `area`.
    private let capacity: Int

    /// The least height of an area in which a block can be a whole row high. A lower area would be
    /// full after three such blocks or fewer, so it gets thin blocks instead.
    private static let minRowsForFullBlocks = 4
    /// The number of thin blocks that fill an area.
    private static let thinBlockCapacity = 8

    /// Creates a stack whose blocks shrink, if necessary, until `highestCount` of them fit.
    init(in area: Rect, highestCount: Int) {
        self.area = area
        let hasFullBlocks = area.rows >= Self.minRowsForFullBlocks
        capacity = max(highestCount, hasFullBlocks ? area.rows : Self.thinBlockCapacity)
    }

    /// Returns the cells that `count` blocks fill, wholly or in part.
    func cells(of count: Int) -> Rect { area.bottomRows(height(of: count, outOf: area.rows)) }

    /// Draws `count` blocks, 1 or more. If `highlightsTop`, the top block gets another colour.
    func draw(_ count: Int, highlightsTop: Bool, on canvas: inout Canvas) {
        // The characters `▁` to `█` draw heights in eighths of a row.
        let areaEighths = area.rows * 8
        let eighths = height(of: count, outOf: areaEighths)
        ColumnChart(heights: [eighths], peak: areaEighths, barColumns: area.columns)
            .draw(on: &canvas, in: area, style: .bar)

        // A cell has only one colour, so the top block cannot stand out if it shares its top row
        // with the block below it.
        let topRow = cells(of: count).row
        let isAloneInTopRow = topRow != cells(of: count - 1).row
        guard highlightsTop, isAloneInTopRow else { return }
        for column in area.columnRange { canvas[column, topRow].style = .metric }
    }

    /// Returns the height of `count` blocks, in the unit in which the area is `fullHeight` high. It
    /// is rounded up, so that even a single block is visible.
    private func height(of count: Int, outOf fullHeight: Int) -> Int {
        (count * fullHeight + capacity - 1) / capacity
    }
}
