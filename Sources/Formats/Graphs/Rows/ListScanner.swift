/// A scanner for lists as people type them and as programs print them: `a: b, c` or `{0: [1, 2]}`.
struct ListScanner {
    struct Token {
        enum Kind { case word, relationSymbol, comma, openingBracket, closingBracket }

        let kind: Kind
        var text: String
        let line: Int
        let column: Int
        /// The number of brackets around the token. A bracket does not count itself.
        let depth: Int
    }

    /// The signs that need no spaces around them.
    private static let tightSigns = ["<->", "-->", "->", "=>", "→", "="]
    /// The types of Go whose braces do not begin a value.
    private static let goTypesWithBraces = ["interface {}", "interface{}", "struct {}", "struct{}"]

    private let bytes: [UInt8]
    private var position = 0
    private var line = 1
    private var lineStart = 0
    /// The number of open brackets; positive after a line whose bracket is never closed.
    private(set) var bracketDepth = 0

    /// Creates a scanner for UTF-8 whose lines end with LF.
    init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Returns the tokens of the next line that has any; nil at the end. A line continues while a
    /// bracket is open.
    mutating func nextLine() -> [Token]? {
        var tokens: [Token] = []
        while position < bytes.count {
            let next = peek()
            if next == "\n" {
                (position, line, lineStart) = (position + 1, line + 1, position + 1)
                if bracketDepth == 0 && !tokens.isEmpty { break }
            } else if next <= " " || next == ")" || next == "(" && endOfTuple == nil {
                position += 1
            } else if next == "#" || next == "/" && peek(1) == "/"
                || next == "%" && position == lineStart && peek(1) != "{"
            {
                while peek() != "\n" { position += 1 }
            } else if let end = endOfGoType {
                position = end
            } else {
                tokens.append(readToken())
            }
        }
        return tokens.isEmpty ? nil : tokens
    }

    private mutating func readToken() -> Token {
        let start = position
        let (kind, text) = readText()
        if kind == .closingBracket { bracketDepth = max(0, bracketDepth - 1) }
        defer { if kind == .openingBracket { bracketDepth += 1 } }
        return Token(
            kind: kind, text: text, line: line, column: start - lineStart, depth: bracketDepth)
    }

    private mutating func readText() -> (kind: Token.Kind, text: String) {
        let (start, first) = (position, peek())
        if first == "\"" || first == "'", let end = offset(of: first) {
            position = end + 1
            return (.word, String(decoding: bytes[(start + 1)..<end], as: UTF8.self))
        }
        if let (kind, text) = punctuation {
            position += text.utf8.count
            return (kind, text)
        }
        repeat {
            position = (peek() == "(" ? endOfTuple ?? position : position) + 1
        } while peek() > " " && peek() != ")" && punctuation == nil
        let word = String(decoding: bytes[start..<position], as: UTF8.self)
        // numpy prints a number in a list as np.int64(3).
        if word.hasPrefix("np."), let inner = word.tupleComponents?.parts.first {
            return (.word, inner)
        }
        return (EdgeListParser.arrows[word] == nil ? .word : .relationSymbol, word)
    }

    /// The token at the position, unless that is a word.
    private var punctuation: (kind: Token.Kind, text: String)? {
        switch peek() {
        case "[", "{": return (.openingBracket, String(peek()))
        case "]", "}": return (.closingBracket, String(peek()))
        case ",", ";": return (.comma, String(peek()))
        case ":":
            // An address such as 'fe80::' or 'host:80' is one word.
            let before = position > 0 ? bytes[position - 1].ascii : " "
            let isSign =
                peek(1) <= " " && before != ":" || "[{(\"'".unicodeScalars.contains(peek(1))
                || " )\"'".unicodeScalars.contains(before) && peek(1) != ":"
            return isSign ? (.relationSymbol, ":") : nil
        case "<", "-", "=", "\u{E2}":
            return Self.tightSigns.first { bytes[position...].starts(with: $0.utf8) }
                .map { (.relationSymbol, $0) }
        default: return nil
        }
    }

