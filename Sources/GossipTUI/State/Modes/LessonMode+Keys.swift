import Engine
import Lessons

/// The keys of a chapter and of a puzzle.
///
/// A lesson has fixed keys of its own. The key for the *spread*, a value's broadcast tree, comes
/// from the main screen's key bindings, `state.keys.mainScreen`. So do a puzzle's keys for moves,
/// the selection, messages, the menu and the command line.
///
/// `shown` is the chapter on the screen. Its run stops at *still frames*, whose stages are
/// `reading` for the text, `asking` for the question, and `answered` for the answer.
extension LessonMode {
    /// Returns the action of `key`. Whatever is on top gets the key first: the help, which any
    /// key but Ctrl-C closes, then the list of courses, a puzzle, and the chapter.
    func action(for key: Key, in state: DashboardState) -> Action? {
        if key == .control("c") { return .quit }
        if shown.showsHelp { return .lesson(.toggleHelp) }
        if key == "q" { return .quit }

        if let selection = shown.contents {
            return contentsAction(for: key, at: selection, in: state)
        }
        if let puzzle = shown.puzzle, let action = puzzleAction(for: key, at: puzzle, in: state) {
            return action
        }
        return chapterAction(for: key, in: state)
    }

    // MARK: A chapter

    /// Returns the action of `key` in a chapter, or in a puzzle if `puzzleAction` has none for it.
    private func chapterAction(for key: Key, in state: DashboardState) -> Action? {
        let stage = shown.stage(at: state.run.cluster.now)
        let isPuzzle = shown.attempts != nil

        // A key may occur twice. Its case with a condition then comes first.
        switch key {
        case "?": return .lesson(.toggleHelp)
        case .escape where shown.showsMore: return .lesson(.toggleMore)

        // Moving between the chapter's still frames: its text, its question and its answer.
        case .enter where isPuzzle:
            let isPuzzleSolved = shown.attempts?.current.isSolved ?? false
            return isPuzzleSolved ? nextChapterAction : nil
        case " " where !stage.isStill: return .time(.togglePause)
        case .right, .enter, " ": return .lesson(.forward)
        case .left: return backwardAction
        // Many remotes for presenters send these keys instead of arrows.
        case .pageDown where state.preferences.isForProjector: return .lesson(.forward)
        case .pageUp where state.preferences.isForProjector: return backwardAction

        // Moving between chapters, and leaving.
        case .backspace, .pageUp, "p": return previousChapterAction
        case .pageDown, "n": return nextChapterAction
        case .escape, "u": return .run(.back)
        case "R": return .lesson(.chapter(shown.step.index))  // Starts the chapter again.
        case "L": return .lesson(.chapter(nil))  // Leaves the lesson, and keeps its cluster.
        case "c": return .lesson(.showContents(selectionOfThisLesson(in: state)))

        // `m` switches to the chapter's other text, and `y` to the other measure of its curves.
        case "m" where stage == .answered && !shown.chapter.more.isEmpty:
            return .lesson(.toggleMore)
        case "m" where stage == .asking: return .lesson(.toggleMore)
        case "y" where shown.chapter.view.hasCurves: return .display(.nextLatencyScale)

        case .character(let digit)
        where digit.isWholeNumber && [.reading, .asking].contains(stage):
            return answerAction(for: digit, at: stage)

        default:
            let usual = KeyMap.action(for: key, in: state.keys.mainScreen)
            return usual == .view(.toggleSpread) ? usual : nil
        }
    }

    /// Returns the action of a digit, which answers the chapter's question. While the text is still
    /// shown, it opens the question first.
    private func answerAction(for digit: Character, at stage: ChapterState.Stage) -> Action? {
        guard let question = shown.chapter.question else { return nil }
        if stage == .reading { return .lesson(.forward) }

        guard let number = digit.wholeNumberValue else { return nil }
        let index = number - 1
        return question.choices.indices.contains(index) ? .lesson(.answer(index)) : nil
    }

