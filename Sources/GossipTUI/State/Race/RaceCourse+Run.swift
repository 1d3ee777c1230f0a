import Drawing
import Engine
import Formats
import Text

extension RaceCourse {
    /// The spread of one value of a race through one of the clusters.
    ///
    /// A run has *finished* if all live nodes have the value. Otherwise it is either still under
    /// way, or has *stopped*.
    struct Run: Hashable {
        /// The number of live nodes.
        var nodeCount = 0
        /// The number of live nodes that know the value.
        var holderCount = 0
        /// The time until the last node had the value, rounded as the screen shows it; nil while
        /// some nodes lack the value.
        var time: TimeSpan?
        /// The same time in rounds of gossip; nil if `time` is nil, or if the clusters do not all
        /// work in rounds of the same length.
        var roundCount: Int?
        /// The number of hops on the longest path so far.
        var hopCount = 0
        /// The number of messages that have carried the value so far; nil if it is not known.
        var messageCount: Int?
        /// The time from the start to the latest arrival at a live node.
        var timeToLatestArrival = TimeSpan.zero
        /// True if some nodes lack the value, and it is not on its way to them.
        var hasStopped = false
        /// True to give even a short time in seconds, because another cluster needs many.
        var isInSeconds = false

        var isFinished: Bool { time != nil }

        /// The time to the last node or, until then, to the latest arrival.
        var elapsed: TimeSpan { time ?? timeToLatestArrival }

        /// The rounds or else the time to the last node, as text; nil if some nodes lack the value.
        var result: String? {
            if let roundCount { return roundCount.groupedWithNoun("round") }
            guard let time else { return nil }
            return isInSeconds && time >= .seconds(1)
                ? "\(time.inSeconds.fixed(1)) s" : time.textWithUnit
        }
    }
}

extension RaceCourse.Run {
    /// Measures the spread of `value` through `cluster`. `path` has the value's arrivals so far,
    /// and `previous` is the last measurement of the same run. The caller sets `roundCount`.
    static func measure(
        _ value: ValueID, along path: ValueArrivals, in cluster: ClusterSnapshot, previous: Self
    ) -> Self {
        var run = Self(isInSeconds: previous.isInSeconds)

        var lastArrival = (at: path.acceptedAt, hop: 0)
        // Entry i is the latest arrival at node i with its number of hops; nil if there is none.
        let arrivalsByNode = path.latest(nodeCount: cluster.nodeStates.count)
        for (entry, state) in zip(arrivalsByNode, cluster.nodeStates) where state != .down {
            run.nodeCount += 1
            guard let (arrival, hop) = entry else { continue }
            run.holderCount += 1
            run.hopCount = max(run.hopCount, hop)
            if arrival.at > lastArrival.at { lastArrival = (arrival.at, hop) }
        }
        run.timeToLatestArrival = lastArrival.at - path.acceptedAt

        if run.holderCount == run.nodeCount {
            // If the value had stopped, and the nodes that lacked it have crashed since, all live
            // nodes now hold it. Without a new arrival, that does not count as finishing.
            let hasNewArrival = run.timeToLatestArrival > previous.timeToLatestArrival
            if previous.hasStopped, !hasNewArrival { return previous }

            // Leave out the jitter: six hops of 100 ms count as 600, not 603.
            run.time = cluster.scenario.timeWithoutJitter(
                run.timeToLatestArrival, hops: lastArrival.hop)
        } else {
            run.hasStopped = isStopped(value, in: cluster, lastArrival: lastArrival.at)
        }

        // The count of messages is frozen once the run has finished.
        let hadFinished = previous.isFinished && run.isFinished
        run.messageCount = hadFinished ? previous.messageCount : path.messageCount
        return run
    }

    private static func isStopped(
        _ value: ValueID, in cluster: ClusterSnapshot, lastArrival: Instant
    ) -> Bool {
        let state = cluster.valueStates.state(of: value)
        if state != .unknown { return !state.isUnderWay }

        // The engine cannot tell, as with a user's own protocol that has timers.
        return cluster.now >= lastArrival + RaceCourse.stoppedValueTimeout
    }
}

extension ValueArrivals {
    /// Returns the number of rounds that have begun between the value's start and `instant`.
    func round(at instant: Instant, length: TimeSpan) -> Int {
        let firstRound = acceptedAt.microseconds / length.microseconds
        let lastRound = instant.microseconds / length.microseconds
        return Int(lastRound - firstRound)
    }
}
