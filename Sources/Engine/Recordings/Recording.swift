/// The events of a run of real nodes, up to its end or, while the nodes are still running, up to
/// now.
///
/// Copies share all but the newest events.
public struct Recording: Sendable {
    /// The new information in a real node's reply to a client. Simulated nodes do not need it.
    public enum Answer: Hashable, Sendable {
        /// The node holds these values, which none of its earlier replies showed.
        case values([ValueID])
        /// The node's counter is at this number.
        case number(Int)
    }

    /// The scenario at the start. Its protocol has no meaning.
    public let scenario: Scenario
    /// The names of the nodes and services.
    public let names: NodeNames
    /// True if the nodes are told their neighbours.
    public let hasTopology: Bool
    /// True if the workload spreads values. Otherwise only the nodes' replies are of interest.
    public let hasValues: Bool
    /// True if nodes keep logs, registers or lists under keys.
    public let hasKeys: Bool
    private(set) var events = ValueTable<RecordedEvent>()
    private var firstKeptEvent = 0
    /// The approximate size of all events so far. Entry i of `sizes` is that of the first
    /// `i * sizeInterval` events.
    private var size = 0
    private var sizes: [Int] = []
    private static let sizeInterval = 512
    /// The time up to which all events are known.
    public private(set) var end = Instant.zero
    /// True if there will be no more events.
    public private(set) var isClosed = false
    /// The active faults at `end`.
    private(set) var faults: [Fault] = []
    /// True if `ClusterCommand.heal` would end an active fault.
    private(set) var isHealable = false

    /// Creates an empty recording.
    public init(scenario: Scenario, names: NodeNames, hasTopology: Bool, hasValues: Bool) {
        self.init(
            scenario: scenario, names: names, hasTopology: hasTopology, hasValues: hasValues,
            hasKeys: false)
    }

    /// Creates an empty recording of nodes that may keep logs, registers or lists.
    public init(
        scenario: Scenario, names: NodeNames, hasTopology: Bool, hasValues: Bool, hasKeys: Bool
    ) {
        self.scenario = scenario
        self.names = names
        self.hasTopology = hasTopology
        self.hasValues = hasValues
        self.hasKeys = hasKeys
    }

    /// Appends all the events up to `end`, and sets the faults that are active then.
    package mutating func add(
        _ next: [RecordedEvent], until end: Instant, faults: [Fault] = [], isHealable: Bool = false
    ) {
        for event in next {
            if events.count.isMultiple(of: Self.sizeInterval) { sizes.append(size) }
            size += event.estimatedBytes
            events.append(event)
        }
        self.end = max(self.end, end, next.last?.instant ?? .zero)
        self.faults = faults
        self.isHealable = isHealable
    }

    /// Returns the new information in the reply with this event number; nil if there is none.
    public func keyedAnswer(atEvent number: Int) -> KeyedAnswer? {
        events.indices.contains(number) ? events[number].keyedAnswer : nil
    }

    /// Returns a short description of the message or request with this event number; nil if its
    /// values describe it fully.
    package func words(atEvent number: Int) -> String? {
        events.indices.contains(number) ? events[number].words : nil
    }

    /// Returns the body of the message that this event sent; nil if it is no longer kept.
    func body(atEvent number: Int) -> MessageBody? {
        guard (firstKeptEvent..<events.count).contains(number) else { return nil }
        var body = events[number].body
        body?.words = events[number].words
        return body
    }

    /// Returns the number of the newest events that take about `bytes` of memory; at least one if
    /// there is any.
    package func newestEventCount(within bytes: Int) -> Int {
        let first = sizes.lastIndex { size - $0 >= bytes } ?? 0
        return events.count - first * Self.sizeInterval
    }

    /// Frees the memory of the events numbered below `eventCount`. They can no longer be shown.
    public mutating func forget(before eventCount: Int) {
        events.forget(before: eventCount)
        firstKeptEvent = max(firstKeptEvent, min(eventCount, events.count))
    }

    /// Ends the recording.
    public mutating func close() { isClosed = true }
}

/// An event of real nodes, with any new information from the reply that came with it.
package struct RecordedEvent: Hashable, Sendable {
    private struct Details: Hashable, Sendable {
        var answer: Recording.Answer?
        var keyedAnswer: KeyedAnswer?
        var words: String?
        var body: MessageBody?
    }

    private static let noDetails = Indirect(wrappedValue: Details())

    package let instant: Instant
    package let event: RunEvent
    /// The outcome of a delivered message, which for real nodes also depends on its body.
    package var outcome: MessageOutcome?
    /// True if, by now, a node has got a value that no message to it seemed to contain.
    package var hasHiddenValues = false
    /// False once so many values are hidden that the outcomes of messages are unknown.
    package var areOutcomesKnown = true
    /// Most events have none, and share one box.
    private var details = Self.noDetails

    package init(
        _ event: RunEvent, at instant: Instant, answer: Recording.Answer? = nil,
        keyedAnswer: KeyedAnswer? = nil
    ) {
        (self.instant, self.event) = (instant, event)
        guard answer != nil || keyedAnswer != nil else { return }
        details.wrappedValue = Details(answer: answer, keyedAnswer: keyedAnswer)
    }

    package var answer: Recording.Answer? { details.wrappedValue.answer }

    /// The new information from nodes that keep logs, registers or lists; nil for other nodes.
    package var keyedAnswer: KeyedAnswer? { details.wrappedValue.keyedAnswer }

    /// A short description of the message or request; nil if its values describe it fully.
    package var words: String? {
        get { details.wrappedValue.words }
        set { if newValue != words { details.wrappedValue.words = newValue } }
    }

    /// The body of the message that the event sends; nil for other events.
    package var body: MessageBody? {
        get { details.wrappedValue.body }
        set { if newValue != body { details.wrappedValue.body = newValue } }
    }

    /// The approximate memory of the event, with the heap blocks that it owns.
    fileprivate var estimatedBytes: Int {
        var bytes = MemoryLayout<Self>.stride
        if case .sent(let message) = event { bytes += 4 * message.content.values.count }
        guard details != Self.noDetails else { return bytes }
        return bytes + 200 + (body?.byteCount ?? 0) + (words?.utf8.count ?? 0)
    }
}
