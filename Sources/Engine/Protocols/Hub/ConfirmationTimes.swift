/// The times that a spoke has waited for confirmations, from which it knows when one is overdue.
///
/// The round trip of `ReportTiming` cannot tell that. It aims at a typical time, and under load it
/// stays at its first guess, because no receipt is for the latest report.
struct ConfirmationTimes: Sendable {
    /// The cap on `longest`, so that one long fault does not delay all later repairs.
    private static let maxLongest = TimeSpan.milliseconds(1_500)
    /// The cap on `latestRoundTrip`, which may include a pause of a node.
    private static let maxRoundTrip = TimeSpan.seconds(10)

    /// The longest of the last few hundred waits. Where latencies vary, it keeps a slow message
    /// from seeming lost.
    private var longest = TimeSpan.zero
    /// A stand-in for `longest` during the first dozens of waits, which cannot show yet how much
    /// they vary.
    private var guess = maxLongest
    /// The way to the hub and back, according to the latest answer. It counts on a network that is
    /// slower than `maxLongest`.
    private var latestRoundTrip = TimeSpan.zero

    /// The wait after which a message counts as lost.
    var patience: TimeSpan { max(longest, guess, latestRoundTrip) * 2 }

    mutating func record(_ wait: TimeSpan) {
        longest = min(max(longest * 255 / 256, wait), Self.maxLongest)
        guess = guess * 15 / 16
    }

    /// Records the wait for an answer. Another spoke answers only on a detour, where an entry has
    /// to go on to the hub, and may take a further detour for that.
    mutating func recordAnswer(after wait: TimeSpan, isFromHub: Bool) {
        record(wait)
        latestRoundTrip = min(isFromHub ? wait : wait * 2, Self.maxRoundTrip)
    }
}
