/// A reader that splits a table into rows and fields: CSV (RFC 4180) with any separator, or columns
/// between white space.
///
/// It works on bytes. A `Character` would hide a separator or a quotation mark that is followed by
/// a combining mark.
struct TableReader {
    let dialect: TableDialect
    /// The character between fields; nil for white space.
    private(set) var separator: Unicode.Scalar?
    /// True if the file names its separator in its first line, as in `sep=;`.
    private var isSeparatorDeclared = false

    private let bytes: [UInt8]
    private var position = 0
    private var line = 1
    private var lineOfOpenQuote: Int?

    /// Creates a reader for UTF-8 whose lines end with LF.
    init(_ bytes: [UInt8], dialect: TableDialect) {
        (self.bytes, self.dialect) = (bytes, dialect)
        while position < bytes.count, peek() == "\n" { skipLineBreak() }
        let first = bytes[position...].prefix(12).prefix { $0 != 0x0A }.filter { $0.ascii != "\"" }
        guard first.count > 4, String(decoding: first[..<4], as: UTF8.self).lowercased() == "sep="
        else { return }
        separator = first[4] < 0x80 && first[4] != 0x20 ? first[4].ascii : nil
        isSeparatorDeclared = true
        skipLine()
    }

    /// Unless the file names its separator, chooses the one with which `isWellSplit` is true for
    /// most of the first rows. If there is none, white space separates the fields.
    mutating func detectSeparator(isWellSplit: (TableRow) -> Bool) {
        guard !isSeparatorDeclared else { return }
        var best = 0
        for candidate in dialect.separators {
            let rows = rows(separatedBy: candidate, atMost: 50).prefix { $0.lineOfOpenQuote == nil }
            let count = rows.count(where: isWellSplit)
            // A later candidate may be a decimal comma, so it needs a clear lead.
            if 2 * count >= rows.count && 2 * count > 3 * best {
                (separator, best) = (candidate, count)
            }
        }
    }

    /// Makes white space separate the fields, unless the file names its separator.
    mutating func separateAtWhiteSpace() { if !isSeparatorDeclared { separator = nil } }

    /// Returns the next rows as they would be with `separator`, without advancing.
    func rows(separatedBy separator: Unicode.Scalar?, atMost limit: Int = .max) -> [TableRow] {
        var (reader, rows) = (self, [TableRow]())
        reader.separator = separator
        while rows.count < limit, let row = reader.next() { rows.append(row) }
        return rows
    }

    /// Returns the next row that has text or an open quote; nil at the end.
    mutating func next() -> TableRow? {
        while position < bytes.count {
            let row = readRow()
            if row.lineOfOpenQuote != nil || !row.fields.allSatisfy(\.isEmpty) { return row }
        }
        return nil
    }

    // MARK: Rows

    private mutating func readRow() -> TableRow {
        if dialect.hasSeparatorPerRow {
            separator = separatorOfRow()
            // In Markdown, a row begins with a bar.
            if peek() == "|" { position += 1 }
        }
        var row = TableRow(fields: [], line: line, separator: separator)
        lineOfOpenQuote = nil
        skipBlanks()
        if isAtCommentLine { skipLine() }
        while peek() != "\n" {
            row.fields.append(readField())
            let wasBlank = position > 0 && bytes[position - 1] <= 0x20
            let hasSeparator = isAtSeparator
            if hasSeparator { position += 1 }
            skipBlanks()
            // networkx writes the attributes of an edge as a dictionary.
            let isDictionary =
                peek() == "{" && dialect.hasPythonLiterals && row.fields.count > 1
                && separator == nil
            let start = min(position, bytes.count)
            if isDictionary || isAtComment(afterBlank: wasBlank) { skipLine() }
            if isDictionary { row.pythonDictionary = Self.trimmed(bytes[start..<position]) }
            if hasSeparator && peek() == "\n" { row.fields.append("") }
        }
        skipLineBreak()
        row.lineOfOpenQuote = lineOfOpenQuote
        return row
    }

    private func separatorOfRow() -> Unicode.Scalar? {
        var (reader, rank) = (self, dialect.separators.count)
        while reader.peek() != "\n" && !reader.isAtHashComment {
            if reader.peek() == "\"" {
                _ = reader.readQuoted()
            } else {
                rank = dialect.separators[..<rank].firstIndex(of: reader.peek()) ?? rank
                reader.position += 1
            }
        }
        return dialect.separators.dropFirst(rank).first
    }

    // MARK: Comments

    private var isAtCommentLine: Bool {
        guard dialect.comments == .betweenFields else { return isAtHashComment }
        // A first column may be called '#'.
        let isColumn = peek(1) == separator && separator != "\t"
        return peek() == "%" || isAtComment(afterBlank: !isColumn)
    }

