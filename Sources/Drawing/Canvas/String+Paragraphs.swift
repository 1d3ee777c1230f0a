import Text

/// Wrapping and abridging of prose, for panes that have too little room for all of it.
extension String {
    private static let noBreakSpace = "\u{A0}"

    /// The text as one word of a paragraph, so that a command or a time stays on one line.
    package var unbroken: String { replacingBytes(of: " ", with: Self.noBreakSpace) }

    /// Returns the text as a paragraph, in lines of at most `width` cells. All lines but the last
    /// are marked `isContinued`.
    package func wrapped(to width: Int, style: Style) -> [StyledText] {
        var lines = wrapped(to: width).map {
            StyledText($0.replacingBytes(of: Self.noBreakSpace, with: " "), style)
        }
        for index in lines.indices.dropLast() { lines[index].isContinued = true }
        return lines
    }

    /// Returns the text abridged to one line of `width` cells; see `abridged(toRows:)`.
    package func abridged(to width: Int) -> String {
        guard displayWidth > width else { return self }
        let line = wrapped(to: width, style: .plain).abridged(toRows: 1).first
        return line?.text.shortened(to: width) ?? ""
    }
}

extension [StyledText] {
    /// A word of a paragraph. `text` is a part of the text of the line at index `row`.
    private struct Word {
        let row: Int
        let text: Substring

        /// The number of characters from the start of the line to the end of the word.
        var endOffset: Int { text.base[..<text.endIndex].count }
    }

    /// A place to end a paragraph: `row` keeps `length` characters, followed by `ending`.
    private struct Cut {
        let row: Int
        let length: Int
        let ending: String
    }

    /// The fewest words of a clause that can stand alone. Fewer words are a label, such as `3d:`.
    private static let minClauseWords = 3

    /// Returns at most `rows` lines. A paragraph that does not fit ends with its last whole
    /// sentence or main clause, or in an ellipsis if not even the first clause fits.
    ///
    /// For example, "The link is cut, so n3 lacks the value." may become "The link is cut."
    package func abridged(toRows rows: Int) -> [StyledText] {
        let splitsParagraph = count > rows && rows > 0 && self[rows - 1].isContinued
        guard splitsParagraph else { return Array(prefix(Swift.max(0, rows))) }

        let cut = lastCut(withinRows: rows)
        return self[..<cut.row] + [self[cut.row].prefix(cut.length, ending: cut.ending)]
    }

    /// Returns the last good place to end the paragraph that continues beyond the first `rows`.
    private func lastCut(withinRows rows: Int) -> Cut {
        // The first row that does not fit is needed too, because the word after a comma decides
        // whether a clause ends there.
        let words = wordsOfParagraph(throughRow: rows)

        // Start with an ellipsis after the last row. Each end of a sentence or clause replaces it.
        var cut = Cut(row: rows - 1, length: self[rows - 1].text.count, ending: "…")
        var sentenceSoFar: [Substring] = []
        for (word, next) in zip(words, words.dropFirst()) where word.row < rows {
            // A `·` separates the items of a list, each of which counts as a sentence.
            if word.text.endsSentence || next.text == "·" {
                cut = Cut(row: word.row, length: word.endOffset, ending: "")
                sentenceSoFar = []
                continue
            }

            sentenceSoFar.append(word.text)
            if Self.isClause(sentenceSoFar, before: next.text) {
                // A full stop replaces the comma, colon or semicolon.
                cut = Cut(row: word.row, length: word.endOffset - 1, ending: ".")
            }
        }
        return cut
    }

    /// Returns the words of the paragraph that continues into `lastRow`, from its start to the end
    /// of that row.
    private func wordsOfParagraph(throughRow lastRow: Int) -> [Word] {
        let endOfPreviousParagraph = self[..<lastRow].lastIndex { !$0.isContinued }
        let firstRow = endOfPreviousParagraph.map { $0 + 1 } ?? 0
        return (firstRow...lastRow).flatMap { row in
            self[row].text.split { $0 == " " }.map { Word(row: row, text: $0) }
        }
    }

    /// Returns true if `words`, the start of a sentence, seem able to stand alone: for example,
    /// "The link is cut;", or "The link is cut," if the `next` word is `so`.
    private static func isClause(_ words: [Substring], before next: Substring) -> Bool {
        let hasOpenBracket = words.count { $0.contains("(") } > words.count { $0.contains(")") }
        guard words.count >= minClauseWords, !hasOpenBracket else { return false }
        // A punctuation mark on its own ends nothing.
        guard let last = words.last, last.count > 1 else { return false }

        guard last.hasSuffix(",") else { return last.hasSuffix(";") || last.hasSuffix(":") }
        if ["so", "because", "which"].contains(next) { return true }

        // `and` counts only after the first comma. Later, it may end a list: "a, b, and c".
        return next == "and" && words.count { $0.hasSuffix(",") } == 1
    }
}

extension Substring {
    /// True if the word is the last of a sentence. A mark on its own, such as `?`, is the name of a
    /// key, and ends nothing.
    fileprivate var endsSentence: Bool { count > 1 && [".", "?", "!"].contains(where: hasSuffix) }
}
