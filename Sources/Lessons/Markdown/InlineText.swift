import Formats
import Text

/// The text of a block as a terminal shows it: without styles and the targets of links, and with
/// characters in place of escapes, entities and TeX. `*Push* takes $n^2$ [rounds](a.md)`
/// becomes `Push takes n² rounds`.
///
/// A placeholder of `Prose`, such as `{max}`, stays in the text between two `placeholderMark`s. The
/// `remarks` tell the author about markup that cannot be shown.
///
/// One pass copies the source to `output`. Only later text shows whether a `*` or a `[` is markup,
/// so it is copied too, and erased once its partner is found. Until then, a `[` waits in
/// `brackets`, and a *delimiter run*, such as `*`, `__` or `~~`, waits in `runs`. Section numbers
/// refer to CommonMark 0.31.2.
struct InlineText {
    /// The mark that replaces each brace of a placeholder in `text`. `InlineScanner` replaces any
    /// U+0000 in the source.
    static let placeholderMark: Unicode.Scalar = "\0"

    /// The text, with a line feed at each hard line break.
    private(set) var text = ""
    private(set) var remarks: [LessonError] = []

    /// The text on one line, limited in length and safe to print, for a title or a summary.
    var title: String { text.onOneLine.trimmed.clipped.terminalEscaped }

    /// A `[` that may begin a link or an image.
    private struct Bracket {
        /// The places of the `[` in `source` and in `output`.
        let sourceIndex: Int
        let outputIndex: Int
        let isImage: Bool
        /// The index in `runs` that the first delimiter run after the `[` gets.
        let firstRunIndex: Int
    }

    /// A remark whose line is not yet known.
    private struct Note {
        let sourceIndex: Int
        let message: String
    }

    /// The text with its markup, and the position in it.
    private var source: InlineScanner
    /// The labels that the file defines, such as `swim` for `[swim]: https://a.org`.
    private let definedLabels: Set<String>
    /// Returns true if a text in braces, such as `2 * max`, is a metric or arithmetic on metrics.
    /// It is nil if the text cannot have placeholders.
    private let isQuantity: ((String) -> Bool)?
    /// The scalars so far; nil for markup that has been removed.
    private var output: [Unicode.Scalar?] = []
    private var runs: [DelimiterRun] = []
    private var brackets: [Bracket] = []
    /// The index in the source of the latest link's `[`; -1 before the first link.
    private var latestLinkIndex = -1
    private var notes: [Note] = []

    /// Entry i is true if the byte i may be markup.
    private static let markupBytes = (0...UInt8.max).map { "`\\*_~[]<&${:\n\0".utf8.contains($0) }
    /// The starts of a tag, a placeholder and a code span, which end a bare URL.
    private static let urlTerminators = "<{`".unicodeScalars
    /// The punctuation that belongs to the sentence if a bare URL ends with it.
    private static let trailingPunctuation = "?!.,:*_~'\"".unicodeScalars
    /// The starts of a tag, a placeholder and an entity, which end the text in `<sub>` or `<sup>`.
    private static let scriptTerminators = "<{&".unicodeScalars

    /// Reads `text`, which is the whole text of `block`, or one cell if `block` is a table's row.
    init(_ text: String, in block: MarkdownBlock, isQuantity: ((String) -> Bool)? = nil) {
        // A text without markup needs no scanning, so its scanner stays empty.
        let isPlain = !text.utf8.contains { Self.markupBytes[Int($0)] }
        source = InlineScanner(isPlain ? "" : text)
        definedLabels = block.definedLinkLabels
        self.isQuantity = isQuantity

        let shown = isPlain ? text : readWholeSource()

        // The screen omits combining marks, so `e` with a separate accent must become `é`.
        self.text = shown.precomposed
        if let remark = self.text.remarkOnCombiningMark { note(remark, at: 0) }
        addRemarks(lineNumbers: block.lineNumbers)
    }

    private mutating func readWholeSource() -> String {
        while let scalar = source.currentScalar { read(scalar) }
        removeEmphasis(fromRun: 0)
        return String(scalars: output.compactMap(\.self))
    }

