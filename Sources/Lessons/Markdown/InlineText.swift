import Formats
import Text

/// The text of a block as a terminal shows it: without styles and the targets of links, and with
/// characters in place of escapes, entities and TeX.
struct InlineText {
    /// The mark before and after the source of a placeholder in `text`. Markdown never has it.
    static let placeholderMark: Unicode.Scalar = "\0"

    /// The text, with a line feed at each hard line break.
    private(set) var text = ""
    private(set) var remarks: [LessonError] = []

    /// The text without line breaks, for a title or a summary.
    var title: String { text.onOneLine.trimmed.clipped.terminalEscaped }

    private struct Bracket {
        /// The index of `[` in the source, and its place in the output.
        let start: Int
        let place: Int
        let isImage: Bool
        /// The number of delimiter runs before it.
        let runCount: Int
    }

    private var source: InlineScanner
    private let labels: Set<String>
    private let isQuantity: ((String) -> Bool)?
    /// The scalars so far; nil for markup that has been removed.
    private var output: [Unicode.Scalar?] = []
    private var runs: [DelimiterRun] = []
    private var brackets: [Bracket] = []
    /// The index in the source of the latest link. A link has no link inside.
    private var latestLink = -1
    /// The remarks, by index in the source.
    private var notes: [(index: Int, message: String)] = []

    /// Reads `text`, which is that of `block` or one of its cells. It has placeholders only if
    /// `isQuantity` is given, which decides for braces that need not be a placeholder.
    init(_ text: String, in block: MarkdownBlock, isQuantity: ((String) -> Bool)? = nil) {
        let isPlain = !text.utf8.contains { Self.markupBytes[Int($0)] }
        (source, labels) = (InlineScanner(isPlain ? "" : text), block.definedLinkLabels)
        self.isQuantity = isQuantity
        while let scalar = source.currentScalar { read(scalar) }
        removeEmphasis(from: 0)
        self.text = (isPlain ? text : String(scalars: output.compactMap(\.self))).precomposed
        if let remark = self.text.remarkOnCombiningMark { note(remark, at: 0) }
        var (index, row) = (0, 0)
        for note in notes.sorted(by: { $0.index < $1.index }) {
            row += source.scalars[index..<note.index].count { $0 == "\n" }
            index = note.index
            let line = block.lineNumbers[min(row, block.lineNumbers.count - 1)]
            remarks.append(LessonError(line: line, note.message))
        }
    }

    /// Entry i is true if the byte i may be markup.
    private static let markupBytes = (0...UInt8.max).map { "`\\*_~[]<&${:\n\0".utf8.contains($0) }

    private mutating func emit(_ text: String) { output += text.unicodeScalars.map(\.self) }

    private mutating func note(_ message: String, at index: Int) { notes.append((index, message)) }

    /// Reads the markup that begins with `scalar`, or else the scalar itself.
    private mutating func read(_ scalar: Unicode.Scalar) {
        let start = source.position
        let shown: String? =
            switch scalar {
            case "\\": readEscape()
            case "\n": readLineBreak()
            case "`": source.readCodeSpan()
            case "$": readMath()
            case "&": readEntity()
            case "<": readAngleBrackets()
            case "{": readPlaceholder()
            case ":": readAfterColon()
            case "*", "_", "~": readDelimiterRun()
            case "[": readOpeningBracket()
            case "]": readClosingBracket()
            default: nil
            }
        guard let shown else {
            source.position = scalar == "`" ? source.end(ofRunAt: start) : start + 1
            for scalar in source[start...] { output.append(scalar) }
            return
        }
        emit(shown)
    }

    // MARK: Characters

    private mutating func readEscape() -> String? {
        let escaped = source[source.position + 1]
        guard escaped.isASCIIPunctuation || escaped == "\n" else { return nil }
        source.position += 2
        return String(escaped)
    }

    private mutating func readLineBreak() -> String {
        let isHard = source[source.position - 1] == " " && source[source.position - 2] == " "
        source.position += 1
        return isHard ? "\n" : " "
    }

    private mutating func readEntity() -> String? {
        let start = source.position
        let end = source.end(from: start + 1) { $0.isASCII && $0.isAlphanumeric || $0 == "#" }
        guard source[end] == ";", end > start + 2 else { return nil }
        let name = String(scalars: source.scalars[start + 1..<end])
        let text = "&\(name);".decodingCharacterReferences
        guard text.unicodeScalars.count == 1 else {
            note("the entity '&\(name.prefix(30));' is not known: write the character", at: start)
            return nil
        }
        source.position = end + 1
        return text == "\0" ? "\u{FFFD}" : text.onOneLine
    }

    /// Reads the rest of a bare URL, which has no markup. Remarks on an emoji such as `:smile:`.
    private mutating func readAfterColon() -> String? {
        let start = source.position
        if source[start - 1].isAlphanumeric, brackets.isEmpty, source.read("://") {
            var end = source.end(from: start) { !$0.isSpace && !"<{`".unicodeScalars.contains($0) }
            while "?!.,:*_~'\"".unicodeScalars.contains(source[end - 1]) { end -= 1 }
            source.position = end
            return String(scalars: source[start...])
        }
        let end = source.end(from: start + 1) { $0.properties.isLowercase || $0 == "_" }
        if source[start - 1].isSpace, end > start + 1, source[end] == ":",
            !source[end + 1].isAlphanumeric
        {
            note("the name of an emoji is shown as it is written: use the character", at: start)
        }
        return nil
    }

