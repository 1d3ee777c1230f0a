/// Searching and splitting text by bytes or Unicode scalars, as other programs do.
///
/// `String` compares `Character`s, and so misses a quote or a slash that is followed by a combining
/// mark, and the line feed in CR LF. Shells, file systems and parsers do not.
extension String {
    /// Returns the text with `new` in place of each occurrence of the bytes of `old`.
    package func replacingBytes(of old: String, with new: String) -> String {
        guard let first = old.utf8.first, utf8.contains(first) else { return self }
        let bytes = Array(utf8).replacing(Array(old.utf8), with: Array(new.utf8))
        return String(decoding: bytes, as: UTF8.self)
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

    /// The text with a space in place of each LF or CR LF.
    package var onOneLine: String {
        replacingBytes(of: "\r\n", with: " ").replacingBytes(of: "\n", with: " ")
    }

    /// The path, split after its last slash: `a/b/c.svg` has the folder `a/b/` and the name
    /// `c.svg`. Without a slash, the folder is empty.
    package var pathParts: (folder: String, name: String) {
        let lastSlash = utf8.lastIndex(of: UInt8(ascii: "/"))
        let nameStart = lastSlash.map(utf8.index(after:)) ?? startIndex
        return (String(unicodeScalars[..<nameStart]), String(unicodeScalars[nameStart...]))
    }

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
