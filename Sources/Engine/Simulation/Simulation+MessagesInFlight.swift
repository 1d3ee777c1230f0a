/// The messages in flight, and the commands that drop, duplicate or delay one of them.
///
/// The simulation keeps no list of these messages, but collects them on demand from the places
/// where they wait.
extension Simulation {
    /// A message that has been sent, and neither delivered nor dropped.
    struct UndeliveredMessage {
        let message: QueuedMessage
        /// The end of its latency or, if it waits for a paused node, the time when it got there.
        let due: Instant
        /// True if a cut of its link can still drop it.
        let canBeCut: Bool
    }

    /// Returns the messages in flight, sampled evenly down to about `limit`, in no particular
    /// order.
    func messagesInFlight(atMost limit: Int = .max) -> (messages: [Transfer], omittedCount: Int) {
        let all = undeliveredMessages

        // Keep every `stride`-th message number. The stride is count / limit, rounded up, and at
        // least 1.
        let stride = max(0, all.count - 1) / limit + 1
        let shown = all.filter { $0.message.number % stride == 0 }.map { entry in
            let message = Message(entry.message, messageStore.content(entry.message.content))
            return Transfer(message: message, arrivesAt: entry.due, canBeCut: entry.canBeCut)
        }
        return (shown, all.count - shown.count)
    }

    /// True if values are held up by a bandwidth limit: a message with values is in flight, and its
    /// sender is still uploading. O(messages).
    var hasQueuedValues: Bool {
        guard network.hasBandwidthLimit else { return false }

        return undeliveredMessages.contains { entry in
            let message = entry.message
            return network.isSending(from: message.source, to: message.destination, at: now)
                && messageStore.content(message.content).valueCount > 0
        }
    }

    /// All messages in flight between nodes, without the requests of clients.
    /// O(pending events + messages + nodes).
    var undeliveredMessages: [UndeliveredMessage] {
        var found: [UndeliveredMessage] = []

        // Messages that travel on their own, or in a relay batch.
        for (instant, event) in queue.events {
            if case .arrival(let message) = event {
                found.append(UndeliveredMessage(message: message, due: instant, canBeCut: true))
            }
            if case .relayBatch(let slot) = event {
                found += relayBatches[slot].map {
                    UndeliveredMessage(message: $0, due: instant, canBeCut: true)
                }
            }
        }

        // The rest of the batch that has left the queue, and is being delivered one by one.
        found += relayBatches.arrivingBatch.map {
            UndeliveredMessage(message: $0, due: relayBatches.arrivingBatch.due, canBeCut: true)
        }

        // Messages on Maelstrom's network. In a large cluster, most inboxes are empty.
        for index in threads.inboxes.indices where !threads.inboxes[index].isEmpty {
            let inbox = threads.inboxes[index]
            found += inbox.queued.map {
                UndeliveredMessage(message: $0.message, due: $0.due, canBeCut: true)
            }
            // An inbox checks for a cut only when it takes the message.
            if let taken = inbox.taken {
                found.append(
                    UndeliveredMessage(message: taken.message, due: taken.due, canBeCut: false))
            }
        }

        // Inboxes also hold the requests of clients.
        found.removeAll(where: \.message.isRequest)

        // Messages that have reached a paused node.
        for delivery in outages.heldForPausedNodes {
            guard case .message(let message) = delivery.item else { continue }
            found.append(
                UndeliveredMessage(message: message, due: delivery.arrivedAt, canBeCut: false))
        }
        return found
    }

    // MARK: Commands

    /// Applies `command` to its message in flight, or keeps it until the message is sent. Does
    /// nothing if the message has arrived or is lost. O(pending events).
    mutating func alterMessage(_ command: MessageCommand) {
        guard !hasRealNodes else { return }

        // Several messages may match: take the lowest number and, among the copies of a duplicated
        // message, the copy that is due first.
        let oldest = undeliveredMessages.filter { command.applies(to: $0.message) }
            .min { ($0.message.number, $0.due) < ($1.message.number, $1.due) }
        guard let oldest else {
            let mayBeSentLater =
                if let number = command.number { number >= messageCount } else { true }
            if mayBeSentLater { pendingMessageCommands.append(command) }
            return
        }

        // A dropped or delayed message leaves its place. The original of a duplicate stays.
        if command.effect != .duplicate { withdraw(oldest.message, due: oldest.due) }
        apply(command.effect, to: oldest.message, due: max(now, oldest.due))
    }

