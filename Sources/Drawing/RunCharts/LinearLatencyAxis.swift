import Engine
import Text

/// A linear axis for a histogram of latencies. Its ticks are a *round number* of milliseconds
/// apart: 1, 2, 5, 10, 20 and so on.
///
/// The *span* of a bar is the time that it covers. Bars are centred on the multiples of their span.
/// If every hop takes 100 ms, and the span is 100 ms too, the deliveries lie in the middles of the
/// bars, and not on their edges:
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

        let span = SpanChooser(maximum: maximum, columns: columns, narrowestBar: narrowestBar)
            .choose(hop: hop)
        barMilliseconds = span.milliseconds

        // Empty bars take the columns that the latencies do not need.
        let neededCount = Self.barCount(upTo: maximum, span: barMilliseconds)
        barColumns = Self.barColumns(count: neededCount, in: columns)
        let fittingCount = max(1, columns / barColumns)
        let hasConstantHop = hop > .zero
        barCount =
            hasConstantHop ? min(fittingCount, Self.maxHopBars(needed: neededCount)) : fittingCount

        // The ticks are far enough apart for the longest label and two blank columns.
        let longestLabel = (barMilliseconds * (barCount - 1)).grouped
        let minTickColumns = longestLabel.displayWidth + 2
        let minTickMilliseconds = (minTickColumns * barMilliseconds).dividedRoundingUp(
            by: barColumns)
        tickMilliseconds = Self.roundNumber(atLeast: minTickMilliseconds, multipleOf: span.tickUnit)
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

    // MARK: Bars

    /// Returns the most bars, empty ones included, that an axis with a constant hop may have. More
    /// would suggest hops that never come.
    private static func maxHopBars(needed neededCount: Int) -> Int {
        let alwaysAllowed = 16
        let aQuarterMore = neededCount * 5 / 4
        return max(alwaysAllowed, aQuarterMore)
    }

    private static func barColumns(count: Int, in columns: Int) -> Int {
        max(1, min(maxBarColumns, columns / count))
    }

    /// Returns the number of bars that latencies from zero to `maximum` need.
    private static func barCount(upTo maximum: TimeSpan, span: Int) -> Int {
        nearestBar(to: maximum, span: span) + 1
    }

    /// Divides `latency` by `span` milliseconds, and rounds to the nearest whole number.
    private static func nearestBar(to latency: TimeSpan, span: Int) -> Int {
        // Bar 0 ends after one half span, bar 1 after three, and so on.
        let halfSpanMicroseconds = span * 500
        let halfSpans = Int(latency.microseconds) / halfSpanMicroseconds
        return (halfSpans + 1) / 2
    }

    // MARK: Round numbers

    /// Returns the least round number from `minimum` on that is a multiple of `divisor`, which
    /// must be round itself. From 30 on, the first round multiple of 20 is 100.
    private static func roundNumber(atLeast minimum: Int, multipleOf divisor: Int) -> Int {
        var number = divisor
        while number < minimum || !number.isMultiple(of: divisor) {
            number = roundNumber(after: number)
        }
        return number
    }

    private static func roundNumber(after number: Int) -> Int {
        Int(Int64.roundNumbers.first { $0 > number } ?? .max)
    }

    // MARK: The span

    private struct Span {
        let milliseconds: Int
        /// The milliseconds of which the distance between ticks must be a multiple. If they equal
        /// the span, every tick lies in the middle of a bar.
        let tickUnit: Int
    }

    /// The choice of a span for a histogram of latencies from zero to `maximum` in `columns` cells.
    /// It prefers round spans.
    private struct SpanChooser {
        let maximum: TimeSpan
        let columns: Int
        /// The least width of a bar in the search for a round span.
        let narrowestBar: Int

        /// Chooses the span. `hop` is zero if the time of a hop varies.
        func choose(hop: TimeSpan) -> Span {
            guard hop > .zero else {
                let roundSpan = leastRoundSpanThatFits(from: 1)
                return Span(milliseconds: roundSpan, tickUnit: roundSpan)
            }

            // The best span is that of one hop, rounded down. It is used if its bars fit.
            let hopSpan = Self.roundedDown(hop)
            let roundSpan = leastRoundSpanThatFits(from: hopSpan)
            if roundSpan == hopSpan { return Span(milliseconds: hopSpan, tickUnit: hopSpan) }

            // Otherwise look for a span, round or not, whose bars fill the axis: with a constant
            // hop, only a few empty bars may pad it. For a hop of 100 ms, a maximum of 5,200 ms and
            // 80 columns:
            //
            //     span                bars × width
            //     100 (`hopSpan`)     53 × 1 = 53
            //     200 (`roundSpan`)   27 × 2 = 54
            //     300                 18 × 4 = 72    the first to fill the axis
            let candidates = Self.multiples(of: hopSpan, through: 2 * roundSpan)
            let fillingSpan = candidates.first { fillsAxis(span: $0) }
            return Span(milliseconds: fillingSpan ?? roundSpan, tickUnit: roundSpan)
        }

        /// Returns the least round span, from `start` on, whose bars fit into the columns.
        private func leastRoundSpanThatFits(from start: Int) -> Int {
            let maxBarCount = max(1, columns / narrowestBar)
            var span = start
            while LinearLatencyAxis.barCount(upTo: maximum, span: span) > maxBarCount {
                span = LinearLatencyAxis.roundNumber(after: span)
            }
            return span
        }

        /// Returns true if the bars of `span` fit into the columns, and take at least three
        /// quarters of them. All bars have the same width, which here may be just one column.
        private func fillsAxis(span: Int) -> Bool {
            let count = LinearLatencyAxis.barCount(upTo: maximum, span: span)
            guard count <= columns else { return false }
            let usedColumns = count * LinearLatencyAxis.barColumns(count: count, in: columns)
            return 4 * usedColumns >= 3 * columns
        }

        /// Returns multiples of `span` up to `limit`, ascending. There can be thousands, so a long
        /// list is thinned out evenly: of 1,000 multiples, every 50th remains.
        private static func multiples(of span: Int, through limit: Int) -> StrideThrough<Int> {
            let sufficientCount = 20
            let multipleCount = limit / span
            let step = span * max(1, multipleCount / sufficientCount)
            return stride(from: step, through: limit, by: step)
        }

        /// Rounds `hop` down to a round span, but not below 1: a hop of 30 ms gives 20.
        private static func roundedDown(_ hop: TimeSpan) -> Int {
            var span = 1
            while Double(LinearLatencyAxis.roundNumber(after: span)) <= hop.inMilliseconds {
                span = LinearLatencyAxis.roundNumber(after: span)
            }
            return span
        }
    }
}

extension Int64 {
    /// The steps of scales: 1, 2, 5, 10, 20 and so on up to 5 × 10^16. Each of the 48 numbers
    /// after the first three is ten times the number three places before it.
    package static let roundNumbers: [Int64] = (0..<48).reduce(into: [1, 2, 5]) { numbers, index in
        numbers.append(numbers[index] * 10)
    }
}
