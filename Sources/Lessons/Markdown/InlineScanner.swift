/// A position in the text of a block, and the inline tokens of Markdown that can be read there.
///
/// At the start of `$n^2$ messages`, `readMath()` returns `n^2` and moves past the second `$`.
/// Section numbers refer to CommonMark 0.31.2.
///
/// A `read` method that finds no token leaves the position where it was. A whole text takes linear
/// time: the search for a token's end either is known to succeed, or stops where the next token of
/// the same kind begins.
struct InlineScanner {
    let scalars: [Unicode.Scalar]
    var position = 0
    /// For each length, the index of the last run of that many backticks. A code span ends with as
    /// many backticks as it begins with, so this tells without a search whether a span is closed.
    private lazy var lastBacktickRuns: [Int: Int] = {
        var starts: [Int: Int] = [:]
        var index = 0
        while let start = scalars[index...].firstIndex(of: "`") {
            index = end(ofRunAt: start)
            starts[index - start] = start
        }
        return starts
    }()

    init(_ text: some StringProtocol) {
        // CommonMark replaces U+0000 (§2.3). So `InlineText` can use U+0000 as a mark of its own.
        scalars = String(text).unicodeScalars.map { $0 == "\0" ? "\u{FFFD}" : $0 }
    }

    var isAtEnd: Bool { position >= scalars.count }

    var currentScalar: Unicode.Scalar? { isAtEnd ? nil : scalars[position] }

    /// The scalar at `index`; a space beyond the ends of the text.
    subscript(index: Int) -> Unicode.Scalar {
        index >= 0 && index < scalars.count ? scalars[index] : " "
    }

    /// The scalars from a start up to the current position, rather than to the end of the text.
    subscript(range: PartialRangeFrom<Int>) -> ArraySlice<Unicode.Scalar> {
        scalars[range.lowerBound..<position]
    }

    /// Returns the index after the run of equal scalars that begins at `start`.
    func end(ofRunAt start: Int) -> Int { end(from: start) { $0 == scalars[start] } }

    func end(from start: Int, while isIncluded: (Unicode.Scalar) -> Bool) -> Int {
        var index = start
        while index < scalars.count, isIncluded(scalars[index]) { index += 1 }
        return index
    }

    /// Reads `literal` if the text continues with it.
    mutating func read(_ literal: String) -> Bool {
        guard currentScalar == literal.unicodeScalars.first,
            scalars[position...].starts(with: literal.unicodeScalars)
        else { return false }
        position += literal.unicodeScalars.count
        return true
    }

    /// Skips an escape such as `\*`, a run of backticks, or else one scalar.
    mutating func skipScalarOrToken() {
        if currentScalar == "`" {
            position = end(ofRunAt: position)
        } else if currentScalar == "\\", self[position + 1].isASCIIPunctuation {
            position += 2
        } else {
            position += 1
        }
    }

    /// Reads a code span such as `` `n - 1` `` (§6.1), and returns its content.
    mutating func readCodeSpan() -> String? {
        guard currentScalar == "`" else { return nil }

        // The span ends at the next run of as many backticks.
        let codeStart = end(ofRunAt: position)
        let backtickCount = codeStart - position
        guard let lastRun = lastBacktickRuns[backtickCount], lastRun > codeStart else { return nil }

        var codeEnd = codeStart
        var runLength: Int
        position = codeStart
        repeat {
            codeEnd = end(from: position) { $0 != "`" }
            position = end(ofRunAt: codeEnd)
            runLength = position - codeEnd
        } while runLength != backtickCount

        // A space at both ends is padding, which lets code begin or end with a backtick.
        let code = scalars[codeStart..<codeEnd].map { $0 == "\n" ? " " : $0 }
        let isPadded = code.first == " " && code.last == " " && code.contains { $0 != " " }
        return String(scalars: isPadded ? code.dropFirst().dropLast() : code[...])
    }

    /// Reads `open`, a text and `close`, as in `{max}`, and returns the text; nil if a second
    /// `open` comes before `close`.
    mutating func read(between open: Unicode.Scalar, _ close: Unicode.Scalar) -> String? {
        guard currentScalar == open else { return nil }
        let stop = end(from: position + 1) { $0 != open && $0 != close }
        guard self[stop] == close else { return nil }
        defer { position = stop + 1 }
        return String(scalars: scalars[position + 1..<stop])
    }

    /// Reads text such as `<br>`, and returns it without the brackets.
    mutating func readAngleBrackets() -> String? { read(between: "<", ">") }

