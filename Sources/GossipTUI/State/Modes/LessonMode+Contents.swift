import Engine
import Lessons

/// The keys of the *contents*, the list of lessons, which the screen calls courses.
///
/// The cursor, a `ContentsSelection`, is on one of two levels. While its `step` is nil, up and down
/// choose a lesson. Otherwise they choose a *step* of that lesson: a chapter or its puzzle. Right
/// and left change the level. The keys h, j, k and l work as arrows too.
extension LessonMode {
    /// Returns the action of `key` while the cursor of the list is at `selection`.
    func contentsAction(
        for key: Key, at selection: ContentsSelection, in state: DashboardState
    ) -> Action? {
        let lessons = state.preferences.catalog.lessons
        let lesson = lessons[selection.lesson]
        var next = selection
        switch key {
        case .escape, "c": return .lesson(.showContents(nil))
        case .enter, " ": return openingAction(selection, in: state)
        case .left, "h": next.step = nil  // Back to the lessons.
        case .right, "l", .control("i"):
            // Enter the lesson's steps at the chapter where the user left off. Ctrl-I is Tab.
            let index = state.preferences.catalog.progress.chapterIndexToResume(in: lesson)
            next.step = selection.step ?? lesson.steps.firstIndex { $0.chapterIndex == index }
        case .up, "k", .down, "j":
            let offset = (key == .up || key == "k") ? -1 : 1
            if let step = selection.step {
                next.step = min(max(0, step + offset), lesson.steps.count - 1)
            } else {
                next.lesson = min(max(0, selection.lesson + offset), lessons.count - 1)
            }
        default: return nil
        }
        return .lesson(.showContents(next))
    }

    /// Returns the action that opens the selected step, or else resumes the selected lesson.
    func openingAction(_ selection: ContentsSelection, in state: DashboardState) -> Action {
        let lesson = state.preferences.catalog.lessons[selection.lesson]
        guard let step = selection.step else { return .lesson(.openLesson(lesson, chapter: nil)) }
        return .lesson(.openStep(lesson.steps[step]))
    }
}
