import ArgumentParser

/// A latency in a cell, which may have a decimal comma or thousands separators: `45,5`, `1 160`,
/// `1,160.5`.
///
/// `1,160` and `1.160` are ambiguous; only the rest of the file can resolve them.
struct LatencyNumber {
    /// Stand-ins for a comma and a space within a number, at which a line must not be split.
    static let (comma, space): (Character, Character) = ("\u{E000}", "\u{E001}")

    /// The milliseconds. An ambiguous mark is read as a decimal mark.
    let milliseconds: Int
    /// The milliseconds if the mark separates thousands; nil if the number is unambiguous.
    private(set) var ifThousands: Int?
    /// The decimal mark, a point or `comma`; nil for a whole number.
    private(set) var mark: Character?

    /// Parses `text`. Throws a `ValidationError` that says what is expected.
    init(_ text: Substring) throws {
        // Most latencies are whole numbers, and a map may have a million of them.
        if Int(digits: text) != nil {
            milliseconds = try OptionText.milliseconds(text)
            return
        }
        let number = text.prefix { $0.isNumber || Self.isSeparator($0) }
        let unit = text[number.endIndex...]
        // No link takes minutes, so '45m' is a mistake.
        if let length = OptionText.Unit(name: unit)?.length, length > OptionText.Unit.seconds.length
        {
            throw ValidationError("its unit must be ms, s or us")
        }
        var groups = number.split(
            omittingEmptySubsequences: false, whereSeparator: Self.isSeparator)
        var separators = Array(number.filter(Self.isSeparator))
        let asThousands = Self.areThousands(groups, separators) ? groups.joined() + unit : nil
        var fraction = ""
        if let last = separators.last, last == "." || last == Self.comma,
            !separators.dropLast().contains(last)
        {
            mark = separators.removeLast()
            fraction = "." + groups.removeLast()
        }
        guard separators.isEmpty || Self.areThousands(groups, separators) else {
            throw ValidationError("it must be a single number, such as 45.5 or 1160")
        }
        milliseconds = try OptionText.milliseconds((groups.joined() + fraction + unit)[...])
        // With an exponent, there are no thousands.
        if mark != nil, let asThousands, unit.allSatisfy(\.isLetter) {
            ifThousands = try? OptionText.milliseconds(asThousands[...])
        }
    }

    private static func isSeparator(_ character: Character) -> Bool {
        character == "." || character == comma || character == space || character == "'"
            || character == "’"
    }

    /// True for groups of three digits with the same separator between them.
    private static func areThousands(_ groups: [Substring], _ separators: [Character]) -> Bool {
        (1...3).contains(groups[0].count) && groups[0].first != "0"
            && groups.dropFirst().allSatisfy { $0.count == 3 }
            && separators.allSatisfy { $0 == separators[0] }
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

    mutating func note(_ number: LatencyNumber) {
        if number.ifThousands != nil {
            ambiguousCount += 1
            if isPlausibleOnlyAsDecimal(number) { hasThreeDecimals = true }
        } else if let mark = number.mark {
            marks.insert(mark)
        } else if number.milliseconds > 0 {
            hasWholeNumbers = true
        }
    }

    /// Returns the milliseconds of an ambiguous number; nil if the file does not resolve it.
    func milliseconds(of number: LatencyNumber) -> Int? {
        if isPlausibleOnlyAsDecimal(number) { return number.milliseconds }
        if let mark = marks.first, marks.count == 1 {
            if mark == number.mark { return number.milliseconds }
            // Without semicolons, a decimal comma is unusual, and proves nothing about points.
            return hasSemicolons || mark == "." ? number.ifThousands : nil
        }
        // A column that is formatted with three decimals has no whole numbers.
        let isDecimal =
            hasSemicolons
            ? marks.isEmpty && (hasThreeDecimals || !hasWholeNumbers && ambiguousCount > 1)
            : number.mark == "."
        return isDecimal ? number.milliseconds : nil
    }

    /// True for a number such as `80.125`: nobody gives a latency of 80 s to the millisecond.
    private func isPlausibleOnlyAsDecimal(_ number: LatencyNumber) -> Bool {
        guard let large = number.ifThousands, hasSemicolons || number.mark == "." else {
            return false
        }
        return large >= 10_000 && !large.isMultiple(of: 100)
    }
}