    /// Reads the label of a link, such as `[SWIM]`, and returns it in lower case, with single
    /// spaces.
    mutating func readLabel() -> String? { read(between: "[", "]")?.normalizedLinkLabel }

    /// Reads a formula such as `$n^2$`, `$$n^2$$` or `` $`n^2`$ ``, and returns its TeX. Prices, as
    /// in `$5 or $6`, are no formula.
    mutating func readMath() -> String? {
        guard currentScalar == "$", !self[position - 1].isAlphanumeric else { return nil }

        // The formula ends at the next `$` that no backslash escapes.
        let dollarCount = self[position + 1] == "$" ? 2 : 1
        let start = position + dollarCount
        var stop = start
        while stop < scalars.count, scalars[stop] != "$" { stop += scalars[stop] == "\\" ? 2 : 1 }
        guard self[stop] == "$", self[stop + dollarCount - 1] == "$" else { return nil }

        var formula = scalars[start..<stop]
        if formula.count > 2, formula.first == "`", formula.last == "`" {
            formula = formula.dropFirst().dropLast()
        } else if dollarCount == 1, !formula.contains("\\") {
            // Without a TeX command, only the neighbors of the dollar signs tell a formula from two
            // prices. `$5 or $6` has a space before its second sign, and `$5/$6` a digit after it.
            let touchesBothSigns = !self[start].isSpace && !self[stop - 1].isSpace
            guard touchesBothSigns, !self[stop + 1].isAlphanumeric else { return nil }
        }
        guard !formula.isEmpty, !formula.contains("`") else { return nil }

        position = stop + dollarCount
        return String(scalars: formula)
    }

    // MARK: Links

    /// The limit on nested parentheses in a destination, which §6.3 allows for the sake of speed.
    private static var maxParenthesisDepth: Int { 32 }
    private static let titleOpeners = "\"'(".unicodeScalars

    private mutating func skipSpaces() { position = end(from: position, while: \.isSpace) }

    /// Skips the destination of a link, its title if it has one, and the spaces around them, as in
    /// `https://a.org "Title"` (§6.3). Returns false if they are malformed, and does not restore
    /// the position then.
    mutating func skipLinkTarget() -> Bool {
        skipSpaces()
        guard skipLinkDestination() else { return false }

        let destinationEnd = position
        skipSpaces()
        let followsSpace = position > destinationEnd
        if followsSpace, let opener = currentScalar, Self.titleOpeners.contains(opener) {
            guard skipLinkTitle(openedBy: opener) else { return false }
            skipSpaces()
        }
        return true
    }

    /// Skips `<my file.md>`, or a destination without spaces whose parentheses are balanced, such
    /// as `https://a.org/Gossip_(protocol)`.
    private mutating func skipLinkDestination() -> Bool {
        if currentScalar == "<" {
            guard let destination = readAngleBrackets() else { return false }
            return !destination.contains("\n")
        }

        var depth = 0
        while let scalar = currentScalar, !scalar.isSpace {
            if scalar == "(" {
                depth += 1
                guard depth <= Self.maxParenthesisDepth else { return false }
            } else if scalar == ")" {
                // An unmatched parenthesis ends the link.
                if depth == 0 { break }
                depth -= 1
            }
            skipScalarOrToken()
        }
        return depth == 0
    }

    /// Skips `"Title"`, `'Title'` or `(Title)`.
    private mutating func skipLinkTitle(openedBy opener: Unicode.Scalar) -> Bool {
        let closer = opener == "(" ? ")" : opener
        position += 1
        while let scalar = currentScalar, scalar != opener, scalar != closer {
            skipScalarOrToken()
        }

        guard currentScalar == closer else { return false }
        position += 1
        return true
    }
}

extension Unicode.Scalar {
    var isSpace: Bool {
        guard isASCII else { return properties.isWhitespace }
        return self == " " || (self >= "\t" && self <= "\r")
    }

    var isAlphanumeric: Bool { properties.isAlphabetic || properties.numericType != nil }

    var isASCIIPunctuation: Bool { self >= "!" && self <= "~" && !isAlphanumeric }

    /// True for punctuation as the rules for emphasis define it in CommonMark 0.29, on which
    /// GitHub's Markdown is based. Version 0.31.2 also counts symbols beyond ASCII.
    var isPunctuation: Bool {
        switch properties.generalCategory {
        case .connectorPunctuation, .dashPunctuation, .openPunctuation, .closePunctuation,
            .initialPunctuation, .finalPunctuation, .otherPunctuation:
            true
        default: isASCIIPunctuation
        }
    }
}

extension String {
    init(scalars: some Sequence<Unicode.Scalar>) { self.init(UnicodeScalarView(scalars)) }
}
