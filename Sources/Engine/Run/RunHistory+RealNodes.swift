/// The history of real nodes, which are programs under test. It replays a `Recording` of their
/// events, which grows while they run. To limit its memory, the history discards the oldest events.
///
///     start          beginning        run.moment           end
///       ┆╌╌ discarded ╌╌●───────●─────────┼──────●──────────┤     ● checkpoint
///
/// `run` is the state at the moment shown. A *checkpoint* is a stored state from which the replay
/// can start. It holds no events, and gets them through `updateRecording`.
extension RunHistory {
    /// Replaces the recording of real nodes with a newer copy, and moves `end` to where that copy
    /// ends. The moment shown stays.
    public mutating func learn(of recording: Recording) {
        markLog.collect(from: recording)
        self.recording = recording
        run.updateRecording(of: recording)
        end = WatchedRun.Moment(instant: recording.end, eventCount: recording.events.count)
    }

    /// The minimum number of events of real nodes that stay in memory. The oldest are discarded at
    /// about twice this number.
    public static let keptEventCount = 500_000

    /// Discards the oldest events of real nodes if there are more than twice `count`. If the moment
    /// shown is discarded, the history moves to the earliest moment that remains.
    public mutating func forgetOldest(keeping count: Int = keptEventCount) {
        forgetOldest(keeping: count, ifMoreThan: 2 * count)
    }

    /// Like `forgetOldest(keeping:)`, but keeps the events that take about `bytes` of memory. Bytes
    /// are the better limit, because events differ greatly in size: some hold a message's body.
    package mutating func forgetOldest(keepingBytes bytes: Int) {
        guard let count = recording?.newestEventCount(filling: bytes) else { return }
        // Discarding takes a replay, so wait until there is an excess of an eighth.
        let toleratedExcess = count / 8
        forgetOldest(keeping: count, ifMoreThan: count + toleratedExcess)
    }

    private mutating func forgetOldest(keeping count: Int, ifMoreThan limit: Int) {
        // A recording is closed once its nodes have ended. It no longer grows, and is left whole.
        guard var recording, !recording.isClosed else { return }
        guard recording.events.count - beginning.eventCount > limit else { return }

        // The discarded events cannot be replayed, so the state after them becomes a checkpoint.
        let firstKept = recording.events.count - count
        let lastDiscarded = recording.events[firstKept - 1]
        var start = checkpoints.lastOrBeginning { $0.run.moment.eventCount <= firstKept }.run
        start.updateRecording(of: recording)
        start.run(to: WatchedRun.Moment(instant: lastDiscarded.instant, eventCount: firstKept))

        recording.forget(before: firstKept)
        self.recording = recording
        checkpoints.moveBeginning(to: start)

        if run.moment < start.moment {
            // The moment shown is gone. Show the new beginning, the first of the checkpoints.
            restoreLastCheckpoint { $0.run.moment <= start.moment }
        } else {
            // Give `run` the shortened recording, or it would keep the old events in memory.
            run.updateRecording(of: recording)
        }
    }
}
