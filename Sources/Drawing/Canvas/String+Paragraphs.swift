import Text

/// Wrapping and abridging of prose, for panes that have too little room for all of it.
extension String {
    /// Returns the text as a paragraph, in lines of at most `width` cells.
    package func wrapped(to width: Int, style: Style) -> [StyledText] {
        var lines = wrapped(to: width).map { StyledText($0, style) }
        for index in lines.indices.dropLast() { lines[index].isContinued = true }
        return lines
    }

    /// Returns the text abridged to one line of `width` cells; see `abridged(toRows:)`.
    package func abridged(to width: Int) -> String {
        guard columns > width else { return self }
        let line = wrapped(to: width, style: .plain).abridged(toRows: 1).first
        return line?.text.shortened(to: width) ?? ""
    }
}

extension [StyledText] {
    /// The fewest words of a clause that can stand alone. Fewer are a label, such as `3d:`.
    private static let minClauseWords = 3

    /// Returns at most `rows` lines. A paragraph that does not fit ends with its last whole
    /// sentence or main clause, or in an ellipsis if not even the first one fits.
    package func abridged(toRows rows: Int) -> [StyledText] {
        guard count > rows, rows > 0, self[rows - 1].isContinued else {
            return Array(prefix(Swift.max(0, rows)))
        }

        // The words of the paragraph that is cut. They include the first row that does not fit, so
        // that the last visible word has a successor.
        let firstRow = self[..<rows].lastIndex { !$0.isContinued }.map { $0 + 1 } ?? 0
        let words = (firstRow...rows).flatMap { row in
            self[row].text.split { $0 == " " }.map { (row: row, text: $0) }
        }

        // Find the last place to cut: after `length` characters of `row`, followed by `ending`.
        var cut = (row: rows - 1, length: self[rows - 1].text.count, ending: "…")
        var sentence: [Substring] = []
        for ((row, word), next) in zip(words, words.dropFirst()) where row < rows {
            let lengthThroughWord = word.base[..<word.endIndex].count
            if word.endsSentence || next.text == "·" {
                cut = (row: row, length: lengthThroughWord, ending: "")
                sentence = []
                continue
            }

            sentence.append(word)
            if Self.isClause(sentence, before: next.text) {
                // A full stop replaces the comma, colon or semicolon.
                cut = (row: row, length: lengthThroughWord - 1, ending: ".")
            }
        }
        return self[..<cut.row] + [self[cut.row].prefix(cut.length, ending: cut.ending)]
    }

    /// Returns true if the first `words` of a sentence are complete without `next` and the rest:
    /// they end in a semicolon or a colon, or in a comma before `so`, `because`, `which` or `and`.
    private static func isClause(_ words: [Substring], before next: Substring) -> Bool {
        let hasOpenBracket = words.count { $0.contains("(") } > words.count { $0.contains(")") }
        guard words.count >= minClauseWords, !hasOpenBracket, let last = words.last, last.count > 1
        else { return false }

        guard last.hasSuffix(",") else { return last.hasSuffix(";") || last.hasSuffix(":") }
        // After an earlier comma, `and` may end a list.
        return ["so", "because", "which"].contains(next)
            || (next == "and" && words.count { $0.hasSuffix(",") } == 1)
    }
}

extension Substring {
    /// True if the word is the last of a sentence. A mark on its own, such as `?`, is the name of a
    /// key, and ends nothing.
    fileprivate var endsSentence: Bool { count > 1 && [".", "?", "!"].contains(where: hasSuffix) }
}
