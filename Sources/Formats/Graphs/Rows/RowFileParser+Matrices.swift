/// The search for an adjacency matrix in the rows of a graph file.
///
///     0 1 0
///     1 0 1
///     0 1 0
///
/// Three links with weights are a square table too. So a matrix is only *evident* if its rows
/// cannot well be anything else, or if the user has named the format (`givenFormat`). Without a
/// named format, the parser `isGuessing`.
extension RowFileParser {
    /// Returns the matrix in `rows`; nil if there is none, or if it is not evident.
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

    /// Returns the matrix above a few short rows of notes, and warns that they are ignored.
    mutating func evidentMatrix(aboveNotes rows: [TableRow]) -> AdjacencyMatrix? {
        // A note has at most two fields, and there may be as many notes as titles above a matrix.
        let lastRows = rows.suffix(Self.maximumTitleRowCount)
        let notesFromEnd = lastRows.reversed().prefix { $0.fields.count <= 2 }
        guard let firstNote = notesFromEnd.last,
            let matrix = evidentMatrix(in: rows.dropLast(notesFromEnd.count)),
            Self.isMoreThanSmallEdgeList(matrix)
        else { return nil }

        builder.warnings.append(
            GraphFileError("the text below the matrix is ignored", line: firstNote.line))
        return matrix
    }

    /// Returns false if the square shape may be chance: two links, or three links with weights,
    /// are square too.
    static func isMoreThanSmallEdgeList(_ matrix: AdjacencyMatrix) -> Bool {
        matrix.nodeCount > 3 || (matrix.nodeCount == 3 && !matrix.couldBeEdgeList)
    }

    /// Adds the nodes and links of `matrix` to the graph, and returns the format.
    mutating func add(_ matrix: AdjacencyMatrix) throws(GraphFileError) -> GraphFormat {
        // `entryWarning` reports a guess, such as that -1 stands for a missing link.
        let (graph, entryWarning) = matrix.graph(isFormatGiven: !isGuessing)
        builder.units.mayNumbersEndInUnits = false
        for mention in matrix.unitMentions { builder.units.add(mention) }
        warn(about: matrix.titleRows, above: graph)

        // If only one triangle of the matrix is filled in, its links go both ways.
        let directionWarning = try graph.add(to: &builder, direction: .bothWaysIfTriangular)
        if let entryWarning { builder.warnings.append(entryWarning) }
        if let directionWarning, isGuessing { builder.warnings.append(directionWarning) }
        return .matrix
    }
}
