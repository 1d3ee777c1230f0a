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

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        guard let path else { return "path to the last node" }
        let node = snapshot.label(of: path.destination)
        let value = "value \(path.value)"
        let neutral = "path to \(node) ── \(value)"
        func fitting(_ long: String, else short: String) -> String {
            long.columns <= columns ? long : short
        }

        if path.isChosen {
            return fitting("\(neutral), \(keys.label(for: .close)): last node", else: neutral)
        }
        if let spread = snapshot.spread(of: path.value), spread.holderCount < snapshot.liveCount {
            return fitting("path to \(node) ── the last so far with \(value)", else: neutral)
        }

        let statistics = snapshot.statistics
        let isSlowest = statistics.propagation.count > 1 && statistics.slowestValue == path.value
        let title = "why \(node) was last ── \(value)"
        return isSlowest ? fitting("\(title), the slowest", else: title) : title
    }

    func summary(within columns: Int) -> StyledText {
        .label(
            (path.map { PathCause(path: $0, snapshot: snapshot).text } ?? placeholder)
                .abridged(to: columns))
    }

    private var placeholder: String {
        snapshot.statistics.propagation.count == 0
            ? "Once a value has reached every node, this pane shows why the last node got it late."
            : "The path of this value is unknown: it is too old, or has no hop."
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard let path else { return canvas.write(placeholder, wrappedIn: area) }
        let cause = PathCause(path: path, snapshot: snapshot)

        // The sentence comes first, then the legend, and then as many hops as fit.
        var rest = area
        let sentence = cause.text.wrapped(to: area.columns, style: .metric)
        canvas.append(sentence.abridged(toRows: area.rows), to: &rest)
        let legend = legend(of: cause, within: area.columns)
        guard rest.rows > legend.count, area.columns >= 20 else { return }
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

    /// Returns a row for each hop, or for several if they are more than `rowCount`, and the axis.
    private func chart(of cause: PathCause, rowCount: Int, columns: Int)
        -> (rows: [StyledText], axis: StyledText)
    {
        let path = cause.path
        let hopCount = path.hops.count
        let groups = (0..<rowCount).map { row in
            path.hops[(row * hopCount / rowCount)..<((row + 1) * hopCount / rowCount)]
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
        let slowHop = cause.slowHop ?? -1
        var elapsed: Int64 = 0
        var column = 0
        var rows: [StyledText] = []
        for (index, hops) in groups.enumerated() {
            var bar = StyledText.sign(" ", .plain, count: column)
            for hop in hops {
                elapsed += hop.times.total.microseconds
                let end = Int((elapsed * Int64(barColumns) + total / 2) / total)
                bar += self.bar(of: hop.times, cells: end - column)
                column = end
            }

            let style: Style = hops.indices.contains(slowHop) ? .metric : .label
            rows.append(
                StyledText("\(labels[index]) ".rightAligned(to: labelColumns), style)
                    + bar.padded(to: barColumns)
                    + StyledText(numbers[index].rightAligned(to: numberColumns), style))
        }

        let end = "\(cause.number(path.times.total)) ms"
        let axis = "0".rightAligned(to: labelColumns + 1) + end.rightAligned(to: barColumns + 2)
        return (rows, .faint(axis))
    }

    /// Returns `n3→n7` for one hop, and `n3…n12` for several. A narrow pane omits the receiver.
    private func label(of hops: ArraySlice<ValuePath.Hop>, paneColumns: Int) -> String {
        func name(_ node: NodeID) -> String { snapshot.names[node].shortened(to: paneColumns / 5) }

        let start = name(hops[hops.startIndex].source) + (hops.count > 1 ? "…" : "→")
        guard paneColumns >= Self.wideColumns else { return start }
        return start + name(hops[hops.endIndex - 1].destination)
    }

    /// Returns the bar of a hop, divided into its parts.
    private func bar(of times: HopTimes, cells: Int) -> StyledText {
        let parts = times.parts
        let counts = parts.map { Int($0.span.microseconds) }.apportioning(cells)
        return parts.indices.reduce(StyledText.empty) { bar, index in
            let look = cell(of: parts[index].part)
            let count = counts[index]
            return count == 0 ? bar : bar + .sign(look.glyph, look.style, count: count)
        }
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

    /// Returns the cell of a part. The parts differ in their glyphs, and so need no colour.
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
