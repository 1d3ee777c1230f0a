import Drawing
import Engine
import Text

/// The newest logs of a Kafka-style workload, in which clients append messages to a log under each
/// key, and *poll* (read) them. A message's position in its log is its *offset*.
///
/// Each key has a row, with a cell per offset (newest last), and then each node's *last offset*:
/// the highest that the node has returned to a client.
///
/// ```
///  key                                n0   n1
///  9    ■■■■■■■■■■■■■■■■■■■□□□□□      41   36
///  8    ■■■■■■■✗■■■■■■■■■■■■■■■■     112  112
/// ```
///
/// A cell shows the *fate* of the message at that offset: polled (`■`), not polled yet (`□`),
/// skipped although later messages were polled (`·`), or contested, which means that two messages
/// got this offset (`✗`).
struct LogsPane: Pane {
    /// An entry in the table of last offsets at the right.
    private struct TableEntry {
        let text: String
        let style: Style
    }

    let snapshot: ClusterSnapshot
    /// The logs in the order of their keys, so that the newest is last.
    let logs: [KeyLogs.Log]
    let glyphs: GlyphSet

    private static let maxNodeColumns = 5
    private static let minRowsForLegend = 7
    /// The blanks between two columns of the table.
    private static let gap = 2

    var title: String { "logs ── the newest keys, and the last offset at each node" }

    func title(within columns: Int) -> String { title.displayWidth <= columns ? title : "logs" }

    func summary(within columns: Int) -> StyledText {
        guard let newest = logs.last else { return .faint("no messages yet") }
        // A log has an entry in `places` for each offset.
        let contestedCount = logs.reduce(0) { $0 + $1.places.count(where: \.isContested) }
        let warning = contestedCount == 0 ? "" : "\(contestedCount.grouped) offsets assigned twice"
        let newestLog = StyledText.label("key \(newest.key): ") + lastOffsetsText(of: newest)
        return .joining([newestLog, StyledText(warning, .fail)], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !logs.isEmpty else {
            let text = "No messages yet. Each key will have a row, with a cell for each offset."
            return canvas.write(text, wrappedIn: area)
        }

        let hasLegend = area.rows >= Self.minRowsForLegend
        let headingRows = 1
        let legendRowsWithGap = hasLegend ? 2 : 0
        let logRows = max(1, area.rows - headingRows - legendRowsWithGap)
        let shown = Array(logs.suffix(logRows).reversed())
        let (lines, offsetsStart) = keysAndLastOffsets(of: shown, columns: area.columns)
        canvas.write(lines, in: area)

        let longestKey = logs.map { "\($0.key)".count }.max() ?? 0
        let keyColumns = max("key".count, longestKey) + Self.gap
        let betweenTexts = area.leftColumns(offsetsStart).droppingColumns(keyColumns)
        drawCells(of: shown, on: &canvas, in: betweenTexts.droppingRows(headingRows))

        if hasLegend {
            canvas.writeLine(legend(for: shown, within: area.columns), in: area.bottomRows(1))
        }
    }

    /// Draws a row of cells for each log. The oldest offsets are left out if need be.
    private func drawCells(of shown: [KeyLogs.Log], on canvas: inout Canvas, in area: Rect) {
        for (row, log) in zip(area.row..<area.endRow, shown) {
            let firstVisible = max(0, log.places.count - area.columns)
            for (index, fate) in log.fates(from: firstVisible).enumerated() {
                canvas[area.column + index, row] = sign(of: fate)
            }
        }
    }

    /// Returns the heading and a line for each log, with the key at the left and the last offsets
    /// at the right. `offsetsStart` is the number of columns before those offsets.
    private func keysAndLastOffsets(
        of shown: [KeyLogs.Log], columns: Int
    ) -> (lines: [StyledText], offsetsStart: Int) {
        let keys: [StyledText] = [.faint("key")] + shown.map { .label("\($0.key)") }
        let headingEntries = headings.map { TableEntry(text: $0, style: .faint) }
        let table = [headingEntries] + shown.map(lastOffsets(of:))
        let widths = headingEntries.indices.map { column in
            (table.map { $0[column].text.displayWidth }.max() ?? 0) + Self.gap
        }
        let offsetsStart = columns - widths.reduce(0, +)

        let lines = zip(keys, table).map { key, entries in
            var line = key.padded(to: offsetsStart, style: .plain)
            for (entry, width) in zip(entries, widths) {
                line = line + StyledText(entry.text.rightAligned(to: width), entry.style)
            }
            return line
        }
        return (lines, offsetsStart)
    }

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

    private var nodeCount: Int { snapshot.neighbors.count }

    private var hasColumnPerNode: Bool { nodeCount <= Self.maxNodeColumns }

    private var headings: [String] {
        hasColumnPerNode
            ? (0..<nodeCount).map { snapshot.names[NodeID($0)].shortened(to: 8) }
            : ["lowest", "highest"]
    }

    /// Returns the last offset at each node, or the lowest and the highest of many nodes. A node
    /// that has returned no offset shows a dash, which also counts as the lowest.
    private func lastOffsets(of log: KeyLogs.Log) -> [TableEntry] {
        let offsetsByNode: [Int?] = log.ends
        let known = offsetsByNode.compactMap(\.self)
        let highest = known.max()
        let lowest = offsetsByNode.contains(nil) ? nil : known.min()
        let offsets = hasColumnPerNode ? offsetsByNode : [lowest, highest]
        return offsets.map { offset in
            guard let offset else { return TableEntry(text: "–", style: .faint) }
            return TableEntry(text: "\(offset)", style: offset == highest ? .informed : .lagging)
        }
    }

    private func lastOffsetsText(of log: KeyLogs.Log) -> StyledText {
        .joining(
            zip(headings, lastOffsets(of: log)).map { heading, entry in
                .label("\(heading) ") + StyledText(entry.text, entry.style)
            })
    }
}
