import Engine
import Lessons

/// Moving through a lesson, and leaving it.
///
/// A lesson is a sequence of *steps*, each a chapter or a puzzle. A chapter plays a run, and
/// `.forward` and `.back` move between the stages at which that run stops:
///
///     stage             the run   the user
///     watching          plays     reads the chapter's introduction
///     reading           stops     finishes the introduction, before the question replaces it
///     asking            stops     chooses an answer; the run is at the same instant as in reading
///     playingToAnswer   plays     watches the rest of the run
///     answered          stops     reads the answer
///
/// `self` is a copy of `state.run.mode`, and `updateChapter` stores a changed copy there.
extension LessonMode {
    // MARK: Moving through the lesson

    /// Applies `action`; returns nil if it has the same meaning as outside a lesson.
    func apply(_ action: LessonAction, in state: inout DashboardState) -> ActionResult? {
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

    /// Asks the model to open the next chapter or puzzle; does nothing at the lesson's end.
    private func openNextStep() -> ActionResult {
        guard let next = chapterState.step.next else { return .done }
        return .perform(.openLesson(next))
    }

    // MARK: Leaving

    /// Hands the chapter's cluster over to the user in the playground, the main screen. A chapter
    /// with several clusters (its `scenes`) becomes a race, which runs them side by side.
    private func leave(in state: inout DashboardState) -> ActionResult {
        if chapterState.scenes.count > 1 { return leaveForRace(in: &state) }

        state.run.mode = .playground(PlaygroundMode())
        // Forget a link of which the user has chosen only the first node.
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
            // Reset the screen's state for the new run, which the effect starts.
            state.run = state.run.forNewRun(first.scenario)
            let notice = "A race needs clusters of one size, so this is '\(first.name)' alone."
            return .perform(.start([first]), notice: notice)
        }
        return state.start(race: chapterState.scenes.map(\.scenario), names: clusterNames)
    }

    /// Leaves a puzzle to *shrink* its run, that is, to search for a minimal run that fails in the
    /// same way. If the run cannot be shrunk, the puzzle stays, and the result says why.
    func leaveAndShrink(in state: inout DashboardState) -> ActionResult {
        // Only the playground can shrink, so switch to it and try. The notice of leaving is unused.
        let puzzleRun = state.run
        _ = leave(in: &state)
        let result = state.apply(.run(.shrink))
        if case .playground(let playground) = state.run.mode, playground.shrinking.isSearching {
            return result
        }

        // No search has begun, so return to the puzzle.
        state.run = puzzleRun
        return result
    }
}
