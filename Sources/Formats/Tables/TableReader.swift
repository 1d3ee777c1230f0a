/// A reader that splits a table into rows and fields: CSV (RFC 4180) with any separator, or columns
/// between white space. A `TableDialect` adds comments and other kinds of quotes.
///
///     a,"b c",5    with a comma as the separator: the fields `a`, `b c` and `5`
///     a "b c" 5    without a separator: the same fields
///
/// It works on bytes. A `Character` would hide a separator or a quotation mark that is followed by
/// a combining mark. A *blank* is a space or a control character, such as a tab, which the code
/// tests as `<= " "`.
struct TableReader {
    let dialect: TableDialect
    /// The character between fields; nil for white space.
    private(set) var separator: Unicode.Scalar?
    /// True if the file names its separator in its first line, as in `sep=;`.
    private var isSeparatorDeclared = false

    private let bytes: [UInt8]
    /// The index of the next byte. After the last line, it may be beyond the end.
    private var position = 0
    /// The number of the line at `position`, counted from 1.
    private var line = 1
    /// The line of the first quotation mark in the current row that is never closed.
    private var lineOfOpenQuote: Int?

    /// Creates a reader for UTF-8 whose lines end with LF.
    init(_ bytes: [UInt8], dialect: TableDialect) {
        self.bytes = bytes
        self.dialect = dialect

        while position < bytes.count, isAtLineEnd { skipLineBreak() }
        readSeparatorDeclaration()
    }

    // MARK: Separators

    /// Reads a line such as `sep=;` or `"SEP=;"`, if there is one.
    private mutating func readSeparatorDeclaration() {
        let keyword = "sep="
        let keywordLength = keyword.utf8.count
        // A declaration is short, so the start of the line is enough.
        let searchedByteCount = 12
        let lineStart = bytes[position...].prefix(searchedByteCount).prefix { $0 != .lineFeed }
        let declaration = lineStart.filter { $0.ascii != "\"" }
        guard declaration.count > keywordLength,
            String(decoding: declaration[..<keywordLength], as: UTF8.self).lowercased() == keyword
        else { return }

        // A space, or a character beyond ASCII, selects white space.
        let declared = declaration[keywordLength]
        separator = declared.isASCII && declared != .space ? declared.ascii : nil
        isSeparatorDeclared = true
        skipLine()
    }

    /// Chooses the separator with which `isWellSplit` is true for most of the first rows. Nothing
    /// changes if the file names its separator, or if no candidate splits half of these rows well.
    ///
    /// The dialect's separators are tried in order of preference. In `a;b;1,5`, both `;` and `,`
    /// split the row, but the comma is a decimal mark. So a later candidate needs a clear lead:
    /// over 1.5 times as many rows.
    mutating func detectSeparator(isWellSplit: (TableRow) -> Bool) {
        guard !isSeparatorDeclared else { return }

        var bestCount = 0
        for candidate in dialect.separators {
            let firstRows = rows(separatedBy: candidate, atMost: 50)
            // The sample ends before the first row with a quote that is never closed.
            let sample = firstRows.prefix { $0.lineOfOpenQuote == nil }
            let wellSplitCount = sample.count(where: isWellSplit)

            let splitsAtLeastHalf = 2 * wellSplitCount >= sample.count
            let hasClearLead = 2 * wellSplitCount > 3 * bestCount
            if splitsAtLeastHalf && hasClearLead {
                separator = candidate
                bestCount = wellSplitCount
            }
        }
    }

    /// Makes white space separate the fields, unless the file names its separator.
    mutating func separateAtWhiteSpace() { if !isSeparatorDeclared { separator = nil } }

    /// Returns the first of `dialect.separators` that the next row has outside quotes; nil if it
    /// has none. With the separators `[";", ","]`, the row `a,b;c` gives `;`. Does not advance.
    private func separatorOfRow() -> Unicode.Scalar? {
        var reader = self
        // The index of the best separator so far; beyond the last while there is none.
        var bestIndex = dialect.separators.count
        while !reader.isAtLineEnd && !reader.isAtCommentAnywhere {
            if reader.peek() == "\"" {
                _ = reader.readQuoted()
            } else {
                let betterSeparators = dialect.separators[..<bestIndex]
                bestIndex = betterSeparators.firstIndex(of: reader.peek()) ?? bestIndex
                reader.position += 1
            }
        }
        return bestIndex < dialect.separators.count ? dialect.separators[bestIndex] : nil
    }

    // MARK: Rows

