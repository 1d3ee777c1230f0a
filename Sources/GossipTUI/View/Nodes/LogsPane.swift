import Drawing
import Engine
import Text

/// The newest logs of a Kafka-style workload. Each key has a row, with a cell per offset (newest
/// last) and the highest offset that each node has returned.
///
/// ```
///  key                                n0   n1
///  9    ■■■■■■■■■■■■■■■■■■■□□□□□      41   36
///  8    ■■■■■■■✗■■■■■■■■■■■■■■■■     112  112
/// ```
struct LogsPane: Pane {
    let snapshot: ClusterSnapshot
    let logs: [KeyLogs.Log]
    let glyphs: GlyphSet

    /// The largest number of nodes that each get their own column.
    private static let maxColumns = 5

    var title: String { "logs ── the newest keys, and the last offset at each node" }

    func title(within columns: Int) -> String { title.columns <= columns ? title : "logs" }

    func summary(within columns: Int) -> StyledText {
        guard let newest = logs.last else { return .faint("no messages yet") }
        let contested = logs.reduce(0) { $0 + $1.places.count(where: \.isContested) }
        let warning = contested == 0 ? "" : "\(contested.grouped) offsets assigned twice"
        let start = StyledText.label("key \(newest.key): ") + ends(of: newest)
        return .joining([start, StyledText(warning, .fail)], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !logs.isEmpty else {
            let text = "No messages yet. Each key will have a row, with a cell for each offset."
            return canvas.write(text, wrappedIn: area)
        }
        let keyColumns = max(3, logs.map { "\($0.key)".count }.max() ?? 0) + 2
        let hasLegend = area.rows >= 7
        let shown = Array(logs.suffix(max(1, area.rows - (hasLegend ? 3 : 1))).reversed())
        let table =
            [(key: StyledText.faint("key"), ends: headings.map { (text: $0, style: Style.faint) })]
            + shown.map { (key: .label("\($0.key)"), ends: endTexts(of: $0)) }
        let widths = table[0].ends.indices.map { column in
            (table.map { $0.ends[column].text.columns }.max() ?? 0) + 2
        }
        let start = area.columns - widths.reduce(0, +)
        let lines = table.map { key, ends in
            zip(ends, widths).map { StyledText($0.text.rightAligned(to: $1), $0.style) }
                .reduce(key.padded(to: start, style: .plain), +)
        }
        canvas.write(lines, in: area)
        let places = area.leftmost(start).droppingColumns(keyColumns).droppingRows(1)
        for (row, log) in zip(places.row..<places.endRow, shown) {
            let fates = log.fates(from: max(0, log.places.count - places.columns))
            for (offset, fate) in fates.enumerated() {
                canvas[places.column + offset, row] = sign(of: fate)
            }
        }
        if hasLegend {
            canvas.writeLine(legend(for: shown, within: area.columns), in: area.lowest(1))
        }
    }

    /// Returns a legend for the symbols that these logs use.
    private func legend(for logs: [KeyLogs.Log], within columns: Int) -> StyledText {
        let fates = Set(logs.flatMap { $0.fates(from: 0) })
        let signs: [(fate: KeyLogs.Place.Fate, words: String)] = [
            (.contested, "assigned twice"), (.skipped, "skipped"), (.polled, "polled"),
            (.waiting, "not yet"),
        ]
        return .joining(
            signs.filter { fates.contains($0.fate) }.map { fate, words in
                StyledText.sign(sign(of: fate).glyph, sign(of: fate).style) + .faint(" \(words)")
            }, within: columns)
    }

    private func sign(of fate: KeyLogs.Place.Fate) -> Cell {
        switch fate {
        case .polled: Cell(glyph: "■", style: .informed)
        case .waiting: Cell(glyph: "□", style: .lagging)
        case .skipped: Cell(glyph: glyphs == .ascii ? "." : "·", style: .missing)
        case .contested: Cell(glyph: ClusterGlyphs(glyphs).lost, style: .fail)
        }
    }

    // MARK: Last offsets

    private var hasColumns: Bool { snapshot.neighbors.count <= Self.maxColumns }

    private var headings: [String] {
        hasColumns
            ? snapshot.neighbors.indices.map { snapshot.names[NodeID($0)].shortened(to: 8) }
            : ["lowest", "highest"]
    }

    /// Returns the last offset at each node, or the lowest and the highest of many nodes.
    private func endTexts(of log: KeyLogs.Log) -> [(text: String, style: Style)] {
        let highest = log.ends.compactMap(\.self).max()
        let lowest = log.ends.contains(nil) ? nil : log.ends.compactMap(\.self).min()
        return (hasColumns ? log.ends : [lowest, highest]).map { end in
            guard let end else { return ("–", .faint) }
            return ("\(end)", end == highest ? .informed : .lagging)
        }
    }

    private func ends(of log: KeyLogs.Log) -> StyledText {
        .joining(
            zip(headings, endTexts(of: log)).map { name, end in
                .label("\(name) ") + StyledText(end.text, end.style)
            })
    }
}
