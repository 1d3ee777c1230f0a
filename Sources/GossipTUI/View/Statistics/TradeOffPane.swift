import Charts
import Drawing
import Engine
import Formats
import Text

/// A chart of messages against latency, with the current run ("now") and the combinations of
/// settings that a search has tried. The user can select one on the Pareto front.
///
/// ```
///      │ messages per operation
///   100┤        ◦               ◆ now
///      │╌╌╌╌╌╌╌╌╌╌╌╌╌◦╌╌╌╌╌╌3d┐  ◦
///    10┤╌╌╌● star, 0 ms╌╌╌◦╌╌╌◦╌╌╌◦╌╌3e┐  ◦
///      │       ●           ◦ ┊  ◦   ◦  ┊
///     1┤ best: star, 200 ms ★┊  ◦   ◦  ◦   ◦
///      │                     ┊  ● star, 500 ms
///      └───┬─────────────────────┬─────────────
///         100                  1,000        ms
///  star, 200 ms  1.71 messages  485 ms
/// ```
///
/// The dashed corners are the limits of the challenges 3d and 3e. They are drawn if the chart is
/// about the cluster and the load that those prescribe.
///
/// A point's latency is the maximum over all values. Normally it is the true latency, but a chart
/// with limits has the stable latency.
struct TradeOffPane: Pane {
    @Indirect var snapshot: ClusterSnapshot
    @Indirect var search: ParetoSearch
    let glyphs: GlyphSet
    let keys: KeyMap
    /// True if the user has asked for this pane. Only then do the arrow keys and Enter act on it.
    let isMainPane: Bool

    private static let minChartSize = (columns: 24, rows: 7)

    var title: String {
        guard hasFront else { return "trade-off ── messages against latency" }
        let key = keys.label(for: .view(.show(.tradeOff)))
        let hint = isMainPane ? "← → choose, Enter runs" : "press \(key) to choose"
        return "best for \(searchedNodeCount) nodes ── \(hint)"
    }

    /// The size of the cluster that the search is about. The run may have another size by now.
    private var searchedNodeCount: Int { search.plan.baseScenario.nodeCount }

    /// True once the search has found a front, on which one combination is always selected.
    private var hasFront: Bool { search.selectedCombination != nil }

    private var runHasChallengeLoad: Bool { ChallengeLimits.areMeant(for: snapshot.scenario) }

    /// True if the challenges' limits apply to the front or, without a front, to the run.
    private var showsLimits: Bool { hasFront ? search.showsChallengeLimits : runHasChallengeLoad }

    /// The position of the point "now"; nil until both figures are above zero, as the logarithmic
    /// axes require.
    private var currentRunTradeOff: TradeOff? {
        // Stable latency depends on how often clients read, so it is used only if the chart has
        // limits and the run has the load of the challenges. Otherwise the true latency is used.
        let usesStableLatency = showsLimits && runHasChallengeLoad
        let statistics = snapshot.statistics
        let latencies = usesStableLatency ? statistics.stable : statistics.propagation
        guard let latency = latencies.maximum, latency > .zero,
            let messages = statistics.traffic.messagesPerOperation, messages > 0
        else { return nil }
        return TradeOff(latency: latency.inMilliseconds, messages: messages)
    }

    func summary(within columns: Int) -> StyledText {
        guard let tradeOff = currentRunTradeOff else { return .faint("nothing measured yet") }
        let verdicts = runHasChallengeLoad ? BroadcastChallenge.withLimits.map(verdict) : []

        let long = StyledText.joining(Self.figures(of: tradeOff, " per operation") + verdicts)
        return long.columns <= columns
            ? long : .joining(Self.figures(of: tradeOff) + verdicts, within: columns)
    }

    /// Returns the run's status in `challenge`, with any proviso, such as "without partitions".
    private func verdict(in challenge: BroadcastChallenge) -> StyledText {
        let status = Outcome(of: snapshot, in: challenge).status
        let proviso = challenge.result(of: [ChallengeEvidence(snapshot)]).passQualifier
        let parts: [StyledText] = [
            .label("challenge \(challenge.name)"), StyledText(status.glyph, status.style),
            .faint(proviso ?? ""),
        ]
        return .joining(parts, by: " ")
    }

    /// Returns `1.71 messages` and `485 ms`. `suffix` follows the word "messages".
    private static func figures(of tradeOff: TradeOff, _ suffix: String = "") -> [StyledText] {
        let messages = tradeOff.y
        let milliseconds = tradeOff.x
        return [
            .metric(messages.withTwoDecimals) + .label(" messages\(suffix)"),
            .metric(milliseconds.withNoDecimals) + .label(" ms"),
        ]
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.columns >= Self.minChartSize.columns, area.rows >= Self.minChartSize.rows else {
            return canvas.writeLine(summary(within: area.columns), in: area)
        }

        drawChart(on: &canvas, in: area.topRows(area.rows - 1))
        canvas.writeLine(statusLine(within: area.columns), in: area.bottomRows(1))
    }

    // MARK: The chart

