/// A table of links with other rows in the same file: a table of nodes above or below it, or links
/// above its header.
///
///     id,lat,lon
///     ams,52.4,4.9
///     fra,50.1,8.7
///     source,target
///     ams,fra
struct StackedTables {
    /// The rows of the edge list, with its header first.
    private(set) var linkRows: [TableRow]
    /// The rows with a node each.
    private var nodes: [TableRow] = []
    private var nodeHeader: TableRow?
    /// The column of `nodes` with the names that the links use.
    private var key = 0
    private var warnings: [GraphFileError] = []

    /// Divides `rows`; nil if they are one table, perhaps below titles.
    init?(in rows: [TableRow]) {
        let top = rows.prefix(RowFileParser.maximumTitleRowCount + 1).firstIndex(
            where: Self.isNodeHeader)
        guard
            let start = EdgeListColumns.headerIndex(in: rows, isExpected: top != nil)
                ?? top.flatMap({ Self.endOfNodes(in: rows[$0...]) })
        else { return nil }
        let end = rows[(start + 1)...].firstIndex {
            EdgeListColumns.isNodeHeading($0[0]) && Self.describesNodes($0)
        }
        guard start > 0 || end != nil else { return nil }
        linkRows = Array(rows[start..<(end ?? rows.count)])
        if end != nil, let last = linkRows.last, Self.isSectionHeading(last) {
            linkRows.removeLast()
        }
        let others = (rows[..<start] + rows[(end ?? rows.count)...]).filter {
            !Self.isSectionHeading($0)
        }
        let columns = EdgeListColumns(of: linkRows)
        let names = linkRows.dropFirst(columns.firstLinkRowIndex).flatMap {
            [$0[columns.source], $0[columns.target]]
        }
        let ends = Set(names.filter(Self.isName))
        if !readNodeTable(in: others, ends: ends) {
            let body = Array(
                others.drop { $0.nonEmptyIndices.count == 1 && !Self.has(ends, $0[0]) })
            guard !body.isEmpty else { return nil }
            warnings = others.dropLast(body.count).map(GraphFileError.ignoredTitle)
            readRowsWithoutHeader(body, columns: columns, ends: ends)
        }
        let unlisted = ends.subtracting(nodes.map { $0[key] }.filter(Self.isName))
        if !nodes.isEmpty && !unlisted.isEmpty {
            warnings.append(.unlistedNodes(unlisted.sorted(), line: 0))
        }
    }

    /// Adds the nodes, with their labels and positions, and the warnings.
    func addNodes(to builder: inout GraphBuilder) throws(GraphFileError) {
        builder.warnings += warnings
        guard let nodeHeader else { return try NodeSection.add(nodes, to: &builder) }
        for row in nodes {
            builder.line = row.line
            let node = try builder.findOrAddNode(row[key])
            var attributes = NodeAttributes()
            for (heading, text) in zip(nodeHeader.fields, row.fields) {
                attributes.set(heading, to: text)
            }
            attributes.applyPosition(node, in: &builder)
            builder.setLabel(attributes.label ?? attributes.name ?? "", of: node)
        }
    }

    // MARK: Rows beside the links

    /// Takes the rows below a header for nodes, and returns true, if a column has some of `ends`.
    private mutating func readNodeTable(in rows: [TableRow], ends: Set<String>) -> Bool {
        guard let index = rows.firstIndex(where: Self.isNodeHeader) else { return false }
        let (header, body) = (rows[index], rows[(index + 1)...])
        let counts = header.fields.indices.prefix(20).map { column in
            NodeAttributes.isCoordinate(header[column])
                ? 0 : Set(body.map { $0[column] }.filter { Self.has(ends, $0) }).count
        }
        guard let most = counts.max(), most > 0, let column = counts.firstIndex(of: most) else {
            return false
        }
        (nodeHeader, nodes, key) = (header, Array(body), column)
        warnings = rows[..<index].filter { $0.nonEmptyIndices.count > 1 }.map(
            GraphFileError.ignoredTitle)
        return true
    }

    /// Takes the rows for nodes or for links, whichever they fit, and otherwise for titles.
    private mutating func readRowsWithoutHeader(
        _ rows: [TableRow], columns: EdgeListColumns, ends: Set<String>
    ) {
        let firsts = Set(rows.map { $0[0] }.filter(Self.isName))
        let pairs = rows.map { [$0[columns.source], $0[columns.target]] }
        let canBeLinks =
            rows.allSatisfy { $0.fields.count <= linkRows[0].fields.count }
            && !pairs.joined().contains("")
            && (ends.isEmpty || pairs.joined().contains { Self.has(ends, $0) })
        let listsAllNodes =
            firsts.isSuperset(of: ends)
            && !pairs.allSatisfy { $0[0] != $0[1] && Self.has(firsts, $0[1]) }
        if firsts.count == rows.count, !firsts.isDisjoint(with: ends), listsAllNodes || !canBeLinks
        {
            nodes = rows
        } else if canBeLinks {
            linkRows.insert(contentsOf: rows, at: 1)
            warnings.append(
                GraphFileError(
                    "the rows above this header are read as links: move it to the top, or put one "
                        + "such as 'id,x,y' above nodes", line: linkRows[0].line))
        } else if rows.count == 1 {
            warnings.append(.ignoredTitle(rows[0]))
        } else {
            warnings.append(
                GraphFileError(
                    "\(rows.count) rows from this line on are ignored: put links below their "
                        + "header, and nodes below one such as 'id,x,y'", line: rows[0].line))
        }
    }

    // MARK: Evidence

    /// Returns the index of the first link below a table of nodes, if the links have no header that
    /// names their columns.
    private static func endOfNodes(in table: ArraySlice<TableRow>) -> Int? {
        guard let header = table.first, describesNodes(header),
            !NodeAttributes.isCoordinate(header[0])
        else { return nil }
        var names = Set<String>()
        guard
            let end = table.dropFirst().firstIndex(where: {
                isName($0[0]) && !names.insert($0[0]).inserted
            }), table[end...].allSatisfy({ has(names, $0[0]) && has(names, $0[1]) })
        else { return nil }
        return EdgeListColumns(of: Array(table[(end - 1)...])).header == nil ? end : end - 1
    }

    private static func isNodeHeader(_ row: TableRow) -> Bool {
        (row.fields.prefix(2).contains(where: EdgeListColumns.isNodeHeading) || describesNodes(row))
            && !row.fields.contains(where: \.looksLikeNumber)
            && row.linkColumns == nil
    }

    /// Returns true if `row` has the headings of a label or of a position, beside another.
    private static func describesNodes(_ row: TableRow) -> Bool {
        row.fields.count > 2 && row.fields.count(where: NodeAttributes.isCoordinate) > 1
            || row.fields.dropFirst().contains { ["label", "name"].contains($0.lowercased()) }
    }

    private static func isSectionHeading(_ row: TableRow) -> Bool {
        NodeSection.isHeading(row, ["nodes", "vertices", "edges", "links"])
    }

    /// Returns true if `text` can be a name. A longer text could be slow to hash.
    private static func isName(_ text: String) -> Bool {
        (1...GraphBuilder.maximumNameLength).contains(text.utf8.count)
    }

    private static func has(_ names: Set<String>, _ text: String) -> Bool {
        isName(text) && names.contains(text)
    }
}
