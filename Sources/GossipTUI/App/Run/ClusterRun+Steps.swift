import Engine

/// Moving through a run by *steps*.
///
/// A step is the way to a `Waypoint`: a time limit, and perhaps an event to stop at before it, the
/// *milestone*. One kind of milestone is a *wave*: the messages of one hop, which arrive at nearly
/// the same time. A step may take several frames, each of which continues it.
///
/// Real nodes are *paced* if they pause and step with the screen. Otherwise they run in real time.
extension ClusterRun {
    /// Continues a step while `shouldContinue` returns true, by simulating, or by playing what real
    /// nodes have recorded.
    mutating func advance(to waypoint: Waypoint, while shouldContinue: (_ now: Instant) -> Bool)
        -> StepStatus
    {
        let progress = stepper.advance(
            &history, to: waypoint, following: script, while: shouldContinue)

        // The stepper also reports `reachedLimit` if a recording ends before the time limit. With
        // paced nodes the step then goes on, and `runRealNodes` runs the remainder.
        let hasRecordingEndedEarly = progress == .reachedLimit && now < waypoint.limit
        if hasRecordingEndedEarly, hasPacedNodes { return .underWay }
        return progress.status(for: waypoint)
    }

    /// Continues a step beyond the end of the recording, by making paced real nodes run.
    mutating func runRealNodes(to waypoint: Waypoint) -> StepStatus {
        // After any milestone, the nodes run on briefly, so that the rest of its wave arrives too.
        let restOfWave = history.waveDuration
        guard let progress = realCluster?.run(to: waypoint, timeAfterMilestone: restOfWave) else {
            preconditionFailure("A simulated cluster has no real nodes to run.")
        }

        // If the milestone was a wave, the stepper records the step for `stepBack`. It ignores
        // other kinds of milestone.
        if progress == .foundMilestone { stepper.recordWaveStep(at: waypoint, now: now) }
        return progress.status(for: waypoint)
    }

    /// Goes back by a step. Returns false if there was no event to step back to.
    mutating func stepBack(_ unit: StepUnit) -> Bool { stepper.stepBack(&history, by: unit) }
}
