/// Comparison and hashing of strings by their Unicode scalars, as `JSONValue` needs it: a composed
/// and a decomposed é are different JSON strings, although `==` equates them.
extension String {
    /// Returns true if both strings have the same Unicode scalars.
    ///
    /// In contrast, `==` also equates canonically equivalent spellings, and takes quadratic time in
    /// the number of combining marks on one letter.
    package func hasSameScalars(as other: String) -> Bool {
        utf8.count == other.utf8.count && utf8.elementsEqual(other.utf8)
    }

    /// Returns true if the string is `name`, which must be short and ASCII.
    ///
    /// Several times as fast as `hasSameScalars`. It may use `==` because any other string that
    /// `==` equates with an ASCII string has more bytes.
    package func isName(_ name: String) -> Bool {
        utf8.count == name.utf8.count && self == name
    }

    /// Hashes the scalars that `hasSameScalars` compares. With `hash(into:)`, canonically
    /// equivalent spellings would collide.
    package func hashScalars(into hasher: inout Hasher) {
        for byte in utf8 { hasher.combine(byte) }
        // This byte does not occur in UTF-8, so it marks the end of the string.
        hasher.combine(0xFF as UInt8)
    }
}
