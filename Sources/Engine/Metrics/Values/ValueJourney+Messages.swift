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
        countUnderWay(1, to: carrier.destination)
        creditSender(of: carrier)
    }

    /// Adds `change` to the number of carriers in flight to `receiver`, if that is a node.
    @inline(__always)
    private mutating func countUnderWay(_ change: Int, to receiver: NodeID) {
        if isNode(receiver) { nodes[receiver.index].underWayCount += change }
    }

    /// Counts `carrier` in its sender's latest *learning*: the event in which that node got the
    /// value. A node has several learnings if it loses the value in a crash and gets it again.
    @inline(__always)
    private mutating func creditSender(of carrier: Carrier) {
        guard isNode(carrier.source), let index = nodes[carrier.source.index].latestLearningIndex
        else { return }
        learnings[index].sentCount += 1
    }

    /// Counts a message in `curve`, the value's holders and cost over time, if the message is
    /// *charged* to this value.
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
        countUnderWay(1, to: message.destination)
        duplicates.append(message.number)
    }

    /// Records that a message has arrived.
    mutating func recordDelivery(of message: Message) {
        deliveryCount += 1
        recordIfFirstAtThisInstant(message)

        guard message.content.carries(value) else { return }
        carriers.deliveredCount += 1
        countUnderWay(-1, to: message.destination)
        latestCarrier = endFlight(of: message)
    }

    /// Remembers `message` if it is the first to reach its receiver at this instant.
    ///
    /// A slow message can hold up those behind it in the receiver's queue, and they then arrive
    /// together. If the value is among them, this *forerunner* may explain its delay.
    @inline(__always)
    private mutating func recordIfFirstAtThisInstant(_ message: Message) {
        guard isNode(message.destination) else { return }

        let receiver = message.destination.index
        let isFirst = nodes[receiver].possibleForerunner?.at != now
        guard isFirst else { return }
        nodes[receiver].possibleForerunner = MessageArrival(
            at: now, number: message.number, source: message.source)
    }

    /// Records that a message will not arrive. That is a *mishap* if it was a carrier for a node
    /// that lacks the value.
    mutating func recordDrop(of message: Message, _ reason: DropReason) {
        guard message.content.carries(value) else { return }
        let carrier = endFlight(of: message)
        carriers.countDropped(reason)
        countUnderWay(-1, to: carrier.destination)
        if isNode(carrier.destination), !isHeld(by: carrier.destination) {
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
