/// A list of the nodes above the links of a file, with their labels or positions:
///
///     3 2
///     0  310  720
///     1  150  480
///     2  905  260
///     0  1
///     1  2
struct NodeSection {
    enum Evidence {
        /// The rows look like nodes, but may be links.
        case possible
        case likely
        /// The numbers of nodes and links are given, or the rows are single names.
        case conclusive
    }

    /// The rows with a node each.
    let nodeRows: [TableRow]
    /// The rows below the nodes.
    let remainingRows: [TableRow]
    let evidence: Evidence

    /// Finds the section at the start of `rows`; nil if there is none.
    init?(in rows: [TableRow]) {
        if let first = rows.first, Self.isHeading(first, ["nodes", "vertices"]),
            let middle = rows.firstIndex(where: { Self.isHeading($0, ["edges", "links"]) }),
            case let (nodes, links) = (rows[1..<middle], rows[(middle + 1)...]),
            let section = NodeSection(nodes + links, sizes: [nodes.count, links.count])
        {
            self = section
            return
        }
        let sizeRows = rows.prefix(2).prefix { $0.declaredCounts != nil }
        for start in (0...sizeRows.count).reversed() {
            let sizes = sizeRows.prefix(start).flatMap { $0.declaredCounts ?? [] }
            guard start < 2 || sizes.count == 2,
                let section = NodeSection(rows[start...], sizes: sizes)
            else { continue }
            self = section
            return
        }
        return nil
    }

    private init?(_ rows: ArraySlice<TableRow>, sizes: [Int]) {
        guard let first = rows.first else { return nil }
        let count = sizes.first ?? Self.lengthOfList(in: rows)
        guard count > 2 else { return nil }
        // The names may also share one row.
        let isOneRow =
            sizes.count > 0 && first.fields.count == count && !first[0].looksLikeNumber
            && !first.fields.contains(where: \.looksLikeNumber)
        let nodes =
            isOneRow
            ? first.fields.map { TableRow(fields: [$0], line: first.line) }
            : Array(rows.prefix(count))
        var rest = rows.dropFirst(isOneRow ? 1 : count)
        var linkCount = sizes.dropFirst().first
        if rest.first?.fields == ["\(rest.count - 1)"] {
            rest.removeFirst()
            linkCount = rest.count
        }
        guard !rest.isEmpty,
            nodes.allSatisfy({ $0[0].utf8.count <= GraphBuilder.maximumNameLength })
        else { return nil }
        let names = Set(nodes.map { $0[0] })
        let isName = { (text: String) in
            text.utf8.count <= GraphBuilder.maximumNameLength && names.contains(text)
        }
        guard names.count == count, rest.allSatisfy({ $0.fields.prefix(2).allSatisfy(isName) })
        else { return nil }
        let areLinks = nodes.contains { isName($0[1]) }
        let areAnnotated = nodes.allSatisfy { Int($0[0]) != nil && Int($0[1]) == nil }
        if linkCount == rest.count || nodes.allSatisfy({ $0.fields.count == 1 }) {
            evidence = .conclusive
        } else if !areLinks && (areAnnotated || !sizes.isEmpty) {
            evidence = .likely
        } else if !areLinks && nodes.allSatisfy({ $0.fields.count > 2 }) {
            evidence = .possible
        } else {
            return nil
        }
        (self.nodeRows, self.remainingRows) = (nodes, Array(rest))
    }

    /// Returns true if `row` is one of `words`, in any letter case and with any signs.
    static func isHeading(_ row: TableRow, _ words: Set<String>) -> Bool {
        row.fields.count == 1 && words.contains(row[0].prefix(20).lowercased().filter(\.isLetter))
    }

    /// Returns true if `row` is a title such as `Links: ( 2 )` below a row of numbers.
    static func beginsTable(_ row: TableRow, after previous: TableRow) -> Bool {
        guard !row[0].looksLikeNumber, previous.fields.count > 1, previous[0].looksLikeNumber else {
            return false
        }
        // Among rows with tabs or commas, the whole title is one field.
        let words = row.fields.flatMap { $0.split(separator: " ") }
        guard words.count > 1, words.joined().contains(where: ":(=".contains) else { return false }
        return ["links", "edges", "arcs", "nodes", "vertices"].contains(
            words[0].prefix(20).lowercased().filter(\.isLetter))
    }

    /// Returns the number of first rows that are single names, or are numbered consecutively.
    private static func lengthOfList(in rows: ArraySlice<TableRow>) -> Int {
        let singles = rows.prefix { $0.fields.count == 1 }
        guard singles.isEmpty, let first = rows.first.flatMap({ UInt8($0[0]) }) else {
            return singles.count
        }
        return zip(rows, Int(first)...).prefix { Int($0[0]) == $1 }.count
    }

    /// The lines of the section, for a message.
    var lineRangeDescription: String {
        let (first, last) = (nodeRows[0].line, nodeRows[nodeRows.count - 1].line)
        return first == last ? "line \(first)" : "lines \(first) to \(last)"
    }

    /// Adds the nodes, with two numbers as a position, or with a word as a label.
    static func add(_ nodes: [TableRow], to builder: inout GraphBuilder) throws(GraphFileError) {
        for row in nodes {
            builder.line = row.line
            let node = try builder.findOrAddNode(row[0])
            if row.fields.count == 3 {
                builder.setPosition(x: Double(row[1]), y: Double(row[2]), of: node)
            }
            let words = row.fields.dropFirst().prefix { !$0.looksLikeNumber }
            builder.setLabel(words.joined(separator: " "), of: node)
        }
    }
}
