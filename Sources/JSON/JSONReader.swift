/// The parser behind `JSONValue.init(parsing:)` and `JSONValue.first(in:)`. It reads a text such as
///
///     {"src":"c1","dest":"n0","body":{"type":"broadcast","msg_id":1,"message":[7,true]}}
///
/// Each `read` or `skip` method begins at `position`, and moves it past the text that it has
/// consumed. An error reports the byte at `position`, so some methods move it back before they
/// throw.
struct JSONReader {
    private let bytes: ArraySlice<UInt8>
    private(set) var position: Int

    // The rules for strings that `JSONValue.first(in:)` turns on.
    private let allowsControlCharacters: Bool
    private let allowsLoneSurrogates: Bool
    private let limitsCombiningMarks: Bool

    init(_ bytes: ArraySlice<UInt8>, hasMaelstromStrings: Bool = false) {
        self.bytes = bytes
        position = bytes.startIndex
        allowsControlCharacters = hasMaelstromStrings
        allowsLoneSurrogates = hasMaelstromStrings
        limitsCombiningMarks = hasMaelstromStrings
    }

    /// Reads a value that must be the whole text, apart from whitespace.
    mutating func readDocument() throws(JSONSyntaxError) -> JSONValue {
        let value = try readFirstValue()
        guard position == bytes.endIndex else { throw unexpected("the end after the value") }
        return value
    }

    /// Reads the first value, with the whitespace around it.
    mutating func readFirstValue() throws(JSONSyntaxError) -> JSONValue {
        skipWhitespace()
        let value = try readValue()
        skipWhitespace()
        return value
    }

    // MARK: Arrays and objects

    /// Reads the value at `position`.
    ///
    /// `container` is the innermost array or object that is being read, and `parents` holds the
    /// containers around it. This stack replaces recursion, which in a debug build would need over
    /// 1 MB of call stack at the depth limit. A secondary thread on macOS has only 512 kB.
    private mutating func readValue() throws(JSONSyntaxError) -> JSONValue {
        guard isAtContainer else { return try readScalar() }
        var container = try openContainer(depth: 1)
        var parents: [OpenContainer] = []

        while true {
            switch try readScalars(into: &container) {
            case .nestedContainer:
                parents.append(container)
                container = try openContainer(depth: parents.count + 1)
            case .closingBracket:
                // Skip the closing bracket, and go back up to the parent.
                position += 1
                let finished = container.value
                if parents.isEmpty { return finished }
                container = parents.removeLast()
                container.append(finished)
            }
        }
    }

    private var isAtContainer: Bool {
        guard let byte = nextByte else { return false }
        return byte == UInt8(ascii: "[") || byte == UInt8(ascii: "{")
    }

    /// Reads the opening bracket at `position`, which begins nesting level `depth`.
    private mutating func openContainer(depth: Int) throws(JSONSyntaxError) -> OpenContainer {
        guard depth <= JSONValue.depthLimit else {
            throw unexpected("at most \(JSONValue.depthLimit) levels of nesting")
        }
        defer { position += 1 }
        return OpenContainer(isObject: nextByte == UInt8(ascii: "{"))
    }

    /// The token before which `readScalars` has stopped.
    private enum Stop {
        case nestedContainer
        case closingBracket
    }

    /// Reads values into `container`, and stops before its closing bracket or a nested container.
    ///
    ///     {"type":"gossip","messages":[1,2]}
    ///      ^ from here                ^ to here, with "messages" in `container.pendingKey`
    private mutating func readScalars(
        into container: inout OpenContainer
    ) throws(JSONSyntaxError) -> Stop {
        let closing = container.isObject ? UInt8(ascii: "}") : UInt8(ascii: "]")
        while true {
            skipWhitespace()
            if nextByte == closing { return .closingBracket }

            if !container.isEmpty {
                guard take(",") else { throw unexpected("',' or '\(Unicode.Scalar(closing))'") }
                skipWhitespace()
            }
            if container.isObject { container.pendingKey = try readKey(isFirst: container.isEmpty) }

            if isAtContainer { return .nestedContainer }
            container.append(try readScalar())
        }
    }

    /// Reads the key of a member, with the colon and the whitespace after it: `"msg_id": `.
    /// `isFirst` only affects the error message: in place of its first key, an object may end.
    private mutating func readKey(isFirst: Bool) throws(JSONSyntaxError) -> String {
        guard nextByte == UInt8(ascii: "\"") else {
            throw unexpected(isFirst ? "a key or '}'" : "a key")
        }
        let key = try readString()
        skipWhitespace()
        guard take(":") else { throw unexpected("':'") }
        skipWhitespace()
        return key
    }

    // MARK: Scalars

