import Charts
package import Engine
import Text

/// The share of the live nodes that know one value, against the time since the cluster accepted the
/// value from a client. The dashboard's value pane draws it.
///
/// ```
/// 100%┤            ▂▅████████
///     │       ▄▆███
///     │▂▃▄▆███
///      ▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔
///      0      200      400 ms
/// ```
package struct CoverageChart {
    let arrivals: ValueArrivals
    let snapshot: ClusterSnapshot
    /// The value's arrivals in the run as it was before the user changed it; nil if there are none.
    let comparison: ValueArrivals?

    package init(arrivals: ValueArrivals, snapshot: ClusterSnapshot, comparison: ValueArrivals?) {
        self.arrivals = arrivals
        self.snapshot = snapshot
        self.comparison = comparison
    }

    /// The smallest size of a readable chart.
    package static let smallest = (columns: 24, rows: 5)

    /// The columns left of the plot, for the vertical axis and its label.
    private static let margin = 5

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let plot = area.droppingColumns(Self.margin).highest(area.rows - 2)
        let end = axisEnd
        let times = (0..<Int64(plot.columns)).map { column in
            TimeSpan.microseconds(end.microseconds * column / Int64(max(1, plot.columns - 1)))
        }

        // The bars stop at the present. The rest of the axis is in the future.
        let pastTimes = times.filter { $0 <= age }
        ColumnChart(heights: shares(of: arrivals, after: pastTimes), peak: 1_000)
            .draw(on: &canvas, in: plot, style: .bar)

        // The earlier run is a line behind the bars.
        let earlier = comparison.map { shares(of: $0, after: times) } ?? []
        for (column, share) in zip(plot.columnRange, earlier) {
            let row = plot.endRow - 1 - min(plot.rows - 1, share * plot.rows / 1_000)
            if canvas[column, row] == .blank { canvas[column, row] = .comparison }
        }

        let axis = AxisScale(.linear, range: 0...end.inMilliseconds)
        let ticks = axis.ticks(atMost: max(2, plot.columns / 8)).map { tick in
            (Int(axis.position(of: tick) * Double(plot.columns - 1)), tick.grouped)
        }
        ChartAxes(plot: plot).draw(
            vertical: [(0, "100%")], horizontal: ticks, unit: "ms", on: &canvas)
    }

    /// The time since the value was accepted.
    private var age: TimeSpan { snapshot.now - arrivals.acceptedAt }

    /// The end of the time axis: a tenth more than the time that the value took to spread, in the
    /// slower of the two runs.
    private var axisEnd: TimeSpan {
        let span = max(arrivals.duration ?? .zero, comparison?.duration ?? .zero)
        // If no other node has learned the value yet, its age counts.
        let longest = max(span == .zero ? age : span, .milliseconds(1))
        return .microseconds(longest.microseconds * 11 / 10)
    }

    /// Returns the share of live nodes, in thousandths, that knew the value after each of `times`,
    /// which are ascending. O(nodes + times).
    private func shares(of arrivals: ValueArrivals, after times: [TimeSpan]) -> [Int] {
        let liveCount = max(1, snapshot.liveCount)
        // Entry i is true if node i is down or has been counted already.
        var isSkipped = snapshot.nodeStates.map { $0 == .down }
        var knownCount = 0
        var rest = arrivals.arrivals[...]
        return times.map { time in
            while let arrival = rest.first, arrival.at <= arrivals.acceptedAt + time {
                rest.removeFirst()
                if !isSkipped[arrival.node.index] { knownCount += 1 }
                isSkipped[arrival.node.index] = true
            }
            return 1_000 * knownCount / liveCount
        }
    }
}
