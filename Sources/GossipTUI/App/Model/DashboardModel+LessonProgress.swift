import Engine
import Files
import Lessons

/// Remembering the user's progress in lessons.
///
/// Each chapter has a *record*, which says, for example, whether the user has finished it. The
/// records are saved in the file at `progressPath`, which several dashboards may share.
extension DashboardModel {
    /// Reads the user's progress from the file at `path`, and saves it there from now on.
    mutating func useProgressFile(at path: String) {
        progressPath = path
        state.preferences.catalog.progress = LearnerProgress(path: path)
    }

    /// Makes a chapter the most recent one in the user's progress. Saving its record unchanged does
    /// that, and also reads the progress that other dashboards have saved to the same file.
    mutating func markAsMostRecent(_ shown: ChapterState) {
        updateRecord(of: shown) { _ in }
    }

    /// Marks the chapter as done once its answer is on the screen, and notes a correct choice.
    mutating func markChapterDoneIfAnswered() {
        guard let shown = state.run.mode.chapter,
            shown.stage(at: state.run.cluster.now) == .answered
        else { return }

        // A puzzle is done only once it is solved, which `handleInPuzzle` records.
        let hasRunToEnd = shown.result != nil
        let isPuzzle = shown.attempts != nil
        guard hasRunToEnd, !isPuzzle else { return }

        let record = state.preferences.catalog.progress[shown.chapter, of: shown.lesson]
        let isCorrect = shown.isAnsweredCorrectly
        let isNewProgress = !record.isDone || (isCorrect && !record.isCorrect)
        guard isNewProgress else { return }

        updateRecord(of: shown) { saved in
            saved.isDone = true
            saved.isCorrect = saved.isCorrect || isCorrect
        }
    }

    /// Changes the user's progress in a chapter, and saves it.
    mutating func updateRecord(
        of shown: ChapterState, _ change: (inout LearnerProgress.Record) -> Void
    ) {
        if let path = progressPath {
            do {
                let folderEnd = path.lastIndex(of: "/") ?? path.startIndex
                try Folder.create(String(path[..<folderEnd]))
                state.preferences.catalog.progress = try LearnerProgress.update(
                    shown.chapter, of: shown.lesson, at: path, change)
                return
            } catch {
                if !hasReportedProgressError {
                    announce(Notice("your progress cannot be saved in \(path): \(error)"))
                }
                hasReportedProgressError = true
            }
        }

        // Without a file that can be written, the progress lasts only for this session.
        state.preferences.catalog.progress.update(shown.chapter, of: shown.lesson, change)
    }
}
