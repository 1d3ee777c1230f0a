/// The kinds of cells in a table with latencies, and the units that cells name.
///
/// The words of a cell have been joined with hyphens: `Sao Paulo` arrives as `Sao-Paulo`.
extension Substring {
    /// True for a cell without content: a dash, Markdown's `:---:`, `n/a`, or nothing at all.
    var isEmptyCell: Bool {
        if beginsWithDigit { return false }
        return allSatisfy { "-–—:".contains($0) } || lowercased() == "n/a"
    }

    /// True for a cell with a number that is not a percentage. The number may be invalid, like `-1`
    /// or `NaN`.
    var isLatencyCell: Bool {
        guard utf8.last != UInt8(ascii: "%") else { return false }
        return beginsWithDigit || looksNumeric || isFailedNumber
    }

    /// True for a cell with text, such as `fra` or `Dallas-1`.
    var isNameCell: Bool { beginsWithLetter && lowercased() != "n/a" && !isFailedNumber }

    /// True for text with a digit that does not begin with a letter: `45ms` or `.5`, but not `x2`.
    var looksNumeric: Bool { !beginsWithLetter && contains(where: \.isNumber) }

    var beginsWithLetter: Bool { first?.isLetter ?? false }

    /// A shortcut for plain numbers, of which a table may have a million.
    private var beginsWithDigit: Bool {
        guard let byte = utf8.first else { return false }
        return byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9")
    }

    /// True for NaN or infinity. In capitals, `NAN` and `INF` are airport codes.
    private var isFailedNumber: Bool { ["NaN", "nan", "Inf", "inf", "Infinity"].contains(self) }

    /// The unit that a heading names; nil for none. The unit may be:
    ///
    /// - The whole cell: `seconds`.
    /// - A word after a bracket or an underscore: `Latency (ms)`, `rtt_ms`.
    /// - A word of more than two bytes after a hyphen, which also stands for a space in a cell:
    ///   `Latency-in-seconds`. A shorter word may be part of a name, like the `us` in `east-us`.
    var latencyUnit: OptionText.Unit? {
        if let unit = OptionText.Unit(ofLatency: self) { return unit }

        let words = split { !$0.isLetter }
        for word in words.dropFirst() {
            let preceding = self[index(before: word.startIndex)]
            let mayBeUnit = "([_".contains(preceding) || (preceding == "-" && word.utf8.count > 2)
            if mayBeUnit, let unit = OptionText.Unit(ofLatency: word) { return unit }
        }
        return nil
    }

    /// Returns the latency with `unit` appended, unless it already has a unit: `0.045s` for
    /// `0.045`. Milliseconds are the default, and are left out.
    func appendingUnit(_ unit: OptionText.Unit?) -> Substring {
        guard let unit, unit != .milliseconds else { return self }
        guard let last, last.isNumber else { return self }
        return self + unit.rawValue
    }
}

extension UnitMention {
    /// Reads the heading of the latencies; nil if it names no unit.
    init?(heading: Substring, line: Int) {
        if let unit = heading.latencyUnit {
            self.init(names: [unit.rawValue[...]], isCertain: true, line: line)
        } else if let mention = UnitMention(text: heading, line: line) {
            self = mention
        } else if let mention = UnitMention(unusableHeading: heading, line: line) {
            self = mention
        } else {
            // The end of `mean-us` may be a unit, but not that of `east-us`.
            let words = LatencyUnit.words(inHeading: String(heading.prefix(100)))
            guard let last = words.last?[...], OptionText.Unit(ofLatency: last) != nil else {
                return nil
            }
            self.init(names: [last], isCertain: false, line: line)
        }
    }
}

extension [UnitMention] {
    /// The first unit that can be applied to a latency map, which has no lengths; nil for none.
    var timeUnit: OptionText.Unit? {
        lazy.compactMap(\.unitName).compactMap(OptionText.Unit.init(ofLatency:)).first
    }
}

extension OptionText.Unit {
    /// Creates the unit of time that is written as `text`, such as `ms`, `(ms)` or `[ms]`. Returns
    /// nil for a unit longer than a second, because `min` in a table may mean a minimum.
    init?(ofLatency text: Substring) {
        guard let unit = Self(name: text.withoutBrackets),
            unit.nanosecondCount <= Self.seconds.nanosecondCount
        else { return nil }
        self = unit
    }
}
