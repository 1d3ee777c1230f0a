import JSON

/// An array of arrays, which is a list of links, a list of neighbours for each node, or a matrix.
extension GraphJSONParser {
    static let rowFormats: [GraphFormat] = [.edgeList, .neighborList, .matrix]

    /// Returns true if a cell of a matrix stands for no link.
    static func meansNoLink(_ cell: Element) -> Bool {
        cell.value == .null || cell.value == false || cell.number.map { $0 <= 0 } == true
    }

    /// Reads `table` in the one of `formats` that fits it. Row i belongs to node i of `nodes`, or
    /// else to the node with that number.
    mutating func readRows(
        _ table: Element, of nodes: Element?, as formats: [GraphFormat], isYUpwards: Bool = false
    ) throws(GraphFileError) {
        let rows = table.children
        if let row = rows.first(where: { !$0.isArray && $0.value != .null }) {
            throw makeError("expected an array like the first, found \(row.value.summary)", at: row)
        }
        let cells = rows.map(\.children)
        let format = try detectFormat(of: table, among: formats)
        guard format != .edgeList else {
            return try readNodeLinkGraph(nodes: [], nodeNames: nil, links: rows, isYUpwards: false)
        }
        if let nodes {
            try readNodes(nodes.children, names: nodes.keys, isYUpwards: isYUpwards)
            guard builder.nodeNames.count == rows.count else {
                throw makeError(
                    "there are \(builder.nodeNames.count) nodes, but \(rows.count) rows", at: table)
            }
        } else {
            let first = format == .matrix ? 0 : Self.firstNumber(in: cells)
            for (index, row) in rows.enumerated() {
                _ = try findOrAddNode("\(first + index)", at: row)
            }
        }
        if format == .matrix { return try readMatrix(rows) }
        let numbers = cells.joined().map(\.value.integer)
        let first = Self.firstNumber(in: cells)
        guard nodes != nil, numbers.allSatisfy({ $0 != nil }),
            cells.joined().contains(where: { $0.nodeName.flatMap(builder.existingNode) == nil }),
            numbers.allSatisfy({ (first..<first + rows.count).contains($0 ?? 0) })
        else { return try link(Array(rows.indices), to: rows, warnsOfUnlisted: true) }
        for (source, row) in cells.enumerated() {
            for target in row.compactMap(\.value.integer) {
                try builder.addLink(source, target - first, isDirected: isDirected != false)
            }
        }
    }

    private mutating func readMatrix(_ rows: [Element]) throws(GraphFileError) {
        for (source, row) in rows.enumerated() {
            let cells = row.children
            guard cells.count == rows.count else {
                throw makeError(
                    "a matrix with \(rows.count) rows needs as many columns, not \(cells.count)",
                    at: row)
            }
            for (target, cell) in cells.enumerated()
            where target != source && !Self.meansNoLink(cell) {
                guard cell.number != nil || cell.value == true else {
                    throw makeError("expected a number, found \(cell.value.summary)", at: cell)
                }
                try builder.addLink(source, target, isDirected: isDirected != false)
                setLinkAttributes(from: cell)
            }
        }
    }

    // MARK: Evidence

