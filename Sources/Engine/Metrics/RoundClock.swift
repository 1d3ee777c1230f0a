/// Converts times into rounds, for a protocol in which nodes gossip once per interval. `Coverage`
/// and `SpreadCurve` use it to give their results in rounds.
struct RoundClock: Hashable, Sendable {
    private let interval: TimeSpan
    /// True if all nodes begin their rounds at the multiples of the interval.
    private let isSynchronous: Bool

    /// Creates the clock of `spreading`; nil unless its values spread in rounds alone.
    init?(_ spreading: BroadcastProtocol) {
        guard let interval = spreading.roundInterval else { return nil }
        self.interval = interval
        isSynchronous =
            spreading.rule.roundInterval != nil || spreading.antiEntropy?.clock == .synchronous
    }

    /// Returns the number of rounds between two instants. Synchronous rounds are counted whole;
    /// otherwise it is the time in intervals.
    func rounds(from start: Instant, to end: Instant) -> Double {
        guard isSynchronous else { return (end - start).inSeconds / interval.inSeconds }
        return Double(end.round(of: interval) - start.round(of: interval))
    }

    /// Returns the number of the round that includes `instant`, counted from `start`, and the time
    /// at which that round ends.
    func round(at instant: Instant, since start: Instant) -> (number: Int, end: Instant) {
        if isSynchronous {
            let end = Instant.zero + interval * (instant.round(of: interval) + 1)
            return (Int(rounds(from: start, to: instant)), end)
        }

        // Without common rounds, count whole intervals from `start`, rounding up.
        let length = interval.microseconds
        let number = ((instant - start).microseconds + length - 1) / length
        return (Int(number), start + interval * number)
    }
}
