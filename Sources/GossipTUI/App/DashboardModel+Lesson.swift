import Engine
import Files
import Lessons

/// Opening chapters, reloading a lesson's file, and remembering progress.
///
/// A chapter is simulated twice. `computeResults` first simulates it to its end, because its text
/// quotes the results. `show` then starts its clusters again for the screen. The first simulation
/// may be slow, so it goes through `compute`, which lets the user leave meanwhile.
///
/// A chapter may be a *puzzle*, in which the user's *attempts* are graded. A chapter's *record* is
/// the user's progress in it.
extension DashboardModel {
    /// Starts with a lesson, which advances automatically if `playsItself` is true. A puzzle begins
    /// with `attempt` if it is given. If `isDeferred` is true, the chapter is not run now, but in
    /// the first `update`, during which the user can already quit.
    mutating func teach(
        _ lesson: Lesson, chapter index: Int?, attempt: Attempt? = nil, playsItself: Bool = false,
        speed: Speed? = nil, isDeferred: Bool = false
    ) {
        state.preferences.lessonSpeed = speed
        // If the program has started with the view of the broadcast tree, each chapter opens with
        // it.
        state.preferences.opensChaptersWithSpread = state.run.views.showsSpread
        if playsItself {
            // A lesson that plays itself, as in a talk, neither uses nor saves the user's progress.
            autoplay = Autoplay()
            progressPath = nil
            state.preferences.catalog = LessonCatalog()
        }

        let step = state.preferences.catalog.step(in: lesson, chapter: index)
        guard !isDeferred else {
            isOpeningDeferred = true
            firstAttempt = attempt
            state.show(ChapterState(step))
            return
        }
        open(step, attempt: attempt)
        updateState()
    }

    /// Reads the user's progress from the file at `path`, and saves it there from now on.
    mutating func keepProgress(at path: String) {
        progressPath = path
        state.preferences.catalog.progress = LearnerProgress(path: path)
    }

    /// Runs a chapter for its numbers, and shows it from the start.
    mutating func open(_ step: LessonStep, attempt: Attempt? = nil) {
        var shown = ChapterState(step)
        do {
            try computeResults(of: &shown, from: attempt)
        } catch {
            shown.isInterrupted = error is Interruption.Abandoned
            shown.mistake = Self.errorText(for: error, in: shown.lesson.name)
        }
        begin(shown)

        // The record may have a solution that fails under the puzzle's present rules. Say why it no
        // longer counts.
        let record = state.preferences.catalog.progress[shown.chapter, of: shown.lesson]
        let wasSolved = record.best != nil
        let isUnsolvedPuzzle = shown.attempts != nil && shown.attempts?.best == nil
        if wasSolved, isUnsolvedPuzzle {
            let change =
                shown.lesson.earlierRule(of: shown.chapter)?.change ?? "the rule has changed"
            announce(.long("\(change); your progress is kept"))
        }
    }

    /// Shows the last frame of the chapter on the screen, unless it is a puzzle or cannot be run.
    mutating func skipToAnswer() {
        guard case .lesson(var lesson) = state.run.mode, lesson.shown.result != nil,
            lesson.shown.puzzle == nil
        else { return }

        lesson.shown.skipToAnswer()
        state.run.mode = .lesson(lesson)
        clusters.advance(to: lesson.shown.end)
    }

    /// The outcome of simulating a chapter to its end.
    private struct ChapterFindings: Sendable {
        let result: ChapterResult
        /// The first mistake in the lesson's file that the result reveals; nil if there is none.
        let mistake: String?
        /// Nil unless the chapter is a puzzle.
        let attempts: PuzzleAttempts?
    }

    /// Gives a chapter its results, and a puzzle its first attempt. The chapter also becomes the
    /// most recent one in the user's progress.
    private mutating func computeResults(of shown: inout ChapterState, from attempt: Attempt?)
        throws
    {
        markAsMostRecent(shown)

        let chapter = shown.chapter
        let lessonName = shown.lesson.name
        let record = state.preferences.catalog.progress[chapter, of: shown.lesson]
        // If the same chapter is on the screen already, its result and its grades are reused.
        let onScreen = state.run.mode.chapter
        let previous = onScreen?.chapter == chapter ? onScreen : nil

        let findings = try compute(for: shown.lesson) { budget -> ChapterFindings in
            let result = try previous?.result ?? ChapterResult(chapter, within: budget)
            let known = previous?.knownGrades ?? []
            let attempts = PuzzleAttempts(
                at: chapter, result, from: attempt, record, known: known, within: budget)
            let mistake = chapter.mistakes(in: result).first?.text(in: lessonName)
            return ChapterFindings(result: result, mistake: mistake, attempts: attempts)
        }
        shown.result = findings.result
        shown.mistake = findings.mistake
        shown.attempts = findings.attempts
    }

    /// Makes a chapter the most recent one in the user's progress. Saving its record unchanged does
    /// that, and also reads the progress that other dashboards have saved to the same file.
    private mutating func markAsMostRecent(_ shown: ChapterState) {
        updateRecord(of: shown) { _ in }
    }

