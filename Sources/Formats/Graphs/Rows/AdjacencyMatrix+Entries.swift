/// Reads the fields of a table as entries. People write a link as `1`, as a weight or as `x`, and a
/// missing link as `0`, `-` or `inf`.
extension AdjacencyMatrix {
    /// The most bytes in an entry.
    private static var maximumEntryLength: Int { 40 }

    /// Returns an entry such as `1`, `0,5`, `1/3`, `8ms` or `yes` as a number, with 0 for no link;
    /// nil if it is no entry.
    static func entryValue(_ text: String) -> Double? {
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

    // MARK: One entry per field

    /// Returns the rows without empty columns on the left, and with *packed* entries split:
    /// the two fields `a 010` become the four fields `a 0 1 0`.
    static func withOneEntryPerField(_ rows: [TableRow]) -> [TableRow] {
        let margin = rows.map { $0.fields.prefix(while: \.isEmpty).count }.min() ?? 0
        let arePacked = areEntriesPacked(in: rows, margin: margin)

        return rows.map { row in
            var row = row
            row.fields.removeFirst(margin)
            if arePacked, let bits = row.fields.last, isBitString(bits) {
                row.fields = row.fields.dropLast() + bits.utf8.map { $0.ascii == "0" ? "0" : "1" }
            }
            return row
        }
    }

    /// Removes a row such as `unit,s,s` or `,s,s` below the header, and returns its units; nil if
    /// there is no such row.
    static func removeRowOfUnits(from rows: inout [TableRow]) -> UnitMention? {
        for index in rows.indices.dropFirst().prefix(RowFileParser.maximumTitleRowCount + 1) {
            let cells = rows[index].fields.map { $0[...] }
            guard let label = cells.first, label.isEmpty || UnitMention.isUnitLabel(label),
                let mention = UnitMention(rowOfUnits: cells, line: rows[index].line),
                mention.names.allSatisfy(UnitMention.isUnitName)
            else { continue }

            // Below a title, `,us,s` may be the header of two nodes.
            let namesNode = rows.contains { mention.names.contains($0[0][...]) }
            guard !namesNode else { return nil }
            rows.remove(at: index)

            // `,us,,` may name the region of the first column.
            let isComplete = mention.names.count >= rows.count - index
            return isComplete || !label.isEmpty ? mention : mention.doubtful
        }
        return nil
    }

    /// Returns true if the rows are bit strings of one length, each after an optional label, as in
    /// `a 010`, `b 101`, `c 010`. `margin` is the number of empty columns on the left.
    private static func areEntriesPacked(in rows: [TableRow], margin: Int) -> Bool {
        // The last rows decide, because the first ones may be titles.
        let bitCount = rows.last?.fields.last?.utf8.count
        return rows.suffix(3).allSatisfy { row in
            guard row.fields.count - margin <= 2, let last = row.fields.last else { return false }
            guard isBitString(last), last.utf8.count == bitCount else { return false }

            // Two bit strings, as in `010 011`, may be the names of two linked nodes.
            return row.fields.count(where: isBitString) == 1
        }
    }

    /// Returns true for three or more zeros and ones, such as `010`.
    private static func isBitString(_ text: String) -> Bool {
        text.utf8.count > 2 && text.utf8.allSatisfy { $0.ascii == "0" || $0.ascii == "1" }
    }
}
