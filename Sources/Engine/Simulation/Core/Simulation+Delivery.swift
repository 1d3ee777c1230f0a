/// The path of a message: sent, queued, then delivered or dropped.
///
///     send -> dispatch -> enqueue -+-> event queue -> arrive -----------+-> deliver
///                                  +-> postToInbox -> deliverFromInbox -+
///
/// The upper path is that of the ideal network, where each message is an event. The lower path
/// imitates Maelstrom, where each receiver has an `Inbox` that delivers its messages one by one.
///
/// Three faults recur below. A cut blocks a link, a clog adds a delay to it, and a stopped node is
/// either paused or down.
extension Simulation {
    /// Sends a message, which the network may lose, delay or duplicate.
    mutating func send(
        _ content: Message.Content, from source: NodeID, to destination: NodeID
    ) {
        dispatch(beginSending(content, from: source, to: destination))
    }

    /// Sends a message over a reliable connection, like TCP. A cut stops it and a clog delays it,
    /// but it is neither lost nor duplicated.
    mutating func stream(
        _ content: Message.Content, from source: NodeID, to destination: NodeID
    ) {
        let message = beginSending(content, from: source, to: destination)
        let departure = transmit(message)
        let latency = network.drawLatency(from: source, to: destination)
        let clog = network.drawImpairment(from: source, to: destination).delay
        queueUnlessCut(message, due: departure + latency + clog)
    }

    /// Records that a message is sent, and returns it for `dispatch`.
    @inline(__always)
    mutating func beginSending(
        _ content: Message.Content, from source: NodeID, to destination: NodeID
    ) -> QueuedMessage {
        let message = QueuedMessage(
            number: messageCount, sentAt: now, source: source, destination: destination,
            content: messageStore.insert(content))
        messageCount += 1
        workCounts.count(content)
        recordSending(of: message, content)
        return message
    }

    /// Puts a message that was just sent on the network.
    mutating func dispatch(_ message: QueuedMessage) {
        let departure = transmit(message)
        guard
            let due = network.dueTime(
                ofMessageSentAt: departure, from: message.source, to: message.destination)
        else { return drop(message, .lost) }

        // `hasFaults` is also true while a command waits to drop, delay or duplicate a message.
        if network.hasFaults { return queueDespiteFaults(message, leaving: departure, due: due) }
        enqueue(message, due: due)
    }

    /// Returns the time at which `message` leaves its sender: now, unless bandwidth is limited.
    @inline(__always)
    private mutating func transmit(_ message: QueuedMessage) -> Instant {
        network.hasBandwidthLimit ? now + startTransmission(of: message) : now
    }

    /// Makes `message` use the limited bandwidth, where it may wait behind earlier messages.
    /// Returns the delay that this adds.
    @inline(never)
    private mutating func startTransmission(of message: QueuedMessage) -> TimeSpan {
        let content = messageStore.content(message.content)
        let source = message.source
        let destination = message.destination
        let size = content.byteCount(from: source, to: destination, valueSize: valueSize)
        let transmission = network.transmit(size, from: source, to: destination, at: now)
        if isObserved { watchLog.record(transmission, of: Message(message, content)) }
        return transmission.total
    }

    /// Queues `message` with the faults of its link, which may lose, delay or duplicate it.
    private mutating func queueDespiteFaults(
        _ message: QueuedMessage, leaving departure: Instant, due: Instant
    ) {
        // Services are numbered after the nodes, and faults do not affect them.
        let involvesService =
            max(message.source, message.destination).index >= initialScenario.nodeCount
        if involvesService { return enqueue(message, due: due) }

        let impairment = network.drawImpairment(from: message.source, to: message.destination)
        if impairment.isLost { return drop(message, .lost) }
        guard let duplicateLatency = impairment.duplicateLatency else {
            return queueUnlessCut(message, due: due + impairment.delay)
        }

        // Record the duplicate before queueing the first copy, which a cut may drop at once.
        let content = messageStore.content(message.content)
        record(.duplicated(Message(message, content)))

        // Delivering or dropping a message frees its stored content, so each copy needs its own.
        var duplicate = message
        duplicate.content = messageStore.insert(content)
        queueUnlessCut(message, due: due + impairment.delay)
        queueUnlessCut(duplicate, due: departure + duplicateLatency + impairment.delay)
    }

