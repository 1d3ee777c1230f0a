/// The limit on the values that a node sends to one peer to repair losses.
///
/// Behind a one-way cut, a peer can ask for the same values for ever without receiving them. A
/// request is therefore no proof that its answer will arrive; only a reply from the peer is. QUIC's
/// anti-amplification limit follows the same reasoning.
///
/// While little has been sent since the peer's latest reply, the peer gets all that it asks for.
/// After that it gets only pushes: each value once, and then a small slice at a time.
struct RepairBudget: Sendable {
    /// The bytes of values after which a peer must reply before it gets another answer.
    private static let unconfirmedBytesLimit = 16_000
    /// The bytes of new values at which a push ends.
    private static let newBytesPerPush = 16_000
    /// The mean bytes of the values that a push repeats.
    private static let repeatedBytesPerPush = 1_000

    /// The number of the node's entries, in order of arrival, that a push need not treat as new.
    var offeredCount = 0
    /// The bytes of the values that were sent since the peer's latest reply.
    private var unconfirmedBytes = 0
    private var awaitsReply = false
    /// The index of the entry to repeat next; nil before the first.
    private var cursor: Int?
    /// The bytes that pushes may still repeat; negative after a large value.
    private var repeatCredit = 0

    /// True if the peer's requests must wait until it has replied.
    var isExhausted: Bool { unconfirmedBytes >= Self.unconfirmedBytesLimit }

    /// Records a message to which the peer will reply if it can.
    mutating func expectReply() { awaitsReply = true }

    /// Renews the budget. A peer that resumes after a pause sends many replies at once, and only
    /// the first counts.
    mutating func recordReply() {
        if awaitsReply { unconfirmedBytes = 0 }
        awaitsReply = false
    }

    /// Records that `entries` are sent to the peer.
    mutating func spend(on entries: [SequencedValue], host: inout some NodeHost) {
        for entry in entries { unconfirmedBytes += host.size(of: entry.value) }
    }

    /// Returns the `arrivals` for the next push, and spends their bytes. The repeated entries
    /// rotate, beginning at `firstIndex`.
    mutating func nextPush(
        of arrivals: [SequencedValue], firstIndex: Int, on host: inout some NodeHost
    ) -> [SequencedValue] {
        var entries: [SequencedValue] = []

        // The peer may have missed earlier pushes, or lost its values in a crash.
        repeatCredit = min(0, repeatCredit) + Self.repeatedBytesPerPush
        while repeatCredit > 0, entries.count < offeredCount {
            let index = (cursor ?? firstIndex) % offeredCount
            entries.append(arrivals[index])
            repeatCredit -= host.size(of: arrivals[index].value)
            cursor = index + 1
        }

        var newBytes = 0
        while newBytes < Self.newBytesPerPush, offeredCount < arrivals.count {
            entries.append(arrivals[offeredCount])
            newBytes += host.size(of: arrivals[offeredCount].value)
            offeredCount += 1
        }

        spend(on: entries, host: &host)
        // In this order, the sequence numbers have the shortest encoding.
        return entries.sorted { ($0.origin, $0.number) < ($1.origin, $1.number) }
    }
}
