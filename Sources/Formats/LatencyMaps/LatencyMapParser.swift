import ArgumentParser
import Engine
import Files
import Text

/// A parser for files with the latencies between groups of nodes:
///
///     # three data centres; latencies in milliseconds
///     eu    n0-n8
///     us    n9-n16 n18
///     asia  n17
///     eu eu 1
///     eu us 80
///
/// A line is a group with its nodes, or two groups and the mean latency from the first to the
/// second. The latency applies in both directions unless another line gives the latency in the
/// opposite direction. A `LatencyTable` may replace the latencies. Without lines for nodes, the
/// groups share the nodes evenly. In both cases, a latency within a group may be missing, and is
/// then 0. Published tables have gaps, so two groups without a latency take the fastest path
/// through other groups.
struct LatencyMapParser {
    /// The content of a line, and the line's number counted from 1.
    private struct Entry<Content> {
        let content: Content
        let line: Int
    }

    /// The names of two groups.
    private struct Direction: Hashable {
        let from: Substring
        let to: Substring
    }

    private static let maximumGroupCount = 1_000

    /// The groups with nodes, and the index of each.
    private var groups: [Substring] = []
    private var indices: [Substring: Int] = [:]
    /// The lines of the table, starting at the first line that is neither a group nor a latency.
    private var table: [LatencyMapLine] = []
    /// `groupOfNode[i]` holds the index in `groups` of node i's group; nil if no line has named the
    /// node yet.
    private var groupOfNode: [Entry<Int>?] = []
    private var means: [Direction: Entry<Int>] = [:]
    /// The keys of `means` in the order of their lines, so that the first mistake is reported.
    private var directions: [Direction] = []
    /// The ambiguous latencies, such as `1,160`, which the notation of the whole file resolves.
    private var ambiguous: [(direction: Direction, word: Substring, number: LatencyNumber)] = []
    private var notation: LatencyNotation
    /// The file, or the table that its JSON has become.
    private let text: [UInt8]
    /// False for JSON, in which the table's line numbers mean nothing.
    private let hasLineNumbers: Bool

    private init(_ source: String) throws {
        let converted = try LatencyJSON.csvLines(from: source)?.joined(separator: "\n")
        text = Array((converted ?? source).utf8).withPlainLineBreaks
        hasLineNumbers = converted == nil
        let hasSemicolons = text.split(separator: 0x0A).contains { line in
            line.first { $0.ascii == ";" || $0.ascii == "#" }?.ascii == ";"
        }
        notation = LatencyNotation(hasSemicolons: hasSemicolons)
    }

    /// Reads the latency map in the file at `path`.
    static func readMap(fromFileAt path: String) throws -> LatencyMap {
        guard !path.isEmpty else { throw ValidationError("it must be the path of a file") }
        if let file = InlineFile(word: path) {
            return try parseMap(from: file.contents, fileName: file.name)
        }
        do {
            return try parseMap(
                from: TextFile(path: FileScope.current.path(of: path)).text, fileName: path)
        } catch let failure as SystemFailure {
            throw ValidationError("\(path): \(failure)")
        }
    }

    /// Parses `text`, the contents of `file`. The map has no nodes if the groups share the
    /// cluster's nodes evenly.
    static func parseMap(from text: String, fileName file: String) throws -> LatencyMap {
        do {
            var parser = try LatencyMapParser(text)
            try parser.readLines()
            return try parser.map(called: file)
        } catch let failure as LatencyMapError {
            let line = failure.line > 0 ? ":\(failure.line)" : ""
            throw ValidationError("\(file)\(line): \(failure.problem)")
        } catch {
            throw ValidationError("\(file): \(error)")
        }
    }

    private mutating func readLines() throws {
        var reader = TableReader(text, dialect: LatencyMapLine.dialect)
        while let row = reader.next() {
            let line = try self.line(of: row)
            if isEmpty, UnlabeledMatrix.canBegin(with: line),
                let matrix = UnlabeledMatrix.addingLabels(
                    try [line] + reader.rows(separatedBy: nil).map(self.line(of:)))
            {
                for line in matrix { try read(line) }
                return
            }
            try read(line)
        }
    }

    private func line(of row: TableRow) throws -> LatencyMapLine {
        let number = hasLineNumbers ? row.line : 0
        // Any other '#' has begun a comment.
        for field in row.fields where field.utf8.contains(UInt8(ascii: "#")) {
            guard let word = TableRow.spreadsheetErrors.first(where: field.contains) else {
                continue
            }
            throw LatencyMapError(
                "'\(word)' is an error of the spreadsheet: correct the cell there", line: number)
        }
        return LatencyMapLine(row, number: number)
    }

