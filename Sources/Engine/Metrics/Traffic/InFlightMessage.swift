/// A message in flight at the moment of a `ClusterSnapshot`, with what the dashboard needs to draw
/// it: its use to the receiver, its arrival time, and whether a fault will stop it. It also has all
/// properties of `Message`.
@dynamicMemberLookup
package struct InFlightMessage: Hashable, Sendable {
    /// The usefulness of a message to its receiver at this moment.
    package enum Role: Hashable, Sendable {
        /// Carries a value that its receiver lacks.
        case useful
        /// Carries nothing that its receiver lacks.
        case redundant
        /// Carries a value that its receiver lacks, as part of anti-entropy or another repair.
        case repair
    }

    /// The outcome for a message if the active faults last.
    package enum Fate: Hashable, Sendable {
        /// The message will arrive.
        case arrives
        /// The message waits, or will wait, for its receiver, which is paused.
        case waits
        /// The message will be lost, because its receiver is down.
        case lost
        /// A blocked link will stop the message.
        case cut
    }

    /// The message.
    package let message: Message
    package var role: Role
    /// The arrival time if the message does arrive; in the past if it is waiting at its receiver.
    package var arrivesAt: Instant
    package var fate: Fate
    /// The time for which the message waits in its sender's uplink.
    package var queuingDelay = TimeSpan.zero

    /// Creates a message in flight; by default it will arrive.
    package init(_ message: Message, role: Role, arrivesAt: Instant, fate: Fate = .arrives) {
        self.message = message
        self.role = role
        self.arrivesAt = arrivesAt
        self.fate = fate
    }

    // The subscript below would provide the next five properties too, but through key paths. Those
    // are so slow that they would dominate the time to draw many messages.

    /// The number of messages sent before it in the run.
    package var number: Int { message.number }
    /// The sender.
    package var source: NodeID { message.source }
    /// The receiver.
    package var destination: NodeID { message.destination }
    /// The kind and the values of the message.
    package var content: Message.Content { message.content }
    /// The time at which the message was sent.
    package var sentAt: Instant { message.sentAt }

    /// Accesses a property of the underlying message.
    package subscript<Member>(dynamicMember member: KeyPath<Message, Member>) -> Member {
        message[keyPath: member]
    }

    /// True if the message will deliver `value` and is not redundant.
    package func brings(_ value: ValueID) -> Bool {
        role != .redundant && fate == .arrives && content.carries(value)
    }

    /// The time at which its first byte leaves the sender.
    package var departsAt: Instant { message.sentAt + queuingDelay }

    /// Returns the share of the flight, from `departsAt` to arrival, that is over at `now`, 0...1.
    /// It is 0 while the message waits in the uplink, and 1 if the flight takes no time.
    package func progress(at now: Instant) -> Double {
        let flightSeconds = (arrivesAt - departsAt).inSeconds
        guard flightSeconds > 0 else { return 1 }
        return min(1, max(0, (now - departsAt).inSeconds / flightSeconds))
    }
}

/// A message between nodes that has not arrived, as a cluster lists it. A `ClusterSnapshot` turns
/// it into an `InFlightMessage`.
struct Transfer {
    let message: Message
    /// The time of arrival. For a message that waits for a paused node, this is when it reached the
    /// node.
    let arrivesAt: Instant
    /// True if a cut of its link would still stop the message.
    let canBeCut: Bool
}
