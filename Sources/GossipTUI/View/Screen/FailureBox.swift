import Drawing
import Engine
import Formats
import Text

/// The box that reports a mistake in a protocol file, the user's own protocol in Python: either a
/// mistake that has stopped the run, or a save that cannot be loaded.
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

    /// The width from which the box stands beside the map. A narrower box would break most code.
    private static let minColumnsBesideMap = 44

    /// Creates the box; nil if there is no mistake. A rejected save is newer than a failed run.
    init?(_ state: DashboardState) {
        let status = state.run.cluster.fileStatus
        guard let failure = status.rejectedSave ?? status.failure else { return nil }
        self.failure = failure
        self.state = state
    }

    /// The rows that the other panes give up. The map of one cluster keeps its size instead, so
    /// that its nodes stay in their places.
    var reservedRows: Int {
        state.run.views.current == .map && cluster.rivals.isEmpty ? 0 : fullWidthRows
    }

    /// True if the code failed on an event of the run, and false if it could not be loaded.
    private var hasFailedInRun: Bool { failure.occasion != nil }

    /// The height of the box if it spans the screen; at most two fifths of the screen's.
    private var fullWidthRows: Int {
        min(lines(columns: max(3, state.columns - 4)).count + 2, state.rows * 2 / 5)
    }

    func draw(on canvas: inout Canvas, in layout: ScreenLayout) {
        let area = area(in: layout)
        guard area.columns > 4, area.rows > 2 else { return }
        canvas.drawBox(area, style: .cut)
        canvas.fill(area.inner, with: .blank)

        // The upper edge names the file and the line, without the folder if space is tight.
        let edges = area.inset(columns: 1)
        let lineSuffix = failure.line > 0 ? ":\(failure.line)" : ""
        let shortPlace = "\(failure.path.pathParts.name)\(lineSuffix)"
        let title = failure.place.columns + 2 <= edges.columns ? failure.place : shortPlace
        canvas.writeLine(StyledText(" \(title) ", .fail), in: edges)

        let hint = hints.first { $0.columns <= edges.columns } ?? .empty
        canvas.writeLine(hint, in: edges.lowest(1))

        let inside = PaneFrame.inside(of: area)
        canvas.write(lines(columns: inside.columns), in: inside)
    }

    /// The next step, in ever fewer words.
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
        var lines = failure.problem.wrapped(to: columns, style: .cut)
        if !failure.code.isEmpty {
            lines += failure.code.wrapped(to: columns - 2, style: .metric).map {
                .label("  ") + $0
            }
        }
        if let occasion = failure.occasion {
            let names = cluster.snapshot.names
            let event = occasion.event.phrase { names[$0] }
            lines += "\(names[occasion.node]) at \(occasion.instant.fineClock), on \(event)"
                .wrapped(to: columns, style: .plain)
        }
        for field in failure.fields {
            let text = "self.\(field.name) = \(field.text(names: cluster.snapshot.names))"
            lines += text.wrapped(to: columns, style: .label).abridged(toRows: 2)
        }
        return lines + failure.printed.suffix(3).map { .label("printed ") + .metric($0) }
    }

    /// Returns the place of the box, by the first rule that applies:
    ///
    /// 1. The rows that are reserved above the body.
    /// 2. Without a map, the bottom of the body.
    /// 3. The panes beside the map, if they are wide enough.
    /// 4. The bottom of the map, or its top if the code has failed in the run and the box would
    ///    hide the selected node.
    private func area(in layout: ScreenLayout) -> Rect {
        let body = layout.body
        let rows = fullWidthRows
        guard reservedRows == 0 else {
            return Rect(row: body.row - rows, columns: body.columns, rows: rows)
        }
        guard let map = layout.frame(of: .cluster) else { return body.lowest(rows) }

        let beside = layout.slots.map(\.frame).filter { $0.column == map.endColumn }
        if let first = beside.first, first.columns >= Self.minColumnsBesideMap {
            // Cover whole panes: extend the box to the next edge between two of them.
            let neededEndRow = first.row + lines(columns: first.columns - 4).count + 2
            let lowerEdges = beside.map { $0.endRow - 1 }
            let endRow = lowerEdges.first { $0 >= neededEndRow } ?? body.endRow - 1
            return body.droppingColumns(first.column).highest(endRow - body.row)
        }

        let picture = ClusterPane.pictureArea(in: map.inner)
        let nodes = ClusterLayout(cluster.snapshot, columns: picture.columns, rows: picture.rows)
        let selectedNode = nodes.area(of: state.run.selection.node.index)
        let bottom = body.highest(body.rows - 1).lowest(rows)
        let hidesSelectedNode = picture.row + selectedNode.endRow > bottom.row
        return hidesSelectedNode && hasFailedInRun ? body.highest(rows) : bottom
    }
}
