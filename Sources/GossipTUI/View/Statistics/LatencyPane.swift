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
    /// True beside a lesson's text, whose `median` is neither the stable median nor the median of
    /// the deliveries. The pane then names the first, and omits the second.
    var isNarrated = false
    /// True before a lesson's question, which the median of its few values would seem to answer.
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
            earlierRun.map { Self.outline("earlier") + quantiles(of: $0.statistics.propagation) }
            ?? .empty
        if hasMean, latencies.count > 0, firstBacklog == nil {
            return .joining([line(.empty, latencies, width: columns), earlier], within: columns)
        }
        guard propagation.count > 0 else {
            return .joining([.faint("no value complete yet"), earlier], within: columns)
        }
        let stable = snapshot.statistics.stable
        let estimate =
            areLimitsMeant && stable.count > 0 ? .label("stable ") + quantiles(of: stable) : .empty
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
        let comparison = comparison
        guard latencies.count > 0 || comparison != nil || measure == .delivery else {
            return canvas.write(placeholder, wrappedIn: area)
        }
        let smallest = LatencyChart.smallestLive
        let lines = lines(width: area.columns)
        guard area.rows > smallest.rows && area.columns >= smallest.columns else {
            return canvas.write(lines, in: area)
        }
        let shown = Array(lines.prefix(area.rows - smallest.rows))
        var chart = LatencyChart(
            latencies: latencies, hasLimits: areLimitsMeant && measure == .stable, scale: scale,
            comparison: comparison)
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
    private var isNominal: Bool { measure != .stable && !areLimitsMeant && !isJudged }

    private var hasMean: Bool { measuresDeliveries && measure == .delivery }

    private var propagation: LatencyHistogram { snapshot.statistics.propagation }

    private var areLimitsMeant: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// The latencies of the outline; nil if there is no earlier run.
    private var comparison: LatencyHistogram? { earlierRun?.statistics.latencies(measure) }

    /// Returns the lines below the chart, the most important first.
    private func lines(width: Int) -> [StyledText] {
        // Two measures are compared only in the challenges and in judged runs.
        let hasBoth = (areLimitsMeant || isJudged) && !isBrief && !snapshot.hasHiddenValues
        var name = hasBoth && width >= 44 ? Self.name(of: measure) : ""
        if isNarrated && measure == .stable && name.isEmpty { name = "stable " }
        var lines = [
            omitsMedian || (isNarrated && measure == .delivery)
                ? quantiles([], of: latencies) : line(.label(name), latencies, width: width)
        ]
        if measure == .delivery, snapshot.statistics.lateCount > 0, !isNarrated {
            let late = StyledText("\(snapshot.statistics.lateCount.grouped) late", .lagging)
            lines[0] = .joining([lines[0], late], by: ", ", within: max(width, lines[0].columns))
        }
        let warning = warning(within: width)
        if measure == .delivery, let firstBacklog {
            // The warning counts the same deliveries as values, and includes earlier values.
            let isRepeated = warning != nil && firstValues?.backlog.heldUp.deliveries != 0
            lines = isRepeated ? [] : [firstBacklog]
        }
        if let comparison {
            let title = Self.outline("earlier")
            let hint = StyledText.label(", Esc hides")
            let choices: [StyledText] = [
                line(title, comparison, width: width - hint.columns) + hint,
                line(title, comparison, width: width),
            ]
            lines.append(choices.first { $0.columns <= width } ?? title)
        }
        if hasBoth {
            let other: LatencyMeasure = measure == .stable ? .lastNode : .stable
            if other == .lastNode || snapshot.stableLatencies != nil {
                lines.append(
                    line(
                        .label(Self.name(of: other)), snapshot.statistics.latencies(other),
                        width: width))
            }
        }
        if let warning { lines.insert(warning, at: min(2, lines.count)) }
        return lines
    }

    /// The number of deliveries that the first values still need, which replaces the quantiles; nil
    /// once a value has finished.
    private var firstBacklog: StyledText? {
        guard let firstValues else { return nil }
        let (pending, heldUp) = (firstValues.backlog.pending, firstValues.backlog.heldUp)
        func words(_ count: Backlog.Count, _ state: String) -> String {
            "\(count.deliveries.grouped("delivery", plural: "deliveries")) \(state)"
        }

        if heldUp.deliveries > 0 {
            return StyledText(words(heldUp, firstValues.heldUpWord), .lagging)
        }
        let isSpreading = pending.deliveries > 0 && !firstValues.hasFinishedValue
        return isSpreading ? .label(words(pending, "pending")) : nil
    }

    private static func name(of measure: LatencyMeasure) -> String {
        (measure == .stable ? "stable" : measure == .lastNode ? "true" : "to each").padded(to: 8)
    }

    private static func outline(_ name: String) -> StyledText {
        StyledText("╭╮ ", .comparison) + .label("\(name) ")
    }

    /// Returns a warning about values that the latencies leave out; nil if there are
    /// none.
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
        if hasMean {
            let mean =
                StyledText.label("mean ") + .metric(latencies.meanMilliseconds?.whole ?? "—")
            let lines = [[50, 95, 99], [50, 95], [95]].map {
                start + .joining([mean, quantiles($0, of: latencies)])
            }
            let tight =
                start + .joining([mean, quantiles([95], of: latencies, isTight: true)], by: " ")
            if let text = (lines + [tight]).first(where: { $0.columns <= width }) { return text }
        }
        let choices: [(percents: [Int], isTight: Bool)] = [
            ([50, 95, 99], false), ([50, 95], false), ([50, 95], true), ([50], false), ([50], true),
        ]
        for (percents, isTight) in choices where !isBrief || percents == [50] {
            let text = start + quantiles(percents, of: latencies, isTight: isTight)
            if text.columns <= width { return text }
        }
        return start + quantiles([], of: latencies)
    }

    /// Returns these percentiles and the maximum: `median 470  p95 700  max 700 ms`. A tight text
    /// has single spaces and no unit.
    private func quantiles(
        _ percents: [Int] = [50], of latencies: LatencyHistogram, isTight: Bool = false
    ) -> StyledText {
        let parts = (percents + [100]).map { percent -> StyledText in
            let name = percent == 50 ? "median" : percent == 100 ? "max" : "p\(percent)"
            let latency = latencies.quantile(Double(percent) / 100).map {
                isNominal ? snapshot.nominalTime($0) : $0
            }
            return .label("\(name) ") + .metric(latency?.wholeMilliseconds ?? "—")
        }
        return isTight ? .joining(parts, by: " ") : .joining(parts) + .label(" ms")
    }
}

extension LatencyPane {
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
        statistics.stable.maximum.map { $0 > .zero } ?? false ? statistics.stable : nil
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

/// The axis of a histogram.
extension Scenario {
    /// The time of each hop; zero if it varies.
    var constantHop: TimeSpan {
        guard network.latency.distribution == .constant, network.hasEqualLinks,
            broadcastProtocol.batching == .eager, !hasSlowSenders
        else { return .zero }
        return network.latency.mean
    }
}
