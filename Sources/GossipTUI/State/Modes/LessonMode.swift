import Drawing
import Engine
import Formats
import Lessons

/// A chapter of a lesson, which may be a puzzle or show several clusters.
///
/// A chapter plays a run, and stops at up to three *still frames*. `.forward` and `.back` move
/// between them, through the stages of `ChapterState`:
///
///     watching ─▶ reading ─▶ asking ─▶ answering ─▶ answered
///                 (text)    (question)              (answer)
///
/// In a puzzle, the usual actions on the cluster are *moves*, which the model grades. The keys and
/// the footer are in the extensions of this type.
struct LessonMode: ModeBehavior, Hashable {
    /// The chapter on the screen, and the user's progress in it.
    @Indirect var shown: ChapterState

    var clusterNames: [String] { shown.scenes.count == 1 ? [] : shown.scenes.map(\.name) }

    var traits: ModeTraits {
        var traits = ModeTraits(
            hasMainKeys: false, click: .nothing, drag: .link, demonstratesCommands: false,
            isUserRun: false, isJudged: false, isNarrated: true, selectsMessages: false)
        traits.withholdsAnswer = shown.hidesCounts
        traits.latencyMeasure = shown.latencyMeasure

        guard let puzzle = shown.puzzle, let attempts = shown.attempts else { return traits }
        traits.commandsAreMoves = true
        traits.selectsMessages = true
        traits.click = puzzle.changes.contains(.crashes) ? .crash : .nothing
        traits.drag = puzzle.dragsDrop ? .drop : .link
        traits.cutsAcrossLinks = puzzle.changes.contains(.links)
        traits.drops = attempts.current.attempt.drops
        return traits
    }

    // MARK: Actions

