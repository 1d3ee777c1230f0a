import Drawing
import Engine
import Text

/// The latency histograms after a change: the `baseline` side, without the change, in grey, above
/// the `changed` side in colour. This pane words their headings, and `HistogramPair` draws them.
///
/// A heading has the side's name on the left, such as `heap, 3 values`, and its figures on the
/// right, such as `max 400 ms`. Both come in several lengths, and the figures choose first.
///
/// For a setting, the baseline may come from a *control run*, which repeats the same values without
/// the change; `comparison.result` is then not nil.
///
/// For a partition, these are the values before and since the cut. An extra column counts the
/// deliveries that the cut has held up.
struct HistogramPairPane: Pane {
    private let comparison: Comparison
    private let sides: Pair<ComparedValues>
    @Indirect private var snapshot: ClusterSnapshot
    private let measure: LatencyMeasure
    private let scale: LatencyScale
    /// The percentiles beside each maximum, as far as there is room.
    private let percents: [Int]

    /// Nil if there is no fair comparison. A partition in the past is compared with the run that it
    /// has replaced, which `LatencyPane` shows.
    init?(_ cluster: ClusterState, _ mode: Mode, _ preferences: Preferences, in view: ViewKind) {
        guard let comparison = cluster.comparison, let sides = comparison.sides,
            cluster.details.earlierRun == nil || comparison.coversEarlierRun
        else { return nil }
        self.comparison = comparison
        self.sides = sides
        snapshot = cluster.snapshot
        measure = preferences.measure(of: cluster, in: mode)
        scale = preferences.latencyScale

        // Beside the map, the last node is the subject, unless a challenge limits the median. The
        // heap, for example, wins at the last node, and not at an average node.
        let isDetailed = view != .map && !mode.traits.isNarrated
        if isDetailed {
            percents = [50, 95, 99]
        } else {
            percents = measure == .stable ? [50] : []
        }
    }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        // The title mentions gossip if that has brought a value ahead of the dissemination (a
        // shortcut), and nothing else says so. A change's summary would explain the shortcut, and
        // if only one side has gossip, its heading names it.
        let change = comparison.change
        let hasSameGossip = !change.difference.scenarios.differs {
            $0.broadcastProtocol.antiEntropy
        }
        guard !change.hasSummary, hasSameGossip, let figures = comparison.result?.sides,
            figures.both.contains(where: \.hasShortcut)
        else { return measure.title(within: columns) }

