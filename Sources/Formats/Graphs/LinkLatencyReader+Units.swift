import ArgumentParser
import Engine
import Text

/// Reads a cell of a graph's file as a latency. The unit is the cell's own, or else the one in the
/// column's heading, or else milliseconds. A length stands for that much fibre.
///
///     heading     cell    latency
///     weight      80us    80 microseconds
///     delay_us    80      80 microseconds
///     weight      80      80 milliseconds
///     lengthKm    2000    10 milliseconds
extension LinkLatencyReader {
    /// The microseconds per unit if neither a number nor its heading has a unit: milliseconds.
    static var defaultScale: Double { 1_000 }
    /// The length in bytes from which a word is not looked up as a unit.
    private static var unitLengthLimit: Int { 16 }
    private static let metresPerUnit: [String: Double] = [
        "km": 1_000, "kilometers": 1_000, "kilometres": 1_000, "meters": 1, "metres": 1,
        "mi": 1_609.344, "miles": 1_609.344,
    ]

    /// Parses a cell such as `12,5`, `80us` or `2000 km`; nil if it is no latency. Without a unit,
    /// the number counts `scale` microseconds.
    static func number(in cell: Substring, scale: Double) -> LatencyNumber? {
        guard let number = CellNumber(cell) else { return nil }
        // A number such as `1,200` has two readings, and the closure converts each of them.
        return try? LatencyNumber(number) { try latency(in: $0, scale: scale) }
    }

    /// Parses a number that has a decimal point and no separators, such as `12.5` or `80us`.
    private static func latency(in text: String, scale: Double) throws -> TimeSpan {
        let unitLength = text.reversed().prefix(while: \.isLetter).count
        let unit = text.suffix(unitLength)
        guard let count = Double(String(text.dropLast(unitLength)).trimmed),
            let microsecondsPerUnit = unit.isEmpty ? scale : microseconds(per: unit)
        else { throw ValidationError("it is no latency") }

        let total = count * microsecondsPerUnit
        guard (0...Double(maximumLatency.microseconds)).contains(total) else {
            throw ValidationError("it is out of range")
        }
        return .microseconds(Int64(total.rounded()))
    }

    /// Returns true if `word` is a unit of time or of length. In capitals, `US` is a country.
    static func isUnit(_ word: String) -> Bool {
        guard word.utf8.count < unitLengthLimit, word != "US" else { return false }
        return metresPerUnit[word.lowercased()] != nil || OptionText.Unit(name: word[...]) != nil
    }

    /// Returns the latency per unit for a heading that ends with a unit, such as `delay_us`,
    /// `Latency (s)` or `lengthKm`; otherwise nil.
    static func microseconds(perUnitInHeading heading: String) -> Double? {
        guard let lastWord = words(inHeading: heading).last else { return nil }
        return microseconds(per: lastWord[...])
    }

    /// Returns the latency per unit of a fibre's length, or per unit of time up to seconds; nil for
    /// any other word.
    private static func microseconds(per unit: Substring) -> Double? {
        if let metres = metresPerUnit[unit.lowercased()] {
            return metres / EarthPoint.metresPerMicrosecond
        }
        guard let timeUnit = OptionText.Unit(name: unit),
            timeUnit.nanosecondCount <= OptionText.Unit.seconds.nanosecondCount
        else { return nil }
        return Double(timeUnit.nanosecondCount) / 1_000
    }

    /// Returns the words of a heading in lower case. `RTTDelay_ms` has `rtt`, `delay` and `ms`.
    static func words(inHeading heading: String) -> [String] {
        // A run of capitals (`RTT`), or small letters after an optional capital (`Delay`, `ms`).
        heading.matches(of: #/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+/#).map { $0.output.lowercased() }
    }
}
