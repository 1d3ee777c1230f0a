import Drawing
import Engine
import Text

/// The live histogram after a change: the values without it above the values with it.
///
/// For a partition, these are the values before and since the cut. An extra column counts the
/// deliveries that the cut has held up.
struct PeriodsPane: Pane {
    private let comparison: LatestChange.Comparison
    private let sides: LatestChange.Sides
    @Indirect private var snapshot: ClusterSnapshot
    private let measure: LatencyMeasure
    private let scale: LatencyScale
    /// The percentiles beside each maximum, as far as there is room.
    private let percents: [Int]

    /// Nil if there is no fair comparison. A partition in the past is compared with the run that it
    /// has replaced, which `LatencyPane` shows.
    init?(_ cluster: ClusterState, _ mode: Mode, _ preferences: Preferences, in view: ViewKind) {
        guard let comparison = cluster.latestChange.comparison, let sides = comparison.sides,
            cluster.details.earlierRun == nil || cluster.latestChange.comparedSetting != nil
        else { return nil }
        self.comparison = comparison
        self.sides = sides
        snapshot = cluster.snapshot
        measure = preferences.measure(of: cluster, in: mode)
        scale = preferences.latencyScale

        // Beside the map, the last node is the subject, unless a challenge limits the median. The
        // heap, for example, wins at the last node, and not at an average node.
        let isDetailed = view != .map && !mode.traits.isNarrated
        percents = isDetailed ? [50, 95, 99] : measure == .stable ? [50] : []
    }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        // Other changes have a summary that explains a shortcut. If only one side has gossip, its
        // heading says so.
        let hasSameGossip =
            comparison.baseline.broadcastProtocol.antiEntropy
            == snapshot.scenario.broadcastProtocol.antiEntropy
        guard comparison.kind == .settings, hasSameGossip, let result = comparison.result,
            result.control.hasShortcut || result.live.hasShortcut
        else { return measure.title(within: columns) }

