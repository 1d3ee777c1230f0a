import Drawing
import Text

/// The menu of parameters and their values, one per line. The selected line also shows the previous
/// and next values, and warns if a change restarts the run.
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

    /// The width of the first column, which names the groups, such as `network`.
    private static let groupColumns = 11
    private static let minColumns = 8
    private static let minRows = 3
    private static let minColumnsForGroups = 52
    /// The width of the names, and the narrowest box that has it.
    private static let usualNameColumns = 21
    private static let minColumnsForUsualNames = 30
    /// In a narrower box: the least width of the names, and the columns that they leave free.
    private static let minNameColumns = 6
    private static let borderAndValueColumns = 14

    /// Creates the menu at the lower edge of `area`, as tall as its content if that fits.
    init(_ menu: ParameterMenu, in area: Rect) {
        self.menu = menu
        self.area = area.bottomRows(menu.rows.count + 2)
    }

    func draw(on canvas: inout Canvas) {
        guard area.columns >= Self.minColumns, area.rows >= Self.minRows else { return }
        canvas.drawFrame(area, title: "menu ── ↑ ↓ choose  ← → change  Enter: type")
        let visible = visibleParameters

        let arrowColumn = area.endColumn - 3
        if visible.first != menu.rows.first {
            canvas[arrowColumn, area.row] = Cell(glyph: "↑", style: .key)
        }
        if visible.last != menu.rows.last {
            canvas[arrowColumn, area.endRow - 1] = Cell(glyph: "↓", style: .key)
        }

        var lines: [StyledText] = []
        var groupAbove = ""
        for parameter in visible {
            let startsGroup = parameter.group != groupAbove
            lines.append(line(for: parameter, groupLabel: startsGroup ? parameter.group : ""))
            groupAbove = parameter.group
        }
        canvas.write(lines, in: PaneFrame.contentArea(of: area))
    }

    func parameter(at point: Point) -> Parameter? {
        guard area.insideBorder.contains(point) else { return nil }
        return visibleParameters.dropFirst(point.row - area.insideBorder.row).first
    }

    /// The parameters that fit, centred on the selected parameter.
    private var visibleParameters: ArraySlice<Parameter> {
        let all = menu.rows
        let count = min(max(0, area.rows - 2), all.count)
        let selectedIndex = all.firstIndex(of: menu.selected) ?? 0
        let first = min(max(0, selectedIndex - count / 2), all.count - count)
        return all[first..<first + count]
    }

    /// The columns for a parameter's name and a space. A narrow box shortens the names, so that the
    /// values keep some room.
    private var nameColumns: Int {
        guard area.columns < Self.minColumnsForUsualNames else { return Self.usualNameColumns }
        return max(Self.minNameColumns, area.columns - Self.borderAndValueColumns)
    }

    private func line(for parameter: Parameter, groupLabel: String) -> StyledText {
        let isSelected = parameter == menu.selected
        let inactiveReason = menu.inactiveReason(of: parameter)

        let hasGroups = PaneFrame.contentArea(of: area).columns >= Self.minColumnsForGroups
        let group = hasGroups ? StyledText.faint(groupLabel.padded(to: Self.groupColumns)) : .empty
        let usualStyle: Style = inactiveReason == nil ? .label : .faint
        let name = StyledText(
            parameter.label.shortened(to: nameColumns - 1), isSelected ? .selected : usualStyle)
        let start = group + name.padded(to: nameColumns)

        if let inactiveReason { return start + .faint(inactiveReason) }
        let value = StyledText.metric(menu.phrase(of: parameter))
        return start + (isSelected ? withNeighbors(value, of: parameter) : value)
    }

    /// Returns the value of the selected parameter with its neighbours: `16 ‹ 25 › 36 restarts`.
    private func withNeighbors(_ value: StyledText, of parameter: Parameter) -> StyledText {
        let previous = neighboringValue(of: parameter, step: -1).map { "\($0) " } ?? ""
        let next = neighboringValue(of: parameter, step: 1).map { " \($0)" } ?? ""
        let choice = StyledText.faint(previous) + .label("‹ ") + value + .label(" ›") + .faint(next)
        let warning: StyledText =
            parameter.restartsRun ? .label(" ") + StyledText("restarts", .warning) : .empty
        return choice + warning
    }

    /// Returns the value before (-1) or after (1) the current value; nil if there is none.
    private func neighboringValue(of parameter: Parameter, step: Int) -> String? {
        guard let value = parameter.value(step, after: menu.value(of: parameter)) else {
            return nil
        }
        // A neighbouring topology is described like the current one. Other values appear as typed.
        return parameter == .topology ? parameter.phrase(for: value) : value
    }
}
