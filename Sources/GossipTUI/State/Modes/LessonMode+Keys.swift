import Engine
import Lessons

/// The keys of a lesson's chapters, which are fixed rather than taken from the user's key bindings.
/// A chapter that is a puzzle has further keys, which are in `LessonMode+PuzzleKeys.swift`.
///
/// A chapter's run stops for the text (the stage `reading`), the question (`asking`) and the answer
/// (`answered`).
extension LessonMode {
    /// Returns the action of `key`. Whatever is on top gets the key first: the help, which any
    /// key but Ctrl-C closes, then the list of courses, a puzzle, and the chapter.
    func action(for key: Key, in state: DashboardState) -> Action? {
        if key == .control("c") { return .quit }
        if chapterState.showsHelp { return .lesson(.toggleHelp) }
        if key == "q" { return .quit }

        if let selection = chapterState.contentsSelection {
            return contentsAction(for: key, at: selection, in: state)
        }
        if let puzzle = chapterState.puzzle,
            let action = puzzleAction(for: key, at: puzzle, in: state)
        {
            return action
        }
        // In a puzzle, Enter moves on only once the user's current attempt solves it.
        if key == .enter, let puzzleAttempts = chapterState.attempts {
            return puzzleAttempts.current.isSolved ? nextChapterAction : nil
        }
        return chapterAction(for: key, in: state)
    }

    // MARK: A chapter

    /// Returns the action of `key` in a chapter, or in a puzzle if `puzzleAction` has none for it.
    private func chapterAction(for key: Key, in state: DashboardState) -> Action? {
        let stage = chapterState.stage(at: state.run.cluster.now)

        // A key may occur twice. Its case with a condition then comes first.
        switch key {
        case "?": return .lesson(.toggleHelp)
        case .escape where chapterState.showsMore: return .lesson(.toggleMore)

        // Moving between the chapter's stops: its text, its question and its answer.
        case " " where !stage.holdsClock: return .time(.togglePause)
        case .right, .enter, " ": return .lesson(.forward)
        case .left: return backwardAction
        // Many remotes for presenters send these keys instead of arrows.
        case .pageDown where state.preferences.isForProjector: return .lesson(.forward)
        case .pageUp where state.preferences.isForProjector: return backwardAction

        // Moving between chapters, and leaving.
        case .backspace, .pageUp, "p": return previousChapterAction
        case .pageDown, "n": return nextChapterAction
        case .escape, "u": return .run(.returnToPrevious)
        case "R": return restartChapterAction
        case "L": return .lesson(.openChapter(nil))  // Leaves the lesson, and keeps its cluster.
        case "c": return .lesson(.showContents(selectionOfThisLesson(in: state)))

        // During the question, `m` shows the chapter's text again. After the answer, it shows the
        // further reading, if the chapter has any.
        case "m" where stage == .asking: return .lesson(.toggleMore)
        case "m" where stage == .answered && !chapterState.chapter.furtherReadingOrHint.isEmpty:
            return .lesson(.toggleMore)

        // `y` changes the quantity that the chapter's curves plot.
        case "y" where chapterState.chapter.view.hasCurves: return .display(.nextLatencyScale)

        case .character(let digit)
        where digit.isWholeNumber && [.reading, .asking].contains(stage):
            return answerAction(for: digit, at: stage)

        // One key of the main screen works here too: the one that shows a value's broadcast tree.
        default:
            let usual = KeyMap.action(for: key, in: state.keys.mainScreen)
            return usual == .view(.toggleSpread) ? usual : nil
        }
    }

    /// Returns the action of a digit, which answers the chapter's question. While the text is still
    /// shown, it opens the question first.
    private func answerAction(for digit: Character, at stage: ChapterState.Stage) -> Action? {
        guard let question = chapterState.chapter.question else { return nil }
        if stage == .reading { return .lesson(.forward) }

        guard let number = digit.wholeNumberValue else { return nil }
        let index = number - 1
        return question.choices.indices.contains(index) ? .lesson(.answer(index)) : nil
    }

    private var restartChapterAction: Action {
        .lesson(.openChapter(chapterState.step.chapterIndex))
    }

    /// The action that starts the next chapter; nil in the last chapter.
    private var nextChapterAction: Action? {
        chapterState.step.nextIndex.map { .lesson(.openChapter($0)) }
    }

    /// The action that starts the previous chapter, or starts the first chapter again.
    private var previousChapterAction: Action {
        .lesson(.openChapter(chapterState.previousStepChapterIndex ?? 0))
    }

    /// Returns this lesson's place in the list of courses, or the top if it is not listed.
    private func selectionOfThisLesson(in state: DashboardState) -> ContentsSelection {
        let index = state.preferences.catalog.lessons.firstIndex {
            $0.id == chapterState.step.lesson.id
        }
        return ContentsSelection(lesson: index ?? 0)
    }

    /// The action that goes back by one stop, or from the first stop to the preceding chapter or
    /// puzzle; nil at the start of the lesson.
    var backwardAction: Action? {
        if chapterState.stateAtPreviousStop != nil { return .lesson(.back) }
        return chapterState.step.previous.map { .lesson(.returnToStep($0)) }
    }

    // MARK: Leaving a chapter

    /// Returns true if `action` leaves the chapter on the screen, or starts it again. The dashboard
    /// then interrupts the model, which may still be computing that chapter's results.
    ///
    /// The arrows' actions do not count, because they may stay in the chapter and need its results.
    static func leavesChapter(_ action: Action) -> Bool {
        if case .lesson(.openChapter) = action { return true }
        if case .lesson(.openLesson) = action { return true }
        if case .lesson(.openStep) = action { return true }
        return action == .run(.returnToPrevious)
    }
}
