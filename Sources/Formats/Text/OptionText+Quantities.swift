package import Engine

/// One parser per quantity, shared by options, faults, goals, ranges, commands and files. Each
/// returns nil for invalid text.
extension OptionText {
    // MARK: Durations

    /// A unit of time. The raw value follows the number.
    package enum Unit: String, CaseIterable, Sendable {
        case nanoseconds = "ns"
        case microseconds = "us"
        case milliseconds = "ms"
        case seconds = "s"
        case minutes = "m"
        case hours = "h"
        case days = "d"

        /// Creates the unit from its name, ignoring case. A capital M is not a minute.
        init?(name: Substring) {
            guard name != "M", let unit = Self.byName[name.lowercased()] else { return nil }
            self = unit
        }

        private static let byName: [String: Unit] = {
            let synonyms: [(Unit, String)] = [
                (.nanoseconds, "nsec nanos nanosecond"), (.seconds, "sec secs second"),
                (.microseconds, "µs μs usec micros microsecond"), (.hours, "hr hrs hour"),
                (.milliseconds, "msec msecs millis millisecond"), (.minutes, "min mins minute"),
                (.days, "day"),
            ]
            let names = synonyms.flatMap { unit, names in
                "\(unit) \(unit.rawValue) \(names)".split(separator: " ").map { (String($0), unit) }
            }
            return Dictionary(uniqueKeysWithValues: names)
        }()

        /// The length in nanoseconds.
        var nanosecondCount: Int64 {
            switch self {
            case .nanoseconds: 1
            case .microseconds: 1_000
            case .milliseconds: 1_000_000
            case .seconds: 1_000_000_000
            case .minutes: 60_000_000_000
            case .hours: 3_600_000_000_000
            case .days: 86_400_000_000_000
            }
        }
    }

    /// Parses a duration as Go's `time.ParseDuration` does, such as `50ms`, `.5s` or `1h2m30s`.
    /// Units may also be words, and follow a space: `2 min`. A number alone is in `unit`, and is
    /// refused if that is nil.
    ///
    /// The duration must be whole microseconds, from `shortest` to 1,000,000 s.
    package static func timeSpan(
        _ text: Substring, in unit: Unit? = nil, from shortest: TimeSpan = .zero
    ) -> TimeSpan? {
        let longest = longestSpan.microseconds * 1_000
        var rest = text.trimmingPrefix("+")
        var total: Int64 = 0
        var bareUnit = unit
        var largestUnit = Int64.max
        repeat {
            let (number, tail) = splitNumber(rest)
            let name = tail.prefix(while: \.isLetter)
            guard let unit = tail.isEmpty ? bareUnit : Unit(name: name),
                unit.nanosecondCount <= largestUnit,
                let length = scaledDecimal(number, by: unit.nanosecondCount),
                length <= longest - total
            else { return nil }
            total += length
            rest = tail[name.endIndex...].drop(while: \.isWhitespace)
            bareUnit = nil
            // '1m 30s' is one duration, but '2s 4s' are two.
            largestUnit = rest.startIndex == name.endIndex ? .max : unit.nanosecondCount - 1
        } while !rest.isEmpty
        guard total.isMultiple(of: 1_000), total / 1_000 >= shortest.microseconds else {
            return nil
        }
        return .microseconds(total / 1_000)
    }

    // MARK: Numbers

    /// Parses a share from 0 to 1: `0.03`, `3%` or `3/100`.
    package static func share(_ text: Substring) -> Double? {
        ratio(text).flatMap { $0 <= 1 ? $0 : nil }
    }

    /// Parses a number from 0, a percentage or a fraction.
    package static func ratio(_ text: Substring) -> Double? {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        var ratio: Double?
        if case let (number, unit) = splitNumber(text), unit == "%" {
            // A division would not always give the same number as the decimal fraction.
            ratio = Double(number + "e-2")
        } else if parts.count == 2, let part = Double(parts[0]), let whole = Double(parts[1]) {
            ratio = part / whole
        } else {
            ratio = Double(text)
        }
        return ratio.flatMap { $0.isFinite && $0 >= 0 ? abs($0) : nil }
    }

    /// Returns a number such as `0.25`, `1_000`, `10k` or `1M`, times `scale`; nil unless the
    /// product is whole.
    package static func count(_ text: Substring, scaledBy scale: Int64 = 1) -> Int64? {
        let (number, prefix) = splitNumber(text)
        let factors: [Substring: Int64] = ["": 1, "k": 1_000, "K": 1_000, "M": 1_000_000]
        return factors[prefix].flatMap { scaledDecimal(number, by: $0 * scale) }
    }

