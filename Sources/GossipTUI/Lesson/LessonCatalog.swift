import Lessons

/// The lessons that the user can open, and their progress in each.
struct LessonCatalog: Hashable {
    var progress = LearnerProgress()
    /// The lessons from files that were opened in this session.
    private var files: [Lesson] = []
    /// The lesson and the index of the chapter that were open last; nil before the first.
    private var latestLesson: Lesson?
    private var latestIndex = 0

    /// The files, followed by the courses.
    var lessons: [Lesson] { files + Course.all.map(\.lesson) }

    /// The chapter with which the lesson key opens.
    var resumption: (lesson: Lesson, index: Int) {
        latestLesson.map { ($0, latestIndex) } ?? (.first, progress.resumption(of: .first))
    }

    mutating func noteOpening(of lesson: Lesson, at index: Int) {
        (latestLesson, latestIndex) = (lesson, index)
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
    /// The index of the chapter; nil while the arrows choose a lesson.
    var chapter: Int?
}
