/// The second half of the path of a message: from its queue to its receiver, unless it is dropped.
///
///     the ideal network:    event queue -> arrive -----------+-> deliver
///     Maelstrom's network:  inbox -------> deliverFromInbox -+
///
/// A *stopped* node is either paused or down. An *item* is a message or the request of a client.
extension Simulation {
    /// Delivers a message whose latency is over, unless its link is blocked.
    mutating func arrive(_ message: QueuedMessage, at nodes: inout some ClusterNodes) {
        if dropIfCut(message) { return }
        deliver(message, to: &nodes)
    }

    /// Drops `message` if its link is blocked now. Returns true if it was dropped.
    @inline(__always)
    mutating func dropIfCut(_ message: QueuedMessage) -> Bool {
        guard network.isCut(from: message.source, to: message.destination) else { return false }
        drop(message, .cut)
        return true
    }

    /// Gives `message` to its receiver, unless the receiver is stopped.
    @inline(__always)
    mutating func deliver(_ message: QueuedMessage, to nodes: inout some ClusterNodes) {
        let receiver = message.destination
        if outages.isPausedOrDown(receiver) { return handleAtStoppedNode(.message(message)) }

        // The messages and timers with which the receiver reacts are attributed to the acting node.
        makeActingNode(receiver, of: &nodes)

        // `message` itself holds a single new value, as in a flood. Any other content must be taken
        // out of `messageStore`.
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

    /// Records that `message` is dropped, and frees its stored content.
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
