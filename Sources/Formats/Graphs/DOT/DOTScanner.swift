/// Splits Graphviz's DOT language into tokens.
///
/// For example, `a -> "b c";` is a word, an edge operator, a quoted string and a symbol.
///
/// Unlike Graphviz, it takes `host-1` and `10.0.0.1` for one name each, and accepts typographic
/// quotation marks.
struct DOTScanner {
    struct Token {
        enum Kind: Equatable {
            /// A name, a number or a keyword, without quotes.
            case word
            /// A string such as `"New York"`.
            case quoted
            /// An HTML string such as `<<b>hub</b>>`.
            case html
            /// Any other single character, such as `{` or `=`.
            case symbol(Unicode.Scalar)
            /// The edge operator `->` or `--`.
            case edge(isDirected: Bool)
            case end
        }

        let kind: Kind
        /// The text without its quotes. Only escaped quotes and line breaks are decoded.
        let text: String
        let line: Int

        /// The keyword in lower case; nil for any other token.
        var keyword: String? {
            guard kind == .word, Self.keywordLengths.contains(text.utf8.count) else { return nil }
            let word = text.lowercased()
            return Self.keywords.contains(word) ? word : nil
        }

        /// True for a name or a value, which DOT's grammar calls an ID.
        var isID: Bool { kind == .quoted || kind == .html || (kind == .word && keyword == nil) }

        /// The lengths of the `keywords`, which rule out other words without lowercasing them.
        private static var keywordLengths: ClosedRange<Int> { 4...8 }
        private static let keywords: Set = [
            "strict", "graph", "digraph", "subgraph", "node", "edge",
        ]
    }

    // The lengths of two characters in UTF-8, in bytes.
    private static var noBreakSpaceLength: Int { 2 }
    private static var typographicQuoteLength: Int { 3 }

    private let bytes: [UInt8]
    /// The offset of the next byte to read.
    private(set) var position = 0
    /// The line of that byte, counted from 1.
    private var line = 1
    /// True if the last token can be the left side of an edge: a name, or the `}` of a subgraph.
    private var mayBeBeforeEdge = false

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    // MARK: Bytes

    /// Returns the byte that is `offset` bytes ahead, as the character with that code; nil beyond
    /// the end. UTF-8 is not decoded, so the byte 0xC2 is `"\u{C2}"`.
    private func peek(_ offset: Int = 0) -> Unicode.Scalar? {
        position + offset < bytes.count ? bytes[position + offset].ascii : nil
    }

    /// Moves past a byte that may be a line break.
    private mutating func advance() {
        if bytes[position].ascii == "\n" { line += 1 }
        position += 1
    }

    private var isAtNoBreakSpace: Bool { peek() == "\u{C2}" && peek(1) == "\u{A0}" }

    /// True at the UTF-8 bytes of one of “, ” and „.
    private var isAtTypographicQuote: Bool {
        peek() == "\u{E2}" && peek(1) == "\u{80}" && ("\u{9C}"..."\u{9E}").contains(peek(2) ?? " ")
    }

    /// True if the next byte can be part of a word, such as `host-1`, `-2.5` or `Zürich`.
    private var isInWord: Bool {
        switch peek() ?? " " {
        case "a"..."z", "A"..."Z", "0"..."9", "_", ".":
            return true
        case "-":
            // A hyphen belongs to the word unless it begins `--` or `->`, or a blank follows.
            let following = peek(1) ?? " "
            return following > " " && following != "-" && following != ">"
        case "\u{80}"...:
            // The byte is part of a character outside ASCII.
            return !isAtNoBreakSpace
        default:
            return false
        }
    }

    // MARK: Blanks

    /// Skips white space and comments: `# note`, `// note` and `/* note */`.
    mutating func skipBlanks() throws(GraphFileError) {
        while let character = peek() {
            if character <= " " {
                advance()
            } else if isAtNoBreakSpace {
                position += Self.noBreakSpaceLength
            } else if character == "#" || (character == "/" && peek(1) == "/") {
                skipToEndOfLine()
            } else if character == "/" && peek(1) == "*" {
                try skipBlockComment()
            } else {
                return
            }
        }
    }

    private mutating func skipToEndOfLine() {
        while let character = peek(), character != "\n" { position += 1 }
    }

    private mutating func skipBlockComment() throws(GraphFileError) {
        let startLine = line
        position += 2
        while peek() != "*" || peek(1) != "/" {
            guard peek() != nil else {
                throw GraphFileError("the comment is not closed: add '*/'", line: startLine)
            }
            advance()
        }
        position += 2
    }

