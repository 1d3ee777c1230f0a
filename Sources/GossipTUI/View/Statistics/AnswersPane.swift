import Drawing
import Engine
import Text

/// The number of replies from each real node, for workloads that broadcast no values. For counters,
/// it also shows the node's latest read and its difference from the true sum.
///
/// ```
///  n0  57 of 60, -3    118 replies
///  n1  60 of 60        121 replies
/// ```
struct AnswersPane: Pane {
    let snapshot: ClusterSnapshot

    private var answers: NodeAnswers {
        snapshot.answers ?? NodeAnswers(nodeCount: snapshot.neighbors.count)
    }

    private var total: Int { answers.counts.reduce(0, +) }

    var title: String { "replies ── \(total.grouped) so far" }

    func summary(within columns: Int) -> StyledText {
        guard total > 0 else { return .faint("none yet") }
        let parts =
            [.metric(total.grouped) + .label(" so far")] + snapshot.neighbors.indices.map(number)
        return .joining(parts, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard total > 0 else {
            return canvas.write("No replies yet. Each node will have a line.", wrappedIn: area)
        }
        let names = snapshot.neighbors.indices.map { snapshot.names[NodeID($0)] }
        let nameColumns = (names.map(\.columns).max() ?? 0) + 2
        let entries = names.indices.map { node in
            let start = StyledText.label(names[node].padded(to: nameColumns)) + number(of: node)
            return StyledText.joining([
                start, .label(answers.counts[node].grouped("reply", plural: "replies")),
            ])
        }
        let width = (entries.map(\.columns).max() ?? 0) + 3
        let across = max(1, (area.columns + 3) / width)
        for (index, entry) in entries.prefix(across * max(0, area.rows)).enumerated() {
            canvas.writeLine(
                entry, in: area.line(index / across).droppingColumns(index % across * width))
        }
    }

    /// Returns the node's latest read, `57 of 60, -3`; empty unless the workload is a counter.
    private func number(of node: Int) -> StyledText {
        guard answers.hasNumbers else { return .empty }
        guard let number = answers.numbers[node] else { return .faint("not read yet") }
        let (difference, isHuge) = number.subtractingReportingOverflow(answers.sum)
        let style: Style = difference == 0 ? .informed : .lagging
        let gap = difference == 0 || isHuge ? "" : ", \(difference > 0 ? "+" : "")\(difference)"
        return StyledText("\(number) of \(answers.sum)\(gap)", style)
    }
}
