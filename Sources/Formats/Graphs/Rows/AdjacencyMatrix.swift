import Text

/// A square table whose entry in row i and column j says whether node i sends to node j.
///
/// The entries may be weights. A header, a first column or both may name the nodes.
struct AdjacencyMatrix {
    /// The most rows that fit into a file, with a margin for titles.
    static let rowLimit = 4_200

    /// The rows above the matrix.
    private(set) var titleRows: [TableRow] = []
    private var names: [String]
    /// The entries, n rows of n.
    private var rows: [TableRow] = []
    /// The entries as numbers, with 0 for an empty one.
    private var values: [[Double]] = []
    private let hasLabels: Bool
    /// True if the header and the first column have the same names, which are not just entries.
    private var areLabelsConclusive = false
    /// True if the rows cannot well be anything else.
    private(set) var isUnambiguous = false

    /// Finds the matrix below any titles, and prefers an evident one; nil if there is none.
    init?(in rows: [TableRow]) {
        guard rows.count <= Self.rowLimit else { return nil }
        let rows = Self.withOneEntryPerField(rows)
        var found: AdjacencyMatrix?
        for start in rows.indices.prefix(RowFileParser.maximumTitleRowCount + 1) {
            for (hasHeader, hasLabels) in [
                (true, true), (false, false), (true, false), (false, true),
            ] {
                guard found?.isUnambiguous != true,
                    var matrix = Self(rows[start...], hasHeader: hasHeader, hasLabels: hasLabels),
                    rows[..<start].allSatisfy(matrix.canFollow)
                else { continue }
                matrix.titleRows = Array(rows[..<start])
                if found == nil || matrix.isUnambiguous { found = matrix }
            }
        }
        guard let found else { return nil }
        self = found
    }

    private init?(_ table: ArraySlice<TableRow>, hasHeader: Bool, hasLabels: Bool) {
        let body = table.dropFirst(hasHeader ? 1 : 0)
        let size = body.count
        guard size > 1, let top = table.first else { return nil }
        self.hasLabels = hasHeader || hasLabels
        names = hasLabels ? body.map { Self.label($0[0]) } : (0..<size).map(String.init)
        rows = body.map { row in
            var row = row
            if hasLabels && !row.fields.isEmpty { row.fields.removeFirst() }
            return row
        }
        guard rows.allSatisfy({ $0.fields.count <= size }), Self.areLabels(names) else {
            return nil
        }
        var order = Array(0..<size)
        if hasHeader {
            guard let columns = readHeader(top, aboveLabels: hasLabels) else { return nil }
            order = columns
        }
        guard fillRows() else { return nil }
        for index in rows.indices {
            rows[index].fields = order.map { rows[index][$0] }
            values.append(rows[index].fields.compactMap(Self.entryValue))
            guard values[index].count == size else { return nil }
        }
        isUnambiguous = areLabelsConclusive || hasTypicalEntries
        // A number in the corner is more likely an entry.
        if hasHeader && hasLabels && top.fields.count > size && top[0].looksLikeNumber {
            guard isBinary, size > 2, Self.areIndices(names), values.joined().contains(1) else {
                return nil
            }
        }
    }

    // MARK: Shape

    /// Returns the rows without empty columns on the left, and with rows such as `0110` split.
    private static func withOneEntryPerField(_ rows: [TableRow]) -> [TableRow] {
        let margin = rows.map { $0.fields.prefix(while: \.isEmpty).count }.min() ?? 0
        let isBits = { (text: String) in
            text.utf8.count > 2 && text.utf8.allSatisfy { $0 == 0x30 || $0 == 0x31 }
        }
        let arePacked = rows.suffix(3).allSatisfy {
            $0.fields.count - margin <= 2 && $0.fields.count(where: isBits) == 1
                && $0.fields.last?.utf8.count == rows.last?.fields.last?.utf8.count
                && $0.fields.last.map(isBits) == true
        }
        return rows.map { row in
            var row = row
            row.fields.removeFirst(margin)
            if arePacked, let last = row.fields.last, isBits(last) {
                row.fields = row.fields.dropLast() + last.utf8.map { $0 == 0x30 ? "0" : "1" }
            }
            return row
        }
    }

