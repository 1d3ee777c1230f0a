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
    /// The time of one hop; zero if it varies.
    let hop: TimeSpan
    let unit = "ms"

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

        // 1. The span. Ideally, there is a bar for each hop, or else for each millisecond.
        let idealSpan = hasConstantHop ? Self.roundedDown(hop) : 1
        let roundSpan = Self.roundSpanThatFits(
            maxBarCount: max(1, columns / narrowestBar), upTo: maximum, from: idealSpan)
        let hopsShareBars = hasConstantHop && roundSpan > idealSpan
        if hopsShareBars {
            barMilliseconds = Self.spanThatFillsAxis(
                columns: columns, upTo: maximum, multipleOf: idealSpan, near: roundSpan)
        } else {
            barMilliseconds = roundSpan
        }

        // 2. The bars. Empty ones take the columns that the latencies do not need.
        let neededCount = Self.barCount(upTo: maximum, span: barMilliseconds)
        barColumns = Self.barColumns(count: neededCount, in: columns)
        let fittingCount = max(1, columns / barColumns)
        barCount =
            hasConstantHop ? min(fittingCount, Self.maxHopBars(needed: neededCount)) : fittingCount

        // 3. The ticks, with room for any label and two blank columns. As multiples of the
        // round span, they lie in the middles of its bars. If step 1 chose another span, they stay
        // round, and may be off-centre.
        let longestLabel = (barMilliseconds * (barCount - 1)).grouped
        let minTickColumns = longestLabel.columns + 2
        let minTickMilliseconds = (minTickColumns * barMilliseconds + barColumns - 1) / barColumns
        tickMilliseconds = Self.roundNumber(atLeast: minTickMilliseconds, multipleOf: roundSpan)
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

    /// Returns the least round span, from `idealSpan` on, that needs at most `maxBarCount` bars.
    private static func roundSpanThatFits(
        maxBarCount: Int, upTo maximum: TimeSpan, from idealSpan: Int
    ) -> Int {
        var span = idealSpan
        while barCount(upTo: maximum, span: span) > maxBarCount { span = roundNumber(after: span) }
        return span
    }

    /// Searches the multiples of `idealSpan`, smallest first, for a span whose bars fill the axis.
    /// It need not be round, and its bars may be just one column wide. Returns `roundSpan` if the
    /// search finds none.
    private static func spanThatFillsAxis(
        columns: Int, upTo maximum: TimeSpan, multipleOf idealSpan: Int, near roundSpan: Int
    ) -> Int {
        // At worst, the axis becomes half as fine as with the round span.
        let coarsestSpan = 2 * roundSpan

        // There can be thousands of multiples, so a long search tries only every n-th.
        let multipleCount = coarsestSpan / idealSpan
        let sufficientTryCount = 20
        let step = idealSpan * max(1, multipleCount / sufficientTryCount)

        let candidates = stride(from: step, through: coarsestSpan, by: step)
        return candidates.first { fills(columns, upTo: maximum, span: $0) } ?? roundSpan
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

    // MARK: Bars

    /// Returns the most bars, empty ones included, that an axis with a constant hop may have. More
    /// would suggest hops that never come.
    private static func maxHopBars(needed neededCount: Int) -> Int {
        let alwaysAllowed = 16
        let aQuarterMore = neededCount * 5 / 4
        return max(alwaysAllowed, aQuarterMore)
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

    // MARK: Round numbers

    /// Returns the largest round number of milliseconds that does not exceed `hop`, or else 1.
    private static func roundedDown(_ hop: TimeSpan) -> Int {
        var span = 1
        while Double(roundNumber(after: span)) <= hop.inMilliseconds {
            span = roundNumber(after: span)
        }
        return span
    }

    /// Returns the least round number from `minimum` on that is a multiple of `roundSpan`. From 30
    /// on, the first round multiple of 20 is 100.
    private static func roundNumber(atLeast minimum: Int, multipleOf roundSpan: Int) -> Int {
        var number = roundSpan
        while number < minimum || !number.isMultiple(of: roundSpan) {
            number = roundNumber(after: number)
        }
        return number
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
