/// A number in a cell of a table, which may have a decimal comma or thousands separators: `45,5`,
/// `1 160`, `1,160.5`.
///
/// A *separator* is a point, a comma, an apostrophe or white space. Only a point or a comma, a
/// *mark*, can also begin the fraction. In `1,160`, the mark is ambiguous, so both readings are
/// kept: `normalizedText` is `1.160`, and `textIfMarkIsThousands` is `1160`.
struct CellNumber {
    /// The cell with a decimal point and no separators. An ambiguous mark is a decimal mark here.
    let normalizedText: String
    /// The cell if its mark separates thousands, as in `1,160` or `1.160`; nil if it cannot.
    private(set) var textIfMarkIsThousands: String?
    /// The decimal mark, a point or a comma; nil for a whole number.
    private(set) var decimalMark: Character?
    /// The text after the digits, such as a unit or an exponent.
    let suffix: Substring

    /// Splits text such as `-1,160.5ms`; nil if its separators do not fit a single number.
    init?(_ text: Substring) {
        let sign = text.prefix { $0 == "-" || $0 == "+" }
        var number = text[sign.endIndex...].prefix { $0.isNumber || Self.isSeparator($0) }
        suffix = text[number.endIndex...]
        // In `45 ms`, the space before the unit separates no digits.
        while let last = number.last, last.isWhitespace { number.removeLast() }

        // `1,160.5` has the groups `1`, `160` and `5`, and two separators.
        var groups = number.split(
            omittingEmptySubsequences: false, whereSeparator: Self.isSeparator)
        var separators = Array(number.filter(Self.isSeparator))

        var fraction = ""
        if Self.endsWithDecimalMark(separators) {
            // The mark may separate thousands instead, if at most a unit follows: in `1.160ms`, but
            // not in `1.160e3`, whose suffix `e3` is an exponent.
            if Self.areThousands(groups, separators), suffix.allSatisfy(\.isLetter) {
                textIfMarkIsThousands = "\(sign)\(groups.joined() as String)\(suffix)"
            }
            decimalMark = separators.removeLast()
            fraction = "." + groups.removeLast()
        }

        // Any separators that are left must separate thousands.
        guard separators.isEmpty || Self.areThousands(groups, separators) else { return nil }
        normalizedText = "\(sign)\(groups.joined() as String)\(fraction)\(suffix)"
    }

    /// Returns the value of a cell such as `45,5`; nil if it has a unit, is not a finite number, or
    /// is very long. An ambiguous mark is a decimal mark.
    static func value(_ text: Substring) -> Double? {
        let lengthLimit = 100
        guard text.utf8.count < lengthLimit else { return nil }

        let number = Double(text) ?? valueWithSeparators(text)
        guard let number, number.isFinite else { return nil }
        return number
    }

    private static func valueWithSeparators(_ text: Substring) -> Double? {
        guard let cell = CellNumber(text.drop(while: \.isWhitespace)) else { return nil }
        return Double(cell.normalizedText)
    }

    /// Returns true if the last separator is a mark that occurs only once: in `1,160.5`, but not in
    /// `1,160,500`.
    private static func endsWithDecimalMark(_ separators: [Character]) -> Bool {
        guard let last = separators.last, last == "." || last == "," else { return false }
        return !separators.dropLast().contains(last)
    }

    private static func isSeparator(_ character: Character) -> Bool {
        character == "." || character == "," || character == "'" || character == "’"
            || character.isWhitespace
    }

    /// Returns true for groups of three digits with the same separator between them, as in
    /// `12 345 678`. The first group may be shorter, but does not begin with 0.
    private static func areThousands(_ groups: [Substring], _ separators: [Character]) -> Bool {
        (1...3).contains(groups[0].count) && groups[0].first != "0"
            && groups.dropFirst().allSatisfy { $0.count == 3 }
            && separators.allSatisfy { $0 == separators[0] }
    }
}
