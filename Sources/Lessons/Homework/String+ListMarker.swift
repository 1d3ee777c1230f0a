import Text

/// Removes the marker from an item of a list, so that `1. link n0 n6` reads as `link n0 n6`.
extension String {
    /// The text without the bullet or the number of an item: `-`, `•`, `1.`, `(2)` or `a)`.
    var withoutListMarker: String {
        let bullets = prefix { "-*+•◦‣▪·–—".contains($0) }
        let afterMarker = bullets.isEmpty ? afterItemNumber : self[bullets.endIndex...]
        guard let afterMarker, let first = afterMarker.first else { return self }

        // White space follows a marker. A letter may follow too, as in `1.link` or `-link`, but not
        // after several bullets: `--topology` is an option. The number `1.5` begins no item either.
        let isItem = first.isWhitespace || (bullets.count < 2 && first.isLetter)
        return isItem ? afterMarker.trimmed : self
    }

    var hasListMarker: Bool { withoutListMarker != self }

    /// The text after `1.`, `(2)` or `a)`; nil if it begins otherwise.
    private var afterItemNumber: Substring? {
        let afterParenthesis = dropFirst(first == "(" ? 1 : 0)
        let digits = afterParenthesis.prefix(3).prefix(while: \.isNumber)
        // Without digits, the number is one character, such as `a`.
        let afterNumber = afterParenthesis.dropFirst(Swift.max(1, digits.count))

        // A letter needs a parenthesis: `a)` is a marker, but `A. Lovelace` has none.
        let isClosed = afterNumber.first == ")" || (afterNumber.first == "." && !digits.isEmpty)
        return isClosed ? afterNumber.dropFirst() : nil
    }
}
