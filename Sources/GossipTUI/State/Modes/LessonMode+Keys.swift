import Engine
import Lessons

/// The keys of a lesson, which are fixed rather than taken from the user's key bindings.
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

        case "y" where chapterState.chapter.view.hasCurves: return .display(.nextLatencyScale)

        case .character(let digit)
        where digit.isWholeNumber && [.reading, .asking].contains(stage):
            return answerAction(for: digit, at: stage)

        // One key of the main screen works here too: the one that shows the spread.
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

    /// Nil in the last chapter.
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

    // MARK: A puzzle

    // Some moves need a *pair* of nodes, which the user picks one after the other, or joins by a
    // drag of the mouse. If the puzzle allows changes of links, the pair's link is added or
    // removed. If it allows drops but no such changes (`dragDropsMessage`), a message between the
    // two is dropped.

    /// Returns the action of `key` in a puzzle; nil if it has the same meaning as in any chapter.
    private func puzzleAction(for key: Key, at puzzle: Puzzle, in state: DashboardState) -> Action?
    {
        // ← and → turn pages, as in any chapter, unless they select nodes.
        if key == .left || key == .right, !chapterState.selectsWithArrows { return nil }

        let mainScreenAction = KeyMap.action(for: key, in: state.keys.mainScreen)
        if let mainScreenAction, let action = meaning(of: mainScreenAction, at: puzzle, in: state) {
            return action
        }

        let hasSelection = isPickingPair(in: state) || state.run.selectedMessage != nil
        let hasHint = !chapterState.chapter.furtherReadingOrHint.isEmpty
        let hasProofOrHint = puzzle.proof != nil || hasHint
        switch key {
        case .escape where hasSelection: return .close
        case " ": return .puzzle(.replay)
        case "u", .backspace: return .puzzle(.undo)
        case "R": return .puzzle(.reset)
        case "s": return .output(.share)
        case "m" where hasProofOrHint: return .lesson(.toggleMore)
        default: return nil
        }
    }

    private func isPickingPair(in state: DashboardState) -> Bool {
        state.run.selection.linkStart != nil
    }

    /// Returns the meaning of an action of the main screen in a puzzle; nil if it has none.
    private func meaning(of action: Action, at puzzle: Puzzle, in state: DashboardState) -> Action?
    {
        // The key that picks an end of a link on the main screen picks a node of any pair here.
        let pickNode = Action.cluster(.pickLinkEnd)
        if action == pickNode {
            let usesPairs =
                puzzle.allowedChanges.contains(.links) || puzzle.allowedChanges.contains(.drops)
            return usesPairs ? action : .puzzle(.explainAllowedMoves)
        }

        // The menu's key, usually Enter, also confirms the second node of a pair.
        if action == .menu(.open) {
            if isPickingPair(in: state) { return pickNode }
            return state.menu.parameters.isEmpty ? nil : action
        }

        // With no message selected, the key that drops one lets the user pick its two nodes.
        let dropSelectedMessage = Action.message(.alter(.drop, nil))
        if action == dropSelectedMessage {
            let needsPair = puzzle.dragDropsMessage && state.run.selectedMessage == nil
            return needsPair ? pickNode : action
        }
        return worksAsOnMainScreen(action) ? action : nil
    }

    /// Returns true for the actions that a puzzle takes over unchanged.
    private func worksAsOnMainScreen(_ action: Action) -> Bool {
        switch action {
        case .cluster(.killOrRestart), .cluster(.nextTopology), .cluster(.previousTopology),
            .cluster(.cycleBatchInterval), .selection(.move), .input(.openCommandLine), .message:
            return true
        case .quit, .close, .mouse, .help, .menu, .input, .display, .view, .selection, .time,
            .cluster, .run, .lesson, .puzzle, .pareto, .output:
            return false
        }
    }

    // MARK: The contents

    // The *contents* list the lessons, which the screen calls courses. Up and down choose a lesson,
    // or a step of that lesson. Right and left change between these levels.

    private func contentsAction(
        for key: Key, at selection: ContentsSelection, in state: DashboardState
    ) -> Action? {
        let lessons = state.preferences.catalog.lessons
        let lesson = lessons[selection.lesson]
        var next = selection
        switch key {
        case .escape, "c": return .lesson(.showContents(nil))
        case .enter, " ": return openingAction(selection, in: state)
        case .left, "h": next.step = nil  // Back to the lessons.
        case .right, "l", .control("i"):
            // Enter the lesson's steps at the chapter where the user left off. Ctrl-I is Tab.
            let index = state.preferences.catalog.progress.chapterIndexToResume(in: lesson)
            next.step = selection.step ?? lesson.steps.firstIndex { $0.chapterIndex == index }
        case .up, "k", .down, "j":
            let offset = (key == .up || key == "k") ? -1 : 1
            if let step = selection.step {
                next.step = min(max(0, step + offset), lesson.steps.count - 1)
            } else {
                next.lesson = min(max(0, selection.lesson + offset), lessons.count - 1)
            }
        default: return nil
        }
        return .lesson(.showContents(next))
    }

    /// Returns the action that opens the selected step, or else resumes the selected lesson.
    func openingAction(_ selection: ContentsSelection, in state: DashboardState) -> Action {
        let lesson = state.preferences.catalog.lessons[selection.lesson]
        guard let step = selection.step else { return .lesson(.openLesson(lesson, chapter: nil)) }
        return .lesson(.openStep(lesson.steps[step]))
    }
}
