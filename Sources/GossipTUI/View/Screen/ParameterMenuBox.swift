import Drawing
import Text

/// The menu of parameters and their values, one per line. The selected line also shows the previous
/// and next values.
///
/// ```
/// ╭ menu ── ↑ ↓ choose  ← → change  Enter: type ───────────╮
/// │ cluster    topology              grid                  │
/// │            nodes                 16 ‹ 25 › 36 restarts │
/// │ network    latency               100 ms                │
/// ```
struct ParameterMenuBox {
    let menu: ParameterMenu
    /// The whole area, border included.
    let area: Rect

    private static let groupColumns = 11
    /// The minimum inner width for showing the names of groups.
    private static let fullColumns = 52

    /// Creates the menu at the lower edge of `area`, as tall as its content if that fits.
    init(_ menu: ParameterMenu, in area: Rect) {
        self.menu = menu
        self.area = area.lowest(menu.rows.count + 2)
    }

    func draw(on canvas: inout Canvas) {
        guard area.columns >= 8, area.rows >= 3 else { return }
        canvas.drawFrame(area, title: "menu ── ↑ ↓ choose  ← → change  Enter: type")
        let shown = shown
        // Arrows in the border indicate more lines above or below.
        if shown.first != menu.rows.first {
            canvas[area.endColumn - 3, area.row] = Cell(glyph: "↑", style: .key)
        }
        if shown.last != menu.rows.last {
            canvas[area.endColumn - 3, area.endRow - 1] = Cell(glyph: "↓", style: .key)
        }

        // A group is named only on the first of its visible lines.
        let lines = zip(shown, [""] + shown.map(\.group)).map { parameter, groupAbove in
            line(for: parameter, of: parameter.group == groupAbove ? "" : parameter.group)
        }
        canvas.write(lines, in: PaneFrame.inside(of: area))
    }

    /// Returns the parameter at `point`; nil if there is none.
    func parameter(at point: Point) -> Parameter? {
        guard area.inner.contains(point) else { return nil }
        return shown.dropFirst(point.row - area.inner.row).first
    }

    /// The parameters that fit, centred on the selected parameter.
    private var shown: ArraySlice<Parameter> {
        let all = menu.rows
        let rows = min(max(0, area.rows - 2), all.count)
        let chosen = all.firstIndex(of: menu.selected) ?? 0
        let first = min(max(0, chosen - rows / 2), all.count - rows)
        return all[first..<first + rows]
    }

    /// The columns for names and a space; fewer if values would have no room.
    private var nameColumns: Int { area.columns >= 30 ? 21 : max(6, area.columns - 14) }

    /// Returns the line of a parameter: its group, its name, and its value or the reason why it is
    /// inactive.
    private func line(for parameter: Parameter, of group: String) -> StyledText {
        let isChosen = parameter == menu.selected
        let inactiveReason = menu.inactiveReason(of: parameter)

        let hasGroups = area.columns - 4 >= Self.fullColumns
        let lead = hasGroups ? StyledText.faint(group.padded(to: Self.groupColumns)) : .empty
        let usualStyle: Style = inactiveReason == nil ? .label : .faint
        let name = StyledText(
            parameter.label.shortened(to: nameColumns - 1), isChosen ? .selected : usualStyle)
        let start = lead + name.padded(to: nameColumns)

        if let inactiveReason { return start + .faint(inactiveReason) }
        let value = StyledText.metric(menu.phrase(of: parameter))
        guard isChosen else { return start + value }

        let previous = neighboringValue(of: parameter, step: -1).map { "\($0) " } ?? ""
        let next = neighboringValue(of: parameter, step: 1).map { " \($0)" } ?? ""
        let choice = StyledText.faint(previous) + .label("‹ ") + value + .label(" ›") + .faint(next)
        let warning: StyledText =
            parameter.restartsRun ? .label(" ") + StyledText("restarts", .warning) : .empty
        return start + choice + warning
    }

    /// Returns the value before (-1) or after (1) the current value; nil if there is none.
    private func neighboringValue(of parameter: Parameter, step: Int) -> String? {
        guard let value = parameter.value(step, after: menu.value(of: parameter)) else {
            return nil
        }
        return parameter == .topology ? parameter.phrase(for: value) : value
    }
}
