/// The limits on the bytes of values that a node sends to one peer to repair losses.
/// `VectorExchange` keeps a budget for each peer.
///
/// The budget follows three kinds of traffic:
///
///     this node                                        peer
///         ◀── request: the peer's vector ────────────────
///         ─── answer: the entries that it lacks ────────▶    limited by `answers`
///
///         ─── comparison: this node's vector ───────────▶
///         ◀── reply ─────────────────────────────────────    *missed* if not in time
///
///         ─── push: entries, unasked, after a miss ─────▶    limited by `pushes`
///
/// Without limits, values could be sent in vain for ever: behind a one-way cut, a peer keeps
/// requesting values that never reach it, and a silent peer may be dead. QUIC's anti-amplification
/// limit follows the same reasoning.
struct RepairBudget: Sendable {
    var timeout = ReplyTimeout()
    private var answers = AnswerBudget()
    var pushes = PushBudget()

    /// Returns the entries of `log` that the peer's `vector` lacks; nil if the peer gets no answer,
    /// because too many bytes of earlier answers are not known to have arrived.
    mutating func nextAnswer(
        to vector: VersionVector, from log: OriginLog, on host: inout some NodeHost
    ) -> [SequencedValue]? {
        // A peer that asks is not silent.
        pushes.resetMisses()
        return answers.nextAnswer(to: vector, from: log, on: &host)
    }

    /// Records the peer's reply to a comparison. It shows that this node's messages reach the peer,
    /// so we assume that the answers have arrived too, and renew their budget.
    mutating func recordReply(in round: Int) {
        // Only the first reply since the latest comparison renews it. A peer that resumes after a
        // pause replies to many old comparisons at once, each time requesting the same values.
        let isFirstReply = timeout.isUnanswered
        if isFirstReply { answers.renew() }

        timeout.recordReply(in: round)
        pushes.resetMisses()
    }

    /// Returns the entries to push to a peer that has missed a comparison; see `PushBudget`.
    mutating func nextPush(
        of arrivals: [SequencedValue], rotationStart: Int, on host: inout some NodeHost
    ) -> [SequencedValue] {
        // Once the time-out has been shortened, a healthy peer whose latency varies may miss it now
        // and then. So a first miss gets no repeats, or an idle cluster could keep sending them.
        let mayBeJitter = timeout.wasShortened && pushes.isFirstMiss
        return pushes.nextPush(
            of: arrivals, rotationStart: rotationStart, withRepeats: !mayBeJitter, on: &host)
    }
}
