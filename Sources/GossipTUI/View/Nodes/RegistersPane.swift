import Drawing
import Engine
import Text

/// The newest operations of clients in a workload whose keys hold registers (single values) or
/// lists. There is a column per operation (newest last), and a row per key.
///
/// ```
///  key  n0    n1  n0    n1
///  12   w3        r3    r3
///  11   │     r7  │
///  10   r2        w8 r8
/// ```
///
/// An operation is headed by the node that carried it out, and has one or more *steps*, each of
/// which reads (`r3`) or writes (`w3`) a key.
struct RegistersPane: Pane {
    private typealias Operation = NewestOperations.Operation

    /// An operation with the width of its column, including the gap after it.
    private struct Column {
        let operation: Operation
        let width: Int
    }

    /// The newest operations. Its `count` includes the older operations that it no longer lists.
    let operations: NewestOperations
    let names: NodeNames
    /// True if the run is playing. The pane then updates only once a second, to stay readable.
    let isMoving: Bool

    private static let minRowsForLegend = 7
    /// The blanks between two columns.
    private static let gap = 2
    private static let writeStyle = Style.useful

    /// The operations to show, oldest first. `atLatestSecond` is a copy of `latest` that is
    /// refreshed once a second.
    private var shown: [Operation] { isMoving ? operations.atLatestSecond : operations.latest }

    var title: String {
        guard operations.count > 0 else { return "registers" }
        return "registers ── the newest of \(operations.count.grouped) operations"
            + (isMoving ? ", once a second" : "")
    }

    func title(within columns: Int) -> String {
        title.displayWidth <= columns ? title : "registers"
    }

    func summary(within columns: Int) -> StyledText {
        guard let last = shown.last else { return .faint("none yet") }
        let count: StyledText = .metric(operations.count.grouped) + .label(" operations")
        let steps = StyledText.joining(last.steps.map { .label("\($0.key) ") + text(of: [$0]) })
        return .joining([count, .label("\(names[last.node]): ") + steps], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !shown.isEmpty else {
            let text = "No operation yet. Each will be a column, and each key a row."
            return canvas.write(text, wrappedIn: area)
        }

        let hasLegend = area.rows >= Self.minRowsForLegend
        let headingRows = 1
        let legendRowsWithGap = hasLegend ? 2 : 0
        let keyRows = max(1, area.rows - headingRows - legendRowsWithGap)
        let highestKey = shown.flatMap(\.steps).map(\.key).max() ?? 0
        let keyWidth = max("key".count, "\(highestKey)".count) + Self.gap

        let visible = newestColumns(within: area.columns - keyWidth)
        let usedKeys = Set(visible.flatMap { $0.operation.steps.map(\.key) })
        let keys = Array(usedKeys.sorted(by: >).prefix(keyRows))
        canvas.write([.faint("key")] + keys.map { .label("\($0)") }, in: area)

        var rest = area.droppingColumns(keyWidth)
        for column in visible {
            let heading = StyledText.faint(names[column.operation.node])
            canvas.write([heading] + cells(of: column.operation, keys: keys), in: rest)
            rest = rest.droppingColumns(column.width)
        }

        if hasLegend { canvas.writeLine(legend(within: area.columns), in: area.bottomRows(1)) }
    }

    private func legend(within columns: Int) -> StyledText {
        // A step records its kind only in its text. An append, such as `+4`, shows that the keys
        // hold lists.
        let hasLists = shown.contains { $0.steps.contains { $0.text.hasPrefix("+") } }
        let signs: [StyledText] =
            hasLists
            ? [
                .label("r…3") + .faint(" reads a list up to 3"),
                StyledText("+4", Self.writeStyle) + .faint(" appends 4"),
            ]
            : [
                .label("r3") + .faint(" reads 3"),
                StyledText("w4", Self.writeStyle) + .faint(" writes 4"),
            ]
        return .joining(signs + [.faint("a column is one operation")], within: columns)
    }

    /// Returns the columns of the newest operations that fit in `room`, oldest first.
    private func newestColumns(within room: Int) -> [Column] {
        var roomLeft = room
        var newestFirst: [Column] = []
        for operation in shown.reversed() {
            // The column must hold the node's name, and the steps on any one key.
            let cells = Dictionary(grouping: operation.steps, by: \.key).values.map(text)
            let widestCell = cells.map(\.columns).max() ?? 0
            let width = max(widestCell, names[operation.node].displayWidth) + Self.gap
            roomLeft -= width
            if roomLeft < 0 { break }
            newestFirst.append(Column(operation: operation, width: width))
        }
        return newestFirst.reversed()
    }

    /// Returns an operation's steps for each key, with a vertical line that joins its first and
    /// last rows.
    private func cells(of operation: Operation, keys: [Int]) -> [StyledText] {
        let stepsByRow = keys.map { key in operation.steps.filter { $0.key == key } }
        return stepsByRow.indices.map { row in
            let hasStepAbove = stepsByRow[..<row].contains { !$0.isEmpty }
            let hasStepBelow = stepsByRow[(row + 1)...].contains { !$0.isEmpty }
            let isGap = stepsByRow[row].isEmpty && hasStepAbove && hasStepBelow
            return isGap ? .faint("│") : text(of: stepsByRow[row])
        }
    }

    private func text(of steps: [KeyStep]) -> StyledText {
        .joining(steps.map { StyledText($0.text, $0.isWrite ? Self.writeStyle : .label) }, by: " ")
    }
}
