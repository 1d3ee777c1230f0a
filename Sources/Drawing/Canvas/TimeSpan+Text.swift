package import Engine
import Text

extension TimeSpan {
    /// Rounded to whole milliseconds, without a unit: `476`.
    package var wholeMilliseconds: String { Int((microseconds + 500) / 1_000).grouped }

    /// The time in two or three digits: `340 ms`, `5.4 s`.
    var brief: String {
        if self < .seconds(1) { return "\(wholeMilliseconds) ms" }
        let tenths = (microseconds + 50_000) / 100_000
        return tenths < 1_000 ? "\((Double(tenths) / 10).fixed(1)) s" : "\(tenths / 10) s"
    }

    /// The seconds in three digits or more, rounded down: `0.52`, `12.3`, `240`.
    package var onStopwatch: String {
        let hundredths = microseconds / 10_000
        if hundredths < 1_000 { return (Double(hundredths) / 100).fixed(2) }
        return hundredths < 10_000 ? (Double(hundredths / 10) / 10).fixed(1) : "\(hundredths / 100)"
    }

    /// Returns the time since `earlier` as the difference of two stopwatch readings.
    package func onStopwatch(after earlier: TimeSpan) -> String {
        let hundredths = microseconds / 10_000 - earlier.microseconds / 10_000
        return TimeSpan.milliseconds(10 * hundredths).onStopwatch
    }
}

extension Instant {
    /// Minutes and seconds since the start: `0:12`.
    package var clock: String {
        let seconds = Int(microseconds / 1_000_000)
        return "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
    }

    /// Minutes and seconds, with hundredths only in the first second: `0:12`, `0:00.34`.
    package var briefClock: String { microseconds < 1_000_000 ? fineClock : clock }

    /// Minutes, seconds and hundredths since the start: `0:12.34`.
    package var fineClock: String {
        let hundredths = Int(microseconds / 10_000) % 100
        return "\(clock).\(hundredths < 10 ? "0" : "")\(hundredths)"
    }
}
