import JSON

/// The entries of a history in EDN or JSON, each written as a map or as a list:
///
///     {:type :invoke, :process 0, :f :read, :value nil}
///     [0 :ok :read 7]
extension EDNReader {
    static let expectedEntryMessage = "expected an operation, such as {:type :invoke, :process 0 …}"

    /// Skips the bracket that encloses all entries, such as the first in `[[0 :invoke :read nil]]`.
    /// Returns its position; nil if there is none.
    mutating func openHistory() throws(HistoryError) -> Int? {
        guard let byte = try peekValueStart(), Self.opensList(byte) else { return nil }

        // The bracket may also begin an entry, `[0 :invoke :read nil]`, so a copy looks inside.
        var inside = self
        let start = try inside.openBracket()
        if let first = try inside.peekValueStart() {
            let beginsEntry = first == UInt8(ascii: "{") || Self.opensList(first)
            guard beginsEntry else { return nil }
        }

        self = inside
        return start
    }

    private static func opensList(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "[") || byte == UInt8(ascii: "(")
    }

    /// Reads the next entry of a history; returns nil at the end, or before a closing bracket.
    /// `index` is the number of entries before it.
    mutating func nextEntry(at index: Int) throws(HistoryError) -> HistoryEntryPairer.Entry? {
        guard let byte = try peekValueStart() else { return nil }
        beginEntry()
        if byte == UInt8(ascii: "{") { return try readMapEntry() }

        guard Self.opensList(byte), case .array(let fields) = try readRequiredValue(),
            let entry = HistoryEntryPairer.Entry(fields, index: index)
        else { throw failure(Self.expectedEntryMessage, at: entryStart) }
        return entry
    }

    /// Reads `{:index 0, :time 5000000, :type :invoke, :process 0, :f :write, :value [7 3]}`.
    private mutating func readMapEntry() throws(HistoryError) -> HistoryEntryPairer.Entry {
        let start = try openBracket()
        var entry = HistoryEntryPairer.Entry()
        while let field = try nextKey() {
            switch field {
            case "process":
                entry.process = try nextInteger()
                // The nemesis has a name instead of a number: `:nemesis`.
                entry.isClient = entry.process != nil
            case "type": if case .string(let type) = try readRequiredValue() { entry.type = type }
            case "f": if case .string(let name) = try readRequiredValue() { entry.function = name }
            case "value": entry.value = try readRequiredValue()
            case "time": entry.nanoseconds = try nextInteger().map { Int64($0) }
            // The index is ignored like an unknown field, but `nextInteger` skips it faster.
            case "index": _ = try nextInteger()
            case "error": entry.error = try readRequiredValue()
            case "final?": entry.isFinal = try readRequiredValue() == true
            default: _ = try readRequiredValue()
            }
        }
        try closeBracket(start)
        if entry.type.isEmpty { throw failure("an operation has no :type", at: start) }

        // Elle ignores `:f`, so some histories omit it or use another name. A value such as `[[:r 7
        // nil] [:w 7 4]]` shows that it is a transaction.
        if entry.function != "txn" {
            let steps = entry.value.arrayOrEmpty
            if !steps.isEmpty, steps.allSatisfy(\.isTransactionStep) { entry.function = "txn" }
        }
        return entry
    }
}
