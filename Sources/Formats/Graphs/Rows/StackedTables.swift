/// A table of links with other rows in the same file: a table of nodes above or below it, or links
/// above its header.
///
///     id,lat,lon
///     ams,52.4,4.9
///     fra,50.1,8.7
///     source,target
///     ams,fra
///
/// We find the links first. The names at their ends (the *linked names*) then show what the other
/// rows are: nodes, further links, or titles.
struct StackedTables {
    /// The number of columns of a table of nodes in which we look for the linked names.
    private static var searchedColumnCount: Int { 20 }

    /// The rows of the edge list, with its header first.
    private(set) var linkRows: [TableRow]
    private var nodeRows: [TableRow] = []
    /// The header above `nodeRows`, such as `id,lat,lon`; nil if they have none.
    private var nodeHeader: TableRow?
    /// The column of `nodeRows` with the names that the links use.
    private var nameColumn = 0
    /// The units in the titles.
    private var unitMentions: [UnitMention] = []
    private var warnings: [GraphFileError] = []

    /// Divides `rows`; nil if they are one table, perhaps below titles.
    init?(in rows: [TableRow]) {
        guard let links = Self.rangeOfLinks(in: rows), links != rows.indices else { return nil }
        linkRows = Array(rows[links])

        // A heading such as 'Nodes' belongs to the table below it.
        let hasNodesBelow = links.upperBound < rows.count
        if hasNodesBelow, let last = linkRows.last, Self.isSectionHeading(last) {
            linkRows.removeLast()
        }

        let rowsAround = rows[..<links.lowerBound] + rows[links.upperBound...]
        let otherRows = rowsAround.filter { !Self.isSectionHeading($0) }
        let columns = EdgeListColumns(of: linkRows)
        let linkedNames = Self.linkedNames(in: linkRows, columns: columns)

        let hasReadNodeTable = readNodeTable(in: otherRows, linkedNames: linkedNames)
        if !hasReadNodeTable {
            let titles = otherRows.prefix {
                $0.nonEmptyIndices.count == 1 && !Self.isName($0[0], in: linkedNames)
            }
            let body = Array(otherRows.dropFirst(titles.count))
            // With nothing but titles beside the links, the file is one table.
            guard !body.isEmpty else { return nil }

            warnings = titles.map(GraphFileError.ignoredTitle)
            guessKindOfRows(body, columns: columns, linkedNames: linkedNames)
        }
        warnAboutUnlistedNodes(among: linkedNames)
        findUnits(in: otherRows, linkedNames: linkedNames)
    }

    /// Notes the units in the first and last `rows` that are neither nodes nor links. They are
    /// doubtful unless the rows are only a title, since they may be about the nodes.
    private mutating func findUnits(in rows: [TableRow], linkedNames: Set<String>) {
        if rows.count == 1, warnings == [.ignoredTitle(rows[0])],
            let mention = UnitMention(title: rows[0]), mention.unitName != nil
        {
            unitMentions = [mention]
            warnings = []
            return
        }

        let limit = RowFileParser.maximumTitleRowCount
        let titles = (rows.prefix(limit) + rows.suffix(limit)).filter { row in
            row != nodeHeader && !Self.isName(row[nameColumn], in: linkedNames)
        }
        unitMentions = titles.compactMap { UnitMention(title: $0)?.doubtful }
    }

    func addNodes(to builder: inout GraphBuilder) throws(GraphFileError) {
        builder.warnings += warnings
        for mention in unitMentions { builder.units.add(mention) }
        guard let nodeHeader else {
            try NodeSection.add(nodeRows, to: &builder)
            return
        }

        for row in nodeRows {
            builder.line = row.line
            let node = try builder.findOrAddNode(row[nameColumn])

            var attributes = NodeAttributes()
            for (heading, text) in zip(nodeHeader.fields, row.fields) {
                attributes.set(heading, to: text)
            }
            attributes.applyPosition(node, in: &builder)
            builder.setLabel(attributes.label ?? attributes.name ?? "", of: node)
        }
    }

    // MARK: The links