    /// Returns the result of `work` for `lesson`. Throws `Interruption.Abandoned` if it takes long,
    /// and meanwhile the user leaves or saves the file.
    func compute<Value: Sendable>(
        for lesson: Lesson, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        // A built-in lesson has no file to watch. The name of any other lesson is its path.
        let isFromFile = lesson.version != nil
        let paths = isFromFile ? [lesson.name] : []
        return try compute(watching: FileVersions(paths), work)
    }

    /// Returns the result of `work`. Throws `Interruption.Abandoned` if it takes long, and
    /// meanwhile the user leaves or saves one of the `files`.
    func compute<Value: Sendable>(
        watching files: FileVersions, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        guard let interruption else { return try work(WorkBudget()) }
        return try interruption.run(unless: { files.areOutdated }, work)
    }

    /// Returns the text that the screen shows for an `error` in the lesson's `file`.
    private static func errorText(for error: any Error, in file: String) -> String {
        if let error = error as? LessonError { return error.text(in: file) }
        let firstLine = "\(error)".prefix { !$0.isNewline }
        return String(firstLine)
    }

    /// Resets the screen for a newly opened chapter, and shows the chapter.
    private mutating func begin(_ shown: ChapterState) {
        state.preferences.catalog.noteOpening(of: shown.step)
        state.input.popup = .closed
        rejectedVersion = nil
        pacing.readingEnd = nil

        // The chapter's text may describe what the screen shows of the selected node, so the
        // selection must not carry over. Only a node that the chapter names is marked on the map.
        let namedNode = shown.chapter.selectedNode
        state.run.selection.isMarked = namedNode != nil
        state.run.selection.node =
            namedNode ?? NodeID(shown.chapter.scenes[0].scenario.nodeCount / 2)

        show(shown)
    }

    /// Shows the runs of a chapter from their start.
    mutating func show(_ chapter: ChapterState) {
        state.show(chapter)
        clusters = Clusters(chapter.scenes)

        // Run up to the chapter's first picture, which includes the commands at its start. If the
        // chapter could not be run to its end, even those commands may take too long.
        let hasRunToEnd = chapter.result != nil
        if hasRunToEnd { clusters.advance(to: chapter.start) }
    }

    /// Marks the chapter as done once its answer is on the screen, and notes a correct choice.
    mutating func noteCompletion() {
        guard let shown = state.run.mode.chapter,
            shown.stage(at: state.run.cluster.now) == .answered
        else { return }

        // A puzzle is done only once it is solved, which `playPuzzle` records.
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
                if !hasFailedToSave {
                    announce(Notice("your progress cannot be saved in \(path): \(error)"))
                }
                hasFailedToSave = true
            }
        }

        // Without a file that can be written, the progress lasts only for this session.
        state.preferences.catalog.progress.update(shown.chapter, of: shown.lesson, change)
    }

    // MARK: Reloading

    /// True if the lesson on the screen comes from a file, which may be saved again.
    var watchesLessonFile: Bool { state.run.mode.chapter?.lesson.version != nil }

    /// Reads the lesson again if its file has changed. While it has a mistake, the last good
    /// version stays on the screen. It also runs a chapter whose opening was deferred.
    mutating func reloadLesson() {
        if isOpeningDeferred, let shown = state.run.mode.chapter {
            isOpeningDeferred = false
            open(shown.step, attempt: firstAttempt.take())
        }

        // Do not interrupt the user in a menu or on the command line.
        guard watchesLessonFile, !state.input.popup.isOpen, let shown = state.run.mode.chapter
        else { return }

        let path = shown.lesson.name
        guard FileVersion(path: path) != shown.lesson.version else { return }
        // If this very save has already turned out to have a mistake, wait for the next save.
        if let rejectedVersion, !rejectedVersion.areOutdated { return }
        guard FileVersions.canReload(path) else { return }

        let version = FileVersions([path])
        do {
            try reopen(shown, from: path)
        } catch is Interruption.Abandoned {
            // The next call tries again, unless the user has left.
        } catch {
            rejectedVersion = version
            var lesson = LessonMode(shown: shown)
            lesson.shown.mistake = Self.errorText(for: error, in: shown.lesson.name)
            state.run.mode = .lesson(lesson)
        }
    }

    /// Reads the lesson at `path`, and opens its chapter with the name of the `shown` chapter. If
    /// there is none, it opens the chapter at the same position, or else the last chapter.
    private mutating func reopen(_ shown: ChapterState, from path: String) throws {
        let lesson = try compute(for: shown.lesson) { try Lesson(path: path, within: $0) }
        let index =
            lesson.chapters.firstIndex { $0.name == shown.chapter.name }
            ?? min(shown.index, lesson.chapters.count - 1)

        var next = ChapterState(LessonStep(lesson, index: index))
        // The author may be editing the question, and should not land on the introduction again.
        next.hasReadIntroduction = shown.hasReadIntroduction
        try computeResults(of: &next, from: nil)
        begin(next)
        announce(Notice("reloaded \(lesson.name)"))
    }
}
