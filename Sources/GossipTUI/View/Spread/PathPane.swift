import Drawing
import Engine
import Text

/// The reason why a node got a value late: a sentence, and the hops of its path on a time axis.
///
/// ```
///  Queues took 184 of 397 ms. At worst, n7
///  first sent the value to 6 other peers.
///   n3→n7 ▒▒▒▒██─────                     132
///  n7→n12            ▒▒▒▒▒▒▒▒▒▒██────     194
///  n12→n5                           █───   71
///         0                        397 ms
///  ▒ queue 184  █ upload 61  ─ flight 150
/// ```
///
/// `PathCause` supplies the sentence. Each hop's bar is divided into the parts of its time.
struct PathPane: Pane {
    /// The path; nil if there is none to show.
    let path: ValuePath?
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    var keys = KeyMap.standard

    /// The fewest rows in which the pane is useful, and the rows that a usual path needs.
    static let rows = (least: 5, usual: 10)
    /// The width from which a row names its receiver too.
    private static let wideColumns = 40
    /// The width below which the pane has only the sentence.
    private static let minChartColumns = 20

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        guard let path else { return "path to the last node" }
        let node = snapshot.label(of: path.destination)
        let value = "value \(path.value)"
        let neutral = "path to \(node) ── \(value)"
        func fitting(_ long: String, else short: String) -> String {
            long.columns <= columns ? long : short
        }

        // The user has chosen the node. The close key returns to the node that got the value last.
        if path.isChosen {
            return fitting("\(neutral), \(keys.label(for: .close)): last node", else: neutral)
        }
        // Some live nodes still lack the value, so another node may yet be the last.
        if let spread = snapshot.spread(of: path.value), spread.holderCount < snapshot.liveCount {
            return fitting("path to \(node) ── the last so far with \(value)", else: neutral)
        }

