import Engine

/// The random delays that a stress test adds to messages.
///
/// Now and then, a message begins a *hold*: for a random time, the messages on its link are held
/// back. Holds come in three *classes*, of up to 2, 20 and 200 ms.
struct MessageDelays {
    private static let maxDurations: [TimeSpan] = [2, 20, 200].map { .milliseconds($0) }
    /// One message in this many begins a hold, unless its sender's last hold is too recent.
    private static let messagesPerHold = 5
    /// The minimum time from the start of a hold to the sender's next hold of the same class, as a
    /// multiple of the hold's duration: 80 ms for a hold of 10 ms. So each class takes at most an
    /// eighth of the sender's time, which limits the delay of a long chain of messages.
    private static let spacingFactor: Int64 = 8

    private struct Sender {
        var random: RandomStream
        /// The earliest time for the next hold of each class.
        var earliestStarts = maxDurations.map { _ in Instant.zero }
    }

    /// Each sender has its own random stream, so that scheduling does not change its draws.
    private var senders: [Sender]

    /// `senderCount` counts both nodes and services.
    init(seed: UInt64, senderCount: Int) {
        // Start at 1, because the simulated network uses stream 0 of the same purpose.
        senders = (1...senderCount).map {
            Sender(random: RandomStream(seed: seed, purpose: .impairment, index: $0))
        }
    }

    /// Returns the time for which the next message of `sender` is held; nil for no hold.
    mutating func nextHold(of sender: NodeID, at now: Instant) -> TimeSpan? {
        let index = sender.index

        // One draw decides both whether a hold begins, and its class. Of the 15 possible numbers,
        // 0, 1 and 2 are the classes, and the others mean no hold.
        let classCount = Self.maxDurations.count
        let draw = senders[index].random.integer(below: Self.messagesPerHold * classCount)
        guard draw < classCount else { return nil }
        let holdClass = draw

        let duration = senders[index].random.span(below: Self.maxDurations[holdClass])
        let isTooSoon = now < senders[index].earliestStarts[holdClass]
        if isTooSoon { return nil }

        let timeToNextHold = TimeSpan.microseconds(duration.microseconds * Self.spacingFactor)
        senders[index].earliestStarts[holdClass] = now + timeToNextHold
        return duration
    }
}
