import Charts
import Engine
import Text

/// The rows of a wide tree whose hops take unequal times. Each is a histogram of its nodes' arrival
/// times, since a node of the second hop may get the value after one of the fifth.
///
/// ```
///  hop   ms new 0       200     400
///    1 ≤437  12    ▁▁▁▁▁▁         ▁
///    2 ≤529  66       ▁▁▂▂▃▂▂▁▁▁    ▁
///    3 ≤559 236            ▁▂▃▅▇█▆▃▂▁
/// ```
extension SpreadPicture {
    /// The horizontal axis, from the acceptance of the value to its last arrival.
    private struct TimeAxis {
        let columns: Int
        let end: TimeSpan

        func column(of time: TimeSpan) -> Int {
            min(columns - 1, Int(time.microseconds * Int64(columns) / max(1, end.microseconds)))
        }
    }

    /// Draws the histograms, the times above them, and the name of the selected node.
    func drawTimes(in geometry: Geometry, on canvas: inout Canvas) {
        guard geometry.body.columns > 1 else { return }
        let axis = TimeAxis(columns: geometry.body.columns - 1, end: geometry.scale.longestTime)
        drawHistograms(along: axis, in: geometry, on: &canvas)
        drawTicks(of: axis, in: geometry.body, on: &canvas)
        drawSelectedName(along: axis, in: geometry, on: &canvas)
    }

    private func drawHistograms(
        along axis: TimeAxis, in geometry: Geometry, on canvas: inout Canvas
    ) {
        /// Returns the number of the row's nodes that arrive in each column.
        func heights(of row: HopScale.Row, in tree: SpreadTree) -> [Int] {
            var heights = [Int](repeating: 0, count: axis.columns)
            for node in row.hops.lazy.flatMap(\.nodes) {
                guard let arrival = tree.arrival(at: node) else { continue }
                heights[axis.column(of: arrival.at - arrivals.acceptedAt)] += 1
            }
            return heights
        }

        // The peak is that of the final tree, so that the scale stays while the value spreads.
        let scale = geometry.scale
        let peak = scale.rows(of: plan).flatMap { heights(of: $0, in: plan) }.max() ?? 1

        // Each histogram stands on the line of its row, and reaches up to the row before it.
        var top = 1
        for row in scale.rows(of: tree) {
            let bottom = scale.line(ofHop: row.hops.startIndex) + 1
            // A free line separates high rows.
            if bottom - top > 3 { top += 1 }
            let area = geometry.body.droppingRows(top).highest(bottom - top)
            ColumnChart(heights: heights(of: row, in: tree), peak: peak)
                .draw(on: &canvas, in: area, style: .bar)
            top = bottom
        }
    }

    /// Writes round times, in milliseconds, into the first line.
    private func drawTicks(of axis: TimeAxis, in body: Rect, on canvas: inout Canvas) {
        let milliseconds = AxisScale(.linear, range: 0...max(0.001, axis.end.inMilliseconds))
        for tick in milliseconds.ticks(atMost: max(2, axis.columns / 8)) {
            let label = tick.grouped
            let start = axis.column(of: .microseconds(Int64(tick * 1_000)))
            guard start + label.columns <= axis.columns else { continue }
            canvas.write(label, column: body.column + start, row: 0, style: .faint)
        }
    }

    /// Writes the name of the selected node in its row, at the time of its arrival.
    private func drawSelectedName(
        along axis: TimeAxis, in geometry: Geometry, on canvas: inout Canvas
    ) {
        guard let node = map.selectedNode, let hop = tree.hop(of: node), hop > 0,
            let arrival = tree.arrival(at: node)
        else { return }

        let name = StyledText(map.snapshot.names[node], .selected)
        let arrivalColumn = axis.column(of: arrival.at - arrivals.acceptedAt)
        let start = max(0, min(arrivalColumn, axis.columns - name.columns))
        let line = geometry.body.line(geometry.scale.line(ofHop: hop))
        canvas.writeLine(name, in: line.droppingColumns(start))
    }
}
