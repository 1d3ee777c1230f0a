import Drawing
import Engine
import Text

/// The newest operations on registers or lists, with a column per operation (newest last) and a row
/// per key.
///
/// ```
///  key  n0    n1  n0    n1
///  12   w3        r3    r3
///  11   │     r7  │
///  10   r2        w8 r8
/// ```
struct RegistersPane: Pane {
    private typealias Operation = NewestOperations.Operation

    let operations: NewestOperations
    let names: NodeNames
    /// True if the run is playing. The pane then updates only once a second, to stay readable.
    let isMoving: Bool

    private var shown: [Operation] { isMoving ? operations.atLatestSecond : operations.latest }

    var title: String {
        guard operations.count > 0 else { return "registers" }
        return "registers ── the newest of \(operations.count.grouped) operations"
            + (isMoving ? ", once a second" : "")
    }

    func title(within columns: Int) -> String { title.columns <= columns ? title : "registers" }

    func summary(within columns: Int) -> StyledText {
        guard let last = shown.last else { return .faint("none yet") }
        return .joining(
            [
                .metric(operations.count.grouped) + .label(" operations"),
                .label("\(names[last.node]): ")
                    + .joining(last.steps.map { .label("\($0.key) ") + text(of: [$0]) }),
            ], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !shown.isEmpty else {
            let text = "No operation yet. Each will be a column, and each key a row."
            return canvas.write(text, wrappedIn: area)
        }
        let hasLegend = area.rows >= 7
        let keyRows = max(1, area.rows - (hasLegend ? 3 : 1))
        let keyColumns = max(3, "\(shown.flatMap(\.steps).map(\.key).max() ?? 0)".count) + 2
        let columns = columns(within: area.columns - keyColumns)
        let keys = Set(columns.flatMap { $0.operation.steps.map(\.key) }).sorted(by: >)
            .prefix(keyRows)
        canvas.write([.faint("key")] + keys.map { .label("\($0)") }, in: area)
        var rest = area.droppingColumns(keyColumns)
        for (operation, width) in columns {
            canvas.write(
                [.faint(names[operation.node])] + cells(of: operation, keys: Array(keys)), in: rest)
            rest = rest.droppingColumns(width)
        }
        if hasLegend { canvas.writeLine(legend(within: area.columns), in: area.lowest(1)) }
    }

    private func legend(within columns: Int) -> StyledText {
        let hasLists = shown.contains { $0.steps.contains { $0.text.hasPrefix("+") } }
        let signs: [StyledText] =
            hasLists
            ? [
                .label("r…3") + .faint(" reads a list up to 3"),
                StyledText("+4", .useful) + .faint(" appends 4"),
            ]
            : [.label("r3") + .faint(" reads 3"), StyledText("w4", .useful) + .faint(" writes 4")]
        return .joining(signs + [.faint("a column is one operation")], within: columns)
    }

    /// Returns the newest operations that fit, oldest first, with their widths.
    private func columns(within room: Int) -> [(operation: Operation, columns: Int)] {
        var left = room
        var columns: [(operation: Operation, columns: Int)] = []
        for operation in shown.reversed() {
            let texts = Dictionary(grouping: operation.steps, by: \.key).values.map(text)
            let width = max(texts.map(\.columns).max() ?? 0, names[operation.node].columns) + 2
            left -= width
            if left < 0 { break }
            columns.append((operation, width))
        }
        return columns.reversed()
    }

    /// Returns an operation's steps for each key, with a vertical line that joins its first and
    /// last rows.
    private func cells(of operation: Operation, keys: [Int]) -> [StyledText] {
        let steps = keys.map { key in operation.steps.filter { $0.key == key } }
        return steps.indices.map { row in
            let isBetween = !steps[..<row].joined().isEmpty && !steps[row...].joined().isEmpty
            return steps[row].isEmpty && isBetween ? .faint("│") : text(of: steps[row])
        }
    }

    private func text(of steps: [KeyStep]) -> StyledText {
        .joining(steps.map { StyledText($0.text, $0.isWrite ? .useful : .label) }, by: " ")
    }
}