    private func isAtComment(afterBlank: Bool) -> Bool {
        guard dialect.comments == .betweenFields else { return isAtHashComment }
        return peek() == "#" && (separator == nil || afterBlank) && !isAtSpreadsheetError
            || peek() == "/" && peek(1) == "/"
    }

    /// True at a `#` that ends the line even in quotes.
    private var isAtHashComment: Bool {
        peek() == "#" && dialect.comments == .anywhere && !isAtSpreadsheetError
    }

    /// True at a comment that interrupts a field without quotes.
    private var isAtCommentInField: Bool {
        guard dialect.comments == .betweenFields else { return isAtHashComment }
        return peek() == "#" && position > 0 && bytes[position - 1] == 0x20 && peek(1) == " "
    }

    private var isAtSpreadsheetError: Bool {
        TableRow.spreadsheetErrors.contains { bytes[position...].starts(with: $0.utf8) }
    }

    // MARK: Fields

    /// Reads a field, and stops at the separator, at a comment or at the end of the line.
    private mutating func readField() -> String {
        var field: [UInt8] = []
        let isPython = dialect.hasPythonLiterals
        if peek() == "\"" || isPython && peek() == "'" && isClosedInLine(by: "'") {
            field = readQuoted()
        }
        var start = position
        // networkx writes a tuple without quotes.
        if isPython && peek() == "(" && isClosedInLine(by: ")") {
            while peek() != ")" { position += 1 }
        }
        while case let next = peek(), next != "\n", next != separator,
            separator != nil || next > " ", next != "#" || !isAtCommentInField
        {
            if next == "\"" && dialect.inlineQuoteTransform != nil {
                field += bytes[start..<position]
                field += readQuoted()
                start = position
            } else {
                position += 1
            }
        }
        if field.isEmpty { return Self.trimmed(bytes[start..<position]) }
        if start < position { field += bytes[start..<position] }
        return Self.trimmed(field[...])
    }

    private static func trimmed(_ text: ArraySlice<UInt8>) -> String {
        guard let first = text.firstIndex(where: { $0 > 0x20 }),
            let last = text.lastIndex(where: { $0 > 0x20 })
        else { return "" }
        return String(decoding: text[first...last], as: UTF8.self)
    }

    /// Returns true if `mark` follows soon, in this line.
    private func isClosedInLine(by mark: Unicode.Scalar) -> Bool {
        bytes[(position + 1)...].prefix(100).first { $0.ascii == mark || $0 == 0x0A }?.ascii == mark
    }

    /// Reads text in quotes. A quote that is not closed ends with its line.
    private mutating func readQuoted() -> [UInt8] {
        let (start, firstLine) = (position, line)
        var (text, isClosed) = readQuoted(
            acrossLines: separator != nil || dialect.hasSeparatorPerRow)
        let endsField =
            peek() <= " " || isAtSeparator
            || dialect.hasSeparatorPerRow && dialect.separators.contains(peek())
        if line > firstLine && (!isClosed || !endsField && dialect.expectsStrayQuotes) {
            (position, line) = (start, firstLine)
            (text, isClosed) = readQuoted(acrossLines: false)
        }
        if !isClosed { lineOfOpenQuote = lineOfOpenQuote ?? firstLine }
        guard let replace = dialect.inlineQuoteTransform else { return text }
        return Array(replace(String(decoding: text, as: UTF8.self)).utf8)
    }

    /// Reads from a quotation mark to the next one that is not doubled or escaped.
    private mutating func readQuoted(acrossLines: Bool) -> (text: [UInt8], isClosed: Bool) {
        let mark = peek()
        var text: [UInt8] = []
        text.reserveCapacity(32)
        position += 1
        while peek() != mark || peek(1) == mark {
            guard position < bytes.count, peek() != "\n" || acrossLines, !isAtHashComment else {
                return (text, false)
            }
            // A backslash may also be the last character of a field.
            let isEscape =
                peek() == "\\" && dialect.hasPythonLiterals && peek(1) == mark && peek(2) > " "
                && peek(2) != separator
            if peek() == mark || isEscape { position += 1 }
            if peek() == "\n" { line += 1 }
            text.append(bytes[position])
            position += 1
        }
        position += 1
        return (text, true)
    }

    // MARK: Bytes

    /// Returns a byte as a character; a line break beyond the end.
    private func peek(_ offset: Int = 0) -> Unicode.Scalar {
        position + offset < bytes.count ? bytes[position + offset].ascii : "\n"
    }

    private var isAtSeparator: Bool { peek() == separator }

    private mutating func skipBlanks() {
        while peek() <= " " && peek() != "\n" && !isAtSeparator { position += 1 }
    }

    private mutating func skipLine() { while peek() != "\n" { position += 1 } }

    private mutating func skipLineBreak() { (position, line) = (position + 1, line + 1) }
}
