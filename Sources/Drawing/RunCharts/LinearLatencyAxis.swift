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
    let unit = "ms"

    /// The number of bars to which a short axis with a constant hop is extended, if they fit.
    private static let shortAxisBars = 16
    private static let maxBarColumns = 6

    /// Creates an axis for latencies up to `maximum` in `columns` cells, 1 or more.
    ///
    /// - Parameters:
    ///   - hop: The time of a hop if that is constant, and otherwise zero.
    ///   - narrowestBar: The least number of columns that a bar should get. With a constant hop,
    ///     bars may be narrower if they then fill the axis.
    init(
        upTo maximum: TimeSpan, columns: Int, constantHopTime hop: TimeSpan = .zero,
        narrowestBar: Int = 2
    ) {
        self.hop = hop
        let hasConstantHop = hop > .zero

        // 1. Start with about one bar per hop, or per millisecond, and go through the round numbers
        // until the bars fit.
        let finestSpan = hasConstantHop ? Self.roundedDown(hop) : 1
        let maxBarCount = max(1, columns / narrowestBar)
        var roundSpan = finestSpan
        while Self.barCount(upTo: maximum, span: roundSpan) > maxBarCount {
            roundSpan = Self.roundNumber(after: roundSpan)
        }

        // 2. If there is no room for a bar per hop, prefer a span whose bars fill the axis, even if
        // it is not round.
        var span = roundSpan
        if hasConstantHop, roundSpan > finestSpan {
            let candidates = Self.multiples(of: finestSpan, through: 2 * roundSpan)
            span = candidates.first { Self.fills(columns, upTo: maximum, span: $0) } ?? roundSpan
        }
        barMilliseconds = span

        // 3. Empty bars take the remaining columns. With a constant hop, they extend the axis only
        // by a quarter or to `shortAxisBars`, so that its labels do not suggest hops that never
        // come.
        let neededCount = Self.barCount(upTo: maximum, span: span)
        barColumns = Self.barColumns(count: neededCount, in: columns)
        var count = columns / barColumns
        if hasConstantHop { count = min(count, max(Self.shortAxisBars, neededCount * 5 / 4)) }
        barCount = max(1, count)

        // 4. Choose the closest round ticks that leave room for any label and two blank columns.
        let longestLabel = (span * (barCount - 1)).grouped
        let labelColumns = longestLabel.columns + 2
        // The time that so many columns stand for, rounded up.
        let minTickMilliseconds = (labelColumns * span + barColumns - 1) / barColumns
        tickMilliseconds = Self.tickDistance(atLeast: minTickMilliseconds, roundSpan: roundSpan)
    }

    /// Returns the least round number from `minimum` on that is a multiple of `roundSpan`. Bars of
    /// that span then have the ticks in their middles: bars of 20 ms get ticks every 100 ms rather
    /// than every 50.
    private static func tickDistance(atLeast minimum: Int, roundSpan: Int) -> Int {
        var tick = roundSpan
        while tick < minimum || !tick.isMultiple(of: roundSpan) {
            tick = roundNumber(after: tick)
        }
        return tick
    }

    var ticks: [Int] {
        Array(stride(from: 0, to: barMilliseconds * barCount, by: tickMilliseconds))
    }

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

    // MARK: Choosing the span

    /// Returns the largest round number of milliseconds that does not exceed `hop`, or else 1.
    private static func roundedDown(_ hop: TimeSpan) -> Int {
        var span = 1
        while Double(roundNumber(after: span)) <= hop.inMilliseconds {
            span = roundNumber(after: span)
        }
        return span
    }

    /// Returns ascending multiples of `span` up to `limit`, in even steps. If there are many, the
    /// steps are about a twentieth of `limit`.
    private static func multiples(of span: Int, through limit: Int) -> StrideThrough<Int> {
        let step = span * max(1, limit / span / 20)
        return stride(from: step, through: limit, by: step)
    }

    /// Returns true if bars of `span` milliseconds fit into `columns`, and take at least three
    /// quarters of them. Each bar has the same whole number of columns, so in 80 columns, 27 bars
    /// take only 27 × 2 = 54, but 18 bars take 18 × 4 = 72.
    private static func fills(_ columns: Int, upTo maximum: TimeSpan, span: Int) -> Bool {
        let count = barCount(upTo: maximum, span: span)
        guard count <= columns else { return false }
        let usedColumns = count * barColumns(count: count, in: columns)
        return 4 * usedColumns >= 3 * columns
    }

    /// Returns the width of each of `count` bars that share `columns`.
    private static func barColumns(count: Int, in columns: Int) -> Int {
        max(1, min(maxBarColumns, columns / count))
    }

    /// Returns the number of bars that latencies from zero to `maximum` need.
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
