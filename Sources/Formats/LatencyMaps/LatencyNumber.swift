import ArgumentParser
import Engine

/// A latency in a cell, written as a `CellNumber`.
///
/// `1,160` and `1.160` are ambiguous; only the rest of the file can resolve them. If it does not,
/// the number is an error, because a guess could be wrong by a factor of a thousand.
struct LatencyNumber {
    /// Stand-ins for a comma and a space within a number, at which a line must not be split.
    static let (commaStandIn, spaceStandIn): (Character, Character) = ("\u{E000}", "\u{E001}")

    /// The latency. An ambiguous mark is read as a decimal mark.
    let latency: TimeSpan
    /// The latency if the mark separates thousands; nil if the number is unambiguous.
    private(set) var latencyIfThousands: TimeSpan?
    /// The decimal mark, a point or a comma; nil for a whole number.
    private(set) var decimalMark: Character?

    /// The latency in whole milliseconds.
    var milliseconds: Int { Int(latency.microseconds / 1_000) }

    /// Creates the readings of `number`. `parse` converts a number with a decimal point.
    init(_ number: CellNumber, parse: (String) throws -> TimeSpan) rethrows {
        latency = try parse(number.normalizedText)
        decimalMark = number.decimalMark
        if let text = number.textIfMarkIsThousands { latencyIfThousands = try? parse(text) }
    }

    /// Parses a word of a latency map, and rounds it to milliseconds. Throws a `ValidationError`
    /// that says what is expected.
    init(_ word: Substring) throws {
        // Most latencies are whole numbers, and a map may have a million of them.
        if Int(digits: word) != nil {
            self.init(latency: .milliseconds(Int64(try OptionText.milliseconds(word))))
            return
        }
        guard let number = CellNumber(Self.withoutStandIns(word)[...]) else {
            throw ValidationError("it must be a single number, such as 45.5 or 1160")
        }
        // No link takes minutes, so '45m' is a mistake.
        if let unit = OptionText.Unit(name: number.suffix),
            unit.nanosecondCount > OptionText.Unit.seconds.nanosecondCount
        {
            throw ValidationError("its unit must be ms, s or us")
        }
        try self.init(number) { .milliseconds(Int64(try OptionText.milliseconds($0[...]))) }
    }

    private init(latency: TimeSpan) { self.latency = latency }

    /// Returns `word` with its commas and spaces.
    static func withoutStandIns(_ word: Substring) -> String {
        String(word.map { $0 == commaStandIn ? "," : $0 == spaceStandIn ? " " : $0 })
    }

    /// Returns the two readings of an ambiguous `word`, and how to avoid them.
    static func ambiguityMessage(for word: Substring) -> String {
        let digits = word.filter(\.isNumber)
        return "may be \(digits) or \(digits.dropLast(3)).\(digits.suffix(3)): write it without a "
            + "thousands separator, or with fewer decimals"
    }
}

/// The number format of a file, inferred from its cells.
struct LatencyNotation {
    /// True if semicolons separate cells, as in countries with a decimal comma.
    let hasSemicolons: Bool
    /// The decimal marks of the unambiguous numbers.
    private var marks: Set<Character> = []
    private var hasWholeNumbers = false
    private var ambiguousCount = 0
    /// True if some ambiguous number is plausible only as a decimal.
    private var hasThreeDecimals = false

    init(hasSemicolons: Bool) { self.hasSemicolons = hasSemicolons }

    mutating func observe(_ number: LatencyNumber) {
        if number.latencyIfThousands != nil {
            ambiguousCount += 1
            if isPlausibleOnlyAsDecimal(number) { hasThreeDecimals = true }
        } else if let mark = number.decimalMark {
            marks.insert(mark)
        } else if number.latency > .zero {
            hasWholeNumbers = true
        }
    }

    /// Returns the latency of a number; nil if it is ambiguous, and the file does not resolve it.
    func latency(of number: LatencyNumber) -> TimeSpan? {
        if number.latencyIfThousands == nil || isPlausibleOnlyAsDecimal(number) {
            return number.latency
        }
        if let mark = marks.first, marks.count == 1 {
            if mark == number.decimalMark { return number.latency }
            // Without semicolons, a decimal comma is unusual, and proves nothing about points.
            return hasSemicolons || mark == "." ? number.latencyIfThousands : nil
        }
        // A column that is formatted with three decimals has no whole numbers.
        let isDecimal =
            hasSemicolons
            ? marks.isEmpty && (hasThreeDecimals || !hasWholeNumbers && ambiguousCount > 1)
            : number.decimalMark == "."
        return isDecimal ? number.latency : nil
    }

    /// True for a number such as `80.125`: nobody gives a latency of 80 s to the millisecond.
    private func isPlausibleOnlyAsDecimal(_ number: LatencyNumber) -> Bool {
        guard let large = number.latencyIfThousands, hasSemicolons || number.decimalMark == "."
        else {
            return false
        }
        return large >= .seconds(10) && !large.microseconds.isMultiple(of: 100_000)
    }
}
