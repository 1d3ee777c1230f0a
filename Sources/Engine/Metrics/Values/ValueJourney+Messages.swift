/// The recording of messages in the journey of one value.
///
/// A *carrier* is a message with that value. Its *departure* notes the circumstances of its
/// sending, such as its wait in the *uplink*, the sender's outgoing queue under a bandwidth limit.
/// `departures` keeps that note while the carrier is in flight.
extension ValueJourney {
    /// Records that a node has sent a message.
    mutating func recordSending(of message: Message) {
        sentCount += 1
        countInCurve(message)
        hasSentValues = hasSentValues || message.content.valueCount > 0

        guard message.content.carries(value) else {
            // Other messages take up the uplink too, and may delay a carrier.
            departures.sendOther(message)
            return
        }

        var carrier = Carrier(message)
        if let scenario {
            carrier.departure = departures.sendCarrier(message, under: scenario.broadcastProtocol)
        }
        carriers.countSent(carrier)
        nodes[carrier.destination.index].underWayCount += 1
        if let index = nodes[carrier.source.index].latestLearningIndex {
            learnings[index].sentCount += 1
        }
    }

    /// Counts a message in the curve of the value's spread, if it is *charged* to this value.
    ///
    /// Each message is charged to one value. A message that disseminates a list of values is
    /// charged to the first in the list, and any other message to the newest value.
    @inline(__always)
    private mutating func countInCurve(_ message: Message) {
        let chargedValue = message.content.chargedValue ?? newestValue
        if chargedValue == value { curve?.countSent(at: now) }
    }

    /// Records that the network has duplicated a message.
    mutating func recordDuplication(of message: Message) {
        guard message.content.carries(value) else { return }
        carriers.duplicateCount += 1
        nodes[message.destination.index].underWayCount += 1
        duplicates.append(message.number)
    }

    /// Records that a message has arrived.
    mutating func recordDelivery(of message: Message) {
        deliveryCount += 1
        let node = message.destination.index
        let isFirstAtThisInstant = nodes[node].latestReceipt?.at != now
        if isFirstAtThisInstant {
            nodes[node].latestReceipt = Receipt(
                at: now, firstNumber: message.number, firstSource: message.source)
        }

        guard message.content.carries(value) else { return }
        carriers.deliveredCount += 1
        nodes[node].underWayCount -= 1
        latestCarrier = endFlight(of: message)
    }

    /// Records that a message will not arrive.
    mutating func recordDrop(of message: Message, _ reason: DropReason) {
        guard message.content.carries(value) else { return }
        let carrier = endFlight(of: message)
        carriers.countDropped(reason)
        nodes[carrier.destination.index].underWayCount -= 1
        if !isHeld(by: carrier.destination) {
            mishaps.append(Mishap(carrier: carrier, reason: reason, at: now))
        }
    }

    /// Returns `message`, which has arrived or is lost, as a carrier with its departure. Removes
    /// that departure from `departures`.
    private mutating func endFlight(of message: Message) -> Carrier {
        var carrier = Carrier(message)
        if let departure = departures.takeDeparture(of: message, at: now, duplicates: duplicates) {
            carrier.departure = departure
        }
        return carrier
    }
}
