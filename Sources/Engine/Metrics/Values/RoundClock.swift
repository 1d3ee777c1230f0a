/// Converts times into rounds, for a protocol in which nodes gossip once per interval.
///
/// If rounds are *synchronous*, all nodes begin them at the multiples of the interval. Otherwise
/// each node has its own timer, so the clock counts intervals from the start of the value. With an
/// interval of 100 ms, a value that starts at 250 ms has these rounds:
///
///                    round 0            round 1            round 2
///     synchronous    250 <= t < 300     300 <= t < 400     400 <= t < 500
///     otherwise      t = 250            250 < t <= 350     350 < t <= 450
struct RoundClock: Hashable, Sendable {
    private let interval: TimeSpan
    private let isSynchronous: Bool

    /// Creates the clock of a protocol; nil unless the protocol spreads values in rounds alone.
    init?(_ spreading: BroadcastProtocol) {
        guard let interval = spreading.intervalIfOnlyRounds else { return nil }
        self.interval = interval

        // The rounds come from the dissemination rule, whose rounds are synchronous, or else from
        // anti-entropy, which has a setting for that.
        let hasRuleWithRounds = spreading.rule.roundInterval != nil
        isSynchronous = hasRuleWithRounds || spreading.antiEntropy?.clock == .synchronous
    }

    /// Returns the number of rounds between two instants. For synchronous rounds, that is the whole
    /// number of rounds that have begun in between. Otherwise it is the time divided by `interval`.
    func rounds(from start: Instant, to end: Instant) -> Double {
        guard isSynchronous else { return (end - start).inSeconds / interval.inSeconds }
        return Double(end.roundIndex(interval: interval) - start.roundIndex(interval: interval))
    }

    /// Returns the number of the round that includes `instant`, counted from `start`, and the time
    /// at which that round ends.
    func round(at instant: Instant, since start: Instant) -> (number: Int, end: Instant) {
        if isSynchronous {
            let end = Instant.zero + interval * (instant.roundIndex(interval: interval) + 1)
            return (Int(rounds(from: start, to: instant)), end)
        }

        // Count whole intervals from `start`. Adding `length - 1` makes the division round up.
        let length = interval.microseconds
        let number = ((instant - start).microseconds + length - 1) / length
        return (Int(number), start + interval * number)
    }
}
