import Drawing
import Engine
import Formats
import Lessons

/// The dashboard's mode while a lesson is open.
///
/// A lesson is a sequence of chapters. A chapter plays a prepared run of one or more clusters. The
/// run may stop for a question, and then plays on to reveal the answer. Some chapters end with a
/// *puzzle*, in which the user's actions on the cluster are *moves*, and are graded.
///
/// The mode is a value that is stored in `state.run.mode`, so its methods do not mutate `self`.
/// They store a changed copy there, usually through `updateChapter`.
///
/// `LessonMode+Navigation.swift` has the actions that go forward and back, and leave the lesson.
struct LessonMode: ModeBehavior, Hashable {
    /// The chapter on the screen, and the user's progress in it.
    @Indirect var chapterState: ChapterState

    /// True if the chapter's puzzle is on the screen.
    var isPuzzle: Bool { chapterState.puzzle != nil }

    /// True if the chapter shows one cluster. Each of its `scenes` is a cluster with a name.
    private var hasOneCluster: Bool { chapterState.scenes.count == 1 }

    var clusterNames: [String] { hasOneCluster ? [] : chapterState.scenes.map(\.name) }

    var traits: ModeTraits {
        // A chapter is a prepared run with keys of its own, and its text explains the picture.
        var traits = ModeTraits(
            hasMainKeys: false, click: .nothing, drag: .link, mayBroadcastOrStartNewRun: false,
            isUserRun: false, allowsVerdict: false, isNarrated: true, selectsMessages: false)
        traits.withholdsAnswer = chapterState.hidesCounts
        traits.latencyMeasure = chapterState.latencyMeasure

        // In a puzzle, the mouse makes the kinds of moves that `puzzle.changes` allows.
        guard let puzzle = chapterState.puzzle, let attempts = chapterState.attempts else {
            return traits
        }
        traits.commandsAreMoves = true
        traits.selectsMessages = true
        traits.click = puzzle.allowedChanges.contains(.crashes) ? .crash : .nothing
        // A drag from node to node either drops a message between them, or changes their link.
        traits.drag = puzzle.dragDropsMessage ? .drop : .link
        traits.cutsAcrossLinks = puzzle.allowedChanges.contains(.links)
        // The map marks the messages that the user has dropped in this attempt at the puzzle.
        let currentAttempt = attempts.current.attempt
        traits.drops = currentAttempt.drops
        return traits
    }

    // MARK: Actions

    func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        switch action {
        case .lesson(let action): return apply(action, in: &state)
        case .help(.toggle): return apply(.toggleHelp, in: &state)
        case .display(.nextLatencyScale):
            // A lesson reuses this key to switch what its curves count: the nodes that have the
            // value, or those that lack it.
            updateChapter(in: &state) { $0.chosenCurveMeasure = $0.curveMeasure.other }
            return .done
        case .view(.toggleSpread) where state.run.views.showsSpread:
            // Leaving the spread, a value's broadcast tree, returns to the chapter's own view.
            state.run.views.spread.isShown = false
            state.run.views.open(chapterState.viewWithoutSpread)
            return .done
        case .selection(.move), .cluster(.pickLinkEnd):
            // From now on, ← and → select the nodes of a puzzle, and no longer turn pages.
            // Returning nil lets the action have its usual effect too.
            updateChapter(in: &state) { $0.hasSelectedByKey = true }
            return nil
        case .input(.runLine) where isTypingSeveralMoves(in: state):
            // The puzzle parses a list of moves itself. A single move needs no case here: it runs
            // as an ordinary command, and in a puzzle such commands count as moves.
            let moves = state.input.takeCommand()
            return .perform(.puzzle(.add(moves)))
        case .menu(.change) where needsTypedValue(state.run.views.menuRow, in: state):
            return state.apply(.menu(.typeValue))
        case .run(.reset) where isPuzzle: return .perform(.puzzle(.reset))
        case .run(.shrink):
            // To shrink a run is to search for a smaller run with the same failure.
            if isPuzzle { return leaveAndShrink(in: &state) }
            return .notice("a lesson cannot be shrunk; L leaves it, and keeps its cluster")
        case .quit, .close, .mouse, .help, .menu, .input, .display, .view, .selection, .message,
            .time, .cluster, .run, .puzzle, .pareto, .output:
            return nil
        }
    }

    /// Returns true if the command line of a puzzle has a list of moves, separated by commas.
    private func isTypingSeveralMoves(in state: DashboardState) -> Bool {
        guard isPuzzle, let line = state.input.popup.commandLine else { return false }
        return line.text.contains(",")
    }

    /// Returns true if the user may change a row of the menu, but it has no list of values to
    /// choose from.
    private func needsTypedValue(_ row: Parameter, in state: DashboardState) -> Bool {
        let hasValueList = !row.steps.isEmpty
        return !hasValueList && state.menu.inactiveReason(of: row) == nil
    }

    /// Replaces the mode in `state` with this mode, after a `change` to its chapter.
    func updateChapter(
        in state: inout DashboardState, _ change: (inout ChapterState) -> Void
    ) {
        var next = self
        change(&next.chapterState)
        state.run.mode = .lesson(next)
    }

    /// Discards the chapter's run, and returns to the run from before the lesson.
    func close(in state: inout DashboardState) -> ActionResult { .perform(.popRun()) }

    // MARK: The menu, undo and the clock

    /// Returns the settings that a puzzle lets the user change; none outside a puzzle.
    func parameters(in state: DashboardState) -> [Parameter] {
        let allowedChanges = chapterState.puzzle?.allowedChanges ?? []
        return allowedChanges.compactMap { Setting.named($0.name) }.map(Parameter.init)
    }

    /// Returns true if this chapter is saved for undo when `effect` replaces it. It is not saved
    /// when another chapter opens, so that undo returns to the run from before the lesson.
    func keepsRun(after effect: Effect) -> Bool {
        if case .openLesson = effect { false } else { true }
    }

    /// Returns true while the run has stopped for the user, or the table of contents is open.
    func holdsClock(at now: Instant) -> Bool {
        let showsContents = chapterState.contentsSelection != nil
        return showsContents || chapterState.stage(at: now).holdsClock
    }

    func nextStop(in state: DashboardState) -> PlaybackStop? {
        PlaybackStop(instant: chapterState.nextStopTime)
    }
}

extension ChapterState {
    /// The view that the chapter has while the spread, a value's broadcast tree, is not shown.
    ///
    /// Lessons have their own list of views. This is the dashboard's view of the same name, or the
    /// map if there is none.
    var viewWithoutSpread: ViewKind {
        ViewKind.allCases.first { $0.rawValue == chapter.view.rawValue } ?? .map
    }
}
