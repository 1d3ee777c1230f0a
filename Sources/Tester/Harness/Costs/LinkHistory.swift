import Engine

/// The values that one node has exchanged with one peer, as that node sees them.
///
/// A node sends values in three ways: in a reply, in a *whole set*, which repeats about all that it
/// holds, or else in a *push*. An *empty batch* looks like a push, but lists no values.
///
/// The history explains why a message was redundant. If the node sends 7, which the peer already
/// has, the message gets one of these *roles*:
///
/// - `retry` if the node has sent 7 to the peer before.
/// - `sentBack` if the node learned 7 from the peer.
/// - `secondPath` if the node learned 7 elsewhere, so that 7 reaches the peer by two paths.
struct LinkHistory: Sendable {
    /// A message from the peer that the node may answer.
    struct Request: Sendable {
        /// The `msg_id`; nil if there is none.
        let id: Int?
        /// The type of the message, such as `gossip`, as an index in `TrafficAudit.kinds`.
        let kindIndex: Int
        let arrivedAt: Instant
        /// Says if it is a push, a whole set or an empty batch; nil for any other message, such as
        /// a heartbeat or an error.
        let habit: SendingHabit?
    }

    /// The number of requests that are kept. A node seldom falls further behind.
    private static let maxRequests = 128
    /// The time within which a message without `in_reply_to` may be the answer to a request.
    private static let reactionTime = TimeSpan.milliseconds(50)

    var receivedValues = ValueSet()
    /// The `receivedValues` that were new to the node.
    var learnedValues = ValueSet()

    /// The values that the node has sent to the peer, other than in whole sets and replies.
    private(set) var pushedValues = ValueSet()
    /// The number of values in all pushes, including repeats.
    private(set) var pushedCopyCount = 0
    /// The number of messages that have added to `pushedValues`.
    private(set) var firstPushCount = 0
    /// The number of those messages that also repeated values of earlier pushes.
    private(set) var mixedPushCount = 0

    /// The number of the node's messages other than replies.
    var requestCount = 0
    /// The number of whole sets among those messages.
    var wholeSetCount = 0

    /// The values that the node has sent to the peer in replies.
    private var repliedValues = ValueSet()
    /// The peer's latest requests, the oldest first.
    private var peerRequests: ArraySlice<Request> = []

    mutating func add(_ request: Request) {
        peerRequests.append(request)
        if peerRequests.count > Self.maxRequests { peerRequests.removeFirst() }
    }

    /// Returns the request that the node's message answers, given the `heading` of that message.
    ///
    /// Without an `in_reply_to`, the guess is the latest push, whole set or empty batch that
    /// arrived within `reactionTime`.
    func request(answeredBy heading: MessageHeading, at now: Instant) -> Request? {
        if let id = heading.inReplyTo { return peerRequests.last { $0.id == id } }

        for request in peerRequests.reversed() {
            guard now - request.arrivedAt <= Self.reactionTime else { break }
            let isAboutValues = request.habit != nil
            if isAboutValues { return request }
        }
        return nil
    }

    /// Records that the node pushes `values`. Returns the role, such as `retry`, that the message
    /// gets unless it brings the peer a new value.
    mutating func recordPush(_ values: [ValueID]) -> MessageRole {
        pushedCopyCount += values.count
        let newOnLink = values.filter { value in
            let isFirstPush = pushedValues.insert(value)
            return isFirstPush
        }
        guard !newOnLink.isEmpty else { return .retry }

        firstPushCount += 1
        if newOnLink.count < values.count { mixedPushCount += 1 }
        return role(of: newOnLink)
    }

    /// Records that the node replies with `values`. Returns the role that the reply gets unless it
    /// brings the peer a new value.
    mutating func recordReply(_ values: [ValueID]) -> MessageRole {
        let newOnLink = values.filter { value in
            let isFirstReply = repliedValues.insert(value)
            return isFirstReply && !pushedValues.contains(value)
        }
        return newOnLink.isEmpty ? .retry : role(of: newOnLink)
    }

    /// Returns the reason why the peer may already have `values`, which are new on this link.
    private func role(of values: [ValueID]) -> MessageRole {
        values.allSatisfy(learnedValues.contains) ? .sentBack : .secondPath
    }
}
