/// The commands that drop, duplicate or delay a single message. A `MessageCommand` selects its
/// message by number, or as the next message on a link.
///
/// `alterMessage` applies a command to a message in flight. A command for a later message waits in
/// `pendingMessageCommands`. While any command waits, each message that is sent goes through
/// `intercept`.
extension Simulation {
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
        let effects = takePendingEffects(on: message)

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

    /// Removes the pending commands for `message`, and returns their effects.
    private mutating func takePendingEffects(on message: QueuedMessage) -> [MessageCommand.Effect] {
        var effects = pendingMessageCommands.filter { $0.number == message.number }.map(\.effect)

        // Several commands for one link are meant for consecutive messages, so take only the first.
        let firstForLink = pendingMessageCommands.firstIndex {
            let namesLink = $0.number == nil
            return namesLink && $0.applies(to: message)
        }
        if let firstForLink {
            effects.append(pendingMessageCommands.remove(at: firstForLink).effect)
        }

        // Discard the commands for this number, and for earlier numbers, which will not be sent
        // again. Commands for a link have no number, and stay.
        pendingMessageCommands.removeAll { command in
            guard let number = command.number else { return false }
            return number <= message.number
        }
        return effects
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
        if isObserved { watchLog.messages.note(effect, of: message.number) }
    }

    /// Removes one copy of a message in flight from the place where it waits.
    private mutating func withdraw(_ message: QueuedMessage, due: Instant) {
        // 1. It has reached a paused node, and waits in `outages` for the node to resume.
        if outages.withdraw(message) { return }

        // 2. On Maelstrom's network, it may be in the `Inbox` of its receiver.
        if !isNetworkIdeal {
            let receiver = message.destination
            if inboxes[receiver.index].taken?.message == message {
                // The inbox's simulated thread has taken it for the next delivery. Cancel that
                // delivery, and let the thread take another message.
                removeFirstEvent { event, _ in event == .inboxDelivery(receiver) }
                wakeDeliveryThread(receiver)
                return
            }
            if inboxes[receiver.index].withdraw(message) { return }
        }

        // 3. Otherwise, it is in the event queue, or in the relay batch that is arriving.
        removeFirstEvent { event, instant in event == .arrival(message) && instant == due }
    }

    /// Removes the first event that matches. An `EventQueue` cannot remove an event, so all other
    /// events move to a new queue, in their order. A relay batch, which is one event for many
    /// messages of a flood, is replaced by its messages, so that each of them can match.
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
