/// A watched run that can be rewound to any moment, and changed from there.
///
/// The history keeps all commands with their moments, and some states as checkpoints. Any other
/// state is computed by deterministic replay from a checkpoint. As states grow, fewer checkpoints
/// are kept, so that their total size stays below a fixed limit.
public struct RunHistory: Sendable {
    /// A command and the moment at which it was given.
    public struct Entry: Hashable, Sendable {
        /// The moment at which the command was given.
        public let moment: WatchedRun.Moment
        /// The command.
        package let liveCommand: LiveCommand

        /// The command. A change to a topology that `Topology` lacks appears as a change to `grid`.
        public var command: ClusterCommand { ClusterCommand(liveCommand) }

        /// Creates an entry for `command`, given at `moment`.
        public init(moment: WatchedRun.Moment, command: ClusterCommand) {
            self.init(moment: moment, command: LiveCommand(command))
        }

        /// Creates an entry for `command`, given at `moment`.
        @_disfavoredOverload
        package init(moment: WatchedRun.Moment, command: LiveCommand) {
            self.moment = moment
            liveCommand = command
        }
    }

    /// A state of the run and the number of commands before it.
    private struct Checkpoint: Sendable {
        let run: WatchedRun
        let commandCount: Int
        /// The approximate size of the state that it does not share with the previous checkpoint.
        let bytes: Int

        /// Creates the checkpoint after `previous`, which is nil for the first checkpoint.
        init(_ run: WatchedRun, commandCount: Int, after previous: Checkpoint?) {
            self.run = run.withoutRecording
            self.commandCount = commandCount
            bytes = previous.map { run.estimatedBytes(notSharedWith: $0.run) } ?? 0
        }
    }

    /// The size limit of all checkpoints together, by `WatchedRun.estimatedBytes`.
    private static let maxBytes = 80_000_000
    /// The maximum number of checkpoints; more would make nothing faster.
    private static let maxCheckpoints = 64

    /// The run at the moment shown.
    public private(set) var run: WatchedRun
    /// The end of the recorded run: the moment shown, or a later one.
    public private(set) var end: WatchedRun.Moment

    /// The commands given, in order.
    public private(set) var entries: [Entry] = []
    /// The number of commands carried out in `run`.
    private var commandCount = 0
    /// Those commands.
    package var appliedEntries: ArraySlice<Entry> { entries.prefix(commandCount) }
    /// The checkpoints in order of time; the first one is the start.
    private var checkpoints: [Checkpoint]
    /// The minimum simulated time between checkpoints.
    private var interval = TimeSpan.seconds(1)

    /// The events of real nodes; nil for a simulated cluster.
    private var recording: Recording?

    /// Creates a history of `scenario` at its start.
    public init(_ scenario: Scenario) { self.init(WatchedRun(scenario)) }

    /// Creates the history of real nodes at its start, with all events recorded so far.
    public init(_ recording: Recording) {
        self.init(WatchedRun(recording))
        learn(of: recording)
    }

    private init(_ start: WatchedRun) {
        run = start
        end = run.moment
        checkpoints = [Checkpoint(run, commandCount: 0, after: nil)]
    }

    /// Adds the newly recorded events of real nodes, without changing the moment shown.
    public mutating func learn(of recording: Recording) {
        let eventCount = recording.events.count
        let new = (markedCount..<eventCount).lazy.map { number in
            let next = recording.events[number]
            return NumberedEvent(number: number, instant: next.instant, event: next.event)
        }
        mark(new.filter { Self.markedKinds.contains($0.event.kind) }, to: eventCount)
        self.recording = recording
        run.learn(of: recording)
        end = WatchedRun.Moment(instant: recording.end, eventCount: eventCount)
    }

    /// The first moment that can be shown: the start, unless old events of real nodes were
    /// discarded.
    public var beginning: WatchedRun.Moment { checkpoints[0].run.moment }

    /// The minimum number of events of real nodes that stay in memory. The oldest are discarded at
    /// about twice this number.
    public static let keptEventCount = 500_000

    /// Discards the oldest events of real nodes if there are more than twice `count`. If the moment
    /// shown is discarded, the history moves to the earliest moment that remains.
    public mutating func forgetOldest(keeping count: Int = keptEventCount) {
        forgetOldest(keeping: count, ifMoreThan: 2 * count)
    }

    /// Like `forgetOldest(keeping:)`, but keeps the events that take about `bytes` of memory. That
    /// is the better limit, because a reply can be twenty times as large as another event.
    package mutating func forgetOldest(keepingBytes bytes: Int) {
        guard let count = recording?.newestEventCount(within: bytes) else { return }
        forgetOldest(keeping: count, ifMoreThan: count + count / 8)
    }

