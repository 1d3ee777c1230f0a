/// The tokenizer of a configuration file, which reads one line at a time.
///
///     partition = ["P", Ctrl-P]  # a comment
///
/// has the words `partition`, `P` and `Ctrl-P`, and the punctuation `=`, `[`, `,` and `]`. Call
/// `beginLine` before the tokens of each line.
///
/// It works on Unicode scalars, because a `Character` would hide a quote or punctuation that is
/// followed by a combining character.
struct ConfigurationTokenizer {
    enum Token: Hashable, CustomStringConvertible {
        /// A bare word or number, or a string without its quotes.
        case word(String)
        /// One of `=`, `[`, `]` and `,`.
        case punctuation(Unicode.Scalar)

        var description: String {
            switch self {
            case .word(let word): word.truncatedForError
            case .punctuation(let mark): "\(mark)"
            }
        }
    }

    private let file: String
    /// The number of the current line, counted from 1.
    private(set) var lineNumber = 0
    /// The unread part of the current line.
    private var rest = Substring.UnicodeScalarView()
    private var laterLines: ArraySlice<Substring>

    init(_ text: String, file: String) {
        self.file = file
        laterLines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)[...]
    }

    /// Advances to the next line. Returns false if there is none.
    mutating func beginLine() -> Bool {
        guard let line = laterLines.popFirst() else { return false }
        rest = line.unicodeScalars
        lineNumber += 1
        return true
    }

    func error(_ message: String) -> ConfigurationError {
        ConfigurationError(file: file, line: lineNumber, message: message)
    }

    // MARK: Tokens

    /// Returns the next token; nil at the end of the line or at a comment.
    mutating func next() throws -> Token? {
        rest = rest.drop(while: \.properties.isWhitespace)
        guard let first = rest.first, first != "#" else { return nil }

        switch first {
        case "=", "[", "]", ",":
            rest.removeFirst()
            return .punctuation(first)
        case "\"", "'":
            rest.removeFirst()
            return .word(try readString(until: first))
        default:
            return .word(readBareWord())
        }
    }

    /// Reads a word without quotes, which ends at whitespace, punctuation, a comment or a quote.
    private mutating func readBareWord() -> String {
        let word = rest.prefix {
            !$0.properties.isWhitespace && !"=[],#\"'".unicodeScalars.contains($0)
        }
        rest = rest.dropFirst(word.count)
        return String(word)
    }

    /// Reads the rest of a string after its opening `quote`. A string in double quotes may have the
    /// escapes `\"` and `\\`; a string in single quotes has no escapes.
    private mutating func readString(until quote: Unicode.Scalar) throws -> String {
        var text = ""
        while let character = rest.popFirst() {
            if character == quote { return text }

            if character == "\\" && quote == "\"" {
                guard let escaped = rest.popFirst(), escaped == "\"" || escaped == "\\" else {
                    throw error("a backslash must come before a quote or another backslash")
                }
                text.unicodeScalars.append(escaped)
            } else {
                text.unicodeScalars.append(character)
            }
        }
        throw error("a quote is not closed: add \(quote)")
    }

    // MARK: Parts of a line

    /// Reads a word. If something else comes next, the error says that `expected` was expected.
    mutating func readWord(expecting expected: String) throws -> String {
        guard case .word(let word)? = try next() else { throw error("expected \(expected)") }
        return word
    }

    /// Skips `mark`. Throws if something else comes next.
    mutating func expect(_ mark: Unicode.Scalar) throws {
        guard try next() == .punctuation(mark) else { throw error("expected '\(mark)'") }
    }

    /// Reads what follows the `=`: a value such as `30`, or a list such as `["p", "P"]`.
    mutating func readValues() throws -> (values: [String], isList: Bool) {
        let start = rest
        if try next() == .punctuation("[") { return (try readList(), true) }

        // It is not a list, so read the same token again as a value.
        rest = start
        return ([try readWord(expecting: "a value, such as \"x1\" or 30")], false)
    }

    /// Reads the rest of a list after its `[`. It may span lines, and may end with a comma.
    private mutating func readList() throws -> [String] {
        let firstLine = lineNumber
        var values: [String] = []
        var token = try nextAcrossLines()
        while case .word(let word)? = token {
            values.append(word)
            token = try nextAcrossLines()
            guard token == .punctuation(",") else { break }
            token = try nextAcrossLines()
        }

        guard token == .punctuation("]") else {
            throw ConfigurationError(
                file: file, line: firstLine,
                message: "the list must look like [\"p\", \"P\"], with a ']' at its end")
        }
        return values
    }

    /// Returns the next token, continuing on later lines; nil at the end of the file.
    private mutating func nextAcrossLines() throws -> Token? {
        repeat {
            if let token = try next() { return token }
        } while beginLine()
        return nil
    }
}
