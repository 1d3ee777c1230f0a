import Formats
import Lessons
import Text

// MARK: - Plain text

/// Getting plain text from what students send: HTML is converted, and documents are recognized so
/// that they can be refused.
extension String {
    /// True for the contents of a PDF, rich text, a ZIP archive, or a file that looks binary.
    var isBinaryOrRichText: Bool {
        // The first bytes of those three formats. Others may have a zero byte near the start.
        let signatures = ["%PDF", "{\\rtf", "PK\u{3}"]
        return signatures.contains { utf8.starts(with: $0.utf8) } || utf8.prefix(16).contains(0)
    }

    /// The text without the HTML of a mail, a chat program or a learning platform. Blocks become
    /// lines, and a quotation begins with `>`.
    ///
    /// Unknown tags stay, because `<ada>` may be the sender in a chat log.
    var withoutHTML: String {
        guard utf8.contains(where: "<&".utf8.contains) else { return self }

        // Matches `<p class="a">`, `</p>` or `<br/>`, and a line break, which counts as `<br>`.
        let tagOrLineBreak = #/<(?<slash>/?)(?<name>[A-Za-z][\w:]{0,9})(?:\s[^<>]{0,1000})?/?>|\n/#
        var quotationDepth = 0
        let text = replacing(tagOrLineBreak) { tag in
            let name = tag.name?.lowercased() ?? "br"
            if Self.inlineTags.contains(name) { return "" }
            guard Self.blockTags.contains(name) else { return String(self[tag.range]) }

            if name == "blockquote" {
                let isClosing = tag.slash == "/"
                quotationDepth = isClosing ? max(0, quotationDepth - 1) : quotationDepth + 1
            }
            return quotationDepth > 0 ? "\n> " : "\n"
        }
        return text.decodingCharacterReferences
    }

    /// The tags that are removed without a trace.
    private static let inlineTags: Set = [
        "span", "code", "strong", "em", "font", "a", "b", "i", "u", "tt", "o:p", "wbr",
    ]
    /// The tags that begin a new line.
    private static let blockTags: Set = [
        "p", "br", "div", "li", "pre", "ul", "ol", "blockquote", "html", "head", "title", "meta",
        "body", "h1", "h2", "h3", "h4",
    ]
}

// MARK: - List markers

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

// MARK: - Names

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
