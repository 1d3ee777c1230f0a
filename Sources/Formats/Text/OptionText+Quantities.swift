package import Engine

/// Parsers for numbers with units, such as `1m30s`, `3%`, `10kB` and `38Mbps`.
///
/// Options, commands and files share these parsers. Each returns nil for invalid text.
extension OptionText {
    // MARK: Digits

    /// Splits `text` into the digits at its start, and what follows them after any spaces:
    /// `1.5 KiB` into `1.5` and `KiB`.
    private static func splitNumber(_ text: Substring) -> (number: Substring, unit: Substring) {
        let number = text.prefix { $0.isNumber || $0 == "." || $0 == "_" }
        return (number, text[number.endIndex...].drop(while: \.isWhitespace))
    }

    /// Returns the decimal number in `text` times `scale`, exactly: `1.25` by 1,000 is 1,250.
    ///
    /// Returns nil if `text` is not a number in digits without a sign, such as `2`, `.5` or
    /// `1_000`, or if the product is not whole or overflows.
    package static func scaledDecimal(_ text: Substring, by scale: Int64) -> Int64? {
        let zero = UInt8(ascii: "0")
        let point = UInt8(ascii: ".")
        var digits = text.utf8.filter { $0 != UInt8(ascii: "_") }
        let isEmptyOrOnlyPoints = digits.allSatisfy { $0 == point }
        if isEmptyOrOnlyPoints { return nil }

        // Remove the point and the zeros at the end: `1.250` is 125 with two decimals.
        var decimalCount = 0
        if let pointIndex = digits.firstIndex(of: point) {
            while digits.last == zero { digits.removeLast() }
            digits.remove(at: pointIndex)
            decimalCount = digits.count - pointIndex
        }

        // The limit keeps the two loops below from overflowing.
        let maxDigitCount = 24
        guard digits.count <= maxDigitCount, digits.allSatisfy({ $0.isASCIIDigit }) else {
            return nil
        }

        // The number is `numerator / denominator`, such as 125 / 100.
        var numerator: Int128 = 0
        for digit in digits { numerator = 10 * numerator + Int128(digit - zero) }
        var denominator: Int128 = 1
        for _ in 0..<decimalCount { denominator *= 10 }

        let (product, overflows) = numerator.multipliedReportingOverflow(by: Int128(scale))
        guard !overflows, product % denominator == 0 else { return nil }
        return Int64(exactly: product / denominator)
    }

    // MARK: Durations

