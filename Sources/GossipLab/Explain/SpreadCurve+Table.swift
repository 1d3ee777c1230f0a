import Engine
import Formats
import Text

/// The informed nodes and the messages of one value as a table.
extension SpreadCurve {
    static let csvHeader = ["round", "milliseconds", "informed", "live", "messages"].csvRow

    /// The most rounds that the text lists, besides the last.
    private static let maxRowCount = 20

    /// The rows below `csvHeader`. Their first cell is empty unless gossip runs in rounds.
    var csvRows: [String] {
        points.map { point in
            [
                point.round.map(String.init) ?? "", point.time.inMilliseconds.compactText,
                "\(point.informedCount)", "\(point.liveCount)", "\(point.messageCount)",
            ].csvRow
        }
    }

    /// The lines of the table; none unless gossip runs in rounds. A long table skips rounds.
    var lines: [String] {
        let points = points
        guard let last = points.last, last.round != nil else { return [] }
        let step = (points.count + Self.maxRowCount - 1) / Self.maxRowCount
        let shown = stride(from: 0, to: points.count - 1, by: step).map { points[$0] } + [last]

        let rows = shown.map { point in
            let share = Double(point.informedCount) / Double(max(1, point.liveCount))
            return Self.line(
                point.round?.grouped ?? "",
                [point.informedCount.grouped, share.percentText, point.messageCount.grouped])
        }
        let hint = shown.count < points.count ? "  (all: --format csv)" : ""
        return [Self.line("after round", ["informed", "of the live", "messages"]) + hint] + rows
    }

    private static func line(_ title: String, _ cells: [String]) -> String {
        Fact(title, cells.map { $0.rightAligned(to: 11) }.joined(separator: "  ")).line
    }
}
