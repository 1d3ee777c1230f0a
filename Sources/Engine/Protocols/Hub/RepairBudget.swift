/// The limits on the bytes of values that a node sends to one peer to repair losses.
/// `VectorExchange` keeps a budget for each peer.
///
/// An *entry* is a value with its origin and sequence number, and a version vector summarizes the
/// entries that a node has. The budget follows three kinds of traffic:
///
///     this node                                        peer
///         ◀── request: the peer's vector ────────────────
///         ─── answer: the entries that it lacks ────────▶    limited by `nextAnswer`
///
///         ─── comparison: this node's vector ───────────▶
///         ◀── reply ─────────────────────────────────────    *missed* if not in time
///
///         ─── push: entries, unasked, after a miss ─────▶    limited by `nextPush`
///
/// Without limits, values could be sent in vain for ever: behind a one-way cut, a peer keeps
/// requesting values that never reach it, and a silent peer may be dead. QUIC's anti-amplification
/// limit follows the same reasoning.
struct RepairBudget: Sendable {
    /// The bytes of values that a peer must confirm before it gets another answer.
    private static let unconfirmedBytesLimit = 16_000
    /// The bytes of new values at which a push ends.
    private static let newBytesPerPush = 16_000
    /// The mean bytes of the values that a push repeats.
    private static let repeatedBytesPerPush = 1_000
    /// The comparisons that a peer must miss in a row before it gets a large value. With 10 % loss,
    /// fewer than two in a million series of that length fail by chance.
    private static let missesBeforeLargeValue = 8

    /// The time that the peer has for a reply. It adapts itself: a late reply doubles it, and a
    /// long series of prompt replies shortens it again.
    private(set) var timeout = ReplyTimeout()
    /// The number of this node's entries, oldest first, that count as *offered*: the peer has had a
    /// chance to get them, from a push or by comparing vectors. Pushes favour the other entries.
    var offeredEntryCount = 0
    /// The bytes of the values in answers that the peer has not confirmed.
    private var unconfirmedBytes = 0
    /// The entries of the answer that has exhausted the budget; nil while it is not exhausted.
    private var exhaustingAnswer: VersionVector?
    /// The number of comparisons that the peer has missed since it last replied or asked.
    private var missedCount = 0
    /// The index of the entry that a push repeats next, modulo `offeredEntryCount`; nil before the
    /// first repetition.
    private var nextRepeatIndex: Int?
    /// The bytes that pushes may still repeat; negative if the last value has overdrawn it.
    private var repeatCredit = 0

    // MARK: Answers

    /// Returns the entries of `log` that the peer's `vector` lacks, and spends their bytes; nil if
    /// the budget is exhausted.
    ///
    /// An answer has all missing values, however many. But a request shows only that the peer can
    /// send, not that it can receive. So after 16 kB of values, it gets no further answer until it
    /// has *confirmed* them: by replying to a comparison (`recordReply`), or by a request whose
    /// vector contains the last answer. The last answer suffices, because it has repeated whatever
    /// the peer still lacked of the earlier answers.
    mutating func nextAnswer(
        to vector: VersionVector, from log: OriginLog, on host: inout some NodeHost
    ) -> [SequencedValue]? {
        // A peer that asks is not silent.
        missedCount = 0

        if let exhaustingAnswer {
            // The peer must have every entry of that answer. A vector that has merely grown proves
            // nothing about our link to the peer, because a third node may be pushing to it.
            guard exhaustingAnswer.subtracting(vector).isEmpty else { return nil }
            renew()
        }

        let missing = log.entries(missingFrom: vector)
        for entry in missing { unconfirmedBytes += host.size(of: entry.value) }
        if unconfirmedBytes >= Self.unconfirmedBytesLimit {
            exhaustingAnswer = VersionVector(of: missing)
        }
        return missing
    }

    private mutating func renew() {
        unconfirmedBytes = 0
        exhaustingAnswer = nil
    }

    // MARK: Replies

    /// Records that this node has sent the peer a comparison.
    mutating func expectReply(in round: Int) { timeout.expectReply(in: round) }

    /// Records a comparison that has timed out.
    mutating func recordMiss() { missedCount += 1 }

    /// Records that no comparison is within its time any more, so that the next reply is late.
    mutating func recordAllComparisonsTimedOut() { timeout.markReplyOverdue() }

