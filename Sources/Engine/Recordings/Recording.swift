/// The events of a run of real nodes. The dashboard plays a recording in place of a simulation.
///
/// The program that runs the nodes adds events as they happen, and calls `close()` at the end. An
/// event's *number* is its index in the recording, and stays valid when `forget(before:)` frees
/// older events.
///
/// A copy of a recording is cheap, because it shares the storage of all but the newest events.
package struct Recording: Sendable {
    /// The new information in a real node's reply to a client. Simulated nodes do not need it.
    package enum Answer: Hashable, Sendable {
        /// The node holds these values, which none of its earlier replies showed.
        case values([ValueID])
        /// The node's counter is at this number.
        case number(Int)
    }

    /// The scenario at the start. Real nodes ignore its protocol setting, and bring their own.
    package let scenario: Scenario
    /// The names of the nodes and services.
    package let names: NodeNames
    /// True if the nodes are told their neighbours.
    package let hasTopology: Bool
    /// True if the workload spreads values. Otherwise only the nodes' replies are of interest.
    package let hasValues: Bool
    /// True if nodes keep logs, registers or lists under keys.
    package let hasKeys: Bool
    private(set) var events = ValueTable<RecordedEvent>()

    /// The number of the first event that has not been forgotten.
    private var firstKeptEvent = 0
    /// The approximate size of all events so far, including the forgotten events.
    private var totalBytes = 0
    /// The number of consecutive events that form a *block*, the unit in which sizes are noted.
    private static let blockLength = 512
    /// Entry i is `totalBytes` as it was when block i began.
    private var bytesBeforeBlock: [Int] = []

    /// The time up to which all events are known.
    package private(set) var end = Instant.zero
    /// True if there will be no more events.
    package private(set) var isClosed = false
    /// The active faults at `end`.
    private(set) var faults: [Fault] = []
    /// True if the user's command to heal the cluster would end an active fault.
    private(set) var isHealable = false

    /// Creates an empty recording of nodes that keep nothing under keys.
    package init(scenario: Scenario, names: NodeNames, hasTopology: Bool, hasValues: Bool) {
        self.init(
            scenario: scenario, names: names, hasTopology: hasTopology, hasValues: hasValues,
            hasKeys: false)
    }

    /// Creates an empty recording of nodes that may keep logs, registers or lists.
    package init(
        scenario: Scenario, names: NodeNames, hasTopology: Bool, hasValues: Bool, hasKeys: Bool
    ) {
        self.scenario = scenario
        self.names = names
        self.hasTopology = hasTopology
        self.hasValues = hasValues
        self.hasKeys = hasKeys
    }

    /// Appends all the new events up to `end`, and sets the faults that are active then.
    package mutating func add(
        _ newEvents: [RecordedEvent], until end: Instant, faults: [Fault] = [],
        isHealable: Bool = false
    ) {
        for event in newEvents {
            let beginsBlock = events.count.isMultiple(of: Self.blockLength)
            if beginsBlock { bytesBeforeBlock.append(totalBytes) }
            totalBytes += event.estimatedBytes
            events.append(event)
        }

        self.end = max(self.end, end, newEvents.last?.instant ?? .zero)
        self.faults = faults
        self.isHealable = isHealable
    }

    /// Returns true if the event exists and has not been forgotten. The dashboard's log may list
    /// older events than the recording keeps.
    private func keepsEvent(_ number: Int) -> Bool {
        (firstKeptEvent..<events.count).contains(number)
    }

    /// Returns the new information about logs, registers or lists in the reply with this event
    /// number; nil if it has none, or if the event is no longer kept.
    package func keyedAnswer(atEvent number: Int) -> KeyedAnswer? {
        keepsEvent(number) ? events[number].keyedAnswer : nil
    }

    /// Returns a short description of the message or request with this event number; nil if it
    /// needs none beyond the values that it carries, or if the event is no longer kept.
    package func shortDescription(atEvent number: Int) -> String? {
        keepsEvent(number) ? events[number].shortDescription : nil
    }

    /// Returns the body of the message that this event sent, with its short description; nil if the
    /// event has no body or is no longer kept.
    func body(atEvent number: Int) -> MessageBody? {
        guard keepsEvent(number) else { return nil }
        var body = events[number].body
        body?.shortDescription = events[number].shortDescription
        return body
    }

    /// Returns how many of the newest events it takes to fill at least `bytes` of memory, counting
    /// back by whole blocks; the number of all events if they take less. The result is at least 1
    /// unless the recording is empty.
    package func newestEventCount(filling bytes: Int) -> Int {
        let latestSufficientBlock = bytesBeforeBlock.lastIndex { bytesBefore in
            totalBytes - bytesBefore >= bytes
        }
        let firstBlock = latestSufficientBlock ?? 0
        return events.count - firstBlock * Self.blockLength
    }

    /// Frees the memory of the events numbered below `eventCount`. They can no longer be shown.
    package mutating func forget(before eventCount: Int) {
        events.forget(before: eventCount)
        firstKeptEvent = max(firstKeptEvent, min(eventCount, events.count))
    }

    /// Ends the recording.
    package mutating func close() { isClosed = true }
}
