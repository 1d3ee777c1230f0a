import Drawing
import Engine
import Text

/// The summary of a change of topology. The bars are the maxima of the two histograms, and the
/// title follows from the bars. The graphs only supply the explanation.
extension ChangeSummary {
    mutating func compare(
        _ topologies: TopologyComparison, after change: LatestChange.Comparison,
        by measure: LatencyMeasure, with commands: ClusterCommands
    ) {
        let snapshot = commands.snapshot
        let names = SettingName.pair(change.baseline, snapshot.scenario)
        let explanation = TopologyExplanation(topologies, after: change, in: snapshot)
        titles = ["\(names[1].short) against \(names[0].short)"]
        reason = explanation.distances

        guard let sides = change.sides else {
            let purposes = ["compare \(names[1].short) and \(names[0].short)", "compare them"]
            let step = change.requiredStep(to: purposes, with: commands)
            return consequence = step.isEmpty ? explanation.consequence : step
        }

        headings = measure.maximumHeadings(from: sides.since.origin.map { snapshot.names[$0] })
        bars = [
            Self.bar(of: sides.before, names[0], measure, in: snapshot),
            Self.bar(of: sides.since, names[1], measure, in: snapshot),
        ]
        bars[0].style = .faint
        guard !sides.both.contains(where: \.backlog.isDisturbed) else {
            reportMissedNodes(of: sides)
            reason = explanation.missedNodes(of: sides)
            return consequence = explanation.causeOfMisses
        }

        let maxima = sides.maxima(measure, in: snapshot)
        if !bars[1].unit.isEmpty { result = (bars[1].number, "ms, \(bars[1].label)") }
        if !maxima.isEmpty { nameWinner(by: maxima) }
        if explanation.isDecidedByGossip(maxima) { titles = titles.map { "\($0), by luck" } }

        let remark = explanation.gossipRemark(on: maxima, measure)
        if remark.isEmpty {
            consequence = explanation.consequence
        } else {
            reason = remark
            consequence = explanation.distances
        }
    }

    // MARK: The measurement

    /// Replaces the time of each side whose values miss nodes, because stopping early looks fast.
    private mutating func reportMissedNodes(of sides: LatestChange.Sides) {
        let longest = bars.map(\.length).reduce(0.001, max)
        var failures: [String] = []
        for (index, side) in sides.both.enumerated() where side.backlog.isDisturbed {
            let name = bars[index].label
            let word = side.backlog.missing.values > 0 ? "never" : side.heldUpWord
            bars[index] = Bar(label: name, length: 2 * longest, number: word, style: .lagging)
            failures.append(name)
        }

        let subject = failures.count > 1 ? "both miss" : "\(failures[0]) misses"
        titles = ["\(subject) some nodes", "some nodes are missed"]
    }

    /// Gives the title what the bars show, whose `times` are known. A winner must lead by more than
    /// 5 %, as in a race, and by more than the jitter.
    private mutating func nameWinner(by times: [TimeSpan]) {
        let old = bars[0].label
        let new = bars[1].label
        let isJitter = max(times[0] - times[1], times[1] - times[0]) <= .milliseconds(2)
        if bars[0].number == bars[1].number {
            titles = ["\(new) ties with \(old)", "a tie"]
        } else if isJitter || RaceCourse.areTied(times[0], times[1]) {
            titles = ["\(new) is close to \(old)", "nearly a tie"]
        } else {
            let (winner, loser) = times[0] < times[1] ? (old, new) : (new, old)
            titles = ["\(winner) beats \(loser)", "\(winner) wins"]
        }
    }

    private static func bar(
        of period: ComparedPeriod, _ name: SettingName, _ measure: LatencyMeasure,
        in snapshot: ClusterSnapshot
    ) -> Bar {
        guard let maximum = period.maximum(measure) else {
            return Bar(
                label: name.short, length: 0, number: period.hasFinishedValue ? "–" : "pending")
        }

        let time = snapshot.shownTime(maximum, measure, of: period)
        return Bar(
            label: name.short, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms")
    }
}
