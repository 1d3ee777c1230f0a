import Drawing
import Engine
import Text

/// The line above one of the two histograms of `HistogramPairPane`:
///
///     heap, 3 values              max 400 ms
///     └─── name ───┘              └ figures ┘
///
/// The figures choose their wording first, and the name takes what is left.
struct ComparisonHeading {
    let side: ComparisonSide
    let compared: ComparedValues
    let comparison: Comparison
    @Indirect var snapshot: ClusterSnapshot
    let measure: LatencyMeasure
    /// The percentiles beside the maximum, as far as there is room.
    let percents: [Int]

    func line(within columns: Int) -> StyledText {
        let names = names
        let shortestName = names.last ?? ""
        let figures = longestFigures(beside: shortestName, within: columns)
        let columnsBeforeFigures = columns - figures.columns

        // Take the longest name that leaves two blanks. A bare `after` is worse than one blank.
        func longestName(leaving gap: Int, among names: some Sequence<String>) -> String? {
            names.first { $0.displayWidth + gap <= columnsBeforeFigures }
        }
        let fullNames = names.dropLast(comparison.change.faults == nil ? 0 : 1)
        let name =
            longestName(leaving: 2, among: fullNames) ?? longestName(
                leaving: 1, among: names.suffix(2))
            ?? lastResortName.shortened(to: max(0, columnsBeforeFigures - 1))

        let style: Style = side == .changed ? .bar : .comparison
        return StyledText(name, style).padded(to: max(1, columnsBeforeFigures)) + figures
    }

    /// The name to cut if none fits.
    private var lastResortName: String {
        comparison.change.faults == nil ? names.last ?? "" : shortestFaultName
    }

    private var sideWord: String { side == .changed ? "since" : "before" }

    /// A bare `since` would run into the figures, as in `since 5 deliveries late`. Without a side
    /// before the faults, the other has all values.
    private var shortestFaultName: String {
        guard side == .changed else { return sideWord }
        return comparison.change.faults?.hasBaseline == false ? "overall" : "after"
    }

    /// Returns the longest form of the figures that fits beside `name`, or else the shortest. That
    /// keeps its unit unless even the `lastResortName` would have to be cut.
    private func longestFigures(beside name: String, within columns: Int) -> StyledText {
        // The changed side's name stands out by its colour, so one blank is enough.
        let gap = side == .changed ? 1 : 2
        let freeColumns = columns - name.displayWidth - gap
        let forms = figureForms
        if let form = forms.first(where: { $0.columns <= freeColumns }) { return form }

        let shortest = forms.last ?? .empty
        let cutsName = lastResortName.displayWidth + shortest.columns >= columns
        return cutsName ? lastResortFigures ?? shortest : shortest
    }

    // MARK: Names

    var names: [String] {
        if let faults = comparison.change.faults { return names(around: faults) }

        let hasControlRun = comparison.controlRunResult != nil
        return side == .baseline && hasControlRun ? controlRunNames : settingNames
    }

    /// Returns the names of the values before or since `faults`, such as `since the cut, 3 values`.
    private func names(around faults: FaultProgress) -> [String] {
        let plain = beforeOrSince(faults.noun)

        // A fault can also delay values that were broadcast before it. If the histogram has
        // their samples too, `valueCount` is too low, so the name gives no count.
        guard compared.valueCount > 0, !compared.includesEarlierValues else { return plain }
        let longest = plain[0]
        let values = countedValues
        guard let fromOrigin else { return ["\(longest), \(values)"] + plain }
        return ["\(longest), \(values)\(fromOrigin)", "\(longest),\(fromOrigin)"] + plain
    }

    /// The names of the control run, such as `the same values on the grid`.
    private var controlRunNames: [String] {
        let name = comparison.change.difference.sideLabels[side]
        let same = compared.valueCount == 1 ? "same value" : "same values"
        return [
            "the \(same) \(name.phrase)", "\(same) \(name.phrase)", "\(same), \(name.long)",
            "\(same), \(name.short)", name.long, name.short,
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

    /// The count, such as `3 values`. It is `first 3 values` if later values will not be compared,
    /// for example because the control run has reached its limit of values.
    private var countedValues: String {
        let omitsLaterValues = comparison.controlRunResult?.takesNoMoreValues ?? false
        return (omitsLaterValues ? "first " : "") + compared.valueCount.groupedWithNoun("value")
    }

    /// ` from n0`, with its leading blank; nil unless all values began at the same node.
    private var fromOrigin: String? { compared.origin.map { " from \(snapshot.names[$0])" } }

    /// Returns the names of the time before or since a fault, with any setting that has changed.
    private func beforeOrSince(_ fault: String) -> [String] {
        let word = sideWord
        let difference = comparison.change.difference
        guard !difference.isEmpty else {
            return ["\(word) the \(fault)", "\(word) \(fault)", shortestFaultName]
        }

        // The name says "now heap" and not just "heap", because the first values since the fault
        // may still have had the old setting.
        let setting = (side == .changed ? "now " : "") + difference.sideLabels[side].short
        return ["\(word) the \(fault), \(setting)", "\(word), \(setting)"]
    }

    // MARK: Figures

    /// The forms of the figures, longest first: the times, and a note on the samples that the bars
    /// leave out, because they are late or missing.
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
    private var lastResortFigures: StyledText? {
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

    /// Returns the percentiles and the maximum. Each form drops the last percentile of the form
    /// before it, and the final form is the maximum without its unit.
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
