import Engine
import Files
import Lessons

/// Opening the chapters of a lesson.
///
/// A chapter is simulated twice, because its text quotes the results of its runs:
///
///     openChapter
///       1. computeResults     simulates it to its end, out of sight
///       2. presentChapter     resets the screen, and simulates it again there: `playFromStart`
///
/// The first simulation may be slow, so the user can leave meanwhile.
///
/// A chapter may be a *puzzle*, in which the user's *attempts* are graded. A chapter's *record* is
/// the user's progress in it.
extension DashboardModel {
    /// Starts with a lesson, which advances automatically if `playsItself` is true. A puzzle begins
    /// with `attempt` if it is given. If `isDeferred` is true, the chapter is not run now, but in
    /// the first `update`, during which the user can already quit.
    mutating func startLesson(
        _ lesson: Lesson, chapter index: Int?, attempt: Attempt? = nil, playsItself: Bool = false,
        speed: Speed? = nil, isDeferred: Bool = false
    ) {
        state.preferences.lessonSpeed = speed
        // If the program has started in the spread view, which draws how a value has spread, each
        // chapter opens in that view.
        state.preferences.opensChaptersInSpreadView = state.run.views.showsSpread
        if playsItself {
            // A lesson that plays itself, as in a talk, neither uses nor saves the user's progress.
            autoplay = Autoplay()
            progressPath = nil
            state.preferences.catalog = LessonCatalog()
        }

        let step = state.preferences.catalog.step(in: lesson, chapter: index)
        if isDeferred {
            hasDeferredChapter = true
            deferredAttempt = attempt
            state.show(ChapterState(step))
        } else {
            openChapter(step, attempt: attempt)
            updateState()
        }
    }

    /// Runs the chapter whose text is on the screen, if its run was deferred.
    mutating func openDeferredChapter() {
        guard hasDeferredChapter, let shown = state.run.mode.chapter else { return }
        hasDeferredChapter = false
        openChapter(shown.step, attempt: deferredAttempt.take())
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

        let ruleChange = shown.lesson.earlierRule(of: shown.chapter)?.change
        announce(.long("\(ruleChange ?? "the rule has changed"); your progress is kept"))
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
    mutating func computeResults(of shown: inout ChapterState, from attempt: Attempt?)
        throws
    {
        markAsMostRecent(shown)

        let chapter = shown.chapter
        let lessonName = shown.lesson.name
        let record = state.preferences.catalog.progress[chapter, of: shown.lesson]
        // If the same chapter is on the screen already, its result and its grades are reused.
        let onScreen = state.run.mode.chapter
        let reusable = onScreen?.chapter == chapter ? onScreen : nil

        let findings = try runInterruptibly(for: shown.lesson) { budget -> ChapterFindings in
            let result = try reusable?.result ?? ChapterResult(chapter, within: budget)
            let knownGrades = reusable?.knownGrades ?? []
            // This is nil unless the chapter is a puzzle.
            let attempts = PuzzleAttempts(
                at: chapter, result, from: attempt, record, known: knownGrades, within: budget)
            let mistake = chapter.mistakes(in: result).first?.diagnostic(in: lessonName)
            return ChapterFindings(result: result, mistake: mistake, attempts: attempts)
        }
        shown.result = findings.result
        shown.mistake = findings.mistake
        shown.attempts = findings.attempts
    }

    /// Returns the result of `work` for `lesson`. Throws `Interruption.Abandoned` if it takes long,
    /// and meanwhile the user leaves or saves the file.
    func runInterruptibly<Value: Sendable>(
        for lesson: Lesson, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        // A built-in lesson has no file to watch. The name of any other lesson is its path.
        let isFromFile = lesson.version != nil
        let paths = isFromFile ? [lesson.name] : []
        return try runInterruptibly(watching: FileVersions(paths), work)
    }

    /// Returns the result of `work`. Throws `Interruption.Abandoned` if it takes long, and
    /// meanwhile the user leaves or saves one of the `files`.
    func runInterruptibly<Value: Sendable>(
        watching files: FileVersions, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        guard let interruption else { return try work(WorkBudget()) }
        return try interruption.run(unless: { files.areOutdated }, work)
    }

    /// Returns the text that the screen shows for an `error` in the lesson's `file`.
    static func errorText(for error: any Error, in file: String) -> String {
        if let error = error as? LessonError { return error.diagnostic(in: file) }
        let firstLine = "\(error)".prefix { !$0.isNewline }
        return String(firstLine)
    }

    // MARK: The second simulation, on the screen

    /// Resets the screen for a newly opened chapter, and shows the chapter.
    mutating func presentChapter(_ shown: ChapterState) {
        state.preferences.catalog.noteOpening(of: shown.step)
        state.input.popup = .closed
        // Forget any version of the lesson's file that failed to load.
        rejectedLessonVersion = nil
        // Cancel the pause that playback may be making so that the user can read a result.
        pacing.readingPauseEnd = nil

        // The chapter's text may describe what the screen shows of the selected node, so the
        // selection must not carry over. Only a node that the chapter names is marked on the map.
        let namedNode = shown.chapter.selectedNode
        state.run.selection.isNodeHighlighted = namedNode != nil
        var middleNode: NodeID { NodeID(shown.chapter.scenes[0].scenario.nodeCount / 2) }
        state.run.selection.node = namedNode ?? middleNode

        playFromStart(shown)
    }

    /// Shows the runs of a chapter from their start.
    mutating func playFromStart(_ shown: ChapterState) {
        state.show(shown)
        clusters = Clusters(shown.scenes)

        // Run up to the chapter's first picture, which includes the commands at its start. If the
        // chapter could not be run to its end, even those commands may take too long.
        let hasRunToEnd = shown.result != nil
        if hasRunToEnd { clusters.advance(to: shown.start) }
    }
}
