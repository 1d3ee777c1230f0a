import ArgumentParser
import Engine
import Text

/// A parser for files with the latencies between groups of nodes:
///
///     # two data centres; latencies in milliseconds
///     eu  n0-n8 n17
///     us  n9-n16 n18
///     eu eu 1
///     us us 1
///     eu us 80
///
/// A line is a group with its nodes, or two groups and the mean latency from the first to the
/// second. The latency applies in both directions unless another line gives the latency in the
/// opposite direction. A file may also be `LatencyJSON`, or differ from the example in these ways:
///
/// - It has a `LatencyTable`, such as `ms,eu,us` above `eu,1,80`, in place of single latencies.
/// - It has no lines for nodes. The groups then share the nodes evenly.
/// - It lacks latencies. `GaplessLatencies` fills in those between groups. One within a group is 0
///   if the file has a table or no lines for nodes, and is otherwise required.
///
/// `readLines` reads groups and single latencies, and sets the lines of a table aside. `makeMap`
/// then does what needs the whole file, such as reading that table.
struct LatencyMapParser {
    private struct Direction: Hashable {
        let from: Substring
        let to: Substring
    }

    private struct Mean {
        let milliseconds: Int
        let line: Int
    }

    /// A node's group as an index in `groups`, and the number of the line that assigns it.
    private struct Membership {
        let group: Int
        let line: Int
    }

    /// A latency such as `1,160`, which may be 1160 or 1.16. The file's other numbers decide.
    private struct AmbiguousLatency {
        let direction: Direction
        let word: Substring
        let number: LatencyNumber
    }

    static var maximumGroupCount: Int { 1_000 }

    /// The text of the file. A file in JSON has been converted to a table in CSV.
    private let text: [UInt8]
    /// False for JSON, whose lines are not those of `text`. Throughout, line 0 means no line.
    private let hasLineNumbers: Bool

    /// The names of the groups that have a line with nodes. If there is no such line, `makeMap`
    /// adds the groups that the table or the latencies name.
    private var groups: [Substring] = []
    private var groupIndices: [Substring: Int] = [:]
    /// `memberships[i]` is nil if no line has named node i yet.
    private var memberships: [Membership?] = []

    private var means: [Direction: Mean] = [:]
    /// The keys of `means` in the order of their lines, so that the first mistake is reported.
    private var directions: [Direction] = []
    private var ambiguousLatencies: [AmbiguousLatency] = []
    private var notation: LatencyNotation
    private var unitCheck: LatencyUnitCheck

    /// The lines of the table, starting at the first line that is neither a group nor a latency.
    private var tableLines: [LatencyMapLine] = []

    private init(_ source: String) throws {
        let csv = try LatencyJSON.csvLines(from: source)?.joined(separator: "\n")
        text = Array((csv ?? source).utf8).withPlainLineBreaks
        hasLineNumbers = csv == nil
        unitCheck = LatencyUnitCheck(text, convertedFromJSON: csv == nil ? nil : source)
        notation = LatencyNotation(hasSemicolons: Self.hasSemicolonOutsideComments(text))
    }

    private static func hasSemicolonOutsideComments(_ text: [UInt8]) -> Bool {
        text.split(separator: UInt8.lineFeed).contains { line in
            let semicolonOrComment = line.first { $0.ascii == ";" || $0.ascii == "#" }
            return semicolonOrComment?.ascii == ";"
        }
    }

    /// Parses the contents of a file. The map has no nodes if the groups share the cluster's nodes
    /// evenly.
    static func parseMap(from text: String, fileName: String) throws -> LatencyMap {
        var parser: LatencyMapParser
        let map: LatencyMap
        do {
            parser = try LatencyMapParser(text)
            try parser.readLines()
            map = try parser.makeMap(fileName: fileName)
        } catch let failure as LatencyMapError {
            let line = failure.line > 0 ? ":\(failure.line)" : ""
            throw ValidationError("\(fileName)\(line): \(failure.problem)")
        } catch {
            throw ValidationError("\(fileName): \(error)")
        }
        try parser.unitCheck.check(map)
        return map
    }

    // MARK: Lines

    private mutating func readLines() throws {
        var reader = TableReader(text, dialect: LatencyMapLine.dialect)
        while let row = reader.next() {
            let line = try makeLine(from: row)

            // A first line such as `0 45 116` may begin a matrix. Only the other lines can tell.
            let isAtStart = groups.isEmpty && means.isEmpty && tableLines.isEmpty
            if isAtStart && UnlabeledMatrix.canBegin(with: line) {
                // This only looks ahead: `reader` does not advance.
                let otherLines = try reader.rows(separatedBy: nil).map(makeLine(from:))
                if let labeledLines = UnlabeledMatrix.addingLabels([line] + otherLines) {
                    for labeledLine in labeledLines { try read(labeledLine) }
                    return
                }
            }

            try read(line)
        }
    }

