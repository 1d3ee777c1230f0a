import Lessons

/// The lessons that the user can open, and the user's progress in each. They are the built-in
/// lessons, called *courses*, and any lesson files. `ContentsScreen` lists them.
struct LessonCatalog: Hashable {
    var progress = LearnerProgress()
    /// The lessons from files that were opened in this session.
    private var files: [Lesson] = []
    /// The step that was open last; nil before the first.
    private var lastOpenedStep: LessonStep?

    var lessons: [Lesson] { files + Course.all.map(\.lesson) }

    /// The step at which the user resumes the lessons. Before any step was opened in this session,
    /// that is the chapter of the first course at which the user left off.
    var stepToResume: LessonStep { lastOpenedStep ?? step(in: Lesson.defaultCourse, chapter: nil) }

    /// Returns the step for the chapter at `index`. If `index` is nil, that is the chapter at which
    /// the user left off, according to `progress`.
    func step(in lesson: Lesson, chapter index: Int?) -> LessonStep {
        LessonStep(lesson, index: index ?? progress.chapterIndexToResume(in: lesson))
    }

    /// Remembers `step` as the `stepToResume`. A lesson from a file moves to the top of the list.
    mutating func noteOpening(of step: LessonStep) {
        let lesson = step.lesson
        lastOpenedStep = step

        let isFromFile = lesson.path != nil
        if isFromFile { files = [lesson] + files.filter { $0.id != lesson.id } }
    }

    func isDone(_ chapter: Chapter, of lesson: Lesson) -> Bool {
        progress[chapter, of: lesson].isDone
    }
}

/// The selection on the `ContentsScreen`, where the user first chooses a lesson and then a step.
struct ContentsSelection: Hashable {
    /// The index in `LessonCatalog.lessons`.
    var lesson: Int
    /// The index in the lesson's `steps`; nil while the user is still choosing the lesson.
    var step: Int?
}
