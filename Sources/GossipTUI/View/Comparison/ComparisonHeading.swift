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
/// A *sample* is one latency of the histogram. A sample that has not arrived yet is *pending*. It
/// is *held up* if a fault has delayed or prevented it, and then counts in an extra column.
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

    private var isAboutPartition: Bool { comparison.change.isAboutPartition }

    /// Returns the heading: the name on the left, and the figures on the right.
    func line(within columns: Int) -> StyledText {
        let names = names
        let figures = figures
        let shortestName = names.last ?? ""

        // The changed side's name stands out from its figures by its colour. The baseline's name is
        // grey, and needs a wider gap instead.
        let gap = side == .changed ? 1 : 2
        let figureColumns = columns - shortestName.columns - gap
        let figure = figures.first { $0.columns <= figureColumns } ?? figures.last ?? .empty

        let nameColumns = max(0, columns - figure.columns - 1)
        let name =
            names.first { $0.columns < nameColumns } ?? shortestName.shortened(to: nameColumns)
        let style: Style = side == .changed ? .bar : .comparison
        return StyledText(name, style).padded(to: nameColumns + 1) + figure
    }

    // MARK: Names

    /// The names of the side, longest first.
    var names: [String] {
        let fromOrigin = compared.origin.map { " from \(snapshot.names[$0])" }

        // A *control run* repeats the values with the old setting, but only up to a limit.
        let hasControlRun = comparison.result != nil
        let omitsLaterValues = comparison.result?.isFull ?? false
        let values = (omitsLaterValues ? "first " : "") + compared.valueCount.grouped("value")

        // A side of a partition: `since the cut, 3 values`.
        if isAboutPartition {
            let plain = namesAroundCut
            guard compared.valueCount > 0, !compared.includesEarlierValues else { return plain }
            let longest = plain[0]
            guard let fromOrigin else { return ["\(longest), \(values)"] + plain }
            return ["\(longest), \(values)\(fromOrigin)", "\(longest),\(fromOrigin)"] + plain
        }

        // The control run: `the same values on the grid`.
        let name = comparison.change.difference.names[side]
        if side == .baseline && hasControlRun {
            let same = compared.valueCount == 1 ? "same value" : "same values"
            return [
                "the \(same) \(name.phrase)", "\(same) \(name.phrase)", "\(same), \(name.long)",
                "\(same), \(name.short)", "same, \(name.short)", name.short,
            ]
        }

        // Any other side: `heap, 1 value from n0`.
        let plain = [name.long, name.short]
        guard compared.valueCount > 0 else { return plain }
        guard let fromOrigin else { return plain.map { "\($0), \(values)" } + plain }
        return [
            "\(name.long), \(values)\(fromOrigin)", "\(name.long),\(fromOrigin)",
            "\(name.short),\(fromOrigin)", "\(name.short)\(fromOrigin)",
        ]
    }

    /// The names of the time before or since a cut, with any setting that has changed since it.
    private var namesAroundCut: [String] {
        let word = side == .changed ? "since" : "before"
        let difference = comparison.change.difference
        guard !difference.isEmpty else { return ["\(word) the cut", word] }

        // The name says "now heap" and not just "heap", because the first values since the cut may
        // still have had the old setting.
        let setting = (side == .changed ? "now " : "") + difference.names[side].short
        return ["\(word) the cut, \(setting)", "\(word), \(setting)", word]
    }

    // MARK: Figures

    /// The figures of the side, longest first: its times if they are known, and a note on the
    /// samples that are pending or held up.
    var figures: [StyledText] {
        // The times usually leave out late samples. But late samples are the very effect of a
        // partition, so the times since a cut include them. The maximum is then known only once
        // nothing is held up any more.
        let includesLate = isAboutPartition && side == .changed && compared.isHeldUp
        let hasMaximum = includesLate ? !compared.backlog.isDisturbed : compared.hasFinishedValue
        let latencies = includesLate ? compared.period.latencies(measure) : compared.timely(measure)
        let times = hasMaximum && latencies.count > 0 ? times(of: latencies) : []

        // No times yet: only a note.
        let notes = heldUpNotes
        guard let shortestTime = times.last else {
            return notes.isEmpty ? [pendingNote(besideMaximum: false)] : notes
        }

        // Times, and nothing is held up.
        guard !notes.isEmpty else {
            let pending = pendingNote(besideMaximum: true)
            return times.map { .joining([$0, pending], by: ", ") }
        }

        // Times with a note. A plus sign says that the held up samples are not part of the times.
        // The shortest form has only their number, which the label of the extra column explains.
        let separator = includesLate ? ", " : " + "
        let bareCount = StyledText(compared.heldUpCount(measure).grouped, .lagging)
        let forms =
            times.flatMap { time in notes.map { [time, $0] } } + [[shortestTime, bareCount]]
        return forms.map { .joining($0, by: separator) }
    }

    /// Returns the note on the samples that have yet to arrive, such as `3 pending`. Beside a
    /// maximum, they are mentioned only if they may never arrive.
    private func pendingNote(besideMaximum: Bool) -> StyledText {
        let count = compared.backlog.pending[measure]
        let willArrive = compared.isForeseeable
        if count <= 0 || (willArrive && besideMaximum) { return .empty }
        return .label("\(count.grouped) \(willArrive ? "pending" : "unfinished")")
    }

    /// Returns the percentiles and the maximum, longest first. Each form drops the last percentile
    /// of the form before it, and the final form is the maximum without its unit.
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

    /// The notes on the held up samples, longest first, such as `2 late, 3 missing` and `5 held
    /// up`; empty if there are no such samples.
    private var heldUpNotes: [StyledText] {
        let parts = Self.heldUpKinds(of: compared, measure).map { "\($0.count.grouped) \($0.word)" }
        let total = "\(compared.heldUpCount(measure).grouped) held up"
        let texts = parts.count > 1 ? [parts.joined(separator: ", "), total] : parts
        return texts.map { StyledText($0, .lagging) }
    }

    /// Returns the kinds of held up samples that occur among `values`, with their numbers.
    static func heldUpKinds(of values: ComparedValues, _ measure: LatencyMeasure)
        -> [(count: Int, word: String)]
    {
        let kinds = [
            (count: values.lateCount(measure), word: "late"),
            (count: values.backlog.heldUp[measure], word: values.heldUpWord),
            (count: values.backlog.missing[measure], word: "missing"),
        ]
        return kinds.filter { $0.count > 0 }
    }
}
