import Charts
import Drawing
import Engine

/// The chart of `TradeOffPane`: its points, their signs and labels, and the ranges of its axes.
///
/// A *combination* is a set of settings that the search has tried. The *Pareto front* consists of
/// the combinations that no other beats in both messages and latency.
///
/// The *challenges* are standard tests that limit both figures. A chart about their cluster and
/// load marks those limits (`showsLimits`).
extension TradeOffPane {
    /// The narrowest chart whose label of the best point also names its settings.
    private static let minColumnsForLongLabel = 60
    /// The columns that the caption leaves free for the vertical axis, its labels, and blanks.
    private static let columnsBesideCaption = 8
    /// The fixed axis ranges of a chart with limits, in milliseconds and messages per operation.
    /// They include every combination that the search for the challenges tries.
    private static let challengeRanges = (latencies: 70.0...12_000.0, messages: 0.25...800.0)

    /// The series of points, in drawing order.
    private enum Layer: CaseIterable {
        /// The combinations that others beat.
        case dominated
        /// The Pareto front, without the best and the selected combination.
        case front
        /// The combination that the search recommends, unless it is selected.
        case best
        /// The combination under the cursor.
        case selected
        /// The current run.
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

    func drawChart(on canvas: inout Canvas, in area: Rect) {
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
        // The true latency is the time until the last node has a value. The challenges limit the
        // stable latency, an estimate of it from the clients' reads.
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
        // `pick` takes a sign for each glyph set: full Unicode, block characters, and ASCII.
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

    /// Returns a labelled point that is drawn on top of the dominated points.
    private static func foregroundPoint(
        at tradeOff: TradeOff, label: String, priority: TradeOffChart.Point.LabelPriority
    ) -> TradeOffChart.Point {
        var point = TradeOffChart.Point(tradeOff, label: label)
        // The chart draws this rank last, so the current run gets it too, even off the front.
        point.rank = .front
        point.labelPriority = priority
        return point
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
