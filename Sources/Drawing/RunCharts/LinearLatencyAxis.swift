import Engine
import Text

/// A linear axis for a histogram of latencies. Its ticks are a *round number* of milliseconds
/// apart: 1, 2, 5, 10, 20 and so on.
///
/// The *span* of a bar is the time that it covers. Bars are centred on the multiples of their span.
/// So if a hop, the way of a message over one link, takes as long as a span, the deliveries lie in
/// the middles of the bars, and not on their edges:
///
/// ```
///  │ bar 0 │ bar 1 │ bar 2 │
///      0      100     200     ms
/// ```
struct LinearLatencyAxis: LatencyAxis, Hashable {
    /// The span of a bar; the middle of bar i is i times this.
    let barMilliseconds: Int
    let barColumns: Int
    let barCount: Int
    /// The distance between two ticks.
    let tickMilliseconds: Int
    let hop: TimeSpan

    /// The number of bars to which a short axis with a constant hop is extended, if they fit.
    private static let shortAxisBars = 16
    private static let maxBarColumns = 6

    /// Creates an axis for latencies up to `maximum` in `columns` cells, 1 or more.
    ///
    /// `hop` is the time of a hop if that is constant, and otherwise zero. `narrowestBar` is the
    /// least number of columns for a bar in step 2 below; step 3 may choose narrower bars.
    init(upTo maximum: TimeSpan, columns: Int, hop: TimeSpan = .zero, narrowestBar: Int = 2) {
        self.hop = hop
        let hasConstantHop = hop > .zero

        // 1. The finest span is the largest round number that does not exceed a hop, or else 1 ms.
        var finestSpan = 1
        while Double(Self.roundNumber(after: finestSpan)) <= hop.inMilliseconds {
            finestSpan = Self.roundNumber(after: finestSpan)
        }

        // 2. The span grows through the round numbers until all bars fit.
        let maxBarCount = max(1, columns / narrowestBar)
        var roundSpan = finestSpan
        while Self.barCount(upTo: maximum, span: roundSpan) > maxBarCount {
            roundSpan = Self.roundNumber(after: roundSpan)
        }

        // 3. Round numbers are far apart, so a span that had to grow may merge more hops than
        // necessary, and leave much of the axis empty. With a constant hop, other multiples of the
        // finest span are tried, about a tenth of the round span apart. The smallest one whose bars
        // fill the axis is taken.
        var span = roundSpan
        if hasConstantHop, roundSpan > finestSpan {
            let step = finestSpan * max(1, roundSpan / finestSpan / 10)
            let choices = stride(from: step, through: 2 * roundSpan, by: step)
            span = choices.first { Self.fills(columns, upTo: maximum, span: $0) } ?? roundSpan
        }
        barMilliseconds = span

        // 4. Empty bars fill the remaining columns. With a constant hop, they extend the axis only
        // by a quarter or to `shortAxisBars`, so that its labels do not suggest hops that never
        // come.
        let neededCount = Self.barCount(upTo: maximum, span: span)
        barColumns = Self.barColumns(count: neededCount, in: columns)
        var count = columns / barColumns
        if hasConstantHop { count = min(count, max(Self.shortAxisBars, neededCount * 5 / 4)) }
        barCount = max(1, count)

        // 5. The distance between ticks is the smallest round number that is a multiple of the
        // round span, and has room for the longest label and two blank columns.
        let longestLabel = (span * (barCount - 1)).grouped
        let labelColumns = longestLabel.columns + 2
        var tick = roundSpan
        while !tick.isMultiple(of: roundSpan) || tick * barColumns / span < labelColumns {
            tick = Self.roundNumber(after: tick)
        }
        tickMilliseconds = tick
    }

    var ticks: [Int] {
        Array(stride(from: 0, to: barMilliseconds * barCount, by: tickMilliseconds))
    }

    let unit = "ms"

    func column(at milliseconds: Int) -> Int? {
        // Zero is in the middle of the first bar.
        let columnOfZero = (barColumns - 1) / 2
        let column = columnOfZero + milliseconds * barColumns / barMilliseconds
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
        guard count <= columns else { return false }
        let usedColumns = count * barColumns(count: count, in: columns)
        return 4 * usedColumns >= 3 * columns
    }

    private static func barColumns(count: Int, in columns: Int) -> Int {
        max(1, min(maxBarColumns, columns / count))
    }

    private static func barCount(upTo maximum: TimeSpan, span: Int) -> Int {
        nearestBar(to: maximum, span: span) + 1
    }

    /// Divides `latency` by `span` milliseconds, and rounds to the nearest whole number.
    private static func nearestBar(to latency: TimeSpan, span: Int) -> Int {
        let halfSpanMicroseconds = span * 500
        let halfSpans = Int(latency.microseconds) / halfSpanMicroseconds
        return (halfSpans + 1) / 2
    }

    private static func roundNumber(after number: Int) -> Int {
        Int(Int64.roundNumbers.first { $0 > number } ?? .max)
    }
}

extension Int64 {
    /// The steps of scales: 1, 2, 5, 10, 20 and so on up to 5 × 10^16. Each of the 48 numbers
    /// after the first three is ten times the number three places before it.
    package static let roundNumbers: [Int64] = (0..<48).reduce(into: [1, 2, 5]) { numbers, index in
        numbers.append(numbers[index] * 10)
    }
}
