import Charts
package import Engine
import Text

/// The share of the live nodes that know one value, against the time since the cluster accepted the
/// value from a client.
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
    /// The value's arrivals in the *earlier run*: the run as it was before the user rewound and
    /// changed it. Nil if there are none.
    let earlierArrivals: ValueArrivals?

    package init(arrivals: ValueArrivals, snapshot: ClusterSnapshot, comparison: ValueArrivals?) {
        self.arrivals = arrivals
        self.snapshot = snapshot
        self.earlierArrivals = comparison
    }

    /// The smallest size of a readable chart.
    package static let minSize = (columns: 24, rows: 5)

    /// The columns left of the plot, for the vertical axis and its label.
    private static let margin = 5
    /// The rows below the plot, for the horizontal axis and its labels.
    private static let axisRows = 2
    /// The room that each label of the time axis is given.
    private static let columnsPerTick = 8
    /// The share of all live nodes. Shares are in thousandths.
    private static let fullShare = 1_000

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let plot = area.droppingColumns(Self.margin).topRows(area.rows - Self.axisRows)
        let end = axisEnd
        // Entry i is the time of column i, from zero in the first column to `end` in the last.
        let times = (0..<Int64(plot.columns)).map { column in
            TimeSpan.microseconds(end.microseconds * column / Int64(max(1, plot.columns - 1)))
        }

        // The bars stop at the present. The rest of the axis is in the future.
        let pastTimes = times.filter { $0 <= age }
        ColumnChart(heights: shares(of: arrivals, at: pastTimes), peak: Self.fullShare)
            .draw(on: &canvas, in: plot, style: .bar)

        // The earlier run is a line behind the bars.
        let earlierShares = earlierArrivals.map { shares(of: $0, at: times) } ?? []
        for (column, share) in zip(plot.columnRange, earlierShares) {
            let rowsFromBottom = min(plot.rows - 1, share * plot.rows / Self.fullShare)
            let row = plot.endRow - 1 - rowsFromBottom
            if canvas[column, row] == .blank { canvas[column, row] = .comparison }
        }

        let axis = AxisScale(.linear, range: 0...end.inMilliseconds)
        let ticks = axis.ticks(atMost: max(2, plot.columns / Self.columnsPerTick)).map { tick in
            (column: Int(axis.position(of: tick) * Double(plot.columns - 1)), label: tick.grouped)
        }
        ChartAxes(plot: plot).draw(
            vertical: [(row: 0, label: "100%")], horizontal: ticks, unit: "ms", on: &canvas)
    }

    private var age: TimeSpan { snapshot.now - arrivals.acceptedAt }

    /// The end of the time axis: a tenth more than the time that the value took to spread, in the
    /// slower of the two runs.
    private var axisEnd: TimeSpan {
        let spreadTime = max(arrivals.duration ?? .zero, earlierArrivals?.duration ?? .zero)
        // While the value has not spread in either run, the axis covers the time up to the present.
        let hasSpread = spreadTime != .zero
        let longest = max(hasSpread ? spreadTime : age, .milliseconds(1))
        return .microseconds(longest.microseconds * 11 / 10)
    }

    /// Returns the share of live nodes, in thousandths, that knew the value at each of `times`.
    /// The times count from the value's acceptance, and are ascending. O(arrivals + nodes + times).
    private func shares(of arrivals: ValueArrivals, at times: [TimeSpan]) -> [Int] {
        let liveCount = max(1, snapshot.liveCount)
        // Entry i is true if node i is down or has been counted already. A node that has lost the
        // value in a crash can learn it a second time.
        var isSkipped = snapshot.nodeStates.map { $0 == .down }
        var knownCount = 0
        var rest = arrivals.arrivals[...]
        return times.map { time in
            while let arrival = rest.first, arrival.at <= arrivals.acceptedAt + time {
                rest.removeFirst()
                if !isSkipped[arrival.node.index] { knownCount += 1 }
                isSkipped[arrival.node.index] = true
            }
            return Self.fullShare * knownCount / liveCount
        }
    }
}
