/// The first half of the path of a message: from its sender into a queue, unless it is dropped.
///
///     send -> dispatch -+-----------------------+-> enqueue
///                       +-> impair -> admit ----+             (while the network has faults)
///
/// On the ideal network, each message then waits in the event queue. The other network imitates
/// Maelstrom's, where each receiver has an `Inbox` that delivers its messages one by one.
/// `Simulation+Arrival.swift` has the second half.
///
/// A *clog* adds a delay to a link, and a *cut* blocks it. The ideal network checks for a cut when
/// a message is sent, and again when it arrives. Maelstrom's checks when the inbox takes it.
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
        admit(message, due: departure + latency + clog)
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
        if network.hasFaults { return impair(message, leaving: departure, due: due) }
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

    /// Applies the faults of the link that may lose, delay or duplicate `message`, and passes on
    /// the copies that remain.
    private mutating func impair(
        _ message: QueuedMessage, leaving departure: Instant, due: Instant
    ) {
        // Services are numbered after the nodes, and faults do not affect them.
        let involvesService =
            max(message.source, message.destination).index >= initialScenario.nodeCount
        if involvesService { return enqueue(message, due: due) }

        let impairment = network.drawImpairment(from: message.source, to: message.destination)
        if impairment.isLost { return drop(message, .lost) }
        guard let duplicateLatency = impairment.duplicateLatency else {
            return admit(message, due: due + impairment.delay)
        }

        // Record the duplicate before admitting the first copy, which a cut may drop at once.
        let content = messageStore.content(message.content)
        record(.duplicated(Message(message, content)))

        // Delivering or dropping a message releases its stored content, so insert it for each copy.
        var duplicate = message
        duplicate.content = messageStore.insert(content)
        admit(message, due: due + impairment.delay)
        admit(duplicate, due: departure + duplicateLatency + impairment.delay)
    }

    /// Enqueues `message`, unless a cut of the ideal network or a user's command stops it.
    private mutating func admit(_ message: QueuedMessage, due: Instant) {
        if isNetworkIdeal, dropIfCut(message) { return }
        guard network.hasPendingMessageCommands else { return enqueue(message, due: due) }

        // `intercept` returns nil if a command has taken the message over, to drop or delay it.
        if let due = intercept(message, due: due) { enqueue(message, due: due) }
    }

    /// Puts `message` where it waits until it is due: in the event queue, or in an inbox.
    @inline(__always)
    private mutating func enqueue(_ message: QueuedMessage, due: Instant) {
        if isNetworkIdeal {
            queue.insert(.arrival(message), at: due)
        } else {
            postToInbox(message, due: due)
        }
    }
}
