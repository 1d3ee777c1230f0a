/// The trace of a run: the sequence of its `RunEvent`s.
///
/// Every event goes into `digest`, the fingerprint of the run. The rest depends on the kind of run,
/// of which there are three:
///
///     `isTraceMeasured`   `isObserved`   the event also goes into
///     true           false          `measurements`
///     true           true           `measurements`, and the dashboard's `watchLog`
///     false          false          the buffer `bufferedTrace`, until a consumer takes it
extension Simulation {
    /// Adds `event` to the trace.
    mutating func record(_ event: RunEvent) {
        digest.fold(event, at: now)
        guard isTraceMeasured else { return buffer(event) }
        measurements.fold(event, at: now)
        if isObserved { watchLog.fold(event, at: now) }
    }

    // MARK: Frequent events

    // These methods do the work of `record` with plain numbers, because creating a `RunEvent` costs
    // more than handling the event.

    mutating func recordSending(of message: QueuedMessage, _ content: Message.Content) {
        let source = message.source
        let destination = message.destination
        digest.foldSending(
            of: content, message.number, from: source, to: destination, at: now)
        if isTraceMeasured {
            measurements.countSent(content, from: source, to: destination, at: now)
            if isObserved { watchLog.recordSending(of: message, content, at: now) }
        } else {
            buffer(.sent(Message(message, content)))
        }
    }

    mutating func recordDelivery(of content: Message.Content, in message: QueuedMessage) {
        digest.addDelivery(
            message.number, from: message.source, to: message.destination, at: now)
        if isTraceMeasured {
            measurements.countMessageArrival(content, number: message.number)
            if isObserved { watchDelivery(of: content, in: message) }
        } else {
            buffer(.delivered(Message(message, content)))
        }
    }

    /// Records the delivery of a message that carries nothing but `value`, as most messages do.
    @inline(__always)
    mutating func recordDelivery(of value: ValueID, in message: QueuedMessage) {
        digest.addDelivery(
            message.number, from: message.source, to: message.destination, at: now)
        if isTraceMeasured {
            measurements.countMessageArrival(.disseminating(value), number: message.number)
            if isObserved { watchDelivery(of: .disseminating(value), in: message) }
        } else {
            buffer(.delivered(Message(message, .disseminating(value))))
        }
    }

    @inline(never)
    private mutating func watchDelivery(of content: Message.Content, in message: QueuedMessage) {
        watchLog.recordDelivery(of: content, in: message, at: now)
        // The receiver is about to learn the values in this message. Tell the log of deliveries
        // which message carried them.
        measurements.lateDeliveryLog?.messageBeingDelivered = (message.sentAt, content.kind)
    }

    /// Records that `node` got `value` from `source`, which is nil if a client gave it the value,
    /// or if the sender is unknown.
    @inline(never)
    mutating func recordLearning(of value: ValueID, by node: NodeID, from source: NodeID?) {
        digest.foldLearning(of: value, by: node, from: source, at: now)
        if isTraceMeasured {
            measurements.learn(value, at: node, from: source, instant: now)
            if isObserved {
                watchLog.recordLearning(of: value, by: node, from: source, at: now)
            }
        } else {
            buffer(.learned(node, value, from: source))
        }
    }

    /// Records the sending of one message of a `Relay` (a value forwarded to all neighbours) in
    /// `watchLog` or the buffer. A run that is measured but not observed needs neither.
    ///
    /// The caller has already added the whole relay to the digest and the measurements.
    @inline(never)
    mutating func recordSendingInRelay(of message: QueuedMessage, _ value: ValueID) {
        if isObserved {
            watchLog.recordSending(of: message, .disseminating(value), at: now)
        } else if !isTraceMeasured {
            buffer(.sent(Message(message, .disseminating(value))))
        }
    }

    // MARK: Crashes and the buffer

    /// Records a crash. Call this before clearing the values of the nodes, which the measurements
    /// read.
    mutating func recordCrash(of nodes: NodeSet) {
        let event = RunEvent.nodes(nodes, .killed)
        digest.fold(event, at: now)
        guard isTraceMeasured else { return buffer(event) }
        measurements.crash(nodes, at: now, holdings)
        if isObserved { watchLog.fold(event, at: now) }
    }

    @inline(never)
    private mutating func buffer(_ event: RunEvent) {
        bufferedTrace.append(TimedEvent(instant: now, event: event))
    }

    /// Returns the events buffered since the last call.
    mutating func takeTrace() -> [TimedEvent] {
        defer { bufferedTrace = [] }
        return bufferedTrace
    }
}
