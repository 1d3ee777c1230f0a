/// The time, the rounds and the messages until a share of the live nodes held a value.
/// `SpreadLedger` keeps a `Progress` for each value, and adds them up in a coverage.
///
/// With several values, each result is the mean over the values. It is infinite if any value never
/// got that far, and nil if there is no value.
package struct Coverage: Hashable, Sendable {
    /// A share of the live nodes, in per cent.
    package enum Level: Int, CaseIterable, Sendable {
        case ninety = 90
        case ninetyFive = 95

        /// Returns this share of `liveCount` nodes, rounded up.
        func nodeCount(of liveCount: Int) -> Int { (liveCount * rawValue + 99) / 100 }
    }

    /// The progress of one value towards a level.
    struct Progress: Sendable {
        /// The time at which the value first reached the level; `distantFuture` before.
        private(set) var reachedAt = Instant.distantFuture
        /// The messages sent for the value, up to and including that time.
        private(set) var messageCount = 0

        /// Records that the value is at the level. Only the earliest such time is kept.
        mutating func reach(at instant: Instant) { reachedAt = min(reachedAt, instant) }

        /// Counts messages, unless the value had reached the level before `instant`. Messages at
        /// `reachedAt` itself count, so the order of the events in that instant does not matter.
        @inline(__always)
        mutating func countSent(_ count: Int, at instant: Instant) {
            if instant <= reachedAt { messageCount &+= count }
        }
    }

    package let level: Level
    /// The number of accepted values.
    package private(set) var valueCount = 0
    /// The number of values that have reached the level.
    package private(set) var reachedCount = 0

    private let clock: RoundClock?

    // The sums over the values that have reached the level.
    private var totalMicroseconds = 0.0
    private var totalRounds = 0.0
    private var totalMessageCount = 0

    /// Creates the coverage of no values. `clock` is nil unless gossip runs in rounds.
    init(_ level: Level, clock: RoundClock?) {
        self.level = level
        self.clock = clock
    }

    /// The time from a value's acceptance until it reached the level.
    package var milliseconds: Double? { mean(of: totalMicroseconds / 1_000) }

    /// The same time in rounds; nil if gossip does not run in rounds.
    package var rounds: Double? {
        let runsInRounds = clock != nil
        return runsInRounds ? mean(of: totalRounds) : nil
    }

    /// The number of messages until a value reached the level.
    package var messages: Double? { mean(of: Double(totalMessageCount)) }

    /// Adds a value that was accepted at `start`.
    @inline(__always)
    mutating func add(_ progress: Progress, since start: Instant) {
        valueCount += 1
        let hasReachedLevel = progress.reachedAt != .distantFuture
        guard hasReachedLevel else { return }

        reachedCount += 1
        totalMicroseconds += Double((progress.reachedAt - start).microseconds)
        if let clock { totalRounds += clock.rounds(from: start, to: progress.reachedAt) }
        totalMessageCount += progress.messageCount
    }

    private func mean(of total: Double) -> Double? {
        guard valueCount > 0 else { return nil }
        return reachedCount < valueCount ? .infinity : total / Double(valueCount)
    }
}
