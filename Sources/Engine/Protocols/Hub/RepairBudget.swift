/// The limit on the values that a node sends to one peer to repair losses.
///
/// Behind a one-way cut, a peer can ask for the same values for ever without receiving them. A
/// request is therefore no proof that its answer will arrive. QUIC's anti-amplification limit
/// follows the same reasoning.
///
/// A peer gets all that it asks for until too many bytes are unconfirmed. It confirms them with a
/// reply, or with a vector that contains them. Pushes need no confirmation, so they carry each
/// value once, and then only a small slice at a time.
struct RepairBudget: Sendable {
    /// The bytes of values that a peer must confirm before it gets another answer.
    private static let unconfirmedBytesLimit = 16_000
    /// The bytes of new values at which a push ends.
    private static let newBytesPerPush = 16_000
    /// The mean bytes of the values that a push repeats.
    private static let repeatedBytesPerPush = 1_000

    /// The number of the node's entries, in order of arrival, that a push need not treat as new.
    var offeredCount = 0
    /// The bytes of the values in answers that the peer has not confirmed.
    private var unconfirmedBytes = 0
    /// The entries of the answer that has exhausted the budget; nil while it is not exhausted.
    private var finalAnswer: VersionVector?
    private var awaitsReply = false
    /// The index of the entry to repeat next; nil before the first.
    private var cursor: Int?
    /// The bytes that pushes may still repeat; negative after a large value.
    private var repeatCredit = 0

    // MARK: Answers

    /// Returns the entries of `log` that the peer's `vector` lacks, and spends their bytes; nil if
    /// the budget is exhausted.
    mutating func nextAnswer(
        to vector: VersionVector, from log: OriginLog, on host: inout some NodeHost
    ) -> [SequencedValue]? {
        if let finalAnswer {
            // Mere progress is not enough, because a third node may be pushing to the peer.
            guard finalAnswer.subtracting(vector).isEmpty else { return nil }
            renew()
        }

        let missing = log.entries(missingFrom: vector)
        for entry in missing { unconfirmedBytes += host.size(of: entry.value) }
        if unconfirmedBytes >= Self.unconfirmedBytesLimit {
            finalAnswer = VersionVector(of: missing)
        }
        return missing
    }

    /// Records a message to which the peer will reply if it can.
    mutating func expectReply() { awaitsReply = true }

    /// Renews the budget. A peer that resumes after a pause sends many replies at once, and only
    /// the first counts.
    mutating func recordReply() {
        if awaitsReply { renew() }
        awaitsReply = false
    }

    private mutating func renew() {
        unconfirmedBytes = 0
        finalAnswer = nil
    }

    // MARK: Pushes

    /// Returns the `arrivals` for the next push. The repeated entries rotate, beginning at
    /// `firstIndex`.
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

        // In this order, the sequence numbers have the shortest encoding.
        return entries.sorted { ($0.origin, $0.number) < ($1.origin, $1.number) }
    }
}