    /// Reads a value that is not a container: `"n1"`, `-1.5`, `true`, `false` or `null`.
    private mutating func readScalar() throws(JSONSyntaxError) -> JSONValue {
        guard let byte = nextByte else { throw unexpected("a value") }
        switch byte {
        case UInt8(ascii: "\""): return .string(try readString())
        case UInt8(ascii: "-"), UInt8(ascii: "0")...UInt8(ascii: "9"):
            return .number(try readNumber())
        case UInt8(ascii: "t"): return try readLiteral("true", as: .bool(true))
        case UInt8(ascii: "f"): return try readLiteral("false", as: .bool(false))
        case UInt8(ascii: "n"): return try readLiteral("null", as: .null)
        default: throw unexpected("a value")
        }
    }

    private mutating func readLiteral(
        _ name: StaticString, as value: JSONValue
    ) throws(JSONSyntaxError) -> JSONValue {
        for letter in name.description.utf8 {
            guard nextByte == letter else { throw unexpected("the name \(name)") }
            position += 1
        }
        return value
    }

    /// Reads a number such as `7`, `-0.25` or `1E+9`, and preserves its spelling.
    private mutating func readNumber() throws(JSONSyntaxError) -> JSONNumber {
        let start = position

        // The whole part: an optional minus, and then a single 0, or digits that begin with 1 to 9.
        _ = take("-")
        if !take("0") { try skipDigits() }

        // The fraction and the exponent are optional.
        if take(".") { try skipDigits() }
        if take("e") || take("E") {
            if !take("+") { _ = take("-") }
            try skipDigits()
        }

        return JSONNumber(validated: String(decoding: bytes[start..<position], as: UTF8.self))
    }

    private mutating func skipDigits() throws(JSONSyntaxError) {
        let start = position
        while let byte = nextByte, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) {
            position += 1
        }
        guard position > start else { throw unexpected("a digit") }
    }

    // MARK: Bytes

    private var nextByte: UInt8? { position < bytes.endIndex ? bytes[position] : nil }

    /// Skips `character` if it comes next. Returns true if it did.
    private mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard nextByte == UInt8(ascii: character) else { return false }
        position += 1
        return true
    }

    private mutating func skipWhitespace() {
        while let byte = nextByte, byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 {
            position += 1
        }
    }

    /// Returns the error that `position` does not hold what was `expected`. The error shows a
    /// visible ASCII character in quotes, and any other byte as two hexadecimal digits.
    private func unexpected(_ expected: String) -> JSONSyntaxError {
        let found =
            switch nextByte {
            case nil: "the end"
            case .some(let byte) where (UInt8(ascii: "!")...UInt8(ascii: "~")).contains(byte):
                "'\(Unicode.Scalar(byte))'"
            case .some(let byte): "the byte 0x\(byte < 16 ? "0" : "")\(String(byte, radix: 16))"
            }
        return JSONSyntaxError(
            offset: position - bytes.startIndex, expected: expected, found: found)
    }
}

// MARK: Strings

/// The reading of strings, with their escapes:
///
///     "n1"    "two\nlines"    "caf\u00e9"    "\ud83d\ude00"
///
/// A `\u` escape is a UTF-16 code unit. A character above U+FFFF takes two such escapes, a high and
/// a low surrogate, as in the last example. A surrogate without its partner is called lone.
extension JSONReader {
    private mutating func readString() throws(JSONSyntaxError) -> String {
        let start = position
        let text = try readQuotedText()

        // A combining mark takes at least two bytes. A string of at most `2 * markLimit` bytes thus
        // cannot have too many marks, and is not searched.
        if limitsCombiningMarks, text.utf8.count > 2 * Self.markLimit,
            text.hasCombiningMarksInRow(above: Self.markLimit)
        {
            position = start
            throw unexpected("a string with at most \(Self.markLimit) combining marks in a row")
        }
        return text
    }

    /// The most combining marks in a row, if `JSONValue.first(in:)` limits them.
    private static let markLimit = 100

    private mutating func readQuotedText() throws(JSONSyntaxError) -> String {
        // Skip the opening quotation mark.
        position += 1
        let start = position
        skipPlainCharacters()

        // A string without escapes is decoded in one piece.
        if nextByte == UInt8(ascii: "\"") {
            defer { position += 1 }
            return try decode(start..<position)
        }
        return try readEscapedString(from: start)
    }

    /// Reads the rest of a string from `position`, the first byte that is not a plain character.
    /// The string's content begins at `start`.
    private mutating func readEscapedString(
        from start: Int
    ) throws(JSONSyntaxError) -> String {
        var content = try decode(start..<position)
        while true {
            if take("\\") {
                content.unicodeScalars.append(try readEscape())
            } else if take("\"") {
                return content
            } else {
                throw unexpected("a character, an escape or '\"' in a string")
            }

            let plainStart = position
            skipPlainCharacters()
            content += try decode(plainStart..<position)
        }
    }

    /// Skips plain characters: everything but a quotation mark, a backslash and, unless those are
    /// allowed, a control character.
    private mutating func skipPlainCharacters() {
        while let byte = nextByte {
            if byte < 0x20, !allowsControlCharacters { return }
            if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") { return }
            position += 1
        }
    }

