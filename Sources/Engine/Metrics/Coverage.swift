/// The time, the rounds and the messages until a share of the live nodes held a value. Reports and
/// metrics show it for 90 % and 95 %. `SpreadLedger` keeps a `Progress` for each value, and adds
/// them up in a coverage.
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
        /// The messages that count towards the value, up to and including that time.
        private(set) var messageCount = 0

        mutating func reach(at instant: Instant) { reachedAt = min(reachedAt, instant) }

        /// Counts messages. The order of the events within an instant does not affect the result.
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

    /// The number of rounds; nil also unless gossip runs in rounds.
    package var rounds: Double? { clock == nil ? nil : mean(of: totalRounds) }

    /// The number of messages until a value reached the level.
    package var messages: Double? { mean(of: Double(totalMessageCount)) }

    /// Adds a value that was accepted at `start`.
    @inline(__always)
    mutating func add(_ progress: Progress, since start: Instant) {
        valueCount += 1
        guard progress.reachedAt != .distantFuture else { return }
        reachedCount += 1
        totalMicroseconds += Double((progress.reachedAt - start).microseconds)
        totalRounds += clock?.rounds(from: start, to: progress.reachedAt) ?? 0
        totalMessageCount += progress.messageCount
    }

    private func mean(of total: Double) -> Double? {
        guard valueCount > 0 else { return nil }
        return reachedCount < valueCount ? .infinity : total / Double(valueCount)
    }
}
