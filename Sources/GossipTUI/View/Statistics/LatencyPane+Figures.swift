import Drawing
import Engine
import Text

/// The lines below the histogram of `LatencyPane`. Each of them may be absent:
///
/// ```
///  stable  median 470  max 700 ms            the histogram's own figures
///  ╭╮ earlier median 400  max 800 ms         those of the run before the user changed it
///  2 values are missing                      a warning about missing values
///  true    median 500  max 800 ms            those of a second measure
/// ```
extension LatencyPane {
    private static let minColumnsForName = 44

    /// Returns the lines, the most important first: the last lines are cut if rows are short.
    func figureLines(width: Int) -> [StyledText] {
        let warning = missingValuesWarning(within: width)
        let own = ownLine(width: width, warnsOfMissingValues: warning != nil)
        let earlier = earlierLatencies.map { earlierLine(of: $0, width: width) }
        let secondMeasure = secondMeasureLine(width: width)

        // The warning follows the first two lines of figures that are present.
        var lines = [own, earlier, secondMeasure].compactMap(\.self)
        if let warning { lines.insert(warning, at: min(2, lines.count)) }
        return lines
    }

    /// True if the stable latency and another measure are both given. The full pane does that for
    /// runs that are rated by the clients' reads: the challenges, and tests of real nodes.
    private var showsTwoMeasures: Bool {
        (isChallengeLoad || figureOptions.hasVerdict) && !figureOptions.isBrief
            && areTrueLatenciesKnown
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

    // MARK: The histogram's own figures

    /// Returns the histogram's quantiles or, while it is too early for them, a count of the
    /// deliveries that are missing or under way.
    private func ownLine(width: Int, warnsOfMissingValues: Bool) -> StyledText? {
        guard measure == .delivery else { return quantilesAndLateCount(width: width) }
        if let missingDeliveriesLine {
            // This line also reports values that do not arrive, and one such line is enough.
            return warnsOfMissingValues ? nil : missingDeliveriesLine
        }
        return underWayLine ?? quantilesAndLateCount(width: width)
    }

    /// Returns the quantiles of the histogram, and the number of deliveries that a fault delayed.
    private func quantilesAndLateCount(width: Int) -> StyledText {
        // A lesson's text may quote the median of the true latencies. A median of the deliveries
        // could put a different number beside it.
        let medianWouldContradictLesson = figureOptions.isInLesson && measure == .delivery
        let showsOnlyMaximum = figureOptions.omitsMedian || medianWouldContradictLesson
        let figures =
            showsOnlyMaximum
            ? maximum(of: latencies)
            : fittingQuantiles(of: latencies, after: .label(ownName(width: width)), width: width)

        let lateCount = snapshot.statistics.lateDeliveryCount
        guard measure == .delivery, lateCount > 0, !figureOptions.isInLesson else { return figures }
        let late = StyledText("\(lateCount.grouped) late", .lagging)
        // The count is dropped if it does not fit, but the figures always stay.
        return .joining([figures, late], by: ", ", within: max(width, figures.columns))
    }

    /// Returns the word before the histogram's quantiles; empty if they need none, or lack room.
    private func ownName(width: Int) -> String {
        if showsTwoMeasures && width >= Self.minColumnsForName { return Self.name(of: measure) }
        // Without its name, a stable median would pass for the true median of a lesson's text.
        return figureOptions.isInLesson && measure == .stable ? "stable " : ""
    }

    // MARK: Before there are quantiles

    // The *first values* are those since the start of the run or the latest change of the settings.
    // While they are all still spreading, the slowest deliveries are yet to come, so quantiles
    // would be too low. Once one has reached every node, `progressOfFirstValues` is nil.

    /// The line that stands in for the quantiles of the deliveries; nil if there is none.
    private var outstandingDeliveriesLine: StyledText? { missingDeliveriesLine ?? underWayLine }

    /// A line such as `5 deliveries missing`; nil unless a first value will reach some nodes late.
    private var missingDeliveriesLine: StyledText? {
        guard let progress = figureOptions.progressOfFirstValues else { return nil }
        let missing = progress.backlog.missing
        guard missing.deliveryCount > 0, !progress.backlog.hasStoppedValue else { return nil }
        return StyledText("\(deliveries(in: missing)) missing", .lagging)
    }

    /// A line such as `12 deliveries under way`; nil if the first values have no such delivery,
    /// or if enough of them have finished spreading. A value can finish without reaching every
    /// node, by dying out.
    private var underWayLine: StyledText? {
        guard let progress = figureOptions.progressOfFirstValues else { return nil }
        let underWay = progress.backlog.underWay
        guard underWay.deliveryCount > 0, !progress.hasEnoughFinishedValues else { return nil }
        return .label("\(deliveries(in: underWay)) under way")
    }

    private func deliveries(in count: Backlog.Count) -> String {
        count.deliveryCount.groupedWithNoun("delivery", plural: "deliveries")
    }

    // MARK: Figures for comparison

    /// The legend of the outline in the chart.
    private static var earlierRunLegend: StyledText {
        StyledText("╭╮ ", .comparison) + .label("earlier ")
    }

    /// Returns the quantiles of the earlier run, with a hint on hiding it if there is room.
    private func earlierLine(of latencies: LatencyHistogram, width: Int) -> StyledText {
        let title = Self.earlierRunLegend
        let hint = StyledText.label(", Esc hides")
        let choices: [StyledText] = [
            fittingQuantiles(of: latencies, after: title, width: width - hint.columns) + hint,
            fittingQuantiles(of: latencies, after: title, width: width),
        ]
        return choices.first { $0.columns <= width } ?? title
    }

    /// Returns the true latencies below a histogram of stable latencies, and the stable latencies
    /// below any other; nil if no second measure is shown, or the stable latencies are unknown.
    private func secondMeasureLine(width: Int) -> StyledText? {
        guard showsTwoMeasures else { return nil }
        let other: LatencyMeasure = measure == .stable ? .lastNode : .stable
        if other == .stable && snapshot.stableLatencies == nil { return nil }
        return fittingQuantiles(
            of: snapshot.statistics.latencies(other), after: .label(Self.name(of: other)),
            width: width)
    }

    // MARK: Missing values

    /// Returns a warning about values that are missing, and so have no true latency; nil
    /// if there are none.
    private func missingValuesWarning(within width: Int) -> StyledText? {
        let missing = snapshot.missingEntries
        guard !missing.isEmpty else { return nil }

        // A finished test of real programs has a verdict, which counts the lost values already.
        // Explain instead why the lines `stable` and `true` can be far apart: at the end of a run,
        // the stable latencies include values that never reached every node.
        if figureOptions.hasVerdict { return StyledText("lost values are only in stable", .fail) }

        // Values that have died out, with no message lost and no link cut, get the milder style.
        let hasDiedOutByItself = missing.allSatisfy { $0.state == .diedOut(isCutOff: false) }
        let style: Style = hasDiedOutByItself ? .warning : .fail

        // The reason is given if all the values have the same, and no fault is in their way now.
        let groups = snapshot.missingValues
        if groups.count == 1, groups[0].count == missing.count, !snapshot.hasBlockingFault,
            groups[0].text.displayWidth <= width
        {
            return StyledText(groups[0].text, style)
        }
        let values = missing.count.groupedWithNoun("value is", plural: "values are")
        return StyledText("\(values) missing", style)
    }

    // MARK: Quantiles

    /// A form of the line: the percentiles before the maximum, and their spacing.
    private struct Form {
        let percents: [Int]
        /// True for single spaces and no unit.
        var isTight = false
    }

    private var showsMean: Bool { figureOptions.measuresDeliveries && measure == .delivery }

    /// Returns `start`, followed by as many quantiles as fit into `width`, and at least by the
    /// maximum: `median 470  p95 700  p99 700  max 700 ms`, or `median 470 max 700`.
    private func fittingQuantiles(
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
            let latency = latencies.quantile(Double(percent) / 100).map(shownTime)
            return .label("\(name) ") + .metric(latency?.wholeMilliseconds ?? "—")
        }
        return isTight ? .joining(parts, by: " ") : .joining(parts) + .label(" ms")
    }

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

