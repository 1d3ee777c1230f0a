import ArgumentParser
import Text

/// Quoting for shells and for CSV files, so that any text stays one word or one cell.
extension String {
    // MARK: Shells

    /// Splits the text into words as a shell does: at whitespace, except in quotes or after a
    /// backslash. Unicode spaces count too, since text may be pasted from a web page.
    ///
    ///     --fault 'kill n3 at 2s' --topology my\ graph.csv
    ///
    /// Throws a `ValidationError` if a quote is not closed, or if the text ends with a backslash.
    package func shellWords() throws -> [String] {
        var words: [String] = []
        // Nil between words. A word may be empty, as `''` is.
        var word: String?
        var openQuote: Unicode.Scalar?
        var rest = unicodeScalars[...]
        while let character = rest.popFirst() {
            let isInQuotes = openQuote != nil
            let isInSingleQuotes = openQuote == "'"
            if character == "\\" && !isInSingleQuotes {
                guard let next = rest.popFirst() else {
                    throw ValidationError("'\(self)' ends with a backslash: leave it out.")
                }
                // In double quotes, a backslash only escapes a double quote or another backslash.
                let keepsBackslash = openQuote == "\"" && next != "\"" && next != "\\"
                word = (word ?? "") + (keepsBackslash ? "\\" : "") + String(next)
            } else if character == openQuote {
                openQuote = nil
            } else if !isInQuotes && (character == "'" || character == "\"") {
                openQuote = character
                word = word ?? ""
            } else if !isInQuotes && character.properties.isWhitespace {
                if let word { words.append(word) }
                word = nil
            } else {
                word = (word ?? "") + String(character)
            }
        }

        if let openQuote {
            throw ValidationError("a quote in '\(self)' is not closed: add \(openQuote).")
        }
        if let word { words.append(word) }
        return words
    }

    /// The text as one word for a POSIX shell: in quotes if it needs them, as some faults and file
    /// names do. The word is on one line, and has nothing that a terminal would interpret.
    ///
    ///     heap                   plain text
    ///     'kill n3 at 2s'        other printable text
    ///     "$(printf 'a\011b')"   text with a character such as a tab
    package var shellQuoted: String {
        // zsh expands a word that begins with an equals sign.
        let isPlain = !isEmpty && utf8.first?.ascii != "=" && utf8.allSatisfy(\.isPlainForShell)
        if isPlain { return self }

        let hasUnprintable = unicodeScalars.contains {
            $0.isTerminalControl || ($0 != " " && $0.properties.isWhitespace)
        }
        if hasUnprintable { return printfWord }

        // For a quote in the text, close the quotes, write `\'`, and open them again.
        return "'" + replacingBytes(of: "'", with: "'\\''") + "'"
    }

    /// The path as an argument without an option before it: `./-a.txt` for `-a.txt`, which would be
    /// taken for an option. `-` stays, because it is standard input.
    package var asPathArgument: String { looksLikeOption ? "./" + self : self }

    fileprivate var looksLikeOption: Bool { utf8.first?.ascii == "-" && self != "-" }

    private var printfWord: String {
        // $(…) drops line feeds at the end, so those are written as $'\n'. The rest of the text
        // avoids the syntax $'…', because the shell dash lacks it.
        let lineFeedCount = utf8.reversed().prefix { $0 == .lineFeed }.count
        let finalLineFeeds = String(repeating: #"$'\n'"#, count: lineFeedCount)

        let format = utf8.dropLast(lineFeedCount).map(\.inPrintfFormat).joined()
        return "\"$(printf '\(format)')\"" + finalLineFeeds
    }

    // MARK: CSV

    /// The text as a cell of a CSV file (RFC 4180), with quotes if it needs them. Semicolons
    /// replace line breaks, and control characters are escaped.
    ///
    /// To prevent CSV injection, text that a spreadsheet would evaluate as a formula is prefixed
    /// with an apostrophe. Some spreadsheets split a row at semicolons and tabs in spite of the
    /// quotes, so each part between them is treated likewise: `a;=1+2` becomes `"a;'=1+2"`.
    /// Numbers such as `-5` are unchanged.
    package var csvCell: String {
        let line = split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            .joined(separator: "; ").terminalEscaped
        let cell = line.mappingParts(between: ";") { part in
            part.mappingParts(between: "\t", \.withoutFormula)
        }

        let needsQuotes = cell.utf8.contains(where: ",;\t\"".utf8.contains)
        guard needsQuotes else { return cell }
        return "\"" + cell.replacingBytes(of: "\"", with: "\"\"") + "\""
    }

    /// Returns the text with `transform` applied to each part between the separators, which stay.
    private func mappingParts(
        between separator: Unicode.Scalar, _ transform: (String) -> String
    ) -> String {
        let parts = unicodeScalars.split(separator: separator, omittingEmptySubsequences: false)
        return parts.map { transform(String($0)) }.joined(separator: String(separator))
    }

    /// The text with an apostrophe before it if a spreadsheet would evaluate it, such as `=1+2`.
    private var withoutFormula: String {
        let text = unicodeScalars.drop { $0.properties.isWhitespace || $0 == "\"" }
        let formulaSigns = "=+-@＝＋－＠".unicodeScalars
        guard let first = text.first, formulaSigns.contains(first) else { return self }

        // `Double` alone would also accept "-inf", and "-nan(…)" with any text in the brackets.
        let isNumber =
            text.allSatisfy("0123456789.eE+-".unicodeScalars.contains)
            && Double(String(text)) != nil
        return isNumber ? self : "'" + self
    }
}

extension [String] {
    /// The options whose value the user can name freely, so that it may begin with a dash.
    private static let optionsWithNames: Set<String> = [
        "--bin", "--build", "--data-dir", "--goal", "--latency-map", "--link-latency", "--nodes",
        "--output", "--protocol", "--replay", "--scenario", "--set", "--solution", "--topology",
        "--trace", "--value-keys", "--x-axis", "--y-axis",
    ]

    /// The words as a command line for a shell, which gives our programs the same arguments.
    package var shellCommand: String {
        joiningDashedValues.map(\.shellQuoted).joined(separator: " ")
    }

    /// The arguments with `--topology=-a.txt` in place of `--topology -a.txt`, whose value would be
    /// taken for an option. The words after `--` belong to another program, and do not change.
    package var joiningDashedValues: [String] {
        var words: [String] = []
        var rest = self[...]
        while let word = rest.popFirst() {
            if word == "--" { return words + [word] + rest }

            if Self.optionsWithNames.contains(word), let value = rest.popFirst() {
                words += value.looksLikeOption ? ["\(word)=\(value)"] : [word, value]
            } else {
                words.append(word)
            }
        }
        return words
    }

    /// The cells as a row of a CSV file, without a line break.
    package var csvRow: String { map(\.csvCell).joined(separator: ",") }
}

extension UInt8 {
    /// True if the byte has no special meaning inside a word of a shell.
    fileprivate var isPlainForShell: Bool {
        isASCIIDigit || isASCIILetter || "-_./,:+=@%".utf8.contains(self)
    }

    /// The byte in a format of `printf`: itself, or an escape with three octal digits, such as
    /// `\011`.
    fileprivate var inPrintfFormat: String {
        // To `printf`, a percent sign begins a conversion, and a leading hyphen an option.
        if isPlainForShell && ascii != "%" && ascii != "-" { return String(ascii) }

        let digits = String(self, radix: 8)
        return "\\" + String(repeating: "0", count: 3 - digits.count) + digits
    }
}
