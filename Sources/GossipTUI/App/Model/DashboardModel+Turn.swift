import Drawing
import Engine
import Lessons
import Search

/// A *turn* of the model: handling the keys, letting the clusters run, and copying the moment shown
/// into `state`, from which the main loop draws the next frame.
extension DashboardModel {
    /// The wall time per frame for the *control run*. After a change of settings, that hidden run
    /// simulates the same values with the old settings, so that the screen can compare the two.
    private static let controlBudget = Duration.milliseconds(20)

    /// Reacts to the keys and to the time since the last turn.
    mutating func update(_ input: DashboardInput) -> Report {
        let begin = wallClock.now
        let previous = PreviousFrame(
            isClockRunning: state.run.isClockRunning, hasBackgroundRuns: hasBackgroundRuns,
            overlay: state.run.cluster.snapshot.drawnOverlay,
            nodeCount: state.run.cluster.snapshot.scenario.nodeCount)

        applyInput(input)
        if !hasQuit {
            // A lesson's chapter is *deferred* if it is on the screen, but is yet to be simulated.
            openDeferredChapter()
            reloadLesson()
            reloadProtocols()
            passTime(input.elapsed, wasClockRunning: previous.isClockRunning)
            prepareFrame(after: previous, elapsed: input.elapsed)
        }

        return Report(
            state: state, deadline: nextTurnTime(since: begin), copiedText: copiedText,
            hasQuit: hasQuit, protocolFileSession: protocolFileSession)
    }

    /// The facts from before a turn that are needed after its keys have changed the state.
    private struct PreviousFrame {
        let isClockRunning: Bool
        /// True if a search or the load test of a race was running.
        let hasBackgroundRuns: Bool
        /// The topology on the map.
        let overlay: Overlay
        let nodeCount: Int
    }

    /// Applies the size of the terminal and the keys, and ends a notice whose time is over.
    private mutating func applyInput(_ input: DashboardInput) {
        copiedText = nil
        if let (columns, rows) = input.size {
            state.display.columns = columns
            state.display.rows = rows
        }
        if let text = input.noticeText { announce(Notice(text)) }

        // A key may export the screens of the last minute as a recording. They belong to the main
        // loop, so the model holds them only while it handles the keys.
        recentScreens = input.recentScreens ?? RecentScreens()
        pressKeys(input.keys)
        recentScreens = RecentScreens()

        state.notice.expire(at: wallClock.now)
    }

    /// Presses `keys`, until one of them quits.
    private mutating func pressKeys(_ keys: [Key]) {
        guard !keys.isEmpty else { return }

        let wasInterruptedBeforeKeys = showsInterruptedChapter
        for key in keys where !hasQuit { press(key) }

        // If the keys have not left the chapter after all, it still needs its results. Deferring it
        // makes `openDeferredChapter` simulate it again, later in this turn.
        let hasStayedInChapter = wasInterruptedBeforeKeys && showsInterruptedChapter
        if hasStayedInChapter { hasDeferredChapter = true }
    }

    /// True if the screen shows a lesson's chapter whose simulations were interrupted, and so gave
    /// no results. The main loop interrupts them as soon as it sees a key that it expects to leave
    /// the chapter. That key is then handled in the next turn.
    private var showsInterruptedChapter: Bool { state.run.mode.chapter?.isInterrupted ?? false }

    /// Lets the clusters run for the `elapsed` wall time. That time passed before this turn's keys,
    /// so it is not played if one of those keys has only just resumed playback.
    private mutating func passTime(_ elapsed: Duration, wasClockRunning: Bool) {
        // Fetching the events of real nodes, the programs under test, may advance the clusters.
        // Playback measures its speed from the time before that.
        let startTime = clusters.now
        synchronizeRealNodes()
        if wasClockRunning && state.run.isClockRunning {
            advancePlayback(by: elapsed, since: startTime)
        }

        // At the end of the intro, the default cluster starts by itself.
        if case .intro = state.run.mode, clusters.now >= Intro.end {
            perform(.run(.startPlayground))
            state.notice.prolong(at: wallClock.now)
        }
        continueLoadTest()
    }

    /// Takes a snapshot, and adds what the screen shows beside it.
    private mutating func prepareFrame(after previous: PreviousFrame, elapsed: Duration) {
        updateState(runningControlFor: Self.controlBudget)
        showNextWarning()
        state.run.clock.pacing = pacing.status(of: state.run, at: wallClock.now)
        advanceAutoplay(at: wallClock.now)

        animateLayout(from: previous.overlay, nodeCount: previous.nodeCount)
        prepareLayouts()

        let wasSimulating = previous.isClockRunning || previous.hasBackgroundRuns
        adviseOnSpeed(after: wasSimulating ? elapsed : .zero)
    }

    // MARK: Updating the state

    /// Updates the state from the clusters and the background searches.
    ///
    /// `limit` is the wall time for which the control run may continue. The default is zero, so
    /// that a key never waits for the control run. Nil means no limit.
    mutating func updateState(runningControlFor limit: Duration? = .zero) {
        var budget = TimeBudget(limit: limit, clock: wallClock)
        state.updateState(from: &clusters, runningControlWhile: { budget.hasTimeLeft() })

        pacing.plan(for: state)
        markChapterDoneIfAnswered()
        state.run.cluster.hasPreviousRun = !runStack.isEmpty
        pollParetoSearch()
        pollShrinker()
    }

    /// Starts or stops the search for the best trade-offs between cost and latency, to match the
    /// state, and collects its results.
    private mutating func pollParetoSearch() {
        if state.paretoSearch.isSearching && paretoRuns == nil {
            paretoRuns = BackgroundRuns(state.paretoSearch.remainingRuns)
        }
        state.paretoSearch.add(paretoRuns?.takeFinished() ?? [])
        if !state.paretoSearch.isSearching { paretoRuns = nil }
    }
}

/// An amount of wall time that counts from the first call of `hasTimeLeft`, so that the work before
/// that call, such as taking a snapshot, does not use it up.
private struct TimeBudget {
    /// The amount; nil for no limit.
    let limit: Duration?
    let clock: WallClock
    var firstCallTime: ContinuousClock.Instant?

    /// Returns true until `limit` has passed. With a limit of zero, even the first call is false.
    mutating func hasTimeLeft() -> Bool {
        guard let limit else { return true }
        let now = clock.now
        let start = firstCallTime ?? now
        firstCallTime = start
        return now - start < limit
    }
}
