/// The disk of a durable node in the simulation.
struct SimulatedStore: Sendable {
    /// The values of the node's clients, in the order of their broadcasts.
    private(set) var values: [ValueID] = []
    /// The sequence numbers of the values from before the latest restart.
    private(set) var sequenceNumbers: [ValueID: Int] = [:]

    var estimatedBytes: Int {
        values.bufferBytes + sequenceNumbers.capacity * MemoryLayout<(ValueID, Int)>.stride
    }

    mutating func append(_ value: ValueID) { values.append(value) }

    /// Numbers the values that were stored since the previous restart. As in `OriginLog`, the
    /// numbers begin at the clock, so that the node cannot have used them before.
    mutating func recordRestart(at now: Instant) {
        let unnumbered = values.filter { sequenceNumbers[$0] == nil }
        for (value, number) in zip(unnumbered, Int(now.microseconds)...) {
            sequenceNumbers[value] = number
        }
    }
}
