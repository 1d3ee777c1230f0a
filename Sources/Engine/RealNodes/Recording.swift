/// The events of a run of real nodes, as far as they are known: to its end or, while the nodes
/// still run, to the latest moment.
///
/// Copies share all but the newest events.
public struct Recording: Sendable {
    /// The news in a reply to a client, which no simulated node needs to show.
    public enum Answer: Hashable, Sendable {
        /// The node holds these values, which no reply of it has shown before.
        case values([ValueID])
        /// The node's counter is at this number.
        case number(Int)
    }

    /// The scenario at the start. Its protocol has no meaning.
    public let scenario: Scenario
    public let names: NodeNames
    /// True if the nodes are told their neighbours.
    public let hasTopology: Bool
    /// True if nodes collect values. Otherwise only their answers are of interest.
    public let hasValues: Bool
    /// True if nodes keep logs, registers or lists under keys.
    public let hasKeys: Bool
    private(set) var events = ValueTable<RecordedEvent>()
    /// The time up to which all events are known.
    public private(set) var end = Instant.zero
    /// True if there will be no more events.
    public private(set) var isClosed = false
    /// The faults in force at `end`.
    private(set) var faults: [Fault] = []
    /// True if `ClusterCommand.heal` would end one of them.
    private(set) var isHealable = false

    /// Creates the recording of a run that begins.
    public init(scenario: Scenario, names: NodeNames, hasTopology: Bool, hasValues: Bool) {
        self.init(
            scenario: scenario, names: names, hasTopology: hasTopology, hasValues: hasValues,
            hasKeys: false)
    }

    /// Creates the recording of a run that begins, of nodes that may keep logs, registers or lists.
    public init(
        scenario: Scenario, names: NodeNames, hasTopology: Bool, hasValues: Bool, hasKeys: Bool
    ) {
        self.scenario = scenario
        self.names = names
        self.hasTopology = hasTopology
        self.hasValues = hasValues
        self.hasKeys = hasKeys
    }

    /// Adds the next events, which are all up to `end`, and the faults in force then.
    package mutating func add(
        _ next: [RecordedEvent], until end: Instant, faults: [Fault] = [], isHealable: Bool = false
    ) {
        for event in next { events.append(event) }
        self.end = max(self.end, end, next.last?.instant ?? .zero)
        self.faults = faults
        self.isHealable = isHealable
    }

    /// Returns the news in the reply that was the event with this number; nil if there was none.
    public func keyedAnswer(atEvent number: Int) -> KeyedAnswer? {
        events.indices.contains(number) ? events[number].keyedAnswer : nil
    }

    /// Returns the message or the request of the event with this number in a few words; nil if its
    /// values tell all.
    package func words(atEvent number: Int) -> String? {
        events.indices.contains(number) ? events[number].words : nil
    }

    /// Frees the memory of the events before the one with this number, which can no longer be
    /// shown.
    public mutating func forget(before eventCount: Int) { events.forget(before: eventCount) }

    /// Ends the recording.
    public mutating func close() { isClosed = true }
}

/// An event of real nodes, with the news of a reply that came with it.
package struct RecordedEvent: Hashable, Sendable {
    package let instant: Instant
    package let event: RunEvent
    package let answer: Recording.Answer?
    /// The same of nodes that keep logs, registers or lists; nil for others.
    package let keyedAnswer: KeyedAnswer?
    /// The message or the request in a few words; nil if the values tell all.
    package var words: String?

    package init(
        _ event: RunEvent, at instant: Instant, answer: Recording.Answer? = nil,
        keyedAnswer: KeyedAnswer? = nil
    ) {
        (self.instant, self.event, self.answer, self.keyedAnswer) = (
            instant, event, answer, keyedAnswer
        )
    }
}
