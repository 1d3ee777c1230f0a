import Engine
import Lessons

/// The keys of a chapter, of a puzzle and of the list of courses.
extension LessonMode {
    func action(for key: Key, in state: DashboardState) -> Action? {
        if key == .control("c") { return .quit }
        if shown.showsHelp { return .lesson(.toggleHelp) }
        if key == "q" { return .quit }
        if let selection = shown.contents { return action(for: key, at: selection, in: state) }
        if let puzzle = shown.puzzle, let action = action(for: key, at: puzzle, in: state) {
            return action
        }
        let stage = shown.stage(at: state.run.cluster.now)
        let next: Action? = shown.step.nextIndex.map { .lesson(.chapter($0)) }
        switch key {
        case "?": return .lesson(.toggleHelp)
        case .escape where shown.showsMore: return .lesson(.toggleMore)
        case .enter where shown.attempts != nil:
            return shown.attempts?.current.isSolved == true ? next : nil
        case " " where !stage.isStill: return .time(.togglePause)
        case .right, .enter, " ": return .lesson(.forward)
        case .left: return backward
        // Many remotes for presenters send these keys instead of arrows.
        case .pageDown where state.preferences.isForProjector: return .lesson(.forward)
        case .pageUp where state.preferences.isForProjector: return backward
        case .backspace, .pageUp, "p": return .lesson(.chapter(shown.previousIndex ?? 0))
        case .pageDown, "n": return next
        case .escape, "u": return .run(.back)
        case "R": return .lesson(.chapter(shown.step.index))
        case "m" where stage == .answered && !shown.chapter.more.isEmpty:
            return .lesson(.toggleMore)
        case "m" where stage == .asking: return .lesson(.toggleMore)
        case "c":
            let index = state.preferences.catalog.lessons.firstIndex {
                $0.id == shown.step.lesson.id
            }
            return .lesson(.showContents(ContentsSelection(lesson: index ?? 0)))
        case "y" where shown.chapter.view.hasCurves: return .display(.nextLatencyScale)
        case "L": return .lesson(.chapter(nil))
        // An answer needs its question first.
        case .character(let character) where stage == .reading && character.isWholeNumber:
            return shown.chapter.question.map { _ in .lesson(.forward) }
        case .character(let character) where stage == .asking && character.isWholeNumber:
            let choice = (character.wholeNumberValue ?? 0) - 1
            let count = shown.chapter.question?.choices.count ?? 0
            return (0..<count).contains(choice) ? .lesson(.answer(choice)) : nil
        default:
            let usual = KeyMap.action(for: key, in: state.keys.watching)
            return usual == .view(.toggleSpread) ? usual : nil
        }
    }

    /// The action that goes back by one frame; nil at the start of the lesson.
    var backward: Action? {
        if shown.previousFrame != nil { return .lesson(.back) }
        return shown.step.previous.map { .lesson(.returnTo($0)) }
    }

    /// Returns the action of `key` in a puzzle; nil if it has the same meaning as in any chapter.
    private func action(for key: Key, at puzzle: Puzzle, in state: DashboardState) -> Action? {
        if key == .left || key == .right, !shown.selectsWithArrows { return nil }

        let usual = KeyMap.action(for: key, in: state.keys.watching)
        if let usual, let move = move(for: usual, at: puzzle, in: state) { return move }
        switch key {
        case .escape where state.run.selection.linkStart != nil || state.run.selectedMessage != nil:
            return .close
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
        case .menu(.open) where state.run.selection.linkStart != nil: .cluster(.toggleLink)
        case .menu(.open) where state.menu.parameters.isEmpty: nil
        case .message(.alter(.drop, nil))
        where puzzle.dragsDrop && state.run.selectedMessage == nil: .cluster(.toggleLink)
        case .cluster(.toggleLink) where !puzzle.dragsDrop && !puzzle.changes.contains(.links):
            .puzzle(.refuse)
        case .cluster(.toggleLink), .cluster(.killOrRestart), .cluster(.nextTopology),
            .cluster(.previousTopology), .cluster(.cycleBatchInterval), .selection(.move), .message,
            .menu(.open), .input(.type):
            action
        case .quit, .close, .point, .help, .menu, .input, .display, .view, .selection, .time,
            .cluster, .run, .lesson, .puzzle, .pareto, .output:
            nil
        }
    }

    private func action(for key: Key, at selection: ContentsSelection, in state: DashboardState)
        -> Action?
    {
        let lessons = state.preferences.catalog.lessons
        let shown = lessons[selection.lesson]
        var next = selection
        switch key {
        case .escape, "c": return .lesson(.showContents(nil))
        case .enter, " ": return opening(selection, in: state)
        case .left, "h": next.step = nil
        case .right, "l", .control("i"):
            let index = state.preferences.catalog.progress.resumption(of: shown)
            next.step = selection.step ?? shown.steps.firstIndex { $0.index == index }
        case .up, "k", .down, "j":
            let offset = key == .up || key == "k" ? -1 : 1
            if let step = selection.step {
                next.step = min(max(0, step + offset), shown.steps.count - 1)
            } else {
                next.lesson = min(max(0, selection.lesson + offset), lessons.count - 1)
            }
        default: return nil
        }
        return .lesson(.showContents(next))
    }

    func opening(_ selection: ContentsSelection, in state: DashboardState) -> Action {
        let lesson = state.preferences.catalog.lessons[selection.lesson]
        return .lesson(
            selection.step.map { .step(lesson.steps[$0]) } ?? .open(lesson, chapter: nil))
    }

    /// Returns true if `action` leaves the chapter on the screen, or starts it again. The arrows do
    /// not count, because they may move within a chapter that is still being opened.
    static func leavesChapter(_ action: Action) -> Bool {
        if case .lesson(.chapter) = action { return true }
        if case .lesson(.open) = action { return true }
        if case .lesson(.step) = action { return true }
        return action == .run(.back)
    }
}
