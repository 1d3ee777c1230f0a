import Text

/// The checks that tell a file of rows from other text, such as a log or the output of a program.
///
/// Almost any line can be split into two fields, and would then be a link: `EdgeView([(0, 1), …`
/// between the nodes `EdgeView([(0` and `1)`. These checks look for the traces of such a split.
/// They do not apply if the user names the format.
///
/// A check *throws* a `GraphFileError` if the text is almost surely not the graph that was read. If
/// it may well be, the check *returns* a doubt instead.
struct StrayTextDetector {
    private static let openingBrackets = Array("([{".utf8)
    private static let closingBrackets = Array(")]}".utf8)
    /// The number of names and rows that are examined where that is slow.
    private static let sampleSize = 100

    private let bytes: [UInt8]

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    private var lines: [String] {
        bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
    }

    /// Returns `error` with the text of its line: `…; the line is 'a->b c->d'`.
    func quotingLine(of error: GraphFileError) -> GraphFileError {
        guard error.line > 0, let line = lines.dropFirst(error.line - 1).first else { return error }
        let excerpt = line.withSingleSpaces.quotedExcerpt
        return GraphFileError("\(error.problem); the line is \(excerpt)", line: error.line)
    }

    /// Makes all checks, and returns the warnings. `linkRows` are the rows of the text if it was
    /// read as an edge list, and otherwise empty.
    func checkNodeNames(
        _ names: [String], linkRows: [TableRow]
    ) throws(GraphFileError) -> [GraphFileError] {
        try checkBrackets(of: names)
        try checkHasNoTopology(linkRows)

        var warnings: [GraphFileError] = []
        if let warning = try checkTimes(in: names) { warnings.append(warning) }
        if let warning = try checkHasNoRowNumbers(linkRows) { warnings.append(warning) }

        // A whole graph on one line, such as `a-b b-c`, is read as a single link.
        if names.count <= 2 {
            for name in names { try checkWrapsNoList(name) }
            if let warning = try Self.checkIsSingleLink(linkRows) { warnings.append(warning) }
        }
        return warnings
    }

    private static func refusal(_ cause: String, line: Int) -> GraphFileError {
        GraphFileError(
            "\(cause): keep only the graph, for example with one link per line, as in 'a b', or as "
                + "a list, as in '[(0, 1), (1, 2)]'; if each line does begin with the two ends of "
                + "a link, give '--topology-format edge-list'",
            line: line)
    }

    // MARK: Rows

    /// Throws if a row contains a whole graph, as a node's log does:
    ///
    ///     got topology {"n0": ["n1"], "n1": ["n0"]}
    ///
    /// A dictionary with the attributes of a link, such as `{'path': [1, 2]}`, is no graph.
    private func checkHasNoTopology(_ rows: [TableRow]) throws(GraphFileError) {
        let rowsWithBraces = rows.prefix(Self.sampleSize).filter { row in
            (row.fields + [row.pythonDictionary]).contains { $0.contains("{") && $0.contains("[") }
        }
        guard let last = rowsWithBraces.last, !Self.areLinksWithAttributes(rows) else { return }

        // The fields may have cut the dictionary apart, so search the lines as they were written.
        let firstLines = bytes.split(
            separator: UInt8(ascii: "\n"), maxSplits: last.line, omittingEmptySubsequences: false)
        // {"n0": ["n1"]}
        let innermostDictionary = /\{[^{}]*\}/
        for row in rowsWithBraces {
            let text = String(decoding: firstLines[row.line - 1], as: UTF8.self)
            if text.matches(of: innermostDictionary).contains(where: { Self.isGraph($0.output) }) {
                throw Self.refusal("there is other text around a whole graph", line: row.line)
            }
        }
    }

    /// Returns true if each row is two nodes and a dictionary, as networkx writes links, and some
    /// link begins where another ends. The first words of a log's lines do not join up like that.
    private static func areLinksWithAttributes(_ rows: [TableRow]) -> Bool {
        let sample = rows.prefix(sampleSize)
        let haveDictionaries = sample.allSatisfy { row in
            row.fields.count == 2 ? !row.pythonDictionary.isEmpty : row[2].hasPrefix("{")
        }
        return haveDictionaries && !Set(sample.map { $0[0] }).isDisjoint(with: sample.map { $0[1] })
    }

    /// Returns true if the lists of `dictionary` have several words, each of which is also a key.
    /// That holds for neighbour lists in square brackets, such as `{:n0 [:n1], :n1 [:n0]}`.
    private static func isGraph(_ dictionary: Substring) -> Bool {
        // ["n0", "n2"]
        let list = /\[[^\[\]]*\]/
        let keys = Set(words(in: String(dictionary.replacing(list, with: " "))))
        let neighbors = dictionary.matches(of: list).flatMap { words(in: String($0.output)) }
        return Set(neighbors).count > 1 && neighbors.allSatisfy(keys.contains)
    }

