import Drawing
import Engine

/// The newest logs of real nodes, a row for each key: a place for each offset, newest last, and the
/// highest offset that each node has shown.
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

    /// The number of nodes up to which each has a column.
    private static let mostColumns = 5

    var title: String { "logs ── the newest keys, and the last offset at each node" }

    func title(within columns: Int) -> String { title.columns <= columns ? title : "logs" }

    func summary(within columns: Int) -> StyledText {
        guard let newest = logs.last else { return .faint("no messages yet") }
        let contested = logs.reduce(0) { $0 + $1.places.count(where: \.isContested) }
        let warning = contested == 0 ? "" : "\(contested.grouped) offsets given out twice"
        let start = StyledText.label("key \(newest.key): ") + ends(of: newest)
        return .joining([start, StyledText(warning, .fail)], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !logs.isEmpty else {
            let text = "No message yet. Each key will have a row, with a place for each offset."
            return canvas.write(text, wrappedIn: area)
        }
        let keyColumns = max(3, logs.map { "\($0.key)".count }.max() ?? 0) + 2
        let hasLegend = area.rows >= 7
        let shown = Array(logs.suffix(max(1, area.rows - (hasLegend ? 3 : 1))).reversed())
        let tables = shown.map { (log: $0, ends: endTexts(of: $0)) }
        let names = headings
        let widths = names.indices.map { column in
            max(names[column].columns, tables.map { $0.ends[column].text.columns }.max() ?? 0) + 2
        }
        let endColumns = widths.reduce(0, +)
        canvas.write("key", column: area.column, row: area.row, style: .faint)
        var column = area.column + area.columns - endColumns
        for (name, width) in zip(names, widths) {
            canvas.write(name.rightAligned(to: width), column: column, row: area.row, style: .faint)
            column += width
        }
        for (offset, table) in tables.enumerated() {
            let row = area.row + 1 + offset
            canvas.write("\(table.log.key)", column: area.column, row: row, style: .label)
            drawPlaces(
                of: table.log, on: &canvas,
                in: Rect(
                    column: area.column + keyColumns, row: row,
                    columns: max(0, area.columns - keyColumns - endColumns), rows: 1))
            column = area.column + area.columns - endColumns
            for (end, width) in zip(table.ends, widths) {
                canvas.write(
                    end.text.rightAligned(to: width), column: column, row: row, style: end.style)
                column += width
            }
        }
        guard hasLegend else { return }
        canvas.write(
            legend(for: shown, within: area.columns), column: area.column,
            row: area.row + area.rows - 1, width: area.columns)
    }

    /// Returns the signs that the picture has, with their meanings.
    private func legend(for logs: [KeyLogs.Log], within columns: Int) -> StyledText {
        let fates = Set(logs.flatMap { $0.fates(from: 0) })
        let signs: [(fate: KeyLogs.Place.Fate, words: String)] = [
            (.contested, "given out twice"), (.skipped, "left out"), (.polled, "polled"),
            (.waiting, "not yet"),
        ]
        return .joining(
            signs.filter { fates.contains($0.fate) }.map { fate, words in
                StyledText.sign(sign(of: fate).glyph, sign(of: fate).style) + .faint(" \(words)")
            }, within: columns)
    }

    // MARK: Places

    private func drawPlaces(of log: KeyLogs.Log, on canvas: inout Canvas, in line: Rect) {
        let start = max(0, log.places.count - line.columns)
        for (offset, fate) in log.fates(from: start).enumerated() {
            canvas[line.column + offset, line.row] = sign(of: fate)
        }
    }

    private func sign(of fate: KeyLogs.Place.Fate) -> Cell {
        switch fate {
        case .polled: Cell(glyph: "■", style: .informed)
        case .waiting: Cell(glyph: "□", style: .partlyInformed)
        case .skipped: Cell(glyph: glyphs == .ascii ? "." : "·", style: .missing)
        case .contested: Cell(glyph: ClusterGlyphs(glyphs).lost, style: .fail)
        }
    }

    // MARK: Ends

    private var hasColumns: Bool { snapshot.neighbors.count <= Self.mostColumns }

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
            return ("\(end)", end == highest ? .informed : .partlyInformed)
        }
    }

    private func ends(of log: KeyLogs.Log) -> StyledText {
        .joining(
            zip(headings, endTexts(of: log)).map { name, end in
                .label("\(name) ") + StyledText(end.text, end.style)
            })
    }
}
