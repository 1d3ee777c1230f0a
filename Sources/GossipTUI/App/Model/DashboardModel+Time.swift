import Drawing
import Engine
import Lessons

/// Scheduling the model's next turn, and the updates that follow the wall clock: the animation of
/// the map, the advice on speed, an autoplaying lesson and the load test of a race.
///
/// A *turn* is one call of `update`.
extension DashboardModel {
    /// The time between two frames while nothing but a clock changes.
    private static let idleFrameInterval = Duration.milliseconds(100)
    /// The wall time per frame for the load test of a race.
    private static let loadTestBudget = Duration.milliseconds(12)
    /// The polling interval for changes to the program of real nodes.
    private static let rebuildPollInterval = Duration.seconds(1)
    /// The polling interval for changes to the file of a lesson.
    private static let lessonPollInterval = Duration.milliseconds(500)
    /// The polling interval for protocol files. A save should show within half a second.
    private static let protocolPollInterval = Duration.milliseconds(150)
    /// The polling interval for the *shrinker*, which searches for a minimal failing run. It is
    /// long, so that drawing takes little CPU time from the search.
    private static let shrinkerPollInterval = Duration.milliseconds(200)
    /// The duration of the animation after a change of topology.
    private static let transitionDuration = Duration.milliseconds(700)

    // MARK: The next turn

    /// Returns the time of the turn after the turn that began at `last`; nil to wait for a key.
    func nextTurnTime(since last: ContinuousClock.Instant) -> ContinuousClock.Instant? {
        let watchesNodeProgram = clusters.first.canRebuildNodes
        let watchesProtocolFile = watchedProtocols.contains { $0 != nil }

        let deadlines: [ContinuousClock.Instant?] = [
            timeUntilNextFrame.map { last + $0 },
            state.notice.deadline,
            shrinker == nil ? nil : last + Self.shrinkerPollInterval,
            autoplay?.deadline,
            watchesLessonFile ? last + Self.lessonPollInterval : nil,
            watchesProtocolFile ? last + Self.protocolPollInterval : nil,
            watchesNodeProgram ? last + Self.rebuildPollInterval : nil,
        ]
        return deadlines.compactMap(\.self).min()
    }

    /// The time from this frame to the next; nil if nothing moves.
    private var timeUntilNextFrame: Duration? {
        if hasWorkForEachFrame { return frameDuration }
        guard state.run.isClockRunning || clusters.first.hasRunningPrograms else { return nil }

        // A run is idle if it plays in slow motion and no value is moving.
        return state.run.isIdle ? max(frameDuration, Self.idleFrameInterval) : frameDuration
    }

    /// True if an animation or a simulation out of sight goes on, even during a pause.
    private var hasWorkForEachFrame: Bool {
        let isAnimating = transitionStart != nil
        let isSearchingPareto = paretoRuns != nil
        // A comparison needs its control run, a hidden run with the old settings.
        let awaitsControlRun = state.run.cluster.comparison?.awaitsControl ?? false
        return isAnimating || isSearchingPareto || raceUnderLoadTest != nil || awaitsControlRun
    }

    // MARK: The animation of the map

    /// Starts or continues the animation that moves nodes to their places in a new topology.
    /// `previous` and `previousNodeCount` describe the map before this turn.
    mutating func animateLayout(from previous: Overlay, nodeCount previousNodeCount: Int) {
        let snapshot = state.run.cluster.snapshot
        // A topology is a base, such as a grid, and the user's edits. Only a new base moves nodes.
        // Building a base takes time, so the bases are compared only if the topology has changed.
        let hasChanged = snapshot.drawnOverlay != previous
        let movesNodes =
            hasChanged && snapshot.drawnOverlay.base != previous.base
            && snapshot.scenario.nodeCount == previousNodeCount

        if movesNodes {
            transitionStart = wallClock.now
            state.run.views.transition = LayoutTransition(from: previous, progress: 0)
        } else if let start = transitionStart {
            let progress = (wallClock.now - start) / Self.transitionDuration
            state.run.views.transition?.progress = progress
            if progress >= 1 {
                transitionStart = nil
                state.run.views.transition = nil
            }
        }
    }

    // MARK: The advice on speed

    /// True while simulations run that are not on the map.
    var hasBackgroundRuns: Bool { paretoRuns != nil || shrinker != nil || raceUnderLoadTest != nil }

    /// True if the user is waiting for the simulation of the clusters on the screen.
    private var isWaitingForClusters: Bool {
        guard state.run.isClockRunning else { return false }

        switch state.run.clock.playback {
        case .paused:
            return false
        case .playing:
            // `actualSpeed` is set only while the simulation is slower than the chosen speed.
            return state.run.clock.actualSpeed != nil
        case .runningTo:
            // A step or a seek is simulated as fast as possible, and the user waits for its end.
            return true
        }
    }

    /// Tells the user how to get an optimized build, once they have waited long enough for
    /// simulations. `elapsed` is the wall time of simulating since the last call.
    mutating func adviseOnSpeed(after elapsed: Duration) {
        guard let optimizedBuildAdvice else { return }

        if isWaitingForClusters || hasBackgroundRuns {
            speedAdviceTimer.noteWaiting(for: elapsed)
        } else {
            speedAdviceTimer.noteKeepingUp(for: elapsed)
        }

        guard speedAdviceTimer.isDue, state.notice.text == nil else { return }
        announce(.medium(optimizedBuildAdvice))
        speedAdviceTimer.postponeRepetition()
    }

    // MARK: An autoplaying lesson

    /// Advances an autoplaying lesson when its reading time is over.
    mutating func advanceAutoplay(at now: ContinuousClock.Instant) {
        // This is a loop so that the timer of the next page starts at once. If the run has ended,
        // there would be no further frame to start it.
        while pollPageTimer(wallTime: now) {
            // After the answer, `forward` would open the puzzle that follows the chapter. Autoplay
            // goes to the next chapter instead.
            let chapter = state.run.mode.chapter
            let isAnswered = chapter?.stage(at: state.run.cluster.now) == .answered
            perform(.lesson(isAnswered ? .openChapter(chapter?.step.nextIndex) : .forward))
        }
    }

    /// Starts the timer if the lesson shows a new page. Returns true if the page's time is over.
    private mutating func pollPageTimer(wallTime: ContinuousClock.Instant) -> Bool {
        let simulatedTime = state.run.cluster.snapshot.now
        return autoplay?.pollPageTimer(
            state.run.mode.chapter, wallTime: wallTime, simulatedTime: simulatedTime) ?? false
    }

    // MARK: The load test of a race

    // A race compares several clusters. Its *load test* runs each under load, for the statistics.

    /// The race whose load test is on the screen and still running; nil if there is none.
    var raceUnderLoadTest: Race? {
        guard case .race(let mode) = state.run.mode, mode.showsRunningLoadTest(in: state.run) else {
            return nil
        }
        return mode.race
    }

    /// Continues a race's load test while its statistics are on the screen.
    mutating func continueLoadTest() {
        guard var race = raceUnderLoadTest else { return }

        let deadline = wallClock.now + Self.loadTestBudget
        // Take the load test out of `clusters` while it runs, so that it is not copied.
        var loadTest = clusters.loadTest.take() ?? RaceLoadTest(race.loadTestScenarios)
        loadTest.advance { [wallClock] in wallClock.now < deadline }

        race.loadTests = loadTest.snapshots
        state.run.mode = .race(RaceMode(race: race))
        clusters.loadTest = loadTest
    }
}
