/// Comparison and hashing of strings by their Unicode scalars, as `JSONValue` needs it.
///
/// The letter é can be one scalar, or an e followed by a combining accent. Swift's `==` equates
/// such canonically equivalent spellings, but they are different JSON strings.
extension String {
    /// Returns true if both strings have the same Unicode scalars. Unlike `==`, this does not take
    /// quadratic time in the number of combining marks on one letter.
    package func hasSameScalars(as other: String) -> Bool {
        utf8.count == other.utf8.count && utf8.elementsEqual(other.utf8)
    }

    /// Returns true if the string is `name`, which must be short and ASCII.
    ///
    /// The result is that of `hasSameScalars`, but this is several times as fast. A few non-ASCII
    /// characters equal ASCII characters under `==`, as the Kelvin sign equals K. They take more
    /// than one byte, so comparing the lengths first rules them out.
    package func equalsASCII(_ name: String) -> Bool {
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

extension String {
    func hasCombiningMarksInRow(above limit: Int) -> Bool {
        var marksInRow = 0
        for scalar in unicodeScalars {
            // No scalar below U+0300 is a mark, so the lookups are skipped for those. A mark is a
            // scalar that extends the character before it, or that normalization may reorder.
            let isMark =
                scalar.value >= 0x300
                && (scalar.properties.isGraphemeExtend
                    || scalar.properties.canonicalCombiningClass != .notReordered)
            marksInRow = isMark ? marksInRow + 1 : 0
            if marksInRow > limit { return true }
        }
        return false
    }
}
