import Drawing
import Lessons

/// The areas of a lesson's screen, in which `LessonScreen` draws.
///
/// ```
///      title                            row 0
///      remark                           row 1
/// ┌─────────────────────────────────┐
/// │ banner (with --projector)       │
/// ├────────────────────────┬────────┤
/// │ picture                │ goal   │   the goal only for a puzzle on a large screen
/// └────────────────────────┴────────┘
///      text                             centred, and at most 96 columns wide
///      footer                           the last row
/// ```
struct LessonLayout: Hashable {
    /// The text below the picture. The title and the footer have the same columns.
    let text: Rect
    /// The large letters above the picture; nil unless the lesson is projected.
    let banner: Rect?
    let picture: Rect
    /// The frame of a puzzle's goal beside the picture; nil if the goal is part of the text.
    let goal: Rect?

    private static let goalColumns = 44

    init(_ state: DashboardState, _ shown: ChapterState) {
        let columns = state.columns
        let rows = state.rows

        // The conditions of a puzzle's goal get a pane on a large screen. On a small screen they
        // join the text, which then has the task, a row for each condition, the scores and the
        // moves.
        let conditionCount = shown.puzzle?.goal.count ?? 0
        let hasGoalPane = conditionCount > 0 && columns >= 120 && rows >= 30
        let hasGoalInText = conditionCount > 0 && !hasGoalPane
        let puzzleRows = hasGoalInText ? Chapter.taskRows + conditionCount + 2 : 0
        let textAndFooterRows = max(Chapter.textRows + 1, puzzleRows)
        let rowAfterGap = max(1, rows - textAndFooterRows)

        // An empty row separates the picture from the text, unless the goal needs that row too.
        let textRow = hasGoalInText ? max(1, rowAfterGap - 1) : rowAfterGap
        let textColumns = max(1, min(columns - 4, 96))
        let footerRow = rows - 1
        text = Rect(
            column: (columns - textColumns) / 2, row: textRow, columns: textColumns,
            rows: max(0, footerRow - textRow))

        // The body lies between the two rows at the top and that empty row.
        let body = Rect(row: 2, columns: columns, rows: max(0, rowAfterGap - 3))
        banner =
            LargeText.isOn(in: state)
            ? body.highest(LessonBanner(shown: shown, columns: columns).rows) : nil
        let belowBanner = body.droppingRows(banner?.rows ?? 0)
        picture = hasGoalPane ? belowBanner.leftmost(columns - Self.goalColumns) : belowBanner
        goal = hasGoalPane ? belowBanner.droppingColumns(columns - Self.goalColumns) : nil
    }
}

extension ScreenLayout {
    /// Places the panes of a chapter with one cluster: the map, and beside it the pane that the
    /// chapter's `view` asks for.
    mutating func layOutLesson(_ view: Chapter.View) {
        // A main pane of another view, such as the sequence diagram, brings that view's layout.
        if content.mainPane.view != .map, body.rows >= 4, columns >= 20 {
            return content.mainPane.view.definition.layOut(&self)
        }

        let sidePane: PaneKind? =
            switch view {
            case .values: .values
            case .latency: .latency
            case .membership: .membership
            case .path: .path
            case .map where content.hasUplinkBesideMap: .uplink
            default: nil
            }
        // Curves are no pane, but `LessonPicture` draws them in the same place.
        let (map, side) = LessonLayout.halves(of: body, hasSide: sidePane != nil || view.hasCurves)

        // The map's frame is not drawn, so its upper and lower edges lie outside the map's area.
        let frame = Rect(
            column: map.column + 1, row: map.row - 1, columns: max(0, map.columns - 2),
            rows: map.rows + 2)
        place(.cluster, in: frame)
        if let sidePane, let side { stack([(sidePane, side.rows - 2)], in: side) }
    }
}

extension LessonLayout {
    /// Divides `area` between the map and a pane beside it, if there is one and there is room.
    static func halves(of area: Rect, hasSide: Bool) -> (left: Rect, right: Rect?) {
        guard hasSide, area.columns >= 60, area.rows >= 6 else { return (area, nil) }
        let sideColumns = max(36, area.columns * 42 / 100)
        let left = area.leftmost(area.columns - sideColumns)
        return (left, area.droppingColumns(left.columns))
    }
}
