/// Names as single words, in which `%20` stands for a space, as in a URL.
extension String {
    /// Returns the text with percent-encoding for everything but letters, digits, `_`, `.` and the
    /// characters in `kept`.
    package func percentEncoded(keeping kept: String = "") -> String {
        unicodeScalars.map { scalar in
            let isPlain =
                scalar.isASCII
                ? Character(scalar).isLetter || Character(scalar).isNumber || scalar == "_"
                    || scalar == "." || kept.unicodeScalars.contains(scalar)
                : [.lowercaseLetter, .uppercaseLetter, .otherLetter]
                    .contains(scalar.properties.generalCategory)
            return isPlain ? String(scalar) : Self.encoding(of: scalar)
        }.joined()
    }

    /// The percent-encoded text with its first character encoded too, so that it is no keyword.
    var percentEncodedAsLiteral: String {
        guard let first = unicodeScalars.first else { return self }
        return Self.encoding(of: first) + String(unicodeScalars.dropFirst()).percentEncoded()
    }

    private static func encoding(of scalar: Unicode.Scalar) -> String {
        String(scalar).utf8.map {
            ($0 < 16 ? "%0" : "%") + String($0, radix: 16, uppercase: true)
        }.joined()
    }

    /// The text with each quotation, such as `"New York"`, replaced by one literal word.
    var withQuotationsPercentEncoded: String {
        replacingQuotations(with: \.percentEncodedAsLiteral)
    }

    /// The text without the quotes around its quotations.
    package var unquoted: String { replacingQuotations { $0 } }

    private func replacingQuotations(with replacement: (String) -> String) -> String {
        let scalars = unicodeScalars
        var (result, index) = ("", scalars.startIndex)
        while index < scalars.endIndex {
            if let end = scalars.closingQuote(forOpeningAt: index) {
                result += replacement(String(scalars[index..<end].dropFirst()))
                index = end
            } else {
                result.unicodeScalars.append(scalars[index])
            }
            index = scalars.index(after: index)
        }
        return result
    }
}

extension String.UnicodeScalarView {
    /// Returns the index of the quote that closes a quotation; nil if none opens at `index`. A
    /// quote inside a word, as in `O'Hare`, is an ordinary character.
    func closingQuote(forOpeningAt index: Index) -> Index? {
        let closer: Unicode.Scalar
        switch self[index] {
        case "\"", "'": closer = self[index]
        case "“": closer = "”"
        case "‘": closer = "’"
        default: return nil
        }
        let previous = self[..<index].last ?? " "
        let rest = self[self.index(after: index)...]
        guard previous.properties.isWhitespace || "|>,-".unicodeScalars.contains(previous),
            rest.first != closer
        else { return nil }
        return rest.firstIndex(of: closer)
    }
}

extension StringProtocol {
    /// The text without percent-encoding. A `%` that no two hexadecimal digits follow stays.
    package var percentDecoded: String {
        var (bytes, rest) = ([UInt8](), Array(utf8)[...])
        let digit = { (byte: UInt8) in Character(Unicode.Scalar(byte)).hexDigitValue }
        while let byte = rest.popFirst() {
            let digits = byte == UInt8(ascii: "%") ? rest.prefix(2).compactMap(digit) : []
            bytes.append(digits.count == 2 ? UInt8(16 * digits[0] + digits[1]) : byte)
            if digits.count == 2 { rest = rest.dropFirst(2) }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
