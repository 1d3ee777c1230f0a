import Drawing
import Engine
import Text

/// The live histogram of latencies, in front of the outline of a run that it has replaced.
///
/// ```
///   8┤     ██╭─────╮
///    │  ╭██─██ ██  ╰──╮
///     0    200   400   600   ms
///  median 300  p95 400  max 400 ms
///  ╭╮ earlier  median 400  max 800 ms
/// ```
///
/// The histogram shows one `LatencyMeasure`: the time until each node has a value (a *delivery*),
/// until the last node has it (the *true* or propagation latency), or Maelstrom's estimate of that
/// from the clients' reads (the *stable* latency). `LatencyChart` draws the bars; this pane chooses
/// the lines below them. After a change, `HistogramPairPane` may take its place.
struct LatencyPane: Pane {
    let snapshot: ClusterSnapshot
    var scale = LatencyScale.linear
    /// The run as it was before the user rewound and changed it; nil if there is none.
    var earlierRun: EarlierRun?
    /// True if the run's verdict, which reports lost values, is also on the screen.
    var isJudged = false
    /// The measure that the user has chosen; nil for the standard measure.
    var chosenMeasure: LatencyMeasure?
    /// True to show only the median and the maximum of the histogram's own measure.
    var isBrief = false
    /// True beside a lesson's text. A median in that text is neither the stable median nor that of
    /// the deliveries, so the pane labels a stable median as such, and omits that of deliveries.
    var isNarrated = false
    /// True while a lesson withholds the answer to its question. The median of the few values so
    /// far would look like that answer.
    var omitsMedian = false
    /// True to give the mean and p95 of the deliveries before their median.
    var measuresDeliveries = false
    /// The values so far, while none of them is complete; otherwise nil.
    var firstValues: ComparedValues?

    private var measure: LatencyMeasure { chosenMeasure ?? .standard(for: snapshot.scenario) }

