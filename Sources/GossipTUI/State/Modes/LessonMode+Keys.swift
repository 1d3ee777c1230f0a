import Engine
import Lessons

/// The keys of a chapter, of a puzzle and of the list of courses.
///
/// A lesson has fixed keys of its own. Only the key for the spread view and a puzzle's moves come
/// from the main screen's key bindings, `state.keys.watching`.
extension LessonMode {
    /// Returns the action of `key`. Whatever is on top gets the key first: the list of keys, which
    /// any key but Ctrl-C closes, then the list of courses, a puzzle, and the chapter.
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

    private func chapterAction(for key: Key, in state: DashboardState) -> Action? {
        let stage = shown.stage(at: state.run.cluster.now)
        let nextChapter: Action? = shown.step.nextIndex.map { .lesson(.chapter($0)) }

        // A key may occur twice. Its case with a condition then comes first.
        switch key {
        case "?": return .lesson(.toggleHelp)
        case .escape where shown.showsMore: return .lesson(.toggleMore)

        // Moving between the chapter's still frames: its text, its question and its answer.
        case .enter where shown.attempts != nil:
            let isPuzzleSolved = shown.attempts?.current.isSolved ?? false
            return isPuzzleSolved ? nextChapter : nil
        case " " where !stage.isStill: return .time(.togglePause)
        case .right, .enter, " ": return .lesson(.forward)
        case .left: return backward
        // Many remotes for presenters send these keys instead of arrows.
        case .pageDown where state.preferences.isForProjector: return .lesson(.forward)
        case .pageUp where state.preferences.isForProjector: return backward

        // Moving between chapters, and leaving.
        case .backspace, .pageUp, "p": return .lesson(.chapter(shown.previousIndex ?? 0))
        case .pageDown, "n": return nextChapter
        case .escape, "u": return .run(.back)
        case "R": return .lesson(.chapter(shown.step.index))
        case "L": return .lesson(.chapter(nil))
        case "c":
            let index = state.preferences.catalog.lessons.firstIndex {
                $0.id == shown.step.lesson.id
            }
            return .lesson(.showContents(ContentsSelection(lesson: index ?? 0)))

        // The text and the picture.
        case "m" where stage == .answered && !shown.chapter.more.isEmpty:
            return .lesson(.toggleMore)
        case "m" where stage == .asking: return .lesson(.toggleMore)
        case "y" where shown.chapter.view.hasCurves: return .display(.nextLatencyScale)

        // A digit answers the question. While the text is still shown, it opens the question first.
        case .character(let character) where stage == .reading && character.isWholeNumber:
            return shown.chapter.question == nil ? nil : .lesson(.forward)
        case .character(let character) where stage == .asking && character.isWholeNumber:
            let choice = (character.wholeNumberValue ?? 0) - 1
            let count = shown.chapter.question?.choices.count ?? 0
            return (0..<count).contains(choice) ? .lesson(.answer(choice)) : nil

        default:
            let usual = KeyMap.action(for: key, in: state.keys.watching)
            return usual == .view(.toggleSpread) ? usual : nil
        }
    }

    /// The action that goes back by one still frame; nil at the start of the lesson.
    var backward: Action? {
        if shown.previousFrame != nil { return .lesson(.back) }
        return shown.step.previous.map { .lesson(.returnTo($0)) }
    }

    // MARK: A puzzle

    /// Returns the action of `key` in a puzzle; nil if it has the same meaning as in any chapter.
    private func puzzleAction(for key: Key, at puzzle: Puzzle, in state: DashboardState) -> Action?
    {
        // These arrows move through the lesson, unless they select nodes by now.
        if key == .left || key == .right, !shown.selectsWithArrows { return nil }

        let usual = KeyMap.action(for: key, in: state.keys.watching)
        if let usual, let move = move(for: usual, at: puzzle, in: state) { return move }

        let hasSelection = state.run.selection.linkStart != nil || state.run.selectedMessage != nil
        switch key {
        case .escape where hasSelection: return .close
        case " ": return .puzzle(.replay)
        case "u", .backspace: return .puzzle(.undo)
        case "R": return .puzzle(.reset)
        case "s": return .output(.share)
        case "m" where puzzle.proof != nil || !shown.chapter.more.isEmpty:
            return .lesson(.toggleMore)
        default: return nil
        }
    }

    /// Returns the meaning of an action of the main screen in a puzzle; nil if it has none.
    private func move(for action: Action, at puzzle: Puzzle, in state: DashboardState) -> Action? {
        switch action {
        // The menu's key completes a link whose first node is marked.
        case .menu(.open) where state.run.selection.linkStart != nil: .cluster(.toggleLink)
        case .menu(.open) where state.menu.parameters.isEmpty: nil
        // Without a selected message, the user picks two nodes, as for a link, to drop a message.
        case .message(.alter(.drop, nil))
        where puzzle.dragsDrop && state.run.selectedMessage == nil: .cluster(.toggleLink)
        case .cluster(.toggleLink) where !puzzle.dragsDrop && !puzzle.changes.contains(.links):
            .puzzle(.refuse)
        // These actions keep their meaning.
        case .cluster(.toggleLink), .cluster(.killOrRestart), .cluster(.nextTopology),
            .cluster(.previousTopology), .cluster(.cycleBatchInterval), .selection(.move), .message,
            .menu(.open), .input(.type):
            action
        case .quit, .close, .point, .help, .menu, .input, .display, .view, .selection, .time,
            .cluster, .run, .lesson, .puzzle, .pareto, .output:
            nil
        }
    }

    // MARK: The list of courses

    /// Returns the action of `key` in the list of courses. Up and down choose a lesson while
    /// `selection.step` is nil, and otherwise a step of that lesson: a chapter or its puzzle.
    private func contentsAction(
        for key: Key, at selection: ContentsSelection, in state: DashboardState
    )
        -> Action?
    {
        let lessons = state.preferences.catalog.lessons
        let lesson = lessons[selection.lesson]
        var next = selection
        switch key {
        case .escape, "c": return .lesson(.showContents(nil))
        case .enter, " ": return opening(selection, in: state)
        case .left, "h": next.step = nil
        case .right, "l", .control("i"):
            // Enter the lesson's steps at the chapter where the user left off.
            let index = state.preferences.catalog.progress.resumption(of: lesson)
            next.step = selection.step ?? lesson.steps.firstIndex { $0.index == index }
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
    func opening(_ selection: ContentsSelection, in state: DashboardState) -> Action {
        let lesson = state.preferences.catalog.lessons[selection.lesson]
        guard let step = selection.step else { return .lesson(.open(lesson, chapter: nil)) }
        return .lesson(.step(lesson.steps[step]))
    }

    // MARK: Leaving a chapter

    /// Returns true if `action` leaves the chapter on the screen, or starts it again. The arrows do
    /// not count, because they may move within a chapter that is still being opened.
    static func leavesChapter(_ action: Action) -> Bool {
        if case .lesson(.chapter) = action { return true }
        if case .lesson(.open) = action { return true }
        if case .lesson(.step) = action { return true }
        return action == .run(.back)
    }
}