    func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        switch action {
        case .lesson(let action): return apply(action, in: &state)
        case .help(.toggle): return apply(.toggleHelp, in: &state)
        case .display(.nextLatencyScale):
            updateChapter(in: &state) { $0.chosenMeasure = shown.measure.other }
            return .done
        case .view(.toggleSpread) where state.run.views.showsSpread:
            state.run.views.spread.isShown = false
            state.run.views.open(shown.viewWithoutSpread)
            return .done
        case .selection(.move), .cluster(.toggleLink):
            // These actions keep their usual effects. The lesson only notes the keyboard's use.
            updateChapter(in: &state) { $0.hasSelectedByKey = true }
            return nil
        case .input(.runLine) where isTypingSeveralMoves(in: state):
            return .perform(.puzzle(.add(state.input.takeCommand())))
        case .menu(.change) where needsTypedValue(state.run.views.menuRow, in: state):
            return state.apply(.menu(.typeValue))
        case .run(.reset) where shown.puzzle != nil: return .perform(.puzzle(.reset))
        case .run(.shrink) where shown.puzzle != nil: return leaveAndShrink(in: &state)
        case .run(.shrink):
            return .notice("a lesson cannot be shrunk; L leaves it, and keeps its cluster")
        case .quit, .close, .point, .help, .menu, .input, .display, .view, .selection, .message,
            .time, .cluster, .run, .puzzle, .pareto, .output:
            return nil
        }
    }

    /// Returns true if the command line of a puzzle has a list of moves, separated by commas.
    private func isTypingSeveralMoves(in state: DashboardState) -> Bool {
        guard shown.puzzle != nil, let line = state.input.popup.commandLine else { return false }
        return line.text.contains(",")
    }

    /// Returns true if a row of the menu is active, but has no list of values to step through.
    private func needsTypedValue(_ row: Parameter, in state: DashboardState) -> Bool {
        row.steps.isEmpty && state.menu.inactiveReason(of: row) == nil
    }

    /// Replaces the mode in `state` with this mode, after a `change` to its chapter.
    private func updateChapter(
        in state: inout DashboardState, _ change: (inout ChapterState) -> Void
    ) {
        var next = self
        change(&next.shown)
        state.run.mode = .lesson(next)
    }

    /// Applies `action`; returns nil if it has the same meaning as outside a lesson.
    private func apply(_ action: LessonAction, in state: inout DashboardState) -> ActionResult? {
        switch action {
        case .chapter(nil): return leave(in: &state)
        case .chapter(let index?):
            return .perform(.openLesson(LessonStep(shown.step.lesson, index: index)))
        case .open, .step: return nil
        case .returnTo(let step): return .perform(.openLesson(step, atAnswer: true))
        case .back: return goBack(in: &state)
        case .forward: return goForward(in: &state)
        case .showContents(let selection): updateChapter(in: &state) { $0.contents = selection }
        case .answer(let choice): updateChapter(in: &state) { $0.answer(choice) }
        case .toggleMore: updateChapter(in: &state) { $0.showsMore.toggle() }
        case .toggleHelp: updateChapter(in: &state) { $0.showsHelp.toggle() }
        }
        return .done
    }

    /// Returns to the chapter's previous still frame, and rewinds the run to it.
    private func goBack(in state: inout DashboardState) -> ActionResult {
        guard let earlier = shown.previousFrame else { return .done }

        state.run.mode = .lesson(LessonMode(shown: earlier))
        state.run.clock.playback = .playing
        return state.run.cluster.now > earlier.stop ? .perform(.seek(earlier.stop)) : .done
    }

    /// Goes to the next still frame or, from the answer or a puzzle, to the lesson's next step.
    private func goForward(in state: inout DashboardState) -> ActionResult {
        guard shown.puzzle == nil else { return openingNextStep }

        switch shown.stage(at: state.run.cluster.now) {
        case .reading:
            updateChapter(in: &state) { $0.hasReadIntroduction = true }
            return .done
        case .watching, .answering:
            updateChapter(in: &state) { $0.hasReadIntroduction = true }
            return .perform(.advance(Waypoint(limit: shown.stop, resumesPlayback: true)))
        case .asking:
            // The user skips the question.
            updateChapter(in: &state) { chapter in
                chapter.hasReadIntroduction = true
                chapter.answer(nil)
            }
            return .done
        case .answered: return openingNextStep
        }
    }

    /// The result that opens the next chapter or puzzle; it does nothing at the lesson's end.
    private var openingNextStep: ActionResult { .perform(shown.step.next.map { .openLesson($0) }) }

    // MARK: Leaving

    /// Keeps the chapter's cluster running in the playground, or races its clusters.
    private func leave(in state: inout DashboardState) -> ActionResult {
        guard clusterNames.isEmpty else { return leaveForRace(in: &state) }

        state.run.mode = .playground(PlaygroundMode())
        state.run.selection.linkStart = nil
        let key = state.keys.label(for: .lesson(.chapter(nil)))
        return .notice("Try anything. \(key) opens the lesson again.")
    }

    /// Races the chapter's clusters, or starts only the first if their sizes differ.
    private func leaveForRace(in state: inout DashboardState) -> ActionResult {
        let first = shown.scenes[0]
        let haveSameSize = shown.scenes.allSatisfy {
            $0.scenario.nodeCount == first.scenario.nodeCount
        }
        guard haveSameSize else {
            state.run = state.run.next(first.scenario)
            let notice = "A race needs clusters of one size, so this is '\(first.name)' alone."
            return .perform(.start([first]), notice: notice)
        }
        return state.start(race: shown.scenes.map(\.scenario), names: clusterNames)
    }

    /// Leaves a puzzle to shrink its run, or else stays and says why the run cannot be shrunk.
    private func leaveAndShrink(in state: inout DashboardState) -> ActionResult {
        // Only the playground can shrink, so try it there, and come back if no search has begun.
        let previous = state.run
        _ = leave(in: &state)
        let result = state.apply(.run(.shrink))
        if case .playground(let next) = state.run.mode, next.shrinking.isSearching { return result }

        state.run = previous
        return result
    }

    func close(in state: inout DashboardState) -> ActionResult { .perform(.popRun()) }

    // MARK: The menu, undo and the clock

    /// A puzzle has only the settings that it allows.
    func parameters(in state: DashboardState) -> [Parameter] {
        (shown.puzzle?.changes ?? []).compactMap { Setting.named($0.name) }.map(Parameter.init)
    }

    /// A chapter is not kept when the next opens, so undo returns to the run before the lesson.
    func isKept(after effect: Effect) -> Bool {
        if case .openLesson = effect { false } else { true }
    }

    /// The clock stops at the text, the question and the answer, and behind the list of courses.
    func holdsClock(at now: Instant) -> Bool {
        shown.contents != nil || shown.stage(at: now).isStill
    }

    /// Returns the value that the map follows. While the run plays, that is the usual focus.
    ///
    /// Under load, a still frame shows the middle one of the values that are still spreading, or
    /// else the newest. It is then the same, however the run was played.
    func focus(in run: RunState) -> ValueID? {
        guard holdsClock(at: run.cluster.now) else { return run.selection.focus }

        let snapshot = run.cluster.snapshot
        let values = snapshot.recentValues.map(\.value)
        let isUnderLoad = snapshot.scenario.workload.rate > 0
        guard isUnderLoad else {
            guard let focus = run.selection.focus else { return nil }
            // At a high speed, a finished value would outstay the newer value of this frame.
            let isFinished = snapshot.valueStates.state(of: focus) == .complete
            return isFinished ? values.last : focus
        }

        let moving = values.filter { snapshot.valueStates.state(of: $0).isMoving }
        return moving.isEmpty ? values.last : moving[moving.count / 2]
    }

    func nextStop(in state: DashboardState) -> PlaybackStop? { PlaybackStop(instant: shown.stop) }
}

extension ChapterState {
    /// The view that the chapter has while the spread, a value's broadcast tree, is not shown.
    var viewWithoutSpread: ViewKind {
        ViewKind.allCases.first { $0.rawValue == chapter.view.rawValue } ?? .map
    }
}
