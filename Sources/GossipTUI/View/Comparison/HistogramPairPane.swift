import Drawing
import Engine
import Text

/// The two latency histograms after a change: the baseline in grey, above the `changed` side in
/// colour. For a fault, the sides are the values before and since it.
///
/// The `LatencyMeasure` determines what one sample of a histogram is. The bars count the *timely*
/// samples, which no fault has delayed. An extra column counts the samples that are late or
/// missing.
struct HistogramPairPane: Pane {
    private let comparison: Comparison
    private let sides: Pair<ComparedValues>
    @Indirect private var snapshot: ClusterSnapshot
    private let measure: LatencyMeasure
    private let scale: LatencyScale
    /// The percentiles beside each maximum, as far as there is room.
    private let percents: [Int]

    /// Creates the pane; nil if there is no fair comparison.
    init?(_ cluster: ClusterState, _ mode: Mode, _ preferences: Preferences, in view: ViewKind) {
        guard let comparison = cluster.comparison, let sides = comparison.measuredSides else {
            return nil
        }

        // A fault that the user begins or ends after a rewind is compared with the run before the
        // rewind. `LatencyPane` shows that comparison.
        let hasRunBeforeRewind = cluster.details.earlierRun != nil
        if hasRunBeforeRewind && comparison.change.faults != nil { return nil }

        self.comparison = comparison
        self.sides = sides
        snapshot = cluster.snapshot
        measure = preferences.measure(of: cluster, in: mode)
        scale = preferences.latencyScale

        let isLesson = mode.traits.isNarrated
        percents = Self.percents(for: measure, isBrief: view == .map || isLesson)
    }

    private static func percents(for measure: LatencyMeasure, isBrief: Bool) -> [Int] {
        guard isBrief else { return [50, 95, 99] }

        // The maximum decides which side is faster, so it is enough for a brief heading. The median
        // may disagree: the heap wins at the last node, but not at an average node. The stable
        // latency keeps its median, because the challenges limit that too.
        return measure == .stable ? [50] : []
    }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        let note = needsGossipNote ? ", with gossip" : ""
        return measure.title(within: columns - note.displayWidth) + note
    }

    /// True if the title must warn that gossip has affected the times. The note is left out if the
    /// headings name the gossip as a setting that differs, or if the change gets a summary in words
    /// elsewhere on the screen.
    private var needsGossipNote: Bool {
        let change = comparison.change
        let differsInGossip = change.difference.scenarios.differs {
            $0.broadcastProtocol.antiEntropy
        }
        return hasGossipShortcut && !differsInGossip && !change.hasSummary
    }

    /// True if, on either side, gossip is known to have brought a node a value before ordinary
    /// forwarding did. The sides have a record of this only if they come from a control run.
    private var hasGossipShortcut: Bool {
        guard let result = comparison.controlRunResult else { return false }
        return result.sides.both.contains(where: \.hasAntiEntropyShortcut)
    }

    private var showsBaseline: Bool { comparison.change.faults?.hasBaseline ?? true }

    /// Returns the figures of both sides in a single line, of which each side gets about half.
    func summary(within columns: Int) -> StyledText {
        let shownSides: [ComparisonSide] = showsBaseline ? [.changed, .baseline] : [.changed]
        let parts = shownSides.map { side -> StyledText in
            let heading = heading(of: side)

            let shortestName = heading.names.last ?? ""
            let forms = heading.figureForms
            let figures = forms.first { $0.columns < columns / 2 } ?? forms.last ?? .empty
            return .label("\(shortestName): ") + figures
        }
        return .joining(parts, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows >= HistogramPair.minSize.rows,
            area.columns >= HistogramPair.minSize.columns
        else {
            let headings = Pair { heading(of: $0).line(within: area.columns) }
            return canvas.write(headings.both, in: area)
        }

        let histograms = Pair { histogram(of: $0, columns: area.columns) }
        var chart = HistogramPair(histograms, scale: scale, expectations: initialAxis)
        chart.lateOrMissingLabels = extraColumnLabels
        chart.hasLimits = marksChallengeLimits
        chart.showsBaseline = showsBaseline
        chart.draw(on: &canvas, in: area)
    }

    private var marksChallengeLimits: Bool {
        measure == .stable && ChallengeLimits.areMeant(for: snapshot.scenario)
            && !sides.changed.hasDisturbedDeliveries
    }

    private var initialAxis: LatencyChart.Expectations {
        // Expect a run without batches, so that the axis starts the same for every batch interval.
        var unbatched = snapshot.scenario
        unbatched.broadcastProtocol.batching = .eager
        var expectations = LatencyChart.Expectations(of: measure, in: unbatched)

        // Sides with different networks may have different hop times. Zero switches alignment off.
        let hasNetworkChanged = sides.baseline.scenario.network != snapshot.scenario.network
        if hasNetworkChanged { expectations.hopTime = .zero }

        if let graphs = comparison.change.topologies?.graphs {
            let diameter = graphs.both.compactMap(\.profile.diameter).reduce(0, max)
            let longestPathTime = unbatched.expectedPropagationTime(knownHops: diameter)
            expectations.expectedLatency = max(expectations.expectedLatency, longestPathTime)
        }
        return expectations
    }

    private func heading(of side: ComparisonSide) -> ComparisonHeading {
        ComparisonHeading(
            side: side, compared: sides[side], comparison: comparison, snapshot: snapshot,
            measure: measure, percents: percents)
    }

    private func histogram(of side: ComparisonSide, columns: Int) -> HistogramPair.Histogram {
        let compared = sides[side]
        var histogram = HistogramPair.Histogram(
            heading: heading(of: side).line(within: columns),
            latencies: compared.timelyLatencies(measure),
            lateOrMissingCount: compared.lateOrMissingCount(measure),
            expectedCount: expectedSampleCount(of: compared))

        if compared.valueCount == 0 { histogram.placeholder = placeholder(of: side) }
        return histogram
    }

    /// Returns the number of samples that a side is expected to reach; 0 for no expectation. While
    /// it has fewer, a bar shows its share of this number instead of the samples so far.
    private func expectedSampleCount(of compared: ComparedValues) -> Int {
        guard measure == .delivery else { return 0 }

        // Each value goes to all nodes but the one at which it starts.
        return compared.valueCount * (compared.scenario.nodeCount - 1)
    }

    /// Returns the reason why a side has no values; empty if it needs none.
    private func placeholder(of side: ComparisonSide) -> String {
        // With a control run, both sides have the same values, so both are empty. The reason is
        // given once, in the upper histogram.
        if let result = comparison.controlRunResult {
            guard side == .baseline else { return "" }
            return result.isStillSimulating ? "Simulating…" : "Waiting for a value."
        }

        // Values were broadcast, but the side takes only undisturbed ones, and has omitted all.
        if sides[side].omittedCount > 0 { return "No value had finished undisturbed." }

        // Otherwise, no value was broadcast. The changed side may yet get one from the clients.
        if side == .baseline { return "No value had these settings." }
        let areClientsActive = snapshot.phase == .operating
        return areClientsActive ? "" : "The clients have stopped."
    }

    private var extraColumnLabels: [String] {
        let hasLate = sides.both.contains { $0.lateCount(measure) > 0 }
        guard sides.both.contains(where: \.backlog.hasMissing) else { return ["late"] }
        return hasLate ? ["late+missing", "late+miss", "late+"] : ["missing"]
    }
}
