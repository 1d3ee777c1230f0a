/// A line `name = value` of a configuration file.
///
/// The syntax is the part of TOML that such a file needs. A value is a string in quotes, a word or
/// number without quotes, or a list of these in brackets, over any number of lines.
struct ConfigurationLine: Hashable {
    let file: String
    /// The number of the line, counted from 1.
    let number: Int
    /// The name, prefixed with its table's name: `theme`, `keys.pause`.
    let name: String
    /// The value, or the elements of a list.
    let values: [String]
    /// True if the value is a list.
    let isList: Bool

    /// The name without the `keys.` prefix.
    var actionName: String { String(name.trimmingPrefix("keys.")) }

    /// Returns the lines that have a name and a value in `text`, the contents of `file`.
    static func lines(of text: String, file: String) throws -> [ConfigurationLine] {
        var table = ""
        var lines: [ConfigurationLine] = []
        var reader = Reader(text, file: file)
        while reader.beginLine() {
            let number = reader.line
            switch try reader.next() {
            case nil: continue
            case .sign("["):
                let name = try reader.word("the name of a table, such as [keys]")
                try reader.skip("]")
                guard name == "keys" else {
                    throw reader.error("[\(name)] is not a table of the configuration: use [keys]")
                }
                guard table.isEmpty else { throw reader.error("[keys] is there already") }
                table = name + "."
            case .word(let name):
                try reader.skip("=")
                let (values, isList) = try reader.values()
                let line = ConfigurationLine(
                    file: file, number: number, name: table + name, values: values, isList: isList)
                if let previous = lines.first(where: { $0.name == line.name }) {
                    throw line.error(
                        "'\(name)' is in line \(previous.number) already: leave one out")
                }
                lines.append(line)
            case .sign(let sign): throw reader.error("a line begins with a name, not '\(sign)'")
            }
            if let next = try reader.next() {
                throw reader.error(
                    "'\(next)' is unexpected: a line has one value, or a list such as [\"p\", \"P\"]"
                )
            }
        }
        return lines
    }

    func error(_ message: String) -> ConfigurationError {
        ConfigurationError(file: file, line: number, message: message)
    }

    /// Returns the single value of the line, parsed by `reading`.
    func value<Value>(_ reading: (String) throws -> Value) throws -> Value {
        guard !isList else { throw error("'\(name)' is a list: it must be a single value") }
        do {
            return try reading(values[0])
        } catch let wrong {
            let reason = "\(wrong)".replacing("\n", with: " ")
            throw error("'\(name)' is \"\(values[0].brief)\": \(reason)")
        }
    }

    /// A tokenizer that reads one line at a time. It works on scalars, because a `Character` would
    /// hide a quote or a sign that is followed by a combining mark.
    private struct Reader {
        enum Token: Hashable, CustomStringConvertible {
            case word(String)
            /// One of `=`, `[`, `]` and `,`.
            case sign(Unicode.Scalar)

            var description: String {
                switch self {
                case .word(let word): word.brief
                case .sign(let sign): "\(sign)"
                }
            }
        }

        private let file: String
        /// The number of the line, counted from 1.
        private(set) var line = 0
        /// The rest of the line.
        private var rest = Substring.UnicodeScalarView()
        private var lines: ArraySlice<Substring>
        /// The latest token of a list.
        private var last: Token?

        init(_ text: String, file: String) {
            self.file = file
            lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)[...]
        }

        /// Advances to the next line. Returns false if there is none.
        mutating func beginLine() -> Bool {
            guard let next = lines.popFirst() else { return false }
            rest = next.unicodeScalars
            line += 1
            return true
        }

        func error(_ message: String) -> ConfigurationError {
            ConfigurationError(file: file, line: line, message: message)
        }

        /// Returns the next token; nil at the end of the line or at a comment.
        mutating func next() throws -> Token? {
            rest = rest.drop(while: \.properties.isWhitespace)
            guard let first = rest.first, first != "#" else { return nil }
            if "=[],".unicodeScalars.contains(first) {
                rest.removeFirst()
                return .sign(first)
            }
            guard first == "\"" || first == "'" else {
                let word = rest.prefix {
                    !$0.properties.isWhitespace && !"=[],#\"'".unicodeScalars.contains($0)
                }
                rest = rest.dropFirst(word.count)
                return .word(String(word))
            }
            rest.removeFirst()
            var text = ""
            while let character = rest.popFirst() {
                if character == first { return .word(text) }
                if character == "\\" && first == "\"" {
                    guard let next = rest.popFirst(), next == "\"" || next == "\\" else {
                        throw error("a backslash must come before a quote or another backslash")
                    }
                    text.unicodeScalars.append(next)
                } else {
                    text.unicodeScalars.append(character)
                }
            }
            throw error("a quote is not closed: add \(first)")
        }

        mutating func word(_ wanted: String) throws -> String {
            guard case .word(let word)? = try next() else { throw error("expected \(wanted)") }
            return word
        }

        mutating func skip(_ sign: Unicode.Scalar) throws {
            guard try next() == .sign(sign) else { throw error("expected '\(sign)'") }
        }

        /// Returns a value, or the elements of a list.
        mutating func values() throws -> (values: [String], isList: Bool) {
            let start = rest
            guard try next() == .sign("[") else {
                rest = start
                return ([try word("a value, such as \"x1\" or 30")], false)
            }
            let first = line
            var values: [String] = []
            while case .word(let word)? = try nextInList() {
                values.append(word)
                guard try nextInList() == .sign(",") else { break }
            }
            guard last == .sign("]") else {
                throw ConfigurationError(
                    file: file, line: first,
                    message: "the list must look like [\"p\", \"P\"], with a ']' at its end")
            }
            return (values, true)
        }

        /// Returns the next token, continuing on later lines; nil at the end of the file.
        private mutating func nextInList() throws -> Token? {
            repeat {
                last = try next()
            } while last == nil && beginLine()
            return last
        }
    }
}
