/// The course and the cost of one value on one side of a `ControlledExperiment`.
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
        /// It has met a fault, such as a partition, and so says nothing about the setting.
        case disturbed
    }

    let value: ValueID
    let origin: NodeID
    let requestedAt: Instant
    /// The number of nodes, other than the origin, that were not down at the request.
    let receiverCount: Int
    var outcome = Outcome.spreading
    /// The time at which it was found to have stopped or stalled; nil for any other outcome.
    var givenUpAt: Instant?

    /// The time at which the origin took the request; nil until then.
    var acceptedAt: Instant?
    /// The latencies of its deliveries, ascending.
    var latencies: [TimeSpan] = []
    /// Zero until the value is complete.
    var stableLatency = TimeSpan.zero
    /// The nodes whose path from the origin includes a message of anti-entropy.
    var reachedByAntiEntropy = NodeSet()
    /// True if the path to the latest node that got the value includes anti-entropy.
    var isLastByAntiEntropy = false
    var cost = SpreadingCost(valueCount: 1)

    /// The time at which it reached its latest node; the time of the request if no node has it.
    var lastDeliveryAt: Instant { (acceptedAt ?? requestedAt) + (latencies.last ?? .zero) }

    /// Returns true if the value was given up by `now`, and yet has moved on in the live run, whose
    /// values are in `liveStates`. The record must be from the side with the change.
    func isOutdated(by liveStates: ValueStates, at now: Instant) -> Bool {
        guard let givenUpAt, givenUpAt <= now, acceptedAt != nil else { return false }

        // A value that is no longer incomplete has reached all its receivers after all.
        guard let index = liveStates.incomplete.index(of: value) else { return true }

        let entry = liveStates.incomplete[index]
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

    package var messagesPerOperation: Double {
        Double(messageCount) / Double(max(1, operationCount))
    }

    mutating func add(_ other: SpreadingCost) {
        valueCount += other.valueCount
        messageCount += other.messageCount
        operationCount += other.operationCount
    }
}
