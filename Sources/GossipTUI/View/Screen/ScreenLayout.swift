import Drawing

/// The places of a view's panes on a screen of a given size.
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
/// `content.surroundings` decides where the body is: as in this picture, or among the title and
/// text of a lesson. `content.bodyKind` decides what fills it. Usually the current `DashboardView`
/// does, by calling `stack` and `addSummaryLines`: directly, as the map view does in `+Map` and
/// `+SidePanes`, or through the common layouts in `+Columns`.
///
/// A pane that does not fit is reduced to a summary line or omitted. The *main pane* is the last to
/// give way. It is the view's default pane, unless the user has requested another by name. The pane
/// `.cluster` is the map.
struct ScreenLayout: Hashable {
    /// A pane with a frame.
    struct Slot: Hashable {
        var pane: PaneKind
        /// Border included; it shares its upper edge with the slot above unless `isFirst`.
        var frame: Rect
        var isFirst: Bool
        /// True if only the inside of the frame is drawn, as for the map of a lesson.
        var hidesFrame = false
    }

    /// A pane reduced to one line.
    struct Line: Hashable {
        var pane: PaneKind
        var row: Int
    }

    /// A pane with its height inside the frame, for `stack`. A height of 0 leaves the pane out.
    typealias PaneHeight = (pane: PaneKind, rows: Int)

    private static let minColumnsForFrames = 20
    private static let minRowsForFrames = 4
    private static let minColumnsForTimeline = 40
    private static let minRowsForTimeline = 24
    private static let minRowsForFooter = 4
    private static let minCounterColumns = 17

    let columns: Int
    let rows: Int
    let content: Content
    private(set) var slots: [Slot] = []
    private(set) var summaryLines: [Line] = []

    init(columns: Int, rows: Int, _ content: Content) {
        self.columns = columns
        self.rows = rows
        self.content = content

        switch content.bodyKind {
        case .view: layOutView()
        // The smallest run that still fails is shown as one more pane of the map view.
        case .minimalRun: layOutView()
        case .chapter(let view): layOutLesson(view)
        // Several clusters side by side have a layout of their own, without panes.
        case .clusters: break
        }
    }

    private mutating func layOutView() {
        let hasRoomForFrames =
            columns >= Self.minColumnsForFrames && body.rows >= Self.minRowsForFrames
        guard hasRoomForFrames else { return addSummaryLines(summarizedPanes, row: body.row) }

        if content.isZoomed {
            fillWithMainPane()
        } else {
            content.mainPane.view.definition.layOut(&self)
        }
    }

    /// The panes that get a line each if there is no room for frames. The main pane comes first,
    /// unless it is the map.
    private var summarizedPanes: [PaneKind] {
        let main = content.mainPane
        let usual: [PaneKind] = [.latency, .traffic, .values, .messages, .cluster]
        return main == .cluster ? usual : [main] + usual.filter { $0 != main }
    }

    // MARK: Areas of the screen

    var isLesson: Bool {
        switch content.surroundings {
        case .main: false
        case .lesson: true
        }
    }

    /// The area for the panes. It begins below the header, the outcome and the `FailureBox`, and
    /// ends above the timeline or the footer. A lesson has its own area.
    var body: Rect {
        if case .lesson(let lesson) = content.surroundings { return lesson.picture }
        let headerRows = 1
        let top = headerRows + content.outcomeRows + content.failureRows
        let endRow = timelineRow ?? footerRow ?? rows
        return Rect(row: top, columns: columns, rows: max(0, endRow - top))
    }

    /// The row of views; nil in a lesson, or if no pane has a frame.
    var viewBar: ViewBar? {
        guard !isLesson, let lastFrame = slots.last?.frame else { return nil }
        return ViewBar(
            edge: Rect(row: lastFrame.endRow - 1, columns: columns, rows: 1),
            current: content.mainPane.view, showsBroadcastTree: content.showsBroadcastTree)
    }

