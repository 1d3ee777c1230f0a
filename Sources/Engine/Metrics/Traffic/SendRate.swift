/// The messages sent in each quarter of a second, for the last 30 s.
struct SendRate: Hashable, Sendable {
    private static let quarter = TimeSpan.milliseconds(250)
    /// The number of quarters that are kept, which make 30 s.
    private static let keptCount = 120

    /// The counts of earlier quarters, oldest first.
    private var previous: [Int] = []
    /// The count of the quarter that ends at `currentEnd`.
    private var current = 0
    private var currentEnd = Instant.zero + quarter

    @inline(__always)
    mutating func record(_ count: Int = 1, at instant: Instant) {
        if instant >= currentEnd { advance(to: instant) }
        current += count
    }

    /// Returns the counts of the quarters that were over at `instant`, oldest first.
    func countsPerQuarterSecond(at instant: Instant) -> [Int] {
        var rate = self
        rate.advance(to: instant)
        return rate.previous
    }

    /// Closes the quarters that are over at `instant`.
    private mutating func advance(to instant: Instant) {
        guard instant >= currentEnd else { return }

        // The current quarter is over. More quarters may have passed since, without any messages.
        let endedCount = (instant - currentEnd).microseconds / Self.quarter.microseconds + 1
        let emptyCount = Int(min(endedCount - 1, Int64(Self.keptCount)))
        previous.append(current)
        previous += repeatElement(0, count: emptyCount)
        previous.removeFirst(max(0, previous.count - Self.keptCount))

        current = 0
        currentEnd = currentEnd + Self.quarter * endedCount
    }
}