    /// Returns a name without the marks around it, as in `a:` or R's `[1,]`.
    private static func label(_ text: String) -> String {
        let isIndex = text.hasPrefix("[") && text.contains(",")
        let name =
            isIndex ? text.filter(\.isNumber) : text.hasSuffix(":") ? "\(text.dropLast())" : text
        return name.wholeNumberText ?? name
    }

    /// Returns true if the names differ, and are not just a column of weights.
    private static func areLabels(_ names: [String]) -> Bool {
        names.allSatisfy { (1...GraphBuilder.maximumNameLength).contains($0.utf8.count) }
            && Set(names).count == names.count
            && !names.contains { $0.hasPrefix("0.") && Double($0) != nil }
    }

    private static func areIndices(_ names: [String]) -> Bool {
        [0, 1].contains { first in names.indices.allSatisfy { names[$0] == "\(first + $0)" } }
    }

    /// Takes the names from `header`, and returns the column of each node; nil if it is no header.
    private mutating func readHeader(_ header: TableRow, aboveLabels: Bool) -> [Int]? {
        let size = names.count
        let headings = header.fields.suffix(size).map(Self.label)
        guard headings.count == size, header.fields.count <= size + (aboveLabels ? 1 : 0),
            Self.areLabels(headings)
        else { return nil }
        let columns = Dictionary(uniqueKeysWithValues: zip(headings, 0...))
        if aboveLabels, case let order = names.compactMap({ columns[$0] }), order.count == size {
            let corner = header.fields.count > size ? header[0] : headings[0]
            areLabelsConclusive = !corner.looksLikeNumber
            return order
        }
        guard header.linkColumns == nil else { return nil }
        // pandas numbers the rows or the columns that have no names.
        if aboveLabels && Self.areIndices(headings) { return Array(0..<size) }
        guard Self.areIndices(names),
            Self.areIndices(headings) || !headings.allSatisfy({ Self.entryValue($0) != nil })
        else { return nil }
        names = headings
        return Array(0..<size)
    }

    /// Returns true if the rows are complete, or may be completed with empty entries.
    private mutating func fillRows() -> Bool {
        let size = rows.count
        if rows.allSatisfy({ $0.fields.count == size }) { return true }
        let isZero = { (text: String?) in text.flatMap(Self.entryValue) == 0 }
        if size > 2,
            rows.indices.allSatisfy({ rows[$0].fields.count == size - $0 && isZero(rows[$0][0]) })
        {
            for index in rows.indices {
                rows[index].fields.insert(contentsOf: repeatElement("", count: index), at: 0)
            }
            return true
        }
        let isLowerTriangle = rows.indices.allSatisfy {
            rows[$0].fields.count == $0 + 1 && isZero(rows[$0].fields.last)
        }
        // A sheet may leave cells empty, but white space cannot.
        let isSheet =
            rows[0].separator != nil
            && (areLabelsConclusive || rows.contains { $0.fields.contains("") })
            && (hasLabels || rows.contains { $0.fields.count == size })
        return isLowerTriangle && size > 2 || isSheet
    }

    /// Returns true if `row` is a title, or has the size of the matrix.
    private func canFollow(_ row: TableRow) -> Bool {
        let entryCount = row.nonEmptyIndices.count { Self.entryValue(row[$0]) != nil }
        return row.fields.count <= 2 && row.declaredCounts?.first == names.count
            || 2 * entryCount <= row.nonEmptyIndices.count
    }

    // MARK: Entries

    /// Returns an entry as a number, with 0 for no link; nil if it is no entry.
    static func entryValue(_ text: String) -> Double? {
        if text == "0" || text == "1" { return text == "0" ? 0 : 1 }
        guard text.utf8.count <= 40 else { return nil }
        if let number = Double(text) { return number.isFinite ? number : 0 }
        switch text.lowercased() {
        case "", "-", "–", "—", ".", "_", "∞", "na", "n/a", "none", "null", "false", "no": return 0
        case "true", "yes", "x", "✓": return 1
        default: break
        }
        let parts = (text.hasSuffix("ms") ? text.dropLast(2) : text[...]).split(separator: "/")
        let numbers = parts.compactMap(CellNumber.value)
        guard numbers.count == parts.count, (1...2).contains(parts.count),
            case let number = numbers[0] / (numbers.dropFirst().first ?? 1), number.isFinite
        else { return nil }
        return number
    }

    private var isBinary: Bool { values.allSatisfy { $0.allSatisfy { $0 == 0 || $0 == 1 } } }

