import Drawing
import Engine
import Text

/// The quantiles of a histogram as text, in forms for various widths:
///
/// ```
///  median 470  p95 700  p99 700  max 700 ms
///  median 470 max 700
/// ```
extension LatencyPane {
    /// A form of the line: the percentiles before the maximum, and their spacing.
    private struct Form {
        let percents: [Int]
        /// True for single spaces and no unit.
        var isTight = false
    }

    /// True if the line begins with the mean.
    var showsMean: Bool { figureOptions.measuresDeliveries && measure == .delivery }

    /// Returns `start`, followed by as many quantiles as fit into `width`, and at least by the
    /// maximum.
    func fittingQuantiles(
        of latencies: LatencyHistogram, after start: StyledText = .empty, width: Int
    ) -> StyledText {
        if showsMean, let line = lineWithMean(of: latencies, after: start, width: width) {
            return line
        }

        let detailedForms: [Form] = [
            Form(percents: [50, 95, 99]), Form(percents: [50, 95]),
            Form(percents: [50, 95], isTight: true),
        ]
        let medianForms: [Form] = [Form(percents: [50]), Form(percents: [50], isTight: true)]
        for form in figureOptions.isBrief ? medianForms : detailedForms + medianForms {
            let text = start + quantiles(form.percents, of: latencies, isTight: form.isTight)
            if text.columns <= width { return text }
        }
        return start + maximum(of: latencies)
    }

    /// Returns the mean and as many quantiles as fit after `start`; nil if not even p95 fits.
    private func lineWithMean(
        of latencies: LatencyHistogram, after start: StyledText, width: Int
    ) -> StyledText? {
        let mean =
            StyledText.label("mean ") + .metric(latencies.meanMilliseconds?.withNoDecimals ?? "—")
        let lines = [[50, 95, 99], [50, 95], [95]].map { percents in
            start + .joining([mean, quantiles(percents, of: latencies)])
        }
        let tight =
            start + .joining([mean, quantiles([95], of: latencies, isTight: true)], by: " ")
        return (lines + [tight]).first { $0.columns <= width }
    }

    /// Returns the maximum alone: `max 700 ms`.
    func maximum(of latencies: LatencyHistogram) -> StyledText {
        quantiles([], of: latencies)
    }

    /// Returns these percentiles and the maximum: `median 470  p95 700  max 700 ms`. A tight text
    /// has single spaces and no unit.
    func quantiles(
        _ percents: [Int] = [50], of latencies: LatencyHistogram, isTight: Bool = false
    ) -> StyledText {
        let parts = (percents + [100]).map { percent -> StyledText in
            let name = Self.name(ofPercentile: percent)
            let latency = latencies.quantile(Double(percent) / 100).map(shownTime)
            return .label("\(name) ") + .metric(latency?.wholeMilliseconds ?? "—")
        }
        return isTight ? .joining(parts, by: " ") : .joining(parts) + .label(" ms")
    }

    /// Returns the label of a percentile: `median`, `p95` or `max`.
    static func name(ofPercentile percent: Int) -> String {
        switch percent {
        case 50: "median"
        case 100: "max"
        default: "p\(percent)"
        }
    }

    /// Returns a measured time as the line shows it. The network adds a little random delay, so six
    /// hops of 100 ms may take 603 ms. That is usually shown as 600 ms.
    private func shownTime(_ measured: TimeSpan) -> TimeSpan {
        // The measure `stable` is timed by the clients' reads, which do not fall on whole hops.
        if measure == .stable { return measured }

        // A run that passes or fails a test is judged by its exact times.
        let isRunJudged = isChallengeLoad || figureOptions.hasVerdict
        return isRunJudged ? measured : snapshot.roundedToWholeHops(measured)
    }
}