    private var latencies: LatencyHistogram { snapshot.statistics.latencies(measure) }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        measure.title(within: columns, note: snapshot.statistics.sinceNote)
    }

    func summary(within columns: Int) -> StyledText {
        guard !snapshot.hasHiddenValues else { return .faint("true latencies unknown") }

        let earlier =
            earlierRun.map { Self.outlineKey("earlier") + quantiles(of: $0.statistics.propagation) }
            ?? .empty
        if hasMean, latencies.count > 0, firstBacklog == nil {
            return .joining([line(.empty, latencies, width: columns), earlier], within: columns)
        }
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
        guard !snapshot.hasHiddenValues || measure == .stable else {
            let text =
                snapshot.areOutcomesKnown
                ? "Unknown: one value was not found in the messages. Is a 0 left out?"
                : "Unknown: some values were not found in the messages. See --value-keys."
            return canvas.write(text, wrappedIn: area)
        }

        let earlierLatencies = earlierLatencies
        guard latencies.count > 0 || earlierLatencies != nil || measure == .delivery else {
            return canvas.write(placeholder, wrappedIn: area)
        }

        let smallest = LatencyChart.smallestLive
        let lines = lines(width: area.columns)
        guard area.rows > smallest.rows && area.columns >= smallest.columns else {
            return canvas.write(lines, in: area)
        }

        let shown = Array(lines.prefix(area.rows - smallest.rows))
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

    /// True if times are shown without jitter. Stable latencies are estimates, and not multiples of
    /// a hop.
    private var isNominal: Bool { measure != .stable && !isChallengeLoad && !isJudged }

    private var hasMean: Bool { measuresDeliveries && measure == .delivery }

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
        if measure == .delivery, let firstBacklog {
            // A warning would count the same deliveries again, as values, and with earlier values.
            let isRepeatedByWarning = warning != nil && firstValues?.backlog.heldUp.deliveries != 0
            if !isRepeatedByWarning { lines.append(firstBacklog) }
        } else {
            lines.append(mainLine(width: width))
        }

        // 2. The figures to compare them with.
        if let earlierLatencies { lines.append(earlierLine(of: earlierLatencies, width: width)) }
        if showsTwoMeasures {
            let other: LatencyMeasure = measure == .stable ? .lastNode : .stable
            if other == .lastNode || snapshot.stableLatencies != nil {
                let name = StyledText.label(Self.name(of: other))
                lines.append(line(name, snapshot.statistics.latencies(other), width: width))
            }
        }

        // 3. A warning comes third at the latest.
        if let warning { lines.insert(warning, at: min(2, lines.count)) }
        return lines
    }

    /// True if a second measure is given for comparison, as in the challenges and in judged runs.
    private var showsTwoMeasures: Bool {
        (isChallengeLoad || isJudged) && !isBrief && !snapshot.hasHiddenValues
    }

    /// Returns the quantiles of the histogram, and the number of deliveries that a fault delayed.
    private func mainLine(width: Int) -> StyledText {
        var name = showsTwoMeasures && width >= 44 ? Self.name(of: measure) : ""
        if isNarrated && measure == .stable && name.isEmpty { name = "stable " }
        let showsOnlyMaximum = omitsMedian || (isNarrated && measure == .delivery)
        let figures =
            showsOnlyMaximum
            ? quantiles([], of: latencies) : line(.label(name), latencies, width: width)

        let lateCount = snapshot.statistics.lateCount
        guard measure == .delivery, lateCount > 0, !isNarrated else { return figures }
        let late = StyledText("\(lateCount.grouped) late", .lagging)
        return .joining([figures, late], by: ", ", within: max(width, figures.columns))
    }

    /// Returns the quantiles of the earlier run, with the key that hides it if there is room.
    private func earlierLine(of latencies: LatencyHistogram, width: Int) -> StyledText {
        let title = Self.outlineKey("earlier")
        let hint = StyledText.label(", Esc hides")
        let choices: [StyledText] = [
            line(title, latencies, width: width - hint.columns) + hint,
            line(title, latencies, width: width),
        ]
        return choices.first { $0.columns <= width } ?? title
    }

    /// The number of deliveries that the first values still need, which replaces the quantiles; nil
    /// once a value has finished.
    private var firstBacklog: StyledText? {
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

    /// Returns the key to the outline in the chart: `╭╮ earlier `.
    private static func outlineKey(_ name: String) -> StyledText {
        StyledText("╭╮ ", .comparison) + .label("\(name) ")
    }

    /// Returns a warning about values that the latencies leave out; nil if there are none.
    private func warning(within width: Int) -> StyledText? {
        let groups = snapshot.missingValues
        guard let first = groups.first else { return nil }
        // The verdict counts only values that no read returned. A second count would confuse.
        if isJudged { return StyledText("lost values are only in stable", .fail) }

        let count = groups.reduce(0) { $0 + $1.count }
        let whole = groups.map(\.text).joined(separator: ", ")
        let isFinal = snapshot.phase == .finished || groups.allSatisfy(\.state.hasStopped)
        let brief =
            "\(count.grouped("value is", plural: "values are")) \(isFinal ? "missing" : "held up")"
        return StyledText(
            whole.columns <= width ? whole : brief,
            first.state == .diedOut(isCutOff: false) ? .warning : .fail)
    }

    /// Returns as many quantiles as fit after `start`.
    private func line(_ start: StyledText, _ latencies: LatencyHistogram, width: Int) -> StyledText
    {
        if hasMean, let text = lineWithMean(start, latencies, width: width) { return text }

        let choices: [(percents: [Int], isTight: Bool)] = [
            ([50, 95, 99], false), ([50, 95], false), ([50, 95], true), ([50], false), ([50], true),
        ]
        for (percents, isTight) in choices where !isBrief || percents == [50] {
            let text = start + quantiles(percents, of: latencies, isTight: isTight)
            if text.columns <= width { return text }
        }
        return start + quantiles([], of: latencies)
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

    /// Returns these percentiles and the maximum: `median 470  p95 700  max 700 ms`. A tight text
    /// has single spaces and no unit.
    private func quantiles(
        _ percents: [Int] = [50], of latencies: LatencyHistogram, isTight: Bool = false
    ) -> StyledText {
        let parts = (percents + [100]).map { percent -> StyledText in
            let name = Self.name(ofPercentile: percent)
            let latency = latencies.quantile(Double(percent) / 100).map {
                isNominal ? snapshot.nominalTime($0) : $0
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
        self.init(
            snapshot: cluster.snapshot, scale: preferences.latencyScale,
            earlierRun: cluster.details.earlierRun, isJudged: cluster.realNodes?.verdict != nil,
            chosenMeasure: preferences.measure(of: cluster, in: mode), isBrief: view == .map,
            isNarrated: mode.traits.isNarrated,
            omitsMedian: mode.traits.withholdsAnswer
                && cluster.snapshot.scenario.workload.rate == 0,
            measuresDeliveries: cluster.measuresDeliveries,
            firstValues: cluster.details.firstValues)
    }
}

extension ClusterSnapshot {
    /// The stable latencies, as Maelstrom would measure them; nil until a read has missed a value,
    /// because they are all zero before that.
    var stableLatencies: LatencyHistogram? {
        guard let maximum = statistics.stable.maximum, maximum > .zero else { return nil }
        return statistics.stable
    }
}

extension RunFigures {
    /// The suffix of a title if the statistics were reset by a change: `, since 1:12`.
    var sinceNote: String { since > .zero ? ", since \(since.briefClock)" : "" }
}

extension LatencyMeasure {
    /// Returns the longest title of a histogram that fits, with `note` if there is room.
    func title(within columns: Int, note: String = "") -> String {
        let subjects = [descriptions[0] + note] + descriptions
        return subjects.map { "latency ── \($0)" }.first { $0.columns <= columns } ?? "latency"
    }
}

extension LatencyChart.Growth {
    /// Creates the expectations for a histogram of `measure`.
    init(of measure: LatencyMeasure, in scenario: Scenario) {
        // A challenge has so many values that its axis can follow them from the lowest limit on.
        let isJudged = measure == .stable && ChallengeLimits.areMeant(for: scenario)
        self.init(
            expectedLatency: isJudged
                ? ChallengeLimits.challenge3d.median : scenario.expectedTime(),
            samplesPerValue: measure == .delivery ? scenario.nodeCount - 1 : 1)
        if measure != .stable { hop = scenario.constantHop }
    }
}

extension Scenario {
    /// The time of each hop, for the axis of a histogram; zero if it varies.
    var constantHop: TimeSpan {
        guard network.latency.distribution == .constant, network.hasEqualLinks,
            broadcastProtocol.batching == .eager, !hasSlowSenders
        else { return .zero }
        return network.latency.mean
    }
}
