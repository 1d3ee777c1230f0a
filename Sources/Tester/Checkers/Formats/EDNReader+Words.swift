import JSON

extension EDNReader {
    /// Reads a number, a keyword, a symbol or a name such as `nil`.
    mutating func readWord() -> JSONValue {
        let start = position
        var isNumber = true
        while position < bytes.count, !Self.isDelimiter(bytes[position]) {
            let byte = bytes[position]
            if byte < UInt8(ascii: "0") || byte > UInt8(ascii: "9") {
                isNumber = isNumber && byte == UInt8(ascii: "-") && position == start
            }
            position += 1
        }
        let word = bytes[start..<position]
        // A fast path for positive integers, which make up most reads of sets.
        if isNumber, let first = word.first, first > UInt8(ascii: "0") {
            return .number(JSONNumber(validated: String(decoding: word, as: UTF8.self)))
        }
        if isNumber, let number = Self.integer(word) { return JSONValue(number) }
        if word.first == UInt8(ascii: ":") {
            return .string(String(decoding: word.dropFirst(), as: UTF8.self))
        }
        let text = String(decoding: word, as: UTF8.self)
        switch text {
        case "nil", "null": return .null
        case "true": return true
        case "false": return false
        default: break
        }
        // Decimal numbers end in M, and large ones in N.
        let digits = text.hasSuffix("N") || text.hasSuffix("M") ? text.dropLast() : text[...]
        if let number = try? JSONValue(parsing: Array(digits.utf8)[...]), case .number = number {
            return number
        }
        return .string(text)
    }

    static func isDelimiter(_ byte: UInt8) -> Bool {
        switch byte {
        case 0...0x20, UInt8(ascii: ","), UInt8(ascii: "\""), UInt8(ascii: ";"),
            UInt8(ascii: "("), UInt8(ascii: ")"), UInt8(ascii: "["), UInt8(ascii: "]"),
            UInt8(ascii: "{"), UInt8(ascii: "}"):
            true
        default: false
        }
    }

    /// Returns the number with these digits; nil if there are none, or too many.
    private static func integer(_ digits: ArraySlice<UInt8>) -> Int? {
        let isNegative = digits.first == UInt8(ascii: "-")
        let digits = isNegative ? digits.dropFirst() : digits
        guard (1...18).contains(digits.count) else { return nil }
        let size = digits.reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) }
        return isNegative ? -size : size
    }

    /// Reads the string that begins with the quotation mark at `position`.
    mutating func readString() throws(HistoryError) -> String {
        position += 1
        let start = position
        var hasEscapes = false
        while position < bytes.count, bytes[position] != UInt8(ascii: "\"") {
            if bytes[position] == UInt8(ascii: "\\") {
                hasEscapes = true
                position += 1
            }
            position += 1
        }
        guard position < bytes.count else {
            throw failure("unterminated string", at: start - 1)
        }
        defer { position += 1 }
        let content = bytes[start..<position]
        return hasEscapes ? Self.unescaped(content) : String(decoding: content, as: UTF8.self)
    }

    private static func unescaped(_ content: ArraySlice<UInt8>) -> String {
        // The escapes are JSON's, so the JSON parser decodes them where it can.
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
        let start = position
        position += 1
        while position < bytes.count, !Self.isDelimiter(bytes[position]) { position += 1 }
        let name = String(decoding: bytes[start..<position], as: UTF8.self)
        return ["newline": "\n", "space": " ", "tab": "\t", "return": "\r"][name] ?? name
    }
}
