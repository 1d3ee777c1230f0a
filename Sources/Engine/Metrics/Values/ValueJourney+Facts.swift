/// The records that a journey keeps about its value.
extension ValueJourney {
    /// The client's request to broadcast the value.
    public struct Broadcast: Hashable, Sendable {
        /// The node that received the request.
        public let node: NodeID
        /// The time of the request.
        public let invokedAt: Instant
        /// The time at which the client stopped waiting for an answer; nil if it did not.
        public internal(set) var gaveUpAt: Instant?
    }

    /// An event in which a node learned the value, which it did not hold.
    public struct Learning: Hashable, Sendable {
        /// The node.
        public let node: NodeID
        /// The time of the event.
        public let at: Instant
        /// The message that brought the value; nil if a client did.
        package let carrier: Carrier?
        /// The index in `learnings` of the event by which the sender had learned the value; nil if
        /// a client brought it.
        public let parent: Int?
        /// The number of hops from the node that accepted the value.
        public let hop: Int
        /// The message behind which the value may have waited at the node; see `Forerunner`. Nil if
        /// the node received no other message before it at that instant.
        public let behind: Forerunner?
        /// The number of messages with the value that the node has sent since.
        public internal(set) var sentCount = 0
        /// The time at which the node crashed and lost the value; nil if it still holds it.
        public internal(set) var forgottenAt: Instant?
    }

    /// The first of the messages that a node received at one instant.
    ///
    /// In Maelstrom's network, each receiver has one queue. A slow message at the head of that
    /// queue holds up the messages behind it, and they then all arrive at the same instant
    /// (head-of-line blocking). So the forerunner may explain why the value came late.
    public struct Forerunner: Hashable, Sendable {
        /// The sender.
        public let source: NodeID
        /// The time that clogs added to its latency.
        public let delay: TimeSpan
    }

    /// The event by which every live node held the value for the first time.
    public struct Completion: Hashable, Sendable {
        /// The time of the event.
        public let at: Instant
        /// The index in `learnings` of the event that completed the value; nil if a crash did.
        public let learning: Int?
        /// The nodes whose crash completed the value, since no other live node lacked it; empty if
        /// a node learned it.
        public let crashed: NodeSet
        /// The nodes that were down at that time.
        public let downNodes: NodeSet
    }

    /// A message with the value that never arrived.
    public struct Mishap: Hashable, Sendable {
        /// The message.
        package let carrier: Carrier
        /// The reason why it did not arrive.
        public let reason: DropReason
        /// The time at which it was lost, stopped by a cut, or reached a node that was down.
        public let at: Instant
    }

    /// A node that lacks the value.
    public struct Absence: Hashable, Sendable {
        /// The node.
        public let node: NodeID
        /// The time at which the node crashed and lost the value; nil if it never held it.
        public let forgottenAt: Instant?
        /// The number of messages with the value that are in flight to the node.
        public let underWayCount: Int
        /// The messages with the value that failed to reach the node. If the node has lost the
        /// value in a crash, the list begins at that crash.
        public internal(set) var mishaps: [Mishap] = []
    }
}
