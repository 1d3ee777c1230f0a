/// The warnings that the parsers of edge lists, neighbour lists and matrices share.
extension GraphFileError {
    /// Returns a warning such as `the rows are read as an edge list, but may be neighbour lists:
    /// say which with '--topology-format edge-list' or 'neighbor-list'`.
    static func ambiguousFormat(
        readAs format: GraphFormat, not other: GraphFormat
    ) -> GraphFileError {
        GraphFileError(
            "the rows are read as \(phrase(for: format)), but may be \(phrase(for: other)): say "
                + "which with '--topology-format \(format.rawValue)' or '\(other.rawValue)'")
    }

    /// Returns the name in a sentence of `.matrix`, `.edgeList` or `.neighborList`.
    private static func phrase(for rowFormat: GraphFormat) -> String {
        switch rowFormat {
        case .matrix: "an adjacency matrix"
        case .edgeList: "an edge list"
        default: "neighbour lists"
        }
    }

    /// Returns a warning such as `'Date 2024' is taken for a title, and ignored`.
    static func ignoredTitle(_ row: TableRow) -> GraphFileError {
        let title = row.nonEmptyIndices.map { row[$0] }.joined(separator: " ")
        return GraphFileError(
            "\(title.quotedExcerpt) is taken for a title, and ignored", line: row.line)
    }
}
