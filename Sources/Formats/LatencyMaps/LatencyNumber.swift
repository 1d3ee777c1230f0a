import ArgumentParser
import Engine

/// A latency in a cell of a table: `45`, `45,5`, `1 160 ms` or `0.08s`.
///
/// `1,160` and `1.160` are ambiguous (see `CellNumber`), so both readings are kept.
/// `LatencyNotation` resolves such a number, by its size or by the rest of the file. If it cannot,
/// the number is an error, because a guess could be wrong by a factor of a thousand.
struct LatencyNumber {
    /// Private-use characters that replace the comma in `45,5` and the space in `1 160`, so that
    /// the number stays whole when its line is split into words.
    static var commaStandIn: Character { "\u{E000}" }
    static var spaceStandIn: Character { "\u{E001}" }

    /// The latency. An ambiguous mark is read as a decimal mark.
    let latency: TimeSpan
    /// The latency if the mark separates thousands; nil if the number is unambiguous.
    private(set) var latencyIfThousands: TimeSpan?
    /// The decimal mark, a point or a comma; nil for a whole number.
    private(set) var decimalMark: Character?

    var isAmbiguous: Bool { latencyIfThousands != nil }

    var milliseconds: Int { Int(latency.microseconds / 1_000) }

    /// `parse` converts the plain text of a reading, such as `1.160` or `1160`.
    init(_ number: CellNumber, parse: (String) throws -> TimeSpan) rethrows {
        latency = try parse(number.normalizedText)
        decimalMark = number.decimalMark
        if let text = number.textIfMarkIsThousands { latencyIfThousands = try? parse(text) }
    }

    /// Parses a word such as `45.5`, which is in milliseconds, or `0.08s`, and rounds it to
    /// milliseconds. Throws a `ValidationError` that says what is expected.
    init(_ word: Substring) throws {
        // Most latencies are whole numbers, and a map may have a million of them.
        if Int(digits: word) != nil {
            self.init(latency: try Self.roundedLatency(word))
            return
        }

        guard let number = CellNumber(Self.withoutStandIns(word)[...]) else {
            throw ValidationError("it must be a single number, such as 45.5 or 1160")
        }

        // A unit longer than a second, as in '45m', is taken for a mistake.
        if let unit = OptionText.Unit(name: number.suffix),
            unit.nanosecondCount > OptionText.Unit.seconds.nanosecondCount
        {
            throw ValidationError("its unit must be ms, s or us")
        }

        try self.init(number) { text in try Self.roundedLatency(text[...]) }
    }

    private init(latency: TimeSpan) { self.latency = latency }

    private static func roundedLatency(_ text: Substring) throws -> TimeSpan {
        .milliseconds(Int64(try OptionText.milliseconds(text)))
    }

    static func withoutStandIns(_ word: Substring) -> String {
        let characters = word.map { character -> Character in
            switch character {
            case commaStandIn: ","
            case spaceStandIn: " "
            default: character
            }
        }
        return String(characters)
    }

    /// Returns the two readings of an ambiguous `word`, and how to avoid them:
    /// `may be 1160 or 1.160: write it without a thousands separator, or with fewer decimals`.
    static func ambiguityMessage(for word: Substring) -> String {
        let digits = word.filter(\.isNumber)
        return "may be \(digits) or \(digits.dropLast(3)).\(digits.suffix(3)): write it without a "
            + "thousands separator, or with fewer decimals"
    }
}
