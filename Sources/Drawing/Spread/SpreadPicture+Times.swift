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
    func drawTimes(in geometry: Geometry, on canvas: inout Canvas) {
        let (scale, body) = (geometry.scale, geometry.body)
        guard body.columns > 1 else { return }
        let (width, end) = (body.columns - 1, max(1, scale.longestTime.microseconds))
        let column = { (time: TimeSpan) in
            min(width - 1, Int(time.microseconds * Int64(width) / end))
        }
        func heights(of row: HopScale.Row, in tree: SpreadTree) -> [Int] {
            var heights = [Int](repeating: 0, count: width)
            for node in row.hops.lazy.flatMap(\.nodes) {
                guard let arrival = tree.arrival(at: node) else { continue }
                heights[column(arrival.at - arrivals.acceptedAt)] += 1
            }
            return heights
        }
        let peak = scale.rows(of: plan).flatMap { heights(of: $0, in: plan) }.max() ?? 1
        var top = 1
        for row in scale.rows(of: tree) {
            let bottom = scale.line(ofHop: row.hops.startIndex) + 1
            // A free line separates high rows.
            if bottom - top > 3 { top += 1 }
            ColumnChart(heights: heights(of: row, in: tree), peak: peak)
                .draw(on: &canvas, in: body.droppingRows(top).highest(bottom - top), style: .bar)
            top = bottom
        }
        let axis = AxisScale(.linear, range: 0...max(0.001, scale.longestTime.inMilliseconds))
        for tick in axis.ticks(atMost: max(2, width / 8)) {
            let (label, start) = (tick.grouped, column(.microseconds(Int64(tick * 1_000))))
            guard start + label.columns <= width else { continue }
            canvas.write(label, column: body.column + start, row: 0, style: .faint)
        }
        guard let node = map.selectedNode, let hop = tree.hop(of: node), hop > 0,
            let arrival = tree.arrival(at: node)
        else { return }
        let name = StyledText(map.snapshot.names[node], .selected)
        let start = max(0, min(column(arrival.at - arrivals.acceptedAt), width - name.columns))
        canvas.writeLine(name, in: body.line(scale.line(ofHop: hop)).droppingColumns(start))
    }
}
