import Drawing
import Engine
import Text

/// The chart in `PathPane`: the hops of a value's path as bars on a time axis. Each bar is divided
/// into the *parts* of the hop's time, such as the queue and the upload.
///
/// ```
///   n3→n7 ▒▒▒▒██─────                     132     rows: a label, a bar, the milliseconds
///  n7→n12            ▒▒▒▒▒▒▒▒▒▒██────     194
///  n12→n5                           █───   71
///         0                        397 ms         axis
///  ▒ queue 184  █ upload 61  ─ flight 150         legend
/// ```
struct PathChart {
    let cause: PathCause
    let glyphs: GlyphSet
    let columns: Int

    /// Consecutive hops that share a row. A slice keeps the indices that its hops have in the path.
    private typealias HopGroup = ArraySlice<ValuePath.Hop>

    private static let minColumnsForReceiver = 40

    private var path: ValuePath { cause.path }

    /// Returns `rowCount` rows, and the time axis. There must be at least as many hops as rows.
    func plot(rowCount: Int) -> (rows: [StyledText], axis: StyledText) {
        let groups = hopGroups(count: rowCount)
        let labels = groups.map(label)
        let times = groups.map { cause.millisecondsText(HopTimes(sumOf: $0.map(\.times)).total) }

        // The bars get the width between the labels and the times, less a space on each side.
        let labelColumns = (labels.map(\.displayWidth).max() ?? 0) + 1
        let timeColumns = (times.map(\.displayWidth).max() ?? 0) + 1
        let barColumns = max(1, columns - labelColumns - timeColumns)
        let bars = staggeredBars(of: groups, within: barColumns)

        let blamedHopIndex = cause.blamedHopIndex
        let rows = groups.indices.map { row -> StyledText in
            let isHighlighted = groups[row].indices.contains { $0 == blamedHopIndex }
            let style: Style = isHighlighted ? .metric : .label
            let label = StyledText("\(labels[row]) ".rightAligned(to: labelColumns), style)
            let time = StyledText(times[row].rightAligned(to: timeColumns), style)
            return label + bars[row].padded(to: barColumns) + time
        }

        // The 0 stands below the first cell of the bars. The total ends below their last cell, and
        // is followed by its unit.
        let unit = " ms"
        let zero = "0".rightAligned(to: labelColumns + 1)
        let total = cause.millisecondsText(path.times.total) + unit
        return (rows, .faint(zero + total.rightAligned(to: barColumns - 1 + unit.displayWidth)))
    }

    /// Divides the hops evenly: 5 hops in 2 groups give hops 0-1 and 2-4.
    private func hopGroups(count: Int) -> [HopGroup] {
        let hopCount = path.hops.count
        return (0..<count).map { index -> HopGroup in
            let firstHop = index * hopCount / count
            let endHop = (index + 1) * hopCount / count
            return path.hops[firstHop..<endHop]
        }
    }

    /// Returns `n3→n7` for one hop, and `n3…n12` for several. A narrow chart omits the receiver.
    private func label(of hops: HopGroup) -> String {
        func name(_ node: NodeID) -> String {
            cause.snapshot.names[node].shortened(to: columns / 5)
        }

        let start = name(hops[hops.startIndex].source) + (hops.count > 1 ? "…" : "→")
        guard columns >= Self.minColumnsForReceiver else { return start }
        return start + name(hops[hops.endIndex - 1].destination)
    }

    // MARK: Bars

    /// Returns a bar for each group, indented so that it begins where the previous bar has ended.
    private func staggeredBars(of groups: [HopGroup], within barColumns: Int) -> [StyledText] {
        let total = max(1, path.times.total.microseconds)
        var elapsed: Int64 = 0
        var column = 0
        var bars: [StyledText] = []
        for hops in groups {
            var bar = StyledText.sign(" ", .plain, count: column)
            for hop in hops {
                // A hop's end is computed from the time since the origin, so that rounding errors
                // do not add up. Adding half of the divisor rounds to the nearest column.
                elapsed += hop.times.total.microseconds
                let end = Int((elapsed * Int64(barColumns) + total / 2) / total)
                bar += segment(of: hop.times, cells: end - column)
                column = end
            }
            bars.append(bar)
        }
        return bars
    }

    /// Returns one hop's piece of a bar, in which each part has cells in proportion to its time.
    private func segment(of times: HopTimes, cells: Int) -> StyledText {
        let parts = times.parts
        let cellCounts = parts.map { Int($0.span.microseconds) }.apportioning(cells)

        var text = StyledText.empty
        for (index, count) in cellCounts.enumerated() where count != 0 {
            let cell = symbol(of: parts[index].part)
            text += .sign(cell.glyph, cell.style, count: count)
        }
        return text
    }

    // MARK: Symbols

    /// The lines with the symbol and the sum of each part whose time does not round to 0.
    var legend: [StyledText] {
        let zero = cause.millisecondsText(.zero)
        let parts = path.times.parts.filter { cause.millisecondsText($0.span) != zero }
        let entries = parts.map { part, span in
            let cell = symbol(of: part)
            let style: Style = part == path.largestPart ? .metric : .label
            return .sign(cell.glyph, cell.style)
                + StyledText(" \(part.rawValue) \(cause.millisecondsText(span))", style)
        }
        return StyledText.packing(entries, within: columns)
    }

    /// Each part has its own glyph, for screens without colours.
    private func symbol(of part: HopTimes.Part) -> Cell {
        switch part {
        case .validation: Cell(glyph: "✓", style: .pass)
        case .waiting: Cell(glyph: ClusterGlyphs(glyphs).tail, style: .label)
        case .queue: Cell(glyph: "▒", style: .lagging)
        case .upload: Cell(glyph: "█", style: .bar)
        case .flight: Cell(glyph: "─", style: .label)
        case .pause: Cell(glyph: "z", style: .label)
        }
    }
}
