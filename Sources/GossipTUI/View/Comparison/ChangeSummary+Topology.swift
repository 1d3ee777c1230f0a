import Drawing
import Engine
import Text

/// The summary of a change of topology. The bars show the maximum latency that was measured on each
/// topology, and the title names the winner by those bars. The previous topology is the `baseline`
/// side, and the present one the `changed` side.
///
/// `TopologyExplanation` words the two sentences below the bars:
///
///                               first (`reasonWordings`)    second (`consequenceWordings`)
///     usually                   the graphs' distances       a consequence of their shapes
///     nothing is measured yet   the graphs' distances       the user's next step, if any
///     nodes lack values         on which topology           why
///     gossip distorts a time    a remark about that         the graphs' distances
extension ChangeSummary {
    /// The largest difference between two times that is put down to the jitter of messages.
    private static let jitterAllowance = TimeSpan.milliseconds(2)

    /// Fills in the summary, as far as the values have been measured.
    mutating func compare(
        _ topologies: TopologyComparison, in comparison: Comparison, by measure: LatencyMeasure,
        with commands: ClusterCommands
    ) {
        let snapshot = commands.snapshot
        let names = comparison.change.difference.sideLabels.map(\.short)
        let explanation = TopologyExplanation(topologies, of: comparison, in: snapshot)
        titles = ["\(names.changed) against \(names.baseline)"]

        guard let sides = comparison.measuredSides else {
            let purposes = ["compare \(names.changed) and \(names.baseline)", "compare them"]
            let advice = comparison.nextStepAdvice(to: purposes, with: commands)
            reasonWordings = explanation.distanceWordings
            consequenceWordings = advice.isEmpty ? explanation.consequenceWordings : advice
            return
        }

        headings = measure.maximumHeadings(from: sides.changed.origin.map { snapshot.names[$0] })
        var sideBars = Pair { Self.bar(of: sides[$0], names[$0], measure, in: snapshot) }
        sideBars.baseline.style = .faint

        // A side *misses* a node if the node still lacks a value, and will get it late or never.
        let sidesWithMisses = sides.sides(where: \.backlog.expectsLateOrMissing)
        guard sidesWithMisses.isEmpty else {
            reportMisses(on: sidesWithMisses, of: sides, in: sideBars)
            reasonWordings = explanation.missedNodesWordings(of: sides)
            consequenceWordings = explanation.causeOfMisses
            return
        }

        bars = sideBars.both
        let isPresentTimeKnown = sides.changed.maximum(measure) != nil
        if isPresentTimeKnown { mainFigure = (sideBars.changed.number, "ms, \(names.changed)") }

        var gossipRemark: [String] = []
        if let maxima = sides.maxima(measure, in: snapshot) {
            titles = Self.verdict(on: sideBars, with: maxima)
            if explanation.isDecidedByGossip(maxima) { titles = titles.map { "\($0), by luck" } }
            gossipRemark = explanation.gossipRemark(on: maxima, measure)
        }

        if gossipRemark.isEmpty {
            reasonWordings = explanation.distanceWordings
            consequenceWordings = explanation.consequenceWordings
        } else {
            reasonWordings = gossipRemark
            consequenceWordings = explanation.distanceWordings
        }
    }

    /// Names the one or two `sidesWithMisses` in the title, and shows a word in place of their
    /// times. Such a time covers only the nodes that were reached, and would look too fast.
    private mutating func reportMisses(
        on sidesWithMisses: [ComparisonSide], of values: Pair<ComparedValues>,
        in measuredBars: Pair<Bar>
    ) {
        // Such a side gets a bar twice as long as any measured bar. The minimum keeps that bar
        // visible if no time has been measured at all.
        let minimumLength = 0.001
        let longest = max(minimumLength, measuredBars.baseline.length, measuredBars.changed.length)

        let names = measuredBars.map(\.label)
        var sideBars = measuredBars
        for side in sidesWithMisses {
            let hasLostValues = values[side].backlog.missing.valueCount > 0
            // The `blockedDeliveriesWord` is "blocked", "overdue" or "unfinished".
            let word = hasLostValues ? "never" : values[side].blockedDeliveriesWord
            sideBars[side] = Bar(
                label: names[side], length: 2 * longest, number: word, style: .lagging)
        }
        bars = sideBars.both

        let doBothMiss = sidesWithMisses.count > 1
        let subject = doBothMiss ? "both miss" : "\(names[sidesWithMisses[0]]) misses"
        titles = ["\(subject) some nodes", "some nodes are missed"]
    }

    /// Returns the titles that say what the `bars` show, whose `times` are known. A winner must
    /// lead by more than 5 % (`areTied`), and by more than `jitterAllowance`.
    private static func verdict(on bars: Pair<Bar>, with times: Pair<TimeSpan>) -> [String] {
        let names = bars.map(\.label)
        guard bars.differs(in: \.number) else {
            return ["\(names.changed) ties with \(names.baseline)", "a tie"]
        }

        let winner: ComparisonSide = times.baseline < times.changed ? .baseline : .changed
        let isJitter = times[winner.opposite] - times[winner] <= jitterAllowance
        guard !isJitter, !RaceCourse.areTied(times.baseline, times.changed) else {
            return ["\(names.changed) is close to \(names.baseline)", "nearly a tie"]
        }
        return ["\(names[winner]) beats \(names[winner.opposite])", "\(names[winner]) wins"]
    }

    /// Returns the bar of a side's maximum latency; an empty bar if there is no maximum.
    private static func bar(
        of side: ComparedValues, _ label: String, _ measure: LatencyMeasure,
        in snapshot: ClusterSnapshot
    ) -> Bar {
        guard let maximum = side.maximum(measure) else {
            let isWaitingForValues = !side.hasEnoughFinishedValues
            return Bar(label: label, length: 0, number: isWaitingForValues ? "pending" : "–")
        }

        // `shownTime` removes the jitter where it can, so that 603 ms show as 600.
        let time = snapshot.shownTime(maximum, measure, of: side)
        return Bar(label: label, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms")
    }
}