    /// Returns the text in `range`, which has no escapes. Throws if it is not valid UTF-8.
    private func decode(_ range: Range<Int>) throws(JSONSyntaxError) -> String {
        // Validating is much slower than decoding, and ASCII is always valid.
        if range.allSatisfy({ bytes[$0] < 0x80 }) {
            return String(decoding: bytes[range], as: UTF8.self)
        }

        guard let text = String(validating: bytes[range], as: UTF8.self) else {
            // An error reports `position`. This method cannot change that, so it uses a copy.
            var reader = self
            reader.position = firstInvalidPosition(in: range)
            throw reader.unexpected("valid UTF-8")
        }
        return text
    }

    /// Returns the position of the first invalid byte in `range`, which is not valid UTF-8.
    private func firstInvalidPosition(in range: Range<Int>) -> Int {
        var parser = UTF8.ForwardParser()
        var iterator = bytes[range].makeIterator()
        var index = range.lowerBound
        while case .valid(let scalar) = parser.parseScalar(from: &iterator) {
            index += scalar.count
        }
        return index
    }

    // MARK: Escapes

    /// Reads the escape after a backslash: the `n` of `\n`, or the `u00e9` of `\u00e9`.
    private mutating func readEscape() throws(JSONSyntaxError) -> Unicode.Scalar {
        if take("u") { return try readEscapedScalar() }

        let scalar: Unicode.Scalar? =
            switch nextByte {
            case UInt8(ascii: "\""): "\""
            case UInt8(ascii: "\\"): "\\"
            case UInt8(ascii: "/"): "/"
            case UInt8(ascii: "b"): "\u{8}"
            case UInt8(ascii: "f"): "\u{C}"
            case UInt8(ascii: "n"): "\n"
            case UInt8(ascii: "r"): "\r"
            case UInt8(ascii: "t"): "\t"
            default: nil
            }
        guard let scalar else { throw unexpected("one of \" \\ / b f n r t u after '\\'") }
        position += 1
        return scalar
    }

    /// Reads the digits after `\u`, and the second escape if they are the first half of a surrogate
    /// pair.
    private mutating func readEscapedScalar() throws(JSONSyntaxError) -> Unicode.Scalar {
        let firstDigits = position
        let unit = try readHexDigits()
        if let scalar = Unicode.Scalar(unit) { return scalar }

        // `unit` is a surrogate, because any other code unit is a scalar by itself.
        if allowsLoneSurrogates {
            return takeLowSurrogate(after: unit) ?? Self.standIn(forLoneSurrogate: unit)
        }

        // Swift calls a high surrogate a lead surrogate, and a low one a trail surrogate.
        guard UTF16.isLeadSurrogate(unit) else {
            position = firstDigits
            throw unexpected("no low surrogate without a high one before it")
        }
        return try readLowSurrogate(after: unit)
    }

    /// Reads the escape of the low surrogate that must follow `high`, and returns the character of
    /// the pair.
    private mutating func readLowSurrogate(
        after high: UInt16
    ) throws(JSONSyntaxError) -> Unicode.Scalar {
        guard take("\\"), take("u") else { throw unexpected("the escape of a low surrogate") }
        let lowDigits = position
        let low = try readHexDigits()
        guard UTF16.isTrailSurrogate(low) else {
            position = lowDigits
            throw unexpected("a low surrogate, dc00 to dfff")
        }
        return UTF16.decode(UTF16.EncodedScalar([high, low]))
    }

    /// Like `readLowSurrogate`, but returns nil, and reads nothing, if there is no pair.
    private mutating func takeLowSurrogate(after high: UInt16) -> Unicode.Scalar? {
        var lookahead = self
        guard UTF16.isLeadSurrogate(high), lookahead.take("\\"), lookahead.take("u"),
            let low = try? lookahead.readHexDigits(), UTF16.isTrailSurrogate(low)
        else { return nil }
        self = lookahead
        return UTF16.decode(UTF16.EncodedScalar([high, low]))
    }

    /// Returns the private-use character for a lone surrogate, which a Swift string cannot contain.
    /// U+D800 becomes U+10D800, for example. All results are valid, so U+FFFD is never returned.
    private static func standIn(forLoneSurrogate unit: UInt16) -> Unicode.Scalar {
        Unicode.Scalar(0x10_0000 + UInt32(unit)) ?? "\u{FFFD}"
    }

    /// Reads the four digits of a `\u` escape, such as `00e9`.
    private mutating func readHexDigits() throws(JSONSyntaxError) -> UInt16 {
        var unit: UInt16 = 0
        for _ in 0..<4 {
            guard let byte = nextByte, let digit = Character(Unicode.Scalar(byte)).hexDigitValue
            else {
                throw unexpected("four hexadecimal digits after '\\u'")
            }
            unit = (unit << 4) | UInt16(digit)
            position += 1
        }
        return unit
    }
}
