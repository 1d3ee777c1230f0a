/// A place in a lesson: a chapter, or the puzzle that follows the chapter.
///
/// Such a puzzle is called an *exercise*. Only a `Course` has exercises. In the course `basics`,
/// three steps in a row are:
///
///     chapter 3, `grid`  →  its exercise, `first-link`  →  chapter 4, `ring`
///
/// The exercise `first-link` is really a chapter of the course `puzzles`. Its text and the user's
/// progress are kept there, so a solution counts in both courses. It has no number in `basics`, so
/// adding an exercise leaves the numbers of chapters and the stored progress valid.
package struct LessonStep: Hashable, Sendable {
    package let lesson: Lesson
    /// The index of the chapter in `lesson`; for an exercise, the chapter that it follows.
    package let chapterIndex: Int
    package private(set) var isExercise = false

    /// The names of the exercises, by the `course/chapter` that prepares them.
    static let puzzleNamesByChapter = [
        "basics/grid": "first-link",
        "basics/heap": "two-links",
        "basics/cut": "lose",
        "basics/hub": "challenge-3e",
        "article/limits": "spanning-tree",
        "article/first-try": "any-crash",
        "epidemics/rumour": "last-node",
        "failure-detection/refutation": "outlast",
    ]

    package init(_ lesson: Lesson, index: Int) {
        self.lesson = lesson
        self.chapterIndex = index
    }

    /// The lesson that has the text of this step, and the index of the chapter in it.
    package var source: (lesson: Lesson, index: Int) {
        guard isExercise, let name = exerciseName else { return (lesson, chapterIndex) }

        guard let puzzles = try? Lesson.named("puzzles"), let index = try? puzzles.index(of: name)
        else { preconditionFailure("there is no built-in puzzle '\(name)'") }
        return (puzzles, index)
    }

    /// The exercise after this chapter; nil if it has none, or if this step is that exercise.
    package var exercise: LessonStep? {
        let hasExercise = exerciseName != nil
        guard hasExercise, !isExercise else { return nil }

        var step = self
        step.isExercise = true
        return step
    }

    /// The index of the chapter after this step; nil at the end.
    package var nextIndex: Int? {
        chapterIndex + 1 < lesson.chapters.count ? chapterIndex + 1 : nil
    }

    /// The step after this one; nil at the end.
    package var next: LessonStep? {
        if let exercise { return exercise }
        guard let nextIndex else { return nil }
        return LessonStep(lesson, index: nextIndex)
    }

    /// The step before this one; nil at the start.
    package var previous: LessonStep? {
        if isExercise { return LessonStep(lesson, index: chapterIndex) }
        guard chapterIndex > 0 else { return nil }

        let previousChapter = LessonStep(lesson, index: chapterIndex - 1)
        return previousChapter.exercise ?? previousChapter
    }

    /// Nil if the chapter has no exercise. Only built-in courses have any.
    private var exerciseName: String? {
        let isBuiltIn = lesson.path == nil
        guard isBuiltIn else { return nil }

        let chapter = lesson.chapters[chapterIndex]
        return Self.puzzleNamesByChapter["\(lesson.name)/\(chapter.name)"]
    }
}

extension Lesson {
    /// All chapters, each followed by its exercise if it has one.
    package var steps: [LessonStep] {
        Array(sequence(first: LessonStep(self, index: 0), next: \.next))
    }
}
