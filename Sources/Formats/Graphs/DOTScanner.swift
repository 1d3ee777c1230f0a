import Text

/// Splits Graphviz's DOT language into tokens.
///
/// Unlike Graphviz, it takes `host-1` and `10.0.0.1` for one name each, and accepts typographic
/// quotation marks.
struct DOTScanner {
    struct Token {
        enum Kind: Equatable {
            case word
            case quoted
            case html
            case symbol(Unicode.Scalar)
            case edge(isDirected: Bool)
            case end
        }

        let kind: Kind
        /// The text without its quotes. Of the escapes, only `\"` is decoded.
        let text: String
        let line: Int

        /// The keyword in lower case; nil for any other token.
        var keyword: String? {
            guard kind == .word, (4...8).contains(text.utf8.count) else { return nil }
            let word = text.lowercased()
            return Self.keywords.contains(word) ? word : nil
        }

        /// True for a name or a value.
        var isID: Bool { kind == .quoted || kind == .html || kind == .word && keyword == nil }

        private static let keywords: Set = [
            "strict", "graph", "digraph", "subgraph", "node", "edge",
        ]
    }

    private let bytes: [UInt8]
    private(set) var position = 0
    private var line = 1

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    private func peek(_ offset: Int = 0) -> Unicode.Scalar? {
        position + offset < bytes.count ? bytes[position + offset].ascii : nil
    }

    private mutating func advance() {
        if bytes[position] == 0x0A { line += 1 }
        position += 1
    }

    private var isAtNoBreakSpace: Bool { peek() == "\u{C2}" && peek(1) == "\u{A0}" }

    /// True at one of “, ” and „.
    private var isAtTypographicQuote: Bool {
        peek() == "\u{E2}" && peek(1) == "\u{80}" && ("\u{9C}"..."\u{9E}").contains(peek(2) ?? " ")
    }

    /// Skips white space and comments.
    mutating func skipBlanks() throws(GraphFileError) {
        while let character = peek() {
            if character <= " " {
                advance()
            } else if isAtNoBreakSpace {
                position += 2
            } else if character == "#" || character == "/" && peek(1) == "/" {
                while peek() ?? "\n" != "\n" { position += 1 }
            } else if character == "/" && peek(1) == "*" {
                let start = line
                position += 2
                while peek() != "*" || peek(1) != "/" {
                    guard peek() != nil else {
                        throw GraphFileError("the comment is not closed: add '*/'", line: start)
                    }
                    advance()
                }
                position += 2
            } else {
                return
            }
        }
    }

    mutating func next() throws(GraphFileError) -> Token {
        let previousLine = line
        try skipBlanks()
        guard let character = peek() else { return Token(kind: .end, text: "", line: previousLine) }
        let (start, line) = (position, line)
        if character == "\"" || isAtTypographicQuote {
            return Token(kind: .quoted, text: try readQuoted(), line: line)
        }
        if character == "<" && peek(1) != "-" {
            return Token(kind: .html, text: try readHTML(), line: line)
        }
        let kind: Token.Kind
        if character == "-" && (peek(1) == "-" || peek(1) == ">") {
            kind = .edge(isDirected: peek(1) == ">")
            position += 2
        } else {
            while isInWord { position += 1 }
            kind = position > start ? .word : .symbol(character)
            position = max(position, start + 1)
        }
        let text = String(decoding: bytes[start..<position], as: UTF8.self)
        // Word processors turn '--' into a dash, which would otherwise be the name of a node.
        guard kind != .word || !["–", "—", "→", "−"].contains(text) else {
            throw GraphFileError("'\(text)' is not a link: write '--' or '->'", line: line)
        }
        return Token(kind: kind, text: text, line: line)
    }

    private var isInWord: Bool {
        switch peek() ?? " " {
        case "a"..."z", "A"..."Z", "0"..."9", "_", ".": true
        case "-": (peek(1) ?? " ") > " " && peek(1) != "-" && peek(1) != ">"
        case "\u{80}"...: !isAtNoBreakSpace
        default: false
        }
    }

    /// Reads a quoted string, and those that `+` joins to it.
    private mutating func readQuoted() throws(GraphFileError) -> String {
        var text: [UInt8] = []
        while true {
            let (start, isTypographic) = (line, isAtTypographicQuote)
            position += isTypographic ? 3 : 1
            while peek() != "\"" && !(isTypographic && isAtTypographicQuote) {
                guard peek() != nil else {
                    throw GraphFileError("the string is not closed: add '\"'", line: start)
                }
                if peek() == "\\", let escaped = peek(1) {
                    position += 1
                    if escaped != "\"" && escaped != "\n" { text.append(0x5C) }
                    if escaped != "\n" { text.append(bytes[position]) }
                } else {
                    text.append(bytes[position])
                }
                advance()
            }
            position += peek() == "\"" ? 1 : 3
            try skipBlanks()
            guard peek() == "+" else { return String(decoding: text, as: UTF8.self) }
            position += 1
            try skipBlanks()
            guard peek() == "\"" else {
                throw GraphFileError("expected a quoted string after '+'", line: line)
            }
        }
    }

    private mutating func readHTML() throws(GraphFileError) -> String {
        let (start, startLine) = (position, line)
        var depth = 0
        repeat {
            guard let character = peek() else {
                throw GraphFileError("the HTML string is not closed: add '>'", line: startLine)
            }
            depth += character == "<" ? 1 : character == ">" ? -1 : 0
            advance()
        } while depth > 0
        return String(decoding: bytes[start + 1..<position - 1], as: UTF8.self)
    }
}

extension DOTScanner.Token {
    /// The text as the name of a node.
    var name: String {
        kind == .quoted
            ? text.replacingBytes(of: "\\\\", with: "\\").decodingCharacterReferences : text
    }

    /// Returns the text as the label of the node called `name`: in one line, without markup.
    func label(ofNode name: String) -> String {
        var (result, isEscaped, isInTag) = ([UInt8](), false, false)
        for byte in text.utf8 where result.count < 1 << 16 {
            if kind == .html {
                if byte.ascii == "<" { isInTag = true }
                if !isInTag { result.append(byte) }
                if isInTag && byte.ascii == ">" {
                    isInTag = false
                    result.append(0x20)
                }
            } else if isEscaped {
                switch byte.ascii {
                case "N": result += name.utf8
                case "n", "l", "r": result.append(0x20)
                default: result.append(byte)
                }
                isEscaped = false
            } else if byte.ascii == "\\" {
                isEscaped = true
            } else {
                result.append(byte)
            }
        }
        let label = String(decoding: result, as: UTF8.self)
        guard result.contains(0x26) else { return label }
        let entities = [("lt", "<"), ("gt", ">"), ("quot", "\""), ("nbsp", " "), ("amp", "&")]
        return entities.reduce(label.decodingCharacterReferences) {
            $0.replacingBytes(of: "&\($1.0);", with: $1.1)
        }
    }
}

extension String {
    /// The text without the references that `dotText` writes: those to control characters, such as
    /// `&#155;`, and the one for an ampersand before a number sign.
    fileprivate var decodingCharacterReferences: String {
        guard utf8.contains(0x26) else { return self }
        return replacing(/&#([0-9]{1,7});/.matchingSemantics(.unicodeScalar)) { match in
            let scalar = UInt32(match.output.1).flatMap { Unicode.Scalar($0) } ?? " "
            return scalar.isTerminalControl || scalar == "\n"
                ? String(scalar) : String(match.output.0)
        }.replacingBytes(of: "&#38;#", with: "&#")
    }
}
