import JSON

/// The entries of a history in a log or a table: lines with the process, the type, the function,
/// the value and perhaps an error.
///
/// Maelstrom and Jepsen write such lines to `history.txt`, and to `jepsen.log` after other words:
///
///     3  :info  :write  2  indeterminate: no answer
///     INFO  jepsen.util - 0  :ok  :read  7
extension EDNReader {
    private static let entryTypes = [":invoke", ":ok", ":fail", ":info"].map { Array($0.utf8) }

    /// Reads the next line, and returns its entry; nil if the line has none. `index` is the number
    /// of entries before it.
    mutating func nextLoggedEntry(at index: Int) throws(HistoryError) -> HistoryEntryPairer.Entry? {
        let line = readEntryLine()
        guard let processStart = Self.startOfProcess(in: line) else { return nil }

        var lineReader = EDNReader(Array(line[processStart...]))
        do {
            return try lineReader.readTableRow(at: index)
        } catch {
            // The error's position is relative to the copied row, not to this reader's text.
            throw failure(error.reason, at: entryStart)
        }
    }

    /// Returns the index at which the process begins, the `0` in `INFO 0 :ok :read 7`; nil if the
    /// line has no type with a word on each side.
    private static func startOfProcess(in line: ArraySlice<UInt8>) -> Int? {
        let words = line.split { $0 <= UInt8(ascii: " ") }
        guard let typeIndex = words.firstIndex(where: isEntryType) else { return nil }

        let hasProcessAndFunction = typeIndex > 0 && typeIndex + 1 < words.count
        return hasProcessAndFunction ? words[typeIndex - 1].startIndex : nil
    }

    private static func isEntryType(_ word: ArraySlice<UInt8>) -> Bool {
        word.first == UInt8(ascii: ":") && entryTypes.contains { $0.elementsEqual(word) }
    }

    /// Reads the whole text as one entry, such as `3 :info :write 2 :net-timeout`. Returns nil if
    /// its values do not make an entry.
    private mutating func readTableRow(
        at index: Int
    ) throws(HistoryError) -> HistoryEntryPairer.Entry? {
        let process = try readRequiredValue()
        let type = try readRequiredValue()
        let function = try readRequiredValue()
        // An entry without a value may have error text in its place, which need not be valid EDN.
        let value = try? next()
        let fields = [process, type, function, value ?? .null]
        guard var entry = HistoryEntryPairer.Entry(fields, index: index) else { return nil }

        // The rest of the line is the error. A keyword such as `:net-timeout` loses its colon.
        let error = remainingWords()
        if !error.isEmpty {
            entry.error = .string(error.hasPrefix(":") ? String(error.dropFirst()) : error)
        }
        return entry
    }

    /// Returns the unread text, with one space between its words.
    private func remainingWords() -> String {
        let rest = bytes[min(position, bytes.count)...]
        let words = String(decoding: rest, as: UTF8.self).split(whereSeparator: \.isWhitespace)
        return words.joined(separator: " ")
    }
}
