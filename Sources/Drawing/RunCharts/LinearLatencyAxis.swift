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
///
/// This works out exactly for a hop that is a round number. Any other hop is rounded down: with
/// hops of 150 ms, bars of 100 ms still keep the hops apart, but do not centre them all.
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
    /// The span is found in three stages. The numbers are for hops of 150 ms, a `maximum` of 5,200
    /// ms and 80 columns:
    ///
    ///     hopSpan     100   the hop, rounded down to a round number; 1 without a constant hop
    ///     roundSpan   200   the least round span from `hopSpan` on at which the bars fit
    ///     span        300   the final choice, which need not be round
    ///
    /// - Parameters:
    ///   - hop: The time of a hop if that is constant, and otherwise zero.
    ///   - narrowestBar: The least number of columns that a bar should get. With a constant hop,
    ///     `spanForHops` may overrule it.
    init(upTo maximum: TimeSpan, columns: Int, hop: TimeSpan = .zero, narrowestBar: Int = 2) {
        self.hop = hop
        let hasConstantHop = hop > .zero

        // 1. Find `hopSpan` and `roundSpan`.
        let hopSpan = Self.roundedDown(hop)
        let maxBarCount = max(1, columns / narrowestBar)
        var roundSpan = hopSpan
        while Self.barCount(upTo: maximum, span: roundSpan) > maxBarCount {
            roundSpan = Self.roundNumber(after: roundSpan)
        }

        // 2. Choose the final span. Bars of `hopSpan` keep the hops apart, so they stay if they
        // fit. If they do not, `spanForHops` looks for a multiple of `hopSpan` that leaves little
        // of the width unused. Without a constant hop, `roundSpan` is final.
        var span = roundSpan
        if hasConstantHop, roundSpan > hopSpan {
            span = Self.spanForHops(of: hopSpan, near: roundSpan, upTo: maximum, columns: columns)
        }
        barMilliseconds = span

        // 3. Empty bars fill the remaining columns. With a constant hop, they extend the axis only
        // by a quarter or to `shortAxisBars`, so that its labels do not suggest hops that never
        // come.
        let neededCount = Self.barCount(upTo: maximum, span: span)
        barColumns = Self.barColumns(count: neededCount, in: columns)
        var count = columns / barColumns
        if hasConstantHop { count = min(count, max(Self.shortAxisBars, neededCount * 5 / 4)) }
        barCount = max(1, count)

        // 4. Choose the ticks: the closest that leave room for any label and two blank columns.
        // They build on `roundSpan`, because their labels must be round even if `span` is not.
        let longestLabel = (span * (barCount - 1)).grouped
        let labelColumns = longestLabel.columns + 2
        // The time that so many columns stand for, rounded up.
        let minTickMilliseconds = (labelColumns * span + barColumns - 1) / barColumns
        tickMilliseconds = Self.tickDistance(atLeast: minTickMilliseconds, roundSpan: roundSpan)
    }

    /// Returns the least round number from `minimum` on that is a multiple of `roundSpan`.
    ///
    /// If the bars have that span, each tick is then in the middle of a bar: bars of 20 ms get
    /// ticks every 100 ms rather than every 50. If step 2 of `init` has chosen another span, the
    /// ticks stay round, and can be off the middles.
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

    // MARK: Choosing the span

    /// Returns the largest round number of milliseconds that does not exceed `hop`, or else 1.
    private static func roundedDown(_ hop: TimeSpan) -> Int {
        var span = 1
        while Double(roundNumber(after: span)) <= hop.inMilliseconds {
            span = roundNumber(after: span)
        }
        return span
    }

    /// Tries some multiples of `hopSpan`, from fine to coarse, and returns the first whose bars
    /// fill at least three quarters of the columns; `roundSpan` if none does.
    ///
    /// All bars have the same whole number of columns, which may be just one. So fewer bars can
    /// fill more columns. For latencies up to 5,200 ms in 80 columns, 60 must be filled:
    ///
    ///     span   bars   columns each   filled
    ///      100     53              1       53
    ///      200     27              2       54   `roundSpan`
    ///      300     18              4       72   the result
    private static func spanForHops(
        of hopSpan: Int, near roundSpan: Int, upTo maximum: TimeSpan, columns: Int
    ) -> Int {
        // Try spans up to twice `roundSpan`. To keep them few, go in steps of about a tenth of
        // `roundSpan`, but of at least `hopSpan`.
        let hopsPerRoundSpan = roundSpan / hopSpan
        let step = hopSpan * max(1, hopsPerRoundSpan / 10)
        let spans = stride(from: step, through: 2 * roundSpan, by: step)
        return spans.first { fills(columns, upTo: maximum, span: $0) } ?? roundSpan
    }

    /// Returns true if bars of `span` milliseconds fit into `columns`, and take at least three
    /// quarters of them.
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
