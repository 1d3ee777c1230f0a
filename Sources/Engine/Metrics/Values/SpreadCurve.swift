/// The number of nodes that hold one value over time, with the messages until then. A node that
/// holds the value is *informed*.
///
/// If gossip runs in rounds, the curve has a point for each round in which the informed nodes, the
/// live nodes or the message count changed. Otherwise, it has a point for each instant at which the
/// informed or the live nodes changed. In both cases, it ends with the last change of those nodes.
package struct SpreadCurve: Sendable {
    /// The state at the end of a round or an instant.
    package struct Point: Hashable, Sendable {
        /// The round, which is 0 when the value is accepted; nil unless gossip runs in rounds.
        package let round: Int?
        /// The time from accepting the value until this instant, or until the end of this round.
        package let time: TimeSpan
        package fileprivate(set) var informedCount = 0
        package fileprivate(set) var liveCount = 0
        /// The messages so far that are charged to the value; see `CostLog`.
        package fileprivate(set) var messageCount = 0
    }

    private let start: Instant
    /// The clock of the rounds; nil unless gossip runs in rounds.
    private let clock: RoundClock?
    /// All points so far. Gossip may go on after the last node is informed, so the list may end
    /// with rounds in which only messages were sent. `points` leaves those rounds out.
    private var allPoints: [Point] = []
    /// The number of points up to the last change of the informed or the live nodes.
    private var shownPointCount = 0
    private var messageCount = 0

    /// Creates the curve of a value that is accepted at `start`.
    init(start: Instant, clock: RoundClock?) {
        self.start = start
        self.clock = clock
    }

    package var points: [Point] { Array(allPoints.prefix(shownPointCount)) }

    mutating func record(informedCount: Int, liveCount: Int, at instant: Instant) {
        updateLastPoint(at: instant)
        shownPointCount = allPoints.count
        allPoints[shownPointCount - 1].informedCount = informedCount
        allPoints[shownPointCount - 1].liveCount = liveCount
    }

    mutating func countSent(at instant: Instant) {
        messageCount += 1

        // Without rounds, a message adds no point, and only updates a point of the same instant.
        let runsInRounds = clock != nil
        let hasPointAtInstant = allPoints.last?.time == instant - start
        if runsInRounds || hasPointAtInstant { updateLastPoint(at: instant) }
    }

    /// Adds the point for `instant`, or for its round, unless that point exists. A new point takes
    /// its node counts from the point before. In either case, the point gets the messages so far.
    private mutating func updateLastPoint(at instant: Instant) {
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
