import Drawing
import Engine
import Text

/// The line above one of the two histograms of `HistogramPairPane`:
///
///     heap, 3 values              max 400 ms
///     └─── name ───┘              └ figures ┘
///
/// Both parts come in several lengths, longest first. The figures choose their length first, and
/// the name takes what is left.
///
/// A *sample* is one latency of the histogram. The bars count the *timely* samples, which no fault
/// has delayed. The figures end with a note on the others:
///
///     pending    still on its way
///     late       delayed by a fault, but has arrived    ┐
///     blocked    stuck for now                          ├ held up
///     missing    will never arrive                      ┘
struct ComparisonHeading {
    /// The `baseline`, without the user's change, or the `changed` side.
    let side: ComparisonSide
    /// The values of that side.
    let compared: ComparedValues
    let comparison: Comparison
    @Indirect var snapshot: ClusterSnapshot
    let measure: LatencyMeasure
    /// The percentiles beside the maximum, as far as there is room.
    let percents: [Int]

    private var isAboutPartition: Bool { comparison.change.isCutOrHealing }

    /// Returns the heading: the name on the left, and the figures on the right.
    func line(within columns: Int) -> StyledText {
        let names = names
        let shortestName = names.last ?? ""
        let figure = longestFigure(beside: shortestName, within: columns)

        // Take the longest name that leaves two blanks, or else cut the shortest to leave one.
        let columnsBeforeFigure = columns - figure.columns
        let uncrowdedName = names.first { $0.columns + 2 <= columnsBeforeFigure }
        let nameColumns = max(0, columnsBeforeFigure - 1)
        let name = uncrowdedName ?? shortestName.shortened(to: nameColumns)

        let style: Style = side == .changed ? .bar : .comparison
        return StyledText(name, style).padded(to: nameColumns + 1) + figure
    }

    /// Returns the longest form of the figures that fits beside `name`, or else the shortest.
    private func longestFigure(beside name: String, within columns: Int) -> StyledText {
        // The changed side's name stands out by its colour, so one blank is enough.
        let gap = side == .changed ? 1 : 2
        let freeColumns = columns - name.columns - gap
        let figures = figures
        return figures.first { $0.columns <= freeColumns } ?? figures.last ?? .empty
    }

    // MARK: Names

    /// The names of the side, longest first.
    var names: [String] {
        if isAboutPartition { return partitionNames }

        let hasControlRun = comparison.controlRunResult != nil
        return side == .baseline && hasControlRun ? controlRunNames : settingNames
    }

    /// The names of a side of a partition, such as `since the cut, 3 values`.
    private var partitionNames: [String] {
        let plain = namesAroundCut

        // A cut can also hold up values that were broadcast just before it. If the histogram has
        // their samples too, `valueCount` is too low, so the name gives no count.
        guard compared.valueCount > 0, !compared.includesEarlierValues else { return plain }
        let longest = plain[0]
        let values = countedValues
        guard let fromOrigin else { return ["\(longest), \(values)"] + plain }
        return ["\(longest), \(values)\(fromOrigin)", "\(longest),\(fromOrigin)"] + plain
    }

    /// The names of the *control run*, which repeats the same values with the old setting, such as
    /// `the same values on the grid`.
    private var controlRunNames: [String] {
        let name = comparison.change.difference.sideLabels[side]
        let same = compared.valueCount == 1 ? "same value" : "same values"
        return [
            "the \(same) \(name.phrase)", "\(same) \(name.phrase)", "\(same), \(name.long)",
            "\(same), \(name.short)", "same, \(name.short)", name.short,
        ]
    }

    /// The names of a side by its setting, such as `heap, 1 value from n0`.
    private var settingNames: [String] {
        let name = comparison.change.difference.sideLabels[side]
        let plain = [name.long, name.short]
        guard compared.valueCount > 0 else { return plain }
        let values = countedValues
        guard let fromOrigin else { return plain.map { "\($0), \(values)" } + plain }
        return [
            "\(name.long), \(values)\(fromOrigin)", "\(name.long),\(fromOrigin)",
            "\(name.short),\(fromOrigin)", "\(name.short)\(fromOrigin)",
        ]
    }

