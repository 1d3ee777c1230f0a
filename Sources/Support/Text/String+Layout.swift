/// Text in lines and columns.
extension String {
    /// Returns the text, padded at its end with `character` to at least `width`.
    package func padded(to width: Int, with character: Character = " ") -> String {
        self + String(repeating: character, count: max(0, width - displayWidth))
    }

    /// Returns the text, padded at its start with spaces to at least `width`.
    package func rightAligned(to width: Int) -> String {
        String(repeating: " ", count: max(0, width - displayWidth)) + self
    }

    /// The width of the longest run without spaces that counts as a word. Longer runs, such as JSON
    /// or a path, may be cut anywhere.
    private static let longestWord = 24

    /// Returns the text cut to `columns`; it ends in an ellipsis if it was longer.
    package func shortened(to columns: Int) -> String {
        guard self.displayWidth > columns else { return self }
        guard columns > 0 else { return "" }
        return wordPrefix(fittingColumns: columns - 1) + "…"
    }

    /// Returns the whole words, with the space after them, that fit into `columns`. If not even
    /// the first word fits, returns its start.
    package func wordPrefix(fittingColumns columns: Int) -> String {
        let scalars = terminalEscaped.unicodeScalars
        var width = 0
        let start = scalars.prefix { scalar in
            width += scalar.displayWidth
            return width <= columns
        }
        guard start.endIndex < scalars.endIndex else { return String(start) }
        let wordStart = start.lastIndex(of: " ").map(start.index(after:)) ?? start.startIndex
        let word = String(scalars[wordStart...].prefix { $0 != " " })
        let isOnlyWord = scalars[..<wordStart].allSatisfy { $0 == " " }
        return String(
            isOnlyWord || word.displayWidth > Self.longestWord ? start : scalars[..<wordStart])
    }

    /// The text without spaces at its end.
    package var trimmingTrailingBlanks: String {
        String(prefix(upTo: lastIndex { $0 != " " }.map(index(after:)) ?? startIndex))
    }

    /// Returns the text in lines of at most `width` characters, broken only at `separator`; a
    /// longer piece has a line to itself. An empty text has no lines.
    package func wrapped(to width: Int = 80, separator: String = " ") -> [String] {
        var (lines, used) = ([String](), 0)
        // Searching for a character is several times faster than searching for a string.
        let pieces = separator == " " ? split { $0 == " " } : split(separator: separator)
        for piece in pieces.map({ String($0) }) {
            if !lines.isEmpty, used + separator.count + piece.displayWidth <= width {
                lines[lines.count - 1] += separator + piece
                used += separator.displayWidth + piece.displayWidth
            } else {
                lines.append(piece)
                used = piece.displayWidth
            }
        }
        return lines
    }
}
