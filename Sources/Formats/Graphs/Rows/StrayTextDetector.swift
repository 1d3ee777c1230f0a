import Text

/// The checks that tell a file of rows from other text, such as a log or the output of a program.
///
/// Almost any line can be split into two fields, and would then be a link: `EdgeView([(0, 1), …`
/// between the nodes `EdgeView([(0` and `1)`. These checks refuse the traces of such a split. Text
/// that could also be a valid graph only gets a warning. They do not apply if the user names the
/// format.
struct StrayTextDetector {
    private static let openingBrackets = Array("([{".utf8)
    private static let closingBrackets = Array(")]}".utf8)
    /// The number of names and rows that are examined where that is slow.
    private static let sampleSize = 100

    private let bytes: [UInt8]

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    private var lines: [String] {
        bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
    }

    /// Returns `error` with the text of its line.
    func quotingLine(of error: GraphFileError) -> GraphFileError {
        guard error.line > 0, let line = lines.dropFirst(error.line - 1).first else { return error }
        let excerpt = line.withSingleSpaces.quotedExcerpt
        return GraphFileError("\(error.problem); the line is \(excerpt)", line: error.line)
    }

    private static func refusal(_ cause: String, line: Int) -> GraphFileError {
        GraphFileError(
            "\(cause): keep only the graph, for example with one link per line, as in 'a b', or as "
                + "a list, as in '[(0, 1), (1, 2)]'; if each line does begin with the two ends of "
                + "a link, give '--topology-format edge-list'",
            line: line)
    }

    /// Throws if the text cannot have the nodes with these `names`, and returns warnings if it may
    /// not. `linkRows` are its rows if it was read as an edge list, and otherwise empty.
    func checkNodeNames(_ names: [String], linkRows: [TableRow]) throws(GraphFileError)
        -> [GraphFileError]
    {
        try checkBrackets(of: names)
        try checkHasNoTopology(linkRows)
        var warnings = [try checkTimes(in: names), try checkHasNoIndex(linkRows)]
        if names.count <= 2 {
            for name in names { try checkWrapsNoList(name) }
            warnings.append(try Self.check(singleLinkIn: linkRows))
        }
        return warnings.compactMap(\.self)
    }

    /// Throws if a row contains a whole graph, as a node's log does:
    ///
    ///     got topology {"n0": ["n1"], "n1": ["n0"]}
    ///
    /// The attributes of a link are a dictionary too, but their values are not its keys.
    private func checkHasNoTopology(_ rows: [TableRow]) throws(GraphFileError) {
        let rowsWithBraces = rows.prefix(Self.sampleSize).filter { row in
            (row.fields + [row.pythonDictionary]).contains { $0.contains("{") && $0.contains("[") }
        }
        guard let last = rowsWithBraces.last else { return }

        let texts = bytes.split(
            separator: 0x0A, maxSplits: last.line, omittingEmptySubsequences: false)
        for row in rowsWithBraces {
            let text = String(decoding: texts[row.line - 1], as: UTF8.self)
            if text.matches(of: /\{[^{}]*\}/).contains(where: { Self.isGraph($0.output) }) {
                throw Self.refusal("there is other text around a whole graph", line: row.line)
            }
        }
    }

    /// Returns true if every word in the lists of `dictionary` is also one of its keys. That holds
    /// for neighbour lists in any notation.
    private static func isGraph(_ dictionary: Substring) -> Bool {
        let list = /\[[^\[\]]*\]/
        let keys = Set(words(in: String(dictionary.replacing(list, with: " "))))
        let neighbors = dictionary.matches(of: list).flatMap { words(in: String($0.output)) }
        return Set(neighbors).count > 1 && neighbors.allSatisfy(keys.contains)
    }

    /// Throws if the rows begin with their numbers in the way of pandas or R, whose header lacks
    /// that column. Other such rows get a warning, because a weight may have no heading either.
    private func checkHasNoIndex(_ rows: [TableRow]) throws(GraphFileError) -> GraphFileError? {
        guard rows.count > 1, let header = rows.first, !header[0].looksLikeNumber,
            rows.dropFirst().allSatisfy({ $0.fields.count == header.fields.count + 1 })
        else { return nil }

        let numbers = rows.dropFirst().compactMap { Int($0[0]) }
        guard Set(numbers).count == rows.count - 1 else { return nil }
        let areConsecutive = [0, 1].contains { numbers.elementsEqual($0..<$0 + numbers.count) }

        // pandas leaves a gap above the numbers. R quotes them and the header, but no other number.
        let texts = lines.dropFirst(header.line - 1).prefix(2)
        let hasGap = header.separator == nil && texts.map { $0.hasPrefix(" ") } == [true, false]
        let rowOfR = /"\d+"[\s,;]+(?:\d|"\D[^"]*"[\s,;]+")/
        let areQuoted =
            texts.first?.hasPrefix("\"") == true && texts.last?.starts(with: rowOfR) == true

