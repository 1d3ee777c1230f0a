import Engine
import Formats
import Text

/// The spread of one value as a table: as CSV for `explain --format csv`, and as text below this
/// heading:
///
///     after round     informed  of the live     messages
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
        // Each use of the property `points` builds an array, so read it once.
        let points = points
        guard let last = points.last else { return [] }
        let runsInRounds = last.round != nil
        guard runsInRounds else { return [] }

        let step = (points.count + Self.maxRowCount - 1) / Self.maxRowCount
        let shown = stride(from: 0, to: points.count - 1, by: step).map { points[$0] } + [last]

        let rows = shown.map { point in
            let share = Double(point.informedCount) / Double(max(1, point.liveCount))
            return Self.line(
                point.round?.grouped ?? "",
                [point.informedCount.grouped, share.percentText, point.messageCount.grouped])
        }

        var heading = Self.line("after round", ["informed", "of the live", "messages"])
        if shown.count < points.count { heading += "  (all: --format csv)" }
        return [heading] + rows
    }

    private static func line(_ title: String, _ cells: [String]) -> String {
        Fact(title, cells.map { $0.rightAligned(to: 11) }.joined(separator: "  ")).line
    }
}