    /// The part of the lower edge for the `TrafficCounter`: below the last pane, and to the right
    /// of the views' names. It is nil unless the map view has a `viewBar` with room for the
    /// counter.
    var trafficCounterArea: Rect? {
        guard content.mainPane.view == .map, let bar = viewBar, let lastFrame = slots.last?.frame
        else { return nil }
        let endOfNames = bar.entries.last?.area.endColumn ?? 0
        let edge = bar.edge.droppingColumns(max(lastFrame.column, endOfNames))
        return edge.columns >= Self.minCounterColumns ? edge : nil
    }

    var footerRow: Int? { rows >= Self.minRowsForFooter ? rows - 1 : nil }

    /// The row of the timeline; nil in a lesson, or if there is no room.
    var timelineRow: Int? {
        let hasRoom = rows >= Self.minRowsForTimeline && columns >= Self.minColumnsForTimeline
        return hasRoom && !isLesson ? rows - 2 : nil
    }

    /// The last row of a notice, the response to a key. It is the row above the footer, if any.
    var noticeRow: Int { (footerRow ?? rows) - 1 }

    var outcomeArea: Rect { Rect(row: 1, columns: columns, rows: content.outcomeRows) }

    // MARK: Finding panes

    /// Returns the frame of a pane; nil if it has only a line, or is left out.
    func frame(of pane: PaneKind) -> Rect? { slots.first { $0.pane == pane }?.frame }

    /// The frame of the map; nil if it is left out, or if a value's broadcast tree takes its place.
    var mapFrame: Rect? {
        let isMapReplaced = content.showsBroadcastTree && content.mainPane.view == .map
        return isMapReplaced ? nil : frame(of: .cluster)
    }

    func hasFrame(for pane: PaneKind) -> Bool { frame(of: pane) != nil }

    /// Returns true if the pane has a frame or a summary line. Some details, such as the log, are
    /// fetched only while their pane is visible.
    func isVisible(_ pane: PaneKind) -> Bool {
        hasFrame(for: pane) || summaryLines.contains { $0.pane == pane }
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

    mutating func place(_ pane: PaneKind, inHiddenFrame frame: Rect) {
        slots.append(Slot(pane: pane, frame: frame, isFirst: true, hidesFrame: true))
    }

    /// Gives panes one line each, from `row` down to the end of the body.
    mutating func addSummaryLines(_ panes: [PaneKind], row: Int) {
        for (offset, pane) in panes.enumerated() where row + offset < body.endRow {
            summaryLines.append(Line(pane: pane, row: row + offset))
        }
    }

    // MARK: Menus

    private static let minMenuRows = 6
    private static let minMenuColumns = 46
    private static let lessonMenuColumns = 80

    /// The area for menus. To hide little of the cluster, the main screen offers the panes to the
    /// right of the map, if they are wide enough.
    var popupArea: Rect {
        let showsSeveralClusters = content.bodyKind == .clusters
        if showsSeveralClusters { return lowerPart }

        let isBodyHighEnough = body.rows >= Self.minMenuRows
        if isLesson, isBodyHighEnough { return middlePart }
        if let map = frame(of: .cluster) { return panesBeside(map) ?? lowerPart }

        let wholeScreen = Rect(columns: columns, rows: rows)
        return isBodyHighEnough ? body : wholeScreen
    }

    private var lowerPart: Rect { body.bottomRows(max(Self.minMenuRows, body.rows * 2 / 5)) }

    private var middlePart: Rect {
        body.inset(columns: max(0, (body.columns - Self.lessonMenuColumns) / 2))
    }

    /// Returns the area of the panes to the right of `map`; nil if there are none, or if they are
    /// too narrow for a menu.
    private func panesBeside(_ map: Rect) -> Rect? {
        let frames = slots.map(\.frame).filter { $0.column == map.endColumn }
        guard let top = frames.first, let bottom = frames.last, top.columns >= Self.minMenuColumns
        else { return nil }
        return body.droppingColumns(top.column).leftColumns(top.columns)
            .topRows(bottom.endRow - body.row)
    }
}
