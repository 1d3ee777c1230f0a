import Text

/// A line in the file of a `LatencyMap`, both as words and as spreadsheet cells.
///
/// The parser needs both views. A list of nodes is read word by word, whereas a table depends on
/// its empty cells, and may have spaces in a name:
///
///     line                    words                  cells
///     us n9-n16, n18          us  n9-n16  n18        us-n9-n16  n18
///     Sao Paulo;;146          Sao  Paulo  146        Sao-Paulo  (empty)  146
///
/// A number such as `1 160` or `80,2` may have to stay one word. Its space or comma is then
/// replaced by a *stand-in*, a private-use character that `LatencyNumber` understands.
struct LatencyMapLine {
    /// The syntax of the file. Each line has its own separator, since lines for nodes and the rows
    /// of a table may differ.
    static let dialect = TableDialect(
        separators: [";", "\t", "|", ","], hasSeparatorPerRow: true, comments: .anywhere,
        expectsStrayQuotes: true, inlineQuoteTransform: { replacement(forQuoted: $0) })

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
        var words: [Substring] = []
        var cells: [Substring] = []
        for field in row.fields {
            // Most cells are plain numbers, of which a table may have a million.
            if field.utf8.allSatisfy({ Self.isPlain($0) }) {
                if !field.isEmpty { words.append(field[...]) }
                cells.append(field[...])
                continue
            }

            // Strip Markdown's emphasis and code marks.
            let text = String(field.unicodeScalars.filter { $0 != "*" && $0 != "`" })[...]
            // Where semicolons separate the cells, a comma in a number is a decimal comma.
            words += Self.words(of: text, hasDecimalComma: row.separator == ";")
            cells.append(Self.asOneWord(text))
        }

        if row.separator == nil {
            words = Self.compactLatency(in: words) ?? words
            cells = words
        }

        self.number = number
        self.separator = row.separator
        self.words = words
        self.cells = cells
    }

    var filledCells: [Substring] { Array(cells.prefix(cells.countToLastFilledCell)) }

    /// Returns the original spelling of the cell that became `word`, in line `number` of `text`:
    /// `about 45` for `about-45`.
    static func originalSpelling(
        of word: Substring, inLine number: Int, of text: [UInt8]
    ) -> String {
        // Read the file again, and this time leave quoted text as it is. If the cell is not found,
        // as for JSON, the word itself serves.
        var verbatimDialect = dialect
        verbatimDialect.inlineQuoteTransform = { $0 }
        let rows = TableReader(text, dialect: verbatimDialect).rows(separatedBy: nil)

        let row = rows.first { $0.line == number }
        let field = row?.fields.first { asOneWord($0[...]) == word }
        return field ?? LatencyNumber.withoutStandIns(word)
    }

    // MARK: Splitting

    /// Returns true for the ASCII range from `-` to `_`, without `;`. It has the digits, capitals
    /// and the signs `-./:<=>?@[\]^_`, none of which separates words or is stripped as Markdown.
    /// A field with only such bytes needs no splitting or cleaning.
    private static func isPlain(_ byte: UInt8) -> Bool {
        byte.ascii >= "-" && byte.ascii <= "_" && byte.ascii != ";"
    }

    private static func isBetweenWords(_ scalar: Unicode.Scalar) -> Bool {
        if scalar == " " || scalar == "," || scalar == ";" { return true }

        let mayBeOtherWhiteSpace = scalar < " " || !scalar.isASCII
        return mayBeOtherWhiteSpace && scalar.properties.isWhitespace
    }

    private static func isSeparatorOtherThanComma(_ scalar: Unicode.Scalar) -> Bool {
        scalar == "|" || (scalar != "," && isBetweenWords(scalar))
    }

    /// Returns the words of a cell such as `n3, n4`, split at white space and at the other
    /// separators. With `hasDecimalComma`, a number such as `80,2` stays one word.
    private static func words(of cell: Substring, hasDecimalComma: Bool) -> [Substring] {
        // Split at commas last, since only a whole part shows whether it is a number.
        let parts = cell.split(atScalars: isSeparatorOtherThanComma)
        guard cell.utf8.contains(UInt8(ascii: ",")) else { return parts }

        var words: [Substring] = []
        for part in parts {
            if hasDecimalComma && part.beginsWithNumeral {
                let standIn = String(LatencyNumber.commaStandIn)
                let number = String(part).replacingBytes(of: ",", with: standIn)
                words.append(number[...])
            } else {
                words += part.split(atScalars: { $0 == "," })
            }
        }
        return words
    }

    // MARK: Joining

    /// Returns the three words of a latency that has an arrow or a separate unit: `fra iad 45ms`
    /// for `fra -> iad 45 ms`. Returns nil if `words` cannot be shortened to three in this way.
    private static func compactLatency(in words: [Substring]) -> [Substring]? {
        guard words.count > 3 else { return nil }
        var compact = words

        let arrows: Set<Substring> = ["->", "→", "<->", "↔", "-", "–", "to"]
        let hasArrow = arrows.contains(words[1]) && words[2].beginsWithLetter
        if hasArrow { compact.remove(at: 1) }

        let hasSeparateUnit =
            compact.count == 4 && compact[2].beginsWithNumeral && compact[3].beginsWithLetter
        if hasSeparateUnit {
            let unit = compact.removeLast()
            compact[2] += unit
        }
        return compact.count == 3 ? compact : nil
    }

    /// Returns quoted text as one word, unless it names nodes: `Sao-Paulo` for `"Sao Paulo"`, but
    /// `n0 n1` for `"n0, n1"`. Quotation marks within the text are dropped.
    private static func replacement(forQuoted text: String) -> String {
        let partsBetweenInnerQuotes = text[...].split(atScalars: { $0 == "\"" })
        let replacements = partsBetweenInnerQuotes.map { part in
            let words = part.split(atScalars: isBetweenWords)
            let namesNodes = words.contains(where: NodeRangeText.looksLikeNodes)
            return namesNodes ? words.joined(separator: " ") : String(asOneWord(part))
        }
        return replacements.joined()
    }

    /// Joins the parts of a cell. With `␣` for the stand-in of a space:
    ///
    ///     a name      Sao Paulo    Sao-Paulo
    ///     a number    1 160 ms     1␣160ms
    private static func asOneWord(_ cell: Substring) -> Substring {
        let parts = cell.split(atScalars: isBetweenWords)
        guard let first = parts.first else { return "" }
        guard parts.count > 1 else { return first }
        guard first.beginsWithNumeral else { return Substring(parts.joined(separator: "-")) }

        var number = first
        for (previous, part) in zip(parts, parts.dropFirst()) {
            // Keep a gap before digits, as stand-ins. Drop a gap before a unit.
            if part.beginsWithNumeral {
                let gap = cell.unicodeScalars[previous.endIndex..<part.startIndex]
                number += gap.map { scalar in
                    scalar == "," ? LatencyNumber.commaStandIn : LatencyNumber.spaceStandIn
                }
            }
            number += part
        }
        return number
    }
}

extension Substring {
    /// True if the first character is a number, in any script.
    fileprivate var beginsWithNumeral: Bool { first?.isNumber ?? false }
}
