/// A line `name = value` of a configuration file. `Configuration` gives it a meaning.
///
/// The syntax is the part of TOML that such a file needs. A value is a string in quotes, a word or
/// number without quotes, or a list of these in brackets, over any number of lines.
///
///     text                           name             values
///     fps = 30  # a comment          fps              30
///     [keys]
///     partition = ["P", "Ctrl-P"]    keys.partition   P, Ctrl-P
struct ConfigurationLine: Hashable {
    let file: String
    /// The number of the line, counted from 1.
    let number: Int
    /// The name, prefixed with its table's name: `theme`, `keys.pause`.
    let name: String
    /// The elements of a list, or else exactly one value.
    let values: [String]
    let isList: Bool

    /// The action that a line of the table `[keys]` binds: its name without the `keys.` prefix.
    var actionName: String { String(name.trimmingPrefix("keys.")) }

    /// Returns the lines that have a name and a value in `text`, the contents of `file`.
    static func lines(of text: String, file: String) throws -> [ConfigurationLine] {
        var lines: [ConfigurationLine] = []
        var isInKeysTable = false
        var tokenizer = ConfigurationTokenizer(text, file: file)

        while tokenizer.beginLine() {
            let number = tokenizer.lineNumber
            switch try tokenizer.next() {
            case nil:
                // A blank line or a comment.
                continue

            case .punctuation("["):
                try readKeysHeader(from: &tokenizer)
                if isInKeysTable { throw tokenizer.error("[keys] is there already") }
                isInKeysTable = true

            case .word(let name):
                try tokenizer.expect("=")
                let (values, isList) = try tokenizer.readValues()
                let line = ConfigurationLine(
                    file: file, number: number, name: isInKeysTable ? "keys." + name : name,
                    values: values, isList: isList)
                if let previous = lines.first(where: { $0.name == line.name }) {
                    throw line.error(
                        "'\(name)' is in line \(previous.number) already: leave one out")
                }
                lines.append(line)

            case .punctuation(let mark):
                throw tokenizer.error("a line begins with a name, not '\(mark)'")
            }

            if let extra = try tokenizer.next() {
                let rule = "a line has one value, or a list such as [\"p\", \"P\"]"
                throw tokenizer.error("'\(extra)' is unexpected: \(rule)")
            }
        }
        return lines
    }

    /// Reads the rest of a table's header after the `[`. The only table is `[keys]`.
    private static func readKeysHeader(from tokenizer: inout ConfigurationTokenizer) throws {
        let name = try tokenizer.readWord(expecting: "the name of a table, such as [keys]")
        try tokenizer.expect("]")
        guard name == "keys" else {
            throw tokenizer.error("[\(name)] is not a table of the configuration: use [keys]")
        }
    }

    func error(_ message: String) -> ConfigurationError {
        ConfigurationError(file: file, line: number, message: message)
    }

    /// Returns the single value of the line, converted by `parse`. An error of `parse` becomes the
    /// reason in an error about this line.
    func value<Value>(_ parse: (String) throws -> Value) throws -> Value {
        guard !isList else { throw error("'\(name)' is a list: it must be a single value") }

        let text = values[0]
        do {
            return try parse(text)
        } catch let failure {
            let reason = "\(failure)".replacing("\n", with: " ")
            throw error("'\(name)' is \"\(text.truncatedForError)\": \(reason)")
        }
    }
}
