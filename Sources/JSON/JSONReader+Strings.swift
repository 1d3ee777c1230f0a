/// The reading of strings, with their escapes:
///
///     "n1"    "two\nlines"    "caf\u00e9"    "\ud83d\ude00"
///
/// A `\u` escape is a UTF-16 code unit. A character above U+FFFF takes two such escapes, a high and
/// a low surrogate, as in the last example. A surrogate without its partner is called lone.
extension JSONReader {
    /// Reads the string that starts with the quotation mark at `position`.
    mutating func readString() throws(JSONSyntaxError) -> String {
        let start = position
        let text = try readQuotedText()

        // A combining mark takes at least two bytes. A string of at most `2 * markLimit` bytes thus
        // cannot have too many marks, and is not searched.
        if limitsCombiningMarks, text.utf8.count > 2 * Self.markLimit, Self.hasTooManyMarks(text) {
            position = start
            throw unexpected("a string with at most \(Self.markLimit) combining marks in a row")
        }
        return text
    }

    /// The most combining marks (such as accents) in a row, if they are limited. Comparing or
    /// hashing a `String` takes quadratic time in their number.
    private static let markLimit = 100

    private static func hasTooManyMarks(_ text: String) -> Bool {
        var marksInRow = 0
        for scalar in text.unicodeScalars {
            // No scalar below U+0300 is a mark, so the lookups are skipped for those. A mark is a
            // scalar that extends the character before it, or that normalization may reorder.
            let isMark =
                scalar.value >= 0x300
                && (scalar.properties.isGraphemeExtend
                    || scalar.properties.canonicalCombiningClass != .notReordered)
            marksInRow = isMark ? marksInRow + 1 : 0
            if marksInRow > markLimit { return true }
        }
        return false
    }

    /// Reads a string with both its quotation marks, and returns its content.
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
