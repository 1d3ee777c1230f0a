import Drawing
import Engine
import Lessons

/// Scheduling the model's next turn, and the updates that follow the wall clock: the animation of
/// the map, the advice on speed, an autoplaying lesson and the load test of a race.
///
/// A *turn* is one call of `update`. A race compares several clusters, and its *load test* is a
/// hidden run of each, from which its statistics come.
///
/// The clusters on the screen are advanced in `DashboardModel+Playback.swift`.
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
    /// The polling interval while shrinking. It is long, to leave the CPU to the search.
    private static let shrinkerPollInterval = Duration.milliseconds(200)
    /// The wait after which the advice on speed is shown.
    private static let adviceDelay = Duration.seconds(2)
    /// The additional time that the user must have waited before the advice is repeated.
    private static let adviceInterval = Duration.seconds(60)
    /// The factor by which the waiting time shrinks more slowly than it grows.
    private static let waitingDecayDivisor = 4
    /// The duration of the animation after a change of topology.
    private static let transitionDuration = Duration.milliseconds(700)

    /// Returns the time of the turn after the turn that began at `last`; nil to wait for a key.
    func deadline(since last: ContinuousClock.Instant) -> ContinuousClock.Instant? {
        let isAnimating = transitionStart != nil
        let isSearchingPareto = search != nil
        // A comparison needs its control run, a hidden run with the old settings.
        let awaitsControlRun = state.run.cluster.comparison?.awaitsControl ?? false
        let isBusy =
            isAnimating || isSearchingPareto || raceUnderLoadTest != nil || awaitsControlRun

        let isIdle = !isBusy && state.run.isIdle
        let frameInterval = isIdle ? max(frame, Self.idleFrameInterval) : frame
        let needsFrame = isBusy || state.run.isMoving || clusters.first.hasRunningNodes
        let watchesProtocolFile = watchedProtocols.contains { $0 != nil }

        // The next turn is due at the earliest of these times.
        let deadlines: [ContinuousClock.Instant?] = [
            needsFrame ? last + frameInterval : nil,
            state.notice.deadline,
            shrinker == nil ? nil : last + Self.shrinkerPollInterval,
            autoplay?.deadline,
            watchesLessonFile ? last + Self.lessonPollInterval : nil,
            watchesProtocolFile ? last + Self.protocolPollInterval : nil,
            clusters.first.canBeRebuilt ? last + Self.rebuildPollInterval : nil,
        ]
        return deadlines.compactMap(\.self).min()
    }

    /// Starts or continues the animation that moves nodes to their places in a new topology.
    /// `previous` and `nodeCount` describe the map before this turn.
    mutating func animateLayout(from previous: Overlay, nodeCount: Int) {
        let snapshot = state.run.cluster.snapshot
        // A topology is a base, such as a grid, and the user's edits of it. Edits keep the layout,
        // so only another base moves nodes.
        let movesNodes =
            snapshot.drawnOverlay != previous && snapshot.drawnOverlay.base != previous.base
            && snapshot.scenario.nodeCount == nodeCount

        if movesNodes {
            transitionStart = clock.now
            state.run.views.transition = LayoutTransition(from: previous, share: 0)
        } else if let start = transitionStart {
            // The share of the animation that has passed, from 0 to 1.
            let share = (clock.now - start) / Self.transitionDuration
            state.run.views.transition?.share = share
            if share >= 1 {
                transitionStart = nil
                state.run.views.transition = nil
            }
        }
    }

    /// True while simulations run that are not on the map.
    var isSearching: Bool { search != nil || shrinker != nil || raceUnderLoadTest != nil }

    /// Shows `speedAdvice`, which says how to get an optimized build, once the user has waited long
    /// enough for simulations. `elapsed` is the wall time of simulating since the last call.
    mutating func adviseOnSpeed(after elapsed: Duration) {
        guard let speedAdvice else { return }

        // The user waits if playback is slower than its speed, or if a step or a seek is under way.
        let isPlayingTooSlowly = state.run.clock.actualSpeed != nil
        let isStepping = state.run.clock.playback != .playing
        let isBehind = state.run.isMoving && (isPlayingTooSlowly || isStepping)
        if isBehind || isSearching {
            waitingTime += elapsed
        } else if waitingTime > .zero {
            // Forget the wait only slowly. A simulation that keeps up now and then is still too
            // slow.
            waitingTime -= min(waitingTime, elapsed / Self.waitingDecayDivisor)
        }

        guard waitingTime >= Self.adviceDelay, state.notice.text == nil else { return }
        announce(.medium(speedAdvice))
        // Start below zero, so that the advice is not repeated soon.
        waitingTime = .zero - Self.adviceInterval
    }

    /// Advances an autoplaying lesson when its reading time is over.
    mutating func turnPage(at now: ContinuousClock.Instant) {
        // After turning a page, ask `isOver` again, because that call starts the timer of the new
        // page. If the run has ended, there would be no further frame to start it.
        while autoplay?.isOver(state.run.mode.chapter, at: now, of: state.run.cluster.snapshot.now)
            ?? false
        {
            // After the answer, `forward` would open the puzzle that follows the chapter. Autoplay
            // goes to the next chapter instead.
            let chapter = state.run.mode.chapter
            let isAnswered = chapter?.stage(at: state.run.cluster.now) == .answered
            perform(.lesson(isAnswered ? .chapter(chapter?.step.nextIndex) : .forward))
        }
    }

    /// The race whose load test is on the screen and still running; nil if there is none.
    var raceUnderLoadTest: Race? {
        guard case .race(let mode) = state.run.mode, mode.isMeasuring(in: state.run) else {
            return nil
        }
        return mode.race
    }

    /// Continues a race's load test while its statistics are on the screen.
    mutating func measureRace() {
        guard var race = raceUnderLoadTest else { return }

        let deadline = clock.now + Self.loadTestBudget
        // The load test is taken out of `clusters` while it runs, so that it is not copied.
        var trial = clusters.trial.take() ?? RaceTrial(race.scenarios)
        trial.advance { [clock] in clock.now < deadline }

        race.loadTests = trial.snapshots
        state.run.mode = .race(RaceMode(race: race))
        clusters.trial = trial
    }
}
