/// A list of the nodes above the links of a file, with their labels or positions.
///
///     3 2
///     0  310  720
///     1  150  480
///     2  905  260
///     0  1
///     1  2
///
/// Here, the first row declares three nodes and two links. Without such counts, the nodes must be
/// single names, be numbered consecutively, or stand between the headings `Nodes` and `Edges`.
struct NodeSection {
    /// The strength of the evidence that the rows are nodes, and not links.
    enum Evidence {
        /// The rows look like nodes, but may be links.
        case possible
        /// The number of nodes is given, or the rows are like `0 Paris`.
        case likely
        /// The declared number of links is right, or the rows are single names or between headings.
        case conclusive
    }

    /// The fewest nodes that are taken for a section.
    private static var minimumNodeCount: Int { 3 }

    let nodeRows: [TableRow]
    /// The rows below the nodes.
    let remainingRows: [TableRow]
    let evidence: Evidence

    init?(in rows: [TableRow]) {
        guard let section = Self.betweenHeadings(in: rows) ?? Self.belowAnyCounts(in: rows) else {
            return nil
        }
        self = section
    }

    /// Returns the section in rows such as `Nodes`, `a`, `b`, `c`, `Edges`, `a b`.
    private static func betweenHeadings(in rows: [TableRow]) -> NodeSection? {
        guard let first = rows.first, first.isSectionHeading(among: ["nodes", "vertices"]),
            let linkHeading = rows.firstIndex(where: {
                $0.isSectionHeading(among: ["edges", "links"])
            })
        else { return nil }

        let nodes = rows[1..<linkHeading]
        let links = rows[(linkHeading + 1)...]
        return NodeSection(nodes + links, nodeCount: nodes.count, linkCount: links.count)
    }

    /// Returns the section below a header with the counts of nodes and links: the row `3 2`, the
    /// two rows `3` and `2`, or no row. A row of numbers may be a node instead, so the longest
    /// possible header is tried first, and then the shorter ones.
    private static func belowAnyCounts(in rows: [TableRow]) -> NodeSection? {
        let countRows = rows.prefix(2).prefix { $0.declaredCounts != nil }
        for headerLength in (0...countRows.count).reversed() {
            let counts = countRows.prefix(headerLength).flatMap { $0.declaredCounts ?? [] }
            // Two rows of counts must have one number each.
            if headerLength == 2 && counts.count != 2 { continue }

            let section = NodeSection(
                rows[headerLength...], nodeCount: counts.first,
                linkCount: counts.dropFirst().first)
            if let section { return section }
        }
        return nil
    }

    /// Divides `rows` into nodes and links; nil if they do not fit. A count is nil if the file does
    /// not declare it.
    private init?(
        _ rows: ArraySlice<TableRow>, nodeCount declaredNodeCount: Int?,
        linkCount declaredLinkCount: Int?
    ) {
        guard let first = rows.first else { return nil }

        let isNodeCountDeclared = declaredNodeCount != nil
        let nodeCount = declaredNodeCount ?? Self.apparentNodeCount(in: rows)
        guard nodeCount >= Self.minimumNodeCount else { return nil }

        let nodes: [TableRow]
        var links: ArraySlice<TableRow>
        let areAllNamesInFirstRow =
            isNodeCountDeclared && first.fields.count == nodeCount
            && !first.fields.contains(where: \.looksLikeNumber)
        if areAllNamesInFirstRow {
            // `a b c`, below the count 3.
            nodes = first.fields.map { TableRow(fields: [$0], line: first.line) }
            links = rows.dropFirst()
        } else {
            nodes = Array(rows.prefix(nodeCount))
            links = rows.dropFirst(nodeCount)
        }

        // The number of links may also stand between the nodes and the links: `2`, `a b`, `b c`.
        let hasCountAboveLinks = links.first?.fields == ["\(links.count - 1)"]
        if hasCountAboveLinks { links.removeFirst() }

        // Each node must be listed once, and the links may name no other node.
        guard !links.isEmpty, nodes.allSatisfy({ Self.fitsName($0[0]) }) else { return nil }
        let names = Set(nodes.map { $0[0] })
        let isNode = { (text: String) in Self.fitsName(text) && names.contains(text) }
        guard names.count == nodeCount,
            links.allSatisfy({ $0.fields.prefix(2).allSatisfy(isNode) })
        else { return nil }

        // The rows fit, but the supposed nodes may still be links.
        let isLinkCountRight = hasCountAboveLinks || declaredLinkCount == links.count
        let evidence = Self.evidence(
            for: nodes, isNodeCountDeclared: isNodeCountDeclared,
            isLinkCountRight: isLinkCountRight, isNode: isNode)
        guard let evidence else { return nil }

        self.evidence = evidence
        nodeRows = nodes
        remainingRows = Array(links)
    }

    /// Returns the evidence that `rows` are nodes; nil if they are better read as links.
    private static func evidence(
        for rows: [TableRow], isNodeCountDeclared: Bool, isLinkCountRight: Bool,
        isNode: (String) -> Bool
    ) -> Evidence? {
        if isLinkCountRight || rows.allSatisfy({ $0.fields.count == 1 }) { return .conclusive }

        // A row whose second field is a node too is a link: `0 1`.
        let hasLink = rows.contains { isNode($0[1]) }
        if hasLink { return nil }

        if isNodeCountDeclared || rows.allSatisfy(isAnnotatedNumber) { return .likely }

        // `0 310 720` is a node with its position, or a link with a weight. Shorter rows, such as
        // `0 310`, are links.
        return rows.allSatisfy { $0.fields.count > 2 } ? .possible : nil
    }

    /// Returns the number of first rows that are single names (`a`, `b`), or are numbered
    /// consecutively (`1 Paris`, `2 Rome`) from a start of at most 255.
    private static func apparentNodeCount(in rows: ArraySlice<TableRow>) -> Int {
        let singleNameCount = rows.prefix { $0.fields.count == 1 }.count
        if singleNameCount > 0 { return singleNameCount }

        guard let firstRow = rows.first, let firstNumber = UInt8(firstRow[0]) else { return 0 }
        return zip(rows, Int(firstNumber)...).prefix { row, number in Int(row[0]) == number }.count
    }

    /// Returns true for a row such as `0 Paris` or `0 52.4 4.9`: an integer, and then something
    /// else.
    private static func isAnnotatedNumber(_ row: TableRow) -> Bool {
        Int(row[0]) != nil && Int(row[1]) == nil
    }

    /// Returns true if `text` is short enough for a name. A longer text could be slow to hash.
    private static func fitsName(_ text: String) -> Bool {
        text.utf8.count <= GraphBuilder.maximumNameLength
    }

    // MARK: Result

    /// The lines of the section, for a message: `lines 2 to 4`.
    var lineRangeDescription: String {
        let first = nodeRows[0].line
        let last = nodeRows[nodeRows.count - 1].line
        return first == last ? "line \(first)" : "lines \(first) to \(last)"
    }

    /// Adds the nodes, with two numbers as a position (`0 310 720`), or with words as a label
    /// (`0 New York`).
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
