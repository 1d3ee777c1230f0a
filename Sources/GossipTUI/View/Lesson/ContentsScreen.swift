import Drawing
import Lessons
import Text

/// The courses with the user's progress, beside the chapters of the selected course.
///
/// ```
///  Courses                           ✓ answered correctly or solved   · seen
///
///  Gossip in eleven chapters  2/11   ✓  1  A hub: one node tells all the others
///  The article                 0/7   ·  2  Flooding: everyone tells everyone
/// ```
struct ContentsScreen {
    let catalog: LessonCatalog
    let display: Display
    let selection: ContentsSelection

    private static let summaryRows = 4

    /// The area between the heading and the footer.
    private var area: Rect {
        let width = max(1, min(display.columns - 4, 96))
        return Rect(
            column: (display.columns - width) / 2, row: 2, columns: width,
            rows: max(0, display.rows - 4))
    }

    /// The columns of the courses and of the chapters.
    private var lists: (courses: Rect, chapters: Rect) {
        let (list, width) = (
            area.highest(max(area.rows / 2, area.rows - Self.summaryRows)),
            min(32, area.columns / 2)
        )
        return (list.leftmost(width), list.droppingColumns(width + 2))
    }

    /// Returns the index of the first of `count` entries that is shown with the selected one.
    private func firstShown(_ selected: Int?, of count: Int) -> Int {
        let rows = lists.courses.rows
        return max(0, min((selected ?? 0) - rows / 2, count - rows))
    }

    func draw(on canvas: inout Canvas) {
        let (lessons, lists) = (catalog.lessons, lists)
        let shown = lessons[selection.lesson]
        canvas.write(
            StyledText("Courses", .title), column: area.column, row: 0, width: area.columns)
        let legend = StyledText("✓", .pass) + .label(" answered correctly or solved   · seen")
        canvas.write(legend, column: lists.chapters.column, row: 0, width: lists.chapters.columns)
        let courses = lessons.enumerated().map { index, lesson in
            let doneCount = lesson.chapters.count { catalog.isDone($0, of: lesson) }
            let count = "\(doneCount)/\(lesson.chapters.count)".rightAligned(to: 6)
            let width = max(0, lists.courses.columns - count.columns)
            let style: Style =
                index != selection.lesson ? .plain : selection.step == nil ? .selected : .title
            return StyledText(lesson.title.shortened(to: width), style).padded(to: width)
                + .label(count)
        }
        let chapters = shown.steps.enumerated().map {
            line(of: $1, isSelected: $0 == selection.step)
        }
        canvas.write(
            Array(courses[firstShown(selection.lesson, of: courses.count)...]), in: lists.courses)
        canvas.write(
            Array(chapters[firstShown(selection.step, of: chapters.count)...]),
            in: lists.chapters)
        let below = min(max(courses.count, chapters.count, 11), lists.courses.rows) + 1
        canvas.write(shown.summary, wrappedIn: area.droppingRows(below), style: .label)
    }

    private func line(of step: LessonStep, isSelected: Bool) -> StyledText {
        let (lesson, index) = step.source
        let chapter = lesson.chapters[index]
        let record = catalog.progress[chapter, of: lesson]
        let isRight = chapter.puzzle == nil ? record.isCorrect : record.isDone
        let mark: StyledText = isRight ? StyledText("✓", .pass) : .label(record.isDone ? "·" : " ")
        let place = step.isExercise ? "    puzzle:" : "\(index + 1)".rightAligned(to: 3)
        return mark + .label("\(place) ")
            + StyledText(chapter.title, isSelected ? .selected : .plain)
    }

    /// Returns the course or the chapter at `point`; nil if there is none.
    func selection(at point: Point) -> ContentsSelection? {
        let (lessons, row) = (catalog.lessons, point.row - area.row)
        if lists.courses.contains(point) {
            let index = firstShown(selection.lesson, of: lessons.count) + row
            return index < lessons.count ? ContentsSelection(lesson: index) : nil
        }
        let count = lessons[selection.lesson].steps.count
        let index = firstShown(selection.step, of: count) + row
        guard lists.chapters.contains(point), index < count else { return nil }
        return ContentsSelection(lesson: selection.lesson, step: index)
    }
}
