import Drawing
import Engine
import Lessons

/// The layout of a view's panes on a screen of a given size. A pane that does not fit is reduced to
/// a summary line or omitted; the main pane goes last.
struct ScreenLayout: Hashable {
    struct Slot: Hashable {
        var pane: PaneKind
        /// Border included; it shares its upper edge with the slot above unless `isFirst`.
        var frame: Rect
        var isFirst: Bool
    }

    /// A pane reduced to one line.
    struct Line: Hashable {
        var pane: PaneKind
        var row: Int
    }

    /// The parts of the screen around the body.
    enum Frame: Hashable {
        /// The header, the outcome, the row of views, the timeline and the footer.
        case main
        /// A title and a text.
        case lesson(LessonLayout)
    }

    /// The content of the body.
    enum Filling: Hashable {
        /// The panes of the current view.
        case view
        /// The same, with the events of the minimal run beside the map.
        case minimalRun
        /// The picture that a chapter asks for.
        case chapter(Chapter.View)
        /// Several clusters side by side, and no panes.
        case clusters
    }

    /// The facts about a run that decide which panes it has, and their sizes.
    struct Content: Hashable {
        var nodeCount: Int
        /// The pane that the user asked for, which also determines the view.
        var mainPane = PaneKind.cluster
        /// True if the spread takes the place of the map.
        var hasSpread = false
        /// True if the main pane has the whole screen.
        var isZoomed = false
        /// The rows for the outcome below the header; 0 if the run has none.
        var outcomeRows = 0
        /// The rows that a mistake in a protocol file takes above the body.
        var failureRows = 0
        /// The rows for the reasons of the outcome.
        var verdictRows = 4
        var hasAdvice = false
        /// The rows for the replies of real nodes that broadcast no values; otherwise nil.
        var answerRows: Int?
        /// True if the pane of values has a row for each key instead of each node.
        var hasKeys = false
        /// The rows that the whole table of topologies needs; 0 if there is no table.
        var topologyRows = 0
        /// True if the map has the effect of the latest change beside it.
        var hasChangeSummary = false
        /// True if charts of the protocol take the place of the value sets or the histogram.
        var hasProtocolCharts = false
        /// True if the nodes keep member lists.
        var hasMembership = false
        /// True if the path to the last node has a pane.
        var hasPath = false
        /// True if nodes have uplinks, and if the map has one beside it.
        var hasUplinks = false
        var hasUplinkBesideMap = false
        /// True if the statistics count per delivery, and not per client operation.
        var measuresDeliveries = false
        /// True if a search has given the trade-off chart something to compare, or is about to.
        var hasTradeOff = false
        var frame = Frame.main
        var filling = Filling.view
    }

    let columns: Int
    let rows: Int
    let content: Content
    private(set) var slots: [Slot] = []
    private(set) var lines: [Line] = []

    init(columns: Int, rows: Int, _ content: Content) {
        (self.columns, self.rows, self.content) = (columns, rows, content)
        switch content.filling {
        case .view, .minimalRun: layOutView()
        case .chapter(let view): layOutLesson(view)
        case .clusters: break
        }
    }

    private mutating func layOutView() {
        let main = content.mainPane
        guard columns >= 20 && body.rows >= 4 else {
            let others: [PaneKind] = [.latency, .traffic, .values, .messages, .cluster]
            let first = main == .cluster ? [] : [main]
            addLines(first + others.filter { !first.contains($0) }, row: body.row)
            return
        }
        if content.isZoomed { fillWithMainPane() } else { main.view.definition.layOut(&self) }
    }

    init(_ state: DashboardState) {
        let cluster = state.run.cluster
        var content = Content(nodeCount: cluster.snapshot.scenario.nodeCount)
        content.mainPane = state.run.views.mainPane
        content.hasTradeOff = state.paretoSearch.isSearching || state.paretoSearch.choice != nil
        content.isZoomed = state.run.views.isZoomed
        content.hasSpread = state.run.views.spread.isShown
        content.outcomeRows = OutcomeBar.rows(for: state)
        content.failureRows = FailureBox(state)?.reservedRows ?? 0
        content.verdictRows = cluster.realNodes.map { $0.counterexample == nil ? 7 : 11 } ?? 4
        content.hasAdvice = cluster.realNodes?.advice != nil
        content.answerRows = cluster.snapshot.answers.map { ($0.counts.count + 1) / 2 }
        content.hasKeys = cluster.snapshot.answers?.haveKeys ?? false
        content.hasMembership = cluster.hasMembership
        content.hasPath = cluster.showsHopTimes
        content.measuresDeliveries = cluster.measuresDeliveries
        content.hasUplinks = cluster.hasUplinks
        content.hasUplinkBesideMap = state.run.hasUplinkBesideMap
        content.topologyRows =
            cluster.snapshot.ignoresTopology
            ? 0 : TopologiesPane.rows(for: state.run.exploration.topologies)
        content.hasChangeSummary = cluster.comparison?.change.hasSummary == true
        content.hasProtocolCharts = !cluster.snapshot.protocolState.charts.isEmpty
        switch state.run.mode {
        case .intro, .playground: break
        case .minimalRun: content.filling = .minimalRun
        case .race: content.filling = .clusters
        case .lesson(let mode):
            content.frame = .lesson(LessonLayout(state, mode.shown))
            content.filling = cluster.rivals.isEmpty ? .chapter(mode.shown.paneView) : .clusters
        }
        self.init(columns: state.columns, rows: state.rows, content)
    }