        let isSlowest = completeValueCount > 1 && snapshot.statistics.slowestValue == path.value
        let title = "why \(node) was last ── \(value)"
        return isSlowest ? fitting("\(title), the slowest", else: title) : title
    }

    func summary(within columns: Int) -> StyledText {
        guard let path else { return .label(placeholder.abridged(to: columns)) }
        return .label(PathCause(path: path, snapshot: snapshot).text.abridged(to: columns))
    }

    /// The number of values in the statistics that have reached every node.
    private var completeValueCount: Int { snapshot.statistics.propagation.count }

    /// The text in place of a path.
    private var placeholder: String {
        completeValueCount == 0
            ? "Once a value has reached every node, this pane shows why the last node got it late."
            : "The path of this value is unknown: it is too old, or has no hop."
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard let path else { return canvas.write(placeholder, wrappedIn: area) }
        let cause = PathCause(path: path, snapshot: snapshot)

        // Rows are granted to the sentence first, then to the legend, and then to the hops.
        var rest = area
        let sentence = cause.text.wrapped(to: area.columns, style: .metric)
        canvas.append(sentence.abridged(toRows: area.rows), to: &rest)
        let legend = legend(of: cause, within: area.columns)
        guard rest.rows > legend.count, area.columns >= Self.minChartColumns else { return }
        let rowCount = min(path.hops.count, rest.rows - legend.count)

        // Spare rows go to the axis, the remark and a free line, in that order.
        var spare = rest.rows - legend.count - rowCount
        /// Returns `lines` and takes their rows, if there is room for all of them.
        func takeIfRoom(_ lines: [StyledText]) -> [StyledText] {
            guard lines.count <= spare else { return [] }
            spare -= lines.count
            return lines
        }
        let chart = chart(of: cause, rowCount: rowCount, columns: area.columns)
        let axis = takeIfRoom([chart.axis])
        let remark = takeIfRoom(cause.remark?.wrapped(to: area.columns, style: .label) ?? [])
        let gap = takeIfRoom([.empty])
        canvas.write(remark + gap + chart.rows + axis + legend, in: rest)
    }

    /// Returns `rowCount` rows of bars, and the time axis. If there are more hops than rows,
    /// consecutive hops share a row.
    private func chart(of cause: PathCause, rowCount: Int, columns: Int)
        -> (rows: [StyledText], axis: StyledText)
    {
        let path = cause.path
        let hopCount = path.hops.count
        // Divide the hops evenly: 5 hops in 2 rows give hops 0-1 and 2-4. A slice keeps the indices
        // that its hops have in the path.
        let groups = (0..<rowCount).map { row -> ArraySlice<ValuePath.Hop> in
            let firstHop = row * hopCount / rowCount
            let endHop = (row + 1) * hopCount / rowCount
            return path.hops[firstHop..<endHop]
        }

        // The bars get the width between the labels and the numbers.
        let labels = groups.map { label(of: $0, paneColumns: columns) }
        let numbers = groups.map { cause.number(HopTimes(sumOf: $0.map(\.times)).total) }
        let labelColumns = (labels.map(\.columns).max() ?? 0) + 1
        let numberColumns = (numbers.map(\.columns).max() ?? 0) + 1
        let barColumns = max(1, columns - labelColumns - numberColumns)

        // Each bar begins where the previous bar has ended. Its end is rounded from the time since
        // the origin, so that rounding errors do not add up.
        let total = max(1, path.times.total.microseconds)
        let slowHop = cause.slowHop
        var elapsed: Int64 = 0
        var column = 0
        var rows: [StyledText] = []
        for (index, hops) in groups.enumerated() {
            var bar = StyledText.sign(" ", .plain, count: column)
            for hop in hops {
                elapsed += hop.times.total.microseconds
                // Adding half of the divisor rounds to the nearest column.
                let end = Int((elapsed * Int64(barColumns) + total / 2) / total)
                bar += self.bar(of: hop.times, cells: end - column)
                column = end
            }

            // The row of the hop that the sentence blames is highlighted.
            let hasSlowHop = hops.indices.contains { $0 == slowHop }
            let style: Style = hasSlowHop ? .metric : .label
            rows.append(
                StyledText("\(labels[index]) ".rightAligned(to: labelColumns), style)
                    + bar.padded(to: barColumns)
                    + StyledText(numbers[index].rightAligned(to: numberColumns), style))
        }

        // The 0 stands below the first cell of the bars, and the total at their right end.
        let end = "\(cause.number(path.times.total)) ms"
        let axis = "0".rightAligned(to: labelColumns + 1) + end.rightAligned(to: barColumns + 2)
        return (rows, .faint(axis))
    }

    /// Returns `n3→n7` for one hop, and `n3…n12` for several. A narrow pane omits the receiver.
    private func label(of hops: ArraySlice<ValuePath.Hop>, paneColumns: Int) -> String {
        // A name may take a fifth of the pane's width.
        func name(_ node: NodeID) -> String { snapshot.names[node].shortened(to: paneColumns / 5) }

        let start = name(hops[hops.startIndex].source) + (hops.count > 1 ? "…" : "→")
        guard paneColumns >= Self.wideColumns else { return start }
        return start + name(hops[hops.endIndex - 1].destination)
    }

    /// Returns the bar of a hop, divided into its parts.
    private func bar(of times: HopTimes, cells: Int) -> StyledText {
        let parts = times.parts
        let cellCounts = parts.map { Int($0.span.microseconds) }.apportioning(cells)

        var bar = StyledText.empty
        for (index, count) in cellCounts.enumerated() where count != 0 {
            let look = cell(of: parts[index].part)
            bar += .sign(look.glyph, look.style, count: count)
        }
        return bar
    }

    /// Returns the lines with the symbol and the sum of each part whose time does not round to 0.
    private func legend(of cause: PathCause, within columns: Int) -> [StyledText] {
        let parts = cause.path.times.parts.filter { cause.number($0.span) != cause.number(.zero) }
        let entries = parts.map { part, span in
            let cell = cell(of: part)
            let style: Style = part == cause.path.largestPart ? .metric : .label
            return .sign(cell.glyph, cell.style)
                + StyledText(" \(part.rawValue) \(cause.number(span))", style)
        }
        return StyledText.packing(entries, within: columns)
    }

    /// Returns the cell of a part. Each has its own glyph, for screens without colours.
    private func cell(of part: HopTimes.Part) -> Cell {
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

extension PaneKind {
    /// The path to the last node, with the parts of each hop.
    static let path = PaneKind("path", in: .map)
}
