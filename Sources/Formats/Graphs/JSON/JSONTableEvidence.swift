import JSON

/// The evidence for the format of a JSON array of arrays: an edge list, neighbour lists, or an
/// adjacency matrix.
///
/// The shape alone often leaves a choice. `[[1, 2], [2, 3], [3, 0], [0, 1]]` could be four links,
/// or the neighbours of the nodes 0 to 3. So a format is *proven* if the cells have a pattern that
/// is typical of it, and merely *fits* if it remains plausible.
///
/// In an edge list, a row has two *ends*, and perhaps a weight.
struct JSONTableEvidence {
    private let rows: [[JSONElement]]
    /// True if there are as many columns as rows, and each cell is a number, a Boolean or null.
    private let isSquare: Bool
    /// The rows as indices of other rows; nil if some row has anything else, or a repetition.
    private let indexLists: [[Int]]?
    /// True if an edge list is allowed, and each row has two ends and at most one more cell.
    private let couldBeLinks: Bool

    init(_ table: JSONElement, allowsEdgeList: Bool) {
        let rows = table.children.map(\.children)
        self.rows = rows
        isSquare = rows.allSatisfy { $0.count == rows.count && $0.allSatisfy(\.isMatrixCell) }
        indexLists = Self.indexLists(in: rows)
        couldBeLinks = allowsEdgeList && rows.allSatisfy { (2...3).contains($0.count) }
    }

    var rowCount: Int { rows.count }

    /// True if each row has only the numbers of other rows, each at most once: `[[1, 2], [2], []]`.
    var areListsOfIndices: Bool { indexLists != nil }

    var provenFormat: GraphFormat? {
        if areSymmetricLists { return .neighborList }
        if isSquare && isTypicalMatrix { return .matrix }
        return nil
    }

    /// The formats that fit the cells. It is never empty: rows that cannot be links fit a matrix if
    /// they are a square, and otherwise neighbour lists.
    var fittingFormats: [GraphFormat] {
        var formats: [GraphFormat] = []
        if couldBeLinks { formats.append(.edgeList) }
        if fitsNeighborLists { formats.append(.neighborList) }
        if fitsMatrix { formats.append(.matrix) }
        return formats
    }

    // MARK: Neighbour lists

    /// Returns the number of the first row's node. It is 1 if the largest number equals the number
    /// of rows and there is no 0, as in `[[2], [1]]`, and otherwise 0.
    static func firstNodeNumber(in rows: [[JSONElement]]) -> Int {
        let numbers = rows.joined().compactMap(\.value.integer)
        let countsFromOne = numbers.max() == rows.count && !numbers.contains(0)
        return countsFromOne ? 1 : 0
    }

    /// Returns the rows with the nodes counted from 0, so `[[2], [1]]` gives `[[1], [0]]`. Returns
    /// nil if a cell is not the number of another row, or occurs twice in its row.
    private static func indexLists(in rows: [[JSONElement]]) -> [[Int]]? {
        let firstNumber = firstNodeNumber(in: rows)
        var lists: [[Int]] = []
        for (node, row) in rows.enumerated() {
            var list: [Int] = []
            list.reserveCapacity(row.count)
            for cell in row {
                guard let number = cell.value.integer, number >= firstNumber else { return nil }
                let neighbor = number - firstNumber
                guard neighbor != node, neighbor < rows.count else { return nil }
                list.append(neighbor)
            }

            let hasRepetition = Set(list).count < list.count
            if hasRepetition { return nil }
            lists.append(list)
        }
        return lists
    }

    /// True if the rows are lists in which each link is at both of its ends: `[[1], [0, 2], [1]]`.
    private var areSymmetricLists: Bool {
        guard let indexLists else { return false }
        let neighborSets = indexLists.map(Set.init)
        return indexLists.indices.allSatisfy { node in
            indexLists[node].allSatisfy { neighbor in neighborSets[neighbor].contains(node) }
        }
    }

    private var fitsNeighborLists: Bool {
        let hasEvidenceOfLists = listsReachEveryNode || hasNodeInThirdColumn
        if hasEvidenceOfLists { return true }

        // [["a", "b"], ["b", "c"]] is taken for links only.
        if couldBeLinks { return false }

        // A square is taken for a matrix only, unless its cells are the numbers of other rows.
        if isSquare { return areListsOfIndices }

        // [["a"], ["b", "c"]] can be neither links nor a matrix.
        return true
    }

    /// True if the rows are lists, and each node is in some list: `[[1], [2], [0]]`.
    private var listsReachEveryNode: Bool {
        guard let indexLists else { return false }
        return Set(indexLists.joined()).count == rows.count
    }

    /// True if some row has the name of a node where a link would have its weight:
    /// `[["a", "b", "c"], ["b", "c"]]`.
    private var hasNodeInThirdColumn: Bool {
        let endNames = Set(rows.flatMap { $0.prefix(2) }.compactMap(\.nodeNameWithinLimit))
        return rows.contains { row in
            guard row.count > 2, row[2].number == nil else { return false }
            return endNames.contains(row[2].nodeNameWithinLimit ?? "")
        }
    }

    // MARK: Matrices

    /// True if the rows may be a matrix. A square that could be links needs an empty diagonal,
    /// which `[[0, 5], [5, 0]]` has and `[[1, 2], [2, 3]]` lacks.
    private var fitsMatrix: Bool {
        guard isSquare else { return false }
        return !couldBeLinks || hasEmptyDiagonal
    }

    /// True if the rows, which must be a square, look like a matrix and not like links.
    private var isTypicalMatrix: Bool {
        // Links would begin with the numbers of two nodes, which [[0, 1.5], [2.5, 0]] does not.
        let beginsWithNodeNumbers = rows.allSatisfy { row in
            row.prefix(2).allSatisfy { cell in Int(cell.scalarText ?? "") != nil }
        }
        if !beginsWithNodeNumbers { return true }

        // Each cell is 1 or no link: [[0, 1, 1], [0, 0, 1], [1, 0, 0]].
        let isBinary = rows.joined().allSatisfy { $0.meansNoLink || $0.number == 1 }
        if isBinary { return true }

        // An empty diagonal and symmetry each suggest a matrix. Together they always suffice, as
        // in [[0, 5], [5, 0]]. The diagonal alone suffices from 4 rows, and symmetry alone from 5.
        switch (hasEmptyDiagonal, isSymmetricMatrix) {
        case (true, true): return true
        case (true, false): return rows.count >= 4
        case (false, true): return rows.count >= 5
        case (false, false): return false
        }
    }

    /// True if no node of the matrix links to itself. The rows must be a square.
    private var hasEmptyDiagonal: Bool { rows.indices.allSatisfy { rows[$0][$0].meansNoLink } }

    /// True if each link of the matrix has a reverse, of any weight. The rows must be a square.
    private var isSymmetricMatrix: Bool {
        rows.indices.allSatisfy { row in
            rows.indices.allSatisfy { column in
                rows[row][column].meansNoLink == rows[column][row].meansNoLink
            }
        }
    }
}

extension JSONElement {
    /// True for a cell of a matrix that stands for no link: null, false, 0 or a negative number.
    var meansNoLink: Bool {
        if isNull { return true }
        if case .bool(let isLinked) = value { return !isLinked }
        guard let number else { return false }
        return number <= 0
    }

    fileprivate var isMatrixCell: Bool {
        switch value {
        case .number, .bool, .null: true
        case .string, .array, .object: false
        }
    }
}
