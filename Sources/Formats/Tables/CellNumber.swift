/// A number in a cell, which may have a decimal comma or thousands separators: `45,5`, `1 160`,
/// `1,160.5`.
struct CellNumber {
    /// The cell with a decimal point and no separators. An ambiguous mark is a decimal mark here.
    let normalizedText: String
    /// The cell if its mark separates thousands, as in `1,160` or `1.160`; nil if it cannot.
    private(set) var textIfMarkIsThousands: String?
    /// The decimal mark, a point or a comma; nil for a whole number.
    private(set) var decimalMark: Character?
    /// The text after the digits, such as a unit or an exponent.
    let suffix: Substring

    /// Splits `text`; nil if its separators do not fit a single number.
    init?(_ text: Substring) {
        let sign = text.prefix { $0 == "-" || $0 == "+" }
        var number = text[sign.endIndex...].prefix { $0.isNumber || Self.isSeparator($0) }
        suffix = text[number.endIndex...]
        while number.last?.isWhitespace == true { number.removeLast() }
        var groups = number.split(
            omittingEmptySubsequences: false, whereSeparator: Self.isSeparator)
        var separators = Array(number.filter(Self.isSeparator))
        var fraction = ""
        if let last = separators.last, last == "." || last == ",",
            !separators.dropLast().contains(last)
        {
            // With an exponent, there are no thousands.
            if Self.areThousands(groups, separators), suffix.allSatisfy(\.isLetter) {
                textIfMarkIsThousands = "\(sign)\(groups.joined() as String)\(suffix)"
            }
            decimalMark = separators.removeLast()
            fraction = "." + groups.removeLast()
        }
        guard separators.isEmpty || Self.areThousands(groups, separators) else { return nil }
        normalizedText = "\(sign)\(groups.joined() as String)\(fraction)\(suffix)"
    }

    /// Returns a finite number without a unit. An ambiguous mark is a decimal mark.
    static func value(_ text: Substring) -> Double? {
        guard text.utf8.count < 100 else { return nil }
        let number =
            Double(text)
            ?? CellNumber(text.drop(while: \.isWhitespace)).flatMap { Double($0.normalizedText) }
        return number?.isFinite == true ? number : nil
    }

    private static func isSeparator(_ character: Character) -> Bool {
        character == "." || character == "," || character == "'" || character == "’"
            || character.isWhitespace
    }

    /// True for groups of three digits with the same separator between them.
    private static func areThousands(_ groups: [Substring], _ separators: [Character]) -> Bool {
        (1...3).contains(groups[0].count) && groups[0].first != "0"
            && groups.dropFirst().allSatisfy { $0.count == 3 }
            && separators.allSatisfy { $0 == separators[0] }
    }
}
