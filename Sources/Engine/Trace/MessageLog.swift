/// The latest messages of a run, each with what became of it.
///
/// The log is built from the run's events. Sending a message adds a `MessageRecord`, and later
/// events update that record: the delivery or loss of the message, and the values that its receiver
/// learns from it.
///
/// There are two kinds of numbers. A *message number* counts the messages between nodes. An *event
/// number* usually counts all events, and also orders the clients' requests and replies among those
/// messages. Queries that return both sorts of records therefore take event numbers.
///
/// Records are kept in copy-on-write pages, so a checkpoint shares most of them. Older messages are
/// reached by rewinding the run.
package struct MessageLog: Sendable {
    /// The approximate number of messages between nodes that are kept. Fewer are kept if their
    /// contents are large.
    package static let capacity = 16_384

    /// The messages between nodes, by message number.
    private var messages = MessageRecordPages(capacity: capacity)
    /// The requests of clients and the replies to them, in order. A quarter as many are kept.
    private var clientMessages = MessageRecordPages(capacity: capacity / 4)
    /// The number of the message that was delivered last; nil before the first delivery. The
    /// `learned` events that follow a delivery are credited to this message.
    private var lastDelivered: Int?

    package init() {}

    /// The number of messages between nodes so far, including those that are no longer kept.
    package var messageCount: Int { messages.end }

    /// True if older messages are no longer kept.
    package var isTruncated: Bool { messages.start > 0 || clientMessages.start > 0 }

    // MARK: Recording

    package mutating func fold(_ event: TraceEvent, number eventNumber: Int, at instant: Instant) {
        switch event {
        case .sent(let message): recordSending(of: message, event: eventNumber)
        case .delivered(let message): recordDelivery(of: message.number, at: instant)
        case .learned(let node, let value, from: .some): recordLearning(of: value, by: node)
        case .duplicated(let message): recordDuplication(of: message.number)
        case .dropped(let message, let reason): recordDrop(of: message.number, reason, at: instant)

        case .invoked(let operation):
            addClientMessage(.request(operation), of: operation, event: eventNumber, at: instant)
        case .completed(let operation):
            addClientMessage(.reply(operation, nil), of: operation, event: eventNumber, at: instant)
        case .failed(let operation, let failure):
            addClientMessage(
                .reply(operation, failure), of: operation, event: eventNumber, at: instant)
        case .timedOut(let operation):
            // The reply that never came gets a record too.
            addClientMessage(
                .reply(operation, nil), of: operation, fate: .timedOut, event: eventNumber,
                at: instant)

        default: break
        }
    }

    mutating func recordSending(of message: Message, event eventNumber: Int) {
        // A record is found by its position, so message numbers must be consecutive. A trace that
        // was read from an edited file may skip numbers. The log then forgets the earlier messages.
        let isConsecutive = message.number == messages.end
        if !isConsecutive { messages.restart(at: message.number) }

        messages.append(
            MessageRecord(
                eventNumber: eventNumber, kind: .message(message.number), source: message.source,
                destination: message.destination, content: message.content, sentAt: message.sentAt))
    }

    /// Records the arrival of one copy of a message. The first arrival decides its fate.
    mutating func recordDelivery(of number: Int, at instant: Instant) {
        lastDelivered = number
        messages.update(number) { record in
            record.copiesInFlight -= 1
            guard record.fate == .inFlight else { return }
            record.fate = .delivered
            record.endedAt = instant
        }
    }

    /// Credits a new value to the message that was delivered last, if `node` is its receiver.
    mutating func recordLearning(of value: ValueID, by node: NodeID) {
        guard let lastDelivered else { return }
        messages.update(lastDelivered) { record in
            guard record.destination == node else { return }
            record.wasUseful = true

            // If the message carries just one value, `wasUseful` already says that it was new.
            if case .one = record.content.payload { return }
            record.newAmongSeveral.append(value)
        }
    }

    private mutating func recordDuplication(of number: Int) {
        messages.update(number) { record in
            record.duplicateCount += 1
            record.copiesInFlight += 1
        }
    }

    /// Records the loss of one copy. The message counts as dropped once all its copies are lost.
    private mutating func recordDrop(of number: Int, _ reason: DropReason, at instant: Instant) {
        messages.update(number) { record in
            record.copiesInFlight -= 1
            guard record.fate == .inFlight, record.copiesInFlight == 0 else { return }
            record.fate = .dropped(reason)
            record.endedAt = instant
        }
    }

    /// Adds a request or a reply. It does not travel, so its fate is decided at once.
    private mutating func addClientMessage(
        _ kind: MessageRecord.Kind, of operation: ClientOperation,
        fate: MessageRecord.Fate = .delivered, event eventNumber: Int, at instant: Instant
    ) {
        // Every record needs a content. A broadcast shows its value; any other operation gets an
        // empty list of values.
        var content = Message.Content(kind: .request, payload: .batch([]))
        if case .broadcast(let value) = operation.action { content = .disseminating(value) }

        clientMessages.append(
            MessageRecord(
                eventNumber: eventNumber, kind: kind, source: operation.node,
                destination: operation.node,
                content: content, sentAt: instant, fate: fate, endedAt: instant,
                copiesInFlight: 0))
    }

    // MARK: Facts that no event contains

    // In these methods, `number` is a message number.

    /// Records that a message has reached a paused node, where it waits. If several copies of the
    /// message wait, the time of the first is kept.
    mutating func noteWaiting(of number: Int, since instant: Instant) {
        messages.update(number) { record in
            if record.fate == .inFlight { record.waitingSince = record.waitingSince ?? instant }
        }
    }

    mutating func note(_ transmission: Transmission, of number: Int) {
        messages.update(number) { $0.transmission = transmission }
    }

    /// Records that a user's command has dropped or delayed a message. The events alone do not show
    /// whether the user or the network did that.
    mutating func note(_ effect: MessageCommand.Effect, of number: Int) {
        messages.update(number) { record in
            switch effect {
            case .drop: record.isDroppedByCommand = true
            case .delay(let span):
                record.commandedDelay = record.commandedDelay + span
                // If the message was waiting at a paused node, it is now travelling again.
                record.waitingSince = nil
            // The `duplicated` event counts the copy.
            case .duplicate: break
            }
        }
    }

    // MARK: Queries

    /// Returns the message with this number; nil if it is not sent yet, or no longer kept.
    package subscript(number number: Int) -> MessageRecord? {
        (messages.start..<messages.end).contains(number) ? messages[number] : nil
    }

    /// Returns the first `count` matching messages whose event numbers are `start` or higher.
    package func records(
        _ count: Int, from start: Int = 0, where isMatch: (MessageRecord) -> Bool = { _ in true }
    ) -> [MessageRecord] {
        // Take up to `count` records from each list, and then the first `count` of them all.
        var found: [MessageRecord] = []
        for pages in [messages, clientMessages] {
            var takenCount = 0
            var index = pages.firstNumber { $0.eventNumber >= start }
            while index < pages.end, takenCount < count {
                if isMatch(pages[index]) {
                    found.append(pages[index])
                    takenCount += 1
                }
                index += 1
            }
        }
        return Array(found.sorted { $0.eventNumber < $1.eventNumber }.prefix(count))
    }

    /// Returns the last `count` matching messages whose event numbers are below `end`, oldest
    /// first. Messages that were sent before `instant` are left out.
    package func records(
        _ count: Int, before end: Int, since instant: Instant = .zero,
        where isMatch: (MessageRecord) -> Bool
    ) -> [MessageRecord] {
        // Take up to `count` records from each list, and then the last `count` of them all.
        var found: [MessageRecord] = []
        for pages in [messages, clientMessages] {
            var takenCount = 0
            let first = pages.firstNumber { $0.sentAt >= instant }
            var index = pages.firstNumber { $0.eventNumber >= end } - 1
            while index >= first, takenCount < count {
                if isMatch(pages[index]) {
                    found.append(pages[index])
                    takenCount += 1
                }
                index -= 1
            }
        }
        return Array(found.sorted { $0.eventNumber < $1.eventNumber }.suffix(count))
    }

    /// Calls `body` with the last `count` messages between nodes that were sent at `instant` or
    /// later, newest first, for as long as `shouldContinue` returns true.
    func forEachNewest(
        _ count: Int, since instant: Instant, while shouldContinue: () -> Bool = { true },
        _ body: (MessageRecord) -> Void
    ) {
        let first = max(messages.end - count, messages.firstNumber { $0.sentAt >= instant })
        for number in (first..<messages.end).reversed() {
            guard shouldContinue() else { return }
            body(messages[number])
        }
    }

    /// Calls `body` with the messages between nodes that were sent within `times`, oldest first.
    func forEach(sentIn times: ClosedRange<Instant>, _ body: (MessageRecord) -> Void) {
        let first = messages.firstNumber { $0.sentAt >= times.lowerBound }
        let end = messages.firstNumber { $0.sentAt > times.upperBound }
        for number in first..<end { body(messages[number]) }
    }

    /// Returns the number of the first event that sent a message at `instant` or later; `Int.max`
    /// if no such message is kept.
    func firstEvent(since instant: Instant) -> Int {
        func firstEvent(in pages: MessageRecordPages) -> Int {
            let index = pages.firstNumber { $0.sentAt >= instant }
            return index < pages.end ? pages[index].eventNumber : .max
        }
        return min(firstEvent(in: messages), firstEvent(in: clientMessages))
    }

    /// The number of the event from which on all messages are still kept; 0 if no message has been
    /// discarded.
    var firstFullyKeptEvent: Int {
        func firstKeptEvent(in pages: MessageRecordPages) -> Int {
            let isTruncated = pages.start > 0
            let hasRecords = pages.start < pages.end
            return isTruncated && hasRecords ? pages[pages.start].eventNumber : 0
        }
        return max(firstKeptEvent(in: messages), firstKeptEvent(in: clientMessages))
    }

    /// Returns the approximate size of the pages with the records that were added since `previous`,
    /// an earlier copy of this log.
    func bytes(notSharedWith previous: MessageLog) -> Int {
        messages.bytes(from: previous.messages.end)
            + clientMessages.bytes(from: previous.clientMessages.end)
    }
}