    /// Parses a number that need not be whole: `2.5`, `1e3`, `10k`.
    static func number(_ text: Substring) -> Double? {
        Double(text) ?? count(text, scaledBy: 1_000_000).map { Double($0) / 1e6 }
    }

    /// Parses operations per second: `100`, `100/s`, `10k ops/s`, `30/min`.
    static func rate(_ text: Substring) -> Double? {
        let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        let nouns = ["ops", "op", "requests", "req", "rps", "qps", "Hz"]
        var amount = parts[0].dropLast(nouns.first(where: parts[0].hasSuffix)?.count ?? 0)
        while amount.last == " " { amount.removeLast() }
        guard parts.count == 2 else { return number(amount) }
        guard let unit = Unit(name: parts[1]) else { return nil }
        return number(amount).map {
            unit == .seconds ? $0 : $0 * 1e9 / Double(unit.nanosecondCount)
        }
    }

    // MARK: Data

    /// Parses a number of bytes: `200`, `200B`, `10kB`, `64KiB`, `10k`, `8kbit`. Sizes are rarely
    /// in bits, so `10kb` means bytes here.
    package static func bytes(_ text: Substring) -> Int64? {
        let (number, unit) = splitNumber(text)
        let (factor, name) = splitPrefix(unit)
        switch name.lowercased() {
        case "", "b", "byte", "bytes": return scaledDecimal(number, by: factor)
        case "bit", "bits":
            return scaledDecimal(number, by: factor).flatMap { $0.isMultiple(of: 8) ? $0 / 8 : nil }
        default: return nil
        }
    }

    /// Parses bits per second. `38Mbit`, `38Mbps` and `38Mb/s` are bits; `5MB/s`, `5MBps` and
    /// `5MiB/s` are bytes. `5MB`, `5MBPS` and `5M` are written for both, and refused.
    package static func bitsPerSecond(_ text: Substring) -> Int64? {
        let (number, unit) = splitNumber(text)
        let (factor, name) = splitPrefix(unit)
        let suffix = ["/s", "/sec", "ps"].first(where: name.lowercased().hasSuffix)
        let noun = name.dropLast(suffix?.count ?? 0)
        if noun == "b" || ["bit", "bits"].contains(noun.lowercased()) {
            return scaledDecimal(number, by: factor)
        }
        let isBytes = noun == "B" && name != "BPS" || ["byte", "bytes"].contains(noun.lowercased())
        return isBytes && suffix != nil ? scaledDecimal(number, by: 8 * factor) : nil
    }

    /// Splits `unit` into the factor of its decimal or binary prefix, and the rest.
    private static func splitPrefix(_ unit: Substring) -> (factor: Int64, name: Substring) {
        guard let power = ["k", "m", "g", "t"].firstIndex(of: unit.prefix(1).lowercased()) else {
            return (1, unit)
        }
        let isBinary = unit.dropFirst().prefix(1).lowercased() == "i"
        let factor = (0...power).reduce(1 as Int64) { factor, _ in
            factor * (isBinary ? 1_024 : 1_000)
        }
        return (factor, unit.dropFirst(isBinary ? 2 : 1))
    }

    // MARK: Digits

    /// Splits `text` into the digits at its start, and what follows them after any spaces.
    private static func splitNumber(_ text: Substring) -> (number: Substring, unit: Substring) {
        let number = text.prefix { $0.isNumber || $0 == "." || $0 == "_" }
        return (number, text[number.endIndex...].drop(while: \.isWhitespace))
    }

    /// Returns the decimal number in `text` times `scale`, exactly.
    ///
    /// Returns nil if `text` is not a number in digits without a sign, such as `2`, `.5` or
    /// `1_000`, or if the product is not whole or overflows.
    package static func scaledDecimal(_ text: Substring, by scale: Int64) -> Int64? {
        let (zero, point) = (UInt8(ascii: "0"), UInt8(ascii: "."))
        var digits = text.utf8.filter { $0 != UInt8(ascii: "_") }
        guard digits.contains(where: { $0 != point }) else { return nil }
        var fractionCount = 0
        if let index = digits.firstIndex(of: point) {
            while digits.last == zero { digits.removeLast() }
            digits.remove(at: index)
            fractionCount = digits.count - index
        }
        guard digits.count <= 24, digits.allSatisfy({ $0 &- zero < 10 }) else { return nil }
        let number = digits.reduce(0 as Int128) { 10 * $0 + Int128($1 - zero) }
        let divisor = (0..<fractionCount).reduce(1 as Int128) { divisor, _ in 10 * divisor }
        let (product, overflows) = number.multipliedReportingOverflow(by: Int128(scale))
        return overflows || product % divisor != 0 ? nil : Int64(exactly: product / divisor)
    }
}
