package import Engine
import Text

/// An event in words.
package struct TimelineEntry: Hashable, Sendable {
    /// The time of the event; nil for a line that summarizes other lines.
    package let instant: Instant?
    /// The time as text, such as `0.125 s`, or a placeholder.
    package let time: String
    var phrase: String
    /// The end of the words, after the receivers.
    var suffix = ""
    /// The number of consecutive occurrences.
    var count = 1

    package init(_ instant: Instant, _ words: String, suffix end: String = "") {
        (self.instant, self.phrase, self.suffix) = (instant, words, end)
        time = (Double(instant.microseconds / 1_000) / 1_000).fixed(3) + " s"
    }

    init(_ time: String, _ words: String) { (instant, self.time, self.phrase) = (nil, time, words) }

    /// The words without the time.
    package var text: String { "\(phrase)\(suffix)\(count > 1 ? ", \(count) times" : "")" }

    /// The line with its time in a column of its own.
    package var lineWithTime: String { "\(time.rightAligned(to: 10))  \(text)" }
}
