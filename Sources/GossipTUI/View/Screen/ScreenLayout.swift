import Drawing

/// The places of a view's panes on a screen of a given size. `Screen` draws by it, and
/// `ScreenGeometry` finds the target of a click by it.
///
/// ```
///  header
///  outcome               only in a run that is judged
/// ╭ slot ────╮╭ slot ─╮  ┐
/// │          │├ slot ─┤  │ body
/// ╰─ viewBar ╯╰───────╯  ┘
///  timeline
///  footer
/// ```
///
/// The initializer lets the current `DashboardView` fill the body, with `stack`, `place` and
/// `addLines`. A pane that does not fit is reduced to a summary line or omitted. The main pane,
/// which the user has asked for, is the last to give way.
struct ScreenLayout: Hashable {
    /// A pane with a frame.
    struct Slot: Hashable {
        var pane: PaneKind
        /// Border included; it shares its upper edge with the slot above unless `isFirst`.
        var frame: Rect
        /// True if the slot is the top of its stack.
        var isFirst: Bool
    }

    /// A pane reduced to one line.
    struct Line: Hashable {
        var pane: PaneKind
        var row: Int
    }

    /// A pane with its height inside the frame, for `stack`. A height of 0 leaves the pane out.
    typealias PaneHeight = (pane: PaneKind, rows: Int)

    let columns: Int
    let rows: Int
    let content: Content
    private(set) var slots: [Slot] = []
    private(set) var lines: [Line] = []

    init(columns: Int, rows: Int, _ content: Content) {
        self.columns = columns
        self.rows = rows
        self.content = content

        switch content.filling {
        case .view, .minimalRun: layOutView()
        case .chapter(let view): layOutLesson(view)
        case .clusters: break
        }
    }

    private mutating func layOutView() {
        let main = content.mainPane
        let hasRoomForFrames = columns >= 20 && body.rows >= 4
        guard hasRoomForFrames else {
            let others: [PaneKind] = [.latency, .traffic, .values, .messages, .cluster]
            let first = main == .cluster ? [] : [main]
            addLines(first + others.filter { !first.contains($0) }, row: body.row)
            return
        }
        if content.isZoomed { fillWithMainPane() } else { main.view.definition.layOut(&self) }
    }

    // MARK: Menus

    /// The area for menus, which hides as little of the cluster as possible: the panes beside it,
    /// or else the lower part of the screen.
    var popupArea: Rect {
        if content.filling == .clusters { return lowerPart }
        let isLesson = content.frame != .main
        if isLesson, body.rows >= Self.minMenuRows {
            // Centre the menu, about 80 columns wide.
            return body.inset(columns: max(0, (body.columns - 80) / 2))
        }
        guard let cluster = frame(of: .cluster) else {
            return body.rows >= Self.minMenuRows ? body : Rect(columns: columns, rows: rows)
        }

        let beside = slots.map(\.frame).filter { $0.column == cluster.endColumn }
        guard let first = beside.first, let last = beside.last, first.columns >= Self.minMenuColumns
        else {
            return lowerPart
        }
        return body.droppingColumns(first.column).leftmost(first.columns)
            .highest(last.endRow - body.row)
    }

    /// The lower part of the screen, without the timeline and the footer.
    private var lowerPart: Rect { body.lowest(max(Self.minMenuRows, body.rows * 2 / 5)) }

    private static let minMenuRows = 6
    private static let minMenuColumns = 46

    // MARK: Panes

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

    // MARK: Areas of the screen

    /// The row of views; nil if the screen is too small for frames.
    var viewBar: ViewBar? {
        guard content.frame == .main else { return nil }
        return slots.last.map {
            ViewBar(
                edge: Rect(row: $0.frame.endRow - 1, columns: columns, rows: 1),
                current: content.mainPane.view, hasSpread: content.hasSpread)
        }
    }

    /// The part of the lower edge for the `TrafficCounter`; nil outside the map view, or if there
    /// is no room for it.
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

    // MARK: Placing panes

    /// Stacks panes of these inner heights from the top of `area`, skipping panes of no height.
    mutating func stack(_ panes: [PaneHeight], in area: Rect) {
        var row = area.row
        for (pane, rows) in panes where rows > 0 {
            let frame = Rect(column: area.column, row: row, columns: area.columns, rows: rows + 2)
            slots.append(Slot(pane: pane, frame: frame, isFirst: row == area.row))
            // The next pane's upper edge replaces this pane's lower edge.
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
