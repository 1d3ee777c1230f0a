package import Engine
import Text

/// Histograms of a few samples each, on the same axes. A bar is a stack of *blocks*, one for each
/// sample, and the newest block stands out. A race, which runs several clusters side by side, draws
/// one histogram for each cluster, with a sample for each run that was scored.
///
/// ```
///               3
///          1   ███   2
///         ███  ███  ███
///  ▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔
///  0     200       400   ms
/// ```
package struct TallyChart {
    /// The horizontal axis.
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
    /// The least number of rows for a bar at which a block can be a whole row high.
    private static let minRowsForFullBlocks = 4
    /// The number of blocks that fill a bar with fewer rows than `minRowsForFullBlocks`.
    private static let blocksInFewRows = 8
    /// The characters `▁` to `█` draw heights in eighths of a row.
    private static let eighthsPerRow = 8

    private let axis: LinearLatencyAxis
    private let unit: String
    /// `counts[i][bar]` is the number of samples in that bar of histogram i.
    private let counts: [[Int]]

    /// Creates a histogram of each list of `samples`, `columns` wide.
    package init(samples: [[TimeSpan]], timeAxis scale: TimeAxis, columns: Int) {
        let longest = samples.joined().reduce(scale.expected, max)
        // Narrower bars give a finer axis, which can keep neighbouring steps in separate bars.
        let hasSteps = scale.step > .zero
        let minBarColumns = hasSteps ? 2 : 3
        let axis = LinearLatencyAxis(
            upTo: longest, columns: max(1, columns - Self.marginColumns),
            constantHopTime: scale.step,
            narrowestBar: minBarColumns)
        self.axis = axis
        unit = scale.unit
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
        // If the highest count of all histograms is too wide for a bar, no bar shows its count.
        let highestCount = counts.joined().reduce(1, max)
        let showsCount = "\(highestCount)".count < place.columns
        let hasRowForCount = place.rows > 1

        // Leave a column as a gap to the next bar, and room for the count.
        var bar = place.leftColumns(max(1, place.columns - 1))
        if hasRowForCount {
            bar = bar.droppingRows(1)
        } else if showsCount {
            bar.columns = 1
        }

        // Blocks shrink from their usual height if the highest count would not fit.
        let usualCapacity = bar.rows >= Self.minRowsForFullBlocks ? bar.rows : Self.blocksInFewRows
        let capacity = max(highestCount, usualCapacity)
        drawBlocks(count, capacity: capacity, on: &canvas, in: bar)
        guard let topRow = bar.rowRange.first(where: { canvas[bar.column, $0] != .blank }) else {
            return
        }

        // A cell has only one colour, so the newest block stands out only if no older block
        // reaches into the top row.
        let olderBlockCount = count - 1
        let rowsBelowTop = bar.endRow - 1 - topRow
        let blocksBelowTop = capacity * rowsBelowTop / bar.rows
        if isNewest, olderBlockCount <= blocksBelowTop {
            for column in bar.columnRange { canvas[column, topRow].style = .metric }
        }

        guard showsCount else { return }
        let label = StyledText("\(count)", isNewest ? .metric : .label)
        if hasRowForCount {
            let lineAboveBar = bar.line(topRow - bar.row - 1)
            canvas.write(label, centeredIn: lineAboveBar)
        } else {
            canvas.writeLine(label, in: place.droppingColumns(1))
        }
    }

    /// Draws a stack of `count` blocks, of which `capacity` would fill `bar`.
    private func drawBlocks(_ count: Int, capacity: Int, on canvas: inout Canvas, in bar: Rect) {
        let fullEighths = bar.rows * Self.eighthsPerRow
        // Round up. Rounding down would give several small counts the same least height.
        let eighths = (count * fullEighths + capacity - 1) / capacity
        ColumnChart(heights: [eighths], peak: fullEighths, barColumns: bar.columns)
            .draw(on: &canvas, in: bar, style: .bar)
    }
}
