import Drawing
import Engine
import Text

/// The figures in the heading of a latency histogram, as in `max 400 ms + 2 late`: its times, and a
/// note on the samples that its bars leave out. They come in several *forms*, longest first.
///
/// A heading belongs to one `side` of a comparison: the baseline, or the side with the user's
/// change. `compared` has the broadcast values of that side.
///
/// A *sample* is one latency. A fault may delay it or stop it, which gives these states:
///
///     state      arrived?              on the screen
///     timely     yes                   in the bars
///     pending    no, on its way        in `pendingNote`
///     late       yes, but delayed      in `heldUpNotes`
///     blocked    no, stuck for now     in `heldUpNotes`
///     missing    no, and never will    in `heldUpNotes`
///
/// The samples that have not arrived make up `compared.backlog`.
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

    /// Returns each form of the `times` with each form of the `notes` on the *held up* (late,
    /// blocked or missing) samples. The last form has only the number of those samples.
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

    /// True if the times cover the late samples as well as the timely ones. That is so for the
    /// values since a partition began, if a fault has disturbed them: that is the effect to show.
    private var timesIncludeLateSamples: Bool {
        let showsValuesSincePartition = isAboutPartition && side == .changed
        return showsValuesSincePartition && compared.hasDisturbedDeliveries
    }

    /// The latencies from which the times are taken; nil if there are none, or if it is too early
    /// for a maximum, as while the first value is still spreading.
    private var finishedLatencies: LatencyHistogram? {
        let latencies: LatencyHistogram
        if timesIncludeLateSamples {
            let hasDelayedSamplesOutstanding = compared.backlog.expectsLateOrMissing
            if hasDelayedSamplesOutstanding { return nil }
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

    /// The number of samples that are held up.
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
        // Blocked samples are called `blocked` while the fault lasts. After it, they are `overdue`
        // if they are sure to arrive, and otherwise `unfinished`.
        let blocked = (count: values.backlog.blocked[measure], word: values.blockedDeliveriesWord)
        let late = (count: values.lateCount(measure), word: "late")
        let missing = (count: values.backlog.missing[measure], word: "missing")
        return [late, blocked, missing].filter { $0.count > 0 }
    }
}
