/// The trace of a run, which is either measured at once or buffered for a consumer.
extension Simulation {
    /// Adds `event` to the trace.
    mutating func record(_ event: RunEvent) {
        digest.fold(event, at: now)
        guard isMeasured else { return keep(event) }
        measurements.fold(event, at: now)
        if isObserved { watchLog.fold(event, at: now) }
    }

    // Frequent events are recorded as plain numbers, because creating a `RunEvent` costs more than
    // handling the event.

    mutating func recordSending(of message: QueuedMessage, _ content: Message.Content) {
        let (source, destination) = (message.source, message.destination)
        digest.foldSending(
            of: content, message.number, from: source, to: destination, at: now)
        if isMeasured {
            measurements.countSent(content, from: source, to: destination, at: now)
            if isObserved { watchLog.recordSending(of: message, content, at: now) }
        } else {
            keep(.sent(Message(message, content)))
        }
    }

    mutating func recordDelivery(of content: Message.Content, in message: QueuedMessage) {
        digest.addDelivery(
            message.number, from: message.source, to: message.destination, at: now)
        if isMeasured {
            measurements.countDelivered(content, number: message.number)
            if isObserved { watchDelivery(of: content, in: message) }
        } else {
            keep(.delivered(Message(message, content)))
        }
    }

    @inline(__always)
    mutating func recordDelivery(of value: ValueID, in message: QueuedMessage) {
        digest.addDelivery(
            message.number, from: message.source, to: message.destination, at: now)
        if isMeasured {
            measurements.countDelivered(.disseminating(value), number: message.number)
            if isObserved { watchDelivery(of: .disseminating(value), in: message) }
        } else {
            keep(.delivered(Message(message, .disseminating(value))))
        }
    }

    @inline(never)
    private mutating func watchDelivery(of content: Message.Content, in message: QueuedMessage) {
        watchLog.recordDelivery(of: content, in: message, at: now)
        measurements.deliveryLog?.carrier = (message.sentAt, content.kind)
    }

    @inline(never)
    mutating func recordLearning(of value: ValueID, by node: NodeID, from source: NodeID?) {
        digest.foldLearning(of: value, by: node, from: source, at: now)
        if isMeasured {
            measurements.learn(value, at: node, from: source, instant: now)
            if isObserved {
                watchLog.recordLearning(of: value, by: node, from: source, at: now)
            }
        } else {
            keep(.learned(node, value, from: source))
        }
    }

    /// Reports one message of a relay to the consumers that need individual messages.
    @inline(never)
    mutating func showSending(of message: QueuedMessage, _ value: ValueID) {
        if isObserved {
            watchLog.recordSending(of: message, .disseminating(value), at: now)
        } else if !isMeasured {
            keep(.sent(Message(message, .disseminating(value))))
        }
    }

    /// Records a crash. Call this before clearing the values of the nodes.
    mutating func recordCrash(of nodes: NodeSet) {
        let event = RunEvent.nodes(nodes, .killed)
        digest.fold(event, at: now)
        guard isMeasured else { return keep(event) }
        measurements.crash(nodes, at: now, holdings)
        if isObserved { watchLog.fold(event, at: now) }
    }

    @inline(never)
    private mutating func keep(_ event: RunEvent) {
        events.append(TimedEvent(instant: now, event: event))
    }

    /// Returns the events buffered since the last call.
    mutating func takeTrace() -> [TimedEvent] {
        defer { events = [] }
        return events
    }
}
