import Drawing
import Engine
import Text

/// The two latency histograms after a change: the `baseline` side, without the change, in grey,
/// above the `changed` side in colour. `ComparisonHeading` words the line above each histogram, and
/// `HistogramPair` draws them.
///
/// If a setting has changed, the baseline may come from a *control run*, which repeats the same
/// values with the old setting. `comparison.controlResult` is the raw result of that run, from
/// which the pane's `sides` were made.
///
/// For a partition, the sides are the values before the cut and since the cut.
///
/// A side first selects its values. The side before a cut shows a healthy network, so it *omits*
/// the values that have met a fault. The side since the cut keeps them. Of the selected values, the
/// bars count the *timely* samples, which arrived without being delayed by a fault. An extra column
/// counts the *held up* samples, which are late or have failed to arrive.
struct HistogramPairPane: Pane {
    private let comparison: Comparison
    private let sides: Pair<ComparedValues>
    @Indirect private var snapshot: ClusterSnapshot
    private let measure: LatencyMeasure
    private let scale: LatencyScale
    /// The percentiles beside each maximum, as far as there is room.
    private let percents: [Int]

    /// Creates the pane; nil if there is no fair comparison, or if the user has rewound the run and
    /// then cut or healed links. The screen then shows a `LatencyPane` instead.
    init?(_ cluster: ClusterState, _ mode: Mode, _ preferences: Preferences, in view: ViewKind) {
        guard let comparison = cluster.comparison, let sides = comparison.sides else { return nil }

        // After a rewind and a change, the run as it went before the rewind is a second possible
        // baseline, which `LatencyPane` can show. For a changed setting, this pane keeps its own
        // baseline. A cut or a healing has no control run, and there the earlier run is shown.
        let hasRunBeforeRewind = cluster.details.earlierRun != nil
        if hasRunBeforeRewind && comparison.change.isCutOrHealing { return nil }

        self.comparison = comparison
        self.sides = sides
        snapshot = cluster.snapshot
        measure = preferences.measure(of: cluster, in: mode)
        scale = preferences.latencyScale

        let isLesson = mode.traits.isNarrated
        percents = Self.percents(for: measure, isBrief: view == .map || isLesson)
    }

