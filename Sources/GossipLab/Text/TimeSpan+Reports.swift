import Engine
import Text

extension TimeSpan {
    /// The span as text, in a suitable unit: `7.6 ms`, `31 ms`, `4312 ms`, `12.3 s`.
    var adaptiveUnitText: String {
        if self >= .seconds(10) { return inSeconds.fixed(1) + Fact.nonBreakingSpace + "s" }

        let needsDecimal = self < .milliseconds(10) && microseconds % 1_000 > 0
        return inMilliseconds.fixed(needsDecimal ? 1 : 0) + Fact.nonBreakingSpace + "ms"
    }

    /// The span in seconds with one decimal: `0.3 s`.
    var secondsText: String { "\(inSeconds.fixed(1)) s" }

    /// Returns the range up to `last`: `251 to 259 ms`, `100 ms to 12.3 s`, or one span if both
    /// look the same.
    func rangeText(to last: TimeSpan) -> String {
        let firstText = adaptiveUnitText
        let lastText = last.adaptiveUnitText
        if firstText == lastText { return lastText }

        // A unit that both ends share is written once.
        let unit = lastText.drop { $0.isNumber || $0 == "." }
        let start = firstText.hasSuffix(unit) ? String(firstText.dropLast(unit.count)) : firstText
        return "\(start) to \(lastText)"
    }
}

extension Instant {
    /// The time since the start, to the millisecond: `8.176 s`.
    var text: String { sinceStart.inSeconds.fixed(3) + Fact.nonBreakingSpace + "s" }
}