        // Below a title of one word, the rows would be no links without their first column.
        let isTitle = header.fields.count == 1
        if (hasGap && areConsecutive && numbers[0] == 0) || (areQuoted && !isTitle) {
            throw Self.refusal("the first column only numbers the rows", line: rows[1].line)
        }

        guard areConsecutive, !isTitle else { return nil }
        return GraphFileError(
            "the first column is read as nodes: delete it if it only numbers the rows",
            line: rows[1].line)
    }

    // MARK: Names

    /// Throws if `name` is the word before a nested list, as in `topology: map[n0:[n1] …]`.
    private func checkWrapsNoList(_ name: String) throws(GraphFileError) {
        guard let line = unquotedLine(with: name + "["),
            let range = line.text.firstRange(of: name + "["),
            Self.hasNestedBrackets(String(line.text[range.lowerBound...]))
        else { return }
        throw Self.refusal("there is text before \(name.quotedExcerpt)", line: line.number)
    }

    /// Throws if the name of a node ends inside brackets.
    private func checkBrackets(of names: [String]) throws(GraphFileError) {
        if let name = names.first(where: { Self.depth(after: $0) > 0 }),
            let line = unquotedLine(with: name), Self.closesBracket(of: name, in: line.text)
        {
            throw Self.refusal(
                "\(name.quotedExcerpt) ends inside brackets, so it is no node", line: line.number)
        }
    }

    /// Throws if a name is the time of a log's entry. Returns a warning if it only looks like one,
    /// as a part of a hardware address can.
    private func checkTimes(in names: [String]) throws(GraphFileError) -> GraphFileError? {
        // In a timetable, all nodes may be times.
        let sample = names.prefix(Self.sampleSize)
        let time = /(?:^|[\s\[(=]|\dT)\d\d:\d\d:\d\d(?![\d:])/
        let timed = sample.filter { $0.contains(":") && $0.contains(time) }
        guard timed.count < sample.count, let name = timed.first,
            let line = unquotedLine(with: name)
        else { return nil }

        // A date with its time can be a node, unless the two were read as different fields.
        let timestamp = /\[?\d{4}[-\/]\d\d[-\/]\d\d \d\d:\d\d:[\d.,]+\]?\s/
        let isLogEntry = line.text.starts(with: timestamp) && !name.contains(" ")
        guard !isLogEntry else {
            throw Self.refusal(
                "\(name.quotedExcerpt) has a time, as in a log, so it is no node", line: line.number
            )
        }
        return GraphFileError(
            "\(name.quotedExcerpt) is read as a node: delete the times if they come from a log",
            line: line.number)
    }

    /// Returns the first line with `name`; nil if the name is in quotes there, and thus intended.
    private func unquotedLine(with name: String) -> (text: String, number: Int)? {
        let name = name.withSingleSpaces
        let lines = lines.lazy.map(\.withSingleSpaces)
        guard let index = lines.firstIndex(where: { $0.contains(name) }) else { return nil }
        let isQuoted = ["\"", "'"].contains { lines[index].contains($0 + name + $0) }
        return isQuoted ? nil : (lines[index], index + 1)
    }

    /// Returns the number of brackets that `text` leaves open.
    private static func depth(after text: String) -> Int {
        text.utf8.count(where: openingBrackets.contains)
            - text.utf8.count(where: closingBrackets.contains)
    }

    /// Returns true if the rest of `line` closes a bracket that `name` has opened. Otherwise, the
    /// name may merely be cut short, as in `Frankfurt (Od`.
    private static func closesBracket(of name: String, in line: String) -> Bool {
        guard let range = line.firstRange(of: name.withSingleSpaces) else { return false }
        var depth = 0
        for byte in line[range.upperBound...].utf8 {
            if openingBrackets.contains(byte) { depth += 1 }
            if closingBrackets.contains(byte) { depth -= 1 }
            if depth < 0 { return true }
        }
        return false
    }

    // MARK: A single link

    /// Returns a warning unless each of `rows`, which have given only two nodes, is plainly one
    /// link. Throws if the two names are pieces of a list.
    ///
    /// In a longer list, names recur and confirm the reading. Here nothing does, so every part of
    /// the line must be understood.
    private static func check(singleLinkIn rows: [TableRow]) throws(GraphFileError)
        -> GraphFileError?
    {
        guard !rows.isEmpty else { return nil }
        let columns = EdgeListColumns(of: rows)
        let headingCount = columns.header?.fields.count ?? 0

        for row in rows.dropFirst(columns.firstLinkRowIndex).prefix(sampleSize)
        where row.fields.count > headingCount {
            let fields = row.nonEmptyIndices.map { row[$0] }
            let hasArrow = fields.contains(where: EdgeListParser.arrows.keys.contains)
            guard fields.count > 1, !hasArrow else { continue }

            guard !arePiecesOfList(fields) else {
                throw refusal("there is more than one link here, or other text", line: row.line)
            }
            let mayBeList = fields.prefix(2).contains(where: hasNestedBrackets)
            if mayBeList || mayBeLinks(fields[0], fields[1]) || !hasOnlyAttributes(row, in: fields)
            {
                return GraphFileError(
                    "this is read as one link, between \(fields[0].quotedExcerpt) and "
                        + "\(fields[1].quotedExcerpt): for more, write one link per line, as in 'a b'",
                    line: row.line)
            }
        }
        return nil
    }

    /// Returns true for `a->b c->d`, `a b; b c; c a`, or a word before a nested list.
    private static func arePiecesOfList(_ fields: [String]) -> Bool {
        let names = fields.prefix(2)
        if names.allSatisfy({ $0.contains("->") }) { return true }

        let lists = names.filter { hasNestedBrackets($0) && depth(after: String($0.prefix(1))) > 0 }
        if lists.count == 1 { return true }

        // Two pairs may be coordinates, but a third of the same form is no attribute.
        let punctuation = Set(fields.map { $0.filter { !$0.isLetter && !$0.isNumber } })
        return fields.count > 2 && punctuation.count == 1 && fields.allSatisfy(isPairOfNames)
    }

    /// Returns true if the two names look like links themselves, as in the path `a-b b-c`.
    private static func mayBeLinks(_ first: String, _ second: String) -> Bool {
        let ends = [first, second].map(words)
        guard ends.allSatisfy({ $0.count == 2 && $0[0] != $0[1] }) else { return false }
        let areAlike = isPairOfNames(first) && isPairOfNames(second)
        return ends[0][1] == ends[1][0] || (areAlike && first.contains("-"))
    }

    /// Returns true for two names of one kind, such as `a-b` or `n0-n1`. `us-east` is one name.
    private static func isPairOfNames(_ text: String) -> Bool {
        let pair = words(in: text)
        guard pair.count == 2, !text.contains("."), !text.contains(":") else { return false }
        return pair.allSatisfy { $0.count == 1 && $0.first?.isLetter == true }
            || pair[0].filter(\.isLetter) == pair[1].filter(\.isLetter)
    }

    private static func words(in text: String) -> [Substring] {
        text.split { !$0.isLetter && !$0.isNumber }
    }

    private static func hasNestedBrackets(_ name: String) -> Bool {
        let start = name.utf8.prefix { !closingBrackets.contains($0) }
        return start.count(where: openingBrackets.contains) > 1
    }

    /// Returns true unless the `fields` of `row` after its two nodes are further links, a graph in
    /// a dictionary, or a sentence.
    private static func hasOnlyAttributes(_ row: TableRow, in fields: [String]) -> Bool {
        let rest = fields.dropFirst(2)
        let columns = rest.prefix { !$0.hasPrefix("{") }
        let dictionary = rest.dropFirst(columns.count).joined() + row.pythonDictionary
        guard dictionary.utf8.count(where: openingBrackets.contains) <= 2 else { return false }

        let texts = columns.filter { Double($0) == nil && !LinkLatencyReader.isUnit($0) }
        let nodeWords = fields.prefix(2).flatMap(words)
        let hasFurtherLink = texts.contains { text in
            let own = words(in: text)
            let isPair = own.count == 2 && nodeWords.count > 2 && !text.contains(".")
            return depth(after: text) != 0 || (isPair && own.contains(where: nodeWords.contains))
        }
        let isSentence = row.separator == nil && texts.count { !$0.looksLikeNumber } > 1
        return !hasFurtherLink && !isSentence && !texts.contains(where: hasNestedBrackets)
    }
}
