import JSON

/// Reading EDN's words, strings and characters as JSON values. A *word* is a run of bytes up to the
/// next delimiter, such as `42`, `:read` or `nil`.
///
/// Each reader starts at `bytes[position]`, and leaves `position` just after the value.
extension EDNReader {
    /// The number of digits that always fit in an `Int`.
    static var safeDigitCount: Int { 18 }

    /// Reads a number, a keyword, a symbol or a constant: `-3`, `:read`, `eq`, `nil`.
    mutating func readWord() -> JSONValue {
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

    /// Returns true if the byte ends a word.
    static func isDelimiter(_ byte: UInt8) -> Bool {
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
    mutating func readString() throws(HistoryError) -> String {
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
    mutating func readCharacter() throws(HistoryError) -> String {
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
