import Drawing
import Engine
import Formats
import Lessons

/// A chapter of a lesson, which may be a puzzle or show several clusters.
///
/// In a puzzle, the usual actions on the cluster are moves, which the model grades.
struct LessonMode: ModeBehavior, Hashable {
    @Indirect var shown: ChapterState

    var clusterNames: [String] { shown.scenes.count == 1 ? [] : shown.scenes.map(\.name) }

    var traits: ModeTraits {
        var traits = ModeTraits(
            hasMainKeys: false, click: .nothing, drag: .link, demonstratesCommands: false,
            isUserRun: false, isJudged: false, isNarrated: true, selectsMessages: false)
        traits.withholdsAnswer = shown.hidesCounts
        traits.latencyMeasure = shown.latencyMeasure
        guard let puzzle = shown.puzzle, let attempts = shown.attempts else { return traits }
        (traits.commandsAreMoves, traits.selectsMessages) = (true, true)
        traits.click = puzzle.changes.contains(.crashes) ? .crash : .nothing
        traits.drag = puzzle.dragsDrop ? .drop : .link
        traits.cutsAcrossLinks = puzzle.changes.contains(.links)
        traits.drops = attempts.current.attempt.drops
        return traits
    }

    func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        switch action {
        case .lesson(let action): return apply(action, in: &state)
        case .help(.toggle): return apply(.toggleHelp, in: &state)
        case .display(.nextLatencyScale):
            var next = self
            next.shown.chosenMeasure = shown.measure.other
            state.run.mode = .lesson(next)
            return .done
        case .view(.toggleSpread) where state.run.views.showsSpread:
            state.run.views.spread.isShown = false
            state.run.views.open(shown.viewWithoutSpread)
            return .done
        case .selection(.move), .cluster(.toggleLink):
            // These actions keep their usual effects. The lesson only notes the keyboard's use.
            var next = self
            next.shown.hasSelectedByKey = true
            state.run.mode = .lesson(next)
            return nil
        case .input(.runLine)
        where shown.puzzle != nil && state.input.popup.commandLine?.text.contains(",") == true:
            return .perform(.puzzle(.add(state.input.takeCommand())))
        case .menu(.change)
        where state.run.views.menuRow.steps.isEmpty
            && state.menu.inactiveReason(of: state.run.views.menuRow) == nil:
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

    private func apply(_ action: LessonAction, in state: inout DashboardState) -> ActionResult? {
        var next = self
        switch action {
        case .chapter(nil): return leave(in: &state)
        case .chapter(let index?):
            return .perform(.openLesson(LessonStep(shown.step.lesson, index: index)))
        case .open, .step: return nil
        case .returnTo(let step): return .perform(.openLesson(step, atAnswer: true))
        case .back:
            guard let earlier = shown.previousFrame else { return .done }
            next.shown = earlier
            state.run.mode = .lesson(next)
            state.run.clock.playback = .playing
            return state.run.cluster.now > earlier.stop ? .perform(.seek(earlier.stop)) : .done
        case .showContents(let selection): next.shown.contents = selection
        case .answer(let choice): next.shown.answer(choice)
        case .toggleMore: next.shown.showsMore.toggle()
        case .toggleHelp: next.shown.showsHelp.toggle()
        case .forward where shown.puzzle != nil:
            return .perform(shown.step.next.map { .openLesson($0) })
        case .forward:
            next.shown.hasReadIntroduction = true
            switch shown.stage(at: state.run.cluster.now) {
            case .reading: break
            case .watching, .answering:
                state.run.mode = .lesson(next)
                return .perform(.advance(Waypoint(limit: shown.stop, resumesPlayback: true)))
            case .asking: next.shown.answer(nil)
            case .answered: return .perform(shown.step.next.map { .openLesson($0) })
            }
        }
        state.run.mode = .lesson(next)
        return .done
    }

    /// Keeps the chapter's cluster running in the playground, or races its clusters.
    private func leave(in state: inout DashboardState) -> ActionResult {
        guard clusterNames.isEmpty else {
            let first = shown.scenes[0]
            guard shown.scenes.allSatisfy({ $0.scenario.nodeCount == first.scenario.nodeCount })
            else {
                state.run = state.run.next(first.scenario)
                let notice = "A race needs clusters of one size, so this is '\(first.name)' alone."
                return .perform(.start([first]), notice: notice)
            }
            return state.start(race: shown.scenes.map(\.scenario), names: clusterNames)
        }
        state.run.mode = .playground(PlaygroundMode())
        state.run.selection.linkStart = nil
        let key = state.keys.label(for: .lesson(.chapter(nil)))
        return .notice("Try anything. \(key) opens the lesson again.")
    }

    /// Leaves a puzzle to shrink its run, or else stays and says why the run cannot be shrunk.
    private func leaveAndShrink(in state: inout DashboardState) -> ActionResult {
        let previous = state.run
        _ = leave(in: &state)
        let result = state.apply(.run(.shrink))
        if case .playground(let next) = state.run.mode, next.shrinking.isSearching { return result }

        state.run = previous
        return result
    }

    func close(in state: inout DashboardState) -> ActionResult { .perform(.popRun()) }

    /// A puzzle has only the settings that it allows.
    func parameters(in state: DashboardState) -> [Parameter] {
        (shown.puzzle?.changes ?? []).compactMap { Setting.named($0.name) }.map(Parameter.init)
    }

    /// All chapters return to the run before the lesson.
    func isKept(after effect: Effect) -> Bool {
        if case .openLesson = effect { false } else { true }
    }

    /// The clock stops at the text, the question and the answer, and behind the list of courses.
    func holdsClock(at now: Instant) -> Bool {
        shown.contents != nil || shown.stage(at: now).isStill
    }

    /// Under load, a still frame shows a value halfway through its spread, or else the newest. It
    /// is then the same, however the run was played.
    func focus(in run: RunState) -> ValueID? {
        guard holdsClock(at: run.cluster.now) else { return run.selection.focus }

        let snapshot = run.cluster.snapshot
        let values = snapshot.recentValues.map(\.value)
        guard snapshot.scenario.workload.rate > 0 else {
            // At a high speed, a finished value would outstay the newer value of this frame.
            let isFinished =
                run.selection.focus.map { snapshot.valueStates.state(of: $0) }
                == .complete
            return isFinished ? values.last : run.selection.focus
        }

        let moving = values.filter { snapshot.valueStates.state(of: $0).isMoving }
        return moving.isEmpty ? values.last : moving[moving.count / 2]
    }

    func nextStop(in state: DashboardState) -> PlaybackStop? { PlaybackStop(instant: shown.stop) }
}

extension ChapterState {
    /// The view that the chapter has while the spread is not shown.
    var viewWithoutSpread: ViewKind {
        ViewKind.allCases.first { $0.rawValue == chapter.view.rawValue } ?? .map
    }
}
