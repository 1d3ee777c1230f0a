/// The number of gossip rounds that one peer has to reply to a comparison: a message with which a
/// `VectorExchange` sends its version vector. A peer that is late gets values pushed unasked.
///
/// The time-out is one round at first. A late reply doubles it, so the pushes to a slow peer soon
/// end. A reply is *prompt* if it takes less than a quarter of the time-out, and a *series* is an
/// unbroken sequence of prompt replies. A long series shows that the slow spell is over, and
/// shortens the time-out, so that a peer which then falls silent gets its pushes in time.
struct ReplyTimeout: Sendable {
    /// The state of the reply to the latest comparison.
    private enum ReplyState: Equatable {
        case received
        case awaited(sinceRound: Int)
        case overdue
    }

    /// An unbroken sequence of prompt replies.
    private struct PromptSeries {
        let firstRound: Int
        var replyCount = 0
        /// The longest wait for one of the replies, in rounds; 0 if each came in its own round.
        var longestWait = 0
    }

    /// The divisor of the time-out below which a wait is prompt. A series thus cuts the time-out to
    /// about a quarter or less, or not at all.
    private static let promptDivisor = 4
    /// The fewest replies that shorten the time-out. They are the hurdle in a large cluster, where
    /// one peer seldom gets a comparison.
    private static let minPromptReplies = 3
    /// The fewest rounds of a series that shortens the time-out. They are the hurdle in a small
    /// cluster, where comparisons are so frequent that many slow replies can look prompt.
    private static let minPromptRounds = 60

    /// The number of rounds after which a comparison without a reply counts as missed.
    private(set) var rounds = 1
    /// True if the time-out has ever been shortened, and so may be too short for a peer whose
    /// latency varies.
    private(set) var wasShortened = false
    private var replyState = ReplyState.received
    private var series: PromptSeries?

    /// True if the latest comparison has no reply yet, whether or not it has timed out.
    var isUnanswered: Bool { replyState != .received }

    /// Records a comparison, to which the peer will reply if it can.
    mutating func expectReply(in round: Int) { replyState = .awaited(sinceRound: round) }

    /// Records that the latest comparison has timed out.
    mutating func markReplyOverdue() { replyState = .overdue }

    /// Records a reply, and adapts the time-out to its delay.
    mutating func recordReply(in round: Int) {
        defer { replyState = .received }

        switch replyState {
        case .overdue:
            // The peer is slow, not silent. A few doublings exceed any round trip. We do not adopt
            // the measured delay, because one long pause of the peer would then delay later pushes.
            rounds *= 2
            series = nil
        case .awaited(let start):
            let wait = round - start
            let isPrompt = Self.promptDivisor * wait < rounds
            if isPrompt { recordPromptReply(after: wait, in: round) } else { series = nil }
        case .received:
            // Two replies in a row expose a slow peer that has looked prompt. A reply does not say
            // which comparison it answers, so reply A was taken for a prompt reply to B:
            //
            //     compare A ──────── compare B ─ reply A ──────── reply B (now)
            series = nil
        }
    }

    /// Extends the series. Once it is long enough, the time-out shrinks to fit its slowest reply.
    private mutating func recordPromptReply(after wait: Int, in round: Int) {
        // A time-out of one round cannot be shortened.
        guard rounds > 1 else { return }

        var extended = series ?? PromptSeries(firstRound: round)
        extended.replyCount += 1
        extended.longestWait = max(extended.longestWait, wait)
        series = extended

        // The series must last long enough for a slow peer to be exposed by two replies in a row.
        let hasLasted = round - extended.firstRound >= max(Self.minPromptRounds, 2 * rounds)
        guard hasLasted, extended.replyCount >= Self.minPromptReplies else { return }

        // If a comparison of round 10 gets its reply during round 12, the wait is 2. A time-out of
        // 2 rounds would expire at the start of round 12, before that reply, so it must be 3.
        rounds = extended.longestWait + 1
        wasShortened = true
        series = nil
    }
}
