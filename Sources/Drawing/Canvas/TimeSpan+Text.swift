package import Engine
import Text

/// Durations as the dashboard prints them.
extension TimeSpan {
    /// The time rounded to whole milliseconds, without a unit: `476`.
    package var wholeMilliseconds: String { Int((microseconds + 500) / 1_000).grouped }

    /// The time in few digits: `340 ms`, `5.4 s` or, from 100 seconds on, `120 s`.
    package var briefText: String {
        if self < .seconds(1) { return "\(wholeMilliseconds) ms" }

        let tenths = (microseconds + 50_000) / 100_000
        let showsTenths = tenths < 1_000
        return showsTenths ? "\((Double(tenths) / 10).fixed(1)) s" : "\(tenths / 10) s"
    }

    /// The least time that is shown in seconds, because its milliseconds may need five digits.
    package static let leastInSeconds = TimeSpan.milliseconds(9_999)

    /// The number and the unit with which a measured time is shown. Milliseconds have at most four
    /// digits, `1,200 ms`; from 9,999 ms on, the time is in seconds, `12.3 s`.
    package var numberAndUnit: (number: String, unit: String) {
        self < Self.leastInSeconds ? (wholeMilliseconds, "ms") : (inSeconds.fixed(1), "s")
    }

    package var textWithUnit: String { "\(numberAndUnit.number) \(numberAndUnit.unit)" }
}

/// Times of a run as the dashboard's clock shows them.
extension Instant {
    /// Minutes and seconds since the start: `0:12`.
    package var clockText: String {
        let seconds = Int(microseconds / 1_000_000)
        return "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
    }

    /// Minutes and seconds, with hundredths only in the first second: `0:12`, `0:00.34`.
    package var briefClockText: String { microseconds < 1_000_000 ? preciseClockText : clockText }

    /// Minutes, seconds and hundredths since the start: `0:12.34`.
    package var preciseClockText: String {
        let hundredths = Int(microseconds / 10_000) % 100
        return "\(clockText).\(hundredths < 10 ? "0" : "")\(hundredths)"
    }
}