    /// Records the peer's reply to a comparison. It shows that this node's messages reach the peer,
    /// so we assume that the answers have arrived too, and renew the budget.
    mutating func recordReply(in round: Int) {
        // A peer that resumes after a pause replies to many old comparisons at once, and each reply
        // may request the same values. If each renewed the budget, they would be sent many times.
        // So only the first reply since the latest comparison renews it.
        let isFirstReply = timeout.isUnanswered
        if isFirstReply { renew() }
        timeout.recordReply(in: round)
        missedCount = 0
    }

    // MARK: Pushes

    /// Returns the entries to push to a peer that has missed a comparison. `arrivals` are all of
    /// this node's entries, in the order in which it learned them. Nothing confirms a push, so
    /// pushes are kept small:
    ///
    ///     arrivals:  [ offered before                 | never offered            ]
    ///                  a push repeats about 1 kB      ▲ a push takes about 16 kB
    ///                  of these, in rotation     offeredEntryCount
    ///
    /// `firstIndex` is where the rotation begins, if no push has repeated an entry yet.
    mutating func nextPush(
        of arrivals: [SequencedValue], firstIndex: Int, on host: inout some NodeHost
    ) -> [SequencedValue] {
        var entries = takeRepeats(of: arrivals, firstIndex: firstIndex, on: &host)
        appendNeverOffered(of: arrivals, to: &entries, on: &host)

        // Consecutive numbers of one origin are encoded as one run, so sorting shortens the
        // message.
        return entries.sorted { ($0.origin, $0.number) < ($1.origin, $1.number) }
    }

    /// Returns the next entries that were offered before, each at most once. The peer may have
    /// missed earlier pushes, or lost its values in a crash.
    private mutating func takeRepeats(
        of arrivals: [SequencedValue], firstIndex: Int, on host: inout some NodeHost
    ) -> [SequencedValue] {
        // A healthy peer whose latency varies may miss a shortened time-out now and then. So its
        // first miss in a row earns no repeats, or an idle cluster would keep repeating values.
        let mayBeJitter = timeout.wasShortened && missedCount == 1
        let newCredit = mayBeJitter ? 0 : Self.repeatedBytesPerPush

        // A debt carries over, but unused credit does not. With values of 2,500 bytes:
        //
        //     push   credit before   repeats   credit after
        //     1      1,000           a value   -1,500
        //     2      -500            nothing   -500
        //     3      500             a value   -2,000
        repeatCredit = min(0, repeatCredit) + newCredit

        var repeats: [SequencedValue] = []
        while repeatCredit > 0, repeats.count < offeredEntryCount {
            let index = (nextRepeatIndex ?? firstIndex) % offeredEntryCount
            let bytes = host.size(of: arrivals[index].value)
            guard mayPush(bytes) else { break }

            repeats.append(arrivals[index])
            repeatCredit -= bytes
            nextRepeatIndex = index + 1
        }
        return repeats
    }

    /// Adds the next entries that were never offered, and counts them as offered.
    private mutating func appendNeverOffered(
        of arrivals: [SequencedValue], to entries: inout [SequencedValue],
        on host: inout some NodeHost
    ) {
        var newBytes = 0
        while newBytes < Self.newBytesPerPush, offeredEntryCount < arrivals.count {
            let bytes = host.size(of: arrivals[offeredEntryCount].value)
            guard mayPush(bytes) else { break }

            entries.append(arrivals[offeredEntryCount])
            newBytes += bytes
            offeredEntryCount += 1
        }
    }

    /// Returns true if the next value that was never offered is too large to be pushed until the
    /// peer has missed more comparisons.
    func isHoldingBackLargeValue(of arrivals: [SequencedValue], on host: inout some NodeHost)
        -> Bool
    {
        offeredEntryCount < arrivals.count
            && !mayPush(host.size(of: arrivals[offeredEntryCount].value))
    }

    /// Returns true if a value of this size may be pushed now.
    ///
    /// A value that is larger than a whole push cannot be sliced. A single lost message should not
    /// cost a megabyte, so such a value waits for a series of misses that loss alone rarely causes.
    private func mayPush(_ bytes: Int) -> Bool {
        bytes <= Self.newBytesPerPush || missedCount >= Self.missesBeforeLargeValue
    }
}
