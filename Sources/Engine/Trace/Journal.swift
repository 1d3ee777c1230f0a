/// The latest events of a run, from which the dashboard lists what has happened.
///
/// Each kind of event has its own ring buffer, so that frequent messages do not displace rare
/// faults. All events are numbered in one sequence, by which a query merges the buffers again.
///
/// A buffer holds small `Note`s. Whatever does not fit into a note lies in a numbered slot of
/// `contents` or `otherEvents`. The slot is freed when the buffer evicts the note.
///
///     event                              in the note       in a slot
///     learned                            the whole event   nothing
///     sent, delivered: a plain push      the whole event   nothing
///     sent, delivered: other content     the header        the content, in `contents`
///     any other event                    its slot number   the whole event, in `otherEvents`
///
/// A *plain push* is a message that disseminates a single value. The *header* of a message is its
/// number, time, sender and receiver.
package struct Journal: Sendable {
    /// The subject of an event.
    package enum Kind: Int, CaseIterable, Hashable, Sendable {
        /// Beginnings and ends of faults, changes in the state of nodes, and phases of the run.
        case faults
        /// Changes of settings, such as the topology, the protocol or the network.
        case changes
        /// Requests of clients, and their outcomes.
        case operations
        /// Values that nodes learned, and changes in their view of other nodes.
        case learnings
        /// Messages that were sent or arrived.
        case messages
        /// Messages that were dropped or duplicated.
        case losses
    }

    /// The maximum number of events kept of each kind.
    package static let capacity = 1_000

    /// An event in compact form. Frequent events are plain numbers, which are fast to store and to
    /// copy into a checkpoint.
    private struct Note: Sendable {
        enum Event: Sendable {
            case sent(QueuedMessage)
            case delivered(QueuedMessage)
            case learned(NodeID, ValueID, from: NodeID?)
            /// The event in this slot of `otherEvents`.
            case other(slot: Int)
        }

        /// The number of events of all kinds before this event.
        let number: Int
        let instant: Instant
        let event: Event
    }

    /// One buffer for each kind, at the index of its raw value.
    private var notes = Kind.allCases.map { _ in RingBuffer<Note>(capacity: capacity) }
    /// The contents of the messages in `notes`, except for plain pushes.
    private var contents = MessageStore()
    /// The events that have no compact form.
    private var otherEvents = Slots<TraceEvent>()
    /// The number of events so far, including those that are no longer kept.
    package private(set) var eventCount = 0

    /// Creates an empty journal.
    package init() {}

    // MARK: Recording

    mutating func fold(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .sent(let message):
            recordSending(
                of: message.content, header: QueuedMessage(headerOf: message), at: instant)
        case .delivered(let message):
            recordDelivery(
                of: message.content, header: QueuedMessage(headerOf: message), at: instant)
        case .learned(let node, let value, let source):
            recordLearning(of: value, by: node, from: source, at: instant)
        default:
            add(.other(slot: otherEvents.insert(event)), event.kind, at: instant)
        }
    }

    // The simulation records its frequent events through the next three methods, which saves
    // creating a `TraceEvent`. They ignore the content field of a `header`.

    @inline(__always)
    mutating func recordSending(
        of content: Message.Content, header: QueuedMessage, at instant: Instant
    ) {
        let compactContent = contents.insert(content)
        add(.sent(header.replacingContent(with: compactContent)), .messages, at: instant)
    }

    @inline(__always)
    mutating func recordDelivery(
        of content: Message.Content, header: QueuedMessage, at instant: Instant
    ) {
        let compactContent = contents.insert(content)
        add(.delivered(header.replacingContent(with: compactContent)), .messages, at: instant)
    }

    @inline(__always)
    mutating func recordLearning(
        of value: ValueID, by node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        add(.learned(node, value, from: source), .learnings, at: instant)
    }

    @inline(__always)
    private mutating func add(_ event: Note.Event, _ kind: Kind, at instant: Instant) {
        let note = Note(number: eventCount, instant: instant, event: event)
        eventCount += 1
        if let evicted = notes[kind.rawValue].append(note) { freeSlot(of: evicted.event) }
    }

    @inline(__always)
    private mutating func freeSlot(of event: Note.Event) {
        switch event {
        case .sent(let message), .delivered(let message):
            let isPlainPush = message.content.value != nil
            if !isPlainPush { _ = contents.remove(message.content) }
        case .learned: break
        case .other(let slot): _ = otherEvents.remove(slot)
        }
    }

    // MARK: Queries

    var contentBytes: Int { contents.estimatedBytes }

    /// Returns the newest `count` events of these kinds, oldest first. O(kinds × capacity) at
    /// worst.
    ///
    /// It includes only events with numbers below `limit`. If a `node` is given, it includes only
    /// the events that concern that node.
    package func latest(
        _ count: Int, of kinds: some Sequence<Kind>, about node: NodeID? = nil,
        before limit: Int = .max
    ) -> [NumberedEvent] {
        // The newest events of all kinds together are among the newest `count` of each kind.
        let found = kinds.flatMap { kind in
            newestFirst(of: kind)
                .filter { entry in
                    guard entry.number < limit else { return false }
                    guard let node else { return true }
                    return entry.event.concerns(node)
                }
                .prefix(count)
        }
        return found.sorted { $0.number < $1.number }.suffix(count)
    }

    /// Returns the messages that the network lost after `start`, oldest first. Messages that were
    /// dropped at a blocked link or a crashed node do not count. Only the newest `count` events of
    /// the kind `losses` are searched.
    package func lostMessages(after start: Instant, among count: Int) -> [Message] {
        let losses = notes[Kind.losses.rawValue]
        let agesOldestFirst = (0..<min(count, losses.count)).reversed()
        return agesOldestFirst.compactMap { age in
            let note = losses[age: age]
            guard note.instant > start, case .dropped(let message, .lost) = expand(note).event
            else { return nil }
            return message
        }
    }

    /// Returns the events of these kinds from number `start` on that are still kept, oldest first.
    /// O(n log n) for n events found.
    func events(from start: Int, of kinds: some Sequence<Kind>) -> [NumberedEvent] {
        kinds.flatMap { newestFirst(of: $0).prefix { $0.number >= start } }
            .sorted { $0.number < $1.number }
    }

    private func newestFirst(of kind: Kind) -> LazyMapSequence<Range<Int>, NumberedEvent> {
        let notes = notes[kind.rawValue]
        return (0..<notes.count).lazy.map { expand(notes[age: $0]) }
    }

    private func expand(_ note: Note) -> NumberedEvent {
        let event: TraceEvent =
            switch note.event {
            case .sent(let message): .sent(restoreContent(of: message))
            case .delivered(let message): .delivered(restoreContent(of: message))
            case .learned(let node, let value, let source): .learned(node, value, from: source)
            case .other(let slot): otherEvents[slot]
            }
        return NumberedEvent(number: note.number, instant: note.instant, event: event)
    }

    private func restoreContent(of message: QueuedMessage) -> Message {
        Message(message, contents.content(message.content))
    }
}

extension QueuedMessage {
    /// Creates a compact message with the header of `message`. The content is a placeholder, which
    /// `replacingContent(with:)` must overwrite.
    fileprivate init(headerOf message: Message) {
        self.init(
            number: message.number, sentAt: message.sentAt, source: message.source,
            destination: message.destination, content: .one(ValueID(0)))
    }

    @inline(__always)
    fileprivate func replacingContent(with content: Content) -> QueuedMessage {
        var message = self
        message.content = content
        return message
    }
}

/// An event with its time and its number in the run.
package struct NumberedEvent: Hashable, Sendable {
    /// The number of events before it.
    package let number: Int
    package let instant: Instant
    package let event: TraceEvent

    package init(number: Int, instant: Instant, event: TraceEvent) {
        self.number = number
        self.instant = instant
        self.event = event
    }
}