    /// True if the entries have a pattern that the columns of an edge list do not have.
    private var hasTypicalEntries: Bool {
        let nodes = values.indices
        let hasFractions = values.contains { $0.contains { $0 > 0 && $0 < 1 } }
        let isStochastic =
            values.allSatisfy { abs($0.reduce(0, +) - 1) < 0.05 }
            || nodes.allSatisfy { column in abs(values.reduce(0) { $0 + $1[column] } - 1) < 0.05 }
        if hasFractions && isStochastic { return true }
        guard nodes.count > 2 else { return false }
        // No node is called 0.25.
        if !hasLabels && values.contains(where: { $0[0] > 0 && $0[0] < 1 }) { return true }
        let gaps = nodes.flatMap { row in
            (0..<row).filter { values[row][$0] == 0 || values[$0][row] == 0 }
                .map { values[row][$0] == values[$0][row] }
        }
        if nodes.count > 3 && gaps.count > 1 && !gaps.contains(false) { return true }
        let isSymmetric = nodes.allSatisfy { row in
            (0..<row).allSatisfy { values[row][$0] == values[$0][row] }
        }
        return isBinary || nodes.allSatisfy { values[$0][$0] == 0 }
            || isSymmetric && (nodes.count > 3 || !hasLabels && !couldBeEdgeList)
    }

    /// True if the first two columns could be the links of an edge list: whole numbers, without a
    /// self-loop or a repetition.
    var couldBeEdgeList: Bool {
        let pairs = values.map { [$0[0], $0[1]] }
        return hasLabels
            || Set(pairs).count == pairs.count
                && pairs.allSatisfy {
                    $0[0] != $0[1] && $0.allSatisfy { $0 >= 0 && $0.rounded() == $0 }
                }
    }

    var nodeCount: Int { names.count }

    // MARK: Graph

    /// Returns the links, with a sentence if a large entry may stand for infinity.
    ///
    /// Such an entry means "no link", but counts as a weight in two cases: if the format is given,
    /// or if it is a number such as 100, rather than 99, without whose links the graph would be
    /// disconnected. From 10⁹ on, it is never a weight.
    func graph(isFormatGiven: Bool) -> (graph: NeighborListGraph, doubt: GraphFileError?) {
        let others = entriesOffDiagonal
        guard let large = Self.infinity(among: others) else {
            let isMixed = others.contains(-1) && others.contains(0) && !isLaplacian
            let doubt = GraphFileError("the entry -1 is taken for a missing link, as 0 is")
            return (graph(without: nil), isMixed ? doubt : nil)
        }
        let (sparse, isNines) = (graph(without: large), large.compactText.hasPrefix("9"))
        let missing = "the entry \(large.compactText) is taken for a missing link, as 0 is"
        if large >= 1e9 { return (sparse, GraphFileError(missing)) }
        if !isFormatGiven && (isNines || sparse.isWeaklyConnected) {
            let advice = "if it is a weight, give '--topology-format matrix'"
            return (sparse, GraphFileError("\(missing): \(advice)"))
        }
        let doubt = GraphFileError(
            "the entry \(large.compactText) is taken for a weight: write 0 for a missing link"
                + (isFormatGiven ? "" : ", or confirm it with '--topology-format matrix'"))
        return (graph(without: nil), isFormatGiven && !isNines ? nil : doubt)
    }

    private var entriesOffDiagonal: [Double] {
        values.indices.flatMap { row in values.indices.filter { $0 != row }.map { values[row][$0] }
        }
    }

    /// True if -1 stands for a link. Routing exercises write it for no link.
    private var isLaplacian: Bool {
        values.indices.contains { values[$0][$0] > 0 } && entriesOffDiagonal.allSatisfy { $0 <= 0 }
    }

    private func graph(without infinity: Double?) -> NeighborListGraph {
        let (nodes, isLaplacian) = (values.indices, isLaplacian)
        let isLink = { (value: Double) in
            value != 0 && value != infinity && (value != -1 || isLaplacian)
        }
        let isWeighted = entriesOffDiagonal.contains { isLink($0) && abs($0) != 1 }
        // The diagonal of weights is what a node keeps for itself, and no link.
        let keepsDiagonal = isBinary
        let lists = nodes.map { row in
            let columns = nodes.filter { isLink(values[row][$0]) && ($0 != row || keepsDiagonal) }
            let neighbors = columns.map {
                NeighborList.Neighbor(names[$0], weight: isWeighted ? rows[row][$0] : nil)
            }
            return NeighborList(node: names[row], neighbors: neighbors, line: rows[row].line)
        }
        return NeighborListGraph(lists)
    }