    /// Throws if the rows begin with their numbers in the way of pandas or R, whose header lacks
    /// that column:
    ///
    ///     pandas:                  R:
    ///        source  target        "from" "to"
    ///     0  5  7                  "1" 2 3
    ///     1  7  9                  "2" 3 1
    ///
    /// Other rows that count from 0 or 1 are only a doubt, because the column without a heading
    /// may be the last one, with weights.
    private func checkHasNoRowNumbers(_ rows: [TableRow]) throws(GraphFileError) -> GraphFileError?
    {
        guard rows.count > 1, let header = rows.first, !header[0].looksLikeNumber else {
            return nil
        }

        let body = rows.dropFirst()
        guard body.allSatisfy({ $0.fields.count == header.fields.count + 1 }) else { return nil }
        let numbers = body.compactMap { Int($0[0]) }
        guard Set(numbers).count == body.count else { return nil }

        // The next rules need the indentation and the quotes, which the fields have lost.
        let firstLines = lines.dropFirst(header.line - 1).prefix(2)
        let headerLine = firstLines.first ?? ""
        let rowLine = firstLines.last ?? ""
        let cause = "the first column only numbers the rows"

        // pandas counts from 0, separates with spaces, and leaves a gap above the numbers.
        let countsFromZero = numbers.elementsEqual(0..<numbers.count)
        let isSplitAtWhiteSpace = header.separator == nil
        let hasGapAboveNumbers = headerLine.hasPrefix(" ") && !rowLine.hasPrefix(" ")
        if countsFromZero && isSplitAtWhiteSpace && hasGapAboveNumbers {
            throw Self.refusal(cause, line: rows[1].line)
        }

        // A single word above rows of two fields may be a title: `Ring` above `1 2` and `2 3`.
        if header.fields.count == 1 { return nil }

        if Self.isQuotedLikeR(header: headerLine, row: rowLine) {
            throw Self.refusal(cause, line: rows[1].line)
        }

        let countsFromOne = numbers.elementsEqual(1...numbers.count)
        guard countsFromZero || countsFromOne else { return nil }
        return .doubt("delete the first column if it only numbers the rows", line: rows[1].line)
    }

