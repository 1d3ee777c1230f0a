/// A watched run that can be rewound to any moment, and changed from there. The dashboard shows its
/// `run`.
///
/// The history keeps all commands with their moments, and some states as checkpoints. Any other
/// state is computed by deterministic replay from a checkpoint. A *command* is an action of the
/// user, such as a crash or a change of settings.
///
///     beginning                run.moment               end
///         ●─────c────●──────c──────┼───●────c─────●──────┤     ● checkpoint, c command
///         └──── appliedEntries ────┘
///
/// `advance` and `step` go forward. They repeat the recorded commands, and extend the recorded run
/// once they pass `end`. `seek` and `revisit` stay within the recorded run, and can go back: they
/// restore a checkpoint and run forward from it. A new command discards everything after the moment
/// shown.
///
/// Real nodes cannot be simulated again. Their history replays the events of a `Recording`.
package struct RunHistory: Sendable {
    /// A command of the user and its moment. The scenario and the entries of a history are enough
    /// to repeat its run.
    package struct Entry: Hashable, Sendable {
        /// The moment at which the command was given.
        package let moment: WatchedRun.Moment
        package let command: ClusterCommand

        package init(moment: WatchedRun.Moment, command: ClusterCommand) {
            self.moment = moment
            self.command = command
        }
    }

    /// The run at the moment shown.
    package private(set) var run: WatchedRun
    /// The end of the recorded run: the moment shown, or a later one.
    package private(set) var end: WatchedRun.Moment

    /// The commands given, in order.
    package private(set) var entries: [Entry] = []
    private var appliedCount = 0
    /// The commands carried out in `run`.
    package var appliedEntries: ArraySlice<Entry> { entries.prefix(appliedCount) }
    /// The moment of the first command that `run` has yet to repeat; nil if there is none.
    private var nextCommandMoment: WatchedRun.Moment? {
        appliedCount < entries.count ? entries[appliedCount].moment : nil
    }

    private(set) var checkpoints: RunCheckpoints
    private var markLog = RunMarks()

    /// The events of real nodes; nil for a simulated cluster.
    private var recording: Recording?

    /// Creates a history of `scenario` at its start.
    package init(_ scenario: Scenario) { self.init(WatchedRun(scenario)) }

    /// Creates the history of real nodes at its start, with all events recorded so far.
    package init(_ recording: Recording) {
        self.init(WatchedRun(recording))
        learn(of: recording)
    }

    /// Creates the history of `scenario` up to `end` by repeating these commands, which are in
    /// order of time.
    package init(_ scenario: Scenario, repeating entries: [Entry], to end: WatchedRun.Moment) {
        self.init(scenario)
        for entry in entries {
            advance(to: entry.moment)
            apply(entry.command)
        }
        advance(to: end)
    }

    private init(_ start: WatchedRun) {
        run = start
        end = run.moment
        checkpoints = RunCheckpoints(start: run)
    }

    /// The first moment that can be shown: the start, unless old events of real nodes were
    /// discarded.
    package var beginning: WatchedRun.Moment { checkpoints.beginning }

    /// True if the moment shown is the end of the recorded run.
    package var isLive: Bool { appliedCount == entries.count && run.moment >= end }

    /// The run in its state at `end`, after all commands. In the past, this takes a replay.
    package var live: WatchedRun {
        guard !isLive else { return run }
        var history = self

        // `revisit` replays up to `end`, but stops before the commands given at that very moment.
        history.revisit(to: end)
        while history.appliedCount < entries.count { history.replayNextCommand() }
        return history.run
    }

    /// The faults and changes in the recorded run, oldest first; only the newest 10,000.
    package var markedEvents: [NumberedEvent] { markLog.events }

    // MARK: Running

    /// Runs forward through all events and recorded commands that are due at `instant` or before.
    package mutating func advance(to instant: Instant) {
        // Nothing is known of real nodes beyond their recording.
        let instant = recording.map { min(instant, $0.end) } ?? instant
        while let next = nextCommandMoment, next.instant <= instant {
            replayNextCommand()
        }
        let isAlreadyPast = run.now > instant
        if isAlreadyPast { return }

        // Run in pieces, so that a long stretch gets checkpoints on the way.
        repeat {
            run.run(until: min(instant, run.now + checkpoints.interval))
            markLog.collect(from: run)
            checkpoints.addIfDue(run, commandCount: appliedCount)
        } while run.now < instant && run.phase != .finished
        end = max(end, run.moment)
    }

    /// Extends the recorded run to an exact `moment`, or until the run is over if that comes first.
    /// This serves to rebuild a history command by command, so no command may be left to repeat.
    package mutating func advance(to moment: WatchedRun.Moment) {
        // Advancing to the instant itself would run all its events, and so could pass the moment.
        // Advance to just before the instant, and run the rest by the count of events.
        advance(to: moment.instant - .microseconds(1))
        run.run(to: moment)
        markLog.collect(from: run)
        end = max(end, run.moment)
    }

    /// Runs to the next milestone, such as the arrival of a message. Returns false if there is none
    /// at `limit` or before; all other events up to `limit` have then happened.
    ///
    /// In the past, this repeats the recorded events and commands. With the milestone `.event`, it
    /// stops after one of either.
    package mutating func step(to milestone: WatchedRun.Milestone, until limit: Instant) -> Bool {
        if milestone == .event { return step(until: limit) { _ in true } }

        let oldCount = run.count(of: milestone)
        return step(until: limit) { $0.count(of: milestone) > oldCount }
    }

    /// Runs until a node gets a value that is new to it, and returns false if none does at `limit`
    /// or before.
    package mutating func stepToLearnedValue(until limit: Instant) -> Bool {
        let oldCount = run.learnedCount
        return step(until: limit) { $0.learnedCount > oldCount }
    }

    /// Runs until `node` queues a value in its uplink, where messages wait for bandwidth. Returns
    /// false if it does not at `limit` or before.
    package mutating func stepToUpload(by node: NodeID, until limit: Instant) -> Bool {
        // The uplink's `end` is the time by which its queued values will have left the node.
        let oldEnd = run.cluster.watchLog.uplinks[node].end
        return step(until: limit) { $0.cluster.watchLog.uplinks[node].end > oldEnd }
    }

    /// Runs event by event until `isTarget` holds; returns false if it does not by `limit`.
    private mutating func step(until limit: Instant, _ isTarget: (WatchedRun) -> Bool) -> Bool {
        var isReached = false
        while !isReached, stepOnce(until: limit) { isReached = isTarget(run) }

        markLog.collect(from: run)
        end = max(end, run.moment)
        return isReached
    }

    /// Repeats the next recorded command if no event comes before it, and otherwise runs the next
    /// event. Returns false if there is neither at `limit` or before.
    mutating func stepOnce(until limit: Instant) -> Bool {
        // A command is next once all the events that preceded it have run again.
        guard let next = nextCommandMoment, next.eventCount == run.moment.eventCount else {
            return run.step(until: limit)
        }
        guard next.instant <= limit else { return false }
        replayNextCommand()
        return true
    }

    // MARK: Commands

    /// Carries out a command and discards the recorded run after this moment. Returns true if there
    /// was anything to discard.
    @discardableResult
    package mutating func apply(_ command: ClusterCommand) -> Bool {
        // 1. Discard the recorded future: its marked events, commands and checkpoints.
        let isInPast = !isLive
        if isInPast { markLog.removeAll(fromEvent: run.journal.eventCount) }
        entries.removeSubrange(appliedCount...)
        checkpoints.removeAll(after: run.moment, commandCount: appliedCount)

        // 2. The user may have stepped into the middle of an instant. Run its remaining events, so
        // that giving the command at the same time in another run has the same effect.
        run.run(until: run.now)

        // 3. Record the command, and carry it out.
        entries.append(Entry(moment: run.moment, command: command))
        appliedCount += 1
        run.apply(command)

        end = run.moment
        markLog.collect(from: run)
        return isInPast
    }

    // MARK: Going back

    /// Goes back or forward to `instant`, or to the end of the recorded run if that comes first.
    package mutating func seek(to instant: Instant) {
        let instant = max(.zero, min(instant, end.instant))

        // Going back needs a checkpoint. Going forward can skip to a checkpoint that lies between
        // the moment shown and `instant`.
        let checkpoint = checkpoints.lastOrBeginning { $0.run.now <= instant }
        let isGoingBack = instant < run.now
        let isShortcut = checkpoint.run.moment > run.moment
        if isGoingBack || isShortcut { restore(checkpoint) }
        if isGoingBack { leaveNearbyCheckpoints(before: instant) }
        advance(to: instant)
    }

    /// Runs towards `instant`, and stores the states shortly before it, so that further steps back
    /// from there replay little. The run stays before `instant`.
    mutating func leaveNearbyCheckpoints(before instant: Instant) {
        for time in checkpoints.nearbyTimes(from: run.now, to: instant) {
            advance(to: time)
            checkpoints.addNearby(run, commandCount: appliedCount)
        }
    }

    /// Shows a moment of the recorded run, before any command given at that moment.
    mutating func revisit(to moment: WatchedRun.Moment) {
        // Start strictly before the moment, because a checkpoint at the moment itself may already
        // include the commands given then.
        restoreLastCheckpoint { $0.run.moment < moment }
        while let next = nextCommandMoment, next < moment {
            replayNextCommand()
        }
        run.run(to: moment)
    }

    /// Shows the latest checkpoint that matches, or the beginning if none does.
    mutating func restoreLastCheckpoint(where isMatch: (RunCheckpoints.Checkpoint) -> Bool) {
        restore(checkpoints.lastOrBeginning(where: isMatch))
    }

    private mutating func restore(_ checkpoint: RunCheckpoints.Checkpoint) {
        run = checkpoint.run
        appliedCount = checkpoint.commandCount

        // A checkpoint is stored without the events of real nodes.
        if let recording { run.updateRecording(of: recording) }
    }

    private mutating func replayNextCommand() {
        run.run(to: entries[appliedCount].moment)
        run.apply(entries[appliedCount].command)
        appliedCount += 1
    }

    // MARK: Real nodes

    // The recording grows while the nodes run, so the history discards the oldest events.
    //
    //     start          beginning        run.moment           end
    //       ┆╌╌ discarded ╌╌●───────●─────────┼──────●──────────┤     ● checkpoint
    //
    // A checkpoint holds no events, and gets them through `updateRecording`.

    /// Replaces the recording of real nodes with a newer copy, and moves `end` to where that copy
    /// ends. The moment shown stays.
    package mutating func learn(of recording: Recording) {
        markLog.collect(from: recording)
        self.recording = recording
        run.updateRecording(of: recording)
        end = WatchedRun.Moment(instant: recording.end, eventCount: recording.events.count)
    }

    /// The minimum number of events of real nodes that stay in memory. The oldest are discarded at
    /// about twice this number.
    package static let keptEventCount = 500_000

    /// Discards the oldest events of real nodes if there are more than twice `count`. If the moment
    /// shown is discarded, the history moves to the earliest moment that remains.
    package mutating func forgetOldest(keeping count: Int = keptEventCount) {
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

    // MARK: Checkpoints

    /// Returns the latest stored state in which the command at `index` has yet to be applied.
    func checkpoint(beforeCommand index: Int) -> (run: WatchedRun, commandCount: Int) {
        let found = checkpoints.lastOrBeginning { $0.commandCount <= index }
        return (found.run, found.commandCount)
    }

    var checkpointCount: Int { checkpoints.count }

    var checkpointBytes: Int { checkpoints.bytes }
}
