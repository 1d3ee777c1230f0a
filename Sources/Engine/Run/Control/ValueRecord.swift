/// The course and the cost of one value on one side of a `ControlledExperiment`, which runs the
/// same values with and without a change of settings.
///
/// `ValueRecorder` creates the record at the client's request, and adds each delivery. The outcome
/// starts as `spreading` and changes at most once. A value that has stopped or stalled is *given
/// up*: its record gets no further deliveries.
struct ValueRecord: Hashable, Sendable {
    enum Outcome {
        case spreading
        /// It has reached all `receiverCount` nodes.
        case complete
        /// It will reach no further node.
        case stopped
        /// It has not moved for a long time, but still might.
        case stalled
        /// It has met a fault, and so says nothing about the setting.
        case disturbed
    }

    let value: ValueID
    let origin: NodeID
    let requestedAt: Instant
    /// The number of live nodes other than the origin.
    let receiverCount: Int
    var outcome = Outcome.spreading
    /// The time at which it was found to have stopped or stalled; nil for any other outcome.
    var givenUpAt: Instant?

    /// The time at which the origin took the request; nil until then.
    var acceptedAt: Instant?
    /// The latencies of its deliveries, ascending.
    var latencies: [TimeSpan] = []
    /// Maelstrom's estimate of the last latency, from the clients' reads, once the value is
    /// complete.
    var stableLatency = TimeSpan.zero
    /// The nodes whose path from the origin includes a message of anti-entropy.
    var reachedByAntiEntropy = NodeSet()
    /// True if the path to the latest node that got the value includes anti-entropy.
    var isLastByAntiEntropy = false
    var cost = SpreadingCost(valueCount: 1)

    /// The time at which it reached its latest node; the time of the request if no node has it.
    var lastDeliveryAt: Instant { (acceptedAt ?? requestedAt) + (latencies.last ?? .zero) }

    /// Returns true if the value was given up by `now`, and yet has moved on in the run that the
    /// user watches. `states` are those of that run's values.
    func isOutdated(by states: ValueStates, at now: Instant) -> Bool {
        guard let givenUpAt, givenUpAt <= now, acceptedAt != nil else { return false }

        // A value that is no longer incomplete has reached all live nodes after all.
        guard let index = states.incomplete.index(of: value) else { return true }

        let entry = states.incomplete[index]
        let recordedHolderCount = 1 + latencies.count  // the origin and the receivers
        let hasNewHolders = entry.holders.count > recordedHolderCount
        let isMovingAgain = outcome == .stopped && entry.state.isUnderWay
        return hasNewHolders || isMovingAgain
    }
}

/// The messages and client operations that are charged to one value, or to several values together.
///
/// A read, or a message that spreads no particular value, is charged to the value that was newest
/// at the time.
package struct SpreadingCost: Hashable, Sendable {
    package internal(set) var valueCount = 0
    /// All messages between nodes, including those of anti-entropy.
    var messageCount = 0
    /// The broadcasts and reads of clients.
    var operationCount = 0

    package var messagesPerValue: Double { Double(messageCount) / Double(max(1, valueCount)) }

    /// Maelstrom's msgs/op.
    package var messagesPerOperation: Double {
        Double(messageCount) / Double(max(1, operationCount))
    }

    mutating func add(_ other: SpreadingCost) {
        valueCount += other.valueCount
        messageCount += other.messageCount
        operationCount += other.operationCount
    }
}
