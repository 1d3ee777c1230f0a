/// The public way to read a journal. An `Entry` is the public form of a `NumberedEvent`. Events for
/// which `TraceEvent` has no case are left out.
extension Journal {
    /// An event with its time and its number in the run.
    public struct Entry: Hashable, Sendable {
        /// The number of events before it.
        public let number: Int
        /// The time of the event.
        public let instant: Instant
        /// The event itself.
        public let event: TraceEvent

        /// Creates an entry.
        public init(number: Int, instant: Instant, event: TraceEvent) {
            self.number = number
            self.instant = instant
            self.event = event
        }
    }

    /// Returns up to `count` of the newest events of these kinds, oldest first. They concern
    /// `node`, unless that is nil, and have numbers below `limit`.
    public func newest(
        _ count: Int, of kinds: some Sequence<Kind>, about node: NodeID? = nil,
        before limit: Int = .max
    ) -> [Entry] {
        latest(count, of: kinds, about: node, before: limit).compactMap(\.publicEntry)
    }
}

extension NumberedEvent {
    /// The public form; nil if `TraceEvent` has no case for the event.
    fileprivate var publicEntry: Journal.Entry? {
        TraceEvent(event).map { Journal.Entry(number: number, instant: instant, event: $0) }
    }
}

extension RunHistory {
    /// The faults and changes in the recorded run, oldest first; only the newest 10,000.
    public var marks: [Journal.Entry] { markedEvents.compactMap(\.publicEntry) }
}