    /// The action that starts the next chapter; nil in the last chapter.
    private var nextChapterAction: Action? { shown.step.nextIndex.map { .lesson(.chapter($0)) } }

    /// The action that starts the previous chapter, or starts the first chapter again.
    private var previousChapterAction: Action { .lesson(.chapter(shown.previousIndex ?? 0)) }

    /// Returns this lesson's place in the list of courses, or the top if it is not listed.
    private func selectionOfThisLesson(in state: DashboardState) -> ContentsSelection {
        let index = state.preferences.catalog.lessons.firstIndex { $0.id == shown.step.lesson.id }
        return ContentsSelection(lesson: index ?? 0)
    }

    /// The action that goes back by one still frame, from a chapter's first frame to the end of the
    /// step before it; nil at the start of the lesson.
    var backwardAction: Action? {
        if shown.previousFrame != nil { return .lesson(.back) }
        return shown.step.previous.map { .lesson(.returnTo($0)) }
    }

    // MARK: A puzzle

    /// Returns the action of `key` in a puzzle; nil if it has the same meaning as in any chapter.
    private func puzzleAction(for key: Key, at puzzle: Puzzle, in state: DashboardState) -> Action?
    {
        // ← and → turn pages, as in any chapter, unless they select nodes.
        if key == .left || key == .right, !shown.selectsWithArrows { return nil }

        let usual = KeyMap.action(for: key, in: state.keys.mainScreen)
        if let usual, let action = meaning(of: usual, in: puzzle, state) { return action }

        let hasSelection = isChoosingLink(in: state) || state.run.selectedMessage != nil
        let hasProofOrHint = puzzle.proof != nil || !shown.chapter.more.isEmpty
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

    /// Returns true if the user has chosen the first node of a link, and not yet the second.
    private func isChoosingLink(in state: DashboardState) -> Bool {
        state.run.selection.linkStart != nil
    }

    /// Returns the meaning of an action of the main screen in a puzzle; nil if it has none.
    private func meaning(of action: Action, in puzzle: Puzzle, _ state: DashboardState) -> Action? {
        // `.toggleLink` picks the selected node as one of a pair. With the second node, it adds or
        // removes their link or, if `puzzle.dragsDrop` is true, drops a message between them.
        let pickNode = Action.cluster(.toggleLink)

        switch action {
        case .menu(.open):
            // The menu's key, usually Enter, also confirms the second node of a pair.
            if isChoosingLink(in: state) { return pickNode }
            return state.menu.parameters.isEmpty ? nil : action
        case .message(.alter(.drop, nil)):
            // Without a selected message, the user can name one by its two nodes.
            let dropsByPair = puzzle.dragsDrop && state.run.selectedMessage == nil
            return dropsByPair ? pickNode : action
        case .cluster(.toggleLink):
            let allowsPairs = puzzle.dragsDrop || puzzle.changes.contains(.links)
            return allowsPairs ? pickNode : .puzzle(.refuse)
        // These actions keep their meaning.
        case .cluster(.killOrRestart), .cluster(.nextTopology), .cluster(.previousTopology),
            .cluster(.cycleBatchInterval), .selection(.move), .message, .input(.type):
            return action
        case .quit, .close, .point, .help, .menu, .input, .display, .view, .selection, .time,
            .cluster, .run, .lesson, .puzzle, .pareto, .output:
            return nil
        }
    }

    // MARK: Leaving a chapter

    /// Returns true if `action` leaves the chapter on the screen, or starts it again. The dashboard
    /// then interrupts the model, which may still be computing that chapter's results.
    ///
    /// The arrows' actions do not count, because they may stay in the chapter and need its results.
    static func leavesChapter(_ action: Action) -> Bool {
        if case .lesson(.chapter) = action { return true }
        if case .lesson(.open) = action { return true }
        if case .lesson(.step) = action { return true }
        return action == .run(.back)
    }
}
