import Engine

/// The values that one node has exchanged with one peer, as that node sees them.
struct LinkHistory: Sendable {
    /// A message from the peer that the node may answer.
    struct Request: Sendable {
        let id: Int?
        /// The index of its kind in the audit.
        let kindIndex: Int
        let arrivedAt: Instant
        /// Nil for a control message.
        let habit: Habit?
    }

    /// The number of requests that are kept. A node seldom falls further behind.
    private static let maxRequests = 128
    /// The time within which a message without `in_reply_to` may be the answer to a request.
    private static let reactionTime = TimeSpan.milliseconds(50)

    /// The values that have come from the peer, and those among them that were new to the node.
    var receivedValues = ValueSet()
    var learnedValues = ValueSet()
    /// The values that the node has sent to the peer, other than in whole sets and replies.
    private(set) var pushedValues = ValueSet()
    /// The number of times that those values were pushed.
    private(set) var pushedCopyCount = 0
    /// The number of messages that have added to `pushed`, and of those that also had old values.
    private(set) var firstPushCount = 0
    private(set) var mixedPushCount = 0
    /// The number of the node's messages other than replies, and of the whole sets among them.
    var requestCount = 0
    var wholeSetCount = 0

    /// The values that the node has sent to the peer in replies.
    private var replied = ValueSet()
    private var requests: ArraySlice<Request> = []

    mutating func add(_ request: Request) {
        requests.append(request)
        if requests.count > Self.maxRequests { requests.removeFirst() }
    }

    /// Returns the request that a message names or, if it names none, the values or the batch that
    /// it has just followed.
    func request(answeredBy heading: MessageHeading, at now: Instant) -> Request? {
        if let id = heading.inReplyTo { return requests.last { $0.id == id } }
        let recent = requests.reversed().prefix { now - $0.arrivedAt <= Self.reactionTime }
        return recent.first { $0.habit != nil }
    }

    /// Records that the node sends `values`. Returns the role that the message has unless it
    /// proves useful.
    mutating func recordPush(_ values: [ValueID]) -> MessageRole {
        pushedCopyCount += values.count
        let fresh = values.filter { pushedValues.insert($0) }
        guard !fresh.isEmpty else { return .retry }

        firstPushCount += 1
        if fresh.count < values.count { mixedPushCount += 1 }
        return role(of: fresh)
    }

    /// Does the same as `push` for the values in a reply.
    mutating func recordReply(_ values: [ValueID]) -> MessageRole {
        let fresh = values.filter { replied.insert($0) && !pushedValues.contains($0) }
        return fresh.isEmpty ? .retry : role(of: fresh)
    }

    /// Returns the reason why the peer may already have `values`, which are new on this link.
    private func role(of values: [ValueID]) -> MessageRole {
        values.allSatisfy(learnedValues.contains) ? .sentBack : .secondPath
    }
}
