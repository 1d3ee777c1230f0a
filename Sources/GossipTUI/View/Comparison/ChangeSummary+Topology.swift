import Drawing
import Engine
import Text

/// The summary of a change of topology. The bars are the maxima of the two histograms, and the
/// title follows from the bars. The graphs only supply the explanation.
extension ChangeSummary {
    /// Fills in the summary, as far as the values have been measured. The `baseline` side is the
    /// previous topology, and the `changed` side the present one.
    mutating func compare(
        _ topologies: TopologyComparison, in comparison: Comparison, by measure: LatencyMeasure,
        with commands: ClusterCommands
    ) {
        let snapshot = commands.snapshot
        let names = comparison.change.difference.names.map(\.short)
        let explanation = TopologyExplanation(topologies, of: comparison, in: snapshot)
        titles = ["\(names.changed) against \(names.baseline)"]
        reason = explanation.distances

        // 1. Without measured values, there are no bars and no winner.
        guard let sides = comparison.sides else {
            let purposes = ["compare \(names.changed) and \(names.baseline)", "compare them"]
            let step = comparison.requiredStep(to: purposes, with: commands)
            consequence = step.isEmpty ? explanation.consequence : step
            return
        }

        headings = measure.maximumHeadings(from: sides.changed.origin.map { snapshot.names[$0] })
        var pair = Pair { Self.bar(of: sides[$0], names[$0], measure, in: snapshot) }
        pair.baseline.style = .faint

        // 2. A side that misses nodes has no time, because stopping early looks fast.
        guard !sides.isDisturbed else {
            reportMissedNodes(of: sides, in: pair)
            reason = explanation.missedNodes(of: sides)
            consequence = explanation.causeOfMisses
            return
        }

        bars = pair.both
        consequence = explanation.consequence
        let hasChangedTime = !pair.changed.unit.isEmpty
        if hasChangedTime { result = (pair.changed.number, "ms, \(names.changed)") }

        // 3. Once both times are known, the title names the winner.
        guard let maxima = sides.maxima(measure, in: snapshot) else { return }
        titles = Self.verdict(on: pair, with: maxima)
        if explanation.isDecidedByGossip(maxima) { titles = titles.map { "\($0), by luck" } }

        // 4. If gossip has distorted a time, saying so matters more than the distances.
        let remark = explanation.gossipRemark(on: maxima, measure)
        if !remark.isEmpty {
            reason = remark
            consequence = explanation.distances
        }
    }

    /// Shows the `pair` of bars, with a word in place of the time of each side that misses nodes.
    private mutating func reportMissedNodes(of sides: Pair<ComparedValues>, in pair: Pair<Bar>) {
        let longest = max(0.001, pair.baseline.length, pair.changed.length)
        let failing = sides.sides(where: \.backlog.isDisturbed)
        var pair = pair
        for side in failing {
            let word = sides[side].backlog.missing.values > 0 ? "never" : sides[side].heldUpWord
            pair[side] = Bar(
                label: pair[side].label, length: 2 * longest, number: word, style: .lagging)
        }
        bars = pair.both

        let subject = failing.count > 1 ? "both miss" : "\(pair[failing[0]].label) misses"
        titles = ["\(subject) some nodes", "some nodes are missed"]
    }

    /// Returns the titles that say what the `bars` show, whose `times` are known. A winner must
    /// lead by more than 5 %, as in a race, and by more than the jitter.
    private static func verdict(on bars: Pair<Bar>, with times: Pair<TimeSpan>) -> [String] {
        let names = bars.map(\.label)
        guard bars.differs(in: \.number) else {
            return ["\(names.changed) ties with \(names.baseline)", "a tie"]
        }

        let winner: ComparisonSide = times.baseline < times.changed ? .baseline : .changed
        let isJitter = times[winner.opposite] - times[winner] <= .milliseconds(2)
        guard !isJitter, !RaceCourse.areTied(times.baseline, times.changed) else {
            return ["\(names.changed) is close to \(names.baseline)", "nearly a tie"]
        }
        return ["\(names[winner]) beats \(names[winner.opposite])", "\(names[winner]) wins"]
    }

    /// Returns the bar of a side's maximum latency; an empty bar without a unit if there is none.
    private static func bar(
        of side: ComparedValues, _ label: String, _ measure: LatencyMeasure,
        in snapshot: ClusterSnapshot
    ) -> Bar {
        guard let maximum = side.maximum(measure) else {
            return Bar(label: label, length: 0, number: side.hasFinishedValue ? "–" : "pending")
        }

        let time = snapshot.shownTime(maximum, measure, of: side)
        return Bar(label: label, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms")
    }
}
