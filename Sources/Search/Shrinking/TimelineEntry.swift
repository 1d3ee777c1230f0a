package import Engine
import Text

/// One line in the timeline of a run (`RunTimeline`): an event in words.
///
///     0.125 s  n0 sends 3 to n1 n2: lost, 2 times
///
/// Here the `phrase` is `n0 sends 3 to n1 n2`, the `suffix` is `: lost`, and the `count` is 2.
package struct TimelineEntry: Hashable, Sendable {
    /// The time of the event; nil for a line that summarizes other lines.
    package let instant: Instant?
    /// The time as text, such as `0.125 s`, or a placeholder.
    package let time: String
    var phrase: String
    /// The end of the words. It is kept apart so that more receivers can be appended to `phrase`.
    var suffix = ""
    /// The number of consecutive occurrences.
    var count = 1

    package init(_ instant: Instant, _ phrase: String, suffix: String = "") {
        self.instant = instant
        self.phrase = phrase
        self.suffix = suffix

        // Round the time down to whole milliseconds.
        let wholeMilliseconds = instant.microseconds / 1_000
        time = (Double(wholeMilliseconds) / 1_000).fixed(3) + " s"
    }

    /// Creates a line that has a placeholder, such as `at the end`, in place of a time.
    init(placeholder: String, _ phrase: String) {
        instant = nil
        time = placeholder
        self.phrase = phrase
    }

    package var text: String {
        let repetitions = count > 1 ? ", \(count) times" : ""
        return phrase + suffix + repetitions
    }

    /// The line with its time in a column of its own.
    package var lineWithTime: String { "\(time.rightAligned(to: 10))  \(text)" }
}
