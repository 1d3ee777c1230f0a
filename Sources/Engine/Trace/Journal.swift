/// The latest events of a run, from which the dashboard lists what has happened.
///
/// Each kind of event has its own ring buffer, so that frequent messages do not displace rare
/// faults. All events are numbered in one sequence, by which a query merges the buffers again.
///
/// A buffer holds small `Note`s. Whatever does not fit into a note lies in a numbered slot
/// elsewhere, which is freed when the buffer evicts the note:
///
///     sent, delivered   the message; its content is in `contents`, unless it is one new value
///     learned           the whole event
///     any other event   only its slot in `otherEvents`
public struct Journal: Sendable {
    /// The subject of an event.
    public enum Kind: Int, CaseIterable, Hashable, Sendable {
        /// Beginnings and ends of faults, changes in the state of nodes, and phases of the run.
        case faults
        /// Changes of topology, protocol, network, rate and nemesis.
        case changes
        /// Requests of clients, and their outcomes.
        case operations
        /// Values that nodes learned.
        case learnings
        /// Messages that were sent or arrived.
        case messages
        /// Messages that were dropped or duplicated.
        case losses
    }

    /// The maximum number of events kept of each kind.
    public static let capacity = 1_000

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

        let number: Int
        let instant: Instant
        let event: Event
    }

    /// One buffer for each kind, at the index of its raw value.
    private var notes = Kind.allCases.map { _ in RingBuffer<Note>(capacity: capacity) }
    /// The contents of the messages in `notes` that carry more than a single new value.
    private var contents = MessageStore()
    /// The events that have no compact form.
    private var otherEvents = Slots<RunEvent>()
    /// The number of events so far, including those that are no longer kept.
    public private(set) var eventCount = 0

    /// Creates an empty journal.
    public init() {}

    // MARK: Recording

    /// Records the next event of the run.
    mutating func fold(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .sent(let message):
            recordSending(of: QueuedMessage(message), message.content, at: instant)
        case .delivered(let message):
            recordDelivery(of: message.content, in: QueuedMessage(message), at: instant)
        case .learned(let node, let value, let source):
            recordLearning(of: value, by: node, from: source, at: instant)
        default:
            add(.other(slot: otherEvents.insert(event)), event.kind, at: instant)
        }
    }

    // The simulation also reports the three most frequent events directly through the next methods,
    // which saves creating a `RunEvent`.

    @inline(__always)
    mutating func recordSending(
        of message: QueuedMessage, _ content: Message.Content, at instant: Instant
    ) {
        add(.sent(message.with(contents.insert(content))), .messages, at: instant)
    }

    @inline(__always)
    mutating func recordDelivery(
        of content: Message.Content, in message: QueuedMessage, at instant: Instant
    ) {
        add(.delivered(message.with(contents.insert(content))), .messages, at: instant)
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

    /// Frees the slot of an evicted event, if it has one.
    @inline(__always)
    private mutating func freeSlot(of event: Note.Event) {
        switch event {
        case .sent(let message), .delivered(let message):
            if message.content.value == nil { _ = contents.remove(message.content) }
        case .learned: break
        case .other(let slot): _ = otherEvents.remove(slot)
        }
    }

    // MARK: Queries

    /// The approximate size of the contents of the messages that are kept.
    var contentBytes: Int { contents.estimatedBytes }

    /// Returns the newest `count` events of these kinds, oldest first. O(kinds × capacity) at
    /// worst.
    ///
    /// Only events that concern `node`, if given, and have numbers below `limit` are included.
    package func latest(
        _ count: Int, of kinds: some Sequence<Kind>, about node: NodeID? = nil,
        before limit: Int = .max
    ) -> [NumberedEvent] {
        // The newest events of all kinds together are among the newest `count` of each kind.
        let found = kinds.flatMap { kind in
            entries(of: kind)
                .filter { entry in
                    guard entry.number < limit else { return false }
                    guard let node else { return true }
                    return entry.event.concerns(node)
                }
                .prefix(count)
        }
        return found.sorted { $0.number < $1.number }.suffix(count)
    }

    /// Returns the messages that the network lost after `start`, oldest first. Only the newest
    /// `count` losses are searched.
    package func lostMessages(after start: Instant, among count: Int) -> [Message] {
        let losses = notes[Kind.losses.rawValue]
        let agesOldestFirst = (0..<min(count, losses.count)).reversed()
        return agesOldestFirst.compactMap { age in
            let note = losses[age: age]
            guard note.instant > start, case .dropped(let message, .lost) = entry(note).event
            else { return nil }
            return message
        }
    }

    /// Returns the events of these kinds from number `start` on that are still kept, oldest first.
    /// O(n log n) for n events found.
    func events(from start: Int, of kinds: some Sequence<Kind>) -> [NumberedEvent] {
        kinds.flatMap { entries(of: $0).prefix { $0.number >= start } }
            .sorted { $0.number < $1.number }
    }

    /// Returns the events of one kind, newest first, created lazily.
    private func entries(of kind: Kind) -> LazyMapSequence<Range<Int>, NumberedEvent> {
        let notes = notes[kind.rawValue]
        return (0..<notes.count).lazy.map { entry(notes[age: $0]) }
    }

    /// Returns the full event for which `note` stands.
    private func entry(_ note: Note) -> NumberedEvent {
        let event: RunEvent =
            switch note.event {
            case .sent(let message): .sent(Message(message, contents.content(message.content)))
            case .delivered(let message):
                .delivered(Message(message, contents.content(message.content)))
            case .learned(let node, let value, let source): .learned(node, value, from: source)
            case .other(let slot): otherEvents[slot]
            }
        return NumberedEvent(number: note.number, instant: note.instant, event: event)
    }
}

extension QueuedMessage {
    /// Creates the compact form of `message`. Its content is a placeholder; see `with(_:)`.
    fileprivate init(_ message: Message) {
        self.init(
            number: message.number, sentAt: message.sentAt, source: message.source,
            destination: message.destination, content: .one(ValueID(0)))
    }

    /// Returns the same message with a content that is stored elsewhere.
    @inline(__always)
    fileprivate func with(_ content: Content) -> QueuedMessage {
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
    package let event: RunEvent

    package init(number: Int, instant: Instant, event: RunEvent) {
        self.number = number
        self.instant = instant
        self.event = event
    }
}
