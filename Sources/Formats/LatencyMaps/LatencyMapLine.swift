import Text

/// A line of a latency map, both as words and as spreadsheet cells.
struct LatencyMapLine {
    /// Lines for nodes and the rows of a table may have different separators. Quoted text is one
    /// word, unless it names nodes.
    static let dialect = TableDialect(
        separators: [";", "\t", "|", ","], hasSeparatorPerRow: true, comments: .anywhere,
        expectsStrayQuotes: true,
        inlineQuoteTransform: { text in
            text[...].split(atScalars: { $0 == "\"" }).map { part in
                let words = part.split(atScalars: isBetweenWords)
                return words.contains(where: NodeRangeText.looksLikeNodes)
                    ? words.joined(separator: " ") : String(word(part))
            }.joined()
        })

    /// The line number, counted from 1; 0 for a line that was converted from JSON.
    let number: Int
    /// A semicolon, a tab, a bar or a comma between cells; nil if there is none.
    let separator: Unicode.Scalar?
    /// The words, split at any separator.
    let words: [Substring]
    /// The cells, each as one word: `Sao-Paulo` for `Sao Paulo`, and `45ms` for `45 ms`. Without a
    /// separator, they are the words.
    let cells: [Substring]

    init(_ row: TableRow, number: Int) {
        self.number = number
        separator = row.separator
        var (words, cells) = ([Substring](), [Substring]())
        for field in row.fields {
            // Most cells are plain numbers, of which a table may have a million.
            if field.utf8.allSatisfy({ $0.ascii >= "-" && $0.ascii <= "_" && $0.ascii != ";" }) {
                if !field.isEmpty { words.append(field[...]) }
                cells.append(field[...])
                continue
            }
            // Strip Markdown's emphasis and code marks.
            let text = String(field.unicodeScalars.filter { $0 != "*" && $0 != "`" })[...]
            words += Self.words(of: text, hasDecimalComma: row.separator == ";")
            cells.append(Self.word(text))
        }
        self.words = separator == nil && words.count > 3 ? Self.plain(words) : words
        self.cells = separator == nil ? self.words : cells
    }

    /// The cells of the line up to the last one that is not empty.
    var filledCells: [Substring] { Array(cells.prefix(cells.countToLastFilledCell)) }

    /// Returns the original spelling of the cell that became `word`, in line `number` of `text`.
    static func originalSpelling(of word: Substring, inLine number: Int, of text: [UInt8]) -> String
    {
        var verbatim = dialect
        verbatim.inlineQuoteTransform = { $0 }
        let row = TableReader(text, dialect: verbatim).rows(separatedBy: nil).first {
            $0.line == number
        }
        return row?.fields.first { Self.word($0[...]) == word }
            ?? LatencyNumber.withoutStandIns(word)
    }

    /// Returns the words of a cell, split at white space and at the other separators.
    private static func words(of cell: Substring, hasDecimalComma: Bool) -> [Substring] {
        let words = cell.split(atScalars: { $0 == "|" || $0 != "," && isBetweenWords($0) })
        guard cell.utf8.contains(UInt8(ascii: ",")) else { return words }
        return words.flatMap { word in
            hasDecimalComma && word.first?.isNumber ?? false
                ? [
                    String(word).replacingBytes(of: ",", with: String(LatencyNumber.commaStandIn))[
                        ...]
                ]
                : word.split(atScalars: { $0 == "," })
        }
    }

    /// Returns the words of a latency without arrows or dashes: `fra iad 45ms` for
    /// `fra -> iad 45 ms`.
    private static func plain(_ words: [Substring]) -> [Substring] {
        let signs: Set<Substring> = ["->", "→", "<->", "↔", "-", "–", "to"]
        var plain = words
        if signs.contains(words[1]), words[2].first?.isLetter ?? false { plain.remove(at: 1) }
        guard plain.count == 4, plain[2].first?.isNumber ?? false,
            plain[3].first?.isLetter ?? false
        else { return plain.count == 3 ? plain : words }
        plain[2] += plain.removeLast()
        return plain
    }

    private static func isBetweenWords(_ scalar: Unicode.Scalar) -> Bool {
        scalar == " " || scalar == "," || scalar == ";"
            || (scalar < " " || !scalar.isASCII) && scalar.properties.isWhitespace
    }

    /// Joins the parts of a cell: a number with its separators and its unit, or a name.
    private static func word(_ cell: Substring) -> Substring {
        let parts = cell.split(atScalars: isBetweenWords)
        guard parts.count > 1, let first = parts.first else { return parts.first ?? "" }
        guard first.first?.isNumber ?? false else { return Substring(parts.joined(separator: "-")) }
        return zip(parts, parts.dropFirst()).reduce(into: first) { word, pair in
            if pair.1.first?.isNumber ?? false {
                let gap = cell.unicodeScalars[pair.0.endIndex..<pair.1.startIndex]
                word += gap.map {
                    $0 == "," ? LatencyNumber.commaStandIn : LatencyNumber.spaceStandIn
                }
            }
            word += pair.1
        }
    }
}
