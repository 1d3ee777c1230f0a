import Charts
import Engine
import Text

/// Histograms that show when a value reached the nodes, for a picture without room for single
/// nodes. They are used if nodes have a bandwidth limit or take time to check a value. A node two
/// hops from the value's origin may then get it after a node five hops away.
///
/// There is a histogram for each `HopRow`: the nodes at one distance from the origin, or at a few.
/// Its labels give that distance (`hop`), the time of the last arrival (`ms`), and the number of
/// nodes (`new`):
///
/// ```
///  hop   ms new 0       200     400
///    1 ≤437  12    ▁▁▁▁▁▁         ▁
///    2 ≤529  66       ▁▁▂▂▃▂▂▁▁▁    ▁
///    3 ≤559 236            ▁▂▃▅▇█▆▃▂▁
/// ```
///
/// `treeSoFar` has the arrivals until now, and `finalTree` adds the predicted ones.
extension SpreadPicture {
    /// The greatest height, in lines, at which a histogram may touch the one above it.
    private static let maxLinesWithoutGap = 3
    /// The columns that the axis allows for each of its labels.
    private static let columnsPerTick = 8

    /// The horizontal axis, from the moment at which the origin accepted the value to its last
    /// arrival.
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
        /// Returns the number of the nodes of `hopRow` that arrive in each column.
        func heights(of hopRow: HopScale.HopRow, in tree: SpreadTree) -> [Int] {
            var heights = [Int](repeating: 0, count: axis.columns)
            for node in hopRow.hops.lazy.flatMap(\.nodes) {
                guard let arrival = tree.arrival(at: node) else { continue }
                heights[axis.column(of: arrival.at - arrivals.acceptedAt)] += 1
            }
            return heights
        }

        // The peak is that of the final tree, so that the scale stays while the value spreads as
        // predicted.
        let scale = geometry.scale
        let peak = scale.rows(of: finalTree).flatMap { heights(of: $0, in: finalTree) }.max() ?? 1

        // Each histogram rises from the line of its labels into the free lines above. Line 0 is
        // kept for the times.
        var firstFreeLine = 1
        for hopRow in scale.rows(of: treeSoFar) {
            let labelLine = scale.line(ofHop: hopRow.firstHop)
            let availableLines = labelLine + 1 - firstFreeLine
            let gap = availableLines > Self.maxLinesWithoutGap ? 1 : 0
            let area = geometry.body.droppingRows(firstFreeLine + gap).topRows(availableLines - gap)
            ColumnChart(heights: heights(of: hopRow, in: treeSoFar), peak: peak)
                .draw(on: &canvas, in: area, style: .bar)
            firstFreeLine = labelLine + 1
        }
    }

    /// Writes round times, in milliseconds, into the first line.
    private func drawTicks(of axis: TimeAxis, in body: Rect, on canvas: inout Canvas) {
        // The range covers at least a microsecond, even if all arrivals are at time 0.
        let milliseconds = AxisScale(.linear, range: 0...max(0.001, axis.end.inMilliseconds))
        let maxTickCount = max(2, axis.columns / Self.columnsPerTick)
        for tick in milliseconds.ticks(atMost: maxTickCount) {
            let label = tick.grouped
            let start = axis.column(of: .microseconds(Int64(tick * 1_000)))
            guard start + label.displayWidth <= axis.columns else { continue }
            canvas.write(label, column: body.column + start, row: 0, style: .faint)
        }
    }

    /// Writes the name of the selected node on its histogram, at the time of its arrival. The
    /// origin, hop 0, is not named.
    private func drawSelectedName(
        along axis: TimeAxis, in geometry: Geometry, on canvas: inout Canvas
    ) {
        guard let node = map.selectedNode, let hop = treeSoFar.hop(of: node), hop > 0,
            let arrival = treeSoFar.arrival(at: node)
        else { return }

        let name = StyledText(map.snapshot.names[node], .selected)
        let arrivalColumn = axis.column(of: arrival.at - arrivals.acceptedAt)
        // Move the name to the left if it would run past the end of the axis.
        let start = max(0, min(arrivalColumn, axis.columns - name.columns))
        let line = geometry.body.line(geometry.scale.line(ofHop: hop))
        canvas.writeLine(name, in: line.droppingColumns(start))
    }
}
