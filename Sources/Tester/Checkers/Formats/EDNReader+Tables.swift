import JSON

/// The entries of a history in a log or a table: lines with the process, the type, the
/// function, the value and the error.
///
/// Maelstrom and Jepsen write such lines to `history.txt`, and to `jepsen.log` after other words.
extension EDNReader {
    private static let types = [":invoke", ":ok", ":fail", ":info"].map { Array($0.utf8) }

    /// Reads the next line. Returns its entry, with `index` entries before it; nil if it has none.
    mutating func nextLoggedEntry(at index: Int) throws(HistoryError) -> HistoryEntryPairer.Entry? {
        entryStart = position
        let end = bytes[position...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
        position = end + 1
        return try entry(in: bytes[entryStart..<end], at: index)
    }

    private func entry(
        in line: ArraySlice<UInt8>, at index: Int
    ) throws(HistoryError) -> HistoryEntryPairer.Entry? {
        let words = line.split { $0 <= 0x20 }
        guard
            let type = words.firstIndex(where: { word in
                word.first == UInt8(ascii: ":") && Self.types.contains { $0.elementsEqual(word) }
            }), type > 0, words.count > type + 1
        else { return nil }
        // The process, the type and the function precede the value.
        var reader = EDNReader(Array(line[words[type - 1].startIndex...]))
        do {
            var fields: [JSONValue] = []
            for _ in 0..<3 { fields.append(try reader.readRequiredValue()) }
            // An entry without a value may have plain error text in its place.
            let value = try? reader.next()
            var entry = HistoryEntryPairer.Entry(fields + [value ?? .null], index: index)
            let rest = reader.bytes[min(reader.position, reader.bytes.count)...]
            let error = String(decoding: rest, as: UTF8.self).split(whereSeparator: \.isWhitespace)
                .joined(separator: " ")
            if !error.isEmpty {
                entry?.error = .string(error.hasPrefix(":") ? String(error.dropFirst()) : error)
            }
            return entry
        } catch {
            throw failure(error.reason, at: entryStart)
        }
    }
}
