/// A message that carried the value which a `ValueJourney` follows through a run. It has the
/// message's ends, kind and time, but not its content.
package struct Carrier: Hashable, Sendable {
    /// The message's number in the run; a duplicate has the same number.
    package let number: Int
    /// The sender.
    package let source: NodeID
    /// The receiver.
    package let destination: NodeID
    /// The purpose of the message, such as dissemination.
    package let kind: Message.Kind
    /// The time of sending.
    package let sentAt: Instant
    /// The circumstances of its sending; empty if the journey does not know the scenario.
    package internal(set) var departure = Departure()

    /// The circumstances under which a node sent a message.
    package struct Departure: Hashable, Sendable {
        /// The time that the message spent in its sender's uplink.
        package var transmission = Transmission()
        /// The messages that were in the uplink before it.
        package var queueAhead = QueueAhead()
        /// The time for which a node checks a value before it forwards it, by the settings at the
        /// time of sending.
        package var validationTime = TimeSpan.zero
        /// The name of the protocol's own exchange to which the message belongs, such as
        /// GossipSub's "IHAVE and IWANT"; nil for dissemination and for anti-entropy.
        package var protocolExchangeName: String?
    }

    init(_ message: Message) {
        number = message.number
        source = message.source
        destination = message.destination
        kind = message.content.kind
        sentAt = message.sentAt
    }
}

/// The counts of messages that carried one value, by outcome.
///
/// A *copy* is a sent message, or a duplicate of it that the network has made. Each copy is
/// delivered, cut, lost, dropped at a node that is down, or still under way.
package struct CarrierCounts: Hashable, Sendable {
    /// Messages that were sent.
    package internal(set) var sentCount = 0
    /// The sent messages that belonged to anti-entropy or another repair.
    package internal(set) var exchangeCount = 0
    /// The part of `exchangeCount` that belonged to the protocol's own exchanges, by name.
    package internal(set) var protocolExchangeCounts: [String: Int] = [:]
    /// Duplicates made by the network.
    package internal(set) var duplicateCount = 0
    /// Copies that arrived.
    package internal(set) var deliveredCount = 0
    /// Copies that arrived at a node that lacked the value.
    package internal(set) var usefulCount = 0
    /// Copies that a blocked link stopped.
    package internal(set) var cutCount = 0
    /// Copies that the network lost.
    package internal(set) var lostCount = 0
    /// Copies whose receiver was down, or crashed before taking them.
    package internal(set) var downCount = 0

    /// Copies that arrived at a node that already held the value.
    package var redundantCount: Int { deliveredCount - usefulCount }

    /// Copies that are still in flight.
    package var underWayCount: Int {
        sentCount + duplicateCount - deliveredCount - cutCount - lostCount - downCount
    }

    mutating func countSent(_ carrier: Carrier) {
        sentCount += 1
        if carrier.kind != .dissemination { exchangeCount += 1 }
        if let name = carrier.departure.protocolExchangeName {
            protocolExchangeCounts[name, default: 0] += 1
        }
    }

    mutating func countDropped(_ reason: DropReason) {
        switch reason {
        case .cut: cutCount += 1
        case .lost: lostCount += 1
        case .down: downCount += 1
        }
    }
}
