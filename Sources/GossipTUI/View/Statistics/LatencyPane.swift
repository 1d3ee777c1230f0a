import Drawing
import Engine
import Text

/// The live histogram of latencies, with lines of figures below it. If the user has rewound the
/// run and changed it, the histogram of the earlier run is drawn too, as an outline.
///
/// ```
///   8┤     ██╭─────╮
///    │  ╭██─██ ██  ╰──╮
///     0    200   400   600   ms
///  median 300  p95 400  max 400 ms
///  ╭╮ earlier  median 400  max 800 ms
/// ```
///
/// The histogram shows one `LatencyMeasure`:
///
///     delivery    the time until one node has a value, with a sample for each node
///     lastNode    the time until the last node has it: the *true* or *propagation* latency
///     stable      an estimate of that time from the clients' reads, as Maelstrom makes it
///
/// `LatencyChart` draws the bars; this pane chooses the lines below them. While a change of the
/// settings is being compared, `HistogramPairPane` may take its place.
struct LatencyPane: Pane {
    let snapshot: ClusterSnapshot
    var scale = LatencyScale.linear
    /// The run as it was before the user rewound and changed it; nil if there is none.
    var earlierRun: EarlierRun?
    /// True if real nodes (programs under test) have got their verdict, which reports lost values.
    var isJudged = false
    /// The measure that the user has chosen; nil for the standard measure.
    var chosenMeasure: LatencyMeasure?
    /// True to show only the median and the maximum of the histogram's own measure.
    var isBrief = false
    /// True beside a lesson's text. That text may quote a median of its own, and a different median
    /// in this pane would seem to contradict it. So the pane labels the stable median as such, and
    /// omits the median of the deliveries.
    var isNarrated = false
    /// True while a lesson withholds the answer to its question, in a run without a steady load.
    /// Such a run has few values, and their median would look like that answer.
    var omitsMedian = false
    /// True if the statistics count per delivery. The figures of the deliveries then begin with
    /// their mean.
    var measuresDeliveries = false
    /// The progress of the first values, until one of them has reached every node; nil afterwards.
    var firstValues: ComparedValues?

    /// The narrowest pane in which the first line of figures begins with the name of its measure.
    private static let minColumnsForName = 44

    private var measure: LatencyMeasure { chosenMeasure ?? .standard(for: snapshot.scenario) }

