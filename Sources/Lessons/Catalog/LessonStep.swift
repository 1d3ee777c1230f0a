/// A place in a lesson: a chapter, or the puzzle that a course sets after the chapter.
///
/// Such a puzzle is a chapter of the course `puzzles`, which has its text and its progress, so a
/// solution counts in both courses. It has no number in the course that sets it. Adding a puzzle
/// therefore leaves the numbers of chapters and the stored progress valid.
package struct LessonStep: Hashable, Sendable {
    package let lesson: Lesson
    /// The index of the chapter.
    package let chapterIndex: Int
    /// True for the puzzle after that chapter.
    package private(set) var isExercise = false

    /// The names of the puzzles, by the course and the chapter that prepare them.
    static let puzzleNamesByChapter = [
        "basics/grid": "first-link", "basics/heap": "two-links", "basics/cut": "lose",
        "basics/hub": "challenge-3e", "article/limits": "spanning-tree",
        "article/first-try": "any-crash", "epidemics/rumour": "last-node",
        "failure-detection/refutation": "outlast",
    ]

    package init(_ lesson: Lesson, index: Int) {
        (self.lesson, self.chapterIndex) = (lesson, index)
    }

    /// The lesson that has the text of this step, and the index of the chapter in it.
    package var source: (lesson: Lesson, index: Int) {
        guard isExercise, let name = exerciseName else { return (lesson, chapterIndex) }
        guard let puzzles = try? Lesson.named("puzzles"), let place = try? puzzles.index(of: name)
        else { preconditionFailure("there is no built-in puzzle '\(name)'") }
        return (puzzles, place)
    }

    /// The puzzle after this chapter; nil if it has none, or if this step is that puzzle.
    package var exercise: LessonStep? {
        guard !isExercise, exerciseName != nil else { return nil }
        var step = self
        step.isExercise = true
        return step
    }

    /// The index of the chapter after this step; nil at the end.
    package var nextIndex: Int? {
        chapterIndex + 1 < lesson.chapters.count ? chapterIndex + 1 : nil
    }

    /// The step after this one; nil at the end.
    package var next: LessonStep? { exercise ?? nextIndex.map { LessonStep(lesson, index: $0) } }

    /// The step before this one; nil at the start.
    package var previous: LessonStep? {
        if isExercise { return LessonStep(lesson, index: chapterIndex) }
        guard chapterIndex > 0 else { return nil }

        let chapter = LessonStep(lesson, index: chapterIndex - 1)
        return chapter.exercise ?? chapter
    }

    private var exerciseName: String? {
        lesson.path == nil
            ? Self.puzzleNamesByChapter["\(lesson.name)/\(lesson.chapters[chapterIndex].name)"]
            : nil
    }
}

extension Lesson {
    /// All chapters, each followed by its puzzle if it has one.
    package var steps: [LessonStep] {
        Array(sequence(first: LessonStep(self, index: 0), next: \.next))
    }
}
