/// A word or a sign of a command. Quotations such as `"New York"` are never split.
package struct CommandWord: Hashable, Sendable {
    /// The signs between nodes.
    package static let nodeSeparators = "|>,"

    /// The word as it was written, with its quotes.
    package fileprivate(set) var text: String
    /// True if whitespace comes before the word.
    let isAfterSpace: Bool

    /// Splits `text` at whitespace. Each of the `signs` is a word of its own, with or without
    /// spaces around it.
    ///
    /// It splits by Unicode scalars, so that a combining accent cannot hide a quote or a sign.
    package static func split(_ text: String, punctuation signs: String = "") -> [CommandWord] {
        let scalars = text.unicodeScalars
        var words: [CommandWord] = []
        var (index, isAfterSpace, isInWord) = (scalars.startIndex, false, false)
        while index < scalars.endIndex {
            let scalar = scalars[index]
            let end = scalars.index(after: scalars.closingQuote(forOpeningAt: index) ?? index)
            defer { index = end }
            if scalar.properties.isWhitespace {
                (isAfterSpace, isInWord) = (true, false)
                continue
            }
            let isSign = signs.unicodeScalars.contains(scalar)
            if isSign || !isInWord {
                words.append(CommandWord(text: "", isAfterSpace: isAfterSpace))
            }
            words[words.count - 1].text.unicodeScalars.append(contentsOf: scalars[index..<end])
            (isAfterSpace, isInWord) = (false, !isSign)
        }
        return words
    }
}

extension Collection<CommandWord> {
    /// The words as one text, with a space wherever whitespace was between them.
    package var text: String {
        reduce(into: "") { $0 += ($1.isAfterSpace && !$0.isEmpty ? " " : "") + $1.text }
    }
}
