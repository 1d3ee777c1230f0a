import Text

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
        let first = self[..<rows].lastIndex { !$0.isContinued }.map { $0 + 1 } ?? 0
        let words = (first...rows).flatMap { row in
            self[row].text.split { $0 == " " }.map { (row: row, text: $0) }
        }
        var end = (row: rows - 1, length: self[rows - 1].text.count, mark: "…")
        var sentence: [Substring] = []
        for ((row, word), next) in zip(words, words.dropFirst()) where row < rows {
            let length = word.base[..<word.endIndex].count
            if word.endsSentence || next.text == "·" {
                (end, sentence) = ((row, length, ""), [])
                continue
            }
            sentence.append(word)
            if Self.isClause(sentence, before: next.text) { end = (row, length - 1, ".") }
        }
        return self[..<end.row] + [self[end.row].prefix(end.length, ending: end.mark)]
    }

    /// Returns true if the first `words` of a sentence are complete without `next` and the rest.
    private static func isClause(_ words: [Substring], before next: Substring) -> Bool {
        let hasOpenBracket = words.count { $0.contains("(") } > words.count { $0.contains(")") }
        guard words.count >= minClauseWords, !hasOpenBracket, let last = words.last, last.count > 1
        else { return false }
        guard last.hasSuffix(",") else { return last.hasSuffix(";") || last.hasSuffix(":") }
        // After an earlier comma, `and` may end a list.
        return ["so", "because", "which"].contains(next)
            || next == "and" && words.count { $0.hasSuffix(",") } == 1
    }
}

extension Substring {
    /// True if the word is the last of a sentence. A single mark is the name of a key.
    fileprivate var endsSentence: Bool { count > 1 && [".", "?", "!"].contains(where: hasSuffix) }
}
