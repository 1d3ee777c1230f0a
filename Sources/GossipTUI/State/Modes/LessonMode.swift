import Drawing
import Engine
import Formats
import Lessons

/// The dashboard's mode while a lesson is open.
///
/// `chapterState` has the chapter and its stages. In a puzzle, the user's actions on the cluster
/// are moves, and are graded.
///
/// This file applies the actions, and is the only one of the type that changes the chapter: it
/// stores a changed copy of the mode, usually through `updateChapter`. `+Keys` turns keys into
/// those actions, and `+Footer` lists the keys.
struct LessonMode: ModeBehavior, Hashable {
    @Indirect var chapterState: ChapterState

    var isPuzzle: Bool { chapterState.puzzle != nil }

    private var hasOneCluster: Bool { chapterState.scenes.count == 1 }

    var clusterNames: [String] { hasOneCluster ? [] : chapterState.scenes.map(\.name) }

    var traits: ModeTraits {
        // A chapter is a prepared run with keys of its own, and its text explains the picture.
        var traits = ModeTraits(
            hasMainKeys: false, click: .nothing, drag: .link, mayBroadcastOrStartNewRun: false,
            isUserRun: false, allowsVerdict: false, isNarrated: true, selectsMessages: false)
        traits.withholdsAnswer = chapterState.hidesCounts
        traits.latencyMeasure = chapterState.latencyMeasure

        guard let puzzle = chapterState.puzzle, let attempts = chapterState.attempts else {
            return traits
        }
        traits.commandsAreMoves = true
        traits.selectsMessages = true
        traits.click = puzzle.allowedChanges.contains(.crashes) ? .crash : .nothing
        traits.drag = puzzle.dragDropsMessage ? .drop : .link
        traits.cutsAcrossLinks = puzzle.allowedChanges.contains(.links)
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
            // Leaving the spread returns to the chapter's own view.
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
            if isPuzzle { return leaveAndShrink(in: &state) }
            return .notice("a lesson cannot be shrunk; L leaves it, and keeps its cluster")
        case .quit, .close, .mouse, .help, .menu, .input, .display, .view, .selection, .message,
            .time, .cluster, .run, .puzzle, .pareto, .output:
            return nil
        }
    }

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
    private func updateChapter(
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

    func holdsClock(at now: Instant) -> Bool {
        let showsContents = chapterState.contentsSelection != nil
        return showsContents || chapterState.stage(at: now).holdsClock
    }

    func nextStop(in state: DashboardState) -> PlaybackStop? {
        PlaybackStop(instant: chapterState.nextStopTime)
    }

    // MARK: Moving through the lesson

    /// Applies `action`; returns nil if it has the same meaning as outside a lesson.
    private func apply(_ action: LessonAction, in state: inout DashboardState) -> ActionResult? {
        switch action {
        // The key that opens a lesson also leaves it.
        case .openChapter(nil): return leave(in: &state)
        case .openChapter(let index?):
            return .perform(.openLesson(LessonStep(chapterState.step.lesson, index: index)))
        case .openLesson, .openStep: return nil
        case .returnToStep(let step): return .perform(.openLesson(step, atAnswer: true))
        case .back: return goBack(in: &state)
        case .forward: return goForward(in: &state)
        case .showContents(let selection):
            updateChapter(in: &state) { $0.contentsSelection = selection }
        case .answer(let choice): updateChapter(in: &state) { $0.answer(choice) }
        case .toggleMore: updateChapter(in: &state) { $0.showsMore.toggle() }
        case .toggleHelp: updateChapter(in: &state) { $0.showsHelp.toggle() }
        }
        return .done
    }

    /// Returns to the chapter's previous stop, and rewinds the run to it.
    private func goBack(in state: inout DashboardState) -> ActionResult {
        guard let earlier = chapterState.stateAtPreviousStop else { return .done }

        state.run.mode = .lesson(LessonMode(chapterState: earlier))
        // End any pause by the user. The run still waits, because its stage is a stop.
        state.run.clock.playback = .playing

        // Going from `asking` back to `reading` needs no rewind: both are at the same instant.
        let needsRewind = state.run.cluster.now > earlier.nextStopTime
        return needsRewind ? .perform(.seek(earlier.nextStopTime)) : .done
    }

    /// Goes to the next stop or, from the answer or a puzzle, to the lesson's next step.
    private func goForward(in state: inout DashboardState) -> ActionResult {
        if isPuzzle { return openNextStep() }

        switch chapterState.stage(at: state.run.cluster.now) {
        case .reading:
            updateChapter(in: &state) { $0.hasReadIntroduction = true }
            return .done
        case .watching, .playingToAnswer:
            // Fast-forward to the question or the answer. Marking the introduction as read skips
            // the stage `reading` on arrival, and does not change the time of the stop.
            let nextStop = Waypoint(limit: chapterState.nextStopTime, resumesPlayback: true)
            updateChapter(in: &state) { $0.hasReadIntroduction = true }
            return .perform(.advance(nextStop))
        case .asking:
            // The user skips the question.
            updateChapter(in: &state) { chapter in
                chapter.hasReadIntroduction = true
                chapter.answer(nil)
            }
            return .done
        case .answered: return openNextStep()
        }
    }

    private func openNextStep() -> ActionResult {
        guard let next = chapterState.step.next else { return .done }
        return .perform(.openLesson(next))
    }

    // MARK: Leaving

    /// Hands the chapter's cluster over to the user in the playground. A chapter with several
    /// clusters becomes a race.
    private func leave(in state: inout DashboardState) -> ActionResult {
        if chapterState.scenes.count > 1 { return leaveForRace(in: &state) }

        state.run.mode = .playground(PlaygroundMode())
        state.run.selection.linkStart = nil
        let key = state.keys.label(for: .lesson(.openChapter(nil)))
        return .notice("Try anything. \(key) opens the lesson again.")
    }

    /// Races the chapter's clusters, or starts only the first if their sizes differ.
    private func leaveForRace(in state: inout DashboardState) -> ActionResult {
        let first = chapterState.scenes[0]
        let haveSameSize = chapterState.scenes.allSatisfy {
            $0.scenario.nodeCount == first.scenario.nodeCount
        }
        guard haveSameSize else {
            state.run = state.run.forNewRun(first.scenario)
            let notice = "A race needs clusters of one size, so this is '\(first.name)' alone."
            return .perform(.start([first]), notice: notice)
        }
        return state.start(race: chapterState.scenes.map(\.scenario), names: clusterNames)
    }

    /// Leaves a puzzle to shrink its run. If the run cannot be shrunk, the puzzle stays, and the
    /// result says why.
    private func leaveAndShrink(in state: inout DashboardState) -> ActionResult {
        // Only the playground can shrink, so switch to it and try. The notice of leaving is unused.
        let puzzleRun = state.run
        _ = leave(in: &state)
        let result = state.apply(.run(.shrink))
        if case .playground(let playground) = state.run.mode, playground.shrinking.isSearching {
            return result
        }

        state.run = puzzleRun
        return result
    }

    // MARK: The focus

    // While a chapter's run plays, the dashboard moves the focus on from value to value, at moments
    // that depend on the speed of playback. But where the run stops for the chapter's text,
    // question or answer, the picture must fit that text at any speed. So the lesson chooses the
    // focus there.

    func focus(in run: RunState) -> ValueID? {
        let playbackFocus = run.selection.focus
        let isStopped = holdsClock(at: run.cluster.now)
        guard isStopped else { return playbackFocus }

        let snapshot = run.cluster.snapshot
        let isUnderLoad = snapshot.scenario.workload.rate > 0
        if isUnderLoad { return middleSpreadingValue(in: snapshot) ?? newestValue(in: snapshot) }

        // Playback stays with a complete value for some wall time. At a high speed, it may still do
        // so when the text is about a newer value.
        guard let playbackFocus else { return nil }
        let isComplete = snapshot.valueStates.state(of: playbackFocus) == .complete
        return isComplete ? newestValue(in: snapshot) : playbackFocus
    }

    /// Returns the value of median age among the recent values that are still spreading, if any.
    private func middleSpreadingValue(in snapshot: ClusterSnapshot) -> ValueID? {
        let values = snapshot.recentValues.map(\.value)
        let spreading = values.filter { snapshot.valueStates.state(of: $0).isMoving }
        return spreading.isEmpty ? nil : spreading[spreading.count / 2]
    }

    private func newestValue(in snapshot: ClusterSnapshot) -> ValueID? {
        snapshot.recentValues.last?.value
    }
}

extension ChapterState {
    /// The view that the chapter has while the spread is not shown.
    ///
    /// Lessons have their own list of views. This is the dashboard's view of the same name, or the
    /// map if there is none.
    var viewWithoutSpread: ViewKind {
        ViewKind.allCases.first { $0.rawValue == chapter.view.rawValue } ?? .map
    }
}
