/// The rules that tell the header of an edge list from a title or a link.
///
/// A *named* header, such as `weight,target,source`, has known words for the two ends of a link,
/// whose positions are the row's `linkColumns`. An *unnamed* header, such as `left,right,km`, is
/// recognized by being unlike the rows below it.
///
/// `row[i]` is field i, or empty if the row is shorter. `headerSearchRowCount` is 20.
extension EdgeListColumns {
    /// The endings of two headings that are otherwise equal, as in `node1 node2` or `u v`.
    private static let pairedEndings = ["12", "01", "ab", "uv", "ij", "xy"]
    /// All `nodeWords` and `sourceWords` have fewer bytes, so longer text need not be looked up.
    private static var headingLengthLimit: Int { 10 }
    /// The most columns in which a heading is compared with the fields below it.
    private static var comparedColumnCount: Int { 100 }

    // MARK: Named headers

    /// Returns the index of the header that names the two ends of a link; nil if there is none.
    ///
    /// Each of the first 20 rows is tested. A later row is tested only if it has a plain heading,
    /// such as `source`. But if `isExpected` is true, any row may be tested: the caller passes
    /// true if the file begins with a table of nodes, which a table of links should follow.
    static func headerIndex(in rows: [TableRow], isExpected: Bool) -> Int? {
        var rejectedCount = 0
        for index in rows.indices {
            let isCandidate =
                isExpected || index < Self.headerSearchRowCount
                || rows[index].fields.contains(where: isPlainSourceHeading)
            guard isCandidate, rows[index].linkColumns != nil else { continue }
            if isNamedHeader(at: index, in: rows) { return index }

            // Each test may read the whole file, so their number is limited.
            rejectedCount += 1
            if rejectedCount == Self.headerSearchRowCount { break }
        }
        return nil
    }

    /// Returns true for a heading such as `id` or `Name`.
    static func isNodeHeading(_ text: String) -> Bool {
        text.utf8.count < headingLengthLimit && TableRow.nodeWords.contains(text.lowercased())
    }

    /// Returns true for `source` or `From`, but not for `from_node`.
    private static func isPlainSourceHeading(_ text: String) -> Bool {
        text.utf8.count < headingLengthLimit && !text.looksLikeNumber
            && TableRow.sourceWords.contains(text.lowercased())
    }

    /// Returns true for a row such as `source,target`, unless it is a title, or a link between two
    /// nodes that are called so.
    static func isNamedHeader(at index: Int, in rows: [TableRow]) -> Bool {
        let row = rows[index]
        guard let ends = row.linkColumns else { return false }

        // A title such as `Links from A to B` has the words `from` and `to` as well. But it has
        // many more fields than the last row, which is taken to be a link.
        let linkWidth = rows[rows.count - 1].fields.count
        let isSplitAtSpaces = row.separator == nil
        if isSplitAtSpaces && row.fields.count > linkWidth + 2 { return false }

        // The row `source target` may also be a link between two nodes with these names. It is
        // taken for a link if other rows use the names as nodes.
        let names = [row[ends.source], row[ends.target]]

        // Above the row, both names must occur, as in the rows `source a` and `target b`. One name
        // alone may just be a word of a title, such as `data source`.
        let rowsAbove = rows[..<index]
        let areBothAbove = names.allSatisfy { name in
            rowsAbove.contains { $0.fields.contains(name) }
        }
        if areBothAbove && areNodes(names, in: rowsAbove) { return false }

        // Below the row, one name is enough, as in the row `source a`.
        return !areNodes(names, in: rows[(index + 1)...])
    }

    /// Returns true if some row has exactly one of the two `names`, as `source a` has. A row with
    /// both names does not count, because it may be a repeated header.
    private static func areNodes(_ names: [String], in rows: ArraySlice<TableRow>) -> Bool {
        rows.contains { $0.fields.contains(names[0]) != $0.fields.contains(names[1]) }
    }

    // MARK: Unnamed headers

    /// Returns true if `row`, which fills two fields or more, is unlike the rows below it, and
    /// names none of their nodes.
    static func isUnnamedHeader(_ row: TableRow, above rows: ArraySlice<TableRow>) -> Bool {
        // pandas numbers its rows, and its columns too unless they have names: `,0,1` is the header
        // above `0,a,b`.
        if row.fields.starts(with: ["", "0", "1"]) && rows.first?[0] == "0" { return true }

        // The first two filled fields would head the ends of the links. Two numbers are a link.
        let columns = row.nonEmptyIndices
        let names = [row[columns[0]], row[columns[1]]]
        if names.allSatisfy(\.looksLikeNumber) { return false }

        // Any of the following three differences from the links below suggests a header.
        let sample = sampleOfLinks(in: rows)

        // A word above a column of numbers: `left,right,km` above `a,b,1`.
        let isAboveNumbers = columns.prefix(comparedColumnCount).contains { column in
            !row[column].looksLikeNumber && sample.allSatisfy { $0[column].looksLikeNumber }
        }

        // Words without digits above names with digits: `left right` above `n1 n2`.
        let isAboveNumberedNodes =
            !names.contains(where: hasDigit) && sample.count > 1
            && sample.allSatisfy { hasDigit($0[0]) && hasDigit($0[1]) }

        // Two words that differ only in their ending: `node1 node2` above `a b`.
        let isPair = arePairedHeadings(names, above: sample.map { $0[columns[0]] })

        return (isAboveNumbers || isAboveNumberedNodes || isPair) && !areNodes(names, in: rows)
    }

    /// Returns up to 20 rows that are most likely links: the last ones among the first 40.
    ///
    /// The first three rows may still be titles or headers, so they are left out: of 10 rows, the
    /// sample is the last 7. Of three rows or fewer, it is the last row.
    private static func sampleOfLinks(in rows: ArraySlice<TableRow>) -> ArraySlice<TableRow> {
        let sampleSize = min(Self.headerSearchRowCount, max(1, rows.count - 3))
        return rows.prefix(2 * Self.headerSearchRowCount).suffix(sampleSize)
    }

    /// Returns true for `node1 node2`, `City A, City B` or `u v`, unless one of the `nodes` below
    /// looks like these names.
    private static func arePairedHeadings(_ names: [String], above nodes: [String]) -> Bool {
        let stem = names[0].dropLast()
        let endings = names.map { $0.suffix(1).lowercased() }.joined()
        guard stem == names[1].dropLast(), pairedEndings.contains(endings) else { return false }

        // `node1 node2` above `node3` is a link. So is `u v` above another single letter.
        let hasSimilarNode = nodes.contains { stem.isEmpty ? $0.count == 1 : $0.hasPrefix(stem) }
        return !hasSimilarNode
    }

    private static func hasDigit(_ text: String) -> Bool {
        text.utf8.contains(where: \.isASCIIDigit)
    }
}
