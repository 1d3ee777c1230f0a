import Engine
import Text

package enum LatencyScale: String, CaseIterable, Hashable, Sendable {
    case linear
    case logarithmic
}

/// The horizontal axis of a histogram of latencies, divided into bars of equal width. It maps a
/// latency to its bar, and a number of milliseconds to its column, counted from the axis's start.
///
/// If each hop takes the same time, the latencies gather around the multiples of that time, and the
/// axis keeps each such group in one bar.
protocol LatencyAxis {
    /// The width of a bar in cells.
    var barColumns: Int { get }
    var barCount: Int { get }
    /// The labelled latencies in whole milliseconds, ascending, far enough apart for their labels.
    var ticks: [Int] { get }
    /// The unit and the scale, as shown below the axis.
    var unit: String { get }
    /// The time of one hop; zero if it varies.
    var hop: TimeSpan { get }
    /// Returns the bar for `latency`; nil beyond the last one.
    func bar(of latency: TimeSpan) -> Int?
    /// Returns the column for `milliseconds`; nil beyond the last bar.
    func column(at milliseconds: Int) -> Int?
}

extension LatencyAxis {
    /// The ticks on the axis with their labels, as `ChartAxes` draws them.
    var tickLabels: [(column: Int, label: String)] {
        ticks.compactMap { tick in column(at: tick).map { ($0, tick.grouped) } }
    }

    /// Returns the middle column of the bar into which `milliseconds` falls.
    func column(at milliseconds: Int) -> Int? {
        bar(of: .milliseconds(Int64(milliseconds))).map { $0 * barColumns + (barColumns - 1) / 2 }
    }

    /// Returns the number of latencies in each bar. The last bar includes all higher latencies.
    func countsPerBar(of latencies: LatencyHistogram) -> [Int] {
        latencies.bars(count: barCount) { bar(of: withoutJitter($0)) ?? barCount - 1 }
    }

    /// Returns the nearest multiple of `hop` if `latency` is within a quarter of a hop of it, and
    /// otherwise `latency`. Deliveries after the same number of hops can differ a little in time.
    /// If an edge between two bars fell among them, one group would appear as two bars.
    private func withoutJitter(_ latency: TimeSpan) -> TimeSpan {
        guard hop > .zero else { return latency }

        let halfHop = TimeSpan.microseconds(hop.microseconds / 2)
        let roundedHopCount = (latency + halfHop).microseconds / hop.microseconds
        let nearest = hop * roundedHopCount
        let distance = max(latency - nearest, nearest - latency)
        return distance * 4 <= hop ? nearest : latency
    }
}
