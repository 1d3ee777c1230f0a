import Engine

/// The values that one node has exchanged with one peer, as that node sees them.
///
/// `TrafficAudit` asks it why a message may be redundant. If the node learned 7 from the peer and
/// now sends 7 to it, that message is *sent back*, and another message with 7 is a *retry*. If it
/// learned 7 elsewhere, and the peer already has it, the first message took a *second path*.
///
/// A node sends values in three ways: in a reply, in a *whole set*, which repeats about all that it
/// holds, or else in a *push*.
struct LinkHistory: Sendable {
    /// A message from the peer that the node may answer.
    struct Request: Sendable {
        /// The `msg_id`; nil if there is none.
        let id: Int?
        /// The index of its kind in the audit.
        let kindIndex: Int
        let arrivedAt: Instant
        /// The way in which it carries values, such as a push or an empty batch; nil for an error
        /// and for a control message, such as a heartbeat.
        let habit: SendingHabit?
    }

    /// The number of requests that are kept. A node seldom falls further behind.
    private static let maxRequests = 128
    /// The time within which a message without `in_reply_to` may be the answer to a request.
    private static let reactionTime = TimeSpan.milliseconds(50)

    /// The values that have come from the peer.
    var receivedValues = ValueSet()
    /// The `receivedValues` that were new to the node.
    var learnedValues = ValueSet()

    /// The values that the node has sent to the peer, other than in whole sets and replies.
    private(set) var pushedValues = ValueSet()
    /// The number of times that those values were pushed.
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

    /// Records that a request from the peer has arrived.
    mutating func add(_ request: Request) {
        peerRequests.append(request)
        if peerRequests.count > Self.maxRequests { peerRequests.removeFirst() }
    }

    /// Returns the request that a message names in `in_reply_to`. If it names none, returns the
    /// latest request with values or an empty batch that arrived within `reactionTime`.
    func request(answeredBy heading: MessageHeading, at now: Instant) -> Request? {
        if let id = heading.inReplyTo { return peerRequests.last { $0.id == id } }

        for request in peerRequests.reversed() {
            guard now - request.arrivedAt <= Self.reactionTime else { break }
            if request.habit != nil { return request }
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

    /// Does the same as `recordPush` for the values in a reply.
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