    private static let minColumnsForLongLabel = 60
    /// The columns that the caption leaves free for the vertical axis, its labels, and blanks.
    private static let columnsBesideCaption = 8
    /// The fixed axis ranges of a chart with limits, in milliseconds and messages per operation.
    /// They include every combination that the search for the challenges tries.
    private static let challengeRanges = (latencies: 70.0...12_000.0, messages: 0.25...800.0)

    /// The series of points, in drawing order.
    private enum Layer: CaseIterable {
        case dominated
        /// The Pareto front, without the best and the selected combination.
        case front
        /// The combination that the search recommends, unless it is selected.
        case best
        case selected
        case run

        var style: Style {
            switch self {
            case .dominated: .faint
            case .front: .metric
            case .best: .best
            case .selected: .selected
            case .run: .bar
            }
        }
    }

    private func drawChart(on canvas: inout Canvas, in area: Rect) {
        // The chart is drawn in Unicode like all panes, and the finished screen is translated if
        // the terminal needs ASCII.
        let cellChart = CellChart(
            chart(columns: area.columns), columns: area.columns, rows: area.rows, isASCII: false)
        for (row, cells) in cellChart.rows.enumerated() {
            for (column, cell) in cells.enumerated() {
                guard let cell, let glyph = cell.character.unicodeScalars.first else { continue }
                canvas[area.column + column, area.row + row] = Cell(
                    glyph: glyph, style: style(of: cell.part))
            }
        }
    }

    private func style(of part: CellChart.Part) -> Style {
        switch part {
        case .frame: .frame
        case .tickLabel: .label
        case .reference: .faint
        case .limit: .label
        case .series(let index): Layer.allCases[index].style
        }
    }

    private func chart(columns: Int) -> TradeOffChart {
        let latency = showsLimits ? "stable latency" : "true latency"
        let captions = ["messages per operation, \(latency) in ms", "messages per operation"]
        let isNarrow = columns < Self.minColumnsForLongLabel
        let series = Layer.allCases.map { layer in
            TradeOffChart.Series(
                sign: Character(sign(of: layer)), points: points(of: layer, isNarrow: isNarrow),
                isBackground: layer == .dominated)
        }

        let tradeOffs = series.flatMap(\.points).map(\.tradeOff)
        let ranges =
            showsLimits
            ? Self.challengeRanges
            : (tradeOffs.map(\.x).wholeDecades, tradeOffs.map(\.y).wholeDecades)
        return TradeOffChart(
            series, isChallenge: showsLimits, latencies: ranges.latencies,
            messages: ranges.messages,
            caption: captions.first { $0.count < columns - Self.columnsBesideCaption } ?? "")
    }

    private func sign(of layer: Layer) -> Unicode.Scalar {
        let signs = ClusterGlyphs(glyphs)
        let dot = signs.pick("●", "•", "o")
        let star = signs.pick("★", "*", "*")
        return switch layer {
        case .dominated: signs.pick("◦", "°", ".")
        case .front: dot
        case .best: star
        case .selected: search.selectedCombination == search.best ? star : dot
        case .run: signs.pick("◆", "♦", "@")
        }
    }

    private func points(of layer: Layer, isNarrow: Bool) -> [TradeOffChart.Point] {
        let best = search.best
        let selected = search.selectedCombination
        switch layer {
        case .dominated: return search.dominatedPoints.map { TradeOffChart.Point($0) }
        case .front:
            // The search lists only the front's combinations, and mere positions for the others.
            let front = search.combinations
            return front.filter { $0 != best && $0 != selected }
                .map { Self.foregroundPoint(at: $0.tradeOff, label: $0.label, priority: .usual) }
        case .best:
            guard let best, best != selected else { return [] }
            let label = isNarrow ? "best" : "best: \(best.label)"
            return [Self.foregroundPoint(at: best.tradeOff, label: label, priority: .high)]
        case .selected:
            guard let selected else { return [] }
            let label = selected == best ? "best: \(selected.label)" : selected.label
            return [Self.foregroundPoint(at: selected.tradeOff, label: label, priority: .absolute)]
        case .run:
            guard let currentRunTradeOff else { return [] }
            let nodeCount = snapshot.scenario.nodeCount
            let wasOtherSizeSearched = hasFront && nodeCount != searchedNodeCount
            let label = wasOtherSizeSearched ? "now, \(nodeCount) nodes" : "now"
            return [Self.foregroundPoint(at: currentRunTradeOff, label: label, priority: .high)]
        }
    }

    private static func foregroundPoint(
        at tradeOff: TradeOff, label: String, priority: TradeOffChart.Point.LabelPriority
    ) -> TradeOffChart.Point {
        var point = TradeOffChart.Point(tradeOff, label: label)
        // The chart draws this rank last, so the current run gets it too, even off the front.
        point.rank = .front
        point.labelPriority = priority
        return point
    }

    // MARK: The status line
    //
    // The row below the chart describes the combination that is selected on the Pareto front.
    // Before there is a front, it shows the progress of the search, or a hint.

    private static let progressColumns = 8

