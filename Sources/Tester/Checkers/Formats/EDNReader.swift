import JSON

/// Reads EDN, the notation of Jepsen's histories, as JSON values.
///
///     {:f :txn, :value [[:r 7 nil]]}   becomes   {"f":"txn","value":[["r",7,null]]}
///
/// Keywords, symbols and characters become strings, and sets and lists become arrays. A *tag*, such
/// as the `#inst` in `#inst "2026-01-01"`, is ignored. The keys of maps become text: `{3 4}` and
/// `{"3" 4}` are the same. JSON is read as well.
///
/// The extensions read the entries of a history: in EDN or JSON (`+Entries`), and in a log or a
/// table (`+Tables`).
struct EDNReader {
    /// The reader recurses, so deeper nesting could overflow the stack.
    private static let depthLimit = 512

    let bytes: [UInt8]
    private(set) var position = 0
    private var depth = 0
    /// The index at which the latest entry of a history begins, so that an error can point there.
    private(set) var entryStart = 0

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
    }

    /// Reads the next value; returns nil at the end of the file, or before a closing bracket.
    mutating func next() throws(HistoryError) -> JSONValue? {
        guard let byte = try peekValueStart() else { return nil }
        switch byte {
        case UInt8(ascii: "{"): return .object(try readMap())
        case UInt8(ascii: "["), UInt8(ascii: "("): return .array(try readList())
        case UInt8(ascii: "\""): return .string(try readString())
        case UInt8(ascii: "\\"): return .string(try readCharacter())
        case UInt8(ascii: "#"):
            // A set `#{1 2}`, a pattern `#"a+"`, or a number such as `##Inf`. `peekValueStart` has
            // checked that the bytes after the `#` exist.
            position += 1
            if bytes[position] == UInt8(ascii: "{") { return .array(try readList()) }
            if bytes[position] == UInt8(ascii: "\"") { return .string(try readString()) }
            // Skip the second `#` of `##Inf`.
            position += 1
            return readWord()
        default:
            // A number, a keyword, a symbol or a constant: `-3`, `:read`, `eq`, `nil`.
            return readWord()
        }
    }

    mutating func readRequiredValue() throws(HistoryError) -> JSONValue {
        guard let value = try next() else { throw failure("a value is missing") }
        return value
    }

    mutating func beginEntry() { entryStart = position }

    /// Reads the rest of the line as the text of an entry, and skips its line break.
    mutating func readEntryLine() -> ArraySlice<UInt8> {
        beginEntry()
        let lineEnd = bytes[position...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
        position = lineEnd + 1
        return bytes[entryStart..<lineEnd]
    }

    /// Goes back to an earlier `position`, at which the same brackets were open.
    mutating func rewind(to earlierPosition: Int) { position = earlierPosition }

    // MARK: Text between values

    /// Skips tags and metadata. Returns the first byte of the next value; nil at the end of the
    /// file, and before a closing bracket.
    ///
    ///     #inst "2026-01-01"    a tag before a string
    ///     ^{:a 1} [true]        metadata before a list
    mutating func peekValueStart() throws(HistoryError) -> UInt8? {
        // A fast path, because few values have a tag.
        guard let first = try peekSignificantByte() else { return nil }
        if first != UInt8(ascii: "#"), first != UInt8(ascii: "^") {
            return Self.isClosingBracket(first) ? nil : first
        }

        // After a tag or metadata, a value must follow.
        while let byte = try peekSignificantByte(), !Self.isClosingBracket(byte) {
            if byte == UInt8(ascii: "^") {
                position += 1
                try skipValue()
            } else if byte == UInt8(ascii: "#"), try isAtTag() {
                // A tag is one word, which ends at the next delimiter.
                _ = readWord()
            } else {
                return byte
            }
        }
        throw failure("a value is missing after a tag")
    }

    /// Returns true if the `#` at `position` begins a tag, as in `#inst`, and false if it begins a
    /// value, as in `#{1 2}`, `#"a+"` or `##Inf`. Throws if it begins neither.
    private func isAtTag() throws(HistoryError) -> Bool {
        if position + 1 < bytes.count {
            let next = bytes[position + 1]
            switch next {
            case UInt8(ascii: "{"), UInt8(ascii: "\""):
                return false
            case UInt8(ascii: "#"):
                let hasName = position + 2 < bytes.count && !Self.isDelimiter(bytes[position + 2])
                if hasName { return false }
            default:
                if !Self.isDelimiter(next) { return true }
            }
        }
        throw failure("expected a tag right after '#'")
    }

    /// Skips whitespace, commas, comments (`; a history`) and discarded values (`#_ 5`). Returns
    /// the byte after them; nil at the end.
    mutating func peekSignificantByte() throws(HistoryError) -> UInt8? {
        while position < bytes.count {
            let byte = bytes[position]
            if byte == UInt8(ascii: ";") {
                skipToEndOfLine()
            } else if byte == UInt8(ascii: "#"), position + 1 < bytes.count,
                bytes[position + 1] == UInt8(ascii: "_")
            {
                position += 2
                try skipValue()
            } else if byte > UInt8(ascii: " ") && byte != UInt8(ascii: ",") {
                return byte
            } else {
                position += 1
            }
        }
        return nil
    }

    private mutating func skipToEndOfLine() {
        while position < bytes.count, bytes[position] != UInt8(ascii: "\n") { position += 1 }
    }

    private mutating func skipValue() throws(HistoryError) {
        // A chain such as `#_ #_ #_` recurses without any bracket, so it counts as nesting.
        try increaseDepth()
        _ = try readRequiredValue()
        depth -= 1
    }

    private mutating func increaseDepth() throws(HistoryError) {
        depth += 1
        guard depth <= Self.depthLimit else {
            throw failure("more than \(Self.depthLimit) levels of nesting")
        }
    }

    // MARK: Lists and maps

    /// Skips the bracket at `position`. Returns its position.
    mutating func openBracket() throws(HistoryError) -> Int {
        try increaseDepth()
        defer { position += 1 }
        return position
    }

    /// Skips the closing bracket that matches the bracket at `start`.
    mutating func closeBracket(_ start: Int) throws(HistoryError) {
        guard try skipClosingBracket(matching: bytes[start]) else {
            throw unclosedBracketError(at: start)
        }
    }

    func unclosedBracketError(at start: Int) -> HistoryError {
        failure("'\(Unicode.Scalar(bytes[start]))' is not closed", at: start)
    }

    /// Skips the closing bracket that matches `bracket`. Returns false at the end of the text.
    mutating func skipClosingBracket(matching bracket: UInt8) throws(HistoryError) -> Bool {
        let expected: Character =
            switch bracket {
            case UInt8(ascii: "["): "]"
            case UInt8(ascii: "("): ")"
            default: "}"
            }
        guard let byte = try peekSignificantByte() else { return false }
        guard byte == expected.asciiValue else {
            throw failure("expected '\(expected)', found '\(Character(Unicode.Scalar(byte)))'")
        }
        position += 1
        depth -= 1
        return true
    }

    private static func isClosingBracket(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "]") || byte == UInt8(ascii: "}") || byte == UInt8(ascii: ")")
    }

    /// Reads `[1 2]`, `(1 2)`, or the `{1 2}` of a set.
    private mutating func readList() throws(HistoryError) -> [JSONValue] {
        let start = try openBracket()
        var elements: [JSONValue] = []
        // Most lists are steps of transactions, such as `[:r 7 nil]`, with three elements.
        elements.reserveCapacity(3)
        while let element = try next() { elements.append(element) }
        try closeBracket(start)
        return elements
    }

    /// Reads `{:code 20, :text "no such key"}` or `{"code": 20}`.
    private mutating func readMap() throws(HistoryError) -> JSONObject {
        let start = try openBracket()
        var object = JSONObject()
        while let key = try nextKey() { object.append(key, try readRequiredValue()) }
        try closeBracket(start)
        return object
    }

    /// Reads the key of a map, such as `:code` or `"code":`, as text; returns nil at the end of the
    /// map.
    mutating func nextKey() throws(HistoryError) -> String? {
        let isQuoted = try peekSignificantByte() == UInt8(ascii: "\"")
        guard let key = try next() else { return nil }

        // In JSON, a colon follows the key.
        if isQuoted, try peekSignificantByte() == UInt8(ascii: ":") { position += 1 }
        return key.plainText
    }

    // MARK: Errors

    /// Returns an error about the text at `index`, or else at `position`.
    func failure(_ reason: String, at index: Int? = nil) -> HistoryError {
        HistoryError(reason, at: index ?? position, in: bytes[...])
    }

    // MARK: Words, strings and characters

    /// The number of digits that always fit in an `Int`.
    private static var safeDigitCount: Int { 18 }

    private var isAtNumberWithPlus: Bool {
        guard position + 1 < bytes.count, bytes[position] == UInt8(ascii: "+") else { return false }
        return (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(bytes[position + 1])
    }

    /// Reads a *word*, a run of bytes up to the next delimiter. It is a number, a keyword, a symbol
    /// or a constant: `-3`, `:read`, `eq`, `nil`.
    private mutating func readWord() -> JSONValue {
        // EDN allows a plus before a number, and JSON does not.
        if isAtNumberWithPlus { position += 1 }

        let start = position
        var looksLikeInteger = true
        while position < bytes.count, !Self.isDelimiter(bytes[position]) {
            let byte = bytes[position]
            if byte < UInt8(ascii: "0") || byte > UInt8(ascii: "9") {
                let isLeadingMinus = byte == UInt8(ascii: "-") && position == start
                if !isLeadingMinus { looksLikeInteger = false }
            }
            position += 1
        }
        let word = bytes[start..<position]

        // A fast path for positive integers, which fill the long lists of a history. A first byte
        // above `0` rules out both a minus and a leading zero, so the word is a valid JSON number.
        if looksLikeInteger, let first = word.first, first > UInt8(ascii: "0") {
            return .number(JSONNumber(validated: String(decoding: word, as: UTF8.self)))
        }
        if looksLikeInteger, let number = Self.integer(word) { return JSONValue(number) }

        let isKeyword = word.first == UInt8(ascii: ":")
        if isKeyword { return .string(String(decoding: word.dropFirst(), as: UTF8.self)) }

        return Self.value(ofOtherWord: String(decoding: word, as: UTF8.self))
    }

    /// Reads the next value, such as `5000000`; returns nil if it is not an integer.
    mutating func nextInteger() throws(HistoryError) -> Int? {
        _ = try peekSignificantByte()

        // A fast path for plain digits, which needs no `JSONValue`. It stops before an overflow.
        let start = position
        var number = 0
        while position < bytes.count, position - start < Self.safeDigitCount {
            // Bytes below "0" wrap around, so one comparison rejects all bytes but digits.
            let digit = bytes[position] &- UInt8(ascii: "0")
            guard digit < 10 else { break }
            number = number * 10 + Int(digit)
            position += 1
        }
        let isAtEndOfWord = position == bytes.count || Self.isDelimiter(bytes[position])
        if position > start, isAtEndOfWord { return number }

        // Anything else, such as `-1`, `2.0` or `:nemesis`, is read again as a general value.
        position = start
        return try readRequiredValue().wholeNumber
    }

    /// Returns the value of a constant (`nil`), of a number that is no plain integer (`2.50M`), or
    /// of a symbol (`eq`).
    private static func value(ofOtherWord text: String) -> JSONValue {
        switch text {
        case "nil", "null": return .null
        case "true": return true
        case "false": return false
        default: break
        }

        // EDN marks an exact decimal with M (`2.50M`), and a big integer with N (`7N`).
        let hasNumberSuffix = text.hasSuffix("N") || text.hasSuffix("M")
        let digits = hasNumberSuffix ? text.dropLast() : text[...]
        if let number = try? JSONValue(parsing: Array(digits.utf8)[...]), case .number = number {
            return number
        }
        return .string(text)
    }

    private static func isDelimiter(_ byte: UInt8) -> Bool {
        switch byte {
        case 0...UInt8(ascii: " "), UInt8(ascii: ","), UInt8(ascii: "\""), UInt8(ascii: ";"),
            UInt8(ascii: "("), UInt8(ascii: ")"), UInt8(ascii: "["), UInt8(ascii: "]"),
            UInt8(ascii: "{"), UInt8(ascii: "}"):
            true
        default: false
        }
    }

    /// Returns the number in a word such as `-3` or `007`; nil if it has no digits, or too many.
    private static func integer(_ word: ArraySlice<UInt8>) -> Int? {
        let isNegative = word.first == UInt8(ascii: "-")
        let digits = isNegative ? word.dropFirst() : word
        guard (1...safeDigitCount).contains(digits.count) else { return nil }

        let magnitude = digits.reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) }
        return isNegative ? -magnitude : magnitude
    }

    /// Reads the string that begins with the quotation mark at `position`, such as `"x\ny"`.
    private mutating func readString() throws(HistoryError) -> String {
        position += 1
        let start = position
        var hasEscapes = false
        while position < bytes.count, bytes[position] != UInt8(ascii: "\"") {
            if bytes[position] == UInt8(ascii: "\\") {
                // Skip the escaped byte too, which may be a quotation mark.
                hasEscapes = true
                position += 1
            }
            position += 1
        }
        guard position < bytes.count else {
            throw failure("unterminated string", at: start - 1)
        }

        let content = bytes[start..<position]
        position += 1
        return hasEscapes ? Self.unescaped(content) : String(decoding: content, as: UTF8.self)
    }

    /// Returns the inside of a string with its escapes decoded by the JSON parser. If that fails,
    /// as for `a\qb`, the text is returned as it was written.
    private static func unescaped(_ content: ArraySlice<UInt8>) -> String {
        let quoted = [UInt8(ascii: "\"")] + content + [UInt8(ascii: "\"")]
        return (try? JSONValue(parsing: quoted[...]))?.string
            ?? String(decoding: content, as: UTF8.self)
    }

    /// Reads a character such as `\a` or `\newline`.
    private mutating func readCharacter() throws(HistoryError) -> String {
        position += 1
        guard position < bytes.count else {
            throw failure("a character is missing after '\\'")
        }

        // The first byte belongs to the character even if it is a delimiter, as in `\(`.
        let start = position
        position += 1
        while position < bytes.count, !Self.isDelimiter(bytes[position]) { position += 1 }

        let name = String(decoding: bytes[start..<position], as: UTF8.self)
        let namedCharacters = ["newline": "\n", "space": " ", "tab": "\t", "return": "\r"]
        return namedCharacters[name] ?? name
    }
}