    /// Returns true if the header and the row's number are in quotes, but a number after it is not.
    private static func isQuotedLikeR(header: String, row: String) -> Bool {
        // "1" 2 3, or "1","a","b"
        let rowOfR = /"\d+"[\s,;]+(?:\d|"\D[^"]*"[\s,;]+")/
        return header.hasPrefix("\"") && row.starts(with: rowOfR)
    }

    // MARK: Names

    /// Throws if a nested list directly follows `name`. In `topology: map[n0:[n1]]`, `map` is no
    /// node, but the start of a graph as Go prints it. The error blames the text before `map`.
    private func checkWrapsNoList(_ name: String) throws(GraphFileError) {
        let opening = name + "["
        guard let line = unquotedLine(with: opening), let range = line.text.firstRange(of: opening),
            Self.hasNestedBrackets(String(line.text[range.lowerBound...]))
        else { return }
        throw Self.refusal("there is text before \(name.quotedExcerpt)", line: line.number)
    }

    /// Throws if the name of a node ends inside brackets, as `G.add_edge(0` does in
    /// `G.add_edge(0, 1)`.
    private func checkBrackets(of names: [String]) throws(GraphFileError) {
        guard let name = names.first(where: { Self.openBracketCount(in: $0) > 0 }),
            let line = unquotedLine(with: name), Self.closesBracket(of: name, in: line.text)
        else { return }
        throw Self.refusal(
            "\(name.quotedExcerpt) ends inside brackets, so it is no node", line: line.number)
    }

    /// Throws if a name is the time of a log's entry, as in `2026/12/31 14:00:00 0 1`. Returns a
    /// doubt if it may be one. In `hub 10:52:15`, it is a part of a hardware address.
    private func checkTimes(in names: [String]) throws(GraphFileError) -> GraphFileError? {
        // 14:00:00, [14:00:00] or 2026-12-31T14:00:00, but not 00:11:22:33:44:55.
        let time = /(?:^|[\s\[(=]|\dT)\d\d:\d\d:\d\d(?![\d:])/
        let sample = names.prefix(Self.sampleSize)
        let namesWithTime = sample.filter { $0.contains(":") && $0.contains(time) }

        // In a timetable, all nodes may be times.
        guard namesWithTime.count < sample.count, let name = namesWithTime.first,
            let line = unquotedLine(with: name)
        else { return nil }

        // The start of '2026/12/31 14:00:00 a b' or of '[2026-12-31 14:00:00,123] a b'.
        let timestamp = /\[?\d{4}[-\/]\d\d[-\/]\d\d \d\d:\d\d:[\d.,]+\]?\s/
        // A date with its time can be a node, unless the two were read as different fields.
        let isLogEntry = line.text.starts(with: timestamp) && !name.contains(" ")
        if isLogEntry {
            let cause = "\(name.quotedExcerpt) has a time, as in a log, so it is no node"
            throw Self.refusal(cause, line: line.number)
        }

        let endsLink = line.text.split(separator: " ").count <= 2 && !line.text.hasPrefix(name)
        if endsLink { return nil }
        return .doubt(
            "\(name.quotedExcerpt) looks like a time: delete the times if they come from a log",
            line: line.number)
    }

    /// Returns the first line with `name`; nil if there is none, or if the name is in quotes there,
    /// which shows that it is meant as a name.
    private func unquotedLine(with name: String) -> (text: String, number: Int)? {
        let name = name.withSingleSpaces
        let lines = lines.lazy.map(\.withSingleSpaces)
        guard let index = lines.firstIndex(where: { $0.contains(name) }) else { return nil }

        let text = lines[index]
        let isQuoted = ["\"", "'"].contains { quote in text.contains(quote + name + quote) }
        return isQuoted ? nil : (text, index + 1)
    }

    // MARK: Words and brackets

    /// Returns the runs of letters and digits: `dc` and `1` for `dc-1`.
    private static func words(in text: String) -> [Substring] {
        text.split { !$0.isLetter && !$0.isNumber }
    }

    /// Returns the number of brackets that `text` leaves open; negative if it closes more.
    private static func openBracketCount(in text: String) -> Int {
        text.utf8.count(where: openingBrackets.contains)
            - text.utf8.count(where: closingBrackets.contains)
    }

    /// Returns true if two brackets open before the first closes, as in `node[a[1]]`.
    private static func hasNestedBrackets(_ text: String) -> Bool {
        let start = text.utf8.prefix { !closingBrackets.contains($0) }
        return start.count(where: openingBrackets.contains) > 1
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

    // The examples show a line as its fields: `a b; b c` is split into ["a b", "b c"].

    /// Checks an edge list with at most two nodes. Returns a doubt unless each of `rows` is
    /// plainly one link, such as `a b 5 ms`. Throws if the two names are pieces of a list. In a
    /// longer list, recurring names can confirm the reading. Here nothing does, so every part of
    /// the line must be understood.
    private static func checkIsSingleLink(
        _ rows: [TableRow]
    ) throws(GraphFileError) -> GraphFileError? {
        guard !rows.isEmpty else { return nil }
        let columns = EdgeListColumns(of: rows)
        let headingCount = columns.header?.fields.count ?? 0

        let firstLinkRows = rows.dropFirst(columns.firstLinkRowIndex).prefix(sampleSize)
        for row in firstLinkRows {
            let fields = row.nonEmptyIndices.map { row[$0] }
            guard fields.count > 1 else { continue }

            // Headings or an arrow already say what the fields are.
            let hasHeadingForEachField = row.fields.count <= headingCount
            let hasArrow = fields.contains(where: EdgeListParser.arrows.keys.contains)
            if hasHeadingForEachField || hasArrow { continue }

            if arePiecesOfList(fields) {
                throw refusal("there is more than one link here, or other text", line: row.line)
            }

            let mayBeList = fields.prefix(2).contains(where: hasNestedBrackets)
            let isDoubtful =
                mayBeList || mayBeLinks(fields[0], fields[1])
                || hasMoreThanAttributes(row, in: fields)
            guard isDoubtful else { continue }
            return .doubt(
                "this would be one link, between \(fields[0].quotedExcerpt) and "
                    + "\(fields[1].quotedExcerpt): for more, write one link per line, as in 'a b'",
                line: row.line)
        }
        return nil
    }

    /// Returns true if the first two `fields` are no nodes, but parts of a longer list.
    private static func arePiecesOfList(_ fields: [String]) -> Bool {
        let names = fields.prefix(2)

        // Two links: ["a->b", "c->d"].
        if names.allSatisfy({ $0.contains("->") }) { return true }

        // A word beside a nested list: ["graph", "[[0,1],[1,2]]"]. If both names are nested lists,
        // this rule does not apply, and the caller only has a doubt.
        let nestedListCount = names.count { name in
            let beginsWithBracket = openBracketCount(in: String(name.prefix(1))) > 0
            return beginsWithBracket && hasNestedBrackets(name)
        }
        if nestedListCount == 1 { return true }

        // Three or more pairs of names, all with the same punctuation: ["a b", "b c", "c a"]. Two
        // fields are not enough, because ["0 0", "0 1"] may link nodes named by their coordinates.
        let punctuations = fields.map { field in field.filter { !$0.isLetter && !$0.isNumber } }
        let haveSameForm = Set(punctuations).count == 1
        return fields.count > 2 && haveSameForm && fields.allSatisfy(isPairOfNames)
    }

    /// Returns true if the two names look like links themselves:
    ///
    ///     ["eu-west", "west-us"]    true: the second begins where the first ends
    ///     ["0-1", "0-2"]            true: pairs of names, with a hyphen
    ///     ["us-east", "eu-west"]    false
    private static func mayBeLinks(_ first: String, _ second: String) -> Bool {
        let firstEnds = words(in: first)
        let secondEnds = words(in: second)
        guard firstEnds.count == 2, firstEnds[0] != firstEnds[1],
            secondEnds.count == 2, secondEnds[0] != secondEnds[1]
        else { return false }

        let secondContinuesFirst = firstEnds[1] == secondEnds[0]
        let areBothPairs = isPairOfNames(first) && isPairOfNames(second)
        return secondContinuesFirst || (areBothPairs && first.contains("-"))
    }

    /// Returns true if `text` is two single letters (`a-b`), or two words that differ only in their
    /// digits (`n0-n1`, `0 1`). Returns false for `us-east`, and for `1.5` or `12:30`.
    private static func isPairOfNames(_ text: String) -> Bool {
        let pair = words(in: text)
        guard pair.count == 2, !text.contains("."), !text.contains(":") else { return false }

        let areSingleLetters = pair.allSatisfy { $0.count == 1 && $0.allSatisfy(\.isLetter) }
        let haveSameLetters = pair[0].filter(\.isLetter) == pair[1].filter(\.isLetter)
        return areSingleLetters || haveSameLetters
    }

    /// Returns true if `row` may have more after its two nodes than the attributes of one link.
    /// `fields` are its fields that are not empty.
    ///
    /// Attributes are plain columns, and then perhaps a dictionary: `a b 5 ms {'kind': 'fibre'}`.
    private static func hasMoreThanAttributes(_ row: TableRow, in fields: [String]) -> Bool {
        let afterNodes = fields.dropFirst(2)
        let plainColumns = afterNodes.prefix { !$0.hasPrefix("{") }

        // The dictionary is either the last fields, or `pythonDictionary`.
        let dictionary = afterNodes.dropFirst(plainColumns.count).joined() + row.pythonDictionary

        // `{'path': [1, 2]}` opens two brackets. A dictionary with more may hold a graph, as
        // `{'path': [[1, 2], [3, 4]]}` does.
        if dictionary.utf8.count(where: openingBrackets.contains) > 2 { return true }

        // Numbers and units, as in `a b 5 ms`, are attributes. Only the other columns are in doubt.
        let textColumns = plainColumns.filter { Double($0) == nil && !LatencyUnit.isUnit($0) }

        // A column with nested brackets may hold a graph too.
        if textColumns.contains(where: hasNestedBrackets) { return true }

        // A list of links has no plain number after its second link.
        let hasWeight = plainColumns.first.flatMap { Double($0) } != nil
        let nodeWords = fields.prefix(2).flatMap(words)
        let hasFurtherLink = textColumns.contains { mayBeFurtherLink($0, nodeWords: nodeWords) }
        if hasFurtherLink && !hasWeight { return true }

        // Several more words suggest a sentence: `Graph with 4 nodes and 4 edges`.
        let isSplitAtSpaces = row.separator == nil
        return isSplitAtSpaces && textColumns.count { !$0.looksLikeNumber } > 1
    }

    /// Returns true if `text`, a field after the two nodes, may be another link or a part of one.
    /// `nodeWords` are the words of both nodes.
    ///
    /// The line ["dc-1", "dc-2", "link-1"] may be one link with a label. But it may also be three
    /// links: from `dc` to `1`, from `dc` to `2`, and from `link` to `1`. After these two nodes:
    ///
    ///     link-1    true: as a link, it shares its end `1` with `dc-1`
    ///     link-3    false: it shares no end
    ///     v1.2      false: a point does not join the ends of a link
    private static func mayBeFurtherLink(_ text: String, nodeWords: [Substring]) -> Bool {
        // A field such as `(2` is a piece of something longer, such as the link `(2, 3)`.
        let hasUnmatchedBracket = openBracketCount(in: text) != 0
        if hasUnmatchedBracket { return true }

        let textWords = words(in: text)
        let isPair = textWords.count == 2 && !text.contains(".")
        // Nodes of one word each, such as `a` and `b`, cannot be links themselves.
        let mayNodesBeLinks = nodeWords.count > 2
        return isPair && mayNodesBeLinks && textWords.contains(where: nodeWords.contains)
    }
}