    /// Returns the next rows as they would be with `separator`, without advancing.
    func rows(separatedBy separator: Unicode.Scalar?, atMost limit: Int = .max) -> [TableRow] {
        var reader = self
        reader.separator = separator

        var rows: [TableRow] = []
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

    /// Reads a row such as `a,b,5`, with its comment and its line break.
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

        while !isAtLineEnd {
            row.fields.append(readField())

            let isAfterBlank = position > 0 && bytes[position - 1].isSpaceOrControl
            let hasSeparator = isAtSeparator
            if hasSeparator { position += 1 }
            skipBlanks()

            // networkx writes the attributes of an edge as a dictionary: `a b {'weight': 5}`.
            if isAtPythonDictionary && row.fields.count > 1 {
                row.pythonDictionary = readRestOfLine()
            } else if isAtComment(afterBlank: isAfterBlank) {
                skipLine()
            }

            // `a,b,` ends with an empty field.
            if hasSeparator && isAtLineEnd { row.fields.append("") }
        }

        skipLineBreak()
        row.lineOfOpenQuote = lineOfOpenQuote
        return row
    }

    private var isAtPythonDictionary: Bool {
        peek() == "{" && dialect.hasPythonLiterals && separator == nil
    }

    private mutating func readRestOfLine() -> String {
        let start = position
        skipLine()
        return Self.trimmed(bytes[start..<position])
    }

    // MARK: Comments

    // Only `Comments.betweenFields` has rules that depend on the place in the line. The other
    // dialects have either no comments, or a comment at any `#` (`isAtCommentAnywhere`).

    /// True at the start of a line that is a comment, such as `# nodes`, `% nodes` or `// nodes`.
    private var isAtCommentLine: Bool {
        guard dialect.comments == .betweenFields else { return isAtCommentAnywhere }

        if peek() == "#" {
            // A first column may be called '#', as in `#,source,target`. But `#` and a tab begin a
            // comment, even if tabs separate the fields.
            let isColumnName = peek(1) == separator && separator != "\t"
            return !isColumnName && !isAtSpreadsheetError
        }
        return peek() == "%" || (peek() == "/" && peek(1) == "/")
    }

    /// Returns true at a comment after a field, as in `a b # slow` or `a b // slow`. With a
    /// separator, a `#` counts only if a blank has ended the field before it, so `a,#1` has two
    /// fields.
    private func isAtComment(afterBlank: Bool) -> Bool {
        guard dialect.comments == .betweenFields else { return isAtCommentAnywhere }

        if peek() == "#" { return (separator == nil || afterBlank) && !isAtSpreadsheetError }
        return peek() == "/" && peek(1) == "/"
    }

    /// True at a `#` that ends the line even in quotes, as it does with `Comments.anywhere`.
    private var isAtCommentAnywhere: Bool {
        peek() == "#" && dialect.comments == .anywhere && !isAtSpreadsheetError
    }

    /// True at a comment that interrupts a field without quotes, as in `a,b # slow`. With
    /// `Comments.betweenFields`, the `#` needs a space on both sides for that.
    private var isAtCommentInField: Bool {
        guard dialect.comments == .betweenFields else { return isAtCommentAnywhere }
        return peek() == "#" && position > 0 && bytes[position - 1] == .space && peek(1) == " "
    }

    /// True at a field such as `#N/A`, which looks like a comment but is not one.
    private var isAtSpreadsheetError: Bool {
        TableRow.spreadsheetErrors.contains { bytes[position...].starts(with: $0.utf8) }
    }

    // MARK: Fields

    /// Reads a field such as `a`, `"b c"` or `(0, 1)`, and stops at the separator, at a comment or
    /// at the end of the line.
    private mutating func readField() -> String {
        // The result has two parts, so that text without quotes is not copied byte by byte. For
        // `"b c"d`, `field` collects `b c`, and the `d` is the bytes in `plainStart..<position`.
        var field: [UInt8] = []
        let mayBePython = dialect.hasPythonLiterals
        let isPythonString = mayBePython && peek() == "'" && isClosedInLine(by: "'")
        if peek() == "\"" || isPythonString { field = readQuoted() }
        var plainStart = position

        // networkx writes a tuple such as `(0, 1)` without quotes. Skip the separators within it.
        if mayBePython && peek() == "(" && isClosedInLine(by: ")") {
            while peek() != ")" { position += 1 }
        }

        while true {
            let next = peek()
            if next == "\n" || next == separator { break }
            if separator == nil && next <= " " { break }
            if next == "#" && isAtCommentInField { break }

            // Only a dialect with this transform has quotes that begin within a field.
            if next == "\"" && dialect.inlineQuoteTransform != nil {
                field += bytes[plainStart..<position]
                field += readQuoted()
                plainStart = position
            } else {
                position += 1
            }
        }

        if field.isEmpty { return Self.trimmed(bytes[plainStart..<position]) }
        if plainStart < position { field += bytes[plainStart..<position] }
        return Self.trimmed(field[...])
    }

