/// The public way to fill a recording. Inside the package, each `Event` becomes a `RecordedEvent`.
extension Recording {
    /// An event, with the reply that came with it, if any.
    public struct Event: Hashable, Sendable {
        public let instant: Instant
        public let event: TraceEvent
        /// The reply of a node about its values or its counter; nil if there is none.
        public let answer: Answer?
        /// The reply of a node that keeps logs, registers or lists; nil for other nodes.
        public let keyedAnswer: KeyedAnswer?

        /// Creates an event.
        public init(_ event: TraceEvent, at instant: Instant, answer: Answer? = nil) {
            self.instant = instant
            self.event = event
            self.answer = answer
            keyedAnswer = nil
        }

        /// Creates an event of nodes that keep logs, registers or lists.
        public init(_ event: TraceEvent, at instant: Instant, keyedAnswer: KeyedAnswer?) {
            self.instant = instant
            self.event = event
            answer = nil
            self.keyedAnswer = keyedAnswer
        }
    }

    /// Adds `next`, which must be all further events up to `end`. `faults` are the faults that are
    /// active at `end`, and `isHealable` is true if `ClusterCommand.heal` would end one of them.
    public mutating func append(
        _ next: [Event], until end: Instant, faults: [Fault] = [], isHealable: Bool = false
    ) {
        let events = next.map {
            RecordedEvent(
                RunEvent($0.event), at: $0.instant, answer: $0.answer, keyedAnswer: $0.keyedAnswer)
        }
        add(events, until: end, faults: faults, isHealable: isHealable)
    }
}
