/// The load that the clients of a `Scenario` generate.
///
/// By default, clients send requests at random times to the nodes in turn, and half are broadcasts
/// and half are reads. Inside the package, there are three other modes, which only broadcast:
///
///     pauseAfterSpread   one value at a time, with a pause after it has reached every node
///     valueInterval      values at a fixed interval
///     isUntilConverged   a single value, after which the run ends
public struct Workload: Hashable, Sendable {
    /// The average number of operations per second of all clients together; 0 for none.
    ///
    /// The gap between two operations is uniform in 0..<2/rate seconds. As under Maelstrom, a
    /// client sleeps through a gap of a millisecond or more, and wakes up half a millisecond late
    /// on average. The next gap starts only then, so a rate of 100 gives about 95 operations per
    /// second.
    public var rate = 100.0
    /// The time for which clients send operations; nil for no limit.
    public var timeLimit: TimeSpan? = .seconds(20)
    /// The kinds of requests, each equally likely.
    public var requests: [RequestKind] = [.read, .broadcast]
    /// The number of clients; nil for one per node. Client i asks node i modulo the number of
    /// nodes.
    public var clientCount: Int?
    /// True if each operation goes to a random idle client. Otherwise, clients take turns.
    public var hasRandomTurns = false
    /// The pause between a value reaching every node and the next broadcast; nil for requests at
    /// random times.
    ///
    /// If set, clients broadcast one value at a time, and make no reads before the final ones. The
    /// rate is then ignored, except that clients stay silent while it is 0. If the nodes send their
    /// values in batches, clients send several values at a time to one node, so that there is
    /// something to batch.
    package var pauseAfterSpread: TimeSpan?
    /// The time from one broadcast to the next, each at a random running node; nil for requests at
    /// random times. Reads and the rate are then treated as with `pauseAfterSpread`.
    package var valueInterval: TimeSpan?
    /// The time before the first operation, in which the protocol can settle.
    package var warmUp = TimeSpan.zero
    /// True if clients broadcast a single value, at a random live node, and the run ends as soon as
    /// the gossip has converged or died out. The rate is then ignored.
    package var isUntilConverged = false
    /// The payload size of a value in bytes, in addition to its number.
    package var valueSize = 0
    /// True if every client reads once more after a quiet time. Otherwise, the run ends with the
    /// last reply.
    public var hasFinalReads = true

    /// True if clients send requests at the rate, without waiting for earlier values to spread.
    package var sendsAtRandomTimes: Bool { rate > 0 && !isPaced && !isUntilConverged }

    /// True if clients broadcast by a schedule, and not at the rate.
    package var isPaced: Bool { pauseAfterSpread != nil || valueInterval != nil }

    /// The approximate number of values that clients broadcast per second. Without a
    /// `valueInterval`, it assumes the default `requests`, half of which are reads.
    package var valueRate: Double {
        guard rate > 0 else { return 0 }
        if let valueInterval { return 1 / valueInterval.inSeconds }
        return rate / 2
    }

    /// Creates a workload of 100 operations per second for 20 s.
    public init() {}

    // MARK: Pace

    /// A schedule by which clients broadcast, instead of sending requests at random times.
    public enum Pace: Hashable, Sendable {
        /// One value at a time, with this pause after it has reached every node.
        case pauseAfterSpread(TimeSpan)
        /// Values at this fixed interval.
        case interval(TimeSpan)
    }

    /// The longest interval that counts as rapid. At the default latency, a hop takes 100 ms, so a
    /// value that needs more than two hops is still spreading when the next value begins.
    private static let longestRapidInterval = TimeSpan.milliseconds(200)

    /// The schedule of the broadcasts; nil for requests at random times.
    package var pace: Pace? {
        get {
            if let valueInterval { return .interval(valueInterval) }
            if let pauseAfterSpread { return .pauseAfterSpread(pauseAfterSpread) }
            return nil
        }
        set {
            pauseAfterSpread =
                if case .pauseAfterSpread(let pause)? = newValue { pause } else { nil }
            valueInterval = if case .interval(let gap)? = newValue { gap } else { nil }
        }
    }

    /// True if clients broadcast at a fixed interval that is too short to watch each value.
    package var isRapidlyPaced: Bool {
        guard rate > 0, let valueInterval else { return false }
        return valueInterval <= Self.longestRapidInterval
    }

    /// True if clients broadcast at a fixed interval that is long enough to watch each value.
    package var hasSlowFixedInterval: Bool { valueInterval != nil && !isRapidlyPaced }

    /// True if values may overlap, because they come at random times or at a rapid pace.
    package var mayOverlapValues: Bool { sendsAtRandomTimes || isRapidlyPaced }
}

/// A kind of request that clients send.
public enum RequestKind: Hashable, Sendable {
    /// Broadcasts the next value.
    case broadcast
    /// Reads what the node holds.
    case read
    /// A request whose meaning depends on the workload. Its argument is drawn from this range.
    case call(ClosedRange<Int>)
}