    /// True before the first line with a group.
    private var isEmpty: Bool { groups.isEmpty && means.isEmpty && table.isEmpty }

    // MARK: Lines

    private mutating func read(_ text: LatencyMapLine) throws {
        let (words, line) = (text.words, text.number)
        // A pasted sheet may name its separator in any line, as in 'sep=;'.
        guard let first = words.first, first != "sep=" else { return }
        guard !NodeRangeText.looksLikeNodes(first) else {
            throw LatencyMapError(
                "'\(first)' needs the group's name before it, as in 'eu \(first)'", line: line)
        }
        if let firstNode = words.firstIndex(where: NodeRangeText.looksLikeNodes) {
            // Only a cell of its own can have a name of several words.
            let name = words[..<firstNode].joined(separator: "-")
            guard firstNode == 1 || text.cells.first.map({ $0 == name }) ?? false,
                words[firstNode...].allSatisfy(NodeRangeText.looksLikeNodes)
            else { throw LatencyMapError.unrecognizedLine(line: line) }
            let group = try index(ofGroup: Substring(name), line: line)
            for word in words[firstNode...] { try assign(word, to: group, line: line) }
        } else if table.isEmpty,
            let latency = [words, text.filledCells].first(where: Self.isLatency)
        {
            try readLatency(Direction(from: latency[0], to: latency[1]), latency[2], line: line)
        } else {
            guard means.isEmpty else {
                let cells = text.filledCells
                guard text.separator != nil, cells.count == 3, cells[1].isNameCell else {
                    throw LatencyMapError.unrecognizedLine(line: line)
                }
                return try readLatency(
                    Direction(from: cells[0], to: cells[1]), cells[2], line: line)
            }
            // Reject an oversized table early, before parsing all its rows. Allow for two columns
            // of names and a title.
            guard table.count > 9 || text.filledCells.count <= Self.maximumGroupCount + 2 else {
                throw tooManyGroups(line)
            }
            table.append(text)
        }
    }

    /// Returns true for two group names and a number, which may still be invalid.
    private static func isLatency(_ words: [Substring]) -> Bool {
        words.count == 3 && !words[0].isEmpty && words[2].first?.isLetter == false
            && words[2].contains(where: \.isNumber)
    }

    private func tooManyGroups(_ line: Int) -> LatencyMapError {
        LatencyMapError("there may be at most \(Self.maximumGroupCount) groups", line: line)
    }

    /// Returns the index of a group in `groups`, adding it if it is new.
    private mutating func index(ofGroup name: Substring, line: Int = 0) throws -> Int {
        if let index = indices[name] { return index }
        guard groups.count < Self.maximumGroupCount else { throw tooManyGroups(line) }
        indices[name] = groups.count
        groups.append(name)
        return groups.count - 1
    }

    private mutating func assign(_ word: Substring, to group: Int, line: Int) throws {
        let nodes: ClosedRange<Int>
        do {
            nodes = try NodeRangeText(word).nodeIndices
        } catch {
            throw LatencyMapError("\(error)", line: line)
        }
        let missing = nodes.upperBound + 1 - groupOfNode.count
        if missing > 0 { groupOfNode += Array(repeating: nil, count: missing) }
        for node in nodes {
            if let other = groupOfNode[node] {
                throw LatencyMapError(
                    "n\(node) is already in group '\(groups[other.content])', see line "
                        + "\(other.line): remove it from one of them", line: line)
            }
            groupOfNode[node] = Entry(content: group, line: line)
        }
    }

    private mutating func readTable() throws {
        guard !table.isEmpty else { return }
        let table = try LatencyTable(table)
        for entry in table.entries {
            try readLatency(
                Direction(from: entry.from, to: entry.to), entry.latency, line: entry.line)
        }
        if groups.isEmpty {
            for group in table.groups { _ = try index(ofGroup: group) }
        }
    }

    private mutating func readLatency(_ direction: Direction, _ word: Substring, line: Int) throws {
        let number: LatencyNumber
        do {
            number = try LatencyNumber(word)
        } catch {
            throw LatencyMapError(
                "'\(spelling(of: word, line: line))' is not a latency: \(error)", line: line)
        }
        notation.observe(number)
        if number.latencyIfThousands != nil { ambiguous.append((direction, word, number)) }
        if let other = means[direction] {
            throw LatencyMapError(
                "the latency from '\(direction.from)' to '\(direction.to)' is already in line "
                    + "\(other.line): remove one of them", line: line)
        }
        means[direction] = Entry(content: number.milliseconds, line: line)
        directions.append(direction)
    }

