import Engine

/// The units in which files give latencies: times up to a second, and lengths of fibre.
///
/// A *scale* is the number of microseconds that a unit stands for.
enum LatencyUnit {
    /// The scale of numbers without a unit, which are milliseconds.
    static var defaultScale: Double { 1_000 }
    /// The length in bytes from which a word is not looked up as a unit.
    private static var unitLengthLimit: Int { 16 }
    private static let metresPerUnit: [String: Double] = [
        "km": 1_000, "kilometers": 1_000, "kilometres": 1_000, "meters": 1, "metres": 1,
        "mi": 1_609.344, "miles": 1_609.344,
    ]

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
    static func microseconds(per unit: Substring) -> Double? {
        if let metres = metresPerUnit[unit.lowercased()] {
            return metres / EarthPoint.metresPerMicrosecond
        }
        guard let timeUnit = OptionText.Unit(name: unit),
            timeUnit.nanosecondCount <= OptionText.Unit.seconds.nanosecondCount
        else { return nil }
        return Double(timeUnit.nanosecondCount) / 1_000
    }

    /// Returns the word by which a heading names a length, such as `distance`; nil for none.
    static func wordForLength(inHeading heading: String) -> String? {
        words(inHeading: heading).first(where: ["distance", "dist", "length"].contains)
    }

    /// Returns the words of a heading in lower case. `RTTDelay_ms` has `rtt`, `delay` and `ms`.
    static func words(inHeading heading: String) -> [String] {
        // A run of capitals (`RTT`), or small letters after an optional capital (`Delay`, `ms`).
        heading.matches(of: #/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+/#).map { $0.output.lowercased() }
    }
}
