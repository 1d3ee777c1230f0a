import Drawing
import Engine
import Text

/// The summary of a change of topology. The bars show the maximum latency that was measured on each
/// topology, and the title names the winner by those bars.
///
/// Usually, the first sentence gives the distances in the two graphs, and the second a consequence
/// of their shapes.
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

        guard let measured = comparison.measuredSides else {
            let isSimulated = commands.context.cluster.realNodes == nil
            if isSimulated, measure != .stable, let (value, time) = explanation.computedBaseline {
                compare(value, withComputed: time, names: names, in: snapshot)
                setSentences(from: explanation, gossipRemark: [])
                return
            }

            let purposes = ["compare \(names.changed) and \(names.baseline)", "compare them"]
            let advice = comparison.nextStepAdvice(to: purposes, with: commands)
            reasonWordings = explanation.distanceWordings
            consequenceWordings = advice.isEmpty ? explanation.consequenceWordings : advice
            return
        }

        headings = measure.maximumHeadings(
            fromOrigin: measured.changed.origin.map { snapshot.names[$0] })
        var sideBars = Pair { side in
            Self.bar(of: measured[side], names[side], measure, in: snapshot)
        }
        sideBars.baseline.style = .faint

        // A side *misses* a node if the node still lacks a value, and will get it late or never.
        let sidesWithMisses = measured.sides(where: \.backlog.hasMissing)
        guard sidesWithMisses.isEmpty else {
            reportMisses(on: sidesWithMisses, measured: measured, bars: sideBars)
            reasonWordings = explanation.missedNodesWordings(of: measured)
            consequenceWordings = explanation.causeOfMisses
            return
        }

        setBars(sideBars)
        guard let maxima = measured.maxima(measure, in: snapshot) else {
            setSentences(from: explanation, gossipRemark: [])
            return
        }
        titles = Self.verdict(on: sideBars, with: maxima)

        // By chance, anti-entropy can find a shortcut that lets the slower topology win or tie.
        if explanation.isDecidedByGossip(maxima) { titles = titles.map { "\($0), by luck" } }
        setSentences(from: explanation, gossipRemark: explanation.gossipRemark(on: maxima, measure))
    }

    /// Sets the bars of a cluster that is too large for a control run: the measured time of
    /// `value`, and its `computed` time in the previous topology.
    private mutating func compare(
        _ value: Comparison.FirstValue, withComputed computed: TimeSpan, names: Pair<String>,
        in snapshot: ClusterSnapshot
    ) {
        let measured = value.time.map { snapshot.roundedToWholeHops($0) }
        var sideBars = Pair(
            baseline: Self.bar(names.baseline, of: computed),
            changed: measured.map { Self.bar(names.changed, of: $0) }
                ?? Bar(label: names.changed, length: 0, number: "under way"))
        sideBars.baseline.style = .faint
        sideBars.baseline.isComputed = true

        headings = LatencyMeasure.lastNode.maximumHeadings(fromOrigin: snapshot.names[value.origin])
        setBars(sideBars)
        if let measured {
            titles = Self.verdict(on: sideBars, with: Pair(baseline: computed, changed: measured))
        }
    }

    /// Sets the bars, and the main figure if it is known. Both times get the unit of the longer.
    private mutating func setBars(_ sideBars: Pair<Bar>) {
        let areInSeconds = sideBars.both.contains { $0.length >= TimeSpan.leastInSeconds.inSeconds }
        let shown = sideBars.map { bar in
            let isTime = !bar.unit.isEmpty
            guard isTime, areInSeconds else { return bar }
            var inSeconds = bar
            inSeconds.number = bar.length.fixed(bar.length < 1 ? 2 : 1)
            inSeconds.unit = "s"
            return inSeconds
        }
        bars = shown.both

        let present = shown.changed
        if !present.unit.isEmpty {
            mainFigure = (present.number, "\(present.unit), \(present.label)")
        }
    }

    /// Sets the two sentences. `gossipRemark` says that gossip has shortened or lengthened a
    /// measured time; it is usually empty.
    private mutating func setSentences(
        from explanation: TopologyExplanation, gossipRemark: [String]
    ) {
        if gossipRemark.isEmpty {
            reasonWordings = explanation.distanceWordings
            consequenceWordings = explanation.consequenceWordings
        } else {
            reasonWordings = gossipRemark
            consequenceWordings = explanation.distanceWordings
        }
    }

    /// Names the one or two `sidesWithMisses` in the title, and shows a word in place of their
    /// times. Such a time leaves out the missed deliveries, and could look too fast.
    private mutating func reportMisses(
        on sidesWithMisses: [ComparisonSide], measured: Pair<ComparedValues>,
        bars measuredBars: Pair<Bar>
    ) {
        // Such a side gets a bar twice as long as any measured bar. The minimum keeps that bar
        // visible if no time has been measured at all.
        let minimumLength = 0.001
        let longest = max(minimumLength, measuredBars.baseline.length, measuredBars.changed.length)

        let names = measuredBars.map(\.label)
        var sideBars = measuredBars
        for side in sidesWithMisses {
            let word = measured[side].backlog.hasStoppedValue ? "never" : "missing"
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
        of values: ComparedValues, _ label: String, _ measure: LatencyMeasure,
        in snapshot: ClusterSnapshot
    ) -> Bar {
        guard let maximum = values.maximum(measure) else {
            let isWaitingForValues = !values.hasEnoughFinishedValues
            return Bar(label: label, length: 0, number: isWaitingForValues ? "under way" : "–")
        }

        // `shownTime` removes the jitter where it can, so that 603 ms show as 600.
        return bar(label, of: snapshot.shownTime(maximum, measure, of: values))
    }

    private static func bar(_ label: String, of time: TimeSpan) -> Bar {
        Bar(label: label, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms")
    }
}
