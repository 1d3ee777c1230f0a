import Drawing
import Engine
import Formats
import Text

/// The pane beside the map that draws a `ChangeSummary`: what the latest change has done. A high
/// pane adds the result in large digits and, for two topologies, an `OriginPlot`.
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
    private static let shortestBarColumns = 8

    private let content: ChangeSummary
    /// The topologies for the plot of origins; nil if there is no such plot.
    @Indirect private var topologies: TopologyComparison?
    @Indirect private var scenario: Scenario
    private let glyphs: GlyphSet
    /// True if the large digits matter more than the length of the sentences.
    private let prefersLargeDigits: Bool

    init(_ summary: ChangeSummary, of cluster: ClusterState, _ preferences: Preferences) {
        content = summary
        let present = cluster.snapshot.scenario
        scenario = present

        // Where links differ, the plot shows times, which are computed for the present network.
        // That is fair only if the other side has the same latencies.
        let change = cluster.comparison?.change
        let isPlotFair =
            present.network.hasEqualLinks || change?.difference.changesLatencies == false
        topologies = isPlotFair ? change?.topologies : nil
        glyphs = preferences.glyphs
        prefersLargeDigits = preferences.isForProjector
    }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        content.titles.first { $0.columns <= columns } ?? "comparison"
    }

    func summary(within columns: Int) -> StyledText {
        let bars = content.bars.map { "\($0.label) \($0.text)" }.joined(separator: ", ")
        let parts: [StyledText] = [
            .metric(content.titles.last ?? ""), .label(bars), .label(content.headings.last ?? ""),
        ]
        return .joining(parts, within: columns)
    }

    /// Draws the bars, and gives the spare rows to the other parts in the order of importance. Each
    /// part takes the longest of its forms that still fits.
    func draw(on canvas: inout Canvas, in area: Rect) {
        let bars = barLines(columns: area.columns)
        var spare = area.rows - bars.count
        /// Returns the first of `choices` that leaves `reserve` rows, and takes its rows; empty if
        /// none fits.
        func take(_ choices: [[StyledText]], reserve: Int = 0) -> [StyledText] {
            let lines = choices.first { $0.count + reserve <= spare } ?? []
            spare -= lines.count
            return lines
        }

        let large = largeDigits(columns: area.columns)
        var digits = prefersLargeDigits ? take([large], reserve: 1) : []
        let reasons = content.reason.map { $0.wrapped(to: area.columns, style: .label) }
        let consequences = content.consequence.map { $0.wrapped(to: area.columns, style: .label) }

        // The reason leaves room for the shortest consequence, unless both can never fit.
        var sentences = take(reasons, reserve: consequences.last?.count ?? 0)
        if sentences.isEmpty { sentences = take(reasons) }
        sentences += take(consequences)
        let gap = bars.isEmpty ? [] : take([[.empty]])

        // The extras need a high pane. In a low pane, they would appear and vanish as the sentences
        // change their length.
        let isHigh = area.rows > 12
        let plot = isHigh ? take(originPlots(columns: area.columns)) : []
        if isHigh, digits.isEmpty { digits = take([[.empty] + large]) }
        canvas.write(Array([bars, gap, sentences, plot, digits].joined()), in: area)
    }

    /// Returns the heading, and a line for each bar; empty if there are no bars.
    private func barLines(columns: Int) -> [StyledText] {
        guard let longest = content.bars.map(\.length).max() else { return [] }
        let textColumns = content.bars.map(\.text.columns).reduce(0, max)
        // A label that names several settings matters more than the length of its bar.
        let labelLimit = max(columns * 2 / 5, columns - textColumns - 2 - Self.shortestBarColumns)
        let labelColumns = min(labelLimit, content.bars.map(\.label.columns).reduce(0, max))
        let barColumns = max(0, columns - labelColumns - textColumns - 2)

        let heading =
            content.headings.first { $0.columns <= columns } ?? content.headings.last ?? ""
        let bars = content.bars.map { bar -> StyledText in
            let share = bar.length / (content.fullLength ?? longest)
            let count = bar.length > 0 ? max(1, Int((share * Double(barColumns)).rounded())) : 0
            let label = StyledText.label(
                bar.label.shortened(to: labelColumns).padded(to: labelColumns + 1))
            return label + StyledText.sign("■", bar.style, count: count).padded(to: barColumns + 1)
                + .metric(bar.text.rightAligned(to: textColumns))
        }
        return [StyledText(heading, .title)] + bars
    }

    private func largeDigits(columns: Int) -> [StyledText] {
        guard let result = content.result else { return [] }
        let large = LargeNumber(number: result.number, unit: result.unit, glyphs: glyphs)
        return large.columns <= columns ? large.lines(style: .metric) : []
    }

    /// Returns the plot of origins with its heading, in several heights.
    private func originPlots(columns: Int) -> [[StyledText]] {
        guard let topologies,
            let plot = OriginPlot(topologies, in: scenario, glyphs: glyphs, columns: columns)
        else { return [] }

        return [3, 1].map { depth in
            let star = plot.star(depth: depth).map {
                $0 + .label(" \(topologies.loser.overlay.title) wins")
            }
            let parts: [StyledText] = [
                StyledText("\(plot.unit) to the last node", .title),
                .label("\(plot.dot) an origin"),
                star ?? .empty,
            ]
            return [.empty, .joining(parts, within: columns)] + plot.lines(depth: depth)
        }
    }
}

extension PaneKind {
    /// The summary of the latest change: of the topology, a partition or the batches.
    static let changeSummary = PaneKind("comparison", in: .map)
}
