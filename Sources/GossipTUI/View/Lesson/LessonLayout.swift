import Drawing
import Lessons

/// The parts of a lesson's screen.
struct LessonLayout: Hashable {
    /// The text below the picture. The title and the footer have the same columns.
    let text: Rect
    /// The large letters above the picture; nil unless the lesson is projected.
    let banner: Rect?
    let picture: Rect
    /// The frame of a puzzle's goal beside the picture; nil if the goal is part of the text.
    let goal: Rect?

    init(_ state: DashboardState, _ shown: ChapterState) {
        let columns = state.columns
        let rows = state.rows
        let conditionCount = shown.puzzle?.goal.count ?? 0
        let hasGoalPane = conditionCount > 0 && columns >= 120 && rows >= 30
        let hasBoard = conditionCount > 0 && !hasGoalPane
        let width = max(1, min(columns - 4, 96))
        // The board has the task, a row for each condition, the scores and the moves. It also takes
        // the empty row below the picture.
        let height = max(Chapter.textRows + 1, hasBoard ? Chapter.taskRows + conditionCount + 2 : 0)
        let top = max(1, rows - height)
        let start = hasBoard ? max(1, top - 1) : top
        text = Rect(
            column: (columns - width) / 2, row: start, columns: width,
            rows: max(0, rows - 1 - start))

        let body = Rect(row: 2, columns: columns, rows: max(0, top - 3))
        banner =
            LargeText.isOn(in: state)
            ? body.highest(LessonBanner(shown: shown, columns: columns).rows) : nil
        let area = body.droppingRows(banner?.rows ?? 0)
        picture = hasGoalPane ? area.leftmost(columns - Self.goalColumns) : area
        goal = hasGoalPane ? area.droppingColumns(columns - Self.goalColumns) : nil
    }

    private static let goalColumns = 44
}

/// The panes of a chapter with one cluster.
extension ScreenLayout {
    mutating func layOutLesson(_ view: Chapter.View) {
        let side: PaneKind? =
            switch view {
            case .values: .values
            case .latency: .latency
            case .membership: .membership
            case .path: .path
            case .map where content.hasUplinkBesideMap: .uplink
            default: nil
            }
        if content.mainPane.view != .map, body.rows >= 4, columns >= 20 {
            return content.mainPane.view.definition.layOut(&self)
        }
        let map = LessonLayout.halves(of: body, hasSide: side != nil || view.hasCurves)
        // The map has no frame, so its slot lies around it.
        let frame = Rect(
            column: map.left.column + 1, row: map.left.row - 1,
            columns: max(0, map.left.columns - 2),
            rows: map.left.rows + 2)
        place(.cluster, in: frame)
        if let side, let right = map.right { stack([(side, right.rows - 2)], in: right) }
    }
}

extension LessonLayout {
    /// Divides `area` between the map and a pane beside it, if there is one and there is room.
    static func halves(of area: Rect, hasSide: Bool) -> (left: Rect, right: Rect?) {
        guard hasSide, area.columns >= 60, area.rows >= 6 else { return (area, nil) }
        let width = max(36, area.columns * 42 / 100)
        let left = area.leftmost(area.columns - width)
        return (left, area.droppingColumns(left.columns))
    }
}
