import Engine

/// The values that one node has exchanged with one peer, as that node sees them.
struct LinkHistory: Sendable {
    /// A message from the peer that the node may answer.
    struct Request: Sendable {
        let id: Int?
        /// The index of its kind in the audit.
        let kind: Int
        let arrivedAt: Instant
        /// Empty for a control message.
        let habits: [Habit]
    }

    /// A message with values that the node had not sent to the peer before.
    private struct FirstPush: Sendable {
        let values: [ValueID]
        let sentAt: Instant
    }

    /// The number of requests that are kept. A node seldom falls further behind.
    private static let maxRequests = 128
    /// The time within which a message without `in_reply_to` may be the answer to a request.
    private static let reactionTime = TimeSpan.milliseconds(50)

    /// The values that have come from the peer, and those among them that were new to the node.
    var received = ValueSet()
    var learned = ValueSet()
    /// The values that the node has sent to the peer, other than in whole sets.
    private(set) var pushed = ValueSet()
    /// The number of messages that have added to `pushed`.
    private(set) var firstPushCount = 0
    /// The number of pushes that were repeated before a reply could arrive, and the sum of the
    /// times after which they were.
    private(set) var earlyRetries = (count: 0, totalDelay: TimeSpan.zero)

    /// The pushes of the latest round trip that have not been repeated, oldest first.
    private var recentPushes: ArraySlice<FirstPush> = []
    private var requests: ArraySlice<Request> = []

    mutating func add(_ request: Request) {
        requests.append(request)
        if requests.count > Self.maxRequests { requests.removeFirst() }
    }

    /// Returns the request that a message names or, if it names none, the values or the batch that
    /// it has just followed.
    func request(answeredBy heading: MessageHeading, at now: Instant) -> Request? {
        if let id = heading.repliesTo { return requests.last { $0.id == id } }
        let recent = requests.reversed().prefix { now - $0.arrivedAt <= Self.reactionTime }
        return recent.first { !$0.habits.isEmpty }
    }

    /// Records that the node sends `values`. Returns the role that the message has unless it
    /// proves useful, and the habits that it is due to.
    mutating func push(_ values: [ValueID], at now: Instant, roundTrip: TimeSpan)
        -> (role: MessageRole, habits: [Habit])
    {
        while let oldest = recentPushes.first, now - oldest.sentAt >= roundTrip {
            recentPushes.removeFirst()
        }
        let habits: [Habit] =
            values.allSatisfy(learned.contains) ? [.pushing, .sendingBack] : [.pushing]

        let fresh = values.filter { pushed.insert($0) }
        guard fresh.isEmpty else {
            firstPushCount += 1
            recentPushes.append(FirstPush(values: fresh, sentAt: now))
            return (fresh.allSatisfy(learned.contains) ? .sentBack : .secondPath, habits)
        }

        if let index = recentPushes.firstIndex(where: { $0.values.contains(values[0]) }) {
            let delay = now - recentPushes.remove(at: index).sentAt
            earlyRetries.count += 1
            earlyRetries.totalDelay = earlyRetries.totalDelay + delay
        }
        return (.retry, habits + [.retrying])
    }
}
