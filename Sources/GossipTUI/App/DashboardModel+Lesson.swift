import Engine
import Files
import Lessons

/// Opening chapters, reloading a lesson's file, and remembering progress.
extension DashboardModel {
    /// Starts with a lesson, which advances automatically if `playsItself` is true. A puzzle begins
    /// with `attempt` if it is given. If `isDeferred` is true, the chapter is run in the first
    /// turn, during which the user can quit.
    mutating func teach(
        _ lesson: Lesson, chapter index: Int?, attempt: Attempt? = nil, playsItself: Bool = false,
        speed: Speed? = nil, isDeferred: Bool = false
    ) {
        state.preferences.lessonSpeed = speed
        state.preferences.opensChaptersWithSpread = state.run.views.showsSpread
        if playsItself {
            // A talk is nobody's progress.
            autoplay = Autoplay()
            progressPath = nil
            state.preferences.catalog = LessonCatalog()
        }
        let step = state.preferences.catalog.step(in: lesson, chapter: index)
        guard !isDeferred else {
            (isOpeningDeferred, firstAttempt) = (true, attempt)
            return state.show(ChapterState(step))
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
            try run(&shown, from: attempt)
        } catch {
            shown.isInterrupted = error is Interruption.Abandoned
            shown.mistake = Self.words(for: error, in: shown.lesson.name)
        }
        begin(shown)
        let record = state.preferences.catalog.progress[shown.chapter, of: shown.lesson]
        if record.best != nil, let attempts = shown.attempts, attempts.best == nil {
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

    /// Gives a chapter its results, and a puzzle its first attempt.
    private mutating func run(_ shown: inout ChapterState, from attempt: Attempt?) throws {
        // This makes the chapter the most recent one, and reads what other dashboards have saved.
        updateRecord(of: shown) { _ in }
        let (chapter, name) = (shown.chapter, shown.lesson.name)
        let record = state.preferences.catalog.progress[chapter, of: shown.lesson]
        let previous = state.run.mode.chapter?.chapter == chapter ? state.run.mode.chapter : nil
        (shown.result, shown.mistake, shown.attempts) = try compute(for: shown.lesson) {
            budget -> (ChapterResult?, String?, PuzzleAttempts?) in
            let result = try previous?.result ?? ChapterResult(chapter, within: budget)
            let known = previous?.knownGrades ?? []
            let attempts = PuzzleAttempts(
                at: chapter, result, from: attempt, record, known: known, within: budget)
            return (result, chapter.mistakes(in: result).first?.text(in: name), attempts)
        }
    }

    /// Returns the result of `work` for `lesson`. Throws `Interruption.Abandoned` if it takes long,
    /// and meanwhile the user leaves or saves the file.
    func compute<Value: Sendable>(
        for lesson: Lesson, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        try compute(watching: FileVersions(lesson.version == nil ? [] : [lesson.name]), work)
    }

    /// The same for work that depends on `files`.
    func compute<Value: Sendable>(
        watching files: FileVersions, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        guard let interruption else { return try work(WorkBudget()) }
        return try interruption.run(unless: { files.areOutdated }, work)
    }

    private static func words(for error: any Error, in file: String) -> String {
        (error as? LessonError)?.text(in: file) ?? String("\(error)".prefix { !$0.isNewline })
    }

    private mutating func begin(_ shown: ChapterState) {
        state.preferences.catalog.noteOpening(of: shown.step)
        let node = shown.chapter.selectedNode
        state.input.popup = .closed
        state.run.selection.isMarked = node != nil
        rejectedVersion = nil
        // A text may describe the view of the selected node.
        state.run.selection.node = node ?? NodeID(shown.chapter.scenes[0].scenario.nodeCount / 2)
        pacing.readingEnd = nil
        show(shown)
    }

    /// Shows the runs of a chapter from their start.
    mutating func show(_ chapter: ChapterState) {
        state.show(chapter)
        clusters = Clusters(chapter.scenes)
        // Commands at the start are part of the first picture, unless they may exceed the budget.
        if chapter.result != nil { clusters.advance(to: chapter.start) }
    }

    /// Marks the chapter as done once its answer is on the screen, and notes a correct choice.
    mutating func noteCompletion() {
        guard let shown = state.run.mode.chapter,
            shown.stage(at: state.run.cluster.now) == .answered,
            shown.result != nil, shown.attempts == nil
        else { return }
        let record = state.preferences.catalog.progress[shown.chapter, of: shown.lesson]
        let isCorrect = shown.isAnsweredCorrectly
        guard !record.isDone || isCorrect && !record.isCorrect else { return }
        updateRecord(of: shown) { ($0.isDone, $0.isCorrect) = (true, $0.isCorrect || isCorrect) }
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
                    announce(Notice("your progress cannot be saved in \(path): \(error)"))
                }
                hasFailedToSave = true
            }
        }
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
        guard watchesLessonFile, !state.input.popup.isOpen, let shown = state.run.mode.chapter,
            FileVersion(path: shown.lesson.name) != shown.lesson.version,
            rejectedVersion?.areOutdated ?? true, FileVersions.canReload(shown.lesson.name)
        else { return }
        let version = FileVersions([shown.lesson.name])
        do {
            let path = shown.lesson.name
            let lesson = try compute(for: shown.lesson) { try Lesson(path: path, within: $0) }
            let index = lesson.chapters.firstIndex { $0.name == shown.chapter.name }
            var next = ChapterState(
                LessonStep(lesson, index: index ?? min(shown.index, lesson.chapters.count - 1)))
            // The author may be editing the question.
            next.hasReadIntroduction = shown.hasReadIntroduction
            try run(&next, from: nil)
            begin(next)
            announce(Notice("reloaded \(lesson.name)"))
        } catch is Interruption.Abandoned {
            // The next turn tries again, unless the user has left.
        } catch {
            rejectedVersion = version
            var lesson = LessonMode(shown: shown)
            lesson.shown.mistake = Self.words(for: error, in: shown.lesson.name)
            state.run.mode = .lesson(lesson)
        }
    }
}
