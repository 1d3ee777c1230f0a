import Drawing
import Engine
import Text

/// The table of the topologies that the user has tried, and why one beats the other.
///
/// ```
///   topology  links  diameter   worst  messages  latency
///   grid         40    8 hops  800 ms        56  ■■■■■■■■
/// › heap         48    5 hops  500 ms     49-50  ■■■■■
/// heap beats grid: no node is more than 5 hops from another, …
/// ```
///
/// The figures are not measured, but computed from each graph for a flood from its worst origin,
/// the node from which a value takes longest. The *verdict* is the sentence below the table.
/// `›` marks the present topology, and the bars show the column `worst`, the worst latency.
struct TopologiesPane: Pane {
    let table: TopologyTable
    let snapshot: ClusterSnapshot
    /// The previous and the present topology, ranked; nil unless the user's latest change included
    /// the topology.
    let ranking: TopologyComparison?

    init(_ table: TopologyTable, of cluster: ClusterState) {
        self.table = table
        snapshot = cluster.snapshot
        ranking = cluster.comparison?.change.topologies
    }

    private var broadcastProtocol: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    var title: String { title(within: .max) }

    /// The title names the worst case for which the times are computed, because the times that
    /// other panes measure are often shorter.
    func title(within columns: Int) -> String {
        var titles = ["topologies ── a flood from the worst origin", "topologies ── worst origin"]
        if let wait = broadcastProtocol.batching.interval?.spaced {
            titles = [
                "topologies ── worst origin, a whole \(wait) batch wait per hop",
                "topologies ── +\(wait) batch wait per hop", "+\(wait) batch wait per hop",
            ]
        }
        return titles.first { $0.displayWidth <= columns } ?? "topologies"
    }

    func summary(within columns: Int) -> StyledText {
        .metric(verdicts.first { $0.displayWidth <= columns } ?? "")
    }

    /// The wordings of the verdict, longest first. A warning takes its place if the protocol
    /// ignores the topology, or if the nodes of a protocol file have chosen their own peers.
    private var verdicts: [String] {
        if snapshot.isTopologyUnused {
            return [
                "This protocol does not use the links; a flood would.", "The links are not used.",
            ]
        }
        if snapshot.protocolFileReportsLinks {
            return [
                "These figures are for a flood; the nodes choose their own links.",
                "Figures for a flood.",
            ]
        }
        return ranking.map { TopologyVerdict(ranking: $0, snapshot: snapshot).texts } ?? []
    }

    /// Returns the rows for the heading, the table and the verdict; 0 if there is no table.
    static func rows(for table: TopologyTable) -> Int {
        table.isShown ? headingRows + table.rows.count + verdictRows : 0
    }

    private static let headingRows = 1
    private static let verdictRows = 3
    /// The rows of the heading and of the two compared topologies.
    private static let minTableRows = 3
    /// The fewest spare columns in which the bars stand beside the table.
    private static let minColumnsBesideTable = 10

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard table.isShown else {
            return canvas.write("The topologies that you try are compared here.", wrappedIn: area)
        }

        let verdict = verdictLines(in: area)
        let tableHeight = area.rows - verdict.count
        let shown = shownTopologies(count: max(1, tableHeight - Self.headingRows))
        var text = linesWithBars(of: shown, columns: area.columns, height: tableHeight)
        if text.count < tableHeight { text.append(.empty) }
        canvas.write(text + verdict, in: area)
    }

    /// Returns the longest verdict that fits below the table; empty if none does.
    ///
    /// In a low pane, the table gives up rows to the verdict, but keeps its `minTableRows`.
    private func verdictLines(in area: Rect) -> [StyledText] {
        let wholeTableHeight = Self.headingRows + table.rows.count
        let maxTableHeight = max(Self.minTableRows, area.rows - Self.verdictRows)
        let tableHeight = min(wholeTableHeight, maxTableHeight)
        let room = max(1, area.rows - tableHeight)
        let wordings = verdicts.map { $0.wrapped(to: area.columns, style: .metric) }
        return wordings.first { $0.count <= room } ?? []
    }

    /// Returns the indices of the `count` topologies to show, ascending. The two compared
    /// topologies are chosen first, and then the others from the end of the table.
    private func shownTopologies(count: Int) -> [Int] {
        let baseline = ranking?.graphs.baseline
        let previousIndex = table.rows.firstIndex { $0.topology == baseline?.topology }
        let presentIndex = table.currentRowIndex
        let compared = [presentIndex, previousIndex].compactMap(\.self)
        let others = table.rows.indices.reversed().filter { !compared.contains($0) }
        return (compared + others).prefix(count).sorted()
    }

    // MARK: The bars

    /// Returns the heading and the `shown` topologies. Each has its bar beside it or else below it,
    /// if there is room for either.
    private func linesWithBars(of shown: [Int], columns: Int, height: Int) -> [StyledText] {
        let tableText = TopologyTableText(
            table: table, shown: shown, sendsEmptyBatches: broadcastProtocol.batching.sendsEmpty)
        let (heading, lines) = tableText.lines(within: columns)
        let indent = StyledText.label("  ")

        let spareColumns = columns - heading.columns
        if spareColumns >= Self.minColumnsBesideTable {
            let longHeading = "  worst latency"
            let barHeading = longHeading.displayWidth <= spareColumns ? longHeading : "  latency"
            var text = [heading + .label(barHeading)]
            for (index, line) in zip(shown, lines) {
                text.append(line + (indent + bar(index, columns: spareColumns - indent.columns)))
            }
            return text
        }

        let hasRoomForBarsBelow = height >= Self.headingRows + 2 * shown.count
        guard hasRoomForBarsBelow else { return [heading] + lines }
        var text = [heading]
        for (index, line) in zip(shown, lines) {
            text += [line, indent + bar(index, columns: heading.columns - indent.columns)]
        }
        return text
    }

    /// Returns the bar of a row's worst latency. The slowest topology's bar fills all `columns`.
    private func bar(_ index: Int, columns: Int) -> StyledText {
        let times = table.rows.map { $0.profile.worstLatency?.inSeconds ?? 0 }
        guard let longest = times.max(), times[index] > 0 else { return .empty }
        let count = max(1, Int((Double(columns) * times[index] / longest).rounded()))
        return .sign("■", index == table.currentRowIndex ? .bar : .comparison, count: count)
    }
}
