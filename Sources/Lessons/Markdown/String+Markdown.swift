import Text

/// Cleaning up text that people wrote in other programs, such as a lesson or a mailed solution.
extension StringProtocol {
    /// The text with ASCII in place of the quotes, dashes and spaces that word processors and mail
    /// programs put into a command: `–seed “7”` becomes `--seed "7"`.
    package var withASCIIPunctuation: String {
        var result = String.UnicodeScalarView()
        for scalar in unicodeScalars {
            switch scalar {
            case "‘", "’", "‚", "‛", "′", "´": result.append("'")
            case "“", "”", "„", "‟", "″", "«", "»": result.append("\"")
            case "–", "—":
                // A dash that begins a word was typed as the `--` of an option, so restore both
                // hyphens.
                let beginsWord = result.last?.properties.isWhitespace ?? true
                result += beginsWord ? ["-", "-"] : ["-"]
            case "‐", "‑", "−": result.append("-")
            // The zero-width space and the byte-order mark.
            case "\u{200B}", "\u{FEFF}": break
            // A tab stays. All other white space, such as a no-break space, becomes a plain space.
            case "\t": result.append(scalar)
            default: result.append(scalar.properties.isWhitespace ? " " : scalar)
            }
        }
        return String(result)
    }

    /// The lines of the text, with any kind of line break, and without a byte-order mark.
    package var lines: [String] {
        let text = String(self)
        return text.dropFirst(text.first == "\u{FEFF}" ? 1 : 0)
            .split(
                omittingEmptySubsequences: false,
                whereSeparator: { $0 == "\n" || $0 == "\r\n" || $0 == "\r" }
            )
            .map { String($0) }
    }
}

extension String {
    /// Returns true if the text contains the bytes of `part`.
    package func containsBytes(_ part: String) -> Bool { utf8.firstRange(of: part.utf8) != nil }

    /// The start of the text in quotes, on one line and safe to print, for an error message.
    package var excerpt: String { "'\(onOneLine.clipped.terminalEscaped.shortened(to: 40))'" }

    /// The text, cut off after 4,000 scalars.
    package var clipped: String {
        let maxScalarCount = 4_000
        if utf8.count <= maxScalarCount { return self }
        return String(scalars: unicodeScalars.prefix(maxScalarCount))
    }

    /// The text with spaces in place of each tab, up to the next multiple of four columns.
    var expandingTabs: String {
        guard utf8.contains(UInt8(ascii: "\t")) else { return self }

        let tabWidth = 4
        var column = 0
        return escaping { scalar in
            guard scalar == "\t" else {
                column += 1
                return nil
            }
            let width = tabWidth - column % tabWidth
            column += width
            return String(repeating: " ", count: width)
        }
    }
}
