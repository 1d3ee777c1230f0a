import Drawing
import Engine
import Formats
import Text

/// A table in `TrafficPane`: the messages and bytes of each kind of message, with a bar for the
/// kind's share of all bytes.
///
/// ```
///  kind       messages    bytes
///  push          5,874   752 MB  ■■■■■■■■
///  idontwant     8,601   690 kB
/// ```
struct KindTable {
    /// The kinds, most bytes first. Kinds with equally many bytes are ordered by name.
    private let entries: [KindCounts.Entry]

    /// The narrowest column, for names and for numbers.
    private static let minCellColumns = 7
    private static let maxNameColumns = 14
    /// The blanks between two columns.
    private static let gap = 2
    private static let minBarColumns = 4
    /// The greatest length of a bar, which a kind reaches if it has all the bytes.
    private static let maxBarColumns = 30

    /// Creates the table of `traffic`. The protocol's `rule` decides what the kinds are called.
    init(_ traffic: TrafficCounts, under rule: DisseminationRule) {
        entries = traffic.byKind.map { $0.displayed(under: rule) }.sorted { left, right in
            if left.byteCount != right.byteCount { return left.byteCount > right.byteCount }
            return left.kind < right.kind
        }
    }

    var kindCount: Int { entries.count }

    /// Returns the heading and the kinds in at most `rows` lines, of which the last may sum up
    /// several kinds; empty if there is no room, or no message.
    func lines(columns: Int, rows: Int) -> [StyledText] {
        let rowsBelowHeading = rows - 1
        guard rowsBelowHeading > 0, !entries.isEmpty else { return [] }

        let shown = kindRows(atMost: rowsBelowHeading)
        let heading = Cells(kind: "kind", messages: "messages", bytes: "bytes")
        let allCells = [heading] + shown.map(\.cells)
        let kindColumns = allCells.map(\.kind.displayWidth).reduce(Self.minCellColumns, max)
        let messageColumns = allCells.map(\.messages.displayWidth).reduce(Self.minCellColumns, max)
        let byteColumns = allCells.map(\.bytes.displayWidth).reduce(Self.minCellColumns, max)
        func line(_ cells: Cells, _ style: Style) -> StyledText {
            let numbers =
                cells.messages.rightAligned(to: Self.gap + messageColumns)
                + cells.bytes.rightAligned(to: Self.gap + byteColumns)
            return .label(cells.kind.padded(to: kindColumns)) + StyledText(numbers, style)
        }

        let headingLine = line(heading, .label)
        let freeColumns = columns - headingLine.columns - Self.gap
        let hasBars = freeColumns >= Self.minBarColumns
        let barColumns = hasBars ? min(freeColumns, Self.maxBarColumns) : 0
        let totalBytes = max(1, shown.reduce(0) { $0 + $1.byteCount })
        let kindLines = shown.map { row -> StyledText in
            // Adding half the divisor rounds to the nearest column.
            let length = (row.byteCount * barColumns + totalBytes / 2) / totalBytes
            return .joining([line(row.cells, .metric), .sign("■", .bar, count: length)])
        }
        return [headingLine] + kindLines
    }

    private struct Cells {
        let kind: String
        let messages: String
        let bytes: String
    }

    /// Returns a row for each kind. If there are more kinds than `limit`, the last row sums up the
    /// rest.
    private func kindRows(atMost limit: Int) -> [(cells: Cells, byteCount: Int)] {
        entries.indices.prefix(limit).map { index in
            let isLastRow = index == limit - 1
            let group = isLastRow ? entries[index...] : entries[index...index]
            let name = group.count > 1 ? "\(group.count) kinds" : entries[index].kind
            let messageCount = group.reduce(0) { $0 + $1.messageCount }
            let byteCount = group.reduce(0) { $0 + $1.byteCount }
            let cells = Cells(
                kind: name.shortened(to: Self.maxNameColumns), messages: messageCount.grouped,
                bytes: byteCount.withSIPrefix("B"))
            return (cells, byteCount)
        }
    }
}
