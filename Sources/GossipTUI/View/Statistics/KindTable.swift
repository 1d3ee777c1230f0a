import Drawing
import Engine
import Formats
import Text

/// A table in `TrafficPane`: the messages and bytes of each kind of message, with a bar for the
/// kind's share of all bytes.
///
/// ```
///  kind       messages    bytes
///  push          5,874   752 MB  ████████
///  idontwant     8,601   690 kB
/// ```
struct KindTable {
    /// The kinds, most bytes first. Kinds with equally many bytes are ordered by name.
    private let entries: [KindCounts.Entry]

    init(_ traffic: TrafficCounts, under rule: DisseminationRule) {
        entries = traffic.byKind.map { $0.displayed(under: rule) }
            .sorted { ($1.byteCount, $0.kind) < ($0.byteCount, $1.kind) }
    }

    var kindCount: Int { entries.count }

    /// Returns the heading and the kinds in at most `rows` lines, of which the last may sum up
    /// several kinds; empty if there is no room, or no message.
    func lines(columns: Int, rows: Int) -> [StyledText] {
        guard rows >= 2, !entries.isEmpty else { return [] }

        let shown = kindRows(atMost: rows - 1)
        let heading = Cells(kind: "kind", messages: "messages", bytes: "bytes")
        let allCells = [heading] + shown.map(\.cells)
        let kindColumns = allCells.map(\.kind.columns).reduce(7, max)
        let messageColumns = allCells.map(\.messages.columns).reduce(7, max)
        let byteColumns = allCells.map(\.bytes.columns).reduce(7, max)
        func line(_ cells: Cells, _ style: Style) -> StyledText {
            let numbers =
                cells.messages.rightAligned(to: messageColumns + 2)
                + cells.bytes.rightAligned(to: byteColumns + 2)
            return .label(cells.kind.padded(to: kindColumns)) + StyledText(numbers, style)
        }

        // The bars share the rest of the width, if that is at least 4 columns.
        let headingLine = line(heading, .label)
        let barColumns = min(30, columns - headingLine.columns - 2)
        let totalBytes = max(1, shown.reduce(0) { $0 + $1.byteCount })
        let kindLines = shown.map { row -> StyledText in
            let length =
                barColumns < 4 ? 0 : (row.byteCount * barColumns + totalBytes / 2) / totalBytes
            return .joining([line(row.cells, .metric), .sign("■", .bar, count: length)])
        }
        return [headingLine] + kindLines
    }

    /// The texts of a line.
    private struct Cells {
        let kind: String
        let messages: String
        let bytes: String
    }

    /// Returns a row for each kind. If there are more kinds than `limit`, the last row sums up the
    /// rest.
    private func kindRows(atMost limit: Int) -> [(cells: Cells, byteCount: Int)] {
        entries.indices.prefix(limit).map { index in
            let group = index == limit - 1 ? entries[index...] : entries[index...index]
            let name = group.count > 1 ? "\(group.count) kinds" : entries[index].kind
            let messageCount = group.reduce(0) { $0 + $1.messageCount }
            let byteCount = group.reduce(0) { $0 + $1.byteCount }
            let cells = Cells(
                kind: name.shortened(to: 14), messages: messageCount.grouped,
                bytes: byteCount.scaled("B"))
            return (cells, byteCount)
        }
    }
}
