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
    /// `hop` is the time of a hop if that is constant, and otherwise zero. A bar gets at least
    /// `narrowestBar` columns if the axis is that wide, unless narrower bars keep hops apart.
    init(upTo maximum: TimeSpan, columns: Int, hop: TimeSpan = .zero, narrowestBar: Int = 2) {
        self.hop = hop
        let hasConstantHop = hop > .zero

        // 1. The span is the least round number, from the finest span on, with which all bars fit.
        let finestSpan = Self.finestSpan(for: hop)
        let maxBarCount = max(1, columns / narrowestBar)
        var roundSpan = finestSpan
        while Self.barCount(upTo: maximum, span: roundSpan) > maxBarCount {
            roundSpan = Self.roundNumber(after: roundSpan)
        }

        // 2. Round numbers are far apart, so a span that had to grow may merge more hops than
        // necessary, and leave much of the axis empty. Another span may then do better.
        var span = roundSpan
        if hasConstantHop, roundSpan > finestSpan {
            let choices = Self.multiples(of: finestSpan, around: roundSpan)
            span = choices.first { Self.fills(columns, upTo: maximum, span: $0) } ?? roundSpan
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

        // 4. The ticks must be at round numbers even if `span` is not one, so their distance is a
        // round multiple of `roundSpan`: the least with room for any label and two blank columns.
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

    // MARK: Choosing the span

    /// Returns the largest round number of milliseconds that does not exceed `hop`, or else 1.
    private static func finestSpan(for hop: TimeSpan) -> Int {
        var span = 1
        while Double(roundNumber(after: span)) <= hop.inMilliseconds {
            span = roundNumber(after: span)
        }
        return span
    }

    /// Returns multiples of `finestSpan` up to twice `roundSpan`, about a tenth of `roundSpan`
    /// apart where possible. For 10 and 200, they are 20, 40, 60 and so on up to 400.
    private static func multiples(of finestSpan: Int, around roundSpan: Int) -> StrideThrough<Int> {
        let step = finestSpan * max(1, roundSpan / finestSpan / 10)
        return stride(from: step, through: 2 * roundSpan, by: step)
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