    /// Throws if `row` contains an error such as `#REF!`.
    private func makeLine(from row: TableRow) throws -> LatencyMapLine {
        let number = hasLineNumbers ? row.line : 0

        // Any other '#' has begun a comment, which the reader has removed.
        for field in row.fields where field.utf8.contains(UInt8(ascii: "#")) {
            if let error = TableRow.spreadsheetErrors.first(where: field.contains) {
                throw LatencyMapError(
                    "'\(error)' is an error of the spreadsheet: correct the cell there",
                    line: number)
            }
        }
        return LatencyMapLine(row, number: number)
    }

    /// Reads a line by the first rule that applies:
    ///
    /// 1. It names nodes, as in `eu n0-n8`: it is a group.
    /// 2. No table has begun, and it looks like `eu us 80`: it is a latency.
    /// 3. No latency has been read: it belongs to a table, like `ms,eu,us`.
    /// 4. It has a latency's three cells, as in `eu,us,about 80`: it is read as a latency, so that
    ///    an error can name the wrong cell. Any other line is an error.
    private mutating func read(_ line: LatencyMapLine) throws {
        // A pasted sheet may name its separator in any line, as in 'sep=;'.
        guard let firstWord = line.words.first, firstWord != "sep=" else { return }

        if let nodesStart = line.words.firstIndex(where: NodeRangeText.looksLikeNodes) {
            try readGroup(in: line, nodesStart: nodesStart)
        } else if tableLines.isEmpty, let parts = Self.latencyParts(of: line) {
            try readLatency(
                parts[2], for: Direction(from: parts[0], to: parts[1]), line: line.number)
        } else if means.isEmpty {
            try appendToTable(line)
        } else {
            let cells = line.filledCells
            guard line.separator != nil, cells.count == 3, !cells[0].isEmpty, cells[1].isNameCell
            else {
                throw LatencyMapError.unrecognizedLine(line: line.number)
            }
            try readLatency(
                cells[2], for: Direction(from: cells[0], to: cells[1]), line: line.number)
        }
    }

    // MARK: Groups

    /// Reads a line such as `us n9-n16 n18`, whose words name nodes from index `nodesStart` on.
    private mutating func readGroup(in line: LatencyMapLine, nodesStart: Int) throws {
        let nodeWords = line.words[nodesStart...]
        guard nodesStart > 0 else {
            let nodes = line.words[0]
            throw LatencyMapError(
                "'\(nodes)' needs the group's name before it, as in 'eu \(nodes)'",
                line: line.number)
        }

        // Only a cell of its own can have a name of several words: `Sao Paulo;n0;n1`.
        let name = Substring(line.words[..<nodesStart].joined(separator: "-"))
        let isOneName = nodesStart == 1 || line.cells.first == name
        guard isOneName, nodeWords.allSatisfy(NodeRangeText.looksLikeNodes) else {
            throw LatencyMapError.unrecognizedLine(line: line.number)
        }

        let group = try addGroup(name, line: line.number)
        for word in nodeWords { try assignNodes(word, to: group, line: line.number) }
    }

    /// Adds a group unless it exists, and returns its index in `groups`.
    @discardableResult
    private mutating func addGroup(_ name: Substring, line: Int = 0) throws -> Int {
        if let index = groupIndices[name] { return index }
        guard groups.count < Self.maximumGroupCount else { throw tooManyGroups(line: line) }

        let index = groups.count
        groupIndices[name] = index
        groups.append(name)
        return index
    }

    private func tooManyGroups(line: Int) -> LatencyMapError {
        LatencyMapError("there may be at most \(Self.maximumGroupCount) groups", line: line)
    }

    private mutating func assignNodes(_ word: Substring, to group: Int, line: Int) throws {
        let nodes: ClosedRange<Int>
        do {
            nodes = try NodeRangeText(word).nodeIndices
        } catch {
            throw LatencyMapError("\(error)", line: line)
        }

        let missingCount = nodes.upperBound + 1 - memberships.count
        if missingCount > 0 { memberships += Array(repeating: nil, count: missingCount) }

        for node in nodes {
            if let other = memberships[node] {
                throw LatencyMapError(
                    "n\(node) is already in group '\(groups[other.group])', see line "
                        + "\(other.line): remove it from one of them", line: line)
            }
            memberships[node] = Membership(group: group, line: line)
        }
    }

    // MARK: Latencies

    /// Returns two group names and a number, which may still be invalid; nil for any other line.
    /// They are the words of `eu us 80`, or else the cells of `Sao Paulo;Dallas 1;146`.
    private static func latencyParts(of line: LatencyMapLine) -> [Substring]? {
        [line.words, line.filledCells].first { parts in
            parts.count == 3 && !parts[0].isEmpty && !parts[1].isEmpty && parts[2].looksNumeric
        }
    }

    /// Records a word such as `80` or `0.08s` as the latency in `direction`.
    private mutating func readLatency(_ word: Substring, for direction: Direction, line: Int) throws
    {
        let latency = unitCheck.addingUnitOfComment(to: word)
        let number: LatencyNumber
        do {
            number = try LatencyNumber(latency)
        } catch {
            throw LatencyMapError(
                "'\(spelling(of: word, line: line))' is not a latency: \(error)", line: line)
        }

        notation.observe(number)
        unitCheck.observe(latency)
        if number.isAmbiguous {
            ambiguousLatencies.append(
                AmbiguousLatency(direction: direction, word: word, number: number))
        }

        if let other = means[direction] {
            throw LatencyMapError(
                "the latency from '\(direction.from)' to '\(direction.to)' is already in line "
                    + "\(other.line): remove one of them", line: line)
        }
        means[direction] = Mean(milliseconds: number.milliseconds, line: line)
        directions.append(direction)
    }

