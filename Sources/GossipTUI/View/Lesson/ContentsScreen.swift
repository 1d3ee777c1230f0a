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
    /// The selected course and, if the user has moved to the list at the right, the selected step.
    let selection: ContentsSelection

    /// The rows that the lists leave to the summary of the selected course.
    private static let summaryRows = 4
    /// The fewest rows reserved for the lists, if the screen allows. The summary below them then
    /// stays in place while the user moves among short courses.
    private static let minListRows = 11
    private static let maxColumns = 96
    private static let maxCourseColumns = 32
    /// The blank columns at each side of the screen, and between the two lists.
    private static let gapColumns = 2
    /// The rows of the heading and the empty row below it. The footer takes as many.
    private static let headingRows = 2

    /// The centred area between the heading and the footer.
    private var area: Rect {
        let width = max(1, min(display.columns - 2 * Self.gapColumns, Self.maxColumns))
        return Rect(
            column: (display.columns - width) / 2, row: Self.headingRows, columns: width,
            rows: max(0, display.rows - 2 * Self.headingRows))
    }

    /// The areas of the two lists. They keep at least half the rows, even if the summary is cut
    /// off.
    private var lists: (courses: Rect, steps: Rect) {
        let both = area.topRows(max(area.rows / 2, area.rows - Self.summaryRows))
        let courseColumns = min(Self.maxCourseColumns, area.columns / 2)
        return (
            both.leftColumns(courseColumns), both.droppingColumns(courseColumns + Self.gapColumns)
        )
    }

    /// Returns the index of the first visible entry in a list of `count` entries. A list that does
    /// not fit scrolls to keep the `selected` entry near its middle.
    private func firstVisibleIndex(selected: Int?, of count: Int) -> Int {
        let rows = lists.courses.rows  // Both lists are equally high.
        return max(0, min((selected ?? 0) - rows / 2, count - rows))
    }

    func draw(on canvas: inout Canvas) {
        let lists = lists
        let selectedCourse = catalog.lessons[selection.lesson]

        canvas.write(
            StyledText("Courses", .title), column: area.column, row: 0, width: area.columns)
        let legend = StyledText("✓", .pass) + .label(" answered correctly or solved   · seen")
        canvas.write(legend, column: lists.steps.column, row: 0, width: lists.steps.columns)

        let courses = catalog.lessons.enumerated().map { index, lesson in
            line(of: lesson, isSelected: index == selection.lesson, columns: lists.courses.columns)
        }
        let firstCourse = firstVisibleIndex(selected: selection.lesson, of: courses.count)
        canvas.write(Array(courses[firstCourse...]), in: lists.courses)

        let steps = selectedCourse.steps.enumerated().map { index, step in
            line(of: step, isSelected: index == selection.step)
        }
        let firstStep = firstVisibleIndex(selected: selection.step, of: steps.count)
        canvas.write(Array(steps[firstStep...]), in: lists.steps)

        let listRows = min(max(courses.count, steps.count, Self.minListRows), lists.courses.rows)
        canvas.write(
            selectedCourse.summary, wrappedIn: area.droppingRows(listRows + 1), style: .label)
    }

    private func line(of lesson: Lesson, isSelected: Bool, columns: Int) -> StyledText {
        let doneCount = lesson.chapters.count { catalog.isDone($0, of: lesson) }
        let progress = "\(doneCount)/\(lesson.chapters.count)".rightAligned(to: 6)
        let titleColumns = max(0, columns - progress.displayWidth)

        // If a step is selected, that step has the highlight instead of its course.
        let isStepSelected = selection.step != nil
        let selectedStyle: Style = isStepSelected ? .title : .selected
        let title = StyledText(
            lesson.title.shortened(to: titleColumns), isSelected ? selectedStyle : .plain)
        return title.padded(to: titleColumns) + .label(progress)
    }

    private func line(of step: LessonStep, isSelected: Bool) -> StyledText {
        // A puzzle after a chapter is borrowed from the course `puzzles`, and has no number here.
        let (lesson, index) = step.source
        let chapter = lesson.chapters[index]
        let isBorrowedPuzzle = step.isExercise
        let number = isBorrowedPuzzle ? "    puzzle:" : "\(index + 1)".rightAligned(to: 3)
        return mark(for: chapter, of: lesson) + .label("\(number) ")
            + StyledText(chapter.title, isSelected ? .selected : .plain)
    }

    private func mark(for chapter: Chapter, of lesson: Lesson) -> StyledText {
        let record = catalog.progress[chapter, of: lesson]
        let isPassed = chapter.puzzle != nil ? record.isDone : record.isCorrect
        if isPassed { return StyledText("✓", .pass) }
        return .label(record.isDone ? "·" : " ")
    }

    /// Returns the course or the step at `point`; nil if there is none.
    func selection(at point: Point) -> ContentsSelection? {
        let lessons = catalog.lessons
        let row = point.row - area.row
        if lists.courses.contains(point) {
            let index = firstVisibleIndex(selected: selection.lesson, of: lessons.count) + row
            return index < lessons.count ? ContentsSelection(lesson: index) : nil
        }

        let count = lessons[selection.lesson].steps.count
        let index = firstVisibleIndex(selected: selection.step, of: count) + row
        guard lists.steps.contains(point), index < count else { return nil }
        return ContentsSelection(lesson: selection.lesson, step: index)
    }
}
