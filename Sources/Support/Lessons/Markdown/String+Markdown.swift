extension StringProtocol {
    /// The text without white space at either end.
    var trimmed: String {
        guard let first = firstIndex(where: { !$0.isWhitespace }),
            let last = lastIndex(where: { !$0.isWhitespace })
        else { return "" }
        return String(self[first...last])
    }

    /// The text with ASCII in place of the quotes, dashes and spaces that word processors and mail
    /// programs put into a command.
    var withoutTypography: String {
        var result = ""
        for character in self {
            switch character {
            case "‘", "’", "‚", "‛", "′", "´": result += "'"
            case "“", "”", "„", "‟", "″", "«", "»": result += "\""
            // The two hyphens before an option become one dash.
            case "–", "—": result += result.last?.isWhitespace ?? true ? "--" : "-"
            case "‐", "‑", "−": result += "-"
            case "\u{200B}", "\u{FEFF}": break
            default: result.append(character.isWhitespace && character != "\t" ? " " : character)
            }
        }
        return result
    }

    /// The lines of the text, with any kind of line break, and without a byte-order mark.
    var lines: [String] {
        String(unicodeScalars.trimmingPrefix(["\u{FEFF}"]).map(Character.init))
            .split(
                omittingEmptySubsequences: false,
                whereSeparator: { $0 == "\n" || $0 == "\r\n" || $0 == "\r" }
            )
            .map { String($0) }
    }
}

extension String {
    /// The text without inline Markdown: emphasis, code marks, escapes and the targets of links.
    var withoutMarkup: String {
        let text = Array(self)
        var (result, index, isCode) = ("", 0, false)
        let isSpace = { (index: Int) in !text.indices.contains(index) || text[index].isWhitespace }
        let isLetter = { (index: Int) in
            text.indices.contains(index) && (text[index].isLetter || text[index].isNumber)
        }
        let marks = ["*", "_"].filter { (mark: Character) in count { $0 == mark } > 1 }
        while index < text.count {
            let character = text[index]
            defer { index += 1 }
            if character == "`" {
                isCode.toggle()
            } else if isCode {
                result.append(character)
            } else if character == "\\", !isSpace(index + 1), !text[index + 1].isLetter {
                index += 1
                result.append(text[index])
            } else if marks.contains(character), !isSpace(index - 1) || !isSpace(index + 1),
                !isLetter(index - 1) || !isLetter(index + 1)
            {
                continue
            } else if character == "]", text[index...].starts(with: "]("),
                let start = result.lastIndex(of: "["), let end = text[index...].firstIndex(of: ")")
            {
                result.remove(at: start)
                index = end
            } else if text[index...].starts(with: "<http"),
                let end = text[index...].firstIndex(of: ">")
            {
                result += String(text[index + 1..<end])
                index = end
            } else {
                result.append(character)
            }
        }
        return result
    }
}
