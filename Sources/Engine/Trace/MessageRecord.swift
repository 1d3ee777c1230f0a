/// Everything that is known about one message: an entry of the `MessageLog`, and an arrow of a
/// sequence diagram.
///
/// The message is a client's request, the reply to it, or a message between nodes. A service counts
/// as a node here. The `let` properties are known when the message is sent, and the log updates the
/// others as the message travels.
package struct MessageRecord: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// A message between nodes or services, with its number in the trace.
        case message(Int)
        /// A client's request to `destination`.
        case request(ClientOperation)
        /// The reply of `source` to a client. The failure is nil unless the operation failed.
        /// A reply that never came has the fate `timedOut`.
        case reply(ClientOperation, OperationFailure?)
    }

    package enum Fate: Hashable, Sendable {
        case inFlight
        case delivered
        case dropped(DropReason)
        /// The client gave up waiting for this reply.
        case timedOut
    }

    /// The number of the event that sent the message. It orders all messages of a run.
    package let eventNumber: Int
    package let kind: Kind
    /// The sender and the receiver. For a client's request or reply, both are the client's node.
    package let source: NodeID
    package let destination: NodeID
    package let content: Message.Content
    package let sentAt: Instant
    /// The fate of the message. A duplicated message is `delivered` as soon as one copy arrives.
    package internal(set) var fate = Fate.inFlight
    /// The time at which the fate was decided; nil while the message is in flight.
    package internal(set) var endedAt: Instant?
    /// The time at which it reached a paused node; nil if it did not.
    package internal(set) var waitingSince: Instant?
    /// The time spent in its sender's uplink; zero without a bandwidth limit.
    package internal(set) var transmission = Transmission()
    /// The delay that the user's commands have added.
    package internal(set) var commandedDelay = TimeSpan.zero
    package internal(set) var duplicateCount: Int32 = 0
    /// The number of copies that are still in flight, including the original.
    package internal(set) var copiesInFlight: Int32 = 1
    /// True if a user's command, and not the network, dropped it.
    package internal(set) var isDroppedByCommand = false
    /// True if it has brought its receiver a new value.
    package internal(set) var wasUseful = false
    /// The values that were new to the receiver, if the payload is a list or a set. For a payload
    /// of one value, this list stays empty, and `wasUseful` says whether that value was new. Read
    /// `newValues`, which covers both cases.
    var newAmongSeveral: [ValueID] = []
    /// The text of a real node's message; nil for simulated nodes.
    package var body: MessageBody?

    /// The number in the trace; nil for a client's request or reply.
    package var number: Int? { if case .message(let number) = kind { number } else { nil } }

    /// The outcome so far; nil for a client's request or reply.
    package var outcome: MessageOutcome? {
        let isBetweenNodes = number != nil
        guard isBetweenNodes else { return nil }
        guard fate == .delivered else { return .undelivered }
        return wasUseful ? .useful : content.outcomeUnlessUseful
    }

    /// The values that its receiver did not have before.
    package var newValues: [ValueID] {
        let isSoleValueNew = wasUseful && newAmongSeveral.isEmpty
        return isSoleValueNew ? content.values : newAmongSeveral
    }
}

/// The messages that a sequence diagram shows.
package enum MessageFilter: Hashable, Sendable {
    case all
    /// The messages that spread a value, or mention it, as an offer or a request does.
    case value(ValueID)
    /// The messages among these nodes. For a single node, all messages that it sends or receives.
    case nodes(NodeSet)
    case inFlight
}
