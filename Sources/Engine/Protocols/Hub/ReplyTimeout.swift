/// The number of gossip rounds that one peer has to reply to a comparison of a `VectorExchange`. A
/// peer that is late gets values pushed unasked.
///
/// The time-out is one round at first, and adapts in both directions:
/// - A reply while the latest comparison is overdue doubles it, so a slow peer gets fewer pushes.
/// - A long *series* of *prompt* replies, which take less than a quarter of the time-out, cuts it
///   to just above their longest wait. A peer that then falls silent gets its pushes in time.
///
/// A reply does not say which comparison it answers, so a slow peer can look prompt. It is exposed
/// when two replies arrive with no comparison between them, which ends the series:
///
///     compare A ──────── compare B ─ reply to A ──────── reply to B
///                                    looks like a        exposes the
///                                    prompt reply to B   slow peer
struct ReplyTimeout: Sendable {
    /// The state of the reply to the latest comparison.
    private enum ReplyState: Equatable {
        case received
        case awaited(sinceRound: Int)
        case overdue
    }

    private struct PromptSeries {
        let firstRound: Int
        var replyCount = 0
        /// The longest wait for one of the replies, in rounds; 0 if each came in its own round.
        var longestWait = 0
    }

    /// The fewest replies of a series that shortens the time-out. This matters in a large cluster,
    /// where one peer seldom gets a comparison.
    private static let minSeriesReplies = 3
    /// The fewest rounds of such a series. This matters in a small cluster, where comparisons are
    /// so frequent that a slow reply often arrives just after one, and looks prompt.
    private static let minSeriesRounds = 60

    /// The number of rounds after which a comparison without a reply counts as missed.
    private(set) var rounds = 1
    /// True if the time-out has ever been shortened, and so may be too short for a peer whose
    /// latency varies.
    private(set) var wasShortened = false
    private var replyState = ReplyState.received
    private var series: PromptSeries?

    /// True if the latest comparison has no reply yet, whether or not it has timed out.
    var isUnanswered: Bool { replyState != .received }

    mutating func expectReply(in round: Int) { replyState = .awaited(sinceRound: round) }

    mutating func markReplyOverdue() { replyState = .overdue }

    mutating func recordReply(in round: Int) {
        defer { replyState = .received }

        switch replyState {
        case .overdue:
            // The peer is slow, not silent. Double the time-out rather than adopt the measured
            // wait, or one long pause of the peer would greatly delay later pushes.
            rounds *= 2
            series = nil
        case .awaited(let start):
            let wait = round - start
            let isPrompt = 4 * wait < rounds  // Less than a quarter of the time-out.
            if isPrompt { recordPromptReply(after: wait, in: round) } else { series = nil }
        case .received:
            // No comparison was sent since the previous reply, so a slow peer is exposed.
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
        guard isLongEnough(extended, in: round) else { return }

        // If a comparison of round 10 gets its reply during round 12, the wait is 2. A time-out of
        // 2 rounds would expire at the start of round 12, before that reply, so it must be 3.
        rounds = extended.longestWait + 1
        wasShortened = true
        series = nil
    }

    private func isLongEnough(_ series: PromptSeries, in round: Int) -> Bool {
        // A slow peer's reply may take a whole time-out. Allow twice that for it to be exposed.
        let roundsToExposeSlowPeer = 2 * rounds
        let duration = round - series.firstRound
        return duration >= max(Self.minSeriesRounds, roundsToExposeSlowPeer)
            && series.replyCount >= Self.minSeriesReplies
    }
}
