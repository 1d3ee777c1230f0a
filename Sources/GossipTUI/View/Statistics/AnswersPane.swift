import Drawing
import Engine
import Text

/// The number of replies from each real node (a program under test), for workloads that broadcast
/// no values. It takes the place of the latency histogram. For counters, it also shows the node's
/// latest read and its difference from the true sum.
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
            [.metric(total.grouped) + .label(" so far")]
            + snapshot.neighbors.indices.map(latestRead)
        return .joining(parts, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard total > 0 else {
            return canvas.write("No replies yet. Each node will have a line.", wrappedIn: area)
        }

        let names = snapshot.neighbors.indices.map { snapshot.names[NodeID($0)] }
        let nameColumns = (names.map(\.columns).max() ?? 0) + 2
        let entries = names.indices.map { node in
            let start = StyledText.label(names[node].padded(to: nameColumns)) + latestRead(of: node)
            return StyledText.joining([
                start, .label(answers.counts[node].grouped("reply", plural: "replies")),
            ])
        }

        // The entries form a grid, which is filled line by line.
        let gap = 3
        let entryColumns = (entries.map(\.columns).max() ?? 0) + gap
        let entriesPerLine = max(1, (area.columns + gap) / entryColumns)
        for (index, entry) in entries.prefix(entriesPerLine * max(0, area.rows)).enumerated() {
            let line = area.line(index / entriesPerLine)
            canvas.writeLine(entry, in: line.droppingColumns(index % entriesPerLine * entryColumns))
        }
    }

    /// Returns the node's latest read, `57 of 60, -3`; empty unless the workload is a counter.
    private func latestRead(of node: Int) -> StyledText {
        guard answers.hasNumbers else { return .empty }
        guard let number = answers.numbers[node] else { return .faint("not read yet") }

        let (difference, overflows) = number.subtractingReportingOverflow(answers.sum)
        let style: Style = difference == 0 ? .informed : .lagging
        let sign = difference > 0 ? "+" : ""
        let deviation = difference == 0 || overflows ? "" : ", \(sign)\(difference)"
        return StyledText("\(number) of \(answers.sum)\(deviation)", style)
    }
}