    /// Returns the percentiles that the headings show before the maximum.
    private static func percents(for measure: LatencyMeasure, isBrief: Bool) -> [Int] {
        guard isBrief else { return [50, 95, 99] }

        // A brief heading shows only the maximum, which decides which side is faster. The side with
        // the lower maximum may have the higher median, and showing both would blur the result.
        //
        // The exception is the stable latency, the time until no client's read misses a value. The
        // *challenges*, the exercises of the Maelstrom test bench, limit its median too.
        return measure == .stable ? [50] : []
    }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        let note = needsGossipNote ? ", with gossip" : ""
        return measure.title(within: columns - note.columns) + note
    }

    /// True if the title must end in ", with gossip". Gossip (anti-entropy) can take a *shortcut*:
    /// it brings a node a value before ordinary forwarding does. That lowers the latencies, so the
    /// title mentions it, unless the screen has another place for such remarks.
    private var needsGossipNote: Bool {
        // Some changes, such as a new topology, have a summary: a pane that explains them in words.
        let change = comparison.change
        if change.hasSummary { return false }

        // If gossip is itself a setting that has changed, the headings name it.
        let differInGossip = change.difference.scenarios.differs {
            $0.broadcastProtocol.antiEntropy
        }
        guard !differInGossip, let controlResult = comparison.controlResult else { return false }
        // Shortcuts are recorded by the control run, in its own figures for each of the two sides.
        return controlResult.sides.both.contains(where: \.hasGossipShortcut)
    }

    /// Returns the figures of both sides in a single line, of which each side gets about half.
    func summary(within columns: Int) -> StyledText {
        let parts = [ComparisonSide.changed, .baseline].map { side -> StyledText in
            let heading = heading(of: side)
            let figures = heading.figures
            let figure = figures.first { $0.columns < columns / 2 } ?? figures.last ?? .empty
            return .label("\(heading.names.last ?? ""): ") + figure
        }
        return .joining(parts, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        // Without room for the histograms, the headings stand alone.
        guard area.rows >= HistogramPair.minSize.rows,
            area.columns >= HistogramPair.minSize.columns
        else {
            let headings = Pair { heading(of: $0).line(within: area.columns) }
            return canvas.write(headings.both, in: area)
        }

        let histograms = Pair { histogram(of: $0, columns: area.columns) }
        var chart = HistogramPair(histograms, scale: scale, growth: axisGrowth)
        chart.lateOrMissingLabel = heldUpLabel

        chart.hasLimits = marksChallengeLimits
        chart.draw(on: &canvas, in: area)
    }

    /// True if the chart marks the limits of the challenges. They are limits on the stable latency,
    /// for a certain cluster and load. They are not marked once a fault has held samples up.
    private var marksChallengeLimits: Bool {
        measure == .stable && ChallengeLimits.areMeant(for: snapshot.scenario)
            && !sides.changed.hasDisturbedDeliveries
    }

    /// The initial layout of the latency axis. It reaches to `expectedLatency`, and grows if longer
    /// latencies arrive. Its bars are aligned with the multiples of `hopTime`, the time over one link.
    private var axisGrowth: LatencyChart.Expectations {
        // Expect the latencies of a run without batches, so that the axis starts the same whichever
        // batch interval the user chooses.
        var unbatched = snapshot.scenario
        unbatched.broadcastProtocol.batching = .eager
        var growth = LatencyChart.Expectations(of: measure, in: unbatched)

        // Sides with different networks may have different hop times. Zero switches alignment off.
        if sides.baseline.scenario.network != unbatched.network { growth.hopTime = .zero }

        // After a change of topology, the dashboard broadcasts a value from the worst origin of the
        // slower graph. So the axis must cover the larger diameter. `stepCount` is a number of
        // hops.
        if let graphs = comparison.change.topologies?.graphs {
            let hopCount = graphs.both.compactMap(\.profile.diameter).reduce(0, max)
            growth.expectedLatency = max(
                growth.expectedLatency, unbatched.expectedPropagationTime(stepCount: hopCount))
        }
        return growth
    }

    private func heading(of side: ComparisonSide) -> ComparisonHeading {
        ComparisonHeading(
            side: side, compared: sides[side], comparison: comparison, snapshot: snapshot,
            measure: measure, percents: percents)
    }

    private func histogram(of side: ComparisonSide, columns: Int) -> HistogramPair.Histogram {
        let compared = sides[side]

        // A bar shows its share of the side's total number of samples. That total is the number of
        // samples so far, or `expectedCount` if that is larger. For deliveries it is known in
        // advance: each value goes to all nodes but its origin. The other measures pass 0.
        let deliveryCount = compared.valueCount * (compared.scenario.nodeCount - 1)
        var histogram = HistogramPair.Histogram(
            heading: heading(of: side).line(within: columns),
            latencies: compared.timelyLatencies(measure),
            heldUpCount: compared.lateBlockedOrMissingCount(measure),
            expectedCount: measure == .delivery ? deliveryCount : 0)

        if compared.valueCount == 0 { histogram.placeholder = placeholder(of: side) }
        return histogram
    }

    /// Returns the reason why a side has no values; empty if it needs none.
    private func placeholder(of side: ComparisonSide) -> String {
        // With a control run, both sides have the same values, so both are empty. The reason is
        // given once, in the upper histogram.
        if let result = comparison.controlResult {
            guard side == .baseline else { return "" }
            let isControlRunCatchingUp = result.isStillSimulating
            return isControlRunCatchingUp ? "Simulating…" : "Waiting for a value."
        }

        // The side is empty although values were broadcast, if it has omitted them all. That can
        // happen to the side before a cut, if each of its values has met a fault.
        let hasOnlyOmittedValues = sides[side].omittedCount > 0
        if hasOnlyOmittedValues { return "No value had finished undisturbed." }

        // Otherwise, no value was broadcast. The changed side may yet get one from the clients.
        if side == .baseline { return "No value had these settings." }
        let areClientsActive = snapshot.phase == .operating
        return areClientsActive ? "" : "The clients have stopped."
    }

    /// The label of the extra column: the word for its samples, such as `late`, or `held up` if
    /// they are of several kinds.
    private var heldUpLabel: String {
        let kinds = sides.both.flatMap { ComparisonHeading.heldUpKinds(of: $0, measure) }
        let words = Set(kinds.map(\.word))
        return words.count > 1 ? "held up" : words.first ?? ""
    }
}
