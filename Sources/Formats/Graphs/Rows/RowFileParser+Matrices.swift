/// The search for an adjacency matrix in the rows of a graph file.
///
/// Three links with weights are a square table too. So a matrix is only *evident* if its rows
/// cannot well be anything else, or if the user has named the format.
extension RowFileParser {
    func evidentMatrix(in rows: [TableRow]) -> AdjacencyMatrix? {
        guard allows(.matrix), let matrix = AdjacencyMatrix(in: rows) else { return nil }
        return matrix.isUnambiguous || givenFormat == .matrix ? matrix : nil
    }

    /// Splits the file again, at white space, and returns the matrix in it. This is for `rows` that
    /// were split at commas or bars which do not separate entries: `0,5 0,5`, `[1,] 0 1`,
    /// `a | 0 1`.
    func evidentMatrix(withSpaces rows: [TableRow]) -> AdjacencyMatrix? {
        let isSplitAtWhiteSpace = rows[0].separator == nil
        guard !isSplitAtWhiteSpace, rows.count <= AdjacencyMatrix.rowLimit else { return nil }

        let withoutBars = bytes.map { $0.ascii == "|" ? UInt8(ascii: " ") : $0 }
        var reader = TableReader(edgeList: withoutBars)
        reader.separateAtWhiteSpace()
        guard let spacedRows = try? reader.graphRows() else { return nil }
        return evidentMatrix(in: spacedRows)
    }

    /// Returns false if the square shape may be chance: two links, or three links with weights,
    /// are square too.
    static func isMoreThanSmallEdgeList(_ matrix: AdjacencyMatrix) -> Bool {
        matrix.nodeCount > 3 || (matrix.nodeCount == 3 && !matrix.couldBeEdgeList)
    }
}