    private mutating func decideAmbiguous() throws {
        for (direction, word, number) in ambiguous {
            let line = means[direction]?.line ?? 0
            guard let mean = notation.latency(of: number) else {
                throw LatencyMapError(
                    "'\(spelling(of: word, line: line))' \(LatencyNumber.ambiguityMessage(for: word))",
                    line: line)
            }
            means[direction] = Entry(content: Int(mean.microseconds / 1_000), line: line)
        }
    }

    private func spelling(of word: Substring, line: Int) -> String {
        LatencyMapLine.originalSpelling(of: word, inLine: line, of: text)
    }

    // MARK: Result

    private mutating func map(called file: String) throws -> LatencyMap {
        try readTable()
        try decideAmbiguous()
        if groups.isEmpty {
            for name in directions.flatMap({ [$0.from, $0.to] }) { _ = try index(ofGroup: name) }
        }
        guard !groups.isEmpty else {
            throw LatencyMapError("there is no group: add one with a line such as 'eu n0-n8'")
        }
        for direction in directions {
            for name in [direction.from, direction.to] where indices[name] == nil {
                let suggestion = String(name).didYouMeanSuffix(among: groups.map { String($0) })
                throw LatencyMapError(
                    "there is no group '\(name)': add it with a line such as '\(name) n0-n8'\(suggestion)",
                    line: means[direction]?.line ?? 0)
            }
        }
        if !table.isEmpty || groupOfNode.isEmpty {
            for group in groups {
                let own = Direction(from: group, to: group)
                means[own] = means[own] ?? Entry(content: 0, line: 0)
            }
        }
        let groupIndices = groupOfNode.compactMap { $0?.content }
        if let node = groupOfNode.firstIndex(where: { $0 == nil }) {
            throw LatencyMapError(
                "n\(node) is in no group, but n\(groupOfNode.count - 1) is: add n\(node) to one")
        }

        let (means, gaps) = try meansWithoutGaps()
        var map = LatencyMap(
            name: file, groups: groups.map(String.init), groupOfNode: groupIndices, means: means)
        map.warning = gaps.first.map { gap in
            let others =
                gaps.count > 1 ? ", nor for \((gaps.count - 1).groupedWithNoun("other pair"))" : ""
            return "\(file): there is no latency between '\(gap.from)' and '\(gap.to)'\(others); "
                + "such messages take the fastest path through other groups"
        }
        return map
    }

    /// Returns the latency from each group to each group, and the pairs that the file lacks.
    private func meansWithoutGaps() throws -> (means: [[Int]], gaps: [Direction]) {
        let given = groups.map { from in groups.map { to in givenMean(from: from, to: to) } }
        let arcs = given.map { row in
            row.enumerated().compactMap { index, mean in mean.map { (NodeID(index), Int64($0)) } }
        }

        var gaps: [Direction] = []
        let means = try groups.indices.map { from in
            // Only a row with a gap needs the search for the fastest paths.
            var paths: [Int64] = []
            if given[from].contains(nil) {
                paths = RouteCache.times(from: NodeID(from), nodeCount: groups.count) {
                    group, relax in
                    for (target, mean) in arcs[group.index] { relax(target, mean) }
                }
            }
            return try groups.indices.map { to in
                if let mean = given[from][to] { return mean }

                let gap = Direction(from: groups[from], to: groups[to])
                guard from != to, paths[to] < .max else { throw missingLatency(gap) }
                if from < to { gaps.append(gap) }
                return Int(paths[to])
            }
        }
        return (means, gaps)
    }

    private func givenMean(from: Substring, to: Substring) -> Int? {
        (means[Direction(from: from, to: to)] ?? means[Direction(from: to, to: from)])?.content
    }

    private func missingLatency(_ gap: Direction) -> LatencyMapError {
        let link =
            gap.from == gap.to
            ? "within '\(gap.from)'"
            : "between '\(gap.from)' and '\(gap.to)', and no path through other groups"
        // A line below a table would be read as one of its rows.
        let advice =
            table.isEmpty ? "add a line such as '\(gap.from) \(gap.to) 80'" : "add it to the table"
        return LatencyMapError("there is no latency \(link): \(advice)")
    }
}

/// An error about a latency map, or one of its lines.
struct LatencyMapError: Error {
    let problem: String
    /// The line number; 0 if the error is not about a single line.
    let line: Int

    init(_ problem: String, line: Int = 0) {
        (self.problem, self.line) = (problem, line)
    }

    /// Returns the error about a line that has none of the known forms.
    static func unrecognizedLine(line: Int) -> LatencyMapError {
        LatencyMapError(
            "a line must be a group with its nodes, such as 'eu n0-n8', or a latency in "
                + "milliseconds, such as 'eu us 80'", line: line)
    }
}
