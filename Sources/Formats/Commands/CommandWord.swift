/// A token of a command: a word, or a punctuation mark that counts as a word of its own.
///
/// With `nodeSeparators` as the punctuation, `cut n3|"New York"` has the words `cut`, `n3`, `|` and
/// `"New York"`. A quotation is never split.
package struct CommandWord: Hashable, Sendable {
    /// The punctuation between nodes.
    package static let nodeSeparators = "|>,"

    /// The word as it was written, with its quotes.
    package fileprivate(set) var text: String
    let isAfterSpace: Bool

    /// Splits `text` at whitespace. Each character of `punctuation` is a word of its own, with or
    /// without spaces around it.
    ///
    /// It splits by Unicode scalars, so that a combining accent cannot hide a quote or a comma.
    package static func split(_ text: String, punctuation: String = "") -> [CommandWord] {
        let scalars = text.unicodeScalars
        var words: [CommandWord] = []
        var isAfterSpace = false
        var isInWord = false

        var index = scalars.startIndex
        while index < scalars.endIndex {
            let scalar = scalars[index]
            let lastIndex = scalars.closingQuote(forOpeningAt: index) ?? index
            let piece = index..<scalars.index(after: lastIndex)
            index = piece.upperBound

            if scalar.properties.isWhitespace {
                isAfterSpace = true
                isInWord = false
                continue
            }

            let isPunctuation = punctuation.unicodeScalars.contains(scalar)
            if isPunctuation || !isInWord {
                words.append(CommandWord(text: "", isAfterSpace: isAfterSpace))
            }
            words[words.count - 1].text.unicodeScalars.append(contentsOf: scalars[piece])
            isAfterSpace = false
            isInWord = !isPunctuation
        }
        return words
    }
}

extension Collection<CommandWord> {
    /// The words as one text, with a space wherever whitespace was between them.
    package var text: String {
        var text = ""
        for word in self {
            if word.isAfterSpace, !text.isEmpty { text += " " }
            text += word.text
        }
        return text
    }
}
