import Drawing
import Engine
import Lessons

/// Opening the chapters of a lesson, reloading its file, and recording the user's progress.
///
/// A chapter is simulated twice, because its text quotes the results of its runs. First
/// `computeResults` simulates it to its end, out of sight. That may be slow, so the user can leave
/// meanwhile. Then `presentChapter` resets the screen, and simulates it again there.
extension DashboardModel {
    /// Starts with a lesson, which advances automatically if `playsItself` is true. A puzzle begins
    /// with `attempt` if it is given. If `isDeferred` is true, the chapter is not run now, but in
    /// the first `update`, during which the user can already quit.
    mutating func startLesson(
        _ lesson: Lesson, chapter index: Int?, attempt: Attempt? = nil, playsItself: Bool = false,
        speed: Speed? = nil, isDeferred: Bool = false
    ) {
        state.preferences.lessonSpeed = speed
        state.preferences.opensChaptersInSpreadView = state.run.views.showsSpread
        if playsItself {
            // A lesson that plays itself, as in a talk, neither uses nor saves the user's progress.
            autoplay = Autoplay()
            progressStore.stopSaving()
            state.preferences.catalog = LessonCatalog()
        }

        let step = state.preferences.catalog.step(in: lesson, chapter: index)
        if isDeferred {
            lessonLoader.deferFirstChapter(beginningWith: attempt)
            state.show(ChapterState(step))
        } else {
            openChapter(step, attempt: attempt)
            updateState()
        }
    }

    mutating func openDeferredChapter() {
        guard lessonLoader.hasDeferredChapter, let shown = state.run.mode.chapter else { return }
        openChapter(shown.step, attempt: lessonLoader.endDeferral())
    }

    /// Runs a chapter for its results, and shows it from the start.
    mutating func openChapter(_ step: LessonStep, attempt: Attempt? = nil) {
        var shown = ChapterState(step)
        do {
            try computeResults(of: &shown, from: attempt)
        } catch {
            shown.isInterrupted = error is Interruption.Abandoned
            shown.mistake = Self.errorText(for: error, in: shown.lesson.name)
        }
        presentChapter(shown)
        announce(shown.chapter.idleClientsNote.map { .long($0) })
        explainRejectedSolution(of: shown)
    }

    /// Tells the user if a puzzle is unsolved although its record has a solution, which fails under
    /// the puzzle's present rules.
    private mutating func explainRejectedSolution(of shown: ChapterState) {
        let record = state.preferences.catalog.progress[shown.chapter, of: shown.lesson]
        guard let attempts = shown.attempts else { return }

        // `attempts` has graded the saved solution again, and has kept it only if it still works.
        let hasSavedSolution = record.bestSolution != nil
        let isSolvedNow = attempts.best != nil
        guard hasSavedSolution, !isSolvedNow else { return }

        announce(.long("the rule has changed; your progress is kept"))
    }

    /// Skips to the last frame of the present chapter, unless it is a puzzle or cannot be run.
    mutating func skipToAnswer() {
        guard case .lesson(var lesson) = state.run.mode, lesson.chapterState.result != nil,
            lesson.chapterState.puzzle == nil
        else { return }

        lesson.chapterState.skipToAnswer()
        state.run.mode = .lesson(lesson)
        clusters.advance(to: lesson.chapterState.end)
    }

    // MARK: The first simulation, for the results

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
        let reusable = onScreen?.chapter == chapter ? onScreen : nil

