import Drawing
import Text

/// The row of views, in the lower edge of the panes.
///
/// ```
/// ╰─[map] messages  nodes  statistics  log ──────╯
/// ```
///
/// A narrow screen names only the current view.
struct ViewBar {
    /// The lower edge of the panes, corners included.
    let edge: Rect
    let current: ViewKind
    /// True if the map view shows the broadcast tree instead of the map. The row then calls that
    /// view `spread`.
    let showsBroadcastTree: Bool

    private static let allViews = ViewKind.allCases
    /// The other name of the map view. It is not one of `allViews`.
    private static let broadcastTreeName = ViewKind.spread.rawValue

    /// The views with their cells, left to right.
    var entries: [(view: ViewKind, area: Rect)] {
        // The names stand between the corners, and begin after one column of the edge: `╰─`.
        let room = edge.inset(columns: 1).droppingColumns(1)
        var rest = room
        var entries: [(view: ViewKind, area: Rect)] = []
        for view in views(fitting: room.columns) {
            let width = columns(of: view)
            entries.append((view, rest.leftColumns(width)))
            rest = rest.droppingColumns(width)
        }
        return entries
    }

    private func views(fitting width: Int) -> [ViewKind] {
        let columnsOfAll = Self.allViews.reduce(0) { $0 + columns(of: $1) }
        if columnsOfAll <= width { return Self.allViews }
        return columns(of: current) <= width ? [current] : []
    }

    func view(at point: Point) -> ViewKind? { entries.first { $0.area.contains(point) }?.view }

    /// Draws the views, and after them the `key` for the next view if one is given and fits.
    func draw(on canvas: inout Canvas, key: String? = nil) {
        if let key, let last = entries.last?.area {
            let rest = edge.droppingColumns(last.endColumn)
            let hint = StyledText.label(" ") + StyledText(key, .key)
            if hint.columns < rest.columns { canvas.writeLine(hint, in: rest) }
        }
        for (view, area) in entries {
            let name = name(of: view)
            let text = view == current ? StyledText("[\(name)]", .selected) : .label(" \(name) ")
            canvas.writeLine(text, in: area)
        }
    }

    private func name(of view: ViewKind) -> String {
        view == .map && showsBroadcastTree ? Self.broadcastTreeName : view.rawValue
    }

    /// Returns the width of a view's name with its brackets or spaces.
    private func columns(of view: ViewKind) -> Int { name(of: view).displayWidth + 2 }
}