    private mutating func forgetOldest(keeping count: Int, ifMoreThan limit: Int) {
        guard var recording, !recording.isClosed,
            recording.events.count - beginning.eventCount > limit
        else { return }
        let first = recording.events.count - count
        let nearest = checkpoints.last { $0.run.moment.eventCount <= first } ?? checkpoints[0]
        var start = nearest.run
        start.learn(of: recording)
        start.run(
            to: WatchedRun.Moment(
                instant: recording.events[first - 1].instant, eventCount: first))
        recording.forget(before: first)
        self.recording = recording
        checkpoints.removeAll { $0.run.moment <= start.moment }
        checkpoints.insert(Checkpoint(start, commandCount: 0, after: nil), at: 0)
        if run.moment < start.moment { restore { _ in false } } else { run.learn(of: recording) }
    }

    /// True if the moment shown is the end of the recorded run.
    public var isLive: Bool { commandCount == entries.count && run.moment >= end }

    /// The faults and changes in the recorded run, oldest first; only the newest 10,000.
    package private(set) var markedEvents: [NumberedEvent] = []
    /// The number of events already searched for marks.
    private var markedCount = 0
    private static let maxMarks = 10_000
    private static let markedKinds: [Journal.Kind] = [.faults, .changes]

    private mutating func keepMarks() {
        guard run.journal.eventCount > markedCount else { return }
        mark(
            run.journal.events(from: markedCount, of: Self.markedKinds),
            to: run.journal.eventCount)
    }

    private mutating func mark(_ entries: [NumberedEvent], to eventCount: Int) {
        markedEvents += entries
        markedEvents.removeFirst(max(0, markedEvents.count - Self.maxMarks))
        markedCount = eventCount
    }

    /// Creates the history of `scenario` up to `end` by repeating these commands, which are in
    /// order of time.
    public init(_ scenario: Scenario, repeating entries: [Entry], to end: WatchedRun.Moment) {
        self.init(scenario)
        for entry in entries {
            advance(to: entry.moment)
            apply(entry.liveCommand)
        }
        advance(to: end)
    }

    /// Runs to `moment`, or to the end if that comes first.
    public mutating func advance(to moment: WatchedRun.Moment) {
        // Stop just before the instant, since some of the events due at it may come after the
        // moment.
        advance(to: moment.instant - .microseconds(1))
        run.run(to: moment)
        keepMarks()
        end = max(end, run.moment)
    }

    // MARK: Running

    /// Runs all events that are due at `instant` or before. In the past, this repeats the recorded
    /// events and commands.
    public mutating func advance(to instant: Instant) {
        // Nothing is known of real nodes beyond their recording.
        let instant = recording.map { min(instant, $0.end) } ?? instant
        while commandCount < entries.count, entries[commandCount].moment.instant <= instant {
            replayNextCommand()
        }
        guard instant >= run.now else { return }
        repeat {
            run.run(until: min(instant, run.now + interval))
            keepMarks()
            keepCheckpoint()
        } while run.now < instant && run.phase != .finished
        end = max(end, run.moment)
    }

    /// Runs to the next milestone, and returns false if there is none at `limit` or before; all
    /// other events up to `limit` have then happened.
    ///
    /// In the past, this repeats the recorded events and commands. A command counts as an event.
    public mutating func step(to milestone: WatchedRun.Milestone, until limit: Instant) -> Bool {
        let start = run.count(of: milestone)
        return step(until: limit) { milestone == .event || $0.count(of: milestone) > start }
    }

    /// Runs until a node learns a value, and returns false if none does at `limit` or before.
    package mutating func stepToNews(until limit: Instant) -> Bool {
        let start = run.learnedCount
        return step(until: limit) { $0.learnedCount > start }
    }

    /// Runs until `node` queues a value in its uplink, and returns false if it does not at `limit`
    /// or before.
    package mutating func stepToUpload(by node: NodeID, until limit: Instant) -> Bool {
        let end = run.cluster.watchLog.uplinks[node].end
        return step(until: limit) { $0.cluster.watchLog.uplinks[node].end > end }
    }

    private mutating func step(until limit: Instant, _ isEnd: (WatchedRun) -> Bool) -> Bool {
        var isReached = false
        while !isReached, stepOnce(until: limit) { isReached = isEnd(run) }
        keepMarks()
        end = max(end, run.moment)
        return isReached
    }

    /// Repeats the command given at this moment, or runs the next event; returns false if there is
    /// neither at `limit` or before.
    private mutating func stepOnce(until limit: Instant) -> Bool {
        guard commandCount < entries.count,
            entries[commandCount].moment.eventCount == run.moment.eventCount
        else { return run.step(until: limit) }
        guard entries[commandCount].moment.instant <= limit else { return false }
        replayNextCommand()
        return true
    }

    /// Carries out a command and discards the recorded run after this moment. Returns true if there
    /// was anything to discard.
    ///
    /// All events due by now run first, so that the time alone identifies the command's position.
    @discardableResult
    @_disfavoredOverload
    package mutating func apply(_ command: LiveCommand) -> Bool {
        let isBranch = !isLive
        if isBranch {
            markedEvents.removeAll { $0.number >= run.journal.eventCount }
            markedCount = min(markedCount, run.journal.eventCount)
        }
        entries.removeSubrange(commandCount...)
        checkpoints.removeAll { $0.run.moment > run.moment || $0.commandCount > commandCount }
        run.run(until: run.now)
        entries.append(Entry(moment: run.moment, command: command))
        commandCount += 1
        run.apply(command)
        end = run.moment
        keepMarks()
        return isBranch
    }

