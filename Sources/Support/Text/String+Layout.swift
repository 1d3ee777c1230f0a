/// Padding, shortening and wrapping text for a terminal.
///
/// Widths are in columns of the terminal (`displayWidth`), not in characters: `東京` takes four.
extension String {
    package func padded(to width: Int, with character: Character = " ") -> String {
        self + String(repeating: character, count: max(0, width - displayWidth))
    }

    package func rightAligned(to width: Int) -> String {
        String(repeating: " ", count: max(0, width - displayWidth)) + self
    }

    /// The width of the longest run without spaces that counts as a word. Longer runs, such as JSON
    /// or a path, may be cut anywhere.
    private static let maxWordWidth = 24

    /// Returns the text cut to `columns`; it ends in an ellipsis if it was longer.
    ///
    /// In 15 columns, `messages per value` becomes `messages per …`.
    package func shortened(to columns: Int) -> String {
        guard displayWidth > columns else { return self }
        guard columns > 0 else { return "" }
        return wordPrefix(fittingColumns: columns - 1) + "…"
    }

    /// Returns the whole words, with the space after them, that fit into `columns`. If not even
    /// the first word fits, or a run is longer than `maxWordWidth`, that word or run is cut.
    ///
    /// Control characters are first replaced by visible escapes, such as `\u{1b}`.
    package func wordPrefix(fittingColumns columns: Int) -> String {
        let scalars = terminalEscaped.unicodeScalars
        var width = 0
        let fitting = scalars.prefix { scalar in
            width += scalar.displayWidth
            return width <= columns
        }
        guard fitting.endIndex < scalars.endIndex else { return String(fitting) }

        // Find the word in which the cut falls.
        let lastSpace = fitting.lastIndex(of: " ")
        let wordStart = lastSpace.map(fitting.index(after:)) ?? fitting.startIndex
        let word = String(scalars[wordStart...].prefix { $0 != " " })
        let beforeWord = scalars[..<wordStart]

        let isFirstWord = beforeWord.allSatisfy { $0 == " " }
        let mayCutWord = isFirstWord || word.displayWidth > Self.maxWordWidth
        return String(mayCutWord ? fitting : beforeWord)
    }

    /// The text as the start of a sentence.
    package var withCapitalInitial: String { prefix(1).uppercased() + dropFirst() }

    package var trimmingTrailingBlanks: String {
        guard let lastNonblank = lastIndex(where: { $0 != " " }) else { return "" }
        return String(self[...lastNonblank])
    }

    /// Returns the text in lines of at most `width` columns, broken only at `separator`; a longer
    /// piece has a line to itself. An empty text has no lines.
    ///
    /// In 7 columns, `one two three` becomes `one two` and `three`.
    package func wrapped(to width: Int = 80, separator: String = " ") -> [String] {
        // Searching for a character is several times faster than searching for a string.
        let pieces = separator == " " ? split { $0 == " " } : split(separator: separator)

        var lines: [String] = []
        var lastLineWidth = 0
        for piece in pieces.map({ String($0) }) {
            let pieceWidth = piece.displayWidth
            let fitsLastLine =
                !lines.isEmpty && lastLineWidth + separator.count + pieceWidth <= width
            if fitsLastLine {
                lines[lines.count - 1] += separator + piece
                lastLineWidth += separator.displayWidth + pieceWidth
            } else {
                lines.append(piece)
                lastLineWidth = pieceWidth
            }
        }
        return lines
    }
}
