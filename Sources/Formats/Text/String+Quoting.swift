import ArgumentParser
import Text

extension String {
    /// Splits the text into words as a shell does: at whitespace, except in quotes or after a
    /// backslash. Unicode spaces count too, since text may be pasted from a web page.
    ///
    /// Throws a `ValidationError` if a quote is not closed, or if the text ends with a backslash.
    package func shellWords() throws -> [String] {
        var words: [String] = []
        var word: String?
        var quote: Unicode.Scalar?
        var rest = unicodeScalars[...]
        while let character = rest.popFirst() {
            switch (character, quote) {
            case ("\\", let quote) where quote != "'":
                guard let next = rest.popFirst() else {
                    throw ValidationError("'\(self)' ends with a backslash: leave it out.")
                }
                // In double quotes, a backslash only escapes a double quote or another backslash.
                let isKept = quote == "\"" && next != "\"" && next != "\\"
                word = (word ?? "") + (isKept ? "\\" : "") + String(next)
            case (quote, _):
                quote = nil
            case ("'", nil), ("\"", nil):
                quote = character
                word = word ?? ""
            case (_, nil) where character.properties.isWhitespace:
                if let word { words.append(word) }
                word = nil
            default:
                word = (word ?? "") + String(character)
            }
        }
        if let quote { throw ValidationError("a quote in '\(self)' is not closed: add \(quote).") }
        if let word { words.append(word) }
        return words
    }

    /// The text as one word for a POSIX shell: in quotes if it needs them, as some faults and file
    /// names do. The word is on one line, and has nothing that a terminal would interpret.
    package var shellQuoted: String {
        // zsh expands a word that begins with an equals sign.
        if !isEmpty && utf8.first?.ascii != "=" && utf8.allSatisfy(\.isPlainForShell) {
            return self
        }
        let isPrintable = !unicodeScalars.contains {
            $0.isTerminalControl || $0 != " " && $0.properties.isWhitespace
        }
        if isPrintable { return "'" + replacingBytes(of: "'", with: "'\\''") + "'" }
        // dash lacks $'…', so that is only for the final line feeds, which $(…) would drop.
        let lineFeedCount = utf8.reversed().prefix { $0.ascii == "\n" }.count
        let format = utf8.dropLast(lineFeedCount).map { byte in
            byte.isPlainForShell && byte.ascii != "%" && byte.ascii != "-"
                ? String(byte.ascii) : "\\\(String(0o1000 + Int(byte), radix: 8).dropFirst())"
        }
        let end = String(repeating: #"$'\n'"#, count: lineFeedCount)
        return "\"$(printf '\(format.joined())')\"" + end
    }

    /// The text as a cell of a CSV file (RFC 4180), with quotes if it needs them. Semicolons
    /// replace line breaks, and control characters are `visible`.
    ///
    /// To prevent CSV injection, text that a spreadsheet would evaluate as a formula is prefixed
    /// with an apostrophe, also after a semicolon or a tab, at which some spreadsheets split a row
    /// in spite of the quotes. Numbers are unchanged.
    package var csvCell: String {
        let line = split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            .joined(separator: "; ").terminalEscaped
        let cell = line.unicodeScalars.split(separator: ";", omittingEmptySubsequences: false)
            .map { piece in
                piece.split(separator: "\t", omittingEmptySubsequences: false)
                    .map { String($0).withoutFormula }.joined(separator: "\t")
            }.joined(separator: ";")
        guard cell.utf8.contains(where: ",;\t\"".utf8.contains) else { return cell }
        return "\"" + cell.replacingBytes(of: "\"", with: "\"\"") + "\""
    }

    /// The text with an apostrophe before it if a spreadsheet would evaluate it.
    private var withoutFormula: String {
        let text = unicodeScalars.drop { $0.properties.isWhitespace || $0 == "\"" }
        guard let first = text.first, "=+-@＝＋－＠".unicodeScalars.contains(first) else { return self }
        // `Double` also reads "-inf", and "-nan(…)" with any text.
        let isNumber =
            text.allSatisfy("0123456789.eE+-".unicodeScalars.contains)
            && Double(String(text)) != nil
        return isNumber ? self : "'" + self
    }
}

extension [String] {
    /// The words as a command line for a shell.
    package var shellCommand: String { map(\.shellQuoted).joined(separator: " ") }

    /// The cells as a row of a CSV file, without a line break.
    package var csvRow: String { map(\.csvCell).joined(separator: ",") }
}

extension UInt8 {
    /// True if the byte has no special meaning inside a word of a shell.
    fileprivate var isPlainForShell: Bool {
        isASCIIDigit || (0x61...0x7A).contains(self | 0x20) || "-_./,:+=@%".utf8.contains(self)
    }
}
