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
///
/// The figures are not measured, but computed from each graph for a flood from its worst origin.
/// `›` marks the present topology.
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

        // The heading and the two compared rows have priority. Then comes the verdict, and the
        // other rows take what is left.
        let tableRows = min(1 + table.rows.count, max(3, area.rows - Self.verdictRows))
        let verdictRoom = max(1, area.rows - tableRows)
        let verdict =
            verdicts.map { $0.wrapped(to: area.columns, style: .metric) }
            .first { $0.count <= verdictRoom } ?? []
        let shown = shownRows(count: max(1, area.rows - verdict.count - 1))

        var text = linesWithBars(of: shown, columns: area.columns, rows: area.rows - verdict.count)
        if text.count + verdict.count < area.rows { text.append(.empty) }
        canvas.write(text + verdict, in: area)
    }

    /// Returns the heading and the `shown` rows. Each row has its bar beside it or else below it,
    /// if there is room for either.
    private func linesWithBars(of shown: [Int], columns: Int, rows: Int) -> [StyledText] {
        let lines = lines(of: shown, within: columns)
        let heading = lines[0]
        let spareColumns = columns - heading.columns
        let indent = StyledText.label("  ")

        if spareColumns >= 10 {
            var text = [heading + .label(spareColumns >= 15 ? "  worst latency" : "  latency")]
            for (index, line) in zip(shown, lines.dropFirst()) {
                text.append(line + (indent + bar(index, cells: spareColumns - 2)))
            }
            return text
        }

        guard rows >= 1 + 2 * shown.count else { return lines }
        var text = [heading]
        for (index, line) in zip(shown, lines.dropFirst()) {
            text += [line, indent + bar(index, cells: heading.columns - 2)]
        }
        return text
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

    /// A way to write the table.
    private struct Form {
        let headings: [String]
        /// The number of blanks between two columns.
        let gap: Int
        /// False if the diameter goes without the word "hops".
        var hasUnits = true
    }

    /// The forms of the table, widest first.
    private static let forms = [
        Form(
            headings: ["topology", "links", "diameter", "worst latency", "flood messages"], gap: 2),
        Form(headings: ["topology", "links", "diameter", "worst", "messages"], gap: 2),
        Form(headings: ["", "links", "diameter", "worst", "msgs"], gap: 1),
        Form(headings: ["", "links", "hops", "worst", "msgs"], gap: 1, hasUnits: false),
    ]

    /// Returns the heading and the rows, with the longest headings and units that fit.
    private func lines(of shown: [Int], within columns: Int) -> [StyledText] {
        let markerColumns = 2
        let gapCount = 4

        // Take the first form that fits, or else the last.
        var cells: [[String]] = []
        var widths: [Int] = []
        var gap = 0
        for form in Self.forms {
            var heading = form.headings
            if shown.count < table.rows.count {
                heading[0] = "\(shown.count) of \(table.rows.count)"
            }
            cells =
                [heading] + shown.map { self.cells(of: table.rows[$0], hasUnits: form.hasUnits) }
            widths = heading.indices.map { column in cells.map { $0[column].columns }.max() ?? 0 }
            gap = form.gap
            if markerColumns + widths.reduce(0, +) + gapCount * gap <= columns { break }
        }

        // If the table is still too wide, the names in the first column are shortened.
        let numberColumns = widths.dropFirst().reduce(0, +) + gapCount * gap
        let nameColumns = max(4, min(widths[0], columns - markerColumns - numberColumns))
        return cells.enumerated().map { position, row in
            let isCurrent = position > 0 && shown[position - 1] == table.current
            let name = row[0].shortened(to: nameColumns).padded(to: nameColumns)
            let numbers = zip(row, widths).dropFirst().map { $0.rightAligned(to: $1 + gap) }
            let rowStyle: Style = isCurrent ? .metric : .plain
            let style = position == 0 ? .label : rowStyle
            return StyledText((isCurrent ? "› " : "  ") + name + numbers.joined(), style)
        }
    }

    /// Returns a topology's name, links, diameter, worst latency and messages.
    private func cells(of row: TopologyTable.Row, hasUnits: Bool) -> [String] {
        let profile = row.profile
        // In a large graph, the longest path that was found is a lower bound.
        let bound = profile.isExact ? "" : "+"
        let hops = profile.diameter.map { count -> String in
            let unit = count == 1 ? " hop " : " hops"
            return count.grouped + bound + (hasUnits ? unit : "")
        }
        let time = profile.worstLatency.map { time in
            time < .seconds(10)
                ? "\(time.wholeMilliseconds)\(bound) ms" : "\(time.inSeconds.whole)\(bound) s"
        }

        // Nodes that send empty batches send messages with or without values, so they get no count.
        let counts = spreading.batching.sendsEmpty ? nil : profile.hops?.floodMessageCounts
        // The count may depend on the origin.
        let messages = counts?.grouped
        return [row.overlay.title, profile.linkCount.grouped]
            + [hops, time, messages].map { $0 ?? "–" }
    }
}
