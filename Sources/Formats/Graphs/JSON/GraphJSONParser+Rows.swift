import JSON

/// Reads a table. Its rows may have any of three formats, shown here for the same graph:
///
///     [[0, 1], [1, 2]]                       an edge list: each row is a link
///     [[1], [0, 2], [1]]                     neighbour lists: row i has the neighbours of node i
///     [[0, 1, 0], [1, 0, 1], [0, 1, 0]]      an adjacency matrix
extension GraphJSONParser {
    static let rowFormats: [GraphFormat] = [.edgeList, .neighborList, .matrix]

    /// Reads `table` in the one of `formats` that fits it. Unless the rows are links, row i belongs
    /// to node i of `nodes`; without `nodes`, the nodes are numbered.
    ///
    /// In `{"nodes": ["a", "b"], "adjacency": [["b"], ["a"]]}`, the first member is `nodes`, and
    /// the second is `table`.
    mutating func readRows(
        _ table: Element, of nodes: Element?, as formats: [GraphFormat], isYUpwards: Bool = false
    ) throws(GraphFileError) {
        let rows = table.children
        if let row = rows.first(where: { !$0.isArray && !$0.isNull }) {
            throw makeError("expected an array like the first, found \(row.value.summary)", at: row)
        }

        let format = try detectFormat(of: table, among: formats)
        if format == .edgeList {
            try readNodeLinkGraph(nodes: [], nodeNames: nil, links: rows, isYUpwards: false)
            return
        }

        if let nodes {
            try readNodes(nodes.children, names: nodes.keys, isYUpwards: isYUpwards)
            guard builder.nodeNames.count == rows.count else {
                throw makeError(
                    "there are \(builder.nodeNames.count) nodes, but \(rows.count) rows", at: table)
            }
        } else {
            try addNumberedNodes(for: rows, in: format)
        }

        let hasNodeList = nodes != nil
        if format == .matrix {
            try readMatrix(rows)
        } else if hasNodeList, let lists = listsOfIndices(in: rows) {
            // The neighbours are positions in `nodes`: `[[1], [0]]`.
            for (source, targets) in lists.enumerated() {
                for target in targets { try addListedLink(source, target, attributes: nil) }
            }
        } else {
            // The neighbours are names, as in `[["b"], ["a"]]`. A numbered node's name is its
            // number.
            try addLinks(from: Array(rows.indices), to: rows, warnsOfUnlisted: true)
        }
    }

    /// Adds a node for each row, named by a number. A matrix counts from 0, whereas neighbour lists
    /// may count from 1, as in `[[2], [1]]`.
    private mutating func addNumberedNodes(
        for rows: [Element], in format: GraphFormat
    ) throws(GraphFileError) {
        let firstNumber =
            format == .matrix ? 0 : JSONTableEvidence.firstNodeNumber(in: rows.map(\.children))
        for (index, row) in rows.enumerated() {
            _ = try findOrAddNode("\(firstNumber + index)", at: row)
        }
    }

    /// Returns the neighbours in each row as indices from 0, if the rows refer to the nodes by
    /// position and not by name, as in `{"nodes": ["a", "b"], "adj": [[1], [0]]}`; otherwise nil.
    private func listsOfIndices(in rows: [Element]) -> [[Int]]? {
        let cells = rows.map(\.children)
        // The file may count its positions from 0 or from 1.
        let firstNumber = JSONTableEvidence.firstNodeNumber(in: cells)
        let positions = firstNumber..<firstNumber + rows.count

        var lists: [[Int]] = []
        for row in cells {
            var list: [Int] = []
            list.reserveCapacity(row.count)
            for cell in row {
                guard let number = cell.value.integer, positions.contains(number) else {
                    return nil
                }
                list.append(number - firstNumber)
            }
            lists.append(list)
        }

        // Names take precedence, since the names of nodes may be numbers too.
        let areNames = cells.joined().allSatisfy { isNode($0.nodeName) }
        return areNames ? nil : lists
    }

    /// Reads a matrix such as `[[0, 1.5], [1.5, 0]]`, whose numbers are weights. A cell with null,
    /// false, 0 or a negative number means no link, and the diagonal is ignored.
    private mutating func readMatrix(_ rows: [Element]) throws(GraphFileError) {
        for (source, row) in rows.enumerated() {
            let cells = row.children
            guard cells.count == rows.count else {
                throw makeError(
                    "a matrix with \(rows.count) rows needs as many columns, not \(cells.count)",
                    at: row)
            }

            for (target, cell) in cells.enumerated() {
                if target == source || cell.meansNoLink { continue }
                guard cell.number != nil || cell.value == .bool(true) else {
                    throw makeError("expected a number, found \(cell.value.summary)", at: cell)
                }
                try addListedLink(source, target, attributes: cell)
            }
        }
    }

    // MARK: Choosing the format

    /// Returns the format of `table`, by the first rule that applies:
    ///
    /// 1. The user has given one of `formats` with `--topology-format`, or there is only one.
    /// 2. The cells prove a format: `[[1], [0, 2], [1]]` lists each link at both of its ends.
    /// 3. Only one format fits the cells: `[["a", "b"], ["b", "c"]]` can only be links. For two
    ///    exceptions, see `refuseWeakFit`.
    ///
    /// Throws if several formats fit: `[[1, 2], [2, 3], [3, 0], [0, 1]]` could be links or
    /// neighbour lists.
    func detectFormat(
        of table: Element, among formats: [GraphFormat]
    ) throws(GraphFileError) -> GraphFormat {
        if let userFormat = rowFormat, formats.contains(userFormat) { return userFormat }
        if formats.count == 1 { return formats[0] }

        let allowsEdgeList = formats.contains(.edgeList)
        let evidence = JSONTableEvidence(table, allowsEdgeList: allowsEdgeList)
        if let proven = evidence.provenFormat { return proven }

        let fitting = evidence.fittingFormats
        if allowsEdgeList { try refuseWeakFit(of: table, to: fitting, evidence: evidence) }
        guard fitting.count == 1 else {
            throw makeError(GraphFileError.ambiguousRows(fitting).problem, at: table)
        }
        return fitting[0]
    }

    /// Throws if the only fitting format is a matrix, or neighbour lists of anything but row
    /// numbers. The check is for a table that might have been meant as an edge list, because no key
    /// such as `adjacency` says that each row belongs to a node.
    private func refuseWeakFit(
        of table: Element, to fitting: [GraphFormat], evidence: JSONTableEvidence
    ) throws(GraphFileError) {
        // In `[["a"], ["b", "c"]]`, nothing tells which node has which row.
        if fitting == [.neighborList] && !evidence.areListsOfIndices {
            throw makeError(
                "the rows are neither links of two nodes, nor the neighbours of the nodes 0 to "
                    + "\(evidence.rowCount - 1), nor a square matrix: write "
                    + #"[["a", "b"], ["b", "c"]] or {"a": ["b"], "b": ["a"]}"#, at: table)
        }

        // A *typical* matrix, such as one of only 0s and 1s, was proven by rule 2 of
        // `detectFormat`. Any other square needs '--topology-format matrix'.
        if fitting == [.matrix] {
            throw makeError(
                "the rows are no links of two nodes, and no typical matrix: write "
                    + #"[["a", "b"], ["b", "c"]], or give '--topology-format matrix'"#,
                at: table)
        }
    }
}