    // MARK: Placeholders and formulas

    /// Reads braces around a word, or around arithmetic on a metric. An unfinished placeholder has
    /// only the opening brace as its source.
    private mutating func readPlaceholder() -> String? {
        guard let isQuantity else { return nil }
        let start = source.position
        let first = source[source.end(from: start + 1) { $0 == " " }]
        let content = source.read(between: "{", "}")?.onOneLine
        if Character(first).isLetter || content.map(isQuantity) == true {
            if content == nil { source.position += 1 }
            return (content ?? "{").asPlaceholder
        }
        if let content, content.contains(where: \.isLetter),
            content.contains(where: "*/".contains)
        {
            note("'{\(content.prefix(30))}' is no arithmetic on metrics, so it is text", at: start)
        }
        return nil
    }

    private mutating func readMath() -> String? {
        let start = source.position
        guard let formula = source.readMath() else { return nil }
        let converter = TeXConverter(formula, isQuantity: isQuantity ?? { _ in false })
        if let remark = converter.remark { note(remark, at: start) }
        return converter.text
    }

    // MARK: HTML

    private mutating func readAngleBrackets() -> String? {
        let start = source.position
        guard let content = source.readAngleBrackets() else { return nil }
        let scheme = content.prefix { $0.isLetter || $0.isNumber || "+.-".contains($0) }
        let isAddress =
            scheme.count > 1 && scheme.first?.isLetter == true
            && content[scheme.endIndex...].first == ":"
            || content.split(separator: "@").count == 2 && content.contains(".")
        if isAddress, !content.contains(where: \.isWhitespace) { return content }
        guard let tag = HTMLTag(content) else { return nil }
        if tag.name == "br" { return "\n" }
        if tag.isPresentational { return tag.isBlock ? " " : "" }
        if !tag.isClosing, tag.name == "sub" || tag.name == "sup",
            case let from = source.position,
            case let end = source.end(from: from, while: { !"<{&".unicodeScalars.contains($0) })
        {
            source.position = end
            if source.read("</\(tag.name)>") {
                let script = String(scalars: source.scalars[from..<end]).onOneLine
                return TeXConverter.formatScript(script, isSuperscript: tag.name == "sup")
            }
        }
        if !tag.isClosing {
            note(
                "'<\(tag.name.prefix(30))>' is shown as it is written, but GitHub reads it as HTML: "
                    + "use Markdown, or put it between backticks", at: start)
        }
        return nil
    }

    // MARK: Emphasis and links

    private mutating func readDelimiterRun() -> String {
        let start = source.position
        source.position = source.end(ofRunAt: start)
        runs.append(DelimiterRun(start..<source.position, of: source, outputIndex: output.count))
        return String(scalars: source[start...])
    }

    /// Removes the marks of emphasis among the runs from `first` on. Marks stay if the text would
    /// mean something else without them.
    private mutating func removeEmphasis(from first: Int) {
        for pair in DelimiterRun.pairs(in: runs[first...]) {
            let (opener, closer) = (pair.opener, pair.closer)
            let isProduct = [opener, closer].allSatisfy { run in
                run.length == 1
                    && (run.precedingScalar.isAlphanumeric || run.precedingScalar == ")")
                    && (run.followingScalar.isAlphanumeric || run.followingScalar == "(")
            }
            if opener.mark == "~" {
                note("text cannot be struck through, so its tildes are shown", at: opener.start)
            } else if isProduct {
                note(
                    "GitHub shows the text between two stars in italics, without them: write \\*, "
                        + "or put spaces around a product's star", at: opener.start)
            } else {
                for place in pair.outputIndices { output[place] = nil }
            }
        }
        runs.removeSubrange(first...)
    }

    private mutating func readOpeningBracket() -> String? {
        let start = source.position
        if source[start + 1] == "^", let label = source.readLabel(), labels.contains(label) {
            return "[\(label.dropFirst())]"
        }
        let isImage = source[start - 1] == "!" && source[start - 2] != "\\" && output.last == "!"
        brackets.append(
            Bracket(start: start, place: output.count, isImage: isImage, runCount: runs.count))
        return nil
    }

    private mutating func readClosingBracket() -> String? {
        guard let bracket = brackets.popLast(), bracket.isImage || bracket.start > latestLink,
            readLinkTarget(of: bracket)
        else { return nil }
        removeEmphasis(from: bracket.runCount)
        guard bracket.isImage else {
            (output[bracket.place], latestLink) = (nil, bracket.start)
            return ""
        }
        output[bracket.place - 1] = nil
        note("an image cannot be shown: its description stands in its place", at: bracket.start)
        return "]"
    }

    /// Reads the `]` of a link, and its target or its label; returns false if it is no link.
    private mutating func readLinkTarget(of bracket: Bracket) -> Bool {
        let end = source.position + 1
        if source.read("]("), source.skipLinkTarget(), source.read(")") { return true }
        guard !labels.isEmpty else { return false }
        source.position = end
        if let label = source.readLabel(), !label.isEmpty { return labels.contains(label) }
        let after = source.position
        source.position = bracket.start
        let label = source.readLabel()
        source.position = after
        return label.map(labels.contains) ?? false
    }
}

extension String {
    /// The source of a placeholder between its marks.
    var asPlaceholder: String {
        "\(InlineText.placeholderMark)\(self)\(InlineText.placeholderMark)"
    }
}
