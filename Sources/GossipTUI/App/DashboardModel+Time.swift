import Drawing
import Engine
import Lessons

/// Scheduling the model's next turn, and the updates that follow the wall clock: the animation of
/// the map, the advice on speed, an autoplaying lesson and the load test of a race.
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
    /// The additional wait before the advice is repeated.
    private static let adviceInterval = Duration.seconds(60)
    /// The duration of the animation after a change of topology.
    private static let transitionDuration = Duration.milliseconds(700)

    /// Returns the time of the turn after the turn that began at `last`; nil to wait for a key.
    func deadline(since last: ContinuousClock.Instant) -> ContinuousClock.Instant? {
        let isBusy =
            transitionStart != nil || search != nil || measuredRace != nil
            || state.run.cluster.comparison?.awaitsControl == true
        let frameInterval = isBusy || !state.run.isIdle ? frame : max(frame, Self.idleFrameInterval)
        let needsFrame = isBusy || state.run.isMoving || clusters.first.hasRunningNodes
        let watchesProtocolFile = watchedProtocols.contains { $0 != nil }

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
        // An edited topology keeps the layout of its base, so only another base moves nodes.
        let movesNodes =
            snapshot.drawnOverlay != previous && snapshot.drawnOverlay.base != previous.base
            && snapshot.scenario.nodeCount == nodeCount

        if movesNodes {
            transitionStart = clock.now
            state.run.views.transition = LayoutTransition(from: previous, share: 0)
        } else if let start = transitionStart {
            let share = (clock.now - start) / Self.transitionDuration
            state.run.views.transition?.share = share
            if share >= 1 {
                transitionStart = nil
                state.run.views.transition = nil
            }
        }
    }

    /// True while simulations run that are not on the map.
    var isSearching: Bool { search != nil || shrinker != nil || measuredRace != nil }

    /// Shows the advice on speed when the user has had to wait for a simulation.
    mutating func adviseOnSpeed(after elapsed: Duration) {
        guard let speedAdvice else { return }

        // The user waits if playback is slower than its speed, or if a step or a seek is under way.
        let isBehind =
            state.run.isMoving
            && (state.run.clock.actualSpeed != nil || state.run.clock.playback != .playing)
        if isBehind || isSearching {
            waitingTime += elapsed
        } else if waitingTime > .zero {
            // A simulation that keeps up only now and then is still too slow.
            waitingTime -= min(waitingTime, elapsed / 4)
        }

        guard waitingTime >= Self.adviceDelay, state.notice.text == nil else { return }
        announce(.medium(speedAdvice))
        waitingTime = .zero - Self.adviceInterval
    }

    /// Advances an autoplaying lesson when its reading time is over.
    mutating func turnPage(at now: ContinuousClock.Instant) {
        // This is a loop because `isOver` also sets the next page's deadline. After the end of the
        // run, no further frame would do that.
        while autoplay?.isOver(state.run.mode.chapter, at: now, of: state.run.cluster.snapshot.now)
            ?? false
        {
            // After the answer, autoplay leaves out the puzzle that follows the chapter.
            let isAnswered = state.run.mode.chapter?.stage(at: state.run.cluster.now) == .answered
            let action: LessonAction =
                isAnswered ? .chapter(state.run.mode.chapter?.step.nextIndex) : .forward
            perform(.lesson(action))
        }
    }

    /// The race whose load test is on the screen and still running; nil if there is none.
    var measuredRace: Race? {
        guard case .race(let mode) = state.run.mode, mode.isMeasuring(in: state.run) else {
            return nil
        }
        return mode.race
    }

    /// Continues a race's load test while its statistics are on the screen.
    mutating func measureRace() {
        guard var race = measuredRace else { return }

        let deadline = clock.now + Self.loadTestBudget
        var trial = clusters.trial.take() ?? RaceTrial(race.scenarios)
        trial.advance { [clock] in clock.now < deadline }

        race.loadTests = trial.snapshots
        state.run.mode = .race(RaceMode(race: race))
        clusters.trial = trial
    }
}
