import Engine

extension LinearLatencyAxis {
    /// The time that one bar of a histogram covers.
    struct Span {
        let milliseconds: Int
        /// The milliseconds of which the distance between ticks must be a multiple. If they equal
        /// the span, every tick lies in the middle of a bar.
        let tickUnit: Int
    }

    /// The choice of a span for a histogram of latencies from zero to `maximum` in `columns` cells.
    /// It prefers *round* spans: 1, 2, 5, 10, 20 milliseconds and so on.
    struct SpanChooser {
        let maximum: TimeSpan
        let columns: Int
        /// The least width of a bar in the search for a round span.
        let narrowestBar: Int

        /// Chooses the span. `hop` is the time in which a message crosses a link, or zero if that
        /// time varies.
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
