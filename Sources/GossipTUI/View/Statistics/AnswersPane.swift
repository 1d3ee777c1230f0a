import Drawing
import Engine
import Text

/// The number of replies from each real node, for workloads that broadcast no values. It takes the
/// place of the latency histogram. If the nodes keep a shared counter, it also shows what each node
/// last read, out of the sum of all acknowledged additions. Here, n0 lags behind by 3:
///
/// ```
///  n0  57 of 60, -3  118 replies
///  n1  60 of 60  121 replies
/// ```
struct AnswersPane: Pane {
    let snapshot: ClusterSnapshot

    /// The summary of the nodes' replies to clients; empty if the snapshot has none.
    private var answers: NodeAnswers {
        snapshot.answers ?? NodeAnswers(nodeCount: snapshot.neighbors.count)
    }

    private var nodeIndices: Range<Int> { snapshot.neighbors.indices }

    private var replyCount: Int { answers.counts.reduce(0, +) }

    var title: String { "replies ── \(replyCount.grouped) so far" }

    func summary(within columns: Int) -> StyledText {
        guard replyCount > 0 else { return .faint("none yet") }
        let parts =
            [.metric(replyCount.grouped) + .label(" so far")]
            + nodeIndices.map(latestRead)
        return .joining(parts, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard replyCount > 0 else {
            return canvas.write("No replies yet. Each node will have a line.", wrappedIn: area)
        }

        let names = nodeIndices.map { snapshot.names[NodeID($0)] }
        let nameColumns = (names.map(\.displayWidth).max() ?? 0) + 2
        let entries = names.indices.map { node in
            let start = StyledText.label(names[node].padded(to: nameColumns)) + latestRead(of: node)
            return StyledText.joining([
                start, .label(answers.counts[node].groupedWithNoun("reply", plural: "replies")),
            ])
        }

        // The entries form a grid, which is filled line by line. The last entry of a line needs no
        // gap after it.
        let gap = 3
        let entryColumns = (entries.map(\.columns).max() ?? 0) + gap
        let entriesPerLine = max(1, (area.columns + gap) / entryColumns)
        for (index, entry) in entries.prefix(entriesPerLine * max(0, area.rows)).enumerated() {
            let line = area.line(index / entriesPerLine)
            let placeInLine = index % entriesPerLine
            canvas.writeLine(entry, in: line.droppingColumns(placeInLine * entryColumns))
        }
    }

    /// Returns the node's latest read, `57 of 60, -3`; empty until some counter has been read.
    private func latestRead(of node: Int) -> StyledText {
        let hasCounterBeenRead = answers.hasNumbers
        guard hasCounterBeenRead else { return .empty }
        guard let number = answers.numbers[node] else { return .faint("not read yet") }

        // A faulty program may reply with any number, so the difference can overflow.
        let (difference, overflows) = number.subtractingReportingOverflow(answers.sum)
        let style: Style = difference == 0 ? .informed : .lagging
        let sign = difference > 0 ? "+" : ""
        let deviation = difference == 0 || overflows ? "" : ", \(sign)\(difference)"
        return StyledText("\(number) of \(answers.sum)\(deviation)", style)
    }
}
