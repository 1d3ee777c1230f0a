/// The stored states of a run, from which `RunHistory` replays to any other moment.
///
/// `RunHistory.advance` adds a checkpoint once the run is at least `interval` beyond the last one.
/// If they become too many or too large, every other checkpoint is dropped and the interval
/// doubles, so that the remaining checkpoints still cover the whole run:
///
///     interval 1 s   0  1  2  3  4  5  6
///     interval 2 s   0     2     4     6     8     10
///
/// In a long run, every small step back would then replay many seconds. So a replay that goes back
/// also leaves *nearby* checkpoints, one a second, before the moment that it shows. They count
/// towards the same limits.
struct RunCheckpoints: Sendable {
    /// A state of the run, and the number of the user's commands that it includes.
    struct Checkpoint: Sendable {
        let run: WatchedRun
        let commandCount: Int
        /// The approximate size of the state that it does not share with the previous checkpoint.
        /// The first checkpoint counts as 0.
        fileprivate let bytes: Int

        /// `previous` is nil for the first checkpoint.
        fileprivate init(_ run: WatchedRun, commandCount: Int, after previous: Checkpoint?) {
            // A run of real programs holds their recorded events. Leave those out, or the
            // checkpoint would keep them in memory after the history has discarded them.
            self.run = run.withoutRecording
            self.commandCount = commandCount
            bytes = previous.map { run.estimatedBytes(notSharedWith: $0.run) } ?? 0
        }
    }

    /// The size limit of all checkpoints together, by `WatchedRun.estimatedBytes`.
    private static let maxBytes = 80_000_000
    /// The maximum number of checkpoints. More of them shorten a replay, but take more memory.
    private static let maxCount = 64

    /// The limits for the nearby checkpoints among them.
    private static let maxNearbyBytes = maxBytes / 4
    private static let maxNearbyCount = 8
    private static let shortestInterval = TimeSpan.seconds(1)

    /// The largest cluster whose checkpoints depend on the time alone.
    private static let maxCheapNodeCount = 50_000
    /// The events per node that a larger cluster has between checkpoints: about two floods.
    private static let minEventsPerNode = 12

    /// The checkpoints that cover the run, in order of time. The first is the beginning of the
    /// history.
    private var all: [Checkpoint]
    /// In order of time.
    private var nearby: [Checkpoint] = []
    /// The minimum simulated time between the checkpoints in `all`.
    private(set) var interval = shortestInterval

    init(start: WatchedRun) {
        all = [Checkpoint(start, commandCount: 0, after: nil)]
    }

    var count: Int { all.count + nearby.count }

    var bytes: Int { all.reduce(nearbyBytes) { $0 + $1.bytes } }

    private var nearbyBytes: Int { nearby.reduce(0) { $0 + $1.bytes } }

    private var isOverLimit: Bool { count > Self.maxCount || bytes > Self.maxBytes }

    var beginning: WatchedRun.Moment { all[0].run.moment }

    /// Returns the latest checkpoint that matches, or the first checkpoint if none does.
    func lastOrBeginning(where isMatch: (Checkpoint) -> Bool) -> Checkpoint {
        let found = all.last(where: isMatch) ?? all[0]
        guard let near = nearby.last(where: isMatch), near.run.moment > found.run.moment else {
            return found
        }
        return near
    }

    /// Stores `run` if it is at least `interval` beyond the last checkpoint.
    mutating func addIfDue(_ run: WatchedRun, commandCount: Int) {
        let last = all[all.count - 1]
        guard run.now >= last.run.now + interval else { return }

        // The run must copy all its nodes after a checkpoint. In a huge cluster, that would take
        // longer than the simulation itself, so there must also be enough events to replay.
        let nodeCount = run.scenario.nodeCount
        let eventCount = run.moment.eventCount - last.run.moment.eventCount
        if nodeCount > Self.maxCheapNodeCount, eventCount < Self.minEventsPerNode * nodeCount {
            return
        }

        all.append(Checkpoint(run, commandCount: commandCount, after: last))
        thinOutIfOverLimit()
    }

    /// Returns the times at which a replay from `start` to `end` should leave nearby checkpoints:
    /// the last whole seconds between the two. Empty if the replay is short anyway, or if the
    /// states are too large to be kept.
    func nearbyTimes(from start: Instant, to end: Instant) -> [Instant] {
        let isShort = interval == Self.shortestInterval || end - start <= Self.shortestInterval
        let areTooLarge = all.count == 1 || all[all.count - 1].bytes > Self.maxNearbyBytes / 2
        guard !isShort, !areTooLarge else { return [] }

        let step = Self.shortestInterval.microseconds
        let last = (end.microseconds - 1) / step
        let first = max(start.microseconds / step + 1, last - Int64(Self.maxNearbyCount) + 1)
        return stride(from: first, through: last, by: 1).map { Instant(microseconds: $0 * step) }
    }

    /// Stores `run` as a nearby checkpoint. It replaces those that are later, and, if the nearby
    /// checkpoints are over their limits, the earliest.
    mutating func addNearby(_ run: WatchedRun, commandCount: Int) {
        nearby.removeAll { $0.run.moment >= run.moment }
        // An earlier nearby checkpoint may be dropped, so the size is taken as if there were none.
        let base = all.last { $0.run.moment <= run.moment }
        nearby.append(Checkpoint(run, commandCount: commandCount, after: base))

        while nearby.count > Self.maxNearbyCount || nearbyBytes > Self.maxNearbyBytes {
            nearby.removeFirst()
        }
        thinOutIfOverLimit()
    }

    /// Discards the checkpoints that are later than `moment`, or that include more than
    /// `commandCount` commands.
    mutating func removeAll(after moment: WatchedRun.Moment, commandCount: Int) {
        func isLater(_ checkpoint: Checkpoint) -> Bool {
            checkpoint.run.moment > moment || checkpoint.commandCount > commandCount
        }
        all.removeAll(where: isLater)
        nearby.removeAll(where: isLater)
    }

    /// Makes `start` the first checkpoint, in place of all checkpoints up to its moment.
    mutating func moveBeginning(to start: WatchedRun) {
        all.removeAll { $0.run.moment <= start.moment }
        all.insert(Checkpoint(start, commandCount: 0, after: nil), at: 0)
        nearby = []
    }

    private mutating func thinOutIfOverLimit() {
        // Thinning two checkpoints would leave only the beginning, so two stay whatever their size.
        while isOverLimit && all.count > 2 {
            removeEveryOther()
            interval = interval * 2
        }
        if isOverLimit { nearby = [] }
    }

    private mutating func removeEveryOther() {
        // Each checkpoint is created again, because its `bytes` depend on its predecessor.
        var kept: [Checkpoint] = []
        for index in all.indices where index.isMultiple(of: 2) {
            let checkpoint = all[index]
            kept.append(
                Checkpoint(
                    checkpoint.run, commandCount: checkpoint.commandCount, after: kept.last))
        }
        all = kept
    }
}
