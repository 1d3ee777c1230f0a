import Drawing
import Engine
import Text

/// The figures in the heading of a histogram: its times, and a note on the samples that the bars
/// leave out, as in `max 400 ms + 2 late`. They come in several *forms*, longest first.
///
/// A *sample* is one latency. The bars count the *timely* samples, which have arrived without being
/// delayed by a fault. The others are:
///
///     pending    still on its way
///     late       delayed by a fault, but has arrived    ┐
///     blocked    stuck for now                          ├ held up
///     missing    will never arrive                      ┘
///
/// Samples that have not arrived make up the `backlog`. The screen has two more words for them:
///
///     overdue       blocked by a fault that has ended, and sure to arrive
///     unfinished    pending, or blocked by a fault that has ended, and not sure to arrive
extension ComparisonHeading {
    /// The forms of the figures: the times if they are known, and a note on the other samples.
    var figureForms: [StyledText] {
        let times = finishedLatencies.map { timeForms(of: $0) } ?? []
        let notes = heldUpNotes

        if times.isEmpty { return notes.isEmpty ? [pendingNote] : notes }
        if !notes.isEmpty { return forms(joining: times, with: notes) }

        // Beside times, pending samples need no note if they are sure to arrive.
        let note: StyledText = compared.willBacklogArrive ? .empty : pendingNote
        return times.map { .joining([$0, note], by: ", ") }
    }

    /// Returns each form of the `times` with each form of the `notes` on the held up samples. The
    /// last form has only the number of those samples.
    ///
    ///     max 400 ms + 2 late    the times leave out the late samples
    ///     max 900 ms, 2 late     the times include them
    private func forms(joining times: [StyledText], with notes: [StyledText]) -> [StyledText] {
        let separator = timesIncludeLateSamples ? ", " : " + "
        let shortestTime = times.last ?? .empty
        let bareCount = StyledText(heldUpCount.grouped, .lagging)
        let forms =
            times.flatMap { time in notes.map { [time, $0] } } + [[shortestTime, bareCount]]
        return forms.map { .joining($0, by: separator) }
    }

    /// True if these are the values since a partition's cut, and a fault has affected some of them.
    /// Their delays are the very effect to be shown. Other times come from timely samples alone.
    private var timesIncludeLateSamples: Bool {
        let isSinceCut = isAboutPartition && side == .changed
        return isSinceCut && compared.hasDisturbedDeliveries
    }

    /// The latencies from which the times are taken; nil if there are none, or if the slowest have
    /// not arrived, so that a maximum would be too low.
    private var finishedLatencies: LatencyHistogram? {
        let latencies: LatencyHistogram
        if timesIncludeLateSamples {
            if compared.backlog.expectsLateOrMissing { return nil }
            latencies = compared.period.latencies(measure)  // Both timely and late.
        } else {
            guard compared.hasEnoughFinishedValues else { return nil }
            latencies = compared.timelyLatencies(measure)
        }
        return latencies.count > 0 ? latencies : nil
    }

    /// The note on the pending samples: `3 pending`, or `3 unfinished` if they are not sure to
    /// arrive; empty if there are none.
    private var pendingNote: StyledText {
        let count = compared.backlog.pending[measure]
        guard count > 0 else { return .empty }
        return .label("\(count.grouped) \(compared.willBacklogArrive ? "pending" : "unfinished")")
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

    private var heldUpCount: Int { compared.lateBlockedOrMissingCount(measure) }

    /// The notes on the held up samples, longest first, such as `2 late, 3 missing` and `5 held
    /// up`; empty if there are no such samples.
    private var heldUpNotes: [StyledText] {
        let parts = Self.heldUpKinds(of: compared, measure).map { "\($0.count.grouped) \($0.word)" }
        let total = "\(heldUpCount.grouped) held up"
        let texts = parts.count > 1 ? [parts.joined(separator: ", "), total] : parts
        return texts.map { StyledText($0, .lagging) }
    }

    /// Returns the kinds of held up samples that occur among `values`, with their numbers.
    static func heldUpKinds(of values: ComparedValues, _ measure: LatencyMeasure)
        -> [(count: Int, word: String)]
    {
        // The word is `blocked` while the fault lasts, and then `overdue` or `unfinished`.
        let blocked = (count: values.backlog.blocked[measure], word: values.blockedDeliveriesWord)
        let late = (count: values.lateCount(measure), word: "late")
        let missing = (count: values.backlog.missing[measure], word: "missing")
        return [late, blocked, missing].filter { $0.count > 0 }
    }
}
