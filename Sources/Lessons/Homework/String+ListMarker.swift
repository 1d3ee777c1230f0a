import Text

/// Removes the marker from an item of a list, so that `1. link n0 n6` reads as `link n0 n6`.
extension String {
    /// The text without the bullet or the number of an item: `-`, `•`, `1.`, `(2)` or `a)`.
    var withoutListMarker: String {
        let bullets = prefix { "-*+•◦‣▪·–—".contains($0) }
        let afterMarker = bullets.isEmpty ? afterItemNumber : self[bullets.endIndex...]
        guard let afterMarker, let first = afterMarker.first else { return self }

        // Neither `1.5` nor an option such as `--topology` begins an item.
        let isItem = first.isWhitespace || (bullets.count < 2 && first.isLetter)
        return isItem ? afterMarker.trimmed : self
    }

    /// The text after `1.`, `(2)` or `a)`; nil if it begins otherwise.
    private var afterItemNumber: Substring? {
        let afterParenthesis = dropFirst(first == "(" ? 1 : 0)
        let digits = afterParenthesis.prefix(3).prefix(while: \.isNumber)
        // Without digits, the number is one character, such as `a`.
        let afterNumber = afterParenthesis.dropFirst(Swift.max(1, digits.count))

        let isClosed = afterNumber.first == ")" || (afterNumber.first == "." && !digits.isEmpty)
        return isClosed ? afterNumber.dropFirst() : nil
    }
}