    private var latencies: LatencyHistogram { snapshot.statistics.latencies(measure) }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        measure.title(within: columns, note: snapshot.statistics.sinceNote)
    }

    func summary(within columns: Int) -> StyledText {
        guard areTrueLatenciesKnown else { return .faint("true latencies unknown") }

        let earlier =
            earlierRun.map { Self.outlineLegend + quantiles(of: $0.statistics.propagation) }
            ?? .empty
        if showsMean, latencies.count > 0, outstandingDeliveries == nil {
            return .joining([line(.empty, latencies, width: columns), earlier], within: columns)
        }

        // Otherwise the summary is about the true latency, whichever measure the histogram has.
        guard propagation.count > 0 else {
            return .joining([.faint("no value complete yet"), earlier], within: columns)
        }

        let stable = snapshot.statistics.stable
        let estimate =
            isChallengeLoad && stable.count > 0 ? .label("stable ") + quantiles(of: stable) : .empty
        let name = StyledText.label("last node: ")
        let times = quantiles(of: propagation)
        return .joining(
            [(name + times).columns <= columns ? name + times : times, earlier, estimate],
            within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard areTrueLatenciesKnown || measure == .stable else {
            // If too many values cannot be found, the outcomes of messages are unknown as well.
            let areFewValuesHidden = snapshot.areOutcomesKnown
            let text =
                areFewValuesHidden
                ? "Unknown: one value was not found in the messages. Is a 0 left out?"
                : "Unknown: some values were not found in the messages. See --value-keys."
            return canvas.write(text, wrappedIn: area)
        }

        let earlierLatencies = earlierLatencies
        let hasSamples = latencies.count > 0 || earlierLatencies != nil
        // Only the chart of deliveries is drawn while it is still empty.
        guard hasSamples || measure == .delivery else {
            return canvas.write(placeholder, wrappedIn: area)
        }

        // Without room for the chart and one line below it, show the lines alone.
        let smallestChart = LatencyChart.smallestLive
        let lines = lines(width: area.columns)
        guard area.rows > smallestChart.rows && area.columns >= smallestChart.columns else {
            return canvas.write(lines, in: area)
        }

        let shown = Array(lines.prefix(area.rows - smallestChart.rows))
        var chart = LatencyChart(
            latencies: latencies, hasLimits: isChallengeLoad && measure == .stable, scale: scale,
            comparison: earlierLatencies)
        chart.growth = LatencyChart.Growth(of: measure, in: snapshot.scenario)
        chart.noun = measure == .delivery ? "deliveries" : "values"
        chart.draw(on: &canvas, in: area.highest(area.rows - shown.count))
        canvas.write(shown, in: area.lowest(shown.count))
    }

    private var placeholder: String {
        let since = snapshot.statistics.since > .zero ? " since the last change" : ""
        return "No value\(since) has reached every node"
            + (snapshot.phase == .finished ? "." : " yet.")
    }

    /// False if a value of real nodes could not be found in their messages. Only the clients' reads
    /// then show its arrival, which leaves only the stable latency.
    private var areTrueLatenciesKnown: Bool { !snapshot.hasHiddenValues }

    /// True if times may be rounded to whole hops, such as 612 ms to 600 ms; see `nominalTime`.
    /// Stable latencies are estimates, and not multiples of a hop. Challenges and verdicts count
    /// the jitter, so their times stay as measured too.
    private var removesJitter: Bool { measure != .stable && !isChallengeLoad && !isJudged }

    private var showsMean: Bool { measuresDeliveries && measure == .delivery }

    private var propagation: LatencyHistogram { snapshot.statistics.propagation }

    /// True if the run has the cluster and the load for which the challenges' limits are meant.
    private var isChallengeLoad: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// The latencies of the outline; nil if there is no earlier run.
    private var earlierLatencies: LatencyHistogram? { earlierRun?.statistics.latencies(measure) }

    /// Returns the lines below the chart, the most important first.
    private func lines(width: Int) -> [StyledText] {
        let warning = warning(within: width)
        var lines: [StyledText] = []

        // 1. The figures of the histogram itself.
        if measure == .delivery, let outstandingDeliveries {
            // If deliveries are held up, the warning counts the values that they belong to,
            // together with earlier values. One count is enough.
            let heldUpCount = firstValues?.backlog.heldUp.deliveries ?? 0
            let isRepeatedByWarning = warning != nil && heldUpCount > 0
            if !isRepeatedByWarning { lines.append(outstandingDeliveries) }
        } else {
            lines.append(mainLine(width: width))
        }

        // 2. The figures to compare them with.
        if let earlierLatencies { lines.append(earlierLine(of: earlierLatencies, width: width)) }
        if showsTwoMeasures {
            let other: LatencyMeasure = measure == .stable ? .lastNode : .stable
            let lacksStableLatencies = other == .stable && snapshot.stableLatencies == nil
            if !lacksStableLatencies {
                let name = StyledText.label(Self.name(of: other))
                lines.append(line(name, snapshot.statistics.latencies(other), width: width))
            }
        }

        // 3. The warning. The last lines are cut if rows are short, so at most two precede it.
        if let warning { lines.insert(warning, at: min(2, lines.count)) }
        return lines
    }

    /// True if a second measure is given for comparison, as in the challenges and in judged runs.
    private var showsTwoMeasures: Bool {
        (isChallengeLoad || isJudged) && !isBrief && areTrueLatenciesKnown
    }

    /// Returns the quantiles of the histogram, and the number of deliveries that a fault delayed.
    private func mainLine(width: Int) -> StyledText {
        var name = showsTwoMeasures && width >= Self.minColumnsForName ? Self.name(of: measure) : ""
        if isNarrated && measure == .stable && name.isEmpty { name = "stable " }
        let showsOnlyMaximum = omitsMedian || (isNarrated && measure == .delivery)
        let figures =
            showsOnlyMaximum
            ? maximum(of: latencies) : line(.label(name), latencies, width: width)

        let lateCount = snapshot.statistics.lateCount
        guard measure == .delivery, lateCount > 0, !isNarrated else { return figures }
        let late = StyledText("\(lateCount.grouped) late", .lagging)
        // The count is dropped if it does not fit, but the figures always stay.
        return .joining([figures, late], by: ", ", within: max(width, figures.columns))
    }

    /// Returns the quantiles of the earlier run, with a hint on hiding it if there is room.
    private func earlierLine(of latencies: LatencyHistogram, width: Int) -> StyledText {
        let title = Self.outlineLegend
        let hint = StyledText.label(", Esc hides")
        let choices: [StyledText] = [
            line(title, latencies, width: width - hint.columns) + hint,
            line(title, latencies, width: width),
        ]
        return choices.first { $0.columns <= width } ?? title
    }

    /// The line that replaces the quantiles while the first values spread: `12 deliveries pending`
    /// or, if a fault holds some up, `5 deliveries blocked`. Nil if neither applies.
    private var outstandingDeliveries: StyledText? {
        guard let firstValues else { return nil }
        let pending = firstValues.backlog.pending
        let heldUp = firstValues.backlog.heldUp
        func words(_ count: Backlog.Count, _ state: String) -> String {
            "\(count.deliveries.grouped("delivery", plural: "deliveries")) \(state)"
        }

        if heldUp.deliveries > 0 {
            return StyledText(words(heldUp, firstValues.heldUpWord), .lagging)
        }
        let isSpreading = pending.deliveries > 0 && !firstValues.hasFinishedValue
        return isSpreading ? .label(words(pending, "pending")) : nil
    }

    /// Returns the label of a line of quantiles, padded so that the lines of two measures align.
    private static func name(of measure: LatencyMeasure) -> String {
        let name =
            switch measure {
            case .stable: "stable"
            case .lastNode: "true"
            case .delivery: "to each"
            }
        return name.padded(to: 8)
    }

    /// The legend of the outline in the chart.
    private static var outlineLegend: StyledText {
        StyledText("╭╮ ", .comparison) + .label("earlier ")
    }

    /// Returns a warning about values that have failed to reach every node, and so have no true
    /// latency; nil if there are none.
    private func warning(within width: Int) -> StyledText? {
        let groups = snapshot.missingValues
        guard let largest = groups.first else { return nil }
        // The verdict has its own count of lost values, from the clients' reads. The count here
        // could differ from that, so the warning gives no number.
        if isJudged { return StyledText("lost values are only in stable", .fail) }

        let count = groups.reduce(0) { $0 + $1.count }
        let whole = groups.map(\.text).joined(separator: ", ")
        let isFinal = snapshot.phase == .finished || groups.allSatisfy(\.state.hasStopped)
        let brief =
            "\(count.grouped("value is", plural: "values are")) \(isFinal ? "missing" : "held up")"
        // A value that has died out, with no message lost and no link cut, gets the milder style.
        let hasDiedOutByItself = largest.state == .diedOut(isCutOff: false)
        return StyledText(
            whole.columns <= width ? whole : brief, hasDiedOutByItself ? .warning : .fail)
    }

    /// Returns as many quantiles as fit after `start`.
    private func line(_ start: StyledText, _ latencies: LatencyHistogram, width: Int) -> StyledText
    {
        if showsMean, let text = lineWithMean(start, latencies, width: width) { return text }

        // The forms of the line, longest first. A brief pane skips those with more than the median.
        let choices: [(percents: [Int], isTight: Bool)] = [
            ([50, 95, 99], false), ([50, 95], false), ([50, 95], true), ([50], false), ([50], true),
        ]
        for (percents, isTight) in choices where !isBrief || percents == [50] {
            let text = start + quantiles(percents, of: latencies, isTight: isTight)
            if text.columns <= width { return text }
        }
        return start + maximum(of: latencies)
    }

    /// Returns the mean and as many quantiles as fit after `start`; nil if not even p95 fits.
    private func lineWithMean(_ start: StyledText, _ latencies: LatencyHistogram, width: Int)
        -> StyledText?
    {
        let mean = StyledText.label("mean ") + .metric(latencies.meanMilliseconds?.whole ?? "—")
        let lines = [[50, 95, 99], [50, 95], [95]].map {
            start + .joining([mean, quantiles($0, of: latencies)])
        }
        let tight =
            start + .joining([mean, quantiles([95], of: latencies, isTight: true)], by: " ")
        return (lines + [tight]).first { $0.columns <= width }
    }

    /// Returns the maximum alone: `max 700 ms`.
    private func maximum(of latencies: LatencyHistogram) -> StyledText {
        quantiles([], of: latencies)
    }

    /// Returns these percentiles and the maximum: `median 470  p95 700  max 700 ms`. A tight text
    /// has single spaces and no unit.
    private func quantiles(
        _ percents: [Int] = [50], of latencies: LatencyHistogram, isTight: Bool = false
    ) -> StyledText {
        let parts = (percents + [100]).map { percent -> StyledText in
            let name = Self.name(ofPercentile: percent)
            let latency = latencies.quantile(Double(percent) / 100).map {
                removesJitter ? snapshot.nominalTime($0) : $0
            }
            return .label("\(name) ") + .metric(latency?.wholeMilliseconds ?? "—")
        }
        return isTight ? .joining(parts, by: " ") : .joining(parts) + .label(" ms")
    }
}

extension LatencyPane {
    /// Returns the label of a percentile: `median`, `p95` or `max`.
    static func name(ofPercentile percent: Int) -> String {
        switch percent {
        case 50: "median"
        case 100: "max"
        default: "p\(percent)"
        }
    }

    /// Creates the pane for a cluster, as the mode, the preferences and the view ask for it.
    init(_ cluster: ClusterState, _ mode: Mode, _ preferences: Preferences, in view: ViewKind) {
        let hasNoSteadyLoad = cluster.snapshot.scenario.workload.rate == 0
        self.init(
            snapshot: cluster.snapshot, scale: preferences.latencyScale,
            earlierRun: cluster.details.earlierRun, isJudged: cluster.realNodes?.verdict != nil,
            chosenMeasure: preferences.measure(of: cluster, in: mode), isBrief: view == .map,
            isNarrated: mode.traits.isNarrated,
            omitsMedian: mode.traits.withholdsAnswer && hasNoSteadyLoad,
            measuresDeliveries: cluster.measuresDeliveries,
            firstValues: cluster.details.firstValues)
    }
}