    /// Returns the format that the user has given, or else the format that the numbers prove.
    /// If several formats fit, an edge list wins with a warning, and any other doubt throws.
    mutating func detectFormat(
        of table: Element, among formats: [GraphFormat]
    ) throws(GraphFileError) -> GraphFormat {
        if let rowFormat, formats.contains(rowFormat) { return rowFormat }
        guard formats.count > 1 else { return formats[0] }
        let rows = table.children.map(\.children)
        let isSquare = rows.allSatisfy { row in
            row.count == rows.count
                && row.allSatisfy { !$0.isArray && ($0.value.isNumberOrFlag || $0.value == .null) }
        }
        let areLinks =
            formats.contains(.edgeList) && rows.allSatisfy { (2...3).contains($0.count) }
        let lists = Self.neighborLists(rows)
        if let lists, Self.areSymmetric(lists) { return .neighborList }
        if isSquare && Self.isAdjacencyMatrix(rows) { return .matrix }
        var fitting: [GraphFormat] = []
        if areLinks { fitting.append(.edgeList) }
        // As lists, they would have to reach every node. A third name is no weight.
        let reachesAll = lists.map { Set($0.joined()).count == rows.count } ?? false
        if !areLinks && (!isSquare || lists != nil) || reachesAll || Self.hasThirdNode(rows) {
            fitting.append(.neighborList)
        }
        if isSquare && (!areLinks || rows.indices.allSatisfy { Self.meansNoLink(rows[$0][$0]) }) {
            fitting.append(.matrix)
        }
        if fitting == [.neighborList] && lists == nil && formats.contains(.edgeList) {
            throw makeError(
                "the rows are neither links of two nodes, nor the neighbours of the nodes 0 to "
                    + "\(rows.count - 1), nor a square matrix: write "
                    + #"[["a", "b"], ["b", "c"]] or {"a": ["b"], "b": ["a"]}"#, at: table)
        }
        if fitting == [.matrix] && formats.contains(.edgeList) { fitting.insert(.edgeList, at: 0) }
        guard fitting.count > 1 else { return fitting[0] }
        let options = fitting.map { "'--topology-format \($0.rawValue)'" }.joined(separator: " or ")
        guard areLinks else {
            throw makeError(
                "the rows can be read in more than one way: choose \(options)", at: table)
        }
        let problem = "the rows are read as links, but fit another format too: choose \(options)"
        builder.warnings.append(makeError(problem, at: table))
        return .edgeList
    }

    /// Returns the number of the first row's node: 1 if the rows name the last but not 0, else 0.
    private static func firstNumber(in rows: [[Element]]) -> Int {
        let numbers = rows.joined().compactMap(\.value.integer)
        return numbers.max() == rows.count && !numbers.contains(0) ? 1 : 0
    }

    /// Returns the rows as indices of other rows; nil if some row has anything else, or a
    /// repetition.
    private static func neighborLists(_ rows: [[Element]]) -> [[Int]]? {
        let first = firstNumber(in: rows)
        var lists: [[Int]] = []
        for (node, row) in rows.enumerated() {
            let list = row.compactMap(\.value.integer).filter { $0 >= first }.map { $0 - first }
            guard Set(list).count == row.count, list.allSatisfy({ $0 != node && $0 < rows.count })
            else { return nil }
            lists.append(list)
        }
        return lists
    }

    private static func areSymmetric(_ lists: [[Int]]) -> Bool {
        let sets = lists.map(Set.init)
        return lists.indices.allSatisfy { node in lists[node].allSatisfy { sets[$0].contains(node) }
        }
    }

    /// Returns true if a square of numbers is unlike a list of links.
    private static func isAdjacencyMatrix(_ rows: [[Element]]) -> Bool {
        let nodes = rows.indices
        let hasEmptyDiagonal = nodes.allSatisfy { meansNoLink(rows[$0][$0]) }
        let isSymmetric = nodes.allSatisfy { row in
            nodes.allSatisfy { meansNoLink(rows[row][$0]) == meansNoLink(rows[$0][row]) }
        }
        let namesNodes = rows.allSatisfy {
            $0.prefix(2).allSatisfy { Int($0.scalarText ?? "") != nil }
        }
        let isBinary = rows.joined().allSatisfy { meansNoLink($0) || $0.number == 1 }
        return !namesNodes || isBinary || hasEmptyDiagonal && (isSymmetric || rows.count > 3)
            || isSymmetric && rows.count > 4
    }

    /// Returns true if the third element of some row is a string that names a node.
    private static func hasThirdNode(_ rows: [[Element]]) -> Bool {
        let names = Set(rows.flatMap { $0.prefix(2) }.compactMap(\.nodeNameWithinLimit))
        return rows.contains { row in
            row.count > 2 && row[2].number == nil
                && names.contains(row[2].nodeNameWithinLimit ?? "")
        }
    }
}

extension JSONValue {
    fileprivate var isNumberOrFlag: Bool {
        switch self {
        case .number, .bool: true
        default: false
        }
    }
}
