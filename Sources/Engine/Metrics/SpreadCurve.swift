/// The number of nodes that hold one value over time, with the messages until then. A
/// `ValueJourney` records the curve, and the `explain` command prints it. A node that holds the
/// value is *informed*.
///
/// Where gossip runs in rounds, it has a point for each round in which any of its numbers changed.
/// Otherwise, it has a point for each instant at which the informed or the live nodes changed.
package struct SpreadCurve: Sendable {
    /// The state at the end of a round or an instant.
    package struct Point: Hashable, Sendable {
        /// The round, which is 0 when the value is accepted; nil unless gossip runs in rounds.
        package let round: Int?
        /// The time since the value was accepted.
        package let time: TimeSpan
        package fileprivate(set) var informedCount = 0
        package fileprivate(set) var liveCount = 0
        /// The messages so far that count towards the value, as in `Coverage`.
        package fileprivate(set) var messageCount = 0
    }

    private let start: Instant
    private let clock: RoundClock?
    private var allPoints: [Point] = []
    /// The number of points up to the last change of the informed or the live nodes.
    private var changedCount = 0
    private var messageCount = 0

    /// Creates the curve of a value that is accepted at `start`.
    init(start: Instant, clock: RoundClock?) {
        self.start = start
        self.clock = clock
    }

    /// The points up to the last change of the informed or the live nodes, in order.
    package var points: [Point] { Array(allPoints.prefix(changedCount)) }

    /// Records a change of the informed or the live nodes.
    mutating func record(informedCount: Int, liveCount: Int, at instant: Instant) {
        advance(to: instant)
        changedCount = allPoints.count
        allPoints[changedCount - 1].informedCount = informedCount
        allPoints[changedCount - 1].liveCount = liveCount
    }

    /// Counts a message towards the value.
    mutating func countSent(at instant: Instant) {
        messageCount += 1
        // Without rounds, a message adds no point, and only updates a point of the same instant.
        if clock != nil || allPoints.last?.time == instant - start { advance(to: instant) }
    }

    /// Makes the last point that of `instant`, and gives it the messages so far.
    private mutating func advance(to instant: Instant) {
        let round = clock?.round(at: instant, since: start)
        let time = (round?.end ?? instant) - start
        let last = allPoints.last
        if last?.time != time {
            allPoints.append(
                Point(
                    round: round?.number, time: time, informedCount: last?.informedCount ?? 0,
                    liveCount: last?.liveCount ?? 0))
        }
        allPoints[allPoints.count - 1].messageCount = messageCount
    }
}
