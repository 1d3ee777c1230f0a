import Drawing
import Engine
import Text

/// The figures in the heading of a latency histogram: its times, and a note on the samples that its
/// bars leave out, because they are late or missing.
extension ComparisonHeading {
    /// The forms of the figures, longest first.
    ///
    ///     max 400 ms + 2 nodes late    the times leave out the late samples
    ///     max 900 ms, 2 nodes late     the times include them
    var figureForms: [StyledText] {
        let times = finishedLatencies.map { timeForms(of: $0) } ?? []
        let notes = lateOrMissingNotes
        guard !notes.isEmpty else { return times.isEmpty ? [underWayNote] : times }

        let separator = timesIncludeLateSamples ? ", " : " + "
        // The last form of the times has no unit, which beside a count would be a riddle.
        let joined = times.dropLast().flatMap { time in
            notes.map { StyledText.joining([time, $0], by: separator) }
        }
        return joined + notes
    }

    /// The count of the missing samples without its unit; nil if none is missing.
    var lastResortFigures: StyledText? {
        let count = compared.backlog.missing[measure]
        return count > 0 ? StyledText("\(count.grouped) missing", .lagging) : nil
    }

    /// True if the times cover the late samples as well as the timely ones. That is so for the
    /// values since a fault began, if it has disturbed them: that is the effect to show.
    private var timesIncludeLateSamples: Bool {
        comparison.change.faults != nil && side == .changed
            && compared.hasDisturbedDeliveries
    }

    /// The latencies from which the times are taken; nil if there are none, or if it is too early
    /// for a maximum, as while the first value is still spreading.
    private var finishedLatencies: LatencyHistogram? {
        let latencies: LatencyHistogram
        if timesIncludeLateSamples {
            // A value that a restarted node gets a second time has no latency.
            let hasRestart = comparison.change.faults?.hasRestart == true
            if compared.backlog.hasMissing || hasRestart { return nil }
            latencies = compared.period.latencies(measure)  // Both timely and late.
        } else {
            guard compared.hasEnoughFinishedValues else { return nil }
            latencies = compared.timelyLatencies(measure)
        }
        return latencies.count > 0 ? latencies : nil
    }

    /// A note such as `3 under way`; empty if no sample is.
    private var underWayNote: StyledText {
        let count = compared.backlog.underWay[measure]
        return count > 0 ? .label("\(count.grouped) under way") : .empty
    }

    /// Returns the percentiles and the maximum, longest first. Each form drops the last percentile
    /// of the form before it, and the final form is the maximum without its unit.
    ///
    /// Where it can, `shownTime` removes the network's jitter: six hops of 100 ms show as 600 ms,
    /// even if 603 ms were measured.
    private func timeForms(of latencies: LatencyHistogram) -> [StyledText] {
        func quantile(_ percent: Int) -> StyledText {
            let measured = latencies.quantile(Double(percent) / 100) ?? .zero
            let time = snapshot.shownTime(measured, measure, of: compared)
            let name = LatencyPane.name(ofPercentile: percent)
            return .label("\(name) ") + .metric(time.wholeMilliseconds)
        }

        let quantiles = percents.map(quantile)
        let maximum = quantile(100)
        let forms = (0...quantiles.count).reversed().map { keptCount in
            StyledText.joining(quantiles.prefix(keptCount) + [maximum + .label(" ms")])
        }
        return forms + [maximum]
    }

    /// The notes on the samples that are missing or late, longest first; empty if there are none.
    /// Where `3 deliveries missing, 2 late` does not fit, the missing ones matter more.
    private var lateOrMissingNotes: [StyledText] {
        let kinds = [
            (count: compared.backlog.missing[measure], word: "missing"),
            (count: compared.lateCount(measure), word: "late"),
        ].filter { $0.count > 0 }
        guard let first = kinds.first else { return [] }

        let main = phrase(for: first.count, first.word)
        let both = kinds.dropFirst().map { "\(main), \($0.count.grouped) \($0.word)" }
        return (both + [main]).map { StyledText($0, .lagging) }
    }

    /// Returns a count of samples with its unit. Those of a single value are counted in nodes.
    private func phrase(for count: Int, _ word: String) -> String {
        guard measure == .delivery else { return "\(count.groupedWithNoun("value")) \(word)" }
        guard compared.valueCount == 1, !compared.includesEarlierValues else {
            return "\(count.groupedWithNoun("delivery", plural: "deliveries")) \(word)"
        }
        let nodes = count.groupedWithNoun("node")
        return word == "late" ? "\(nodes) late" : "missing at \(nodes)"
    }
}
