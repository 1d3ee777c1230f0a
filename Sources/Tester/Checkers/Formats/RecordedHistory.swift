package import JSON

/// A history that was recorded elsewhere.
package struct RecordedHistory: Sendable {
    /// The name that the file gives to the history; null if it gives none.
    package let id: JSONValue
    /// The workload that the file names; nil if it names none.
    package let workload: String?
    /// The completed operations in completion order, then the open operations.
    package let operations: [HistoryOperation]

    /// Creates the history in the whole text of a file; see `HistoryReader`.
    package init(edn bytes: [UInt8]) throws(HistoryError) {
        var reader = HistoryReader()
        id = .null
        workload = nil
        operations = try reader.read(bytes) + reader.finish()
    }

    /// Creates the history in a line such as
    /// `{"id":"a","workload":"lin-kv","history":[[0,"invoke","read",[1,null]],…]}`.
    ///
    /// The members of an entry are the process, the type, the function and the value. A time in
    /// milliseconds may follow, or `"final"`; without times, entries are 10 ms apart.
    package init(json line: ArraySlice<UInt8>, lineNumber number: Int = 1) throws(HistoryError) {
        let value: JSONValue
        do {
            value = try JSONValue(parsing: line)
        } catch {
            throw HistoryError(
                "expected \(error.expected), found \(error.found)",
                at: line.startIndex + error.offset, in: line, firstLine: number)
        }
        let failure = { HistoryError($0, at: line.startIndex, in: line, firstLine: number) }
        guard case .object(let fields) = value, case .array(let list) = fields["history"] else {
            throw failure("expected an object with a list named 'history'")
        }
        var entries = HistoryEntryPairer()
        for (index, element) in list.enumerated() {
            let entry = HistoryEntryPairer.Entry(element.arrayOrEmpty, index: index)
            let mistake =
                entry.map { entries.add($0) } ?? "expected [process, type, function, value]"
            if let mistake { throw failure("entry \(index) of 'history': \(mistake)") }
        }
        id = fields["id"] ?? .null
        workload = fields["workload"]?.string
        operations = entries.operations
    }
}

/// An error in the text of a history.
package struct HistoryError: Error, Hashable, CustomStringConvertible {
    /// The number of the line, from 1.
    package private(set) var line: Int
    /// The number of the character in its line, from 1.
    package private(set) var column: Int
    /// The mistake, in a clause without a full stop.
    package let reason: String
    /// True if the line and the column are known to be those of the whole file.
    private var isInWholeFile = false

    /// Creates an error about the byte at `index` of `text`, which starts in line `first`.
    /// O(index).
    init(_ reason: String, at index: Int, in text: ArraySlice<UInt8>, firstLine first: Int = 1) {
        let before = text[..<min(index, text.endIndex)]
        let lineStart = before.lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? text.startIndex
        line = first + before.count { $0 == UInt8(ascii: "\n") }
        // Only the first byte of a character counts.
        column = 1 + before[lineStart...].count { $0 & 0b1100_0000 != 0b1000_0000 }
        self.reason = reason
    }

    /// Returns the error relative to the whole file, given that its text starts at `origin`.
    func locatedInFile(textOrigin origin: (line: Int, column: Int)) -> HistoryError {
        if isInWholeFile { return self }
        var error = self
        error.isInWholeFile = true
        error.line += origin.line - 1
        if line == 1 { error.column += origin.column - 1 }
        return error
    }

    package var description: String { "line \(line), column \(column): \(reason)" }
}
