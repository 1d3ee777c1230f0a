package import JSON

/// A history that was recorded elsewhere.
package struct RecordedHistory: Sendable {
    /// Null if the file gives the history no name.
    package let id: JSONValue
    /// The workload that the file names, such as `lin-kv`; nil if it names none.
    package let workload: String?
    /// The completed operations in completion order, then the open operations.
    package let operations: [HistoryOperation]

    /// Creates the history in the whole text of a file; see `HistoryReader`. An entry looks like
    /// `{:type :invoke, :process 0, :f :txn, :value [[:w 1 1] [:r 2 nil]], :time 10}`.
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
    /// milliseconds may follow, and `"final"` for the last phase of a test. Without times, entries
    /// are 10 ms apart. `lineNumber` is only for error messages.
    package init(json line: ArraySlice<UInt8>, lineNumber: Int = 1) throws(HistoryError) {
        let value: JSONValue
        do {
            value = try JSONValue(parsing: line)
        } catch {
            throw HistoryError(
                "expected \(error.expected), found \(error.found)",
                at: line.startIndex + error.offset, in: line, firstLine: lineNumber)
        }

        func failure(_ reason: String) -> HistoryError {
            HistoryError(reason, at: line.startIndex, in: line, firstLine: lineNumber)
        }
        guard case .object(let fields) = value, case .array(let list) = fields["history"] else {
            throw failure("expected an object with a list named 'history'")
        }

        var pairer = HistoryEntryPairer()
        for (index, element) in list.enumerated() {
            let mistake: String?
            if let entry = HistoryEntryPairer.Entry(element.arrayOrEmpty, index: index) {
                mistake = pairer.add(entry)
            } else {
                mistake = "expected [process, type, function, value]"
            }
            if let mistake { throw failure("entry \(index) of 'history': \(mistake)") }
        }

        id = fields["id"] ?? .null
        workload = fields["workload"]?.string
        operations = pairer.operations
    }
}
