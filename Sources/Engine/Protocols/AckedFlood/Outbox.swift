/// The values that one neighbour of an `AckedFloodNode` has not acknowledged.
///
/// The node adds each value to `neverSent`, and later takes it from there and sends it. The value
/// then awaits an acknowledgement. If that is overdue, the node takes the value and sends it again.
struct Outbox: Sendable {
    let peer: NodeID
    var neverSent: [ValueID] = []
    /// The sent values with the times of their latest sending, oldest first. The first value is
    /// always unacknowledged. Later values may be acknowledged already: they are dropped only when
    /// they reach the front, so that an acknowledgement needs no search.
    private var queue: ArraySlice<(value: ValueID, sentAt: Instant)> = []
    /// The values that the peer has acknowledged since they were last sent.
    private var acknowledged = ValueSet()

    init(peer: NodeID) { self.peer = peer }

    /// The sent values that await an acknowledgement, oldest first. O(queue).
    var unacknowledged: [ValueID] { queue.map(\.value).filter { !acknowledged.contains($0) } }

    /// The time at which the oldest unacknowledged value was sent; nil if there is none.
    var oldestSendTime: Instant? { queue.first?.sentAt }

    var estimatedBytes: Int {
        let fixedBytes = 64
        let bytesPerQueuedValue = 16
        return fixedBytes + bytesPerQueuedValue * queue.capacity + acknowledged.bufferBytes
    }

    mutating func takeNeverSent() -> [ValueID] {
        defer { neverSent = [] }
        return neverSent
    }

    mutating func recordSending(of values: [ValueID], at now: Instant) {
        for value in values {
            queue.append((value, now))

            // Only an acknowledgement that arrives from now on counts. If this node has restarted,
            // it may already have got one for a message that it sent before the crash.
            acknowledged.remove(value)
        }
    }

    /// Records an acknowledgement. Amortized O(1) per value.
    mutating func acknowledge(_ values: [ValueID]) {
        for value in values { _ = acknowledged.insert(value) }
        dropAcknowledged()
    }

    /// Removes and returns the unacknowledged values that were sent at `limit` or before, so that
    /// the caller can send them again.
    mutating func takeValues(sentUpTo limit: Instant) -> [ValueID] {
        var values: [ValueID] = []
        while let first = queue.first, first.sentAt <= limit {
            values.append(queue.removeFirst().value)
            dropAcknowledged()
        }
        return values
    }

    private mutating func dropAcknowledged() {
        while let first = queue.first, acknowledged.contains(first.value) { queue.removeFirst() }
    }
}
