import Lessons

/// The lessons that the user can open, and the user's progress in each. They are the built-in
/// courses and any lesson files. `ContentsScreen` lists them.
struct LessonCatalog: Hashable {
    var progress = LearnerProgress()
    /// The lessons from files that were opened in this session.
    private var files: [Lesson] = []
    /// The step that was open last; nil before the first.
    private var latest: LessonStep?

    /// The files, followed by the courses.
    var lessons: [Lesson] { files + Course.all.map(\.lesson) }

    /// The step that the lesson key opens: the latest step, or else the chapter of the first course
    /// at which the user left off.
    var resumption: LessonStep { latest ?? step(in: .first, chapter: nil) }

    /// Returns the chapter with this index, or for nil the chapter at which the user left off.
    func step(in lesson: Lesson, chapter index: Int?) -> LessonStep {
        LessonStep(lesson, index: index ?? progress.resumption(of: lesson))
    }

    /// Remembers `step` as the latest step. A lesson from a file moves to the top of the list.
    mutating func noteOpening(of step: LessonStep) {
        let lesson = step.lesson
        latest = step
        if lesson.path != nil { files = [lesson] + files.filter { $0.id != lesson.id } }
    }

    func isDone(_ chapter: Chapter, of lesson: Lesson) -> Bool {
        progress[chapter, of: lesson].isDone
    }
}

/// The selection in the list of courses.
struct ContentsSelection: Hashable {
    /// The index in `LessonCatalog.lessons`.
    var lesson: Int
    /// The index in the lesson's `steps`; nil while the arrows choose a lesson.
    var step: Int?
}