    /// Returns the indices of the links and their header; nil if we cannot tell where they begin.
    /// They end with the file, or at a header such as `id,x,y`.
    private static func rangeOfLinks(in rows: [TableRow]) -> Range<Int>? {
        let top = rows.prefix(RowFileParser.maximumTitleRowCount + 1)
        let nodeHeaderAtTop = top.firstIndex(where: isNodeHeader)

        // After a table of nodes, a header such as `source,target` is expected, however far down it
        // is.
        let beginsWithNodes = nodeHeaderAtTop != nil
        var start = EdgeListColumns.headerIndex(in: rows, isExpected: beginsWithNodes)
        if start == nil, let nodeHeaderAtTop { start = endOfNodes(in: rows[nodeHeaderAtTop...]) }
        guard let start else { return nil }

        // The row of units `name,name,s` would pass for a header of nodes.
        let firstRows = rows[start...].prefix(EdgeListColumns.headerSearchRowCount)
        let columns = EdgeListColumns(of: Array(firstRows))
        let links = rows[(start + 1)...].drop(while: columns.isRowOfUnits)

        // Among links, a header of nodes needs both a first cell such as `id` and further headings.
        let nodeHeaderBelow = links.firstIndex {
            EdgeListColumns.isNodeHeading($0[0]) && hasPositionOrLabelHeadings($0)
        }
        return start..<(nodeHeaderBelow ?? rows.count)
    }

    /// Returns the index at which links follow a table of nodes, if the links have no header that
    /// names their columns. The first link is the first row that repeats a name:
    ///
    ///     id,x,y
    ///     a,0,0
    ///     b,0,9
    ///     a,b       the first link, because `a` has begun a row before
    private static func endOfNodes(in table: ArraySlice<TableRow>) -> Int? {
        // The header must be like `id,x,y`. Below `x,y,id`, the first column would have no names.
        guard let header = table.first, hasPositionOrLabelHeadings(header),
            !NodeAttributes.isCoordinate(header[0])
        else { return nil }

        var nodeNames = Set<String>()
        let firstLink = table.dropFirst().firstIndex { row in
            guard canBeName(row[0]) else { return false }
            let isNewName = nodeNames.insert(row[0]).inserted
            return !isNewName
        }
        guard let firstLink else { return nil }

        let linksOnlyTheseNodes = table[firstLink...].allSatisfy { row in
            isName(row[0], in: nodeNames) && isName(row[1], in: nodeNames)
        }
        guard linksOnlyTheseNodes else { return nil }

        // The row above may still be a header of another kind, such as 'node1,node2'.
        let rowAbove = firstLink - 1
        let hasHeader = EdgeListColumns(of: Array(table[rowAbove...])).header != nil
        return hasHeader ? rowAbove : firstLink
    }

    /// Returns the names in the source and target columns, below any header.
    private static func linkedNames(in rows: [TableRow], columns: EdgeListColumns) -> Set<String> {
        let links = rows.dropFirst(columns.firstLinkRowIndex).drop(while: columns.isRowOfUnits)
        let ends = links.flatMap { [$0[columns.source], $0[columns.target]] }
        return Set(ends.filter(canBeName))
    }

    // MARK: Rows beside the links

    /// Takes the rows below a header such as `id,name` for nodes, and returns true, if a column has
    /// linked names. The column with the most of them names the nodes.
    private mutating func readNodeTable(in rows: [TableRow], linkedNames: Set<String>) -> Bool {
        guard let headerIndex = rows.firstIndex(where: Self.isNodeHeader) else { return false }
        let header = rows[headerIndex]
        let body = rows[(headerIndex + 1)...]

        // A coordinate may equal a node's number by chance.
        let matchCounts = header.fields.indices.prefix(Self.searchedColumnCount).map { column in
            if NodeAttributes.isCoordinate(header[column]) { return 0 }
            let cells = body.map { $0[column] }
            return Set(cells.filter { Self.isName($0, in: linkedNames) }).count
        }
        guard let most = matchCounts.max(), most > 0, let column = matchCounts.firstIndex(of: most)
        else { return false }

        nodeHeader = header
        nodeRows = Array(body)
        nameColumn = column

        // Rows above the header are ignored: silently if they fill one cell, as `My graph` does.
        let longTitles = rows[..<headerIndex].filter { $0.nonEmptyIndices.count > 1 }
        warnings = longTitles.map(GraphFileError.ignoredTitle)
        return true
    }

