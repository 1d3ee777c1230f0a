/// A scanner for lists as people type them and as programs print them: `a: b, c` or `{0: [1, 2]}`.
///
/// It returns the tokens of one line at a time: for `a: [b]`, a word, a relation symbol, an opening
/// bracket, a word and a closing bracket. A *tuple* such as `(b, 3)` is one word. Other
/// parentheses between tokens are skipped, as are comments and the types that Go prints before its
/// values, such as `[]string`.
struct ListScanner {
    struct Token {
        enum Kind {
            /// A name, a number or a tuple. Text in quotes is one word, without the quotes.
            case word
            /// A colon, `=` or an arrow.
            case relationSymbol
            /// `,` or `;`.
            case comma
            /// `[` or `{`.
            case openingBracket
            /// `]` or `}`.
            case closingBracket
        }

        let kind: Kind
        var text: String
        let line: Int
        /// The number of bytes before the token in its line.
        let column: Int
        /// The number of brackets around the token. A bracket does not count itself.
        let depth: Int

        /// True for the symbol between a key and its value in a dictionary, as in `{a: 1}`.
        var isMemberSign: Bool {
            kind == .relationSymbol && (text == ":" || text == "=" || text == "=>")
        }
    }

    /// The relation symbols that need no spaces around them, as in `a->b`.
    private static let tightSymbols = ["<->", "-->", "->", "=>", "→", "="]
    /// The types of Go whose braces do not begin a value.
    private static let goTypesWithBraces = ["interface {}", "interface{}", "struct {}", "struct{}"]
    private static let goTypeStarts = ["map[", "[]"] + goTypesWithBraces

    private let bytes: [UInt8]
    private var position = 0
    private var line = 1
    private var lineStart = 0
    /// The number of open brackets; positive after a line whose bracket is never closed.
    private(set) var bracketDepth = 0

    /// Creates a scanner for UTF-8 whose lines end with LF.
    init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Returns the names and values in the first line of `text`: `{'weight': 3}` or `[delay=5]`.
    static func attributes(in text: String) -> [NeighborList.Attribute] {
        var scanner = ListScanner(Array(text.utf8))
        guard let tokens = scanner.nextLine() else { return [] }
        return tokens[...].attributes
    }

    /// Returns the tokens of the next line that has any; nil at the end. A line continues while a
    /// bracket is open.
    mutating func nextLine() -> [Token]? {
        var tokens: [Token] = []
        while position < bytes.count {
            if peek() == "\n" {
                position += 1
                line += 1
                lineStart = position
                if bracketDepth == 0 && !tokens.isEmpty { break }
            } else if isAtBlankOrLoneParenthesis {
                position += 1
            } else if isAtComment {
                while peek() != "\n" { position += 1 }
            } else if let end = endOfGoType {
                position = end
            } else {
                tokens.append(readToken())
            }
        }
        return tokens.isEmpty ? nil : tokens
    }

    // MARK: Skipped text

    /// True at white space, or at a parenthesis that does not begin a tuple.
    private var isAtBlankOrLoneParenthesis: Bool {
        let next = peek()
        return next <= " " || next == ")" || (next == "(" && closingParenthesisOfTuple == nil)
    }

    /// True at `#`, at `//`, or at a `%` that begins a line, except in the dictionary `%{a => b}`.
    private var isAtComment: Bool {
        switch peek() {
        case "#": true
        case "/": peek(1) == "/"
        case "%": position == lineStart && peek(1) != "{"
        default: false
        }
    }

    /// The offset at which to go on if a type of Go begins here; nil if none does.
    ///
    ///     map[string][]string{"a": …}     at the brace, which begins the value
    ///     []interface {}{"b"}             at the second `{`; the first belongs to the type
    ///     []string(nil)                   after `(nil)`
    ///     map[0:[1]]                      nil: a colon or a comma shows that this is a value
    private var endOfGoType: Int? {
        // The first letters of `goTypeStarts` rule out most tokens at once.
        guard "m[is".unicodeScalars.contains(peek()) else { return nil }

        var rest = bytes[position...].prefix(GraphBuilder.maximumNameLength)
        func prefixLength(among words: [String]) -> Int? {
            words.first { rest.starts(with: $0.utf8) }?.utf8.count
        }
        guard prefixLength(among: Self.goTypeStarts) != nil else { return nil }

        let nilValue = "(nil)".utf8
        while let next = rest.first {
            let canBeInType = next.ascii >= " " && !",:".utf8.contains(next)
            guard canBeInType else { return nil }

            if next.ascii == "{" { return rest.startIndex }
            if rest.starts(with: nilValue) { return rest.startIndex + nilValue.count }

            // Move on by one byte, or past a whole `interface {}`.
            rest = rest.dropFirst(prefixLength(among: Self.goTypesWithBraces) ?? 1)
        }
        return nil
    }

