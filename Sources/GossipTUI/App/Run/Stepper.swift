import Engine
import Lessons

/// Moves a run forward to a `Waypoint`, and back by steps, for `ClusterRun`.
///
/// A waypoint is a time limit, and may have a *milestone*: a kind of event that ends the step
/// earlier. One such kind is the *wave*: the next useful messages, with all that arrive at nearly
/// the same time. The run advances in short slices, so that the caller can stop it in time for the
/// next frame.
struct Stepper: Sendable {
    /// The shortest and the longest `slice`.
    private static let slices = TimeSpan.microseconds(50)...TimeSpan.milliseconds(20)
    /// The number of wave steps that are remembered.
    private static let maxStepCount = 1_000

    /// The simulated time between calls of `shouldContinue`. It doubles after each slice, and drops
    /// to a quarter whenever `shouldContinue` returns false.
    private var slice = Self.slices.lowerBound
    /// The start and end times of the latest wave steps, for stepping back.
    private var steps: [(start: Instant, end: Instant)] = []

    // MARK: Forward

    /// Runs `history` towards `waypoint`, while `shouldContinue` returns true. Returns nil if it
    /// has to stop on the way. Otherwise returns true if the waypoint's event occurred or it has no
    /// event.
    mutating func advance(
        _ history: inout RunHistory, to waypoint: Waypoint, following script: ScriptedCommands,
        while shouldContinue: (_ now: Instant) -> Bool
    ) -> Bool? {
        // Real nodes cannot be run ahead of their recording.
        let end =
            history.run.hasRealNodes ? min(waypoint.limit, history.end.instant) : waypoint.limit

        while history.run.now < end, !history.isOver {
            let limit = min(end, history.run.now + slice)
            if let milestone = waypoint.milestone {
                if Self.step(&history, to: milestone, until: limit, following: script) {
                    noteArrival(at: waypoint, now: history.run.now)
                    return true
                }
            } else {
                script.advance(&history, to: limit)
            }

            guard shouldContinue(history.run.now) else {
                slice = max(Self.slices.lowerBound, .microseconds(slice.microseconds / 4))
                return nil
            }
            slice = min(Self.slices.upperBound, slice * 2)
        }
        return waypoint.milestone == nil
    }

    /// Records that a step has reached `waypoint`, so that a step back returns to its start.
    mutating func noteArrival(at waypoint: Waypoint, now: Instant) {
        guard waypoint.milestone == .wave, let start = waypoint.start, start < now else { return }
        steps = steps.suffix(Self.maxStepCount - 1) + [(start, now)]
    }

    /// Forgets the steps. Call this after a replay, whose events have other times.
    mutating func forgetSteps() { steps = [] }

    /// Runs to the next event of this kind, to `limit` or to the next cue. Returns true if the
    /// event occurred.
    private static func step(
        _ history: inout RunHistory, to milestone: StepUnit, until limit: Instant,
        following script: ScriptedCommands
    ) -> Bool {
        // A cue, which is a lesson's command at a set time, must not be stepped over.
        let cue = script.nextCue(in: history).flatMap { $0.instant <= limit ? $0 : nil }
        let end = cue?.instant ?? limit

        switch milestone {
        case .wave:
            // Run until a node learns a value, and then let the rest of that wave arrive.
            if history.stepToNews(until: end) {
                script.advance(&history, to: history.run.now + history.waveSpan)
                return true
            }
        case .single(let event):
            if history.step(to: event, until: end) { return true }
        case .upload(let node):
            if history.stepToUpload(by: node, until: end) { return true }
            script.advance(&history, to: end)
            return false
        case .time: break
        }

        // No event has occurred. The cue's command ends the step too, unless the step waits for a
        // delivery or a batch.
        script.advance(&history, to: end)
        return cue != nil && milestone != .delivery && milestone != .batch
    }

    // MARK: Back

    /// Goes back by a step, at most to the start. Returns false and stays if there was no such
    /// event in the 30 s before.
    mutating func stepBack(_ history: inout RunHistory, by unit: StepUnit) -> Bool {
        switch unit {
        case .wave, .upload: return stepBackOneWave(&history)
        case .single(let event):
            return history.stepBack(to: event, since: history.run.now - StepUnit.maxSearchSpan)
        case .time(let span):
            history.seek(to: max(.zero, history.run.now - span))
            return true
        }
    }

    /// Goes back to the start of the latest step, or else to the previous wave.
    private mutating func stepBackOneWave(_ history: inout RunHistory) -> Bool {
        let here = history.run.now
        if let last = steps.last, last.end == here {
            steps.removeLast()
            history.seek(to: last.start)
            return true
        }

        // Find the latest moment at which a node learned a value.
        let limit = here - StepUnit.maxSearchSpan
        guard history.stepBackToNews(since: limit) else { return false }

        // That delivery may belong to the wave on the screen, so look before it.
        if here - history.run.now <= history.waveSpan {
            history.seek(to: max(.zero, history.run.now - history.waveSpan))
            if !history.stepBackToNews(since: limit) { history.seek(to: .zero) }
        }

        // Show the wave when it has arrived, as a step forward does.
        if history.run.now > .zero { history.seek(to: history.run.now + history.waveSpan) }
        return true
    }
}

extension RunHistory {
    /// The time in which the messages of one wave arrive: less than a hop.
    var waveSpan: TimeSpan {
        let hop = run.currentScenario.network.meanLatencies.lowerBound
        return max(.milliseconds(1), .microseconds(hop.microseconds / 4))
    }
}
