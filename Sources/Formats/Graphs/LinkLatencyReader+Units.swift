import ArgumentParser
import Engine
import Text

/// Reads a cell of a graph's file as a latency. The unit is the cell's own, or else the one in the
/// column's heading, or else milliseconds. A length stands for the time that light takes through
/// that much fibre.
///
///     heading     cell    latency
///     weight      80us    80 microseconds
///     delay_us    80      80 microseconds
///     weight      80      80 milliseconds
///     lengthKm    2000    10 milliseconds
///
/// The *scale* of a column is the number of microseconds that a `1` without a unit stands for.
extension LinkLatencyReader {
    /// The scale of a column whose heading has no unit: its numbers are milliseconds.
    static var defaultScale: Double { 1_000 }
    /// The length in bytes from which a word is not looked up as a unit.
    private static var unitLengthLimit: Int { 16 }
    private static let metresPerUnit: [String: Double] = [
        "km": 1_000, "kilometers": 1_000, "kilometres": 1_000, "meters": 1, "metres": 1,
        "mi": 1_609.344, "miles": 1_609.344,
    ]

    /// Parses a cell such as `12,5`, `80us` or `2000 km` in a column with `scale`; nil if the
    /// cell is no latency.
    static func number(in cell: Substring, scale: Double) -> LatencyNumber? {
        guard let number = CellNumber(cell) else { return nil }
        // `1,200` can mean 1.2 or 1200. `LatencyNumber` keeps both readings, and calls the closure
        // with the text of each.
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

    /// Returns true if `word` is a unit of time or of length. `us` is microseconds, but `US` is a
    /// country.
    static func isUnit(_ word: String) -> Bool {
        guard word.utf8.count < unitLengthLimit, word != "US" else { return false }
        return metresPerUnit[word.lowercased()] != nil || OptionText.Unit(name: word[...]) != nil
    }

    /// Returns the scale for a heading that ends with a unit, such as `delay_us`,
    /// `Latency (s)` or `lengthKm`; otherwise nil.
    static func microseconds(perUnitInHeading heading: String) -> Double? {
        guard let lastWord = words(inHeading: heading).last else { return nil }
        return microseconds(per: lastWord[...])
    }

    /// Returns the microseconds that one `unit` stands for: 5 for `km`, and 1,000 for `ms`. Returns
    /// nil for a unit of time that is longer than a second, and for a word that is no unit.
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