        let note = ", with gossip"
        return measure.title(within: columns - note.columns) + note
    }

    func summary(within columns: Int) -> StyledText {
        let parts = [true, false].map { isNow -> StyledText in
            .label("\(names(isNow: isNow).last ?? ""): ")
                + (figures(isNow: isNow).first { $0.columns < columns / 2 } ?? figures(isNow: isNow)
                    .last ?? .empty)
        }
        return .joining(parts, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows >= PeriodsChart.smallest.rows, area.columns >= PeriodsChart.smallest.columns
        else {
            return canvas.write(
                [false, true].map { heading(isNow: $0, within: area.columns) }, in: area)
        }

        // The axis begins as that of a flood without batches, so that `i` does not change it.
        var unbatched = snapshot.scenario
        unbatched.broadcastProtocol.batching = .eager
        var growth = LatencyChart.Growth(of: measure, in: unbatched)
        if sides.before.scenario.network != unbatched.network { growth.hop = .zero }

        var chart = PeriodsChart(
            before: bars(isNow: false, columns: area.columns),
            now: bars(isNow: true, columns: area.columns), scale: scale, growth: growth)
        chart.heldUpLabel = heldUpLabel
        chart.hasLimits =
            measure == .stable && ChallengeLimits.areMeant(for: snapshot.scenario)
            && !sides.since.isHeldUp
        chart.draw(on: &canvas, in: area)
    }

    private func side(isNow: Bool) -> ComparedPeriod {
        isNow ? sides.since : sides.before
    }

    private func bars(isNow: Bool, columns: Int) -> PeriodsChart.Period {
        let side = side(isNow: isNow)
        var period = PeriodsChart.Period(
            heading: heading(isNow: isNow, within: columns), latencies: side.timely(measure),
            heldUpCount: side.heldUpCount(measure),
            expectedCount: measure == .delivery
                ? side.valueCount * (side.scenario.nodeCount - 1) : 0)

        guard side.valueCount == 0 else { return period }

        if let result = comparison.result {
            if !isNow {
                period.placeholder = result.isBehind ? "Simulating…" : "Waiting for a value."
            }
        } else if side.omittedCount > 0 {
            period.placeholder = "No value had finished undisturbed."
        } else if !isNow {
            period.placeholder = "No value had these settings."
        } else if snapshot.phase != .operating {
            period.placeholder = "The clients have stopped."
        }
        return period
    }

    private var heldUpLabel: String {
        let words = Set(sides.both.flatMap(heldUpParts).map(\.word))
        return words.count > 1 ? "held up" : words.first ?? ""
    }

    // MARK: Headings

    private var isAboutPartition: Bool { comparison.isAboutPartition }

    /// Returns the name of a period on the left, and its figures on the right.
    private func heading(isNow: Bool, within columns: Int) -> StyledText {
        let names = names(isNow: isNow)
        let figures = figures(isNow: isNow)
        let shortestName = names.last ?? ""
        // The earlier name has no colour that would set it apart from its figures.
        let figureColumns = columns - shortestName.columns - (isNow ? 1 : 2)
        let figure = figures.first { $0.columns <= figureColumns } ?? figures.last ?? .empty

        let room = max(0, columns - figure.columns - 1)
        let name = names.first { $0.columns < room } ?? shortestName.shortened(to: room)
        return StyledText(name, isNow ? .bar : .comparison).padded(to: room + 1) + figure
    }

    /// Returns the names of a period, longest first.
    private func names(isNow: Bool) -> [String] {
        let side = side(isNow: isNow)
        let place = side.origin.map { " from \(snapshot.names[$0])" }
        let values =
            (comparison.result?.isFull == true ? "first " : "") + side.valueCount.grouped("value")
        if isAboutPartition {
            let word = isNow ? "since" : "before"
            let plain = ["\(word) the cut", word]
            guard side.valueCount > 0, !side.includesEarlierValues else { return plain }
            guard let place else { return ["\(plain[0]), \(values)"] + plain }
            return ["\(plain[0]), \(values)\(place)", "\(plain[0]),\(place)"] + plain
        }

        let name = SettingName.pair(comparison.baseline, snapshot.scenario)[isNow ? 1 : 0]
        let plain = [name.long, name.short]
        if !isNow, comparison.result != nil {
            let same = side.valueCount == 1 ? "same value" : "same values"
            return ["the \(same) \(name.phrase)", "\(same) \(name.phrase)"]
                + plain.map { "\(same), \($0)" } + ["same, \(name.short)", name.short]
        }

        guard side.valueCount > 0 else { return plain }
        guard let place else { return plain.map { "\($0), \(values)" } + plain }
        return ["\(name.long), \(values)\(place)"] + plain.map { "\($0),\(place)" } + [
            "\(name.short)\(place)"
        ]
    }

    /// Returns the figures of a period, longest first.
    private func figures(isNow: Bool) -> [StyledText] {
        let side = side(isNow: isNow)
        // Late deliveries are the result of a partition. Its maximum is known once all have come.
        let includesLate = isAboutPartition && isNow && side.isHeldUp
        let hasMaximum = includesLate ? !side.backlog.isDisturbed : side.hasFinishedValue
        let latencies = includesLate ? side.period.latencies(measure) : side.timely(measure)
        let times = hasMaximum && latencies.count > 0 ? times(of: latencies, in: side) : []

        let notes = heldUpNotes(of: side)
        guard let shortestTime = times.last else {
            return notes.isEmpty ? [pendingNote(of: side, hasMaximum: false)] : notes
        }
        guard !notes.isEmpty else {
            let pending = pendingNote(of: side, hasMaximum: true)
            return times.map { .joining([$0, pending], by: ", ") }
        }

        // In the end, the label of the extra column must explain the number.
        let count = StyledText(side.heldUpCount(measure).grouped, .lagging)
        let pairs = times.flatMap { time in notes.map { [time, $0] } } + [[shortestTime, count]]
        return pairs.map { .joining($0, by: includesLate ? ", " : " + ") }
    }

    /// Returns the number of samples that have yet to arrive. Beside a maximum, it matters only if
    /// they may never do so.
    private func pendingNote(of side: ComparedPeriod, hasMaximum: Bool) -> StyledText {
        let count = side.backlog.pending[measure]
        let willArrive = side.isForeseeable
        guard count > 0, !(willArrive && hasMaximum) else { return .empty }
        return .label("\(count.grouped) \(willArrive ? "pending" : "unfinished")")
    }

    /// Returns the percentiles and the maximum, longest first. The last has no unit.
    private func times(of latencies: LatencyHistogram, in side: ComparedPeriod) -> [StyledText] {
        func quantile(_ percent: Int) -> StyledText {
            let measured = latencies.quantile(Double(percent) / 100) ?? .zero
            let time = snapshot.shownTime(measured, measure, of: side)
            let name = percent == 50 ? "median" : percent == 100 ? "max" : "p\(percent)"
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
    private func heldUpParts(of side: ComparedPeriod) -> [(count: Int, word: String)] {
        let parts = [
            (count: side.lateCount(measure), word: "late"),
            (count: side.backlog.heldUp[measure], word: side.heldUpWord),
            (count: side.backlog.missing[measure], word: "missing"),
        ]
        return parts.filter { $0.count > 0 }
    }

    /// Returns the words for the samples in the extra column, longest first.
    private func heldUpNotes(of side: ComparedPeriod) -> [StyledText] {
        let parts = heldUpParts(of: side).map { "\($0.count.grouped) \($0.word)" }
        let total = "\(side.heldUpCount(measure).grouped) held up"
        let texts = parts.count > 1 ? [parts.joined(separator: ", "), total] : parts
        return texts.map { StyledText($0, .lagging) }
    }
}
