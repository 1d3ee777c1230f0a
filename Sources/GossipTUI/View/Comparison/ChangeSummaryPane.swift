import Drawing
import Engine
import Formats
import Text

/// The pane beside the map that draws a `ChangeSummary`. A high pane adds the main figure in large
/// digits and, for two topologies, an `OriginPlot`. Batch intervals get an `IntervalTable` and a
/// `LinkCloseUp` instead, and a fault under load gets a `MissingValuesChart`.
///
/// ```
/// ╭ heap beats grid ───────────────╮
/// │ max time to the last node      │
/// │ grid ■■■■■■■■■■■■■■■■■■ 800 ms │
/// │ heap ■■■■■■■■■          400 ms │
/// │ At worst: grid 8 hops, heap 5. │
/// │ The heap's reach can double    │
/// │ with each hop.                 │
/// ```
struct ChangeSummaryPane: Pane {
    /// The columns that a long label tries to leave for its bar.
    private static let shortestBarColumns = 8
    /// The height from which the pane adds the plot and the large digits. In a lower pane, these
    /// could appear and vanish as the sentences change their length.
    private static let minRowsForExtras = 13
    private static let maxRowsBelowCurve = 5

    private let content: ChangeSummary
    /// The topologies for the `OriginPlot`; nil if there is no such plot.
    @Indirect private var topologies: TopologyComparison?
    private let closeUp: LinkCloseUp?
    @Indirect private var snapshot: ClusterSnapshot
    private let glyphs: GlyphSet
    /// True if the large digits get their rows before the sentences do, even in a low pane.
    private let prefersLargeDigits: Bool

