/// A length of simulated or monotonic time, in whole microseconds.
public struct TimeSpan: Hashable, Comparable, Sendable {
    /// The length in microseconds; may be negative.
    public var microseconds: Int64

    /// A span of length 0.
    public static let zero = TimeSpan(microseconds: 0)

    /// Creates a span of this length.
    public init(microseconds: Int64) {
        self.microseconds = microseconds
    }

    /// Returns a span of `count` microseconds.
    public static func microseconds(_ count: Int64) -> TimeSpan {
        TimeSpan(microseconds: count)
    }

    /// Returns a span of `count` milliseconds.
    public static func milliseconds(_ count: Int64) -> TimeSpan {
        TimeSpan(microseconds: count * 1_000)
    }

    /// Returns a span of `count` seconds.
    public static func seconds(_ count: Int64) -> TimeSpan {
        TimeSpan(microseconds: count * 1_000_000)
    }

    /// The length in milliseconds, including fractions.
    public var inMilliseconds: Double { Double(microseconds) / 1_000 }

    /// The length in seconds, including fractions.
    public var inSeconds: Double { Double(microseconds) / 1_000_000 }

    /// Returns true if `left` is shorter than `right`.
    public static func < (left: TimeSpan, right: TimeSpan) -> Bool {
        left.microseconds < right.microseconds
    }

    /// Returns the sum of two spans.
    public static func + (left: TimeSpan, right: TimeSpan) -> TimeSpan {
        TimeSpan(microseconds: left.microseconds + right.microseconds)
    }

    /// Returns the difference of two spans, which may be negative.
    public static func - (left: TimeSpan, right: TimeSpan) -> TimeSpan {
        TimeSpan(microseconds: left.microseconds - right.microseconds)
    }

    /// Returns `span` divided by `divisor`, rounded towards zero to whole microseconds.
    package static func / (span: TimeSpan, divisor: Int64) -> TimeSpan {
        TimeSpan(microseconds: span.microseconds / divisor)
    }

    /// Returns `span` multiplied by `factor`.
    public static func * (span: TimeSpan, factor: Int64) -> TimeSpan {
        TimeSpan(microseconds: span.microseconds * factor)
    }
}

extension TimeSpan: CustomStringConvertible {
    /// The span in the largest unit that needs no fraction: `50ms`, `5s`, `1500ms`, `250us`.
    public var description: String {
        if microseconds % 1_000_000 == 0 { return "\(microseconds / 1_000_000)s" }
        if microseconds % 1_000 == 0 { return "\(microseconds / 1_000)ms" }
        return "\(microseconds)us"
    }

    /// The span with a space before its unit, for use in sentences: `50 ms`, `5 s`.
    public var spaced: String {
        let text = description
        let number = text.prefix { !$0.isLetter }
        return "\(number) \(text.dropFirst(number.count))"
    }
}