    // MARK: Tokens

    private mutating func readToken() -> Token {
        let column = position - lineStart
        let (kind, text) = readText()

        if kind == .closingBracket { bracketDepth = max(0, bracketDepth - 1) }
        let token = Token(kind: kind, text: text, line: line, column: column, depth: bracketDepth)
        if kind == .openingBracket { bracketDepth += 1 }
        return token
    }

    private mutating func readText() -> (kind: Token.Kind, text: String) {
        let first = peek()
        if first == "\"" || first == "'", let closingQuote = offset(ofClosing: first) {
            let text = String(decoding: bytes[(position + 1)..<closingQuote], as: UTF8.self)
            position = closingQuote + 1
            return (.word, text)
        }

        if let (kind, text) = punctuation {
            position += text.utf8.count
            return (kind, text)
        }

        let word = readWord()
        // numpy prints the number 3 in a list as `np.int64(3)`. Keep only the number.
        if word.hasPrefix("np."), let number = word.tupleComponents?.parts.first {
            return (.word, number)
        }
        let isArrow = EdgeListParser.arrows[word] != nil
        return (isArrow ? .relationSymbol : .word, word)
    }

    /// Reads up to white space or punctuation, except within a tuple: `b`, `b(3)` or `(b, 3)`.
    private mutating func readWord() -> String {
        let start = position
        repeat {
            // Jump to the last byte of a tuple, so that its commas and spaces do not end the word.
            if peek() == "(", let closing = closingParenthesisOfTuple { position = closing }
            position += 1
        } while peek() > " " && peek() != ")" && punctuation == nil
        return String(decoding: bytes[start..<position], as: UTF8.self)
    }

    /// The token at the position, unless that is a word.
    private var punctuation: (kind: Token.Kind, text: String)? {
        switch peek() {
        case "[", "{": return (.openingBracket, String(peek()))
        case "]", "}": return (.closingBracket, String(peek()))
        case ",", ";": return (.comma, String(peek()))
        case ":": return isColonAfterKey ? (.relationSymbol, ":") : nil
        // E2 is the first byte of `→`.
        case "<", "-", "=", "\u{E2}":
            let symbol = Self.tightSymbols.first { bytes[position...].starts(with: $0.utf8) }
            return symbol.map { (.relationSymbol, $0) }
        default: return nil
        }
    }

    /// True if the colon at the position follows a key. An address such as `fe80::` or `host:80` is
    /// one word.
    private var isColonAfterKey: Bool {
        let before = position > 0 ? bytes[position - 1].ascii : " "
        let after = peek(1)

        // `a: b`
        if after <= " " && before != ":" { return true }
        // `a:[b]`
        if "[{(\"'".unicodeScalars.contains(after) { return true }
        // `"a":b` or `a :b`, but not the address in `a ::1`
        return " )\"'".unicodeScalars.contains(before) && after != ":"
    }

    // MARK: Bytes

    /// The offset of the `)` that closes the `(` at the position; nil if there is none, or if a
    /// bracket opens between them.
    private var closingParenthesisOfTuple: Int? {
        guard let end = offset(ofClosing: ")") else { return nil }
        let isNested = bytes[(position + 1)..<end].contains(where: "([{".utf8.contains)
        return isNested ? nil : end
    }

    /// Returns the offset of the `mark` that closes the quote or parenthesis at the position. It
    /// must come in this line, within the length of a name, and before the opening mark repeats.
    private func offset(ofClosing mark: Unicode.Scalar) -> Int? {
        let opening = bytes[position]
        let rest = bytes[(position + 1)...].prefix(GraphBuilder.maximumNameLength + 1)
        let stop = rest.firstIndex { $0.ascii == mark || $0.ascii == "\n" || $0 == opening }
        guard let stop, bytes[stop].ascii == mark else { return nil }
        return stop
    }

    /// Returns the byte `offset` after the position, as a character; a line break beyond the end.
    private func peek(_ offset: Int = 0) -> Unicode.Scalar {
        position + offset < bytes.count ? bytes[position + offset].ascii : "\n"
    }
}
