import Engine
import Files
import Lessons

/// Opening chapters, reloading a lesson's file, and remembering progress.
extension DashboardModel {
    /// Starts with a lesson, which advances automatically if `playsItself` is true. A puzzle begins
    /// with `attempt` if it is given.
    mutating func teach(
        _ lesson: Lesson, chapter index: Int?, attempt: Attempt? = nil, playsItself: Bool = false,
        speed: Speed? = nil
    ) {
        state.preferences.lessonSpeed = speed
        if playsItself {
            // A talk is nobody's progress.
            (autoplay, progressPath, state.preferences.catalog) = (Autoplay(), nil, LessonCatalog())
        }
        open(lesson, chapter: index, attempt: attempt)
        updateState()
    }

    /// Reads the user's progress from the file at `path`, and saves it there from now on.
    mutating func keepProgress(at path: String) {
        progressPath = path
        state.preferences.catalog.progress = LearnerProgress(path: path)
    }

    /// Runs a chapter for its numbers, and shows it from the start. Without an `index`, it is the
    /// chapter at which the user left off.
    mutating func open(
        _ lesson: Lesson, chapter index: Int?, attempt: Attempt? = nil, isReloading: Bool = false
    ) {
        let index = index ?? state.preferences.catalog.progress.resumption(of: lesson)
        var shown = ChapterState(lesson: lesson, index: index)
        let chapter = shown.chapter
        // This makes the chapter the most recent one, and reads what other dashboards have saved.
        updateRecord(of: shown) { _ in }
        do {
            let result = try ChapterResult(chapter)
            let record = state.preferences.catalog.progress[chapter, of: lesson]
            shown.result = result
            shown.mistake = chapter.mistakes(in: result).first?.text(in: lesson.name)
            shown.attempts = Self.attempts(at: chapter, result, from: attempt, record)
        } catch {
            shown.mistake = error.text(in: lesson.name)
        }
        state.preferences.catalog.noteOpening(of: lesson, at: index)
        (state.mode, state.marksSelection, rejectedVersion) = (.watching, false, nil)
        // A text may describe the view of the selected node.
        state.selectedNode = NodeID(chapter.scenes[0].scenario.nodeCount / 2)
        show(shown)
        // Whoever sets the speed, or saves the file again, knows the text.
        let isNew = state.preferences.lessonSpeed == nil && !isReloading
        readingEnd = isNew ? clock.now + shown.readingPause : nil
    }

    /// Shows the runs of a chapter from their start.
    mutating func show(_ chapter: ChapterState) {
        state.show(chapter)
        clusters = Clusters(chapter.scenes)
        // Commands at time 0 are part of the first picture.
        clusters.settle()
    }

    /// Marks the chapter as done once its answer is on the screen.
    mutating func noteCompletion() {
        guard let shown = state.lesson, shown.stage(at: state.now) == .answered,
            shown.result != nil, shown.attempts == nil,
            !state.preferences.catalog.isDone(shown.chapter, of: shown.lesson)
        else { return }
        updateRecord(of: shown) { $0.isDone = true }
    }

    /// Changes the user's progress in a chapter, and saves it.
    mutating func updateRecord(
        of shown: ChapterState, _ change: (inout LearnerProgress.Record) -> Void
    ) {
        if let path = progressPath {
            do {
                try Folder.create(String(path[..<(path.lastIndex(of: "/") ?? path.startIndex)]))
                state.preferences.catalog.progress = try LearnerProgress.update(
                    shown.chapter, of: shown.lesson, at: path, change)
                return
            } catch {
                if !hasFailedToSave {
                    showNotice("your progress cannot be saved in \(path): \(error)")
                }
                hasFailedToSave = true
            }
        }
        state.preferences.catalog.progress.update(shown.chapter, of: shown.lesson, change)
    }

    // MARK: Reloading

    /// True if the lesson on the screen comes from a file, which may be saved again.
    var watchesLessonFile: Bool { state.lesson?.lesson.version != nil }

    /// Reads the lesson again if its file has changed. While it has a mistake, the last good
    /// version stays on the screen.
    mutating func reloadLesson() {
        // Do not interrupt the user in a menu or on the command line.
        guard watchesLessonFile, state.mode == .watching, let shown = state.lesson,
            let version = FileVersion(path: shown.lesson.name), version != shown.lesson.version,
            version != rejectedVersion, !TextFile.mayBlock(path: shown.lesson.name)
        else { return }
        do {
            let lesson = try Lesson(path: shown.lesson.name)
            let index = lesson.chapters.firstIndex { $0.name == shown.chapter.name }
            open(
                lesson, chapter: index ?? min(shown.index, lesson.chapters.count - 1),
                isReloading: true)
            showNotice("reloaded \(lesson.name)")
        } catch {
            rejectedVersion = version
            state.lesson?.mistake = String("\(error)".prefix { !$0.isNewline })
        }
    }
}