    // MARK: Tokens

    /// Returns the next token. At the end of the file, each call returns an `end` token.
    mutating func next() throws(GraphFileError) -> Token {
        let token = try readToken()
        mayBeBeforeEdge = token.isID || token.kind == .symbol("}")
        return token
    }

    private mutating func readToken() throws(GraphFileError) -> Token {
        let lineBeforeBlanks = line
        try skipBlanks()
        guard let first = peek() else { return Token(kind: .end, text: "", line: lineBeforeBlanks) }

        let startLine = line
        if first == "\"" || isAtTypographicQuote {
            return Token(kind: .quoted, text: try readJoinedStrings(), line: startLine)
        }
        if first == "<" {
            // 'a <- b' and 'a <-> b' are mistakes, and not the start of an HTML string.
            let isLeftArrow = mayBeBeforeEdge && peek(1) == "-"
            if !isLeftArrow {
                return Token(kind: .html, text: try readJoinedStrings(), line: startLine)
            }
        }

        let start = position
        let kind = skipUnquotedToken(startingWith: first)
        let text = String(decoding: bytes[start..<position], as: UTF8.self)

        // Word processors turn '--' into a dash, which would otherwise be the name of a node.
        if kind == .word && ["–", "—", "→", "−"].contains(text) {
            throw GraphFileError("'\(text)' is not a link: write '--' or '->'", line: startLine)
        }
        return Token(kind: kind, text: text, line: startLine)
    }

    /// Moves past an edge operator (`->`), a word (`host-1`) or a symbol (`{`), and returns which
    /// of them it was.
    private mutating func skipUnquotedToken(startingWith first: Unicode.Scalar) -> Token.Kind {
        if first == "-" && (peek(1) == "-" || peek(1) == ">") {
            let isArrow = peek(1) == ">"
            position += 2
            return .edge(isDirected: isArrow)
        }

        let start = position
        while isInWord { position += 1 }
        if position > start { return .word }

        position += 1
        return .symbol(first)
    }

    // MARK: Strings

    /// Reads a quoted or HTML string, and those that `+` joins to it: `"New " + "York"`.
    private mutating func readJoinedStrings() throws(GraphFileError) -> String {
        var text = ""
        while true {
            text += try peek() == "<" ? readHTMLString() : readQuotedString()
            try skipBlanks()
            guard peek() == "+" else { return text }

            position += 1
            try skipBlanks()
            guard peek() == "\"" || peek() == "<" else {
                throw GraphFileError("expected a quoted string after '+'", line: line)
            }
        }
    }

    /// Reads a string such as `"a \"b\""` or `“a b”`, and returns the text between its quotes. A
    /// typographic quotation mark ends the string only if it began with one.
    private mutating func readQuotedString() throws(GraphFileError) -> String {
        let startLine = line
        let isTypographic = isAtTypographicQuote
        position += isTypographic ? Self.typographicQuoteLength : 1

        var text: [UInt8] = []
        while peek() != "\"" && !(isTypographic && isAtTypographicQuote) {
            guard peek() != nil else {
                throw GraphFileError("the string is not closed: add '\"'", line: startLine)
            }
            if peek() == "\\", let escaped = peek(1) {
                position += 1
                switch escaped {
                case "\n":
                    // The string continues in the next line.
                    break
                case "\"":
                    text.append(bytes[position])
                default:
                    // Names and labels decode the other escapes differently, so they stay.
                    text.append(UInt8(ascii: "\\"))
                    text.append(bytes[position])
                }
            } else {
                text.append(bytes[position])
            }
            advance()
        }

        position += peek() == "\"" ? 1 : Self.typographicQuoteLength
        return String(decoding: text, as: UTF8.self)
    }

    /// Reads a string such as `<<b>hub</b>>`, and returns the text between its outer brackets.
    private mutating func readHTMLString() throws(GraphFileError) -> String {
        let start = position
        let startLine = line
        var openBracketCount = 0
        repeat {
            guard let character = peek() else {
                throw GraphFileError("the HTML string is not closed: add '>'", line: startLine)
            }
            if character == "<" { openBracketCount += 1 }
            if character == ">" { openBracketCount -= 1 }
            advance()
        } while openBracketCount > 0
        return String(decoding: bytes[(start + 1)..<(position - 1)], as: UTF8.self)
    }
}
