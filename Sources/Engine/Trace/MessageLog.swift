/// The latest messages of a run with their fates, as a fold of its trace.
///
/// Records are kept in copy-on-write pages, so a checkpoint shares most of them. Older messages are
/// reached by rewinding the run.
package struct MessageLog: Sendable {
    /// The number of messages between nodes that are kept, unless their contents are large.
    package static let capacity = 16_384

    /// Entry i is the message with the number i.
    private var messages = RecordPages(capacity: capacity)
    private var clientMessages = RecordPages(capacity: capacity / 4)
    /// The number of the message that was delivered last, which brings the values learned next.
    private var carrier = -1

    package init() {}

    /// The number of messages between nodes so far, including those that are no longer kept.
    package var messageCount: Int { messages.end }

    /// True if older messages are no longer kept.
    package var isTruncated: Bool { messages.start > 0 || clientMessages.start > 0 }

    // MARK: Recording

    /// Adds the event with this number.
    package mutating func fold(_ event: RunEvent, number: Int, at instant: Instant) {
        switch event {
        case .sent(let message): recordSending(of: message, event: number)
        case .delivered(let message): recordDelivery(of: message.number, at: instant)
        case .learned(let node, let value, _?): recordLearning(of: value, by: node)
        case .duplicated(let message):
            messages.update(message.number) {
                $0.duplicateCount += 1
                $0.copiesInFlight += 1
            }
        case .dropped(let message, let reason):
            messages.update(message.number) { record in
                record.copiesInFlight -= 1
                guard record.fate == .inFlight, record.copiesInFlight == 0 else { return }
                (record.fate, record.endedAt) = (.dropped(reason), instant)
            }
        case .invoked(let operation): add(.request(operation), operation, number, at: instant)
        case .completed(let operation): add(.reply(operation, nil), operation, number, at: instant)
        case .failed(let operation, let failure):
            add(.reply(operation, failure), operation, number, at: instant)
        case .timedOut(let operation):
            add(.reply(operation, nil), operation, number, at: instant)
            clientMessages.update(clientMessages.end - 1) { $0.fate = .timedOut }
        default: break
        }
    }

    mutating func recordSending(of message: Message, event: Int) {
        // Only an edited log of real nodes has gaps in its numbers.
        if message.number != messages.end { messages.restart(at: message.number) }
        messages.append(
            MessageRecord(
                event: event, kind: .message(message.number), source: message.source,
                destination: message.destination, content: message.content, sentAt: message.sentAt))
    }

    mutating func recordDelivery(of number: Int, at instant: Instant) {
        carrier = number
        messages.update(number) { record in
            record.copiesInFlight -= 1
            if record.fate == .inFlight { (record.fate, record.endedAt) = (.delivered, instant) }
        }
    }

    mutating func recordLearning(of value: ValueID, by node: NodeID) {
        messages.update(carrier) { record in
            guard record.destination == node else { return }
            record.wasUseful = true
            if case .one = record.content.payload { return }
            record.newAmongSeveral.append(value)
        }
    }

    /// Records that a message has reached a paused node, which the trace does not say.
    mutating func noteWaiting(of number: Int, since instant: Instant) {
        messages.update(number) { record in
            if record.fate == .inFlight { record.waitingSince = record.waitingSince ?? instant }
        }
    }

    /// Records the time of a message in its sender's uplink, which the trace does not have.
    mutating func note(_ transmission: Transmission, of number: Int) {
        messages.update(number) { $0.transmission = transmission }
    }

    /// Records the effect of a command, which the trace does not tell from that of a fault.
    mutating func note(_ effect: MessageCommand.Effect, of number: Int) {
        messages.update(number) { record in
            switch effect {
            case .drop: record.isDroppedByCommand = true
            case .delay(let span): (record.delay, record.waitingSince) = (record.delay + span, nil)
            case .duplicate: break
            }
        }
    }

    private mutating func add(
        _ kind: MessageRecord.Kind, _ operation: ClientOperation, _ event: Int, at instant: Instant
    ) {
        var content = Message.Content(kind: .request, payload: .batch([]))
        if case .broadcast(let value) = operation.action { content = .disseminating(value) }
        clientMessages.append(
            MessageRecord(
                event: event, kind: kind, source: operation.node, destination: operation.node,
                content: content, sentAt: instant, fate: .delivered, endedAt: instant,
                copiesInFlight: 0))
    }

    // MARK: Queries

    /// Returns the message with this number; nil if it is not sent yet, or no longer kept.
    package subscript(number number: Int) -> MessageRecord? {
        (messages.start..<messages.end).contains(number) ? messages[number] : nil
    }

    /// Returns the first `count` matching messages that were sent by the event `start` or later.
    package func records(
        _ count: Int, from start: Int = 0, where isMatch: (MessageRecord) -> Bool = { _ in true }
    ) -> [MessageRecord] {
        var found: [MessageRecord] = []
        for pages in [messages, clientMessages] {
            let limit = found.count + count
            var index = pages.firstIndex { $0.event >= start }
            while index < pages.end, found.count < limit {
                if isMatch(pages[index]) { found.append(pages[index]) }
                index += 1
            }
        }
        return Array(found.sorted { $0.event < $1.event }.prefix(count))
    }

    /// Returns the last `count` matching messages that were sent before the event `end`, and not
    /// before `instant`, oldest first.
    package func records(
        _ count: Int, before end: Int, since instant: Instant = .zero,
        where isMatch: (MessageRecord) -> Bool
    ) -> [MessageRecord] {
        var found: [MessageRecord] = []
        for pages in [messages, clientMessages] {
            let limit = found.count + count
            let first = pages.firstIndex { $0.sentAt >= instant }
            var index = pages.firstIndex { $0.event >= end } - 1
            while index >= first, found.count < limit {
                if isMatch(pages[index]) { found.append(pages[index]) }
                index -= 1
            }
        }
        return Array(found.sorted { $0.event < $1.event }.suffix(count))
    }

    /// Calls `body` with the last `count` messages between nodes that were not sent before
    /// `instant`, newest first.
    func forEachNewest(_ count: Int, since instant: Instant, _ body: (MessageRecord) -> Void) {
        let first = max(messages.end - count, messages.firstIndex { $0.sentAt >= instant })
        for number in (first..<messages.end).reversed() { body(messages[number]) }
    }

    /// Returns the number of the first event that sent a message at `instant` or later.
    func firstEvent(since instant: Instant) -> Int {
        [messages, clientMessages].map { pages in
            let index = pages.firstIndex { $0.sentAt >= instant }
            return index < pages.end ? pages[index].event : .max
        }.min() ?? .max
    }

    /// The first event from which on all messages are kept.
    var firstCompleteEvent: Int {
        [messages, clientMessages].map { pages in
            pages.start > 0 && pages.start < pages.end ? pages[pages.start].event : 0
        }.max() ?? 0
    }

    /// Returns the approximate size of the records that `previous`, an earlier state, lacks.
    func bytes(notSharedWith previous: MessageLog) -> Int {
        messages.bytes(from: previous.messages.end)
            + clientMessages.bytes(from: previous.clientMessages.end)
    }
}