    /// The offset of the brace after a type such as `map[string][]string`, or the end of a nil
    /// value such as `[]string(nil)`; nil if neither begins here.
    private var endOfGoType: Int? {
        guard "m[is".unicodeScalars.contains(peek()) else { return nil }
        var rest = bytes[position...].prefix(GraphBuilder.maximumNameLength)
        func prefixLength(among words: [String]) -> Int? {
            words.first { rest.starts(with: $0.utf8) }?.utf8.count
        }
        guard prefixLength(among: ["map[", "[]"] + Self.goTypesWithBraces) != nil else {
            return nil
        }

        while let next = rest.first, next >= 0x20, !",:".utf8.contains(next) {
            if next.ascii == "{" { return rest.startIndex }
            if let length = prefixLength(among: ["(nil)"]) { return rest.startIndex + length }
            rest = rest.dropFirst(prefixLength(among: Self.goTypesWithBraces) ?? 1)
        }
        return nil
    }

    /// The offset of the parenthesis that closes this one, if only words are between them.
    private var endOfTuple: Int? {
        offset(of: ")").flatMap { end in
            bytes[(position + 1)..<end].contains(where: "([{".utf8.contains) ? nil : end
        }
    }

    /// Returns the offset of the next `mark` in this line, within the length of a name.
    private func offset(of mark: Unicode.Scalar) -> Int? {
        let rest = bytes[(position + 1)...].prefix(GraphBuilder.maximumNameLength + 1)
        let stop = rest.firstIndex { $0.ascii == mark || $0 == 0x0A || $0 == bytes[position] }
        return stop.flatMap { bytes[$0].ascii == mark ? $0 : nil }
    }

    /// Returns a byte as a character; a line break beyond the end.
    private func peek(_ offset: Int = 0) -> Unicode.Scalar {
        position + offset < bytes.count ? bytes[position + offset].ascii : "\n"
    }
}

extension ArraySlice<ListScanner.Token> {
    /// The tokens between the brackets if the line is one value, as in `[…]`, `graph = {…}` or
    /// `array([…])`; nil otherwise.
    var collectionLiteralContents: Self? {
        let assignment = firstIndex {
            $0.depth == 0 && $0.kind == .relationSymbol && $0.text == "="
        }
        let open = assignment.flatMap { self[$0...].firstIndex { $0.kind == .openingBracket } }
        let name = first?.text.prefix(20).lowercased() ?? ""
        let isCall =
            name == "map" || name == "%"
            || ["array(", "matrix(", "tensor(", "dict("].contains { name.contains($0) }
        guard let start = open ?? firstIndex(where: { $0.kind == .openingBracket }),
            open != nil || start == startIndex || isCall,
            let end = self[start...].firstIndex(where: {
                $0.kind == .closingBracket && $0.depth == 0
            }),
            !self[end...].contains(where: { $0.kind == .openingBracket })
        else { return nil }
        return self[(start + 1)..<end]
    }

    /// The pairs such as `'weight': 3` or `delay=5`.
    var attributes: [NeighborList.Attribute] {
        indices.dropFirst().dropLast().compactMap { index in
            let (name, value) = (self[index - 1], self[index + 1])
            return self[index].kind == .relationSymbol && name.kind == .word && value.kind == .word
                ? (name.text, value.text) : nil
        }
    }
}

extension String {
    /// The pieces of text such as `(b, 3)` or `b(3)`, without quotes; nil for other text.
    var tupleComponents: (prefix: String, parts: [String])? {
        guard utf8.last?.ascii == ")", let open = utf8.firstIndex(of: 0x28) else { return nil }
        let parts = utf8[open...].dropFirst().dropLast().split(separator: 0x2C).map { part in
            String(decoding: part.filter { !"'\"".utf8.contains($0) }, as: UTF8.self)
                .withSingleSpaces
        }
        return (String(decoding: utf8[..<open], as: UTF8.self).withSingleSpaces, parts)
    }
}
