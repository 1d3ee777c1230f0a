import ArgumentParser
package import Engine

/// Parsers for the values of command-line options, such as the `50ms` in `--latency 50ms`.
///
/// They throw a `ValidationError` that says what is expected; the argument parser adds the name of
/// the option. They build on `count`, `ratio` and `timeSpan` in `OptionText+Quantities.swift`,
/// which read many spellings of a number, and return nil for invalid text. The variety is for
/// users: when our programs write an option, they keep to spellings that all releases can read.
package enum OptionText {
    /// The longest duration that options accept, so that sums of microseconds cannot overflow.
    static let longestSpan = TimeSpan.seconds(1_000_000)

    /// Parses a whole number within `range`, such as `25` or `10k`.
    package static func wholeNumber(_ text: String, in range: ClosedRange<Int>) throws -> Int {
        let number = Int(text) ?? count(text[...]).map(Int.init)
        guard let number, range.contains(number) else {
            throw ValidationError(
                "it must be a whole number from \(range.lowerBound) to \(range.upperBound)")
        }
        return number
    }

    /// Parses an unsigned whole number of 64 bits, such as `42`.
    static func seed(_ text: String) throws -> UInt64 {
        guard let seed = UInt64(text) else {
            throw ValidationError("it must be a whole number from 0 to \(UInt64.max)")
        }
        return seed
    }

    /// Parses a playback speed as a multiple of real time: `0.25`, `x4`, `4x`, `50%` or `1/3`.
    package static func speed(_ text: String) throws -> Double {
        let timesSigns = "xX×"
        var number = text[...]
        if let first = text.first, timesSigns.contains(first) {
            number = text.dropFirst()
        } else if let last = text.last, timesSigns.contains(last) {
            number = text.dropLast()
        }

        guard let multiple = ratio(number), (0.01...1_000).contains(multiple) else {
            throw ValidationError(
                "there is no speed '\(text)': use a multiple from x0.01 to x1000, such as 4 or x0.5"
            )
        }
        return multiple
    }

    /// Parses a time such as `50ms` or `5s`. A number without a unit is in `unit`. Times below
    /// `shortest` are refused.
    package static func duration(
        _ text: String, in unit: Unit, from shortest: TimeSpan = .zero
    ) throws -> TimeSpan {
        guard let duration = timeSpan(text[...], in: unit, from: shortest) else {
            throw ValidationError(
                "it must be a number of \(unit), or have a unit, such as 50ms or 5s, "
                    + "from \(shortest) to \(longestSpan)")
        }
        return duration
    }

    private static let maxLatencyMilliseconds = 1_000_000

    /// Parses a latency, such as `100`, `45.3` or `0.3s`.
    static func latency(_ text: Substring) throws -> TimeSpan {
        // Only `spreadsheetSpan` reads `1.2E+02`, and only `timeSpan` reads `1m30s`.
        guard let latency = spreadsheetSpan(text) ?? timeSpan(text, in: .milliseconds),
            latency <= .milliseconds(Int64(maxLatencyMilliseconds))
        else {
            throw ValidationError(
                "it must be a number of milliseconds from 0 to 1000000, such as 100, or have a "
                    + "unit, such as 100ms")
        }
        return latency
    }

    /// Parses a `latency`, and rounds it to milliseconds.
    static func milliseconds(_ text: Substring) throws -> Int {
        // Most latencies are whole numbers, and a table of latencies may have a million of them.
        if let whole = Int(digits: text), whole <= maxLatencyMilliseconds { return whole }
        return Int((try latency(text).microseconds + 500) / 1_000)
    }

    /// Parses a time that a spreadsheet may have computed, such as `45.3333333333ms` or `1.2E+02`,
    /// and rounds it to microseconds. A number without a unit is in milliseconds.
    private static func spreadsheetSpan(_ text: Substring) -> TimeSpan? {
        let number = Substring(text.utf8.prefix(while: "0123456789.eE+-".utf8.contains))
        let unitName = text[number.endIndex...]
        let unit = unitName.isEmpty ? .milliseconds : Unit(name: unitName)
        guard let unit, let value = Double(number) else { return nil }

        let microseconds = value * Double(unit.nanosecondCount) / 1_000
        guard (0...Double(longestSpan.microseconds)).contains(microseconds) else { return nil }
        return .microseconds(Int64(microseconds.rounded()))
    }

    /// Returns the choice whose name is `text`. An error lists the names:
    /// `it must be one of all, neighbors`.
    static func choice<Choice>(_ text: String, among choices: [(String, Choice)]) throws -> Choice {
        for (name, choice) in choices where name == text { return choice }

        let names = choices.map { name, _ in name }
        let opening = names.count == 1 ? "it must be " : "it must be one of "
        throw ValidationError(
            opening + names.joined(separator: ", ") + text.didYouMeanSuffix(among: names))
    }

    /// Parses the kinds of fault that the nemesis may use: `none`, or a list without duplicates,
    /// such as `partition,kill`.
    ///
    /// The result has the order of `Nemesis.Family.allCases`.
    static func families(_ text: String) throws -> [Nemesis.Family] {
        if text == "none" { return [] }

        var families: [Nemesis.Family] = []
        for word in text.split(separator: ",", omittingEmptySubsequences: false) {
            guard let family = Nemesis.Family(rawValue: String(word)) else {
                let names = Nemesis.Family.allCases.map(\.rawValue)
                throw ValidationError(
                    "'\(word)' is not a kind of fault: it must be none alone, or any of "
                        + names.joined(separator: ",") + String(word).didYouMeanSuffix(among: names)
                )
            }
            guard !families.contains(family) else {
                throw ValidationError("'\(word)' is there twice: leave one out")
            }
            families.append(family)
        }
        return Nemesis.Family.allCases.filter(families.contains)
    }
}

extension Int {
    /// Creates a number from digits without a sign, such as `25`; nil if `text` has anything else,
    /// or the number does not fit.
    package init?(digits text: Substring) {
        guard text.utf8.allSatisfy({ $0.isASCIIDigit }) else { return nil }
        self.init(text)
    }
}
