import Drawing
import Engine
import Text

/// The pane `statistics` beside the map: one result in large digits (see `MapHeadline`) with its
/// notes, and the message cost of a value (see `MessageCostText`).
///
/// ```
///  time to the last node, value 7
///  ▄▀▀▀▄ ▄▀▀▀▄ ▄▀▀▀▄
///  ▀▄▄▄▀ █   █ █   █
///  █   █ █   █ █   █
///   ▀▀▀   ▀▀▀   ▀▀▀  ms
///  8 hops from n0
///  56 messages per value
///  24 useful (first to arrive), 32 redundant
/// ```
struct MetricsPane: Pane {
    let snapshot: ClusterSnapshot
    let headline: ProtocolState.Headline
    let glyphs: GlyphSet
    /// True to give the cost as the duplicates that a node receives, and not in messages.
    var showsCostAsDuplicates = false

    /// The rows for the whole example above: the digits, and four more for the heading, one note
    /// and two lines of cost.
    static let rows = LargeNumber.rows + 4

    var title: String { "statistics" }

    func summary(within columns: Int) -> StyledText {
        .joining([.metric(result ?? "—"), costText.mainLine], within: columns)
    }

    private var costText: MessageCostText {
        MessageCostText(snapshot: snapshot, showsCostAsDuplicates: showsCostAsDuplicates)
    }

    /// The headline's number with its unit.
    private var result: String? {
        headline.number.map { headline.unit.isEmpty ? $0 : "\($0) \(headline.unit)" }
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.columns > 0 else { return }
        var lines = [StyledText(headline.heading, .title)] + resultLines(in: area)

        let cost = costText.lines(within: area.columns)
        for (index, note) in headline.notes.enumerated() {
            // A note is shown only if it fits above the cost. The first note is more important than
            // the cost's second line, so it leaves room only for the cost's first line.
            let reservedRows = index == 0 ? 1 : cost.count
            let wrapped = note.wrapped(to: area.columns, style: .label)
            if wrapped.count <= area.rows - lines.count - reservedRows { lines += wrapped }
        }
        canvas.write(lines, in: area)
        canvas.write(cost, in: costArea(lineCount: cost.count, below: lines.count, in: area))
    }

    /// Returns the place for the cost's lines, below the `usedRows` at the top of `area`.
    ///
    /// The cost ends in a fixed row, which leaves room for large digits and two lines of notes. It
    /// moves down if the notes need more rows, and up if the pane ends before that row.
    private func costArea(lineCount: Int, below usedRows: Int, in area: Rect) -> Rect {
        let freeRows = max(0, area.rows - usedRows)
        let costRows = min(lineCount, freeRows)

        let secondNoteRows = 1
        let usualEndRow = Self.rows + secondNoteRows
        let endRowBelowNotes = max(usualEndRow, usedRows + costRows)
        let endRow = min(endRowBelowNotes, area.rows)
        return area.topRows(endRow).bottomRows(costRows)
    }

    /// Returns the result in large digits if they fit, or else in one line; empty if there is none.
    private func resultLines(in area: Rect) -> [StyledText] {
        guard let number = headline.number, let result else { return [] }
        let large = LargeNumber(number: number, unit: headline.unit, glyphs: glyphs)
        // The large digits have no sign and no exponent.
        let hasPlainDigits = !number.contains { $0 == "-" || $0 == "e" }
        let headingAndCostRows = 2
        let fits =
            large.columns <= area.columns && area.rows >= LargeNumber.rows + headingAndCostRows
        return hasPlainDigits && fits ? large.lines(style: .metric) : [.metric(result)]
    }
}
