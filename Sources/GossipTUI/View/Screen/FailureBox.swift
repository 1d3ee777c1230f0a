import Drawing
import Engine
import Formats
import Text

/// The box that reports a mistake in a protocol file: either a mistake that has stopped the run, or
/// one in a newly saved version that cannot be loaded.
///
/// ```
/// ╭ retry.py:21 ─────────────────────────────────────────╮
/// │ KeyError: 7                                          │
/// │   self.unacked[message.sender] -= set(message.about) │
/// │ n12 at 0:00.20, on the message 'ack' from n7         │
/// │ self.unacked = {}                                    │
/// ╰ save to continue ────────────────────────────────────╯
/// ```
struct FailureBox {
    private let failure: ProtocolFailure
    private let state: DashboardState

    private var cluster: ClusterState { state.run.cluster }

    /// The width from which the box stands beside the map. In a narrower box, many lines of code
    /// would wrap.
    private static let minColumnsBesideMap = 44
    /// The columns of the border and the padding, on both sides together.
    private static let borderColumns = 4
    private static let borderRows = 2
    private static let maxRowsPerField = 2
    /// The number of lines that are shown from the end of what the code has printed.
    private static let printedLineCount = 3
    /// The style of the border and the problem, usually red.
    private static let alarmStyle = Style.cut

    /// Creates the box; nil if there is no mistake. If the run has failed and a newly saved version
    /// of the file was rejected as well, the box reports the rejection, which is newer.
    init?(_ state: DashboardState) {
        let status = state.run.cluster.fileStatus
        guard let failure = status.rejectedSave ?? status.failure else { return nil }
        self.failure = failure
        self.state = state
    }

    /// The rows above the panes that the layout must keep free for the box. There are none in the
    /// map view of a single cluster: a smaller map would move its nodes, so the box covers a part
    /// of that view instead.
    var reservedRows: Int {
        let showsSingleMap = state.run.views.current == .map && cluster.rivals.isEmpty
        return showsSingleMap ? 0 : fullWidthRows
    }

    /// True if the code failed on an event of the run, and false if it could not be loaded.
    private var hasFailedInRun: Bool { failure.occasion != nil }

    /// The height of the box if it spans the screen; at most two fifths of the screen's.
    private var fullWidthRows: Int {
        // Code is indented by two columns, and needs at least one more for its text.
        let textColumns = max(3, state.columns - Self.borderColumns)
        return min(lines(columns: textColumns).count + Self.borderRows, state.rows * 2 / 5)
    }

    func draw(on canvas: inout Canvas, in layout: ScreenLayout) {
        let area = area(in: layout)
        guard area.columns > Self.borderColumns, area.rows > Self.borderRows else { return }
        canvas.drawBox(area, style: Self.alarmStyle)
        canvas.fill(area.insideBorder, with: .blank)

        let edges = area.inset(columns: 1)
        canvas.writeLine(StyledText(title(within: edges.columns), .fail), in: edges)
        let hint = hints.first { $0.columns <= edges.columns } ?? .empty
        canvas.writeLine(hint, in: edges.bottomRows(1))

        let inside = PaneFrame.contentArea(of: area)
        canvas.write(lines(columns: inside.columns), in: inside)
    }

    private func title(within columns: Int) -> String {
        if failure.place.displayWidth + 2 <= columns { return " \(failure.place) " }
        let lineSuffix = failure.line > 0 ? ":\(failure.line)" : ""
        return " \(failure.path.pathParts.name)\(lineSuffix) "
    }

    /// The wordings for the lower edge, which say what happens next.
    private var hints: [StyledText] {
        guard hasFailedInRun else {
            return [" not loaded: the run keeps the previous code ", " not loaded "].map(
                StyledText.label)
        }
        let back = StyledText.key(state.keys.label(for: .time(.stepBack(nil))), "steps back ")
        return [.label(" save the file to continue · ") + back, .label(" save to continue ")]
    }

    /// Returns the content, the most important lines first.
    private func lines(columns: Int) -> [StyledText] {
        var lines = failure.problem.wrapped(to: columns, style: Self.alarmStyle)
        if !failure.code.isEmpty {
            lines += failure.code.wrapped(to: columns - 2, style: .metric).map {
                .label("  ") + $0
            }
        }
        if let occasion = failure.occasion {
            let names = cluster.snapshot.names
            let event = occasion.event.phrase { names[$0] }
            lines += "\(names[occasion.node]) at \(occasion.instant.preciseClockText), on \(event)"
                .wrapped(to: columns, style: .plain)
        }
        for field in failure.fields {
            let text = "self.\(field.name) = \(field.text(names: cluster.snapshot.names))"
            lines += text.wrapped(to: columns, style: .label).abridged(toRows: Self.maxRowsPerField)
        }
        let printed = failure.printed.suffix(Self.printedLineCount)
        return lines + printed.map { .label("printed ") + .metric($0) }
    }

    // MARK: Placing the box

    /// Returns the place of the box: above the body, or over a part of it.
    private func area(in layout: ScreenLayout) -> Rect {
        let body = layout.body
        let rows = fullWidthRows
        if reservedRows > 0 {
            return Rect(row: body.row - rows, columns: body.columns, rows: rows)
        }
        guard let map = layout.frame(of: .cluster) else { return body.bottomRows(rows) }
        return areaBeside(map, in: layout) ?? areaAcross(map, in: body, rows: rows)
    }

    /// Returns a place that covers whole panes beside the map, as few as the text needs; nil if
    /// there are no such panes, or if they are too narrow.
    ///
    /// ```
    ///          without the box     with a box that needs 3 rows
    /// row 0    ╭ top pane ╮        ╭ box ─────╮     the first row of the body
    /// row 1    │          │        │          │
    /// row 2    │          │        │          │
    /// row 3    │          │        ╰──────────╯
    /// row 4    ├ next ────┤        ├ next ────┤     an edge that two panes share
    /// ```
    private func areaBeside(_ map: Rect, in layout: ScreenLayout) -> Rect? {
        let body = layout.body
        let frames = layout.slots.map(\.frame).filter { $0.column == map.endColumn }
        guard let topPane = frames.first, topPane.columns >= Self.minColumnsBesideMap else {
            return nil
        }

        let neededRows =
            lines(columns: topPane.columns - Self.borderColumns).count + Self.borderRows

        // The box starts at the top of the body, and ends just above the lower edge of a pane. In
        // the picture, the first such edge is in row 4, so the box has 4 rows.
        let possibleHeights = frames.map { frame in
            let lowerEdgeRow = frame.endRow - 1
            return lowerEdgeRow - body.row
        }
        let rows = possibleHeights.first { $0 >= neededRows } ?? (body.rows - 1)
        return body.droppingColumns(topPane.column).topRows(rows)
    }

    /// Returns `rows` at the bottom of the body, or at its top if the code has failed in the run
    /// and the box would hide the selected node.
    private func areaAcross(_ map: Rect, in body: Rect, rows: Int) -> Rect {
        // The last row of the body lists the views, and stays visible.
        let bottom = body.topRows(body.rows - 1).bottomRows(rows)
        let hidesSelectedNode = rowBelowSelectedNode(in: map) > bottom.row
        return hidesSelectedNode && hasFailedInRun ? body.topRows(rows) : bottom
    }

    private func rowBelowSelectedNode(in map: Rect) -> Int {
        let picture = ClusterPane.pictureArea(in: map.insideBorder)
        let nodes = ClusterLayout(cluster.snapshot, columns: picture.columns, rows: picture.rows)
        let areaInPicture = nodes.area(of: state.run.selection.node.index)
        return picture.row + areaInPicture.endRow
    }
}
