import JSON

extension EDNReader {
    /// Skips the bracket that encloses all entries. Returns its position; nil if there is none.
    mutating func openHistory() throws(HistoryError) -> Int? {
        guard let byte = try peekValueStart(), Self.opensList(byte) else { return nil }
        var reader = self
        let start = try reader.openBracket()
        // An entry may be a list as well: [0 :invoke :read nil].
        if let next = try reader.peekValueStart(), next != UInt8(ascii: "{"), !Self.opensList(next)
        {
            return nil
        }
        self = reader
        return start
    }

    private static func opensList(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "[") || byte == UInt8(ascii: "(")
    }

    /// Reads the next entry of a history; returns nil at the end, or before a closing bracket.
    /// `index` is the number of entries before it.
    mutating func nextEntry(at index: Int) throws(HistoryError) -> HistoryEntryPairer.Entry? {
        guard let byte = try peekValueStart() else { return nil }
        entryStart = position
        if byte == UInt8(ascii: "{") { return try readEntry() }
        guard Self.opensList(byte), case .array(let fields) = try readRequiredValue(),
            let entry = HistoryEntryPairer.Entry(fields, index: index)
        else {
            throw failure(
                "expected an operation, such as {:type :invoke, :process 0 …}", at: entryStart)
        }
        return entry
    }

    private mutating func readEntry() throws(HistoryError) -> HistoryEntryPairer.Entry {
        let start = try openBracket()
        var entry = HistoryEntryPairer.Entry()
        while let field = try nextKey() {
            switch field {
            case "process":
                entry.process = try nextInteger()
                // The nemesis has a name instead of a number.
                entry.isClient = entry.process != nil
            case "type": if case .string(let type) = try readRequiredValue() { entry.type = type }
            case "f": if case .string(let name) = try readRequiredValue() { entry.function = name }
            case "value": entry.value = try readRequiredValue()
            case "time": entry.nanoseconds = try nextInteger().map { Int64($0) }
            case "index": _ = try nextInteger()
            case "error": entry.error = try readRequiredValue()
            case "final?": entry.isFinal = try readRequiredValue() == true
            default: _ = try readRequiredValue()
            }
        }
        try closeBracket(start)
        if entry.type.isEmpty { throw failure("an operation has no :type", at: start) }
        // Elle ignores the `:f` of transactions, so some histories omit it or use another name.
        let steps = entry.function == "txn" ? [] : entry.value.arrayOrEmpty
        if !steps.isEmpty, steps.allSatisfy(\.isTransactionStep) { entry.function = "txn" }
        return entry
    }

    /// Reads the next value; returns nil if it is not an integer.
    private mutating func nextInteger() throws(HistoryError) -> Int? {
        _ = try peekSignificantByte()
        let start = position
        var number = 0
        while position < bytes.count, position - start < 18 {
            let digit = bytes[position] &- UInt8(ascii: "0")
            guard digit < 10 else { break }
            number = number * 10 + Int(digit)
            position += 1
        }
        if position > start, position == bytes.count || Self.isDelimiter(bytes[position]) {
            return number
        }
        position = start
        return try readRequiredValue().wholeNumber
    }
}
