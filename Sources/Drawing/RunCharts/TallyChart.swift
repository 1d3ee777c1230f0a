package import Engine
import Text

/// Histograms of a few samples each, on the same axes. Every sample adds one block to its bar, and
/// the newest block stands out. A race, which runs several clusters side by side, draws one
/// histogram for each cluster, with a sample for each run that was scored.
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
    package struct Scale {
        /// The time that the axis covers from the start, so that early bars stay in place.
        let expected: TimeSpan
        /// The time of which all samples are multiples; zero if there is none.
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

    private let axis: LinearLatencyAxis
    private let unit: String
    /// Entry i holds the bars of histogram i.
    private let counts: [[Int]]

    /// Creates a histogram of each list of `samples`, `columns` wide.
    package init(samples: [[TimeSpan]], scale: Scale, columns: Int) {
        let axis = LinearLatencyAxis(
            upTo: samples.joined().reduce(scale.expected, max), columns: max(1, columns - 2),
            hop: scale.step, narrowestBar: scale.step > .zero ? 2 : 3)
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
        canvas.fill(area.lowest(1), with: .blank)
        ChartAxes.drawLabels(axis.tickLabels, ending: .label(unit), on: &canvas, in: area.lowest(1))

        var plot = area.highest(area.rows - 1)
        if plot.rows >= 5 {
            canvas.fill(plot.lowest(1), with: Cell(glyph: "▔", style: .frame))
            plot.rows -= 1
        }

        let newestBar = newest.flatMap(axis.bar(of:))
        for (bar, count) in counts[index].enumerated() where count > 0 {
            let place = plot.droppingColumns(bar * axis.barColumns).leftmost(axis.barColumns)
            drawBar(count, isNewest: bar == newestBar, on: &canvas, in: place)
        }
    }

    /// Draws a bar with its count above it or, in a single row, beside it.
    private func drawBar(_ count: Int, isNewest: Bool, on canvas: inout Canvas, in place: Rect) {
        let highest = counts.joined().reduce(1, max)
        // Either all bars show their counts, or none does.
        let hasCounts = "\(highest)".count < place.columns
        let label = StyledText("\(count)", isNewest ? .metric : .label)

        // The bar leaves a column as a gap to the next bar, and room for its count.
        var bar = place.leftmost(max(1, place.columns - 1))
        if place.rows > 1 {
            bar = bar.droppingRows(1)
        } else if hasCounts {
            bar.columns = 1
        }

        // `peak` is the count that fills the bar's area. A block is one row high or, with fewer
        // than four rows, an eighth of the area. It shrinks if the highest bar would not fit.
        let peak = max(highest, bar.rows < 4 ? 8 : bar.rows)
        // Rounding down would give several small counts the same least height.
        let eighths = (count * bar.rows * 8 + peak - 1) / peak
        ColumnChart(heights: [eighths], peak: bar.rows * 8, barColumns: bar.columns)
            .draw(on: &canvas, in: bar, style: .bar)
        guard let topRow = bar.rowRange.first(where: { canvas[bar.column, $0] != .blank }) else {
            return
        }

        // A cell has one colour, so a block cannot stand out in a cell that it shares.
        let rowsBelowTop = bar.endRow - 1 - topRow
        let areOlderBlocksBelowTop = (count - 1) * bar.rows <= rowsBelowTop * peak
        if isNewest, areOlderBlocksBelowTop {
            for column in bar.columnRange { canvas[column, topRow].style = .metric }
        }

        guard hasCounts else { return }
        if place.rows > 1 {
            canvas.write(label, centeredIn: bar.line(topRow - bar.row - 1))
        } else {
            canvas.writeLine(label, in: place.droppingColumns(1))
        }
    }
}
