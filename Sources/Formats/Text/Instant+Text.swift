import ArgumentParser
package import Engine

/// Moments of a run as users write them, counted from its start.
extension Instant {
    /// The whole minutes in 1,000,000 s, the longest duration that options accept.
    private static var maxClockMinutes: Int { 16_666 }

    /// Creates the moment from text such as `8.2`, `8.2s` or `1m8s`, or `1:08.20` as on the
    /// screen's clock.
    ///
    /// Throws a `ValidationError` that says what is expected.
    package init(text: String) throws {
        guard let span = TimeSpan(parsing: text[...]) ?? Self.span(onClock: text) else {
            throw ValidationError(
                "'\(text)' is not a moment: write seconds, such as 8.2, or a time such as 1:08.20")
        }
        self = .zero + span
    }

    /// Parses minutes and seconds such as `1:08.20`; nil for any other text.
    private static func span(onClock text: String) -> TimeSpan? {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.count == 2 else { return nil }

        guard let minutes = Int(digits: parts[0]), minutes <= maxClockMinutes else { return nil }

        // `TimeSpan(parsing:)` accepts units, but `1:08ms` is no time on a clock.
        let hasUnit = parts[1].contains(where: \.isLetter)
        guard !hasUnit, let seconds = TimeSpan(parsing: parts[1]), seconds < .seconds(60) else {
            return nil
        }
        return .seconds(60 * Int64(minutes)) + seconds
    }
}

extension TimeSpan {
    /// Creates the duration from text such as `50ms`; a number without a unit is in seconds.
    ///
    /// Returns nil for any other text, and above 1,000,000 s.
    package init?(parsing text: Substring) {
        guard let span = OptionText.timeSpan(text, in: .seconds) else { return nil }
        self = span
    }
}
