import Drawing
import Engine
import Text

/// A table that compares the metrics of a race's clusters, ticks the best value in each row, and
/// ends with a verdict that names the winner. `RaceMetrics` shows it. A *side* is the index of a
/// cluster, in `names`, `snapshots` and the values of a row.
///
/// ```
///                           grid      heap    ratio
///  median latency, ms        600       300 ✓   2.00
///  messages per operation  27.81 ✓   45.10     0.62
///  grid needs fewer messages, but heap is faster
/// ```
struct RaceTable {
    let names: [String]
    let snapshots: [ClusterSnapshot]
    var glyphs = GlyphSet.braille

    /// The columns after each value, for a space and the tick.
    private static let tickColumns = 2
    /// The width of a cluster's name or value: the least, and the usual one if there is room.
    private static let minValueColumns = 6
    private static let usualValueColumns = 12

    /// True if the last column has the first cluster's value divided by the second's.
    private var hasRatios: Bool { names.count == 2 }
    private var ratioColumns: Int { hasRatios ? 6 : 0 }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var rows = allRows
        let titleColumns = rows.map(\.title.displayWidth).max() ?? 0
        let valueColumns = columnsPerValue(within: area.columns - titleColumns - ratioColumns)

        let headingNames = shortNames(within: valueColumns)
        let indent = String(repeating: " ", count: titleColumns)
        let cells = headingNames.map { $0.rightAligned(to: valueColumns) + "  " }
        let heading =
            StyledText(indent + cells.joined(), .title) + .label(hasRatios ? " ratio" : "")

        // The verdict gets its lines first. If the heading and the rows do not fit above it, the
        // minor rows are dropped from the bottom up, and then the table is cut off.
        let verdict = verdict(headingNames).wrapped(to: area.columns, style: .metric)
        let room = max(0, area.rows - verdict.count)
        let roomBelowHeading = room - 1
        while rows.count > roomBelowHeading, let lastMinor = rows.lastIndex(where: { !$0.isMain }) {
            rows.remove(at: lastMinor)
        }

        let table =
            [heading]
            + rows.map { line(for: $0, titleColumns: titleColumns, valueColumns: valueColumns) }
        canvas.write(table.prefix(room) + verdict, in: area)
    }

    /// Returns the width of each cluster's values, if all clusters together have `columns`.
    private func columnsPerValue(within columns: Int) -> Int {
        let longestName = names.map(\.displayWidth).max() ?? 0
        let wanted = max(Self.usualValueColumns, longestName)
        let available = columns / names.count - Self.tickColumns
        return max(Self.minValueColumns, min(wanted, available))
    }

    /// Returns distinct names for the clusters. It tries the whole names, their first words and
    /// their shortened forms within `columns`, and falls back on `left` and `right`, or letters.
    func shortNames(within columns: Int) -> [String] {
        let firstWords = names.map { String($0.prefix { $0 != " " }) }
        let areWords = firstWords.allSatisfy { $0.first?.isLetter ?? false }
        var choices = [names]
        if areWords { choices.append(firstWords) }
        choices.append(names.map { $0.shortened(to: columns) })

        let usable = choices.first { choice in
            let areDistinct = Set(choice).count == choice.count
            return areDistinct && choice.allSatisfy { $0.displayWidth <= columns }
        }
        return usable ?? Race.placeholders(count: names.count)
    }

    private func line(for row: Row, titleColumns: Int, valueColumns: Int) -> StyledText {
        var line = StyledText.label(row.title.padded(to: titleColumns))
        let bestSides = row.bestSides
        // Beside a best value, the other values get the quieter style of labels.
        let usualStyle: Style = bestSides.isEmpty ? .metric : .label
        let tick = glyphs == .ascii ? " *" : " ✓"

        for (side, value) in row.values.enumerated() {
            let isBetter = bestSides.contains(side)
            let style = isBetter ? .best : usualStyle
            let text = value.map { row.hasDecimals ? $0.withTwoDecimals : $0.withNoDecimals } ?? "—"
            let mark = isBetter ? tick : "  "
            line += .sign(" ", .label, count: valueColumns - text.displayWidth)
            line += StyledText(text, style) + StyledText(mark, .best)
        }

        if hasRatios, let first = row.values[0], let second = row.values[1], second > 0 {
            // With two decimals, a ratio of 100 or more would leave no space before it.
            let ratio = first / second
            let text =
                ratio < 100
                ? ratio.withTwoDecimals : ratio.withNoDecimals.shortened(to: ratioColumns)
            line += .label(text.rightAligned(to: ratioColumns))
        }
        return line
    }

}