    /// Replaces each ambiguous latency by the reading that the file's notation supports.
    private mutating func resolveAmbiguousLatencies() throws {
        for ambiguous in ambiguousLatencies {
            let line = means[ambiguous.direction]?.line ?? 0
            guard let latency = notation.latency(of: ambiguous.number) else {
                let cell = spelling(of: ambiguous.word, line: line)
                let readings = LatencyNumber.ambiguityMessage(for: ambiguous.word)
                throw LatencyMapError("'\(cell)' \(readings)", line: line)
            }

            let milliseconds = Int(latency.microseconds / 1_000)
            means[ambiguous.direction] = Mean(milliseconds: milliseconds, line: line)
        }
    }

    /// Returns `word` as the file spells it, for an error message.
    private func spelling(of word: Substring, line: Int) -> String {
        LatencyMapLine.originalSpelling(of: word, inLine: line, of: text)
    }

    // MARK: Tables

    private mutating func appendToTable(_ line: LatencyMapLine) throws {
        // Reject an oversized table early, by its width. Several lines are checked, since the first
        // may be a title. Besides a cell for each group, a row may begin with cells that name its
        // sender; two are allowed for.
        let isNearTop = tableLines.count < 10
        let nameColumnCount = 2
        if isNearTop && line.filledCells.count > Self.maximumGroupCount + nameColumnCount {
            throw tooManyGroups(line: line.number)
        }
        tableLines.append(line)
    }

    /// Returns the table's headings; none if there is no table.
    private mutating func readTable() throws -> LatencyTable.Header {
        guard !tableLines.isEmpty else { return LatencyTable.Header() }

        let table = try LatencyTable(tableLines)
        unitCheck.add(table.unitMentions)
        for entry in table.entries {
            let direction = Direction(from: entry.from, to: entry.to)
            try readLatency(entry.latency, for: direction, line: entry.line)
        }
        if groups.isEmpty {
            for name in table.groups { try addGroup(name) }
        }
        return table.header
    }

    // MARK: Result

    private mutating func makeMap(fileName: String) throws -> LatencyMap {
        let header = try readTable()
        try resolveAmbiguousLatencies()

        if groups.isEmpty { try addGroupsOfLatencies() }
        try checkGroups()
        let groupOfNode = try groupOfEachNode()

        let hasTable = !tableLines.isEmpty
        let hasLinesForNodes = !groupOfNode.isEmpty
        if hasTable || !hasLinesForNodes { defaultToZeroWithinGroups() }
        let latencies = try GaplessLatencies(givenMeans(), groups: groups, hasTable: hasTable)

        var map = LatencyMap(
            name: fileName, groups: groups.map(String.init), groupOfNode: groupOfNode,
            means: latencies.means)
        if let warning = latencies.warning(fileName: fileName) { map.warnings = [warning] }

        let evidence = RoundTripEvidence(
            in: text, file: fileName, ignoring: map.groups + header.names)
        map.roundTripEvidence = evidence.forColumn(header.ofLatencies)
        map.isRoundTrip = map.roundTripEvidence == .certain
        return map
    }

    private mutating func addGroupsOfLatencies() throws {
        for direction in directions {
            try addGroup(direction.from)
            try addGroup(direction.to)
        }
    }

    private func checkGroups() throws {
        guard !groups.isEmpty else {
            throw LatencyMapError("there is no group: add one with a line such as 'eu n0-n8'")
        }

        for direction in directions {
            for name in [direction.from, direction.to] where groupIndices[name] == nil {
                let suggestion = String(name).didYouMeanSuffix(among: groups.map { String($0) })
                throw LatencyMapError(
                    "there is no group '\(name)': add it with a line such as '\(name) n0-n8'"
                        + suggestion, line: means[direction]?.line ?? 0)
            }
        }
    }

    /// Returns the index of each node's group. Throws if the lines for nodes skip a node.
    private func groupOfEachNode() throws -> [Int] {
        if let node = memberships.firstIndex(where: { $0 == nil }) {
            throw LatencyMapError(
                "n\(node) is in no group, but n\(memberships.count - 1) is: add n\(node) to one")
        }
        return memberships.compactMap { $0?.group }
    }

    private mutating func defaultToZeroWithinGroups() {
        for group in groups {
            let within = Direction(from: group, to: group)
            if means[within] == nil { means[within] = Mean(milliseconds: 0, line: 0) }
        }
    }

    /// Returns the latency from each group to each group; nil where neither direction is given.
    private func givenMeans() -> [[Int?]] {
        groups.map { from in
            groups.map { to in
                let mean =
                    means[Direction(from: from, to: to)] ?? means[Direction(from: to, to: from)]
                return mean?.milliseconds
            }
        }
    }
}