    /// Applies the pending commands for a message that is being sent. Returns the time at which it
    /// is due; nil if the commands have dropped it, or queued it themselves.
    @inline(never)
    mutating func intercept(_ message: QueuedMessage, due: Instant) -> Instant? {
        let effects = pendingMessageCommands.takeEffects(on: message)

        // A drop overrides the other effects.
        if effects.contains(.drop) {
            apply(.drop, to: message, due: due)
            return nil
        }

        // Delays add up, and the duplicates follow the delayed message.
        var delay = TimeSpan.zero
        for case .delay(let span) in effects { delay = delay + span }
        for effect in effects where effect == .duplicate {
            apply(effect, to: message, due: due + delay)
        }

        guard delay > .zero else { return due }
        apply(.delay(delay), to: message, due: due)
        return nil
    }

    /// Carries out `effect` on a message that is due at `due`. Unless it is to be duplicated, the
    /// message must not be in a queue.
    ///
    /// Copies and delayed messages bypass the inboxes of Maelstrom's network, where they would hold
    /// up the messages behind them.
    private mutating func apply(
        _ effect: MessageCommand.Effect, to message: QueuedMessage, due: Instant
    ) {
        switch effect {
        case .drop:
            drop(message, .lost)
        case .duplicate:
            let content = messageStore.content(message.content)
            record(.duplicated(Message(message, content)))
            var copy = message
            copy.content = messageStore.insert(content)

            let latency = network.latency(from: message.source, to: message.destination)
            let gap = max(.milliseconds(1), latency.mean)
            queue.insert(.arrival(copy), at: due + gap)
        case .delay(let span):
            queue.insert(.arrival(message), at: due + span)
        }
        trace.note(effect, of: message)
    }

    /// Removes one copy of a message in flight from the place where it waits.
    private mutating func withdraw(_ message: QueuedMessage, due: Instant) {
        // 1. It has reached a paused node, and waits in `outages` for the node to resume.
        if outages.withdraw(message) { return }

        // 2. On Maelstrom's network, it may be in the `Inbox` of its receiver.
        if !isNetworkIdeal {
            let receiver = message.destination
            if threads.inboxes[receiver.index].taken?.message == message {
                // The inbox's thread has taken it for the next delivery. Cancel that delivery, and
                // let the thread take another message.
                removeFirstEvent { event, _ in event == .inboxDelivery(receiver) }
                wakeDeliveryThread(receiver)
                return
            }
            if threads.withdraw(message) { return }
        }

        // 3. Otherwise, it is in the event queue, or in the relay batch that is arriving.
        removeFirstEvent { event, instant in event == .arrival(message) && instant == due }
    }

    /// Removes the first event that matches. An `EventQueue` cannot remove an event, so all other
    /// events move to a new queue, in their order. A relay batch is replaced by its messages, so
    /// that each of them can match.
    private mutating func removeFirstEvent(where isMatch: (PendingEvent, Instant) -> Bool) {
        // The newest batch may still be open for further messages. Its event is about to leave the
        // queue, so close it: later messages must begin a new batch.
        relayBatches.close()
        var oldQueue = queue
        queue = EventQueue()

        var isRemoved = false
        while let (instant, event) = popUnbatchedEvent(from: &oldQueue) {
            if !isRemoved && isMatch(event, instant) {
                isRemoved = true
            } else {
                queue.insert(event, at: instant)
            }
        }
    }

    /// Removes and returns the next event of `oldQueue`; nil if none is left. A relay batch comes
    /// out as one `.arrival` for each of its messages.
    private mutating func popUnbatchedEvent(
        from oldQueue: inout EventQueue
    ) -> (Instant, PendingEvent)? {
        // The rest of a batch that has begun to arrive comes before the next queued event.
        let isBatchArriving = relayBatches.arrivingBatch.remainingCount > 0
        if isBatchArriving, let message = relayBatches.arrivingBatch.next() {
            return (relayBatches.arrivingBatch.due, .arrival(message))
        }

        guard let (instant, event) = oldQueue.popNext(until: .distantFuture) else { return nil }
        guard case .relayBatch(let slot) = event else { return (instant, event) }
        relayBatches.beginArrival(slot)
        return popUnbatchedEvent(from: &oldQueue)
    }
}
