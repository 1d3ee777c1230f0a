/// A line of a latency map, split both into words and into spreadsheet cells.
struct LatencyMapLine {
    /// The line number, counted from 1; 0 for a line that was converted from JSON.
    let number: Int
    /// A semicolon, a tab, a bar or a comma between cells; nil if there is none.
    let separator: UInt8?
    /// The words, split at any separator.
    let words: [Substring]
    private let text: Substring

    /// Splits `text`, which has no comment.
    init(_ line: Substring, number: Int) {
        self.number = number
        var text = line.utf8.contains(UInt8(ascii: "\"")) ? Self.unquoted(line) : line
        // Strip Markdown's emphasis and code marks.
        if text.utf8.contains(where: Self.isMarkup) { text.removeAll { "*`".contains($0) } }
        self.text = text
        separator = [";", "\t", "|", ","].map { UInt8(ascii: $0) }.first { text.utf8.contains($0) }
        let words = Self.words(of: text)
        self.words = separator == nil && words.count > 3 ? Self.plain(words) : words
    }

    /// The cells, each as one word: `Sao-Paulo` for `Sao Paulo`, and `45ms` for `45 ms`. Without a
    /// separator, they are the words.
    var cells: [Substring] {
        guard let separator else { return words }
        // In Markdown tables, lines begin and end with a bar.
        let isFramed = text.utf8.first == UInt8(ascii: "|")
        let line = isFramed ? Substring(text.dropFirst()) : text
        return line.utf8.split(separator: separator, omittingEmptySubsequences: false).map { cell in
            // Most cells are plain numbers, of which a table may have a million.
            let isPlain = cell.allSatisfy { $0 > 0x20 && $0 < 0x80 && $0 != UInt8(ascii: ",") }
            return isPlain ? Substring(cell) : Self.word(Substring(cell))
        }
    }

    /// The cells of the line up to the last one that is not empty.
    var filledCells: [Substring] {
        let cells = cells
        return Array(cells.prefix(cells.filledCount))
    }

    /// Returns the original spelling in `line` of the cell that became `word`.
    static func spelling(of word: Substring, in line: Substring) -> Substring {
        let separator = LatencyMapLine(line, number: 0).separator.map(Unicode.Scalar.init)
        let cells = line.split(separator: "\"", omittingEmptySubsequences: false).enumerated()
            .flatMap { index, part in
                index % 2 == 1 ? [part] : part.split { $0.unicodeScalars.first == separator }
            }
        guard var cell = cells.first(where: { Self.word($0) == word }) else {
            return Substring(
                word.map { $0 == LatencyNumber.comma ? "," : $0 == LatencyNumber.space ? " " : $0 })
        }
        while cell.last?.isWhitespace == true { cell.removeLast() }
        return cell.drop(while: \.isWhitespace)
    }

