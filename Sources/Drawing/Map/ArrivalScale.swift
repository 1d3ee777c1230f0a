import Engine

/// The ranges of time for which the colours of an `ArrivalMap` stand.
///
/// Six blue colours divide the `onTimeSpan` among them. If that span is 8 hops, here of 100 ms, the
/// ranges end halfway between hops, so that a slight delay does not change a colour:
///
/// ```
/// colour index   0    1     2     3     4     5
/// hops           0    1     2     3     4-5   6-8
/// below          50   150   250   350   550   850 ms
/// ```
///
/// With a longer span, all ranges stretch alike. The ranges of the four orange colours begin at the
/// first late arrival.
struct ArrivalScale: Hashable, Sendable {
    /// A *step* is an eighth of the span: one hop in the table above.
    private static let stepsPerSpan: Int64 = 8
    /// The ranges end at multiples of half a step: 50 ms in the table above.
    private static let halfStepsPerSpan = 2 * stepsPerSpan

    /// The end of each blue colour's range, in half steps.
    private static let blueEnds: [Int64] = [1, 3, 5, 7, 11, lastBlueEnd]
    /// Just over the whole span, so that an arrival at the very end of the span is covered.
    private static let lastBlueEnd = halfStepsPerSpan + 1
    /// The ends of the first three orange ranges, in half steps after `firstLateTime`. The ranges
    /// widen, and the fourth has no end, because a value may be late by a hop or by minutes.
    private static let orangeEnds: [Int64] = [2, 6, lastOrangeStart]
    private static let lastOrangeStart: Int64 = 14

    static var blueCount: Int { blueEnds.count }
    static var firstOrangeIndex: Int { blueCount }
    static var lastOrangeIndex: Int { firstOrangeIndex + orangeEnds.count }

    /// The time that the blue colours divide among them.
    let onTimeSpan: TimeSpan
    /// The time of the first late arrival; nil if there is none.
    private let firstLateTime: TimeSpan?

    /// Creates a scale that covers the arrivals in all `clusters`. Its span is `initialSpan`,
    /// doubled as often as the arrivals on time require.
    init(covering clusters: [ValueArrivals], initialSpan: TimeSpan) {
        var lastOnTime = TimeSpan.zero
        var firstLate: TimeSpan?
        for cluster in clusters {
            // Only the latest arrival at each node counts. Going backwards, it is seen first.
            var seen = NodeSet()
            for arrival in cluster.arrivals.reversed() where !seen.contains(arrival.node) {
                seen.insert(arrival.node)
                let time = arrival.at - cluster.acceptedAt
                if cluster.lateNodes.contains(arrival.node) {
                    firstLate = min(firstLate ?? time, time)
                } else {
                    lastOnTime = max(lastOnTime, time)
                }
            }
        }
        firstLateTime = firstLate
        onTimeSpan = Self.doubling(initialSpan, covering: lastOnTime)
    }

    /// Returns `initialSpan`, doubled until the blue colours cover `time`. A span that followed
    /// `time` exactly would recolour the map at each slow arrival.
    static func doubling(_ initialSpan: TimeSpan, covering time: TimeSpan) -> TimeSpan {
        var span = max(initialSpan, .milliseconds(1))
        while !isBelow(time, halfSteps: lastBlueEnd, of: span) { span = span * 2 }
        return span
    }

    var timePerStep: TimeSpan { .microseconds(max(1, onTimeSpan.microseconds / Self.stepsPerSpan)) }

    var hasLateArrivals: Bool { firstLateTime != nil }

    /// The times at which the first and the last orange colour begin; nil if no arrival was late.
    var orangeStarts: (first: TimeSpan, last: TimeSpan)? {
        guard let firstLateTime else { return nil }
        let offset = onTimeSpan.microseconds * Self.lastOrangeStart / Self.halfStepsPerSpan
        return (first: firstLateTime, last: firstLateTime + TimeSpan.microseconds(offset))
    }

    /// Returns the colour index of an arrival on time.
    func blueIndex(for time: TimeSpan) -> Int {
        let range = Self.blueEnds.firstIndex { Self.isBelow(time, halfSteps: $0, of: onTimeSpan) }
        return range ?? (Self.blueCount - 1)
    }

    /// Returns the colour index of a late arrival; nil if the scale covers no late arrival.
    func orangeIndex(for time: TimeSpan) -> Int? {
        guard let firstLateTime else { return nil }
        let lateness = time - firstLateTime
        let range = Self.orangeEnds.firstIndex {
            Self.isBelow(lateness, halfSteps: $0, of: onTimeSpan)
        }
        guard let range else { return Self.lastOrangeIndex }
        return Self.firstOrangeIndex + range
    }

    /// Returns true if `time` is less than `halfSteps` sixteenths of `span`.
    private static func isBelow(_ time: TimeSpan, halfSteps: Int64, of span: TimeSpan) -> Bool {
        time.microseconds * halfStepsPerSpan < span.microseconds * halfSteps
    }
}