    /// Reads `rows` that have no header of their own, by the first rule that applies. The examples
    /// stand above the links `a,b` and `b,c`, whose header is `source,target`.
    ///
    /// 1. They can be nodes, and cannot be links (`a,0,0`): they are nodes.
    /// 2. They can be both, and list all linked names (`a,x`, `b,y`, `c,z`): they are nodes.
    /// 3. They can be links (`c,d`): they are added to the links, with a doubt.
    /// 4. Otherwise (`Date,2024`), they are ignored, with a doubt if there are several.
    private mutating func guessKindOfRows(
        _ rows: [TableRow], columns: EdgeListColumns, linkedNames: Set<String>
    ) {
        // As nodes, each row must begin with a name of its own, and some link must use one.
        let firstNames = Set(rows.map { $0[0] }.filter(Self.canBeName))
        let canBeNodes = firstNames.count == rows.count && !firstNames.isDisjoint(with: linkedNames)

        // As links, the rows must be no wider than the links' header, have both ends, and share a
        // node with the known links, if there are any.
        let pairs = rows.map { [$0[columns.source], $0[columns.target]] }
        let ends = pairs.joined()
        let canBeLinks =
            rows.allSatisfy { $0.fields.count <= linkRows[0].fields.count }
            && !ends.contains("")
            && (linkedNames.isEmpty || ends.contains { Self.isName($0, in: linkedNames) })

        // The ring `a,b`, `b,c`, `c,a` also begins a row with each name, but is no list of nodes.
        let listsAllNodes =
            firstNames.isSuperset(of: linkedNames) && !Self.areLinks(pairs, among: firstNames)

        if canBeNodes && (!canBeLinks || listsAllNodes) {
            nodeRows = rows
        } else if canBeLinks {
            // The links' header stays first.
            linkRows.insert(contentsOf: rows, at: 1)
            warnings.append(
                .doubt(
                    "the rows above this header seem to be links: move it to the top, or put one "
                        + "such as 'id,x,y' above nodes", line: linkRows[0].line))
        } else if rows.count == 1 {
            warnings.append(.ignoredTitle(rows[0]))
        } else {
            warnings.append(
                .doubt(
                    "\(rows.count) rows from this line on belong to no table: put links below "
                        + "their header, and nodes below one such as 'id,x,y'", line: rows[0].line))
        }
    }

    /// Returns true if each of the `pairs` leads from its first name to another of the `names`.
    private static func areLinks(_ pairs: [[String]], among names: Set<String>) -> Bool {
        pairs.allSatisfy { pair in pair[0] != pair[1] && isName(pair[1], in: names) }
    }

    private mutating func warnAboutUnlistedNodes(among linkedNames: Set<String>) {
        guard !nodeRows.isEmpty else { return }
        let listedNames = nodeRows.map { $0[nameColumn] }.filter(Self.canBeName)
        let unlisted = linkedNames.subtracting(listedNames)
        if !unlisted.isEmpty { warnings.append(.unlistedNodes(unlisted.sorted(), line: 0)) }
    }

    // MARK: Headers and names

    /// Returns true for a row such as `id,x,y` or `node,region`.
    private static func isNodeHeader(_ row: TableRow) -> Bool {
        let hasNodeHeading = row.fields.prefix(2).contains(where: EdgeListColumns.isNodeHeading)
        guard hasNodeHeading || hasPositionOrLabelHeadings(row) else { return false }

        // A row with a number is no header, and `id,source,target` is the header of links.
        return !row.fields.contains(where: \.looksLikeNumber) && row.linkColumns == nil
    }

    /// Returns true if `row` has the headings of a position or of a label, beside another heading:
    /// `code,lat,lon` or `code,label`.
    private static func hasPositionOrLabelHeadings(_ row: TableRow) -> Bool {
        let hasPosition =
            row.fields.count > 2 && row.fields.count(where: NodeAttributes.isCoordinate) > 1
        return hasPosition
            || row.fields.dropFirst().contains { ["label", "name"].contains($0.lowercased()) }
    }

    private static func isSectionHeading(_ row: TableRow) -> Bool {
        row.isSectionHeading(among: ["nodes", "vertices", "edges", "links"])
    }

    /// Returns true if `text` has the length of a name. A longer text could be slow to hash.
    private static func canBeName(_ text: String) -> Bool {
        (1...GraphBuilder.maximumNameLength).contains(text.utf8.count)
    }

    private static func isName(_ text: String, in names: Set<String>) -> Bool {
        canBeName(text) && names.contains(text)
    }
}
