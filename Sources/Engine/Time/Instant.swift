/// A point in time, in whole microseconds since the start. In a simulation, that is the start of
/// the run. Elsewhere it may differ: a node that runs as a real process, for example, counts from
/// the zero of the machine's clock.
public struct Instant: Hashable, Comparable, Sendable {
    /// Microseconds since the start.
    public var microseconds: Int64

    /// The start.
    public static let zero = Instant(microseconds: 0)

    /// An instant later than any event.
    public static let distantFuture = Instant(microseconds: .max)

    /// Creates the instant `microseconds` after the start.
    public init(microseconds: Int64) {
        self.microseconds = microseconds
    }

    /// The time since the start.
    public var sinceStart: TimeSpan { TimeSpan(microseconds: microseconds) }

    /// Returns true if `left` is earlier than `right`.
    public static func < (left: Instant, right: Instant) -> Bool {
        left.microseconds < right.microseconds
    }

    /// Returns the instant `span` after `instant`.
    public static func + (instant: Instant, span: TimeSpan) -> Instant {
        Instant(microseconds: instant.microseconds + span.microseconds)
    }

    /// Returns the instant `span` before `instant`.
    public static func - (instant: Instant, span: TimeSpan) -> Instant {
        Instant(microseconds: instant.microseconds - span.microseconds)
    }

    /// Returns the time from `right` to `left`; negative if `left` is earlier.
    public static func - (left: Instant, right: Instant) -> TimeSpan {
        TimeSpan(microseconds: left.microseconds - right.microseconds)
    }
}