/// Consecutively numbered records, of which the oldest are discarded a page at a time.
private struct RecordPages: Sendable {
    private static let pageLength = 128
    /// The limit for the size of the records with their contents.
    private static let maxBytes = 6_000_000

    private let capacity: Int
    private var pages: [[MessageRecord]] = []
    private var pageBytes: [Int] = []
    private var totalBytes = 0
    /// The numbers of the first record that is kept, and of the next record.
    private(set) var start = 0
    private(set) var end = 0

    init(capacity: Int) { self.capacity = capacity }

    subscript(number: Int) -> MessageRecord {
        pages[(number - start) / Self.pageLength][(number - start) % Self.pageLength]
    }

    mutating func restart(at number: Int) {
        self = RecordPages(capacity: capacity)
        start = max(0, min(number, .max / 2))
        end = start
    }

    mutating func append(_ record: MessageRecord) {
        if (end - start) % Self.pageLength == 0 { beginPage() }
        let bytes = MemoryLayout<MessageRecord>.stride + record.content.estimatedBytes
        pages[pages.count - 1].append(record)
        pageBytes[pages.count - 1] += bytes
        totalBytes += bytes
        end += 1
    }

    private mutating func beginPage() {
        while pages.count > 1, end - start > capacity || totalBytes > Self.maxBytes {
            pages.removeFirst()
            totalBytes -= pageBytes.removeFirst()
            start += Self.pageLength
        }
        pages.append([])
        pages[pages.count - 1].reserveCapacity(Self.pageLength)
        pageBytes.append(0)
    }

    /// Changes a record in place; does nothing if it is not kept.
    @inline(__always)
    mutating func update(_ number: Int, _ change: (inout MessageRecord) -> Void) {
        guard number >= start, number < end else { return }
        change(&pages[(number - start) / Self.pageLength][(number - start) % Self.pageLength])
    }

    /// Returns the number of the first record that is late, by binary search; `end` if none is.
    func firstIndex(where isLate: (MessageRecord) -> Bool) -> Int {
        (start..<end).partitioningIndex { isLate(self[$0]) }
    }

    func bytes(from number: Int) -> Int {
        pageBytes.dropFirst(max(0, number - start) / Self.pageLength).reduce(0, +)
    }
}