        let findings = try slowWork.run(for: shown.lesson) { budget -> ChapterFindings in
            let result = try reusable?.result ?? ChapterResult(chapter, within: budget)
            let knownGrades = reusable?.knownGrades ?? []
            let attempts = PuzzleAttempts(
                at: chapter, result, from: attempt, record, known: knownGrades, within: budget)
            let mistake = chapter.mistakes(in: result).first?.diagnostic(in: lessonName)
            return ChapterFindings(result: result, mistake: mistake, attempts: attempts)
        }
        shown.result = findings.result
        shown.mistake = findings.mistake
        shown.attempts = findings.attempts
    }

    private static func errorText(for error: any Error, in file: String) -> String {
        if let error = error as? LessonError { return error.diagnostic(in: file) }
        let firstLine = "\(error)".prefix { !$0.isNewline }
        return String(firstLine)
    }

    // MARK: The second simulation, on the screen

    private mutating func presentChapter(_ shown: ChapterState) {
        state.preferences.catalog.noteOpening(of: shown.step)
        state.input.popup = .closed
        lessonLoader.forgetRejection()
        pacing.cancelReadingPause()

        // The chapter's text may describe what the screen shows of the selected node, so the
        // selection must not carry over. Only a node that the chapter names is marked on the map.
        let namedNode = shown.chapter.selectedNode
        state.run.selection.isNodeHighlighted = namedNode != nil
        var middleNode: NodeID { NodeID(shown.chapter.scenes[0].scenario.nodeCount / 2) }
        state.run.selection.node = namedNode ?? middleNode

        playFromStart(shown)
    }

    mutating func playFromStart(_ shown: ChapterState) {
        state.show(shown)
        clusters = Clusters(shown.scenes)

        // Run up to the chapter's first picture, which includes the commands at its start. If the
        // chapter could not be run to its end, even those commands may take too long.
        let hasRunToEnd = shown.result != nil
        if hasRunToEnd { clusters.advance(to: shown.start) }
    }

    // MARK: Reloading

    /// True if the lesson on the screen comes from a file, which may be saved again.
    var watchesLessonFile: Bool { state.run.mode.chapter?.lesson.version != nil }

    /// Reads the lesson again if its file has changed. While it has a mistake, the last good
    /// version stays on the screen.
    mutating func reloadLesson() {
        // Do not interrupt the user in a menu or on the command line.
        guard watchesLessonFile, !state.input.popup.isOpen, let shown = state.run.mode.chapter
        else { return }
        guard lessonLoader.needsReloading(shown.lesson) else { return }

        let path = shown.lesson.name
        // Note the version before reading, so that a save during the reading is not rejected too.
        let version = FileVersions([path])
        do {
            try reopen(shown, from: path)
        } catch is Interruption.Abandoned {
            // The next call tries again, unless the user has left.
        } catch {
            lessonLoader.reject(version)
            var lesson = LessonMode(chapterState: shown)
            lesson.chapterState.mistake = Self.errorText(for: error, in: shown.lesson.name)
            state.run.mode = .lesson(lesson)
        }
    }

    /// Reads the lesson at `path`, and opens its chapter with the name of the `shown` chapter. If
    /// there is none, it opens the chapter at the same position, or else the last chapter.
    private mutating func reopen(_ shown: ChapterState, from path: String) throws {
        let lesson = try slowWork.run(for: shown.lesson) { try Lesson(path: path, within: $0) }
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

    // MARK: The user's progress

    mutating func useProgressFile(at path: String) {
        state.preferences.catalog.progress = progressStore.open(path)
    }

    /// Makes a chapter the most recent one in the user's progress. Saving its record unchanged does
    /// that, and also reads the progress that other dashboards have saved to the same file.
    private mutating func markAsMostRecent(_ shown: ChapterState) {
        updateRecord(of: shown) { _ in }
    }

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

    mutating func updateRecord(
        of shown: ChapterState, _ change: (inout LearnerProgress.Record) -> Void
    ) {
        announce(progressStore.update(&state.preferences.catalog.progress, for: shown, change))
    }

    // MARK: Autoplay

    mutating func advanceAutoplay(at now: ContinuousClock.Instant) {
        // This is a loop so that the timer of the next page starts at once. If the run has ended,
        // there would be no further frame to start it.
        while pollPageTimer(wallTime: now) {
            // After the answer, `forward` would open the puzzle that follows the chapter. Autoplay
            // goes to the next chapter instead.
            let chapter = state.run.mode.chapter
            let isAnswered = chapter?.stage(at: state.run.cluster.now) == .answered
            perform(.lesson(isAnswered ? .openChapter(chapter?.step.nextIndex) : .forward))
        }
    }

    private mutating func pollPageTimer(wallTime: ContinuousClock.Instant) -> Bool {
        let simulatedTime = state.run.cluster.snapshot.now
        return autoplay?.pollPageTimer(
            state.run.mode.chapter, wallTime: wallTime, simulatedTime: simulatedTime) ?? false
    }
}