    /// Returns the largest entry if it stands for infinity, as 999 does among small costs.
    ///
    /// The entry must be at least 99 and more than four times any other entry, and none of the
    /// `entries`, which exclude the diagonal, may be zero. Below 10⁹, it must also be repeated, and
    /// consist of nines or of one digit followed by zeros.
    private static func infinity(among entries: [Double]) -> Double? {
        guard let largest = entries.max(), largest >= 99, !entries.contains(0),
            let next = entries.filter({ $0 < largest }).max(), largest > 4 * next
        else { return nil }
        let digits = largest.compactText.utf8
        let isRound =
            digits.allSatisfy { $0 == 0x39 } || digits.dropFirst().allSatisfy { $0 == 0x30 }
        let isRepeated = entries.count { $0 == largest } > 1
        return largest >= 1e9 || isRound && isRepeated ? largest : nil
    }

    // MARK: Other shapes

    /// Returns true if the rows are meant as a matrix, although they may have a mistake.
    static func looksLikeMatrix(_ rows: [TableRow]) -> Bool {
        guard rows.count <= rowLimit else { return false }
        let body = withOneEntryPerField(rows).drop { $0.fields.count < 3 }
        guard body.count > 2 else { return false }
        let isShare = { (text: String) in entryValue(text).map((0.0...1).contains) ?? false }
        let typicalCount = body.count { row in
            let hasLabel = !row[0].looksLikeNumber && row.fields.count > 3
            return row.fields.count > 2 && row.fields.dropFirst().allSatisfy(isShare)
                && (hasLabel || isShare(row[0]))
        }
        let emptyCount = body.count {
            $0.fields.count > 3 && $0.fields.prefix(2).map(entryValue) == [0, 0]
        }
        let hasZeroDiagonal =
            body.count > 3
            && body.enumerated().allSatisfy { $1.fields.count > 3 && entryValue($1[$0]) == 0 }
        let labels = rows.dropFirst().map { $0[0] }
        let isLabeled =
            labels.count > 2 && rows[0].fields.suffix(labels.count).elementsEqual(labels)
            && rows[rows.count - 1].fields.count > labels.count
        return isLabeled || typicalCount >= max(3, body.count - (body.count > 4 ? 1 : 0))
            || emptyCount > max(1, body.count / 4) || hasZeroDiagonal
            || body.contains { $0.fields.count > 4 && $0.fields.contains("...") }
    }

    /// Returns the reason why the rows are no matrix.
    static func formatError(in rows: [TableRow]) -> GraphFileError {
        if let row = rows.first(where: { $0.fields.contains("...") }) {
            return GraphFileError(
                "the matrix was printed with '...' in place of some entries: save all of it, as "
                    + "numpy.savetxt does", line: row.line)
        }
        let rows = rows.count > rowLimit ? rows : withOneEntryPerField(rows)
        let isText = { (text: String) in entryValue(text) == nil }
        let body = rows.drop { $0.fields.count < 2 || $0.fields.dropFirst().allSatisfy(isText) }
        let margin = body.allSatisfy { isText($0[0]) } ? 1 : 0
        for row in body {
            guard let text = row.fields.dropFirst(margin).first(where: isText) else { continue }
            return GraphFileError(
                "an entry of an adjacency matrix must be a number, not \(text.quotedExcerpt)",
                line: row.line)
        }
        let widths = body.map { $0.fields.count - margin }
        let width = widths.sorted().dropFirst(widths.count / 2).first ?? 0
        if let row = body.first(where: { $0.fields.count - margin != width }) {
            let count = (row.fields.count - margin).groupedWithNoun("entry", plural: "entries")
            return GraphFileError(
                "this row of the adjacency matrix has \(count), but most rows have \(width)",
                line: row.line)
        }
        return GraphFileError(
            width == body.count && margin == 1
                ? "each row of an adjacency matrix needs a name of its own"
                : "an adjacency matrix must be square, but this one has \(body.count.groupedWithNoun("row")) "
                    + "and \(width.groupedWithNoun("column"))")
    }
}
