/// The stored states of a run, from which `RunHistory` replays to any other moment.
///
/// `RunHistory.advance` adds a checkpoint once the run is at least `interval` beyond the last one.
/// If they become too many or too large, every other checkpoint is dropped and the interval
/// doubles, so that the remaining checkpoints still cover the whole run:
///
///     interval 1 s   0  1  2  3  4  5  6
///     interval 2 s   0     2     4     6     8     10
struct RunCheckpoints: Sendable {
    /// A state of the run, and the number of the user's commands that it includes.
    struct Checkpoint: Sendable {
        let run: WatchedRun
        let commandCount: Int
        /// The approximate size of the state that it does not share with the previous checkpoint.
        /// The first checkpoint counts as 0.
        fileprivate let bytes: Int

        /// Creates the checkpoint after `previous`, which is nil for the first checkpoint.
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
    /// The maximum number of checkpoints. More checkpoints shorten a replay, but take more memory.
    private static let maxCount = 64

    /// The checkpoints in order of time. The first is the beginning of the history.
    private var all: [Checkpoint]
    /// The minimum simulated time between checkpoints.
    private(set) var interval = TimeSpan.seconds(1)

    /// Creates the list with `start` as its only checkpoint.
    init(start: WatchedRun) {
        all = [Checkpoint(start, commandCount: 0, after: nil)]
    }

    var count: Int { all.count }

    /// The approximate size of all checkpoints.
    var bytes: Int { all.reduce(0) { $0 + $1.bytes } }

    private var isOverLimit: Bool { count > Self.maxCount || bytes > Self.maxBytes }

    /// The moment of the first checkpoint.
    var beginning: WatchedRun.Moment { all[0].run.moment }

    /// Returns the latest checkpoint that matches; nil if none does.
    func last(where isMatch: (Checkpoint) -> Bool) -> Checkpoint? { all.last(where: isMatch) }

    /// Returns the latest checkpoint that matches, or the first checkpoint if none does.
    func lastOrBeginning(where isMatch: (Checkpoint) -> Bool) -> Checkpoint {
        all.last(where: isMatch) ?? all[0]
    }

    /// Stores `run` if it is at least `interval` beyond the last checkpoint.
    mutating func addIfDue(_ run: WatchedRun, commandCount: Int) {
        let last = all[all.count - 1]
        guard run.now >= last.run.now + interval else { return }
        all.append(Checkpoint(run, commandCount: commandCount, after: last))

        // Thinning two checkpoints would leave only the beginning, so two stay whatever their size.
        while isOverLimit && count > 2 {
            removeEveryOther()
            interval = interval * 2
        }
    }

    /// Discards the checkpoints that are later than `moment`, or that include more than
    /// `commandCount` commands.
    mutating func removeAll(after moment: WatchedRun.Moment, commandCount: Int) {
        all.removeAll { $0.run.moment > moment || $0.commandCount > commandCount }
    }

    /// Makes `start` the first checkpoint, in place of all checkpoints up to its moment.
    mutating func moveBeginning(to start: WatchedRun) {
        all.removeAll { $0.run.moment <= start.moment }
        all.insert(Checkpoint(start, commandCount: 0, after: nil), at: 0)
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