    init(_ summary: ChangeSummary, of cluster: ClusterState, _ preferences: Preferences) {
        content = summary
        let present = cluster.snapshot.scenario
        snapshot = cluster.snapshot
        closeUp = cluster.details.closeUp

        // If all links have the same latency, the plot counts hops. Otherwise it shows times, which
        // are computed with the present latencies for both topologies. Those times would be wrong
        // for the previous topology if the latencies have changed too, so there is no plot then.
        let change = cluster.comparison?.change
        let haveLatenciesChanged = change?.difference.changesLatencies ?? false
        let isPlotFair = present.network.hasSingleMeanLatency || !haveLatenciesChanged
        topologies = isPlotFair ? change?.topologies : nil
        glyphs = preferences.glyphs
        prefersLargeDigits = preferences.isForProjector
    }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        content.titles.first { $0.displayWidth <= columns } ?? "comparison"
    }

    func summary(within columns: Int) -> StyledText {
        if let table = content.intervals { return .label(table.summary.shortened(to: columns)) }
        if content.curve != nil {
            let titles = content.titles.map(StyledText.metric)
            let effect = StyledText.label(content.reasonWordings.last ?? "")
            let title = titles.first { $0.columns + effect.columns < columns } ?? titles.last
            return .joining([title ?? .empty, effect], within: columns)
        }
        let bars = content.bars.map { "\($0.label)\($0.note) \($0.text)" }.joined(separator: ", ")
        let parts: [StyledText] = [
            .metric(content.titles.last ?? ""), .label(bars), .label(content.headings.last ?? ""),
        ]
        return .joining(parts, within: columns)
    }

    /// The rows that are still free while the parts of the pane are chosen.
    private struct RowBudget {
        var freeRows: Int

        /// Returns the first of the `forms` of a part that fits and leaves `reserve` rows free, and
        /// deducts its rows. Returns no lines if no form fits.
        mutating func take(firstOf forms: some Sequence<[StyledText]>, leaving reserve: Int = 0)
            -> [StyledText]
        {
            let lines = forms.first { $0.count + reserve <= freeRows } ?? []
            freeRows -= lines.count
            return lines
        }
    }

    /// Draws the bars, and gives the spare rows to the other parts in the order of importance. Each
    /// part takes the longest of its forms that still fits.
    func draw(on canvas: inout Canvas, in area: Rect) {
        if let table = content.intervals { return draw(table, on: &canvas, in: area) }
        if let curve = content.curve { return draw(curve, on: &canvas, in: area) }
        let bars = barLines(columns: area.columns)
        var budget = RowBudget(freeRows: area.rows - bars.count)
        let blankLine: [StyledText] = [.empty]

        // The large digits leave a row for a sentence.
        let largeFigure = largeDigits(columns: area.columns)
        var digits = prefersLargeDigits ? budget.take(firstOf: [largeFigure], leaving: 1) : []

        let sentences = sentenceLines(columns: area.columns, from: &budget)

        let gap = bars.isEmpty ? [] : budget.take(firstOf: [blankLine])

        var plot: [StyledText] = []
        if area.rows >= Self.minRowsForExtras {
            plot = budget.take(firstOf: originPlots(columns: area.columns))
            if digits.isEmpty { digits = budget.take(firstOf: [blankLine + largeFigure]) }
        }

        canvas.write(Array([bars, gap, sentences, plot, digits].joined()), in: area)
    }

    private func draw(_ table: IntervalTable, on canvas: inout Canvas, in area: Rect) {
        let rows = table.lines(within: area.columns)
        let headings = table.headings(within: area.columns)
        var budget = RowBudget(freeRows: area.rows - rows.count - headings.low.count)

        // A remark on the figures matters more than the close-up, which in turn gives the reason.
        let remarks = content.consequenceWordings.map {
            $0.wrapped(to: area.columns, style: .label)
        }
        let remark = budget.take(firstOf: remarks)
        let picture = budget.take(firstOf: [
            closeUp?.lines(in: snapshot, glyphs: glyphs, within: area.columns) ?? []
        ])
        let blankLine: [StyledText] = [.empty]
        let hasHighHeading = !budget.take(firstOf: [blankLine]).isEmpty
        let gap = picture.isEmpty ? [] : budget.take(firstOf: [blankLine])
        let reason = budget.take(
            firstOf: content.reasonWordings.map { $0.wrapped(to: area.columns, style: .label) })

        let heading = hasHighHeading ? headings.high : headings.low
        canvas.write(Array([heading, rows, reason, remark, gap, picture].joined()), in: area)
    }

    /// Draws the curve above the sentences. These have a fixed number of rows, so that the curve
    /// keeps its height when they change.
    private func draw(_ curve: MissingValuesChart, on canvas: inout Canvas, in area: Rect) {
        let sentenceRows = min(Self.maxRowsBelowCurve, (area.rows * 2 + 1) / 5)
        var budget = RowBudget(freeRows: sentenceRows)
        curve.draw(on: &canvas, in: area.topRows(area.rows - sentenceRows), glyphs: glyphs)
        canvas.write(
            sentenceLines(columns: area.columns, from: &budget), in: area.bottomRows(sentenceRows))
    }

    /// Returns the reason and the consequence, as far as they fit, and deducts their rows.
    private func sentenceLines(columns: Int, from budget: inout RowBudget) -> [StyledText] {
        let lines = { (text: String) -> [StyledText] in text.wrapped(to: columns, style: .label) }
        let reasons = content.reasonWordings.lazy.map(lines)
        let consequences = content.consequenceWordings.lazy.map(lines)
        let lastResort = content.lastResortConsequence.map(lines) ?? []

        // Prefer a wording of the reason that leaves room for the shortest consequence. If there is
        // none, the reason may take those rows too, but for the last resort's.
        let shortestConsequenceRows = consequences.last?.count ?? 0
        var reason = budget.take(firstOf: reasons, leaving: shortestConsequenceRows)
        if reason.isEmpty { reason = budget.take(firstOf: reasons, leaving: lastResort.count) }
        if reason.isEmpty { reason = budget.take(firstOf: reasons) }

        let consequence = budget.take(firstOf: consequences)
        return reason + (consequence.isEmpty ? budget.take(firstOf: [lastResort]) : consequence)
    }

    /// Returns the heading, and a line for each bar; empty if there are no bars.
    ///
    ///     grid ■■■■■■■■■■■■■■■■■■ 800 ms
    ///     label        bar         text
    private func barLines(columns: Int) -> [StyledText] {
        guard let longest = content.bars.map(\.length).max() else { return [] }
        let textColumns = content.bars.map(\.text.displayWidth).reduce(0, max)
        let gapColumns = 2  // One blank at each side of the bar.
        let labelAndBarColumns = columns - textColumns - gapColumns

        // A label can be long if it names several settings. It may shrink the bar to
        // `shortestBarColumns`, and may in any case take two fifths of the line.
        let labelLimit = max(columns * 2 / 5, labelAndBarColumns - Self.shortestBarColumns)
        // A note is never cut short.
        let labels = content.bars.map { $0.label.shortened(to: labelLimit) + $0.note }
        let labelColumns = labels.map(\.displayWidth).reduce(0, max)
        let barColumns = max(0, labelAndBarColumns - labelColumns)

        let heading =
            content.headings.first { $0.displayWidth <= columns } ?? content.headings.last ?? ""
        let fullBarLength = content.fullBarLength ?? longest
        let bars = zip(content.bars, labels).map { bar, labelText -> StyledText in
            let share = bar.length / fullBarLength
            // Any length above zero gets at least one block.
            let count = bar.length > 0 ? max(1, Int((share * Double(barColumns)).rounded())) : 0
            let label = StyledText.label(labelText.padded(to: labelColumns + 1))
            return label + StyledText.sign("■", bar.style, count: count).padded(to: barColumns + 1)
                + .metric(bar.text.rightAligned(to: textColumns))
        }
        return [StyledText(heading, .title)] + bars
    }

    /// Returns the main figure in large digits; empty if there is none, or it is too wide.
    private func largeDigits(columns: Int) -> [StyledText] {
        guard let figure = content.mainFigure else { return [] }
        let large = LargeNumber(number: figure.number, unit: figure.unit, glyphs: glyphs)
        return large.columns <= columns ? large.lines(style: .metric) : []
    }

    /// Returns the plot of origins with its heading, in a high form and a low form.
    private func originPlots(columns: Int) -> [[StyledText]] {
        guard let topologies,
            let plot = OriginPlot(
                topologies, in: snapshot.scenario, glyphs: glyphs, columns: columns)
        else { return [] }

        let depths = [3, 1]
        return depths.map { depth in
            let heading = StyledText("\(plot.unit) to the last node", .title)
            let dotLegend = StyledText.label("each \(plot.dot) is one starting node")
            let starLegend = plot.star(depth: depth).map {
                $0 + .label(" from this node, \(topologies.loser.topology.title) is faster")
            }
            let headings: [StyledText] = [.empty, .joining([heading, dotLegend], within: columns)]
            return headings + plot.lines(depth: depth) + [starLegend].compactMap(\.self)
        }
    }
}

extension PaneKind {
    static let changeSummary = PaneKind("comparison", in: .map)
}
