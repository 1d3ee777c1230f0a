import Drawing
import Engine
import Formats
import Text

/// A mistake in a protocol file: one that has stopped the run, or a save that cannot be loaded.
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

    private var fullWidthRows: Int {
        min(lines(columns: max(3, state.columns - 4)).count + 2, state.rows * 2 / 5)
    }

    func draw(on canvas: inout Canvas, in layout: ScreenLayout) {
        let area = area(in: layout)
        guard area.columns > 4, area.rows > 2 else { return }
        canvas.drawBox(area, style: .cut)
        canvas.fill(area.inner, with: .blank)
        let edges = area.inset(columns: 1)
        let place = "\(failure.path.pathParts.name)\(failure.line > 0 ? ":\(failure.line)" : "")"
        let title = failure.place.columns + 2 <= edges.columns ? failure.place : place
        canvas.writeLine(StyledText(" \(title) ", .fail), in: edges)
        let hint = hints.first { $0.columns <= edges.columns } ?? .empty
        canvas.writeLine(hint, in: edges.lowest(1))
        let inside = PaneFrame.inside(of: area)
        canvas.write(lines(columns: inside.columns), in: inside)
    }

    /// The next step, in ever fewer words.
    private var hints: [StyledText] {
        guard failure.occasion != nil else {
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

    /// Returns the reserved rows, or whole panes beside the map. Without them, the box covers the
    /// side of the map on which the selected node is not.
    private func area(in layout: ScreenLayout) -> Rect {
        let (body, rows) = (layout.body, fullWidthRows)
        guard reservedRows == 0 else {
            return Rect(row: body.row - rows, columns: body.columns, rows: rows)
        }
        guard let map = layout.frame(of: .cluster) else { return body.lowest(rows) }
        let beside = layout.slots.map(\.frame).filter { $0.column == map.endColumn }
        if let first = beside.first, first.columns >= Self.minColumnsBesideMap {
            let end = first.row + lines(columns: first.columns - 4).count + 2
            let last = beside.map { $0.endRow - 1 }.first { $0 >= end } ?? body.endRow - 1
            return body.droppingColumns(first.column).highest(last - body.row)
        }
        let picture = ClusterPane.pictureArea(in: map.inner)
        let nodes = ClusterLayout(cluster.snapshot, columns: picture.columns, rows: picture.rows)
        let below = body.highest(body.rows - 1).lowest(rows)
        let isHidden =
            picture.row + nodes.area(of: state.run.selection.node.index).endRow > below.row
        return isHidden && failure.occasion != nil ? body.highest(rows) : below
    }
}
