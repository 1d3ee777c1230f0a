/// Names as single words, so that a command can be split at its spaces: `New York` becomes
/// `New%20York`. This is the *percent-encoding* of URLs.
///
/// Users may instead write a *quotation*, a name in quotes: `kill "New York"`.
extension String {
    /// Returns the text with percent-encoding for everything but letters, digits, `_`, `.` and the
    /// characters in `kept`.
    package func percentEncoded(keeping kept: String = "") -> String {
        unicodeScalars.map { scalar in
            Self.isPlain(scalar, keeping: kept) ? String(scalar) : Self.encoding(of: scalar)
        }.joined()
    }

    /// The percent-encoded text with its first character encoded too, so that a parser cannot
    /// mistake a name for a keyword: a node called `all` becomes `%61ll`.
    var percentEncodedAsLiteral: String {
        guard let first = unicodeScalars.first else { return self }
        return Self.encoding(of: first) + String(unicodeScalars.dropFirst()).percentEncoded()
    }

    /// Returns true if `scalar` needs no encoding. Beyond ASCII, only letters need none.
    private static func isPlain(_ scalar: Unicode.Scalar, keeping kept: String) -> Bool {
        guard scalar.isASCII else {
            switch scalar.properties.generalCategory {
            case .lowercaseLetter, .uppercaseLetter, .otherLetter: return true
            default: return false
            }
        }

        let byte = UInt8(ascii: scalar)
        return byte.isASCIILetter || byte.isASCIIDigit || scalar == "_" || scalar == "."
            || kept.unicodeScalars.contains(scalar)
    }

    /// Returns a percent sign and two hexadecimal digits for each byte: `%E2%82%AC` for `€`.
    private static func encoding(of scalar: Unicode.Scalar) -> String {
        scalar.utf8.map(\.percentEncoded).joined()
    }

    /// The text with each quotation encoded by `percentEncodedAsLiteral`: `kill "New York"`
    /// becomes `kill %4Eew%20York`.
    var withQuotationsPercentEncoded: String {
        replacingQuotations(with: \.percentEncodedAsLiteral)
    }

    /// The text without the quotes around its quotations.
    package var unquoted: String { replacingQuotations { $0 } }

    /// Returns the text with each quotation, quotes included, replaced by the `replacement` for the
    /// text between its quotes.
    private func replacingQuotations(with replacement: (String) -> String) -> String {
        let scalars = unicodeScalars
        var result = ""
        var index = scalars.startIndex
        while index < scalars.endIndex {
            if let closingQuote = scalars.closingQuote(forOpeningAt: index) {
                let quotedText = String(scalars[index..<closingQuote].dropFirst())
                result += replacement(quotedText)
                index = scalars.index(after: closingQuote)
            } else {
                result.unicodeScalars.append(scalars[index])
                index = scalars.index(after: index)
            }
        }
        return result
    }
}

extension UInt8 {
    /// A percent sign and two hexadecimal digits: `%0A` for a line feed.
    package var percentEncoded: String {
        (self < 16 ? "%0" : "%") + String(self, radix: 16, uppercase: true)
    }
}

extension String.UnicodeScalarView {
    /// Returns the index of the quote that closes a quotation; nil if none opens at `index`.
    ///
    /// A quote opens no quotation if it is inside a word, as in `O'Hare`, if it is never closed, or
    /// if it is closed at once, as in `""`.
    func closingQuote(forOpeningAt index: Index) -> Index? {
        let closer: Unicode.Scalar
        switch self[index] {
        case "\"", "'": closer = self[index]
        case "“": closer = "”"
        case "‘": closer = "’"
        default: return nil
        }

        // A word begins at the start of the text, after whitespace, or after the punctuation of a
        // command, as in `n3|"New York"`.
        let previous = self[..<index].last ?? " "
        let beginsWord =
            previous.properties.isWhitespace || "|>,-".unicodeScalars.contains(previous)
        guard beginsWord else { return nil }

        let rest = self[self.index(after: index)...]
        let isEmptyQuotation = rest.first == closer
        return isEmptyQuotation ? nil : rest.firstIndex(of: closer)
    }
}

extension StringProtocol {
    /// The text without percent-encoding. A `%` stays unless two hexadecimal digits follow it.
    package var percentDecoded: String {
        var bytes: [UInt8] = []
        var rest = Array(utf8)[...]
        while let byte = rest.popFirst() {
            if byte.ascii == "%", let decoded = rest.leadingHexadecimalByte {
                bytes.append(decoded)
                rest = rest.dropFirst(2)
            } else {
                bytes.append(byte)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension ArraySlice<UInt8> {
    /// The byte that two hexadecimal digits at the start stand for, such as `2C`; nil without them.
    fileprivate var leadingHexadecimalByte: UInt8? {
        let digits = prefix(2).compactMap { Character($0.ascii).hexDigitValue }
        return digits.count == 2 ? UInt8(16 * digits[0] + digits[1]) : nil
    }
}
