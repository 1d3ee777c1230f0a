import Engine
import Files
import Text

/// One fact of a report: a name in a column of its own, and the text beside it.
///
///     challenge 3e passed
///     digest       bbc3f19cfe9eca01
///
/// A long text continues on further lines, with an empty name. Words that must stay together, such
/// as a number and its unit, are joined by `nonBreakingSpace`, which `lines` prints as a space.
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

    /// Returns a fact for each of `texts`. Only the first has the `name`, so that they read as one.
    static func group(_ name: String, texts: [String]) -> [Fact] {
        texts.enumerated().map { index, text in Fact(index == 0 ? name : "", text) }
    }

    /// Returns ` (mean of 5 runs)`, to end a text whose numbers are means; empty for one run.
    static func meanRemark(runCount: Int) -> String {
        guard runCount > 1 else { return "" }
        return " " + "(mean of \(runCount.groupedWithNoun("run")))".nonBreaking
    }

    /// Returns the fact with `names` in place of `n0`, `n1` ….
    func withNodeNames(_ names: NodeNames) -> Fact { Fact(names.naming(name), names.naming(text)) }

    /// The fact in one line of any length. A line break in the text, such as in a file's name, is
    /// not kept, because the rest would look like another fact.
    var line: String { (name.padded(to: Self.nameWidth) + " " + text).onOneLine }

    /// Returns the fact in lines of at most `columns` characters; only a longer word exceeds them.
    func lines(columns: Int = 80) -> [String] { wrapped(to: columns).map(\.line) }

    /// Returns the lines of a fact whose `paragraphs` each begin a line; none without paragraphs.
    static func lines(_ name: String, paragraphs: [String]) -> [String] {
        group(name, texts: paragraphs).flatMap { $0.lines() }
    }

    /// Breaks the text to fit into `columns`, and returns a fact for each line.
    func wrapped(to columns: Int = 80) -> [Fact] {
        // Two spaces separate the figures of a list, and must survive the wrapping.
        let protectedText = text.replacing("  ", with: Self.nonBreakingSpace + " ")
        let lines = protectedText.wrapped(to: columns - Self.nameWidth - 1)
        guard !lines.isEmpty else { return [Fact(name, "")] }

        let printableLines = lines.map {
            $0.replacing(Self.nonBreakingSpace, with: " ").trimmingTrailingBlanks
        }
        return Self.group(name, texts: printableLines)
    }
}

// MARK: Building the text of a fact

extension String {
    /// The text with spaces at which the lines of a `Fact` are not broken.
    var nonBreaking: String { replacing(" ", with: Fact.nonBreakingSpace) }

    /// The text, changed so that a `Fact` breaks it only after commas, and within long parts.
    var brokenAtCommas: String {
        let longPartLength = 60
        let parts = split(separator: ", ").map(String.init)
        return parts.map { $0.count < longPartLength ? $0.nonBreaking : $0 }.joined(separator: ", ")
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
        var indicesByKey = Dictionary(grouping: indices) { keys[$0] }

        // A dictionary has no order, so each group is taken out where its key first occurs.
        var groups: [(key: String, elements: [Element])] = []
        for key in keys {
            guard let members = indicesByKey.removeValue(forKey: key) else { continue }
            groups.append((key, members.map { self[$0] }))
        }
        return groups
    }
}

extension MeanEstimate {
    /// Half the width of the confidence interval; nil if there is none.
    var marginOfError: Double? { interval.map { ($0.upperBound - $0.lowerBound) / 2 } }
}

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
