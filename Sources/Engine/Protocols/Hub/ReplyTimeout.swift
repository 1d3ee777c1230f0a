/// The number of gossip rounds that one peer has to reply to a comparison: a message with which a
/// `VectorExchange` sends its version vector. A peer that misses it gets values pushed unasked.
///
/// The time-out is one round at first. A late reply doubles it, so the pushes to a slow peer soon
/// end. A reply is *prompt* if it takes less than a quarter of the time-out, and a *series* is an
/// unbroken sequence of prompt replies. A long series shows that the slow spell is over, and
/// shortens the time-out, so that a peer which then falls silent gets its pushes in time.
///
/// A reply does not say which comparison it answers, so a slow reply can look like a prompt reply
/// to a later comparison. Such a peer gives itself away when two of its replies have no comparison
/// between them, which ends the series. To leave time for that, a series must last at least 60
/// rounds, and at least twice the time-out.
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

    /// The fewest replies in a series. In a large cluster, one peer seldom gets a comparison.
    private static let minPromptReplies = 3
    /// The fewest rounds of a series. In a small cluster, many slow replies can look prompt.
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
            let isPrompt = 4 * wait < rounds
            if isPrompt { recordPromptReply(after: wait, in: round) } else { series = nil }
        case .received:
            // No reply was awaited, so this may be a slow reply to an earlier comparison.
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

        let hasLasted = round - extended.firstRound >= max(Self.minPromptRounds, 2 * rounds)
        guard hasLasted, extended.replyCount >= Self.minPromptReplies else { return }

        // If a comparison of round 10 gets its reply during round 12, the wait is 2. A time-out of
        // 2 rounds would expire at the start of round 12, before that reply, so it must be 3.
        rounds = extended.longestWait + 1
        wasShortened = true
        series = nil
    }
}
