/// A line of an edge list, split into fields.
struct EdgeListRow {
    /// The fields without quotes, up to the last one that is not empty.
    var fields: [String]
    /// The number of the row's first line, counted from 1.
    let line: Int

    /// The field at `index`; empty beyond the last.
    subscript(index: Int) -> String { index < fields.count ? fields[index] : "" }

    /// The indices of the fields that are not empty.
    var filled: [Int] { fields.indices.filter { !fields[$0].isEmpty } }
}

/// Splits an edge list into rows, by a separator or by white space.
struct EdgeListScanner {
    private let bytes: [UInt8]
    private var position = 0
    private var line = 1
    /// The character between fields; nil for white space.
    private(set) var separator: Unicode.Scalar?

    /// Creates a scanner with the separator that the file names, or that splits most of its first
    /// rows.
    init(_ text: [UInt8]) {
        bytes = Self.plain(text)
        let first = String(decoding: bytes.prefix(12).prefix { $0 != 0x0A }, as: UTF8.self)
        let declaration = Array(first.lowercased().unicodeScalars.filter { $0 != "\"" })
        if declaration.starts(with: "sep=".unicodeScalars), declaration.count > 4 {
            separator = declaration[4].isASCII && declaration[4] != " " ? declaration[4] : nil
            skipLine()
            return
        }
        var best = 0
        for candidate: Unicode.Scalar in ["\t", ";", "|", ","] {
            let rows = sample(separator: candidate)
            let count = rows.count { $0.filled.count > 1 && !$0.fields[0].isPartOfSpacedLine }
            // A later candidate may be a decimal comma, so it needs a clear lead.
            if 2 * count >= rows.count && 2 * count > 3 * best {
                (separator, best) = (candidate, count)
            }
        }
    }

    private func sample(separator: Unicode.Scalar) -> [EdgeListRow] {
        var (scanner, rows) = (self, [EdgeListRow]())
        scanner.separator = separator
        while rows.count < 50, let row = try? scanner.next() { rows.append(row) }
        return rows
    }

    /// Returns the text with the characters of word processors replaced: no-break spaces,
    /// typographic quotation marks and invisible characters.
    private static func plain(_ text: [UInt8]) -> [UInt8] {
        guard text.contains(where: { $0 >= 0x80 }) else { return text }
        var result: [UInt8] = []
        for scalar in String(decoding: text, as: UTF8.self).unicodeScalars {
            switch scalar {
            case "\u{A0}", "\u{202F}", "\u{2009}", "\u{3000}": result.append(0x20)
            case "“", "”", "„": result.append(0x22)
            case "\u{200B}", "\u{200E}", "\u{200F}", "\u{2060}", "\u{FEFF}": break
            default: result += scalar.utf8
            }
        }
        return result
    }

    private func peek(_ offset: Int = 0) -> Unicode.Scalar {
        position + offset < bytes.count ? bytes[position + offset].ascii : "\n"
    }

    private mutating func skipLine() { while peek() != "\n" { position += 1 } }

    private var isAtBlank: Bool { peek() <= " " && peek() != "\n" && peek() != separator }

    private mutating func skipBlanks() { while isAtBlank { position += 1 } }

    /// Returns the next row that has a field; nil at the end.
    mutating func next() throws(GraphFileError) -> EdgeListRow? {
        while position < bytes.count {
            var row = EdgeListRow(fields: [], line: line)
            skipBlanks()
            if isAtCommentLine { skipLine() }
            while peek() != "\n" {
                row.fields.append(try readField())
                let wasBlank = position > 0 && bytes[position - 1] <= 0x20
                if peek() == separator { position += 1 }
                skipBlanks()
                // networkx writes the attributes of an edge as a dictionary.
                let isComment =
                    peek() == "#" && (separator == nil || wasBlank)
                    || peek() == "/" && peek(1) == "/"
                if isComment && !isAtSpreadsheetError
                    || peek() == "{" && row.fields.count > 1 && separator == nil
                {
                    skipLine()
                }
            }
            position += 1
            line += 1
            while row.fields.last?.isEmpty == true { row.fields.removeLast() }
            if !row.fields.isEmpty { return row }
        }
        return nil
    }

    private var isAtCommentLine: Bool {
        // A first column may be called '#'.
        let isColumn = peek(1) == separator && separator != "\t"
        return peek() == "#" && !isAtSpreadsheetError && !isColumn || peek() == "%"
            || peek() == "/" && peek(1) == "/"
    }

    private var isAtSpreadsheetError: Bool {
        LatencyMapParser.spreadsheetErrors.contains { bytes[position...].starts(with: $0.utf8) }
    }

    /// Reads a field, and stops at the separator or at the end of the line.
    private mutating func readField() throws(GraphFileError) -> String {
        var field: [UInt8] = []
        if peek() == "\"" || peek() == "'" && isClosedInLine(by: "'") { field = try readQuoted() }
        // networkx writes a tuple without quotes.
        if peek() == "(" && isClosedInLine(by: ")") {
            while peek() != ")" {
                field.append(bytes[position])
                position += 1
            }
        }
        while peek() != "\n" && peek() != separator && (separator != nil || !isAtBlank) {
            if peek() == "#" && position > 0 && bytes[position - 1] == 0x20 && peek(1) == " " {
                break
            }
            field.append(bytes[position])
            position += 1
        }
        while let last = field.last, last <= 0x20 { field.removeLast() }
        return String(decoding: field.drop { $0 <= 0x20 }, as: UTF8.self)
    }

    /// Returns true if `mark` follows soon, in this line.
    private func isClosedInLine(by mark: Unicode.Scalar) -> Bool {
        bytes[(position + 1)...].prefix(100).first { $0.ascii == mark || $0 == 0x0A }?.ascii == mark
    }

    /// Reads a field in quotes, in which a quotation mark is doubled or follows a backslash.
    private mutating func readQuoted() throws(GraphFileError) -> [UInt8] {
        let (mark, start) = (peek(), line)
        var field: [UInt8] = []
        position += 1
        while peek() != mark || peek(1) == mark {
            guard position < bytes.count, peek() != "\n" || separator != nil else {
                throw GraphFileError("the quotation mark is not closed", line: start)
            }
            let endsField = peek(2) <= " " || peek(2) == separator
            if peek() == mark || peek() == "\\" && peek(1) == mark && !endsField { position += 1 }
            if peek() == "\n" { line += 1 }
            field.append(bytes[position])
            position += 1
        }
        position += 1
        guard line == start || peek() <= " " || peek() == separator else {
            throw GraphFileError("the quotation mark is not closed", line: start)
        }
        return field
    }
}

extension String {
    /// True for a number in any notation, with or without a unit.
    var looksLikeNumber: Bool {
        utf8.first { !"+-.".utf8.contains($0) }?.isASCIIDigit ?? false
    }

    /// True for text such as `0 1 10`, `a b {'x': 1` or `a: b`, which a comma or a tab has cut off
    /// from a line with spaces between its fields.
    fileprivate var isPartOfSpacedLine: Bool {
        guard utf8.contains(0x20) else { return false }
        let words = utf8.prefix(1_000).split(separator: 0x20).map {
            String(decoding: $0, as: UTF8.self)
        }
        let isNumeric = words.allSatisfy { $0.utf8.allSatisfy(\.isASCIIDigit) }
        let areTuples = words[0].hasPrefix("(") && words.dropFirst().contains { $0.hasPrefix("(") }
        return isNumeric || areTuples || words[0].hasSuffix(":")
            || words.contains { $0.hasPrefix("{") || $0 == "->" || $0 == "--" }
    }
}
