import Charts
import Engine
import Platform
import Text

/// The scale of the latency axis.
package enum LatencyScale: String, CaseIterable, Hashable, Sendable {
    case linear
    case logarithmic
}

/// An axis of latencies, divided into bars of equal width.
protocol LatencyAxis {
    /// The width of a bar in cells.
    var barColumns: Int { get }
    var barCount: Int { get }
    /// The labelled latencies in whole milliseconds, ascending, far enough apart for their labels.
    var ticks: [Int] { get }
    /// The unit and the scale, as shown below the axis.
    var unit: String { get }
    /// The time of a hop; zero if it varies.
    var hop: TimeSpan { get }
    /// Returns the bar for `latency`; nil beyond the last one.
    func bar(of latency: TimeSpan) -> Int?
    /// Returns the cell for `milliseconds`; nil beyond the last bar.
    func column(at milliseconds: Int) -> Int?
}

extension LatencyAxis {
    /// Returns the middle column of the bar.
    func column(at milliseconds: Int) -> Int? {
        bar(of: .milliseconds(Int64(milliseconds))).map { $0 * barColumns + (barColumns - 1) / 2 }
    }

    /// Returns the number of latencies in each bar. The last bar includes all higher latencies.
    func bars(of latencies: LatencyHistogram) -> [Int] {
        latencies.bars(count: barCount) { bar(of: withoutJitter($0)) ?? barCount - 1 }
    }

    /// Returns the nearest whole number of hops if `latency` is close to it, so that no edge
    /// between two bars divides the deliveries of one hop.
    private func withoutJitter(_ latency: TimeSpan) -> TimeSpan {
        guard hop > .zero else { return latency }
        let nearest =
            hop * ((latency + .microseconds(hop.microseconds / 2)).microseconds / hop.microseconds)
        return max(latency - nearest, nearest - latency) * 4 <= hop ? nearest : latency
    }
}

/// A linear axis whose ticks are round numbers of milliseconds. So are its bars, or else they are
/// a whole number of hops.
///
/// The round number is the middle of its bar, so that multiples of a constant latency (whole hops)
/// do not fall on the edge between two bars.
struct LinearLatencyAxis: LatencyAxis, Hashable {
    /// The width of a bar; the middle of bar i is i times this.
    let barMilliseconds: Int
    let barColumns: Int
    let barCount: Int
    /// The distance between two ticks.
    let tickMilliseconds: Int
    let hop: TimeSpan

    /// The number of bars up to which an axis always takes all its columns.
    private static let shortAxisBars = 16

    /// Creates an axis for latencies up to `maximum` in `columns` cells, 1 or more. If all
    /// latencies are multiples of a `hop`, the bars are as wide as that allows.
    init(upTo maximum: TimeSpan, columns: Int, hop: TimeSpan = .zero, narrowestBar: Int = 2) {
        self.hop = hop
        var bar = 1
        while Double(Self.nextRoundNumber(than: bar)) <= hop.inMilliseconds {
            bar = Self.nextRoundNumber(than: bar)
        }
        let finest = bar
        while Self.bars(upTo: maximum, each: bar) > max(1, columns / narrowestBar) {
            bar = Self.nextRoundNumber(than: bar)
        }

        // Wide bars would merge the hops of a short path beside a long one, and round numbers are
        // so far apart that they can leave much of the axis empty.
        let roundBar = bar
        if hop > .zero, roundBar > finest {
            let step = finest * max(1, roundBar / finest / 10)
            let choices = stride(from: step, through: 2 * roundBar, by: step)
            bar = choices.first { Self.fills(columns, upTo: maximum, each: $0) } ?? roundBar
        }
        barMilliseconds = bar
        let neededCount = Self.bars(upTo: maximum, each: bar)
        barColumns = Self.barColumns(count: neededCount, in: columns)
        // If a bar for each hop leaves much room, the labels do not suggest hops that never come.
        let usefulCount = hop > .zero ? max(Self.shortAxisBars, neededCount * 5 / 4) : .max
        barCount = max(1, min(columns / barColumns, usefulCount))

        let labelColumns = (bar * (barCount - 1)).grouped.columns + 2
        var tick = roundBar
        while tick % roundBar != 0 || tick * barColumns / bar < labelColumns {
            tick = Self.nextRoundNumber(than: tick)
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
        let bar = (Int(latency.microseconds) / (barMilliseconds * 500) + 1) / 2
        return bar < barCount ? bar : nil
    }

    /// Returns true if bars of this many milliseconds take at least three quarters of `columns`.
    private static func fills(_ columns: Int, upTo maximum: TimeSpan, each bar: Int) -> Bool {
        let count = bars(upTo: maximum, each: bar)
        return count <= columns && 4 * count * barColumns(count: count, in: columns) >= 3 * columns
    }

    private static func barColumns(count: Int, in columns: Int) -> Int {
        let widestBar = 6
        return max(1, min(widestBar, columns / count))
    }

    private static func bars(upTo maximum: TimeSpan, each milliseconds: Int) -> Int {
        (Int(maximum.microseconds) / (milliseconds * 500) + 1) / 2 + 1
    }

    private static func nextRoundNumber(than number: Int) -> Int {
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
    /// Bar i stands for about 10^((first + i) / barsPerDecade) milliseconds.
    private let first: Int

    /// Creates an axis for latencies from `minimum` to `maximum` in `columns` cells, 1 or more.
    /// Latencies below 1 ms count as 1 ms.
    init(from minimum: TimeSpan, upTo maximum: TimeSpan, columns: Int, hop: TimeSpan = .zero) {
        self.hop = hop
        let widestBar = 6
        // One more bar at each end, so that equal latencies do not fill the picture.
        func bars(_ perDecade: Int) -> ClosedRange<Int> {
            (Self.place(of: minimum, perDecade) - 1)...(Self.place(of: maximum, perDecade) + 1)
        }
        barsPerDecade = [20, 10, 5, 3, 2].first { 2 * bars($0).count <= columns } ?? 1
        let range = bars(barsPerDecade)
        first = range.lowerBound
        barColumns = max(1, min(widestBar, columns / range.count))
        barCount = min(range.count, max(1, columns))
        let shown = max(1, minimum.inMilliseconds)...max(2, maximum.inMilliseconds * 1.05)
        let round = AxisScale(.logarithmic, range: shown).ticks(atMost: 12)
        ticks = apart(round.filter { $0 >= 1 }.map { Int($0) })
    }

    func bar(of latency: TimeSpan) -> Int? {
        let bar = max(0, Self.place(of: latency, barsPerDecade) - first)
        return bar < barCount ? bar : nil
    }

    /// Returns the number of the nearest bar; bar 0 is at one millisecond.
    private static func place(of latency: TimeSpan, _ barsPerDecade: Int) -> Int {
        Int((log10(max(1, latency.inMilliseconds)) * Double(barsPerDecade)).rounded())
    }

    /// Removes each tick whose label would touch the previous label.
    private func apart(_ ticks: [Int]) -> [Int] {
        var free = 0
        return ticks.filter { tick in
            guard let column = column(at: tick) else { return false }
            let width = tick.grouped.columns
            let start = column - (width - 1) / 2
            guard start >= free else { return false }
            free = start + width + 1
            return true
        }
    }
}
