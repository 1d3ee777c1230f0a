import Drawing

/// The menu of all parameters with their values, one per line. The chosen one also shows the
/// previous and the next value.
///
/// ```
/// ╭ menu ── ↑ ↓ choose  ← → change  Enter: type ───────────╮
/// │ cluster    topology              grid                  │
/// │            nodes                 16 ‹ 25 › 36 restarts │
/// │ network    time over a link      100 ms                │
/// ```
struct ParameterMenuBox {
    let state: DashboardState
    /// The whole area, border included.
    let area: Rect

    private static let groupColumns = 11
    /// The number of columns inside the border from which there is room for the names of groups.
    private static let fullColumns = 52

    /// Creates the menu at the lower edge of `area`, as high as necessary and possible.
    init(state: DashboardState, in area: Rect) {
        self.state = state
        self.area = area.lowest(state.usefulParameters.count + 2)
    }

    func draw(on canvas: inout Canvas) {
        guard area.columns >= 8, area.rows >= 3 else { return }
        canvas.drawFrame(area, title: "menu ── ↑ ↓ choose  ← → change  Enter: type")
        drawMore(on: &canvas)
        var last = ""
        for (offset, parameter) in shown.enumerated() {
            let group = parameter.group == last ? "" : parameter.group
            last = parameter.group
            canvas.write(
                line(for: parameter, of: group), column: area.column + 2,
                row: area.row + 1 + offset, width: area.columns - 4)
        }
    }

    /// Returns the parameter whose line is at this place; nil if there is none.
    func parameter(at point: Point) -> Parameter? {
        guard area.inner.contains(point) else { return nil }
        return shown.dropFirst(point.row - area.inner.row).first
    }

    /// The parameters that fit: the chosen one, and those around it.
    private var shown: ArraySlice<Parameter> {
        let all = state.usefulParameters
        let rows = min(max(0, area.rows - 2), all.count)
        let chosen = all.firstIndex(of: state.parameter) ?? 0
        let first = min(max(0, chosen - rows / 2), all.count - rows)
        return all[first..<first + rows]
    }

    /// The columns for names and a space; fewer if values would have no room.
    private var nameColumns: Int { area.columns >= 30 ? 21 : max(6, area.columns - 14) }

    /// Draws arrows at the right end of the border if there are more lines above or below.
    private func drawMore(on canvas: inout Canvas) {
        let column = area.column + area.columns - 3
        if shown.first != state.usefulParameters.first {
            canvas[column, area.row] = Cell(glyph: "↑", style: .key)
        }
        if shown.last != state.usefulParameters.last {
            canvas[column, area.row + area.rows - 1] = Cell(glyph: "↓", style: .key)
        }
    }

    private func line(for parameter: Parameter, of group: String) -> StyledText {
        let isChosen = parameter == state.parameter
        let hasGroups = area.columns - 4 >= Self.fullColumns
        let lead = hasGroups ? StyledText.faint(group.padded(to: Self.groupColumns)) : .empty
        let idleness = state.idleness(of: parameter)
        let name = StyledText(
            parameter.label.shortened(to: nameColumns - 1),
            isChosen ? .selected : idleness == nil ? .label : .faint)
        let gap = String(repeating: " ", count: max(1, nameColumns - name.columns))
        let start = lead + name + .label(gap)
        if let idleness { return start + .faint(idleness) }
        let value = state.value(of: parameter)
        guard isChosen else { return start + .figure(state.phrase(of: parameter)) }
        let isTopology = parameter == .topology
        let (former, next) = (
            parameter.value(-1, after: value).map {
                "\(isTopology ? parameter.phrase(for: $0) : $0) "
            } ?? "",
            parameter.value(1, after: value).map {
                " \(isTopology ? parameter.phrase(for: $0) : $0)"
            } ?? ""
        )
        return start + .faint(former) + .label("‹ ") + .figure(state.phrase(of: parameter))
            + .label(" ›")
            + .faint(next)
            + (parameter.startsOver ? .label(" ") + StyledText("restarts", .warning) : .empty)
    }
}
