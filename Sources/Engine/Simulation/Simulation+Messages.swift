/// The path of a message from its sender to its receiver. It may be dropped at each stage.
///
///     send -> dispatch -> (impair -> admit) -> enqueue -+-> event queue -> arrive ----+-> deliver
///                                                       +-> inbox -> deliverFromInbox +
///
/// The steps in brackets are skipped while the network has no faults. The ideal network checks for
/// a cut when a message is sent, and again when it arrives. Maelstrom's checks when the inbox takes
/// the message.
extension Simulation {
    // MARK: Sending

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
        countMessages(1)
        workCounts.count(content)
        trace.recordSending(of: message, content, at: now)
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
        trace.note(transmission, of: message, content)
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

    // MARK: Maelstrom's network

    /// Puts a message or a request into the inbox of its receiver, and wakes an idle thread.
    @inline(__always)
    mutating func postToInbox(_ message: QueuedMessage, due: Instant) {
        let isThreadIdle = threads.post(message, due: due)
        if isThreadIdle { wakeDeliveryThread(message.destination) }
    }

    /// Wakes the idle thread of `node`, so that it takes a message.
    @inline(never)
    mutating func wakeDeliveryThread(_ node: NodeID) {
        guard let deliveryTime = takeNext(for: node, wasIdle: true) else { return }
        threads.sleep(node, until: deliveryTime, in: &queue)
    }

    /// Delivers the message that the thread of `node` has taken, and all others that are due.
    mutating func deliverFromInbox(_ node: NodeID, of nodes: inout some ClusterNodes) {
        while let message = threads.inboxes[node.index].taken?.message {
            // `taken` stays set during the delivery, so the thread is not idle. If the node sends
            // itself a message, `postToInbox` therefore does not wake the thread a second time.
            if message.isRequest {
                serve(threads.removeRequest(message), &nodes)
            } else {
                deliver(message, to: &nodes)
            }

            // Sleep until the time of the next message, unless that is now.
            guard let deliveryTime = takeNext(for: node, wasIdle: false) else { return }
            if deliveryTime > now {
                threads.sleep(node, until: deliveryTime, in: &queue)
                return
            }
        }
    }

    /// Makes the thread of `node` take the message that is due first. On Maelstrom's network, this
    /// is when a partition drops a message. Returns the time of delivery; nil if the inbox is
    /// empty.
    ///
    /// `wasIdle` is true if the thread had no message, and false if it has just delivered one.
    @inline(__always)
    private mutating func takeNext(for node: NodeID, wasIdle: Bool) -> Instant? {
        // Without faults, there is no loop, for which the compiler would check the inboxes for
        // uniqueness twice. That would cost over 1 % of a run.
        let entry = network.hasFaults ? takeUncut(for: node) : threads.take(for: node)
        guard let entry else { return nil }
        return threads.drawDeliveryTime(of: entry, wasIdle: wasIdle, at: now)
    }

    /// Takes the first entry that no cut blocks, and drops the messages before it.
    @inline(__always)
    private mutating func takeUncut(for node: NodeID) -> Inbox.Entry? {
        while let entry = threads.take(for: node) {
            // A cut blocks links between nodes, but not clients' requests.
            if entry.message.isRequest || !dropIfCut(entry.message) { return entry }
        }
        return nil
    }

    // MARK: Arrival

    /// Delivers a message whose latency is over, unless its link is blocked.
    mutating func arrive(_ message: QueuedMessage, at nodes: inout some ClusterNodes) {
        if dropIfCut(message) { return }
        deliver(message, to: &nodes)
    }

    /// Drops `message` if its link is blocked now. Returns true if it was dropped.
    @inline(__always)
    private mutating func dropIfCut(_ message: QueuedMessage) -> Bool {
        guard network.isCut(from: message.source, to: message.destination) else { return false }
        drop(message, .cut)
        return true
    }

    @inline(__always)
    private mutating func deliver(_ message: QueuedMessage, to nodes: inout some ClusterNodes) {
        let receiver = message.destination
        if outages.isPausedOrDown(receiver) { return handleAtStoppedNode(.message(message)) }

        makeActingNode(receiver, of: &nodes)

        // `message` itself holds a single new value, as in a flood. Any other content must be taken
        // out of `messageStore`.
        if let value = message.content.value {
            trace.recordDelivery(of: value, in: message, at: now)
            nodes.receive(
                .disseminating(value), number: message.number, from: message.source, by: receiver,
                on: &self)
        } else {
            let content = messageStore.remove(message.content)
            trace.recordDelivery(of: content, in: message, at: now)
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
            if case .message(let message) = item { trace.noteWaiting(of: message, since: now) }
        } else {
            dropAtDownNode(item)
        }
    }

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

    /// Records that `message` is dropped, and frees its stored content.
    mutating func drop(_ message: QueuedMessage, _ reason: DropReason) {
        record(.dropped(Message(message, messageStore.remove(message.content)), reason))
    }
}

extension Message {
    @inline(__always)
    init(_ queued: QueuedMessage, _ content: Content) {
        self.init(
            number: queued.number, source: queued.source, destination: queued.destination,
            content: content, sentAt: queued.sentAt)
    }
}
