import Drawing
import Engine
import Text

/// The pane `statistics` beside the map: a `MapHeadline` in large digits with its notes, and a
/// `MessageCostText`.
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
    var showsCostAsDuplicates = false

    private static let headingRows = 1
    /// The rows of the cost: its main line, and a line of detail.
    private static let fullCostRows = 2

    /// The fewest rows that show every part, as in the example above.
    static let rows = height(noteRows: 1, costRows: fullCostRows)

    private static func height(noteRows: Int, costRows: Int) -> Int {
        headingRows + LargeNumber.rows + noteRows + costRows
    }

    var title: String { "statistics" }

    func summary(within columns: Int) -> StyledText {
        .joining([.metric(result ?? "—"), costText.mainLine], within: columns)
    }

    private var costText: MessageCostText {
        MessageCostText(snapshot: snapshot, showsCostAsDuplicates: showsCostAsDuplicates)
    }

    private var result: String? {
        headline.number.map { headline.unit.isEmpty ? $0 : "\($0) \(headline.unit)" }
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.columns > 0 else { return }
        var lines = [StyledText(headline.heading, .title)] + resultLines(in: area)

        let cost = costText.lines(within: area.columns)
        for (index, note) in headline.notes.enumerated() {
            // A note is shown only if it fits above the cost. The first note may displace the
            // cost's second line.
            let reservedRows = index == 0 && !costText.needsDetail ? 1 : cost.count
            let wrapped = note.wrapped(to: area.columns, style: .label)
            if wrapped.count <= area.rows - lines.count - reservedRows { lines += wrapped }
        }
        canvas.write(lines, in: area)
        canvas.write(cost, in: costArea(lineCount: cost.count, below: lines.count, in: area))
    }

    /// Returns the place for the cost's lines, below the `usedRows` at the top of `area`.
    ///
    /// If the pane is high enough, the cost ends in a fixed row, which leaves room for two rows of
    /// notes. It moves down if the notes need more.
    private func costArea(lineCount: Int, below usedRows: Int, in area: Rect) -> Rect {
        let freeRows = max(0, area.rows - usedRows)
        let costRows = min(lineCount, freeRows)

        let fixedEndRow = Self.height(noteRows: 2, costRows: Self.fullCostRows)
        let wantedEndRow = max(fixedEndRow, usedRows + costRows)
        let endRow = min(wantedEndRow, area.rows)
        return area.topRows(endRow).bottomRows(costRows)
    }

    /// Returns the result in large digits if possible, or else in one line; empty if there is none.
    private func resultLines(in area: Rect) -> [StyledText] {
        guard let number = headline.number, let result else { return [] }
        let large = LargeNumber(number: number, unit: headline.unit, glyphs: glyphs)
        // The large digits have no sign and no exponent.
        let hasPlainDigits = !number.contains { $0 == "-" || $0 == "e" }
        let minRows = Self.height(noteRows: 0, costRows: 1)
        let fits = large.columns <= area.columns && area.rows >= minRows
        return hasPlainDigits && fits ? large.lines(style: .metric) : [.metric(result)]
    }
}