    /// The run at the end of the recorded run.
    public var live: WatchedRun {
        guard !isLive else { return run }
        var history = self
        history.go(to: end)
        while history.commandCount < entries.count { history.replayNextCommand() }
        return history.run
    }

    // MARK: Going back

    /// Shows the run at `instant`, or at the end of the recorded run if that comes first.
    public mutating func seek(to instant: Instant) {
        let instant = max(.zero, min(instant, end.instant))
        let nearest = checkpoints.last { $0.run.now <= instant }
        if instant < run.now || nearest.map({ $0.run.moment > run.moment }) ?? false {
            restore { $0.run.now <= instant }
        }
        advance(to: instant)
    }

    /// Goes back to the latest milestone before the moment shown, or from the first event to the
    /// start. Returns false and changes nothing if there is no milestone at `limit` or later.
    ///
    /// The search runs forward from checkpoints, so it may also find a milestone shortly before
    /// `limit`.
    public mutating func stepBack(
        to milestone: WatchedRun.Milestone, since limit: Instant
    ) -> Bool {
        stepBack(since: limit, isEvent: milestone == .event) { $0.count(of: milestone) }
    }

    /// Goes back to the latest moment at which a node has learned a value, or to the start. Returns
    /// false and changes nothing if there is none at `limit` or later.
    package mutating func stepBackToNews(since limit: Instant) -> Bool {
        stepBack(since: limit, isEvent: false, \.learnedCount)
    }

    private mutating func stepBack(
        since limit: Instant, isEvent: Bool, _ counted: (WatchedRun) -> Int
    ) -> Bool {
        let previous = (run, commandCount)
        let here = run.moment
        var latest: WatchedRun.Moment?
        var end = here
        while latest == nil, end > beginning {
            guard end.instant >= limit else {
                (run, commandCount) = previous
                return false
            }
            restore { $0.run.moment < end }
            let start = run.moment
            var count = counted(run)
            while run.moment < end {
                let before = run.moment
                guard stepOnce(until: end.instant), run.moment < here else { break }
                guard run.moment > before else { continue }
                if isEvent || counted(run) != count {
                    count = counted(run)
                    latest = run.moment
                }
            }
            end = start
        }
        // From the first event, a step back leads to the start.
        guard latest != nil || isEvent else {
            (run, commandCount) = previous
            return false
        }
        go(to: latest ?? .start)
        return true
    }

    /// Shows a moment of the recorded run, before any command given at that moment.
    private mutating func go(to moment: WatchedRun.Moment) {
        // A checkpoint at the moment itself may include commands given then.
        restore { $0.run.moment < moment }
        while commandCount < entries.count, entries[commandCount].moment < moment {
            replayNextCommand()
        }
        run.run(to: moment)
    }

    private mutating func restore(where isMatch: (Checkpoint) -> Bool) {
        let checkpoint = checkpoints.last(where: isMatch) ?? checkpoints[0]
        run = checkpoint.run
        commandCount = checkpoint.commandCount
        if let recording { run.learn(of: recording) }
    }

    private mutating func replayNextCommand() {
        run.run(to: entries[commandCount].moment)
        run.apply(entries[commandCount].liveCommand)
        commandCount += 1
    }

    // MARK: Checkpoints

    /// Returns the latest stored state in which the command at `index` has yet to be applied.
    func checkpoint(beforeCommand index: Int) -> (run: WatchedRun, commandCount: Int) {
        let found = checkpoints.last { $0.commandCount <= index } ?? checkpoints[0]
        return (found.run, found.commandCount)
    }

    private mutating func keepCheckpoint() {
        let last = checkpoints[checkpoints.count - 1]
        guard run.now >= last.run.now + interval else { return }
        checkpoints.append(Checkpoint(run, commandCount: commandCount, after: last))
        while checkpointCount > Self.maxCheckpoints || checkpointBytes > Self.maxBytes,
            checkpointCount > 2
        {
            removeEveryOtherCheckpoint()
            interval = interval * 2
        }
    }

    private mutating func removeEveryOtherCheckpoint() {
        var kept: [Checkpoint] = []
        for index in checkpoints.indices where index.isMultiple(of: 2) {
            let checkpoint = checkpoints[index]
            kept.append(
                Checkpoint(
                    checkpoint.run, commandCount: checkpoint.commandCount, after: kept.last))
        }
        checkpoints = kept
    }

    var checkpointCount: Int { checkpoints.count }

    /// The approximate size of all checkpoints.
    var checkpointBytes: Int { checkpoints.reduce(0) { $0 + $1.bytes } }
}