    /// A unit of time. The raw value is its symbol, as in `50ms`.
    package enum Unit: String, CaseIterable, Sendable {
        case nanoseconds = "ns"
        case microseconds = "us"
        case milliseconds = "ms"
        case seconds = "s"
        case minutes = "m"
        case hours = "h"
        case days = "d"

        /// Creates the unit from its name, ignoring case. `M` is refused: `2M` is not two minutes.
        init?(name: Substring) {
            guard name != "M", let unit = Self.byName[name.lowercased()] else { return nil }
            self = unit
        }

        private static let byName: [String: Unit] = {
            var units: [String: Unit] = [:]
            for unit in allCases {
                let caseName = "\(unit)"
                for name in [caseName, unit.rawValue] + unit.synonyms { units[name] = unit }
            }
            return units
        }()

        /// The names besides the name of the case and its raw value.
        private var synonyms: [String] {
            switch self {
            case .nanoseconds: ["nsec", "nanos", "nanosecond"]
            // The micro sign and the Greek letter mu look the same.
            case .microseconds: ["\u{B5}s", "\u{3BC}s", "usec", "micros", "microsecond"]
            case .milliseconds: ["msec", "msecs", "millis", "millisecond"]
            case .seconds: ["sec", "secs", "second"]
            case .minutes: ["min", "mins", "minute"]
            case .hours: ["hr", "hrs", "hour"]
            case .days: ["day"]
            }
        }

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
    /// Units may also be words, and follow a space: `2 min`. A number without a unit is in `unit`;
    /// if `unit` is nil, such a number is refused.
    ///
    /// The duration must be whole microseconds, from `shortest` to 1,000,000 s.
    package static func timeSpan(
        _ text: Substring, in unit: Unit? = nil, from shortest: TimeSpan = .zero
    ) -> TimeSpan? {
        guard let nanoseconds = totalNanoseconds(in: text, bareUnit: unit),
            nanoseconds.isMultiple(of: 1_000)
        else { return nil }

        let microseconds = nanoseconds / 1_000
        return microseconds >= shortest.microseconds ? .microseconds(microseconds) : nil
    }

    /// Adds up the parts of a duration: `1h2m30s` has the parts `1h`, `2m` and `30s`. Returns nil
    /// if the sum exceeds `longestSpan`, 1,000,000 s.
    ///
    /// - A number that is the whole text, such as `30`, is in `bareUnit`.
    /// - If there are several parts, each needs a unit: `1m30` is refused.
    /// - After a space, the unit must be smaller than the previous unit: `1m 30s` is one duration,
    ///   but `2s 4s` are two, and are refused.
    private static func totalNanoseconds(in text: Substring, bareUnit: Unit?) -> Int64? {
        let maxTotal = longestSpan.microseconds * 1_000
        var total: Int64 = 0
        var rest = text.trimmingPrefix("+")
        var isFirstPart = true
        // The unit of the previous part, if a space follows that part.
        var unitBeforeSpace: Unit?
        repeat {
            let (number, afterNumber) = splitNumber(rest)
            let unitName = afterNumber.prefix(while: \.isLetter)
            let isBareNumber = isFirstPart && afterNumber.isEmpty
            guard let unit = isBareNumber ? bareUnit : Unit(name: unitName) else { return nil }
            if let unitBeforeSpace, unit.nanosecondCount >= unitBeforeSpace.nanosecondCount {
                return nil
            }

            guard let part = scaledDecimal(number, by: unit.nanosecondCount),
                part <= maxTotal - total
            else { return nil }
            total += part

            rest = afterNumber[unitName.endIndex...].drop(while: \.isWhitespace)
            let hasSkippedSpace = rest.startIndex != unitName.endIndex
            unitBeforeSpace = hasSkippedSpace ? unit : nil
            isFirstPart = false
        } while !rest.isEmpty
        return total
    }

    // MARK: Numbers

    /// Parses a share from 0 to 1: `0.03`, `3%` or `3/100`.
    package static func share(_ text: Substring) -> Double? {
        guard let share = ratio(text), share <= 1 else { return nil }
        return share
    }

    /// Parses a number, a percentage or a fraction that is not negative: `1.5`, `150%` or `3/2`.
    package static func ratio(_ text: Substring) -> Double? {
        guard let ratio = uncheckedRatio(text), ratio.isFinite, ratio >= 0 else { return nil }
        // `abs` turns -0 into 0.
        return abs(ratio)
    }

    /// Like `ratio`, but the result may be negative or not finite, as for `-1` or `1/0`.
    private static func uncheckedRatio(_ text: Substring) -> Double? {
        let (number, unit) = splitNumber(text)
        // `1.1%` is read as `1.1e-2`, which equals `0.011`. Dividing by 100 would give
        // 0.011000000000000001.
        if unit == "%" { return Double(number + "e-2") }

        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        if parts.count == 2, let numerator = Double(parts[0]), let denominator = Double(parts[1]) {
            return numerator / denominator
        }
        return Double(text)
    }

    /// Returns a number such as `0.25`, `1_000`, `10k` or `1M`, times `scale`; nil unless the
    /// product is whole.
    package static func count(_ text: Substring, scaledBy scale: Int64 = 1) -> Int64? {
        let (number, suffix) = splitNumber(text)
        let factors: [Substring: Int64] = ["": 1, "k": 1_000, "K": 1_000, "M": 1_000_000]
        guard let factor = factors[suffix] else { return nil }
        return scaledDecimal(number, by: factor * scale)
    }

    /// Parses a number that need not be whole: `2.5`, `1e3`, `10k`.
    static func number(_ text: Substring) -> Double? {
        if let number = Double(text) { return number }

        // `count` knows the suffixes, but returns only whole numbers, so we ask for millionths.
        guard let millionths = count(text, scaledBy: 1_000_000) else { return nil }
        return Double(millionths) / 1e6
    }

    /// Parses operations per second: `100`, `100/s`, `10k ops/s`, `30/min`.
    static func rate(_ text: Substring) -> Double? {
        let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)

        let nouns = ["ops", "op", "requests", "req", "rps", "qps", "Hz"]
        var amountText = parts[0]
        if let noun = nouns.first(where: amountText.hasSuffix) {
            amountText = amountText.dropLast(noun.count)
        }
        while amountText.last == " " { amountText.removeLast() }
        guard let amount = number(amountText) else { return nil }

        // Without a slash, the amount is per second.
        guard parts.count == 2 else { return amount }
        guard let unit = Unit(name: parts[1]) else { return nil }
        return unit == .seconds ? amount : amount * 1e9 / Double(unit.nanosecondCount)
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
            guard let bits = scaledDecimal(number, by: factor), bits.isMultiple(of: 8) else {
                return nil
            }
            return bits / 8
        default: return nil
        }
    }

    /// Parses bits per second. `38Mbit`, `38Mbps` and `38Mb/s` are bits; `5MB/s`, `5MBps` and
    /// `5MiB/s` are bytes. `5MB`, `5MBPS` and `5M` are refused, because they could mean either.
    package static func bitsPerSecond(_ text: Substring) -> Int64? {
        // `38Mb/s` has the number `38`, the factor 1,000,000, the name `b/s` and the noun `b`.
        let (number, unit) = splitNumber(text)
        let (factor, name) = splitPrefix(unit)
        let perSecondSuffix = ["/s", "/sec", "ps"].first(where: name.lowercased().hasSuffix)
        let noun = name.dropLast(perSecondSuffix?.count ?? 0)

        let isBits = noun == "b" || ["bit", "bits"].contains(noun.lowercased())
        if isBits { return scaledDecimal(number, by: factor) }

        // In `5MBPS`, all letters are capitals, so the `B` does not tell bytes from bits.
        let isByteSymbol = noun == "B" && name != "BPS"
        let isBytes = isByteSymbol || ["byte", "bytes"].contains(noun.lowercased())
        guard isBytes, perSecondSuffix != nil else { return nil }
        return scaledDecimal(number, by: 8 * factor)
    }

    /// Splits `unit` into the factor of its decimal or binary prefix, and the rest: `kB` is 1,000
    /// and `B`, and `KiB` is 1,024 and `B`.
    private static func splitPrefix(_ unit: Substring) -> (factor: Int64, name: Substring) {
        let prefixes = ["k", "m", "g", "t"]
        guard let index = prefixes.firstIndex(of: unit.prefix(1).lowercased()) else {
            return (1, unit)
        }

        let isBinary = unit.dropFirst().prefix(1).lowercased() == "i"
        let base: Int64 = isBinary ? 1_024 : 1_000
        var factor = base
        for _ in 0..<index { factor *= base }
        return (factor, unit.dropFirst(isBinary ? 2 : 1))
    }
}
