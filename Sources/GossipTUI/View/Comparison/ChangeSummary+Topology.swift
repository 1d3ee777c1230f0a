import Drawing
import Engine
import Text

/// The summary of a change of topology. The bars show the maximum latency that was measured on each
/// topology, and the title names the winner by those bars. The sentences, which come from
/// `TopologyExplanation`, explain the result by the shapes of the two graphs.
extension ChangeSummary {
    /// The largest difference between two times that is put down to the jitter of messages.
    private static let jitterAllowance = TimeSpan.milliseconds(2)

    /// Fills in the summary, as far as the values have been measured. The `baseline` side is the
    /// previous topology, and the `changed` side the present one.
    mutating func compare(
        _ topologies: TopologyComparison, in comparison: Comparison, by measure: LatencyMeasure,
        with commands: ClusterCommands
    ) {
        let snapshot = commands.snapshot
        let names = comparison.change.difference.sideLabels.map(\.short)
        let explanation = TopologyExplanation(topologies, of: comparison, in: snapshot)
        titles = ["\(names.changed) against \(names.baseline)"]
        reasonWordings = explanation.distanceWordings

        // 1. Without measured values, there are no bars and no winner.
        guard let sides = comparison.measuredSides else {
            let purposes = ["compare \(names.changed) and \(names.baseline)", "compare them"]
            let advice = comparison.nextStepAdvice(to: purposes, with: commands)
            consequenceWordings = advice.isEmpty ? explanation.consequenceWordings : advice
            return
        }

        headings = measure.maximumHeadings(from: sides.changed.origin.map { snapshot.names[$0] })
        var pair = Pair { Self.bar(of: sides[$0], names[$0], measure, in: snapshot) }
        pair.baseline.style = .faint

        // 2. A side is *disturbed* if some delivery will be late, or will never happen. Its time is
        // not shown: it covers only the nodes that were reached, and would make the side look fast.
        guard !sides.isDisturbed else {
            reportMissedNodes(of: sides, in: pair)
            reasonWordings = explanation.missedNodesWordings(of: sides)
            consequenceWordings = explanation.causeOfMisses
            return
        }

        bars = pair.both
        consequenceWordings = explanation.consequenceWordings
        let isPresentTimeKnown = sides.changed.maximum(measure) != nil
        if isPresentTimeKnown { mainFigure = (pair.changed.number, "ms, \(names.changed)") }

        // 3. Once both times are known, the title names the winner.
        guard let maxima = sides.maxima(measure, in: snapshot) else { return }
        titles = Self.verdict(on: pair, with: maxima)
        if explanation.isDecidedByGossip(maxima) { titles = titles.map { "\($0), by luck" } }

        // 4. Gossip between random peers can make a time longer or shorter than the links explain.
        // A remark about that comes first, and the distances move to the second sentence.
        let remark = explanation.gossipRemark(on: maxima, measure)
        if !remark.isEmpty {
            reasonWordings = remark
            consequenceWordings = explanation.distanceWordings
        }
    }

    /// Shows the `pair` of bars, with a word in place of the time of each side that misses nodes,
    /// and names those sides in the title. At least one side must miss nodes.
    private mutating func reportMissedNodes(of sides: Pair<ComparedValues>, in pair: Pair<Bar>) {
        // A failing side gets a bar twice as long as any measured bar. The minimum keeps that bar
        // visible if no time has been measured at all.
        let minimumLength = 0.001
        let failureLength = 2 * max(minimumLength, pair.baseline.length, pair.changed.length)

        let failing = sides.sides(where: \.backlog.expectsLateOrMissing)
        var pair = pair
        for side in failing {
            let hasLostValues = sides[side].backlog.missing.valueCount > 0
            // The `blockedDeliveriesWord` is "blocked", "overdue" or "unfinished".
            let word = hasLostValues ? "never" : sides[side].blockedDeliveriesWord
            pair[side] = Bar(
                label: pair[side].label, length: failureLength, number: word, style: .lagging)
        }
        bars = pair.both

        let subject = failing.count > 1 ? "both miss" : "\(pair[failing[0]].label) misses"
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

    /// Returns the bar of a side's maximum latency; an empty bar while there is no maximum. That
    /// bar says "pending" until enough values have finished spreading, and has a dash afterwards.
    private static func bar(
        of side: ComparedValues, _ label: String, _ measure: LatencyMeasure,
        in snapshot: ClusterSnapshot
    ) -> Bar {
        guard let maximum = side.maximum(measure) else {
            return Bar(
                label: label, length: 0, number: side.hasEnoughFinishedValues ? "–" : "pending")
        }

        // `shownTime` removes the jitter where it can, so that 603 ms show as 600.
        let time = snapshot.shownTime(maximum, measure, of: side)
        return Bar(label: label, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms")
    }
}