    // MARK: The summary
    //
    // The one-line form of `LatencyPane`, for a screen that has no room for its histogram.
    //
    // ```
    //  last node: median 400  max 500 ms  ╭╮ earlier median 400  max 800 ms
    // ```
    //
    // The first part normally gives the propagation times. The second part appears if there is an
    // `earlierRun`, and gives its propagation times.

    func summary(within columns: Int) -> StyledText {
        guard areTrueLatenciesKnown else { return .faint("true latencies unknown") }
        guard showsDeliveryFigures else { return propagationSummary(within: columns) }

        let deliveryFigures = fittingQuantiles(of: latencies, width: columns)
        return .joining([deliveryFigures, earlierRunFigures], within: columns)
    }

    /// True if the first part gives the times of the deliveries instead. It follows the full pane,
    /// which shows their mean once it has no count such as `12 deliveries under way` to show in its
    /// place.
    private var showsDeliveryFigures: Bool {
        showsMean && latencies.count > 0 && outstandingDeliveriesLine == nil
    }

    /// The second part of the line; empty if there is no earlier run. It gives propagation times
    /// even after figures of deliveries, with which they are not comparable.
    private var earlierRunFigures: StyledText {
        guard let earlierRun else { return .empty }
        return Self.earlierRunLegend + quantiles(of: earlierRun.statistics.propagation)
    }

    /// Returns the usual line. A run with the load of the challenges adds the stable latencies,
    /// which those limit.
    private func propagationSummary(within columns: Int) -> StyledText {
        let propagation = snapshot.statistics.propagation
        guard propagation.count > 0 else {
            return .joining([.faint("no value complete yet"), earlierRunFigures], within: columns)
        }
        let times = quantiles(of: propagation)
        let namedTimes = .label("last node: ") + times
        let lastNode = namedTimes.columns <= columns ? namedTimes : times

        let stable = snapshot.statistics.stable
        let stableFigures =
            isChallengeLoad && stable.count > 0 ? .label("stable ") + quantiles(of: stable) : .empty
        return .joining([lastNode, earlierRunFigures, stableFigures], within: columns)
    }
}
