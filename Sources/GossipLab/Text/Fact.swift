import Engine
import Files
import Text

/// One fact of a report: a name in a column of its own, and the text beside it.
struct Fact {
    /// A space at which lines are not broken.
    static let nonBreakingSpace = "\u{A0}"

    static let nameWidth = 12

    let name: String
    let text: String

    init(_ name: String, _ text: String) {
        self.name = name
        self.text = text
    }

    /// Returns the end of a text whose numbers are means, with a leading space; empty for one run.
    static func meanRemark(runCount: Int) -> String {
        runCount > 1 ? " " + "(mean of \(runCount.groupedWithNoun("run")))".nonBreaking : ""
    }

    /// Returns the fact with `names` in place of `n0`, `n1` ….
    func withNodeNames(_ names: NodeNames) -> Fact { Fact(names.naming(name), names.naming(text)) }

    /// The fact in one line of any length, so that a file's name cannot pose as another fact.
    var line: String { (name.padded(to: Self.nameWidth) + " " + text).onOneLine }

    /// Returns the fact in lines of at most `columns` characters; only a longer word exceeds them.
    func lines(columns: Int = 80) -> [String] { wrapped(to: columns).map(\.line) }

    /// Returns the lines of a fact whose `paragraphs` each begin a line; none without paragraphs.
    static func lines(_ name: String, paragraphs: [String]) -> [String] {
        paragraphs.enumerated().flatMap { Fact($0 == 0 ? name : "", $1).lines() }
    }

    /// Returns a fact for each of those lines.
    func wrapped(to columns: Int = 80) -> [Fact] {
        // Two spaces separate the figures of a list, and stay.
        let lines = text.replacing("  ", with: Self.nonBreakingSpace + " ").wrapped(
            to: columns - Self.nameWidth - 1)
        return (lines.isEmpty ? [""] : lines).enumerated().map { index, line in
            Fact(
                index == 0 ? name : "",
                line.replacing(Self.nonBreakingSpace, with: " ").trimmingTrailingBlanks)
        }
    }
}

extension String {
    /// The text with spaces at which the lines of a `Fact` are not broken.
    var nonBreaking: String { replacing(" ", with: Fact.nonBreakingSpace) }

    /// The text with unbroken parts between its commas, unless they are long.
    var brokenAtCommas: String {
        split(separator: ", ").map { $0.count < 60 ? String($0).nonBreaking : String($0) }.joined(
            separator: ", ")
    }
}

extension [NodeID] {
    /// Returns the names of the first `limit` nodes, for instance `n3 n4 n8 …`.
    func names(limit: Int = 8) -> String { listed(atMost: limit) }
}

extension Array {
    /// Groups the elements by key, in the order of each key's first element.
    func grouped(by key: (Element) -> String) -> [(key: String, elements: [Element])] {
        let keys = map(key)
        var groups = Dictionary(grouping: indices) { keys[$0] }
        return keys.compactMap { key in
            groups.removeValue(forKey: key).map { (key, $0.map { self[$0] }) }
        }
    }
}

extension MeanEstimate {
    /// Half the width of the confidence interval; nil if there is none.
    var marginOfError: Double? { interval.map { ($0.upperBound - $0.lowerBound) / 2 } }
}

extension TimeSpan {
    /// The span as text, in a suitable unit: `7.6 ms`, `31 ms`, `4312 ms`, `12.3 s`.
    var adaptiveUnitText: String {
        if microseconds >= 10_000_000 { return inSeconds.fixed(1) + Fact.nonBreakingSpace + "s" }
        let hasDigit = microseconds < 10_000 && microseconds % 1_000 > 0
        return inMilliseconds.fixed(hasDigit ? 1 : 0) + Fact.nonBreakingSpace + "ms"
    }

    /// The span in seconds with one decimal: `0.3 s`.
    var secondsText: String { "\(inSeconds.fixed(1)) s" }

    /// Returns the range up to `last`: `251 to 259 ms`, `100 ms to 12.3 s`, or one span if both
    /// look the same.
    func rangeText(to last: TimeSpan) -> String {
        let (first, last) = (adaptiveUnitText, last.adaptiveUnitText)
        if first == last { return last }
        let unit = last.drop { $0.isNumber || $0 == "." }
        return (first.hasSuffix(unit) ? String(first.dropLast(unit.count)) : first) + " to " + last
    }
}

extension Instant {
    /// The time since the start, to the millisecond: `8.176 s`.
    var text: String { sinceStart.inSeconds.fixed(3) + Fact.nonBreakingSpace + "s" }
}