        let note = ", with gossip"
        return measure.title(within: columns - note.columns) + note
    }

    func summary(within columns: Int) -> StyledText {
        let parts = [ComparisonSide.changed, .baseline].map { side -> StyledText in
            let figures = figures(of: side)
            let figure = figures.first { $0.columns < columns / 2 } ?? figures.last ?? .empty
            return .label("\(names(of: side).last ?? ""): ") + figure
        }
        return .joining(parts, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows >= HistogramPair.smallest.rows,
            area.columns >= HistogramPair.smallest.columns
        else {
            let headings = Pair { heading(of: $0, within: area.columns) }
            return canvas.write(headings.both, in: area)
        }

        // The axis begins as that of a flood without batches, so that it stays the same when the
        // user changes the batch interval.
        var unbatched = snapshot.scenario
        unbatched.broadcastProtocol.batching = .eager
        var growth = LatencyChart.Growth(of: measure, in: unbatched)
        if sides.baseline.scenario.network != unbatched.network { growth.hop = .zero }

        // After a change of topology, the value starts where it has the longest way to go in one of
        // the two graphs, so the axis must cover the larger diameter.
        if let graphs = comparison.change.topologies?.graphs {
            let hopCount = graphs.both.compactMap(\.profile.diameter).reduce(0, max)
            growth.expectedLatency = max(
                growth.expectedLatency, unbatched.expectedTime(stepCount: hopCount))
        }

        let histograms = Pair { histogram(of: $0, columns: area.columns) }
        var chart = HistogramPair(histograms, scale: scale, growth: growth)
        chart.heldUpLabel = heldUpLabel
        chart.hasLimits =
            measure == .stable && ChallengeLimits.areMeant(for: snapshot.scenario)
            && !sides.changed.isHeldUp
        chart.draw(on: &canvas, in: area)
    }

    private func histogram(of side: ComparisonSide, columns: Int) -> HistogramPair.Histogram {
        let compared = sides[side]
        let deliveryCount = compared.valueCount * (compared.scenario.nodeCount - 1)
        var histogram = HistogramPair.Histogram(
            heading: heading(of: side, within: columns), latencies: compared.timely(measure),
            heldUpCount: compared.heldUpCount(measure),
            expectedCount: measure == .delivery ? deliveryCount : 0)

        if compared.valueCount == 0 { histogram.placeholder = placeholder(of: side) }
        return histogram
    }

    /// Returns the reason why a side has no values; empty if it needs none.
    private func placeholder(of side: ComparisonSide) -> String {
        // With a control run, both sides are empty, so one reason is enough.
        if let result = comparison.result {
            guard side == .baseline else { return "" }
            return result.isBehind ? "Simulating…" : "Waiting for a value."
        }

        if sides[side].omittedCount > 0 { return "No value had finished undisturbed." }
        if side == .baseline { return "No value had these settings." }
        return snapshot.phase == .operating ? "" : "The clients have stopped."
    }

    /// The label of the extra column: the word for its samples, or `held up` if they are of several
    /// kinds.
    private var heldUpLabel: String {
        let words = Set(sides.both.flatMap(heldUpParts).map(\.word))
        return words.count > 1 ? "held up" : words.first ?? ""
    }

    // MARK: Headings

    private var isAboutPartition: Bool { comparison.change.isAboutPartition }

    /// Returns the name of a side on the left, and its figures on the right.
    private func heading(of side: ComparisonSide, within columns: Int) -> StyledText {
        let names = names(of: side)
        let figures = figures(of: side)
        let shortestName = names.last ?? ""
        // The baseline's name has no colour that would set it apart from its figures.
        let figureColumns = columns - shortestName.columns - (side == .changed ? 1 : 2)
        let figure = figures.first { $0.columns <= figureColumns } ?? figures.last ?? .empty

        let room = max(0, columns - figure.columns - 1)
        let name = names.first { $0.columns < room } ?? shortestName.shortened(to: room)
        return StyledText(name, side == .changed ? .bar : .comparison).padded(to: room + 1) + figure
    }

    /// Returns the names of a side, longest first.
    private func names(of side: ComparisonSide) -> [String] {
        let compared = sides[side]
        let fromOrigin = compared.origin.map { " from \(snapshot.names[$0])" }
        let values =
            (comparison.result?.isFull == true ? "first " : "")
            + compared.valueCount.grouped("value")

        // `since the cut, 3 values`
        if isAboutPartition {
            let plain = namesAroundCut(of: side)
            guard compared.valueCount > 0, !compared.includesEarlierValues else { return plain }
            let longest = plain[0]
            guard let fromOrigin else { return ["\(longest), \(values)"] + plain }
            return ["\(longest), \(values)\(fromOrigin)", "\(longest),\(fromOrigin)"] + plain
        }

        // `the same values on the grid`
        let name = comparison.change.difference.names[side]
        let plain = [name.long, name.short]
        let isControlRun = side == .baseline && comparison.result != nil
        if isControlRun {
            let same = compared.valueCount == 1 ? "same value" : "same values"
            return [
                "the \(same) \(name.phrase)", "\(same) \(name.phrase)", "\(same), \(name.long)",
                "\(same), \(name.short)", "same, \(name.short)", name.short,
            ]
        }

        // `heap, 1 value from n0`
        guard compared.valueCount > 0 else { return plain }
        guard let fromOrigin else { return plain.map { "\($0), \(values)" } + plain }
        return [
            "\(name.long), \(values)\(fromOrigin)", "\(name.long),\(fromOrigin)",
            "\(name.short),\(fromOrigin)", "\(name.short)\(fromOrigin)",
        ]
    }

    /// Returns the names of a side of a partition, with any setting that has changed since the cut.
    private func namesAroundCut(of side: ComparisonSide) -> [String] {
        let word = side == .changed ? "since" : "before"
        let difference = comparison.change.difference
        guard !difference.isEmpty else { return ["\(word) the cut", word] }

        // The first values since the cut may still have had the old setting.
        let setting = (side == .changed ? "now " : "") + difference.names[side].short
        return ["\(word) the cut, \(setting)", "\(word), \(setting)", word]
    }

    /// Returns the figures of a side, longest first: its times if they are known, and a note on the
    /// samples that are pending or held up.
    private func figures(of side: ComparisonSide) -> [StyledText] {
        let compared = sides[side]

        // Late deliveries are the very effect of a partition, so its times include them. Its
        // maximum is then known only once all of them have arrived.
        let includesLate = isAboutPartition && side == .changed && compared.isHeldUp
        let hasMaximum = includesLate ? !compared.backlog.isDisturbed : compared.hasFinishedValue
        let latencies = includesLate ? compared.period.latencies(measure) : compared.timely(measure)
        let times = hasMaximum && latencies.count > 0 ? times(of: latencies, in: compared) : []

        let notes = heldUpNotes(of: compared)
        guard let shortestTime = times.last else {
            return notes.isEmpty ? [pendingNote(of: compared, hasMaximum: false)] : notes
        }
        guard !notes.isEmpty else {
            let pending = pendingNote(of: compared, hasMaximum: true)
            return times.map { .joining([$0, pending], by: ", ") }
        }

        // The shortest form has only the number, which the label of the extra column explains.
        let count = StyledText(compared.heldUpCount(measure).grouped, .lagging)
        let pairs = times.flatMap { time in notes.map { [time, $0] } } + [[shortestTime, count]]
        return pairs.map { .joining($0, by: includesLate ? ", " : " + ") }
    }

    /// Returns the number of samples that have yet to arrive. Beside a maximum, it matters only if
    /// they may never do so.
    private func pendingNote(of side: ComparedValues, hasMaximum: Bool) -> StyledText {
        let count = side.backlog.pending[measure]
        let willArrive = side.isForeseeable
        guard count > 0, !(willArrive && hasMaximum) else { return .empty }
        return .label("\(count.grouped) \(willArrive ? "pending" : "unfinished")")
    }

    /// Returns the percentiles and the maximum, longest first. The last has no unit.
    private func times(of latencies: LatencyHistogram, in side: ComparedValues) -> [StyledText] {
        func quantile(_ percent: Int) -> StyledText {
            let measured = latencies.quantile(Double(percent) / 100) ?? .zero
            let time = snapshot.shownTime(measured, measure, of: side)
            let name = LatencyPane.name(ofPercentile: percent)
            return .label("\(name) ") + .metric(time.wholeMilliseconds)
        }

        let quantiles = percents.map(quantile)
        let maximum = quantile(100)
        let lines = (0...quantiles.count).reversed().map {
            StyledText.joining(quantiles.prefix($0) + [maximum + .label(" ms")])
        }
        return lines + [maximum]
    }

    /// Returns the kinds of samples in the extra column, with their numbers.
    private func heldUpParts(of side: ComparedValues) -> [(count: Int, word: String)] {
        let parts = [
            (count: side.lateCount(measure), word: "late"),
            (count: side.backlog.heldUp[measure], word: side.heldUpWord),
            (count: side.backlog.missing[measure], word: "missing"),
        ]
        return parts.filter { $0.count > 0 }
    }

    /// Returns the words for the samples in the extra column, longest first.
    private func heldUpNotes(of side: ComparedValues) -> [StyledText] {
        let parts = heldUpParts(of: side).map { "\($0.count.grouped) \($0.word)" }
        let total = "\(side.heldUpCount(measure).grouped) held up"
        let texts = parts.count > 1 ? [parts.joined(separator: ", "), total] : parts
        return texts.map { StyledText($0, .lagging) }
    }
}