    private func scalarsRead(since start: Int) -> ArraySlice<Unicode.Scalar> { source[start...] }

    private mutating func note(_ message: String, at index: Int) {
        notes.append(Note(sourceIndex: index, message: message))
    }

    private mutating func addRemarks(lineNumbers: [Int]) {
        var index = 0
        var lineBreakCount = 0
        for note in notes.sorted(by: { $0.sourceIndex < $1.sourceIndex }) {
            lineBreakCount += source.scalars[index..<note.sourceIndex].count { $0 == "\n" }
            index = note.sourceIndex
            let line = lineNumbers[min(lineBreakCount, lineNumbers.count - 1)]
            remarks.append(LessonError(line: line, note.message))
        }
    }

    /// Reads the markup that begins with `scalar`, or else the scalar itself.
    ///
    /// Each reader returns the text to show, or nil if the scalar is to be copied. A reader that
    /// returns nil need not restore the position.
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
            case ":": readColon()
            case "*", "_", "~": readDelimiterRun()
            case "[": readOpeningBracket()
            case "]": readClosingBracket()
            default: nil
            }

        if let shown {
            output += shown.unicodeScalars.map(\.self)
        } else {
            // Backticks that open no code span are copied as a whole run. Otherwise, the rest of
            // the run could open a shorter span.
            source.position = scalar == "`" ? source.end(ofRunAt: start) : start + 1
            for copied in scalarsRead(since: start) { output.append(copied) }
        }
    }

    // MARK: Characters

    /// Reads `\*` (§2.4), or the hard line break of a backslash at the end of a line (§6.7).
    private mutating func readEscape() -> String? {
        let escaped = source[source.position + 1]
        guard escaped.isASCIIPunctuation || escaped == "\n" else { return nil }
        source.position += 2
        return String(escaped)
    }

    /// Reads a line break, which is shown as a space unless it follows two spaces (§6.7).
    private mutating func readLineBreak() -> String {
        let isHard = source[source.position - 1] == " " && source[source.position - 2] == " "
        source.position += 1
        return isHard ? "\n" : " "
    }

    /// Reads `&le;` or `&#65;` (§2.5).
    private mutating func readEntity() -> String? {
        let start = source.position
        let end = source.end(from: start + 1) { ($0.isASCII && $0.isAlphanumeric) || $0 == "#" }
        let nameLength = end - (start + 1)
        guard source[end] == ";", nameLength >= 2 else { return nil }

        let name = String(scalars: source.scalars[start + 1..<end])
        // A known entity becomes one scalar, and an unknown one stays as it is.
        let text = "&\(name);".decodingCharacterReferences
        guard text.unicodeScalars.count == 1 else {
            note("the entity '&\(name.prefix(30));' is not known: write the character", at: start)
            return nil
        }
        source.position = end + 1

        // `&#0;` must not produce the `placeholderMark`.
        return text == "\0" ? "\u{FFFD}" : text.onOneLine
    }

    /// Reads the rest of a bare URL, such as `://a.org/x_y`, which has no markup. Remarks on an
    /// emoji such as `:smile:`.
    private mutating func readColon() -> String? {
        let start = source.position
        // In `[https://a.org](b)`, a bare URL would swallow the `](b)` that ends the link.
        let isOutsideBrackets = brackets.isEmpty
        if source[start - 1].isAlphanumeric, isOutsideBrackets, source.read("://") {
            var end = source.end(from: start) { !$0.isSpace && !Self.urlTerminators.contains($0) }
            while Self.trailingPunctuation.contains(source[end - 1]) { end -= 1 }
            source.position = end
            return String(scalars: scalarsRead(since: start))
        }

        // `:smile:` counts as an emoji only if it is a word of its own.
        let nameEnd = source.end(from: start + 1) { $0.properties.isLowercase || $0 == "_" }
        let isNameBetweenColons = nameEnd > start + 1 && source[nameEnd] == ":"
        if isNameBetweenColons, source[start - 1].isSpace, !source[nameEnd + 1].isAlphanumeric {
            note("the name of an emoji is shown as it is written: use the character", at: start)
        }
        return nil
    }

    // MARK: Placeholders and formulas

    /// Reads braces around a word, as in `{max}`, or around arithmetic on a metric, as in
    /// `{2 * max}`.
    private mutating func readPlaceholder() -> String? {
        guard let isQuantity else { return nil }

        let start = source.position
        let firstNonSpace = source[source.end(from: start + 1) { $0 == " " }]
        let beginsWithLetter = Character(firstNonSpace).isLetter
        guard let content = source.read(between: "{", "}")?.onOneLine else {
            // `{max` lacks its closing brace. The `{` becomes an invalid placeholder, so that the
            // mistake is reported later, when the placeholders are parsed.
            guard beginsWithLetter else { return nil }
            source.position += 1
            return "{".asPlaceholder
        }
        if beginsWithLetter || isQuantity(content) { return content.asPlaceholder }

        // `{2 * typo}` looks like arithmetic, but names no metric.
        let hasOperator = content.contains { $0 == "*" || $0 == "/" }
        if hasOperator, content.contains(where: \.isLetter) {
            note("'{\(content.prefix(30))}' is no arithmetic on metrics, so it is text", at: start)
        }
        return nil
    }

    /// Reads `$n^2$`.
    private mutating func readMath() -> String? {
        let start = source.position
        guard let formula = source.readMath() else { return nil }
        let converter = TeXConverter(formula, isQuantity: isQuantity ?? { _ in false })
        if let remark = converter.remark { note(remark, at: start) }
        return converter.text
    }

    // MARK: HTML

    /// Reads an autolink such as `<https://a.org>` (§6.5), or a tag such as `<kbd>` (§6.6).
    private mutating func readAngleBrackets() -> String? {
        let start = source.position
        guard let content = source.readAngleBrackets() else { return nil }
        if Self.isAutolink(content) { return content }

        guard let tag = HTMLTag(content) else { return nil }
        if tag.name == "br" { return "\n" }

        // A tag for style, such as `<b>`, is left out. One for layout, such as `<p>`, leaves a
        // space.
        if tag.isPresentational { return tag.isBlock ? " " : "" }

        // Other tags stay as they are, except `<sub>` and `<sup>`. Only an opening tag gets a
        // remark.
        if tag.isClosing { return nil }
        if let script = readSubOrSuperscript(after: tag) { return script }

        note(
            "'<\(tag.name.prefix(30))>' is shown as it is written, but GitHub reads it as HTML: "
                + "use Markdown, or put it between backticks", at: start)
        return nil
    }

    /// Returns true for a URI such as `https://a.org`, or a mail address such as `me@a.org`.
    private static func isAutolink(_ text: String) -> Bool {
        guard !text.contains(where: \.isWhitespace) else { return false }

        let scheme = text.prefix { $0.isLetter || $0.isNumber || "+.-".contains($0) }
        let isScheme = scheme.count > 1 && scheme[scheme.startIndex].isLetter
        if isScheme, text[scheme.endIndex...].first == ":" { return true }

        return text.split(separator: "@").count == 2 && text.contains(".")
    }

    /// Reads `2</sup>` after `<sup>`, and returns `²`; likewise after `<sub>`.
    private mutating func readSubOrSuperscript(after tag: HTMLTag) -> String? {
        guard tag.name == "sub" || tag.name == "sup" else { return nil }

        let start = source.position
        let end = source.end(from: start) { !Self.scriptTerminators.contains($0) }
        source.position = end
        guard source.read("</\(tag.name)>") else { return nil }

        let script = String(scalars: source.scalars[start..<end]).onOneLine
        return TeXConverter.formatScript(script, isSuperscript: tag.name == "sup")
    }

    // MARK: Emphasis and links

    /// Reads a run such as `**`, which `removeEmphasis` may erase later (§6.2).
    private mutating func readDelimiterRun() -> String {
        let start = source.position
        source.position = source.end(ofRunAt: start)
        runs.append(DelimiterRun(start..<source.position, of: source, outputIndex: output.count))
        return String(scalars: scalarsRead(since: start))
    }

    /// Pairs the `runs` from the index `first` on, and erases the marks of each pair. The marks of
    /// `~~wrong~~` and of `2*n*m` stay, because the text would mean something else without them.
    private mutating func removeEmphasis(fromRun first: Int) {
        for pair in DelimiterRun.pairs(in: runs[first...]) {
            let opener = pair.opener
            if opener.mark == "~" {
                note("text cannot be struck through, so its tildes are shown", at: opener.start)
            } else if Self.looksLikeMultiplication(opener),
                Self.looksLikeMultiplication(pair.closer)
            {
                note(
                    "GitHub shows the text between two stars in italics, without them: write \\*, "
                        + "or put spaces around a product's star", at: opener.start)
            } else {
                for index in pair.outputIndices { output[index] = nil }
            }
        }
        runs.removeSubrange(first...)
    }

    /// Returns true for a single mark between two factors, as in `2*n` or `(a+b)*(c+d)`.
    private static func looksLikeMultiplication(_ run: DelimiterRun) -> Bool {
        let followsFactor = run.precedingScalar.isAlphanumeric || run.precedingScalar == ")"
        let precedesFactor = run.followingScalar.isAlphanumeric || run.followingScalar == "("
        return run.length == 1 && followsFactor && precedesFactor
    }

    /// Reads the reference to a footnote, `[^1]`, or records a `[` that may begin a link.
    private mutating func readOpeningBracket() -> String? {
        let start = source.position
        if source[start + 1] == "^", let label = source.readLabel(), definedLabels.contains(label) {
            let withoutCaret = label.dropFirst()
            return "[\(withoutCaret)]"
        }

        // `![` begins an image, unless its `!` is escaped or did not reach the output.
        let isImage = source[start - 1] == "!" && source[start - 2] != "\\" && output.last == "!"
        brackets.append(
            Bracket(
                sourceIndex: start, outputIndex: output.count, isImage: isImage,
                firstRunIndex: runs.count))
        return nil
    }

    /// Reads the end of a link (§6.3) or an image (§6.4): `[a](b)` becomes `a`, and `![a](b)`
    /// becomes `[a]`.
    private mutating func readClosingBracket() -> String? {
        guard let bracket = brackets.popLast() else { return nil }

        // An image may contain a link, but a link may not: in `[a [b](c)](d)`, only `b` is a link.
        let enclosesLink = bracket.sourceIndex <= latestLinkIndex
        if enclosesLink && !bracket.isImage { return nil }
        guard readLinkTarget(of: bracket) else { return nil }

        // Emphasis cannot cross the brackets, so the runs between them are paired now.
        removeEmphasis(fromRun: bracket.firstRunIndex)
        if bracket.isImage {
            // An image keeps both brackets, and loses its `!`.
            let indexOfExclamationMark = bracket.outputIndex - 1
            output[indexOfExclamationMark] = nil
            let message = "an image cannot be shown: its description stands in its place"
            note(message, at: bracket.sourceIndex)
            return "]"
        }

        // A link loses both brackets: the `[` is erased, and nothing is shown for the rest.
        output[bracket.outputIndex] = nil
        latestLinkIndex = bracket.sourceIndex
        return ""
    }

    /// Reads the `]` of a link, and its target or its label; returns false if it is no link.
    private mutating func readLinkTarget(of bracket: Bracket) -> Bool {
        let afterBracket = source.position + 1

        // `[text](https://a.org)`
        if source.read("]("), source.skipLinkTarget(), source.read(")") { return true }
        guard !definedLabels.isEmpty else { return false }

        // `[text][label]`
        source.position = afterBracket
        if let label = source.readLabel(), !label.isEmpty { return definedLabels.contains(label) }

        // `[label][]` or `[label]`. The link ends here, after its `[]` if it has one. Its text is
        // the label, so go back to read that text.
        let linkEnd = source.position
        source.position = bracket.sourceIndex
        guard let label = source.readLabel() else { return false }
        source.position = linkEnd
        return definedLabels.contains(label)
    }
}

extension String {
    /// The text, such as `max`, between two placeholder marks.
    var asPlaceholder: String {
        "\(InlineText.placeholderMark)\(self)\(InlineText.placeholderMark)"
    }
}
