extension StringProtocol {
    /// The text with ASCII in place of the quotes, dashes and spaces that word processors and mail
    /// programs put into a command.
    var withoutTypography: String {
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
    var lines: [String] {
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
    /// The start of the text if it is longer than any screen can show.
    var clipped: String {
        utf8.count <= 4_000 ? self : String(String.UnicodeScalarView(unicodeScalars.prefix(4_000)))
    }

    /// The text without inline Markdown: emphasis, code marks, escapes and the targets of links.
    var withoutMarkup: String {
        guard utf8.contains(where: { Self.markupBytes[Int($0)] }) else { return self }
        let text = Array(self)
        var (result, index, isCode) = ([Character?](), 0, false)
        // The places in `result` of the brackets that may begin a link.
        var brackets: [Int] = []
        func keep(_ character: Character) {
            if character == "[" { brackets.append(result.count) }
            result.append(character)
        }
        let isSpace = { (index: Int) in !text.indices.contains(index) || text[index].isWhitespace }
        let isLetter = { (index: Int) in
            text.indices.contains(index) && (text[index].isLetter || text[index].isNumber)
        }
        let marks = ["*", "_"].filter { (mark: Character) in count { $0 == mark } > 1 }
        // A search that cannot succeed would make the time quadratic.
        let lastParenthesis = text.lastIndex(of: ")") ?? -1
        let lastAngle = text.lastIndex(of: ">") ?? -1
        while index < text.count {
            let character = text[index]
            defer { index += 1 }
            if character == "`" {
                isCode.toggle()
            } else if isCode {
                keep(character)
            } else if character == "\\", !isSpace(index + 1), !text[index + 1].isLetter {
                index += 1
                keep(text[index])
            } else if marks.contains(character), !isSpace(index - 1) || !isSpace(index + 1),
                !isLetter(index - 1) || !isLetter(index + 1)
            {
                continue
            } else if character == "]", index < lastParenthesis, text[index + 1] == "(",
                let start = brackets.popLast(), let end = text[index...].firstIndex(of: ")")
            {
                result[start] = nil
                index = end
            } else if character == "<", index < lastAngle, text[index...].starts(with: "<http"),
                let end = text[index...].firstIndex(of: ">")
            {
                for character in text[index + 1..<end] { keep(character) }
                index = end
            } else {
                keep(character)
            }
        }
        return String(result.compactMap { $0 })
    }

    /// Entry i is true if the byte i may be markup.
    private static let markupBytes = (0...UInt8.max).map { "`\\*_]<".utf8.contains($0) }
}
