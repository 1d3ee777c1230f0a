import Charts
import Engine
import Platform
import Text

/// The scale of the latency axis.
package enum LatencyScale: String, CaseIterable, Hashable, Sendable {
    case linear
    case logarithmic
}

/// The horizontal axis of a histogram of latencies, divided into bars of equal width. It maps a
/// latency to its bar, and a number of milliseconds to its column, counted from the axis's start.
protocol LatencyAxis {
    /// The width of a bar in cells.
    var barColumns: Int { get }
    var barCount: Int { get }
    /// The labelled latencies in whole milliseconds, ascending, far enough apart for their labels.
    var ticks: [Int] { get }
    /// The unit and the scale, as shown below the axis.
    var unit: String { get }
    /// The time that a message takes over one link; zero if it varies.
    var hop: TimeSpan { get }
    /// Returns the bar for `latency`; nil beyond the last one.
    func bar(of latency: TimeSpan) -> Int?
    /// Returns the cell for `milliseconds`; nil beyond the last bar.
    func column(at milliseconds: Int) -> Int?
}

extension LatencyAxis {
    /// The ticks on the axis with their labels, as `ChartAxes` draws them.
    var tickLabels: [(column: Int, label: String)] {
        ticks.compactMap { tick in column(at: tick).map { ($0, tick.grouped) } }
    }

    /// Returns the middle column of the bar.
    func column(at milliseconds: Int) -> Int? {
        bar(of: .milliseconds(Int64(milliseconds))).map { $0 * barColumns + (barColumns - 1) / 2 }
    }

    /// Returns the number of latencies in each bar. The last bar includes all higher latencies.
    func bars(of latencies: LatencyHistogram) -> [Int] {
        latencies.bars(count: barCount) { bar(of: withoutJitter($0)) ?? barCount - 1 }
    }

    /// Returns the nearest multiple of `hop` if `latency` is within a quarter of a hop of it, so
    /// that no edge between two bars divides the deliveries of one hop.
    private func withoutJitter(_ latency: TimeSpan) -> TimeSpan {
        guard hop > .zero else { return latency }

        let hopCount =
            (latency + .microseconds(hop.microseconds / 2)).microseconds / hop.microseconds
        let nearest = hop * hopCount
        let distance = max(latency - nearest, nearest - latency)
        return distance * 4 <= hop ? nearest : latency
    }
}

/// A linear axis whose ticks are round numbers of milliseconds (1, 2, 5, 10 …) apart. A bar spans a
/// round number too or, if the time of a hop is constant, a multiple of a round number.
///
/// Bars are centred on the multiples of their span: with 100 ms, bar 1 is from 50 to 150 ms. So
/// multiples of a constant latency (whole hops) do not fall on the edge between two bars.
struct LinearLatencyAxis: LatencyAxis, Hashable {
    /// The time that a bar spans; the middle of bar i is i times this.
    let barMilliseconds: Int
    let barColumns: Int
    let barCount: Int
    /// The distance between two ticks.
    let tickMilliseconds: Int
    let hop: TimeSpan

    /// The number of bars that an axis has if they fit, even if the latencies need fewer.
    private static let shortAxisBars = 16

    /// Creates an axis for latencies up to `maximum` in `columns` cells, 1 or more. If all
    /// latencies are multiples of a `hop`, the bars are as wide as that allows. `narrowestBar` is
    /// the number of columns that a bar with a round span should have at least.
    init(upTo maximum: TimeSpan, columns: Int, hop: TimeSpan = .zero, narrowestBar: Int = 2) {
        self.hop = hop

        // 1. The finest span of a bar is the largest round number that does not exceed a hop.
        var finestSpan = 1
        while Double(Self.roundNumber(after: finestSpan)) <= hop.inMilliseconds {
            finestSpan = Self.roundNumber(after: finestSpan)
        }

        // 2. The span grows through the round numbers until all bars fit.
        var roundSpan = finestSpan
        while Self.barCount(upTo: maximum, span: roundSpan) > max(1, columns / narrowestBar) {
            roundSpan = Self.roundNumber(after: roundSpan)
        }

        // 3. If it had to grow, another multiple of the finest span may be better. Wide bars would
        // merge the hops of a short path beside a long path, and round numbers are so far apart
        // that they can leave much of the axis empty.
        var span = roundSpan
        if hop > .zero, roundSpan > finestSpan {
            let step = finestSpan * max(1, roundSpan / finestSpan / 10)
            let choices = stride(from: step, through: 2 * roundSpan, by: step)
            span = choices.first { Self.fills(columns, upTo: maximum, span: $0) } ?? roundSpan
        }
        barMilliseconds = span

        // 4. Empty bars fill the remaining columns. With a constant hop their number is limited, so
        // that the labels do not suggest hops that never come.
        let neededCount = Self.barCount(upTo: maximum, span: span)
        barColumns = Self.barColumns(count: neededCount, in: columns)
        let usefulCount = hop > .zero ? max(Self.shortAxisBars, neededCount * 5 / 4) : .max
        barCount = max(1, min(columns / barColumns, usefulCount))

        // 5. Ticks are a multiple of the round span apart, with room for the longest label.
        let labelColumns = (span * (barCount - 1)).grouped.columns + 2
        var tick = roundSpan
        while tick % roundSpan != 0 || tick * barColumns / span < labelColumns {
            tick = Self.roundNumber(after: tick)
        }
        tickMilliseconds = tick
    }

