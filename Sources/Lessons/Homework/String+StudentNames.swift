import Lessons
import Text

/// Telling a student's name from the text around it.
///
/// There is no list of the class, so `Ada Lovelace` is taken for a name only because it does not
/// look like a sentence (`here is my answer`) or a title (`Homework 3`).
extension String {
    /// True for a few words that do not look like a sentence, a title, or the command with which a
    /// solution is handed in: `shortcut --solution 'link n0 n6'`.
    var mayBeStudentName: Bool {
        let words = prefix(Self.examinedLength).split { $0.isWhitespace || $0 == "," }
        guard let firstWord = words.first, words.count <= Self.maxWordsInName else { return false }
        guard contains(where: { $0.isLetter || $0.isNumber }) else { return false }

        let isSentence =
            contains(where: "!?".contains) || Self.sentenceOpenings.contains(firstWord.lowercased())
            || words.contains(where: Self.sentenceWords.contains)
        let isCommand = containsBytes(SolutionScanner.solutionOption)
        return !isSentence && !isCommand && !ColumnHeading(self).isTitle
    }

    /// The parts of `Ada <ada@example.org>`. The address stands in for a missing name.
    var nameAndAddress: (name: String, address: String) {
        let words = replacing("mailto:", with: "").split { " \t<>\"[]()".contains($0) }
        let address = String(words.last { $0.contains("@") } ?? "")
        let name = words.filter { $0 != address }.joined(separator: " ")
        return (name.isEmpty ? address : name, address)
    }

    /// The text without double quotes, backticks and `$`, and without bullets, dashes and the
    /// signs of a shell's prompt at its ends: `Ada` for `- "Ada":`.
    var withoutQuotesAndBullets: String {
        // U+200E is the invisible left-to-right mark.
        let decorations = " \t-:,*•~>%❯→\u{200E}".unicodeScalars
        let unquoted = unicodeScalars.filter { !"\"`$".unicodeScalars.contains($0) }
        let rest = unquoted.drop { decorations.contains($0) }
        guard let last = rest.lastIndex(where: { !decorations.contains($0) }) else { return "" }
        return String(rest[...last])
    }

    private static var maxWordsInName: Int { 6 }
    /// The number of characters that are split into words.
    private static var examinedLength: Int { 200 }

    /// Words that begin a sentence, in upper or lower case.
    private static let sentenceOpenings: Set<String> = [
        "i", "i'm", "hi", "hello", "dear", "thanks", "sorry", "please", "here", "here's", "ok",
        "regards",
    ]
    /// Words that mark a sentence wherever they stand, but only in lower case.
    private static let sentenceWords: Set<Substring> = [
        "is", "are", "was", "my", "mine", "the", "this", "it", "not", "no", "for", "you", "to",
        "joined", "left", "added", "wrote",
    ]
}