    /// Queues `message`. On an ideal network, a blocked link drops it at the time of sending.
    private mutating func queueUnlessCut(_ message: QueuedMessage, due: Instant) {
        if isNetworkIdeal && !passCutsOrDrop(message) { return }

        // A user's command may be waiting to drop, delay or duplicate this message. If it drops or
        // delays the message, `intercept` takes the message over and returns nil.
        let dueUnlessTaken = network.hasPendingMessageCommands ? intercept(message, due: due) : due
        guard let due = dueUnlessTaken else { return }
        enqueue(message, due: due)
    }

    @inline(__always)
    private mutating func enqueue(_ message: QueuedMessage, due: Instant) {
        if isNetworkIdeal {
            queue.insert(.arrival(message), at: due)
        } else {
            postToInbox(message, due: due)
        }
    }

    // MARK: Arrival

    /// Delivers a message whose latency is over, unless its link is blocked.
    mutating func arrive(_ message: QueuedMessage, at nodes: inout some ClusterNodes) {
        if passCutsOrDrop(message) { deliver(message, to: &nodes) }
    }

    /// Returns true if the link of `message` is not blocked now, and otherwise drops the message.
    @inline(__always)
    mutating func passCutsOrDrop(_ message: QueuedMessage) -> Bool {
        guard network.isCut(from: message.source, to: message.destination) else { return true }
        drop(message, .cut)
        return false
    }

    /// Gives `message` to its receiver, unless the receiver is stopped.
    @inline(__always)
    mutating func deliver(_ message: QueuedMessage, to nodes: inout some ClusterNodes) {
        let receiver = message.destination
        if outages.isPausedOrDown(receiver) { return handleAtStoppedNode(.message(message)) }
        makeActingNode(receiver, of: &nodes)

        // Nearly all messages carry a single value, which `message` holds itself. Any other content
        // must be taken out of `messageStore`.
        if let value = message.content.value {
            recordDelivery(of: value, in: message)
            nodes.receive(
                .disseminating(value), number: message.number, from: message.source, by: receiver,
                on: &self)
        } else {
            let content = messageStore.remove(message.content)
            recordDelivery(of: content, in: message)
            nodes.receive(
                content, number: message.number, from: message.source, by: receiver, on: &self)
        }
    }

    /// Handles an item that reaches a stopped node: it waits if the node is paused, and is lost if
    /// the node is down.
    mutating func handleAtStoppedNode(_ item: TransitItem) {
        // On an ideal network, `invoke` has scheduled no time-out for this request, because a
        // running simulated node is sure to reply. This node is stopped, so schedule it now.
        if isNetworkIdeal && !hasRealNodes, case .request(let operation) = item {
            queue.insert(.timeout(operation), at: now + Self.clientTimeout)
        }

        if outages.states[item.receiver.index] == .paused {
            outages.keep(item, at: now)
            if isObserved, case .message(let message) = item {
                watchLog.messages.noteWaiting(of: message.number, since: now)
            }
        } else {
            dropAtDownNode(item)
        }
    }

    /// Delivers an item that has waited for a paused node.
    mutating func deliverWaiting(_ item: TransitItem, to nodes: inout some ClusterNodes) {
        switch item {
        case .message(let message): deliver(message, to: &nodes)
        case .request(let operation): serve(operation, &nodes)
        }
    }

    /// Drops a message whose receiver is down; a request just gets no reply.
    mutating func dropAtDownNode(_ item: TransitItem) {
        if case .message(let message) = item { drop(message, .down) }
    }

    mutating func drop(_ message: QueuedMessage, _ reason: DropReason) {
        record(.dropped(Message(message, messageStore.remove(message.content)), reason))
    }
}

extension Message {
    /// Creates the full message from its compact form and its content.
    @inline(__always)
    init(_ queued: QueuedMessage, _ content: Content) {
        self.init(
            number: queued.number, source: queued.source, destination: queued.destination,
            content: content, sentAt: queued.sentAt)
    }
}
