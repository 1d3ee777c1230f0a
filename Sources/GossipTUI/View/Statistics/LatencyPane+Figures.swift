import Drawing
import Engine
import Text

/// The lines below the histogram of `LatencyPane`. Each of them may be absent:
///
/// ```
///  stable  median 470  max 700 ms            the histogram's own figures
///  ╭╮ earlier median 400  max 800 ms         those of the run before the user changed it
///  2 values are missing                      a warning
///  true    median 500  max 800 ms            those of a second measure
/// ```
///
/// The *true* latency is the time until the last node has a value, and the *stable* latency is an
/// estimate of it from the clients' reads. A *delivery* is the arrival of one value at one node.
extension LatencyPane {
    /// The narrowest pane in which the first line of figures begins with the name of its measure.
    private static let minColumnsForName = 44

    /// Returns the lines, the most important first: the last lines are cut if rows are short.
    func figureLines(width: Int) -> [StyledText] {
        let warning = warning(within: width)
        let own = ownLine(width: width, hasWarning: warning != nil)
        let earlier = earlierLatencies.map { earlierLine(of: $0, width: width) }
        let secondMeasure = secondMeasureLine(width: width)

        // The warning follows the first two lines of figures that are present.
        var lines = [own, earlier, secondMeasure].compactMap(\.self)
        if let warning { lines.insert(warning, at: min(2, lines.count)) }
        return lines
    }

    /// True if the stable latency and another measure are given side by side. That needs:
    ///
    /// - a run that is rated by the clients' reads: it has the load of Fly.io's challenges
    ///   (`isChallengeLoad`), or it tests real programs and has its verdict (`hasVerdict`);
    /// - the full pane, and not the short one of the map view (`isBrief`);
    /// - known times of arrival (`areTrueLatenciesKnown`).
    private var showsTwoMeasures: Bool {
        (isChallengeLoad || hasVerdict) && !isBrief && areTrueLatenciesKnown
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

    /// Returns the histogram's quantiles, or `outstandingDeliveriesLine` in their place; nil if the
    /// warning makes that line redundant.
    private func ownLine(width: Int, hasWarning: Bool) -> StyledText? {
        guard measure == .delivery, let outstandingDeliveriesLine else {
            return quantilesAndLateCount(width: width)
        }

        // A line on held-up deliveries says that values are not getting through. So does the
        // warning, and one such line is enough. The quantiles do not take the free place, because
        // they would still be too low.
        let heldUpCount = progressOfFirstValues?.backlog.blocked.deliveries ?? 0
        let isCoveredByWarning = hasWarning && heldUpCount > 0
        return isCoveredByWarning ? nil : outstandingDeliveriesLine
    }

    /// The line `12 deliveries pending` or, if a fault holds some up, `5 deliveries blocked`; nil
    /// if neither applies.
    ///
    /// It stands in for the quantiles at the start of a run and after a change of the settings.
    /// Only the quickest deliveries have happened then, so quantiles would be too low.
    ///
    /// `progressOfFirstValues` describes the values sent under the present settings, and becomes nil once one
    /// of them has reached every node. Its `backlog` counts the deliveries that are still due.
    var outstandingDeliveriesLine: StyledText? {
        guard let progressOfFirstValues else { return nil }
        let pending = progressOfFirstValues.backlog.pending
        let heldUp = progressOfFirstValues.backlog.blocked
        func words(_ count: Backlog.Count, _ state: String) -> String {
            "\(count.deliveries.grouped("delivery", plural: "deliveries")) \(state)"
        }

        if heldUp.deliveries > 0 {
            return StyledText(words(heldUp, progressOfFirstValues.blockedDeliveriesWord), .lagging)
        }

        let isSpreading = pending.deliveries > 0 && !progressOfFirstValues.hasFinishedValue
        return isSpreading ? .label(words(pending, "pending")) : nil
    }

    /// True if the pane stands beside the text of a lesson. `isNarrated` is the general name for
    /// that among the traits of the dashboard's modes.
    private var isInLesson: Bool { isNarrated }

    /// True if the median is that of the deliveries, whereas the lesson beside the pane uses
    /// "median" for the time to the last node. The user would see two different medians.
    private var wouldMedianContradictLesson: Bool { isInLesson && measure == .delivery }

    /// Returns the quantiles of the histogram, and the number of deliveries that a fault delayed.
    private func quantilesAndLateCount(width: Int) -> StyledText {
        // A lesson sets `omitsMedian` while a median could pass for the answer to its question.
        let showsOnlyMaximum = omitsMedian || wouldMedianContradictLesson
        let figures =
            showsOnlyMaximum
            ? maximum(of: latencies)
            : fittingQuantiles(of: latencies, after: .label(ownName(width: width)), width: width)

        let lateCount = snapshot.statistics.lateDeliveryCount
        guard measure == .delivery, lateCount > 0, !isInLesson else { return figures }
        let late = StyledText("\(lateCount.grouped) late", .lagging)
        // The count is dropped if it does not fit, but the figures always stay.
        return .joining([figures, late], by: ", ", within: max(width, figures.columns))
    }

    /// Returns the word before the histogram's quantiles; empty if they need none, or lack room.
    private func ownName(width: Int) -> String {
        if showsTwoMeasures && width >= Self.minColumnsForName { return Self.name(of: measure) }
        // In a lesson's text, "median" means the true median. A stable median without its name
        // would seem to contradict that text.
        return isInLesson && measure == .stable ? "stable " : ""
    }

    // MARK: Figures for comparison

    /// The legend of the outline in the chart.
    static var outlineLegend: StyledText {
        StyledText("╭╮ ", .comparison) + .label("earlier ")
    }

    /// Returns the quantiles of the earlier run, with a hint on hiding it if there is room.
    private func earlierLine(of latencies: LatencyHistogram, width: Int) -> StyledText {
        let title = Self.outlineLegend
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

    // MARK: The warning

    /// Returns a warning about values that have failed to reach every node, and so have no true
    /// latency; nil if there are none.
    private func warning(within width: Int) -> StyledText? {
        let groups = snapshot.missingValues
        guard let largest = groups.first else { return nil }

        // The verdict on real programs already counts the lost values. A second count here could
        // differ, so this warning has no number. It explains why the two measures may disagree. A
        // true latency needs an arrival at every node, which a lost value lacks. The stable
        // latencies go by the clients' reads instead, so they alone can include such a value.
        if hasVerdict { return StyledText("lost values are only in stable", .fail) }

        let count = groups.reduce(0) { $0 + $1.count }
        let detailed = groups.map(\.text).joined(separator: ", ")
        let isFinal = snapshot.phase == .finished || groups.allSatisfy(\.state.hasStopped)
        let brief =
            "\(count.grouped("value is", plural: "values are")) \(isFinal ? "missing" : "held up")"
        // A value that has died out, with no message lost and no link cut, gets the milder style.
        let hasDiedOutByItself = largest.state == .diedOut(isCutOff: false)
        let style: Style = hasDiedOutByItself ? .warning : .fail
        return StyledText(detailed.columns <= width ? detailed : brief, style)
    }
}