    /// `3 values`; with `first` before it if the control run takes no more values.
    private var countedValues: String {
        let omitsLaterValues = comparison.controlRunResult?.takesNoMoreValues ?? false
        return (omitsLaterValues ? "first " : "") + compared.valueCount.grouped("value")
    }

    /// ` from n0`, with its leading blank; nil unless all values began at the same node.
    private var fromOrigin: String? { compared.origin.map { " from \(snapshot.names[$0])" } }

    /// The names of the time before or since a cut, with any setting that has changed since it.
    private var namesAroundCut: [String] {
        let word = side == .changed ? "since" : "before"
        let difference = comparison.change.difference
        guard !difference.isEmpty else { return ["\(word) the cut", word] }

        // The name says "now heap" and not just "heap", because the first values since the cut may
        // still have had the old setting.
        let setting = (side == .changed ? "now " : "") + difference.sideLabels[side].short
        return ["\(word) the cut, \(setting)", "\(word), \(setting)", word]
    }

    // MARK: Figures

    /// The figures of the side, longest first: its times if they are known, and a note on the
    /// samples that are pending or held up.
    var figures: [StyledText] {
        let times = finishedLatencies.map { self.times(of: $0) } ?? []
        let notes = heldUpNotes

        if times.isEmpty { return notes.isEmpty ? [pendingNote] : notes }
        if !notes.isEmpty { return figures(joining: times, with: notes) }

        // Beside times, pending samples are mentioned only if they may never arrive.
        let pending: StyledText = compared.willBacklogArrive ? .empty : pendingNote
        return times.map { .joining([$0, pending], by: ", ") }
    }

    /// Returns each form of the `times` with each form of the `notes` on the held up samples. The
    /// last form has only the number of those samples.
    ///
    ///     max 400 ms + 2 late    the times leave out the late samples
    ///     max 900 ms, 2 late     the times include them
    private func figures(joining times: [StyledText], with notes: [StyledText]) -> [StyledText] {
        let separator = timesIncludeLateSamples ? ", " : " + "
        let shortestTime = times.last ?? .empty
        let bareCount = StyledText(heldUpCount.grouped, .lagging)
        let forms =
            times.flatMap { time in notes.map { [time, $0] } } + [[shortestTime, bareCount]]
        return forms.map { .joining($0, by: separator) }
    }

    /// True on the side since a cut, once the cut has affected a sample: its delays are the very
    /// effect to be shown. Other sides take their times from the timely samples alone.
    private var timesIncludeLateSamples: Bool {
        isAboutPartition && side == .changed && compared.hasDisturbedDeliveries
    }

    /// The latencies from which the times are taken; nil if there are none, or if the slowest are
    /// still to come, so that a maximum would be too low.
    private var finishedLatencies: LatencyHistogram? {
        let latencies: LatencyHistogram
        if timesIncludeLateSamples {
            let lacksDelayedSamples = compared.backlog.expectsLateOrMissing
            guard !lacksDelayedSamples else { return nil }
            latencies = compared.period.latencies(measure)  // Both timely and late.
        } else {
            guard compared.hasEnoughFinishedValues else { return nil }
            latencies = compared.timelyLatencies(measure)
        }
        return latencies.count > 0 ? latencies : nil
    }

    /// The note on the pending samples: `3 pending`, or `3 unfinished` if they may never arrive;
    /// empty if there are none.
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
    private func times(of latencies: LatencyHistogram) -> [StyledText] {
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
        // Once the fault has ended, the word for blocked samples is `overdue` or `unfinished`.
        let blocked = (count: values.backlog.blocked[measure], word: values.blockedDeliveriesWord)
        let late = (count: values.lateCount(measure), word: "late")
        let missing = (count: values.backlog.missing[measure], word: "missing")
        return [late, blocked, missing].filter { $0.count > 0 }
    }
}
