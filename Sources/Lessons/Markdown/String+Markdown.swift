import Text

extension StringProtocol {
    /// The text with ASCII in place of the quotes, dashes and spaces that word processors and mail
    /// programs put into a command.
    package var withASCIIPunctuation: String {
        var result = String.UnicodeScalarView()
        for scalar in unicodeScalars {
            switch scalar {
            case "‘", "’", "‚", "‛", "′", "´": result.append("'")
            case "“", "”", "„", "‟", "″", "«", "»": result.append("\"")
            // The two hyphens before an option become one dash.
            case "–", "—":
                result += result.last?.properties.isWhitespace ?? true ? ["-", "-"] : ["-"]
            case "‐", "‑", "−": result.append("-")
            case "\u{200B}", "\u{FEFF}": break
            default: result.append(scalar.properties.isWhitespace && scalar != "\t" ? " " : scalar)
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

    /// The start of the text in quotes, for a message.
    package var excerpt: String { "'\(onOneLine.clipped.terminalEscaped.shortened(to: 40))'" }

    /// The start of the text if it is longer than any screen can show.
    package var clipped: String {
        utf8.count <= 4_000 ? self : String(String.UnicodeScalarView(unicodeScalars.prefix(4_000)))
    }

    /// The text with spaces in place of each tab, up to the next multiple of four columns.
    var expandingTabs: String {
        guard utf8.contains(UInt8(ascii: "\t")) else { return self }
        var column = 0
        return escaping { scalar in
            let width = scalar == "\t" ? 4 - column % 4 : 1
            column += width
            return scalar == "\t" ? String(repeating: " ", count: width) : nil
        }
    }
}
