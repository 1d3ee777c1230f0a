/// The limit on the values that a node sends to one peer to repair losses.
///
/// `VectorExchange` keeps a budget for each peer. A comparison is a message with the node's version
/// vector, to which the peer should reply. Values go to the peer in an answer to its own vector, or
/// unasked in a push. An entry is a value with its origin and sequence number.
///
/// Behind a one-way cut, a peer can ask for the same values for ever without receiving them. A
/// request is therefore no proof that its answer will arrive. QUIC's anti-amplification limit
/// follows the same reasoning.
///
/// A peer that replies gets all missing values in one answer, for example after a restart. A peer
/// that asks but never replies may not be receiving. After 16 kB of values, or one larger answer,
/// it gets no further answer until it has confirmed them, with a reply or with a vector that
/// contains them. Under loss, that can cost a round trip.
///
/// A peer that misses a comparison gets a push. Nothing confirms a push, so pushes are kept small.
/// They work through the `arrivals`, the node's entries in the order in which it learned them:
///
///     arrivals:  [ offered before                 | never offered            ]
///                  a push repeats about 1 kB      ▲ a push takes about 16 kB
///                  of these, in rotation     offeredCount
///
/// The 1 kB is a mean: after repeating a larger value, the next pushes repeat nothing.
///
/// A value that is larger than a whole push cannot be sliced. A single lost message should not cost
/// a megabyte, so such a value goes only to a peer that has missed eight comparisons in a row,
/// which loss alone rarely causes. While a new value waits for that, `VectorExchange` asks the peer
/// again after each miss.
///
/// The `ReplyTimeout` decides when a comparison counts as missed.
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

    private(set) var timeout = ReplyTimeout()
    /// The number of `arrivals` that count as offered to the peer, by a push or in an exchange.
    var offeredCount = 0
    /// The bytes of the values in answers that the peer has not confirmed.
    private var unconfirmedBytes = 0
    /// The entries of the answer that has exhausted the budget; nil while it is not exhausted.
    private var exhaustingAnswer: VersionVector?
    /// The number of comparisons that the peer has missed since it last replied or asked.
    private var missedCount = 0
    /// The index in `arrivals` of the entry to repeat next; nil before the first repetition.
    private var nextRepeatIndex: Int?
    /// The bytes that pushes may still repeat; negative after a large value.
    private var repeatCredit = 0

    // MARK: Answers

    /// Returns the entries of `log` that the peer's `vector` lacks, and spends their bytes; nil if
    /// the budget is exhausted.
    mutating func nextAnswer(
        to vector: VersionVector, from log: OriginLog, on host: inout some NodeHost
    ) -> [SequencedValue]? {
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

    /// Records a message to which the peer will reply if it can.
    mutating func expectReply(in round: Int) { timeout.expectReply(in: round) }

    /// Records a comparison that has timed out. `isLatest` is false if a later one is outstanding.
    mutating func recordMiss(isLatest: Bool) {
        missedCount += 1
        if isLatest { timeout.expire() }
    }

    /// Records a reply, and renews the budget if a comparison was unanswered. A peer that resumes
    /// after a pause sends many replies at once, and only the first of them renews the budget.
    mutating func recordReply(in round: Int) {
        if timeout.isUnanswered { renew() }
        timeout.recordReply(in: round)
        missedCount = 0
    }

    // MARK: Pushes

    /// Returns true if the next value that was never offered is too large to be pushed until the
    /// peer has missed more comparisons.
    func withholdsValue(of arrivals: [SequencedValue], on host: inout some NodeHost) -> Bool {
        offeredCount < arrivals.count && !mayPush(host.size(of: arrivals[offeredCount].value))
    }

    private func mayPush(_ bytes: Int) -> Bool {
        bytes <= Self.newBytesPerPush || missedCount >= Self.missesBeforeLargeValue
    }

    /// Returns the `arrivals` for the next push. The repeated entries rotate, beginning at
    /// `firstIndex`.
    mutating func nextPush(
        of arrivals: [SequencedValue], firstIndex: Int, on host: inout some NodeHost
    ) -> [SequencedValue] {
        var entries: [SequencedValue] = []

        // 1. Repeat values that were offered before. The peer may have missed earlier pushes, or
        // lost its values in a crash.
        //
        // A healthy peer whose latency varies can miss a shortened time-out now and then. Such a
        // single miss earns no credit, or an idle cluster would keep repeating values.
        let mayBeJitter = timeout.wasShortened && missedCount == 1
        let newCredit = mayBeJitter ? 0 : Self.repeatedBytesPerPush
        // A debt from earlier pushes carries over, but unused credit does not.
        repeatCredit = min(0, repeatCredit) + newCredit
        while repeatCredit > 0, entries.count < offeredCount {
            let index = (nextRepeatIndex ?? firstIndex) % offeredCount
            let bytes = host.size(of: arrivals[index].value)
            guard mayPush(bytes) else { break }

            entries.append(arrivals[index])
            repeatCredit -= bytes
            nextRepeatIndex = index + 1
        }

        // 2. Add values that the peer was never offered.
        var newBytes = 0
        while newBytes < Self.newBytesPerPush, offeredCount < arrivals.count {
            let bytes = host.size(of: arrivals[offeredCount].value)
            guard mayPush(bytes) else { break }

            entries.append(arrivals[offeredCount])
            newBytes += bytes
            offeredCount += 1
        }

        // Consecutive numbers of one origin are encoded as one run, so sorting shortens the
        // message.
        return entries.sorted { ($0.origin, $0.number) < ($1.origin, $1.number) }
    }
}
