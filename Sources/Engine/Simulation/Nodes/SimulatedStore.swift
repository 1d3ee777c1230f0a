/// The simulated disk of a durable node.
struct SimulatedStore: Sendable {
    /// The values of the node's clients, in the order of their broadcasts.
    private(set) var values: [ValueID] = []
    /// The sequence numbers of the values that were stored before the latest restart. Anti-entropy
    /// with version vectors identifies a value by its origin and such a number.
    private(set) var sequenceNumbers: [ValueID: Int] = [:]

    var estimatedBytes: Int {
        values.bufferBytes + sequenceNumbers.capacity * MemoryLayout<(ValueID, Int)>.stride
    }

    mutating func append(_ value: ValueID) { values.append(value) }

    /// Numbers the values that were stored since the previous restart. The crashed node has
    /// forgotten which numbers it used. So, as in `OriginLog`, the new numbers begin at the present
    /// time in microseconds, to stay clear of the old numbers.
    mutating func recordRestart(at now: Instant) {
        let unnumbered = values.filter { sequenceNumbers[$0] == nil }
        for (value, number) in zip(unnumbered, Int(now.microseconds)...) {
            sequenceNumbers[value] = number
        }
    }
}
