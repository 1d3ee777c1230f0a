import Files
import Lessons

/// Keeps what the user achieves in lessons: in a file, which several dashboards may share, and for
/// the exit message.
struct ProgressStore: Sendable {
    private struct Solution: Sendable {
        let lessonID: String
        let puzzleName: String
        let command: String
    }

    /// The path of the file; nil if the progress is not saved.
    private var path: String?
    private var hasReportedError = false
    /// The best solution of each puzzle that was played since the program began, newest last.
    private var solutions: [Solution] = []

    /// Returns the progress in the file at `path`, and saves to that file from now on.
    mutating func open(_ path: String) -> LearnerProgress {
        self.path = path
        return LearnerProgress(path: path)
    }

    mutating func stopSaving() { path = nil }

    /// Changes a chapter's record in `progress` and in the file. `progress` also gets what other
    /// dashboards have saved there. Returns a notice the first time that saving fails.
    mutating func update(
        _ progress: inout LearnerProgress, for shown: ChapterState,
        _ change: (inout LearnerProgress.Record) -> Void
    ) -> Notice? {
        var notice: Notice?
        if let path {
            do {
                let folderEnd = path.lastIndex(of: "/") ?? path.startIndex
                try Folder.create(String(path[..<folderEnd]))
                progress = try LearnerProgress.update(
                    shown.chapter, of: shown.lesson, at: path, change)
                return nil
            } catch {
                if !hasReportedError {
                    notice = Notice("your progress cannot be saved in \(path): \(error)")
                }
                hasReportedError = true
            }
        }

        // Without a file that can be written, the progress lasts only until the program ends.
        progress.update(shown.chapter, of: shown.lesson, change)
        return notice
    }

    /// The shell commands that open the puzzles with their best solutions.
    var solutionCommands: [String] { solutions.map(\.command) }

    /// Keeps the shell `command` for a solution, in place of an earlier one of the same puzzle.
    mutating func noteSolution(of shown: ChapterState, openedBy command: String) {
        let solution = Solution(
            lessonID: shown.lesson.id, puzzleName: shown.chapter.name, command: command)
        solutions.removeAll {
            $0.lessonID == solution.lessonID && $0.puzzleName == solution.puzzleName
        }
        solutions.append(solution)
    }
}
