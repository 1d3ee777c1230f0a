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
///
/// A cell shows whether a client has polled the message at that offset (`■`) or not yet (`□`), or
/// an anomaly, such as an offset that was assigned twice (`✗`). `NodesView` shows this pane in
/// place of the value sets.
struct LogsPane: Pane {
    /// A cell in the table of last offsets at the right.
    private struct OffsetCell {
        let text: String
        let style: Style
    }

    let snapshot: ClusterSnapshot
    /// The logs in the order of their keys, so that the newest is last.
    let logs: [KeyLogs.Log]
    let glyphs: GlyphSet

    /// The largest number of nodes that each get their own column.
    private static let maxNodeColumns = 5

    var title: String { "logs ── the newest keys, and the last offset at each node" }

    func title(within columns: Int) -> String { title.columns <= columns ? title : "logs" }

    func summary(within columns: Int) -> StyledText {
        guard let newest = logs.last else { return .faint("no messages yet") }
        let contested = logs.reduce(0) { $0 + $1.places.count(where: \.isContested) }
        let warning = contested == 0 ? "" : "\(contested.grouped) offsets assigned twice"
        let start = StyledText.label("key \(newest.key): ") + lastOffsetsText(of: newest)
        return .joining([start, StyledText(warning, .fail)], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !logs.isEmpty else {
            let text = "No messages yet. Each key will have a row, with a cell for each offset."
            return canvas.write(text, wrappedIn: area)
        }

        // The heading takes a row. The legend takes another, and an empty row above it.
        let hasLegend = area.rows >= 7
        let logRows = max(1, area.rows - (hasLegend ? 3 : 1))
        let shown = Array(logs.suffix(logRows).reversed())
        let offsetsStart = drawKeysAndLastOffsets(of: shown, on: &canvas, in: area)

        // The cells of the logs fill the gap between the keys and the last offsets.
        let keyColumns = max(3, logs.map { "\($0.key)".count }.max() ?? 0) + 2
        let cellArea = area.leftmost(offsetsStart).droppingColumns(keyColumns).droppingRows(1)
        for (row, log) in zip(cellArea.row..<cellArea.endRow, shown) {
            let newestFates = log.fates(from: max(0, log.places.count - cellArea.columns))
            for (index, fate) in newestFates.enumerated() {
                canvas[cellArea.column + index, row] = sign(of: fate)
            }
        }

        if hasLegend {
            canvas.writeLine(legend(for: shown, within: area.columns), in: area.lowest(1))
        }
    }

    /// Writes the heading and a row for each log, with the key at the left and the last offsets at
    /// the right. Returns the number of columns before those offsets.
    private func drawKeysAndLastOffsets(
        of shown: [KeyLogs.Log], on canvas: inout Canvas, in area: Rect
    ) -> Int {
        let keys: [StyledText] = [.faint("key")] + shown.map { .label("\($0.key)") }
        let headingCells = headings.map { OffsetCell(text: $0, style: .faint) }
        let table = [headingCells] + shown.map(lastOffsets(of:))
        let widths = headingCells.indices.map { column in
            (table.map { $0[column].text.columns }.max() ?? 0) + 2
        }
        let offsetsStart = area.columns - widths.reduce(0, +)

        let lines = zip(keys, table).map { key, cells in
            var line = key.padded(to: offsetsStart, style: .plain)
            for (cell, width) in zip(cells, widths) {
                line = line + StyledText(cell.text.rightAligned(to: width), cell.style)
            }
            return line
        }
        canvas.write(lines, in: area)
        return offsetsStart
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

    private var hasColumnPerNode: Bool { snapshot.neighbors.count <= Self.maxNodeColumns }

    private var headings: [String] {
        hasColumnPerNode
            ? snapshot.neighbors.indices.map { snapshot.names[NodeID($0)].shortened(to: 8) }
            : ["lowest", "highest"]
    }

    /// Returns the last offset at each node, or the lowest and the highest of many nodes. A node
    /// that has returned no offset shows a dash, which also counts as the lowest.
    private func lastOffsets(of log: KeyLogs.Log) -> [OffsetCell] {
        let highest = log.ends.compactMap(\.self).max()
        let lowest = log.ends.contains(nil) ? nil : log.ends.compactMap(\.self).min()
        let offsets = hasColumnPerNode ? log.ends : [lowest, highest]
        return offsets.map { offset in
            guard let offset else { return OffsetCell(text: "–", style: .faint) }
            return OffsetCell(text: "\(offset)", style: offset == highest ? .informed : .lagging)
        }
    }

    /// Returns the last offsets in one line, each after its heading.
    private func lastOffsetsText(of log: KeyLogs.Log) -> StyledText {
        .joining(
            zip(headings, lastOffsets(of: log)).map { heading, cell in
                .label("\(heading) ") + StyledText(cell.text, cell.style)
            })
    }
}
