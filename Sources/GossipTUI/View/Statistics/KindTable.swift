import Drawing
import Engine
import Formats
import Text

/// The messages and bytes of each kind, with a bar for its share of all bytes.
///
/// ```
///  kind       messages    bytes
///  push          5,874   752 MB  ████████
///  idontwant     8,601   690 kB
/// ```
struct KindTable {
    /// The kinds, most bytes first.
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
        let groups = entries.indices.prefix(rows - 1).map {
            $0 == rows - 2 ? entries[$0...] : entries[$0...$0]
        }
        let bytes = groups.map { $0.reduce(0) { $0 + $1.byteCount } }
        let cells = zip(groups, bytes).map { group, bytes in
            let kind = group.count > 1 ? "\(group.count) kinds" : group[group.startIndex].kind
            let count = group.reduce(0) { $0 + $1.messageCount }
            return [kind.shortened(to: 14), count.grouped, bytes.scaled("B")]
        }
        let heading = ["kind", "messages", "bytes"]
        let widths = heading.indices.map { index in
            ([heading] + cells).map(\.[index].columns).reduce(7, max)
        }
        func line(_ cells: [String], _ style: Style) -> StyledText {
            let numbers = [1, 2].map { cells[$0].rightAligned(to: widths[$0] + 2) }
            return .label(cells[0].padded(to: widths[0])) + StyledText(numbers.joined(), style)
        }
        let (first, total) = (line(heading, .label), max(1, bytes.reduce(0, +)))
        let room = min(30, columns - first.columns - 2)
        return [first]
            + zip(cells, bytes).map { cells, bytes in
                let length = room < 4 ? 0 : (bytes * room + total / 2) / total
                return .joining([line(cells, .metric), .sign("■", .bar, count: length)])
            }
    }
}
