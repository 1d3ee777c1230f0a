/// Reads the text in one cell of a matrix as a number. People write a link as `1`, as a weight or
/// as `x`, and a missing link as `0`, `-` or `inf`.
extension AdjacencyMatrix {
    /// The most bytes in an entry.
    private static var maximumEntryLength: Int { 40 }

    /// Returns an entry such as `1`, `0,5`, `1/3`, `8ms` or `yes` as a number, with 0 for no link;
    /// nil if it is no entry.
    static func entryValue(_ text: String) -> Double? {
        // The most common entries need no parsing.
        if text == "0" { return 0 }
        if text == "1" { return 1 }
        guard text.utf8.count <= maximumEntryLength else { return nil }

        // `Double` also reads `inf` and `nan`, which mean no link.
        if let number = Double(text) { return number.isFinite ? number : 0 }

        switch text.lowercased() {
        case "", "-", "–", "—", ".", "_", "∞", "na", "n/a", "none", "null", "false", "no": return 0
        case "true", "yes", "x", "✓": return 1
        default: return quotient(in: text.hasSuffix("ms") ? text.dropLast(2) : text[...])
        }
    }

    /// Returns the value of a fraction such as `1/3`, or of one number such as `0,5` (with a
    /// decimal comma); nil for other text, or if the value is not finite.
    private static func quotient(in text: Substring) -> Double? {
        let parts = text.split(separator: "/")
        let numbers = parts.compactMap(CellNumber.value)
        guard numbers.count == parts.count, (1...2).contains(parts.count) else { return nil }

        let quotient = numbers.count == 2 ? numbers[0] / numbers[1] : numbers[0]
        return quotient.isFinite ? quotient : nil
    }
}