    /// Returns true if `closer` follows in this line, within the next 100 bytes.
    private func isClosedInLine(by closer: Unicode.Scalar) -> Bool {
        let lookahead = bytes[(position + 1)...].prefix(100)
        let end = lookahead.first { $0.ascii == closer || $0 == .lineFeed }
        return end?.ascii == closer
    }

    private static func trimmed(_ text: ArraySlice<UInt8>) -> String {
        guard let first = text.firstIndex(where: { !$0.isSpaceOrControl }),
            let last = text.lastIndex(where: { !$0.isSpaceOrControl })
        else { return "" }
        return String(decoding: text[first...last], as: UTF8.self)
    }

    // MARK: Quotes

    /// Reads text in quotes, such as `"b c"`. A quote that is not closed ends with its line.
    private mutating func readQuoted() -> [UInt8] {
        let start = position
        let firstLine = line
        // If white space is the separator of the whole table, a quote never spans lines.
        let maySpanLines = separator != nil || dialect.hasSeparatorPerRow
        var quote = readToClosingMark(acrossLines: maySpanLines)

        // A quote that spans lines is taken for a stray mark if it is never closed. In a dialect
        // that expects stray marks, so is one that closes in the middle of a field. A stray mark
        // must not swallow the rows below it, so read again, to the end of its own line.
        let spansLines = line > firstLine
        let isStray =
            spansLines && (!quote.isClosed || (dialect.expectsStrayQuotes && !isQuoteAtFieldEnd))
        if isStray {
            position = start
            line = firstLine
            quote = readToClosingMark(acrossLines: false)
        }
        if !quote.isClosed { lineOfOpenQuote = lineOfOpenQuote ?? firstLine }

        guard let transform = dialect.inlineQuoteTransform else { return quote.text }
        return Array(transform(String(decoding: quote.text, as: UTF8.self)).utf8)
    }

    /// True if what follows a closing quotation mark is a blank, a line break or a separator.
    private var isQuoteAtFieldEnd: Bool {
        if peek() <= " " || isAtSeparator { return true }
        return dialect.hasSeparatorPerRow && dialect.separators.contains(peek())
    }

    /// Reads from a quotation mark to the next one that is not doubled, as in `"5"" disks"`, or
    /// escaped, as in Python's `'O\'Hare'`.
    private mutating func readToClosingMark(acrossLines: Bool) -> (text: [UInt8], isClosed: Bool) {
        let mark = peek()
        var text: [UInt8] = []
        text.reserveCapacity(32)
        position += 1

        while peek() != mark || peek(1) == mark {
            // Three things leave the quote unclosed: the end of the file, the end of the line
            // (unless `acrossLines`), and a comment that counts even in quotes.
            guard position < bytes.count, !isAtLineEnd || acrossLines, !isAtCommentAnywhere else {
                return (text, isClosed: false)
            }

            // Of a doubled or an escaped mark, only the second character is text.
            if peek() == mark || isAtEscape(of: mark) { position += 1 }
            if isAtLineEnd { line += 1 }
            text.append(bytes[position])
            position += 1
        }
        position += 1
        return (text, isClosed: true)
    }

    /// Returns true at a backslash that escapes `mark`.
    @inline(__always)
    private func isAtEscape(of mark: Unicode.Scalar) -> Bool {
        guard peek() == "\\", dialect.hasPythonLiterals, peek(1) == mark else { return false }
        // A backslash may also be the last character of a field, as in `"C:\"`. It is an escape
        // only if the field continues after the mark.
        return peek(2) > " " && peek(2) != separator
    }

    // MARK: Bytes

    /// Returns a byte as a character; a line break beyond the end.
    private func peek(_ offset: Int = 0) -> Unicode.Scalar {
        position + offset < bytes.count ? bytes[position + offset].ascii : "\n"
    }

    private var isAtLineEnd: Bool { peek() == "\n" }

    private var isAtSeparator: Bool { peek() == separator }

    /// Skips spaces and control characters, but not a line break or a tab that is the separator.
    private mutating func skipBlanks() {
        while peek() <= " " && !isAtLineEnd && !isAtSeparator { position += 1 }
    }

    /// Skips to the line break.
    private mutating func skipLine() { while !isAtLineEnd { position += 1 } }

    private mutating func skipLineBreak() {
        position += 1
        line += 1
    }
}