    /// The area for menus, which hides as little of the cluster as possible: the panes beside it,
    /// or else the lower part of the screen.
    var popupArea: Rect {
        if content.filling == .clusters { return lowerPart }
        if content.frame != .main, body.rows >= Self.minMenuRows {
            return body.inset(columns: max(0, (body.columns - 80) / 2))
        }
        guard let cluster = frame(of: .cluster) else {
            return body.rows >= Self.minMenuRows ? body : Rect(columns: columns, rows: rows)
        }
        let beside = slots.map(\.frame).filter { $0.column == cluster.endColumn }
        guard let first = beside.first, let last = beside.last, first.columns >= 46 else {
            return lowerPart
        }
        return body.droppingColumns(first.column).leftmost(first.columns)
            .highest(last.endRow - body.row)
    }

    /// The lower part of the screen, without the timeline and the footer.
    private var lowerPart: Rect { body.lowest(max(Self.minMenuRows, body.rows * 2 / 5)) }

    private static let minMenuRows = 6

    /// Returns the frame of a pane; nil if it has only a line, or is left out.
    func frame(of pane: PaneKind) -> Rect? { slots.first { $0.pane == pane }?.frame }

    /// The frame of the map; nil if it is left out, or if the spread takes its place.
    var mapFrame: Rect? {
        content.hasSpread && content.mainPane.view == .map ? nil : frame(of: .cluster)
    }

    /// True if the pane has more than a line.
    func shows(_ pane: PaneKind) -> Bool { frame(of: pane) != nil }

    /// True if the pane has a frame or a line. Only then are its details fetched.
    func includes(_ pane: PaneKind) -> Bool { shows(pane) || lines.contains { $0.pane == pane } }

    /// The row of views; nil if the screen is too small for frames.
    var viewBar: ViewBar? {
        guard content.frame == .main else { return nil }
        return slots.last.map {
            ViewBar(
                edge: Rect(row: $0.frame.endRow - 1, columns: columns, rows: 1),
                current: content.mainPane.view, hasSpread: content.hasSpread)
        }
    }

    /// The part of the lower edge that counts messages; nil if there is no room for it.
    var counterEdge: Rect? {
        guard content.mainPane.view == .map, let bar = viewBar,
            let last = slots.last?.frame
        else { return nil }
        let start = max(last.column, bar.entries.last?.area.endColumn ?? 0)
        let edge = bar.edge.droppingColumns(start)
        return edge.columns >= 17 ? edge : nil
    }

    /// The row of the footer; nil if the screen is too short.
    var footerRow: Int? { rows >= 4 ? rows - 1 : nil }

    /// The row of the timeline; nil if there is no room.
    var timelineRow: Int? { rows >= 24 && columns >= 40 && content.frame == .main ? rows - 2 : nil }

    /// The last row of a notice.
    var noticeRow: Int { (footerRow ?? rows) - 1 }

    /// The area of the outcome.
    var outcome: Rect { Rect(row: 1, columns: columns, rows: content.outcomeRows) }

    /// The area between the outcome and the timeline or footer.
    var body: Rect {
        if case .lesson(let lesson) = content.frame { return lesson.picture }
        let top = 1 + content.outcomeRows + content.failureRows
        return Rect(
            row: top, columns: columns, rows: max(0, (timelineRow ?? footerRow ?? rows) - top))
    }

    /// Stacks panes of these inner heights from the top of `area`, skipping panes of no height.
    mutating func stack(_ panes: [(PaneKind, Int)], in area: Rect) {
        var row = area.row
        for (pane, rows) in panes where rows > 0 {
            let frame = Rect(column: area.column, row: row, columns: area.columns, rows: rows + 2)
            slots.append(Slot(pane: pane, frame: frame, isFirst: row == area.row))
            row += rows + 1
        }
    }

    /// Gives a pane exactly this frame.
    mutating func place(_ pane: PaneKind, in frame: Rect) {
        slots.append(Slot(pane: pane, frame: frame, isFirst: true))
    }

    /// Gives panes one line each, from `row` down to the footer.
    mutating func addLines(_ panes: [PaneKind], row: Int) {
        for (offset, pane) in panes.enumerated() where row + offset < body.endRow {
            lines.append(Line(pane: pane, row: row + offset))
        }
    }
}
