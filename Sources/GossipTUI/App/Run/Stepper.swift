import Engine
import Lessons

/// Moves a run forward to a `Waypoint`, and back by a `StepUnit`.
///
/// The run advances in short *slices* of simulated time, so that the caller can stop it in time for
/// the next frame.
struct Stepper: Sendable {
    private static let shortestSlice = TimeSpan.microseconds(50)
    private static let longestSlice = TimeSpan.milliseconds(20)
    private static let maxWaveStepCount = 1_000

    /// The simulated time between calls of `shouldContinue`. It adapts to the cost of the cluster:
    /// it doubles while there is time left, and drops to a quarter when time has run out.
    private var slice = Self.shortestSlice
    /// The start and end times of the latest wave steps, for stepping back.
    private var waveSteps: [(start: Instant, end: Instant)] = []

    // MARK: Forward

    /// Runs `history` towards `waypoint`, while `shouldContinue` returns true.
    ///
    /// Returns `.reachedLimit` at the time limit or the end of the run. For a waypoint without a
    /// milestone, that is the normal end of the step.
    mutating func advance(
        _ history: inout RunHistory, to waypoint: Waypoint, following script: ScriptedCommands,
        while shouldContinue: (_ now: Instant) -> Bool
    ) -> StepProgress {
        // Real nodes cannot be run ahead of their recording.
        let end =
            history.run.hasRealNodes ? min(waypoint.limit, history.end.instant) : waypoint.limit

        while history.run.now < end, !history.isOver {
            let limit = min(end, history.run.now + slice)
            if let milestone = waypoint.milestone {
                if Self.step(&history, to: milestone, until: limit, following: script) {
                    recordWaveStep(at: waypoint, now: history.run.now)
                    return .foundMilestone
                }
            } else {
                script.advance(&history, to: limit)
            }

            guard shouldContinue(history.run.now) else {
                slice = max(Self.shortestSlice, .microseconds(slice.microseconds / 4))
                return .underWay
            }
            slice = min(Self.longestSlice, slice * 2)
        }
        return .reachedLimit
    }

    /// Records that a wave step has reached `waypoint`, so that a step back returns to its start.
    /// Does nothing for other steps.
    mutating func recordWaveStep(at waypoint: Waypoint, now: Instant) {
        guard waypoint.milestone == .wave, let start = waypoint.start, start < now else { return }
        waveSteps = waveSteps.suffix(Self.maxWaveStepCount - 1) + [(start, now)]
    }

    /// Forgets the steps. Call this after a replay, whose events have other times.
    mutating func forgetSteps() { waveSteps = [] }

    /// Runs to the next `milestone` event, to `limit` or to the next cue, whichever comes first.
    /// Returns true if the event has occurred, or if the step ends at the cue instead.
    private static func step(
        _ history: inout RunHistory, to milestone: StepUnit, until limit: Instant,
        following script: ScriptedCommands
    ) -> Bool {
        // Stop at a cue, or its command would not be applied at its time.
        let cue = script.nextCue(in: history).flatMap { $0.instant <= limit ? $0 : nil }
        let end = cue?.instant ?? limit

        switch milestone {
        case .wave:
            // Run until a node learns a value, and then let the rest of that wave arrive.
            if history.stepToLearnedValue(until: end) {
                script.advance(&history, to: history.run.now + history.waveDuration)
                return true
            }
        case .single(let event):
            if history.step(to: event, until: end) { return true }
        case .upload(let node):
            if history.stepToUpload(by: node, until: end) { return true }
        case .time: break  // A step by time has no event to look for.
        }

        // No event has occurred. Run to `end`, which applies the cue if there is one.
        script.advance(&history, to: end)

        // A cue, such as the cutting of a link, is an event too, and the user should see it happen.
        // But a user who has asked for one specific kind of event is taken past the cue.
        let hasAppliedCue = cue != nil
        return hasAppliedCue && !isSpecificEvent(milestone)
    }

    private static func isSpecificEvent(_ unit: StepUnit) -> Bool {
        switch unit {
        case .single(.delivery), .single(.batch), .upload: true
        case .wave, .single(.event), .time: false
        }
    }

    // MARK: Back

    /// Goes back by a step, at most to the start. Returns false and stays if there was no such
    /// event within `StepUnit.maxSearchSpan`.
    mutating func stepBack(_ history: inout RunHistory, by unit: StepUnit) -> Bool {
        switch unit {
        case .wave: return stepBackOneWave(&history)
        case .upload:
            // No key asks for this: `PlaybackClock` goes back through uploads by seeking.
            return stepBackOneWave(&history)
        case .single(let event):
            return history.stepBack(to: event, since: history.run.now - StepUnit.maxSearchSpan)
        case .time(let span):
            history.seek(to: max(.zero, history.run.now - span))
            return true
        }
    }

    /// Undoes the latest wave step, if it has ended at the moment shown. Otherwise goes back to
    /// the end of the previous wave. For example, if the screen shows wave B:
    ///
    ///         ├── wave A ──┤            ├── wave B ──┤
    ///     ─────────────────┬─────────────────────────┬────▶ simulated time
    ///                  after the                 before the
    ///                  step back                 step back
    private mutating func stepBackOneWave(_ history: inout RunHistory) -> Bool {
        let here = history.run.now

        if let last = waveSteps.last, last.end == here {
            waveSteps.removeLast()
            history.seek(to: last.start)
            return true
        }

        // Rewind to the latest moment at which a node learned a value.
        let limit = here - StepUnit.maxSearchSpan
        guard history.stepBackToLearnedValue(since: limit) else { return false }
        let learnedAt = history.run.now

        // If that moment is part of the wave that was on the screen, skip that wave and search
        // again. Without an earlier wave, go to the start of the run.
        let isSameWave = here - learnedAt <= history.waveDuration
        if isSameWave {
            history.seek(to: max(.zero, learnedAt - history.waveDuration))
            if !history.stepBackToLearnedValue(since: limit) { history.seek(to: .zero) }
        }

        // Show the wave when it has arrived, as a step forward does.
        if history.run.now > .zero { history.seek(to: history.run.now + history.waveDuration) }
        return true
    }
}

extension RunHistory {
    /// The time in which the messages of one wave arrive: a quarter of the shortest mean latency,
    /// but at least 1 ms. That usually leaves out the next hop.
    var waveDuration: TimeSpan {
        let hop = run.currentScenario.network.meanLatencies.lowerBound
        return max(.milliseconds(1), .microseconds(hop.microseconds / 4))
    }
}
