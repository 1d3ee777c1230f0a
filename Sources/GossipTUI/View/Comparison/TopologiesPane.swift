import Drawing
import Engine
import Text

/// The table of the topologies that the user has tried, and why one beats the other.
///
/// ```
///   topology  links  diameter  worst latency  messages  latency
///   grid         40    8 hops         800 ms        56  ████████
/// › heap         48    5 hops         500 ms     49-50  █████
/// heap beats grid: no node is more than 5 hops from another, …
/// ```
struct TopologiesPane: Pane {
    let table: TopologyTable
    let snapshot: ClusterSnapshot
    /// The topologies of the latest change; nil if that changed something else.
    let comparison: TopologyComparison?

    init(_ table: TopologyTable, of cluster: ClusterState) {
        self.table = table
        snapshot = cluster.snapshot
        comparison = cluster.comparison?.change.topologies
    }

    private var spreading: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    var title: String { title(within: .max) }

    /// The title says how the times are computed, since they exceed those that are measured.
    func title(within columns: Int) -> String {
        var titles = ["topologies ── a flood from the worst origin", "topologies ── worst origin"]
        if let wait = spreading.batching.interval?.spaced {
            titles = [
                "topologies ── worst origin, a whole \(wait) batch wait per hop",
                "topologies ── +\(wait) batch wait per hop", "+\(wait) batch wait per hop",
            ]
        }
        return titles.first { $0.columns <= columns } ?? "topologies"
    }

    func summary(within columns: Int) -> StyledText {
        .metric(verdicts.first { $0.columns <= columns } ?? "")
    }

    /// The verdict on the present and the previous topology, longest first.
    private var verdicts: [String] {
        if snapshot.isTopologyUnused {
            return [
                "This protocol does not use the links; a flood would.", "The links are not used.",
            ]
        }
        if snapshot.hasChosenLinks {
            return [
                "These figures are for a flood; the nodes choose their own links.",
                "Figures for a flood.",
            ]
        }
        return comparison.map { TopologyVerdict(comparison: $0, snapshot: snapshot).texts } ?? []
    }

    /// Returns the rows for the heading, the table and the verdict; 0 if there is no table.
    static func rows(for table: TopologyTable) -> Int {
        table.isShown ? 1 + table.rows.count + verdictRows : 0
    }

    private static let verdictRows = 3

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard table.isShown else {
            return canvas.write("The topologies that you try are compared here.", wrappedIn: area)
        }
        // The heading and the two rows that are compared come first, then the verdict.
        let room = max(1, area.rows - min(1 + table.rows.count, max(3, area.rows - 3)))
        let verdict =
            verdicts.map { $0.wrapped(to: area.columns, style: .metric) }
            .first { $0.count <= room } ?? []
        let shown = shownRows(count: max(1, area.rows - verdict.count - 1))
        let lines = lines(of: shown, within: area.columns)
        let width = lines[0].columns
        let isBeside = area.columns - width >= 10
        let isBelow = !isBeside && area.rows >= 1 + 2 * shown.count + verdict.count
        let heading = area.columns - width >= 15 ? "  worst latency" : "  latency"
        var text = [isBeside ? lines[0] + .label(heading) : lines[0]]
        for (index, line) in zip(shown, lines.dropFirst()) {
            let bar =
                StyledText.label("  ")
                + bar(index, cells: isBeside ? area.columns - width - 2 : width - 2)
            text += isBeside ? [line + bar] : isBelow ? [line, bar] : [line]
        }
        if text.count + verdict.count < area.rows { text.append(.empty) }
        canvas.write(text + verdict, in: area)
    }

    /// Returns the indices of `count` rows in order: the two that are compared, and the newest.
    private func shownRows(count: Int) -> [Int] {
        let rival = comparison?.graphs.baseline
        let previous = table.rows.firstIndex { $0.overlay == rival?.overlay }
        let compared = [table.current, previous].compactMap(\.self)
        let others = table.rows.indices.reversed().filter { !compared.contains($0) }
        return (compared + others).prefix(count).sorted()
    }

    /// Returns the bar of a row's worst latency.
    private func bar(_ index: Int, cells: Int) -> StyledText {
        let times = table.rows.map { $0.profile.worstLatency?.inSeconds ?? 0 }
        guard let longest = times.max(), times[index] > 0 else { return .empty }
        let count = max(1, Int((Double(cells) * times[index] / longest).rounded()))
        return .sign("■", index == table.current ? .bar : .comparison, count: count)
    }

    /// Returns the heading and the rows, with the longest headings and units that fit.
    private func lines(of shown: [Int], within columns: Int) -> [StyledText] {
        let headings: [[String]] = [
            ["topology", "links", "diameter", "worst latency", "flood messages"],
            ["topology", "links", "diameter", "worst", "messages"],
            ["", "links", "diameter", "worst", "msgs"], ["", "links", "hops", "worst", "msgs"],
        ]
        var (cells, widths, gap) = ([[String]](), [Int](), 2)
        for (form, var heading) in headings.enumerated() {
            if shown.count < table.rows.count {
                heading[0] = "\(shown.count) of \(table.rows.count)"
            }
            cells = [heading] + shown.map { self.cells(of: table.rows[$0], hasUnits: form < 3) }
            widths = heading.indices.map { column in cells.map { $0[column].columns }.max() ?? 0 }
            gap = form < 2 ? 2 : 1
            if 2 + widths.reduce(0, +) + 4 * gap <= columns { break }
        }
        let nameColumns = max(
            4, min(widths[0], columns - 2 - widths.dropFirst().reduce(4 * gap, +)))
        return cells.enumerated().map { position, row in
            let isCurrent = position > 0 && shown[position - 1] == table.current
            let name = row[0].shortened(to: nameColumns).padded(to: nameColumns)
            let numbers = zip(row, widths).dropFirst().map { $0.rightAligned(to: $1 + gap) }
            let style: Style = position == 0 ? .label : isCurrent ? .metric : .plain
            return StyledText((isCurrent ? "› " : "  ") + name + numbers.joined(), style)
        }
    }

    private func cells(of row: TopologyTable.Row, hasUnits: Bool) -> [String] {
        let profile = row.profile
        // In a large graph, the longest path that was found is a lower bound.
        let bound = profile.isExact ? "" : "+"
        let hops = profile.diameter.map { count in
            count.grouped + bound + (hasUnits ? (count == 1 ? " hop " : " hops") : "")
        }
        let time = profile.worstLatency.map { time in
            time < .seconds(10)
                ? "\(time.wholeMilliseconds)\(bound) ms" : "\(time.inSeconds.whole)\(bound) s"
        }
        // Empty batches are sent with or without values.
        let counts = spreading.batching.sendsEmpty ? nil : profile.hops?.floodMessageCounts
        // The count may depend on the origin.
        let messages = counts?.grouped
        return [row.overlay.title, profile.linkCount.grouped]
            + [hops, time, messages].map { $0 ?? "–" }
    }
}
