import Engine
import Files
import Lessons

/// Reloading a lesson whose author has saved its file.
///
/// The model calls `reloadLesson()` in each turn. The `name` of a lesson from a file is its path,
/// and its `version` identifies the save that was read. A built-in lesson has no version.
extension DashboardModel {
    /// True if the lesson on the screen comes from a file, which may be saved again.
    var watchesLessonFile: Bool { state.run.mode.chapter?.lesson.version != nil }

    /// Reads the lesson again if its file has changed. While it has a mistake, the last good
    /// version stays on the screen.
    mutating func reloadLesson() {
        // Do not interrupt the user in a menu or on the command line.
        guard watchesLessonFile, !state.input.popup.isOpen, let shown = state.run.mode.chapter
        else { return }
        guard needsReloading(shown.lesson) else { return }

        let path = shown.lesson.name
        // Note the version before reading, so that a save during the reading is not rejected too.
        let version = FileVersions([path])
        do {
            try reopen(shown, from: path)
        } catch is Interruption.Abandoned {
            // The next call tries again, unless the user has left.
        } catch {
            rejectedLessonVersion = version
            var lesson = LessonMode(chapterState: shown)
            lesson.chapterState.mistake = Self.errorText(for: error, in: shown.lesson.name)
            state.run.mode = .lesson(lesson)
        }
    }

    /// Returns true if the file of `lesson` has a new save that is worth reading, and can be read.
    private func needsReloading(_ lesson: Lesson) -> Bool {
        let path = lesson.name
        let hasChanged = FileVersion(path: path) != lesson.version
        guard hasChanged else { return false }

        // If this very save has already turned out to have a mistake, wait for the next save.
        if let rejectedLessonVersion, !rejectedLessonVersion.areOutdated { return false }
        return FileVersions.canReload(path)
    }

    /// Reads the lesson at `path`, and opens its chapter with the name of the `shown` chapter. If
    /// there is none, it opens the chapter at the same position, or else the last chapter.
    private mutating func reopen(_ shown: ChapterState, from path: String) throws {
        let lesson = try runInterruptibly(for: shown.lesson) { try Lesson(path: path, within: $0) }
        let index =
            lesson.chapters.firstIndex { $0.name == shown.chapter.name }
            ?? min(shown.index, lesson.chapters.count - 1)

        var next = ChapterState(LessonStep(lesson, index: index))
        // The author may be editing the question, and should not land on the introduction again.
        next.hasReadIntroduction = shown.hasReadIntroduction
        try computeResults(of: &next, from: nil)
        presentChapter(next)
        announce(Notice("reloaded \(lesson.name)"))
    }
}
