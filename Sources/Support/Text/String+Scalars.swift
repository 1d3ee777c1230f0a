/// Text as other programs see it.
///
/// `String` compares `Character`s, and so misses a quote or a slash that is followed by a combining
/// mark, and the line feed in CR LF. Shells, file systems and parsers do not.
extension String {
    /// Returns the text with `new` in place of each occurrence of the bytes of `old`.
    package func replacingBytes(of old: String, with new: String) -> String {
        guard let first = old.utf8.first, utf8.contains(first) else { return self }
        return String(
            decoding: Array(utf8).replacing(Array(old.utf8), with: Array(new.utf8)), as: UTF8.self)
    }

    /// Returns the text with each scalar replaced by its `escape`, unless that is nil.
    package func escaping(_ escape: (Unicode.Scalar) -> String?) -> String {
        var text = ""
        for scalar in unicodeScalars {
            if let escaped = escape(scalar) {
                text += escaped
            } else {
                text.unicodeScalars.append(scalar)
            }
        }
        return text
    }

    /// The text with a space in place of each line break.
    package var onOneLine: String {
        replacingBytes(of: "\r\n", with: " ").replacingBytes(of: "\n", with: " ")
    }

    /// The path up to and including its last slash, which is empty if it has none, and the rest.
    package var pathParts: (folder: String, name: String) {
        let name = utf8.lastIndex(of: UInt8(ascii: "/")).map(utf8.index(after:)) ?? startIndex
        return (String(unicodeScalars[..<name]), String(unicodeScalars[name...]))
    }

    /// True if the path begins with a slash.
    package var isAbsolutePath: Bool { utf8.first == UInt8(ascii: "/") }
}

extension Substring {
    /// Returns the parts between the scalars that `isSeparator` accepts, without the empty ones.
    package func split(atScalars isSeparator: (Unicode.Scalar) -> Bool) -> [Substring] {
        unicodeScalars.split(whereSeparator: isSeparator).map(Substring.init)
    }
}

extension StringProtocol {
    /// The text without white space at either end.
    package var trimmed: String {
        let scalars = Substring(self).unicodeScalars.drop(while: \.properties.isWhitespace)
        guard let last = scalars.lastIndex(where: { !$0.properties.isWhitespace }) else {
            return ""
        }
        return String(scalars[...last])
    }
}
