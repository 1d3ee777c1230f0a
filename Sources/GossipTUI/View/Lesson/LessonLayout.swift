import Drawing
import Lessons

/// The areas of a `LessonScreen`.
///
/// ```
///      title                           row 0
///      remark                          row 1
/// ┌─────────────────────────────────┐
/// │ banner (with --projector)       │
/// ├────────────────────────┬────────┤
/// │ picture                │ goal   │   the goal only for a puzzle on a large screen
/// └────────────────────────┴────────┘
///                                      the gap: an empty row
///      text                            centred
///      footer                          the last row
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
    /// The smallest screen on which a puzzle's goal has a pane of its own.
    private static let minScreenWithGoalPane = (columns: 120, rows: 30)
    private static let maxTextColumns = 96
    /// The least number of blank columns at each side of the text.
    private static let textMargin = 2
    private static let topRows = 2
    private static let gapAndTextRows = 1 + Chapter.textRows

    init(_ state: DashboardState, _ chapterState: ChapterState) {
        let columns = state.columns
        let rows = state.rows

        let conditionCount = chapterState.puzzle?.goal.count ?? 0
        let hasGoal = conditionCount > 0
        let isLargeScreen =
            columns >= Self.minScreenWithGoalPane.columns && rows >= Self.minScreenWithGoalPane.rows
        let hasGoalPane = hasGoal && isLargeScreen
        let hasGoalInText = hasGoal && !isLargeScreen

        // From the bottom up: the footer, the text, and the gap. `bodyEndRow` is the first row
        // below the picture.
        let footerRow = rows - 1
        let gapRows = hasGoalInText ? 0 : 1
        let rowsBelowBody =
            hasGoalInText ? Self.rowsForText(withConditions: conditionCount) : Self.gapAndTextRows
        let bodyEndRow = max(0, footerRow - rowsBelowBody)
        // Even on a very low screen, the text leaves row 0 to the title.
        let textRow = max(1, bodyEndRow + gapRows)
        let textColumns = max(1, min(columns - 2 * Self.textMargin, Self.maxTextColumns))
        text = Rect(
            column: (columns - textColumns) / 2, row: textRow, columns: textColumns,
            rows: max(0, footerRow - textRow))

        let body = Rect(
            row: Self.topRows, columns: columns, rows: max(0, bodyEndRow - Self.topRows))
        banner =
            LargeText.isOn(in: state)
            ? body.topRows(LessonBanner(chapterState: chapterState, columns: columns).rows) : nil
        let belowBanner = body.droppingRows(banner?.rows ?? 0)
        picture = hasGoalPane ? belowBanner.leftColumns(columns - Self.goalColumns) : belowBanner
        goal = hasGoalPane ? belowBanner.droppingColumns(columns - Self.goalColumns) : nil
    }

    /// Returns the height of a text that includes a puzzle's goal. It takes the row of the gap too,
    /// and more rows if the task, the conditions, the score and the moves need them.
    private static func rowsForText(withConditions conditionCount: Int) -> Int {
        let scoreAndMovesRows = 2
        return max(gapAndTextRows, Chapter.taskRows + conditionCount + scoreAndMovesRows)
    }
}

extension ScreenLayout {
    /// Places the panes of a chapter with one cluster: the map, and beside it the pane that the
    /// chapter asks for with `chapterView`.
    mutating func layOutLesson(_ chapterView: Chapter.View) {
        // If the user sees another view of the dashboard, such as the sequence diagram, that view
        // places its own panes, provided that their frames fit.
        let dashboardView = content.mainPane.view
        let hasRoomForFrames = body.rows >= 4 && columns >= 20
        if dashboardView != .map, hasRoomForFrames {
            dashboardView.definition.layOut(&self)
            return
        }

        let sidePane: PaneKind? =
            switch chapterView {
            case .values: .values
            case .latency: .latency
            case .membership: .membership
            case .path: .path
            case .map where content.hasUplinkBesideMap: .uplink
            default: nil
            }
        // A chapter's chart of curves is not a pane. It needs the same room beside the map, where
        // `LessonPicture` draws it.
        let (map, side) = LessonLayout.divide(
            body, hasSidePane: sidePane != nil || chapterView.hasCurves)

        // A lesson does not draw the map's frame. The frame therefore reaches one row above and
        // below the map's area, so that its unseen edges take no rows from the picture. At the
        // sides, it leaves a margin of one column.
        let frame = Rect(
            column: map.column + 1, row: map.row - 1, columns: max(0, map.columns - 2),
            rows: map.rows + 2)
        place(.cluster, inHiddenFrame: frame)

        if let sidePane, let side {
            let rowsInsideFrame = side.rows - 2
            stack([(sidePane, rowsInsideFrame)], in: side)
        }
    }
}

extension LessonLayout {
    /// The smallest area that is divided between the map and a side pane.
    private static let minDividedArea = (columns: 60, rows: 6)
    private static let sidePercent = 42
    private static let minSideColumns = 36

    static func divide(_ area: Rect, hasSidePane: Bool) -> (map: Rect, sidePane: Rect?) {
        let hasRoom = area.columns >= minDividedArea.columns && area.rows >= minDividedArea.rows
        guard hasSidePane, hasRoom else { return (area, nil) }
        let sideColumns = max(minSideColumns, area.columns * sidePercent / 100)
        let map = area.leftColumns(area.columns - sideColumns)
        return (map, area.droppingColumns(map.columns))
    }
}