    private func statusLine(within columns: Int) -> StyledText {
        if let selected = search.selectedCombination {
            return line(about: selected, within: columns)
        }
        if search.isSearching { return .joining([progressBar], within: columns) }
        let hint = hints.first { $0.displayWidth <= columns }
        return .joining([.faint(hint ?? "")], within: columns)
    }

    /// Returns the name, the figures and the verdicts of `combination`, after the progress of the
    /// search if that is still running.
    private func line(about combination: ParetoFront.Point, within columns: Int)
        -> StyledText
    {
        func fits(_ parts: [StyledText]) -> Bool { StyledText.joining(parts).columns <= columns }

        let progress = search.isSearching ? [progressBar] : []
        let figures = Self.figures(of: combination.tradeOff)
        let findings = figures + [Self.verdicts(on: combination.results)]

        let fullName = StyledText.metric(combination.name)
        let shortName = StyledText.metric(combination.label)
        let remark = searchAgainHint.columns > 0 ? searchAgainHint : Self.runCounts(of: combination)

        // The chart labels the selected point with its short name, so the line drops the name if
        // that makes room for the verdicts.
        let hasVerdicts = !combination.results.isEmpty
        let names = hasVerdicts ? [fullName, shortName, .empty] : [fullName, shortName]
        let figuresAndRemark = figures + [remark]
        let endings =
            hasVerdicts ? [findings + [remark], findings, figuresAndRemark] : [figuresAndRemark]
        let lines = endings.flatMap { ending in names.map { progress + [$0] + ending } }
        let shortest = progress + [shortName] + findings
        return .joining(lines.first(where: fits) ?? shortest, within: columns)
    }

    /// Returns the evidence for a combination: `no slower in 19/20 runs`, or `within 3d: 20/20` for
    /// the hardest challenge whose limits it keeps.
    private static func runCounts(of combination: ParetoFront.Point) -> StyledText {
        if let tally = combination.noSlowerTally {
            return .faint("no slower in \(tally.fraction) runs")
        }

        guard let passed = combination.results.first(where: { $0.overallVerdict == .passed })
        else { return .empty }
        let tally = RunTally(passed.passedCount, of: passed.verdicts.count)
        return .faint("within \(passed.name): \(tally.fraction)")
    }

    /// Returns the verdicts and their provisos, such as "without partitions", in one piece, so that
    /// neither is cut off alone.
    private static func verdicts(on results: [ChallengeResult]) -> StyledText {
        let marks: [StyledText] = results.map { result in
            let status = Outcome(result).status
            return .label("\(result.name) ") + StyledText(status.glyph, status.style)
        }
        let provisos: [StyledText] = results.compactMap(\.passQualifier).map { .faint($0) }
        return .joining([.joining(marks, by: " ")] + provisos)
    }

    /// The wordings of the hint while there is neither a front nor a search.
    private var hints: [String] {
        if snapshot.runsProtocolFile { return ["gossip-lab sweep compares settings"] }
        return search.hasFailed && isSearchCurrent ? reasonsForFailure : invitationsToSearch
    }

    private var isSearchCurrent: Bool { search.plan.appliesTo(snapshot.scenario) }

    private var reasonsForFailure: [String] {
        guard snapshot.scenario.broadcastProtocol.hasFullLossRepair else {
            return [
                "every choice loses values: turn on repair in the menu",
                "every choice loses values",
            ]
        }
        return [
            "no settings bring every value to every node within 10 s",
            "no settings are fast enough",
        ]
    }

    private var invitationsToSearch: [String] {
        let wouldSearchForChallenge = ParetoPlan.usesChallengePlan(snapshot.scenario)
        let short =
            "\(keys.label(for: .pareto(.toggleSearch))) finds the best "
            + (wouldSearchForChallenge ? "combinations" : "settings")
        let long = short + (wouldSearchForChallenge ? " for the challenge" : " for this cluster")
        return ["\(long), in a few seconds", long, short]
    }

    private var searchAgainHint: StyledText {
        if search.isSearching || isSearchCurrent { return .empty }
        return .faint("\(keys.label(for: .pareto(.toggleSearch))) searches for yours")
    }

    private var progressBar: StyledText {
        let progress = search.finishedFraction
        let filled = Int(progress * Double(Self.progressColumns))
        return .bar(filled, of: Self.progressColumns, .bar, isThin: true)
            + .metric(" \(Int(progress * 100))") + .label(" %")
    }
}

extension [Double] {
    /// The smallest range between powers of ten that covers all positive values, such as 10...1,000
    /// for 25 and 480. An axis with this range stays still while its values move a little.
    fileprivate var wholeDecades: ClosedRange<Double> {
        let positive = filter { $0 > 0 }
        guard let least = positive.min(), let greatest = positive.max() else { return 1...1_000 }

        // Move down, or up, to the largest power of ten that is at most `least`.
        var lower = 1.0
        while lower > least { lower /= 10 }
        while lower * 10 <= least { lower *= 10 }

        var upper = lower * 10
        while upper < greatest { upper *= 10 }
        return lower...upper
    }
}