    private static func isMarkup(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "*") || byte == UInt8(ascii: "`")
    }

    /// Returns the words of a line, which spreadsheets separate by commas or semicolons. With
    /// semicolons, a comma may be a decimal point.
    private static func words(of line: Substring) -> [Substring] {
        let words = line.unicodeScalars.split { scalar in
            switch scalar {
            case " ", "\t", ";", "|": true
            default: !scalar.isASCII && scalar.properties.isWhitespace
            }
        }.map(Substring.init)
        guard line.utf8.contains(UInt8(ascii: ",")) else { return words }
        let hasSemicolons = line.utf8.contains(UInt8(ascii: ";"))
        return words.flatMap { word in
            hasSemicolons && word.first?.isNumber ?? false
                ? [Substring(word.replacing(",", with: [LatencyNumber.comma]))]
                : word.split(separator: ",")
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

    private static func isBetweenWords(_ character: Character) -> Bool {
        character.isWhitespace || character == "," || character == ";"
    }

    /// Joins the parts of a cell: a number with its separators and its unit, or a name.
    private static func word(_ cell: Substring) -> Substring {
        let parts = cell.split(whereSeparator: isBetweenWords)
        guard parts.count > 1, let first = parts.first else { return parts.first ?? "" }
        guard first.first?.isNumber ?? false else { return Substring(parts.joined(separator: "-")) }
        return zip(parts, parts.dropFirst()).reduce(into: first) { word, pair in
            if pair.1.first?.isNumber ?? false {
                let gap = cell[pair.0.endIndex..<pair.1.startIndex]
                word += gap.map { $0 == "," ? LatencyNumber.comma : LatencyNumber.space }
            }
            word += pair.1
        }
    }

    /// Returns the line without its quotation marks. Quoted text becomes one word, unless it names
    /// nodes.
    private static func unquoted(_ line: Substring) -> Substring {
        let parts = line.split(separator: "\"", omittingEmptySubsequences: false)
        let plain = parts.enumerated().map { index, part -> Substring in
            // Every other part is between quotation marks.
            guard index % 2 == 1 else { return part }
            let words = part.split(whereSeparator: isBetweenWords)
            return words.contains(where: NodeRangeText.looksLikeNodes)
                ? Substring(words.joined(separator: " ")) : word(part)
        }
        return Substring(plain.joined())
    }
}

/// A row of a table with latencies.
struct LatencyTableRow {
    /// All cells, which may be empty.
    let cells: [Substring]
    /// The number of the row's line, counted from 1.
    let line: Int

    /// Returns the rows of the table in `lines`, without empty rows and columns.
    static func rows(in lines: [LatencyMapLine]) -> [LatencyTableRow] {
        let hasSeparators = lines.contains { $0.separator != nil }
        var cells = lines.map { line in
            // Among rows with separators, a line without one is a title.
            hasSeparators && line.separator == nil
                ? [Substring(line.words.joined(separator: "-"))] : line.cells
        }
        // Tabs may just align columns. Then all lines have the same number of words, but not of
        // cells.
        let areAligned =
            lines.contains { $0.separator == UInt8(ascii: "\t") }
            && Set(cells.map(\.filledCount)).count > 1
            && Set(lines.map(\.words.count)).count == 1
        if areAligned { cells = lines.map(\.words) }
        let width = cells.map(\.count).max() ?? 0
        let empty = (0..<width).filter { column in
            cells.allSatisfy { $0.count <= column || $0[column].isEmpty }
        }
        for column in empty.reversed() {
            for row in cells.indices where cells[row].count > column {
                cells[row].remove(at: column)
            }
        }
        return zip(lines, cells).map { LatencyTableRow(cells: $1, line: $0.number) }
            .filter { row in !row.cells.allSatisfy(\.isEmptyCell) }
    }

    /// The names at the start of the row, before the first latency or empty cell.
    var leadingNames: ArraySlice<Substring> { cells.prefix(while: \.isName) }

    /// The number of names.
    var nameCount: Int { cells.count(where: \.isName) }

    /// True if one of the cells is a latency.
    var hasLatency: Bool { cells.contains(where: \.isLatency) }

    /// True if the row has one or two names, and only empty cells after them.
    var isWithoutLatencies: Bool {
        let names = leadingNames
        return (1...2).contains(names.count) && cells.count > names.count
            && cells[names.endIndex...].allSatisfy(\.isEmptyCell)
    }

    /// True if the row has nothing but units, such as `ms` or `%`, in all cells but the first.
    var hasOnlyUnits: Bool {
        cells.count > 1
            && cells.dropFirst().allSatisfy {
                $0.isEmptyCell || $0 == "%" || OptionText.Unit(ofLatency: $0) != nil
            }
    }
}

extension [Substring] {
    /// The number of cells up to the last one that is not empty.
    var filledCount: Int { (lastIndex { !$0.isEmpty } ?? -1) + 1 }
}

extension Substring {
    /// True for a cell without content: a dash, `n/a`, or nothing at all.
    var isEmptyCell: Bool {
        !beginsWithDigit && (allSatisfy { "-–—:".contains($0) } || lowercased() == "n/a")
    }

    /// True for a cell with a number that is not a percentage.
    var isLatency: Bool {
        guard utf8.last != UInt8(ascii: "%") else { return false }
        return beginsWithDigit || first?.isLetter == false && contains(where: \.isNumber)
            || isFailedNumber
    }

    /// True for NaN or infinity. In capitals, `NAN` and `INF` are airport codes.
    private var isFailedNumber: Bool { ["NaN", "nan", "Inf", "inf", "Infinity"].contains(self) }

    /// Most cells are plain numbers, of which a table may have a million.
    private var beginsWithDigit: Bool {
        utf8.first.map { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) } ?? false
    }

    /// True for a cell with text.
    var isName: Bool { first?.isLetter ?? false && lowercased() != "n/a" && !isFailedNumber }

    /// The unit that the cell names, as in `Latency (ms)`, `rtt_ms` or `seconds`; nil for none.
    var unit: OptionText.Unit? {
        if let unit = OptionText.Unit(ofLatency: self) { return unit }
        return split { !$0.isLetter }.dropFirst().lazy.compactMap { word in
            let mark = self[index(before: word.startIndex)]
            // Elsewhere, 's' and 'us' may be parts of other words.
            return "([_".contains(mark) || mark == "-" && word.utf8.count > 2
                ? OptionText.Unit(ofLatency: word) : nil
        }.first
    }

    /// Returns the latency with `unit` appended, unless it already has a unit.
    func inUnit(_ unit: OptionText.Unit?) -> Substring {
        guard let unit, unit != .milliseconds, last?.isNumber ?? false else { return self }
        return self + unit.rawValue
    }
}

extension OptionText.Unit {
    /// Creates the unit that is written as `name`, up to seconds: in a table, `min` is a minimum.
    init?(ofLatency name: Substring) {
        guard let unit = Self(name: name), unit.length <= Self.seconds.length else { return nil }
        self = unit
    }
}