    var ticks: [Int] {
        Array(stride(from: 0, to: barMilliseconds * barCount, by: tickMilliseconds))
    }

    let unit = "ms"

    func column(at milliseconds: Int) -> Int? {
        let column = milliseconds * barColumns / barMilliseconds + (barColumns - 1) / 2
        return column < barCount * barColumns ? column : nil
    }

    func bar(of latency: TimeSpan) -> Int? {
        let bar = Self.nearestBar(to: latency, span: barMilliseconds)
        return bar < barCount ? bar : nil
    }

    /// Returns true if bars of `span` milliseconds fit into `columns`, and take at least three
    /// quarters of them.
    private static func fills(_ columns: Int, upTo maximum: TimeSpan, span: Int) -> Bool {
        let count = barCount(upTo: maximum, span: span)
        return count <= columns && 4 * count * barColumns(count: count, in: columns) >= 3 * columns
    }

    private static func barColumns(count: Int, in columns: Int) -> Int {
        let widestBar = 6
        return max(1, min(widestBar, columns / count))
    }

    private static func barCount(upTo maximum: TimeSpan, span: Int) -> Int {
        nearestBar(to: maximum, span: span) + 1
    }

    /// Divides `latency` by `span` milliseconds, and rounds to the nearest whole number.
    private static func nearestBar(to latency: TimeSpan, span: Int) -> Int {
        let halfSpans = Int(latency.microseconds) / (span * 500)
        return (halfSpans + 1) / 2
    }

    private static func roundNumber(after number: Int) -> Int {
        Int(Int64.roundNumbers.first { $0 > number } ?? .max)
    }
}

extension Int64 {
    /// The steps of scales: 1, 2, 5, 10, 20 and so on.
    package static let roundNumbers: [Int64] = (0..<48).reduce(into: [1, 2, 5]) { numbers, index in
        numbers.append(numbers[index] * 10)
    }
}

/// A logarithmic axis, on which single hops and a long tail both fit.
///
/// A decade has 20 bars, or fewer if there is little room. The middles of the bars are powers of
/// 10^(1/20), which are within 0.3 % of 1, 2, 5, 10 …; so multiples of a constant latency up to
/// nine lie in bars of their own, away from the edges.
struct LogarithmicLatencyAxis: LatencyAxis {
    let barColumns: Int
    let barCount: Int
    private(set) var ticks: [Int] = []
    let unit = "log ms"
    let hop: TimeSpan

    /// The number of bars for a factor of ten.
    private let barsPerDecade: Int
    /// Bar i stands for about 10^((firstStep + i) / barsPerDecade) milliseconds.
    private let firstStep: Int

    /// Creates an axis for latencies from `minimum` to `maximum` in `columns` cells, 1 or more.
    /// Latencies below 1 ms count as 1 ms.
    init(from minimum: TimeSpan, upTo maximum: TimeSpan, columns: Int, hop: TimeSpan = .zero) {
        self.hop = hop
        let widestBar = 6

        // One more bar at each end, so that equal latencies do not fill the picture.
        func bars(_ perDecade: Int) -> ClosedRange<Int> {
            (Self.step(of: minimum, perDecade) - 1)...(Self.step(of: maximum, perDecade) + 1)
        }
        // The finest division in which each bar gets two columns.
        barsPerDecade = [20, 10, 5, 3, 2].first { 2 * bars($0).count <= columns } ?? 1
        let range = bars(barsPerDecade)
        firstStep = range.lowerBound
        barColumns = max(1, min(widestBar, columns / range.count))
        barCount = min(range.count, max(1, columns))

        let shown = max(1, minimum.inMilliseconds)...max(2, maximum.inMilliseconds * 1.05)
        let round = AxisScale(.logarithmic, range: shown).ticks(atMost: 12)
        ticks = withoutCrowding(round.filter { $0 >= 1 }.map { Int($0) })
    }

    func bar(of latency: TimeSpan) -> Int? {
        let bar = max(0, Self.step(of: latency, barsPerDecade) - firstStep)
        return bar < barCount ? bar : nil
    }

    /// Returns the n for which 10^(n / barsPerDecade) milliseconds is nearest to `latency`.
    private static func step(of latency: TimeSpan, _ barsPerDecade: Int) -> Int {
        Int((log10(max(1, latency.inMilliseconds)) * Double(barsPerDecade)).rounded())
    }

    /// Removes each tick whose label would touch the previous label.
    private func withoutCrowding(_ ticks: [Int]) -> [Int] {
        var firstFreeColumn = 0
        return ticks.filter { tick in
            guard let column = column(at: tick) else { return false }
            let width = tick.grouped.columns
            let start = column - (width - 1) / 2
            guard start >= firstFreeColumn else { return false }
            firstFreeColumn = start + width + 1
            return true
        }
    }
}
