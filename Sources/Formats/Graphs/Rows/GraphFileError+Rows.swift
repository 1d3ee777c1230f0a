/// The errors and warnings that the parsers of edge lists, neighbour lists and matrices share.
extension GraphFileError {
    /// Returns the error about rows that give another graph in each of `formats`, which are among
    /// `.edgeList`, `.neighborList` and `.matrix`.
    static func ambiguousRows(_ formats: [GraphFormat]) -> GraphFileError {
        let readings = formats.map(reading).joined(separator: " or ")
        let options = formats.map { "'--topology-format \($0.rawValue)'" }.joined(separator: " or ")
        return GraphFileError("the rows could be \(readings): say which with \(options)")
    }

    private static func reading(in rowFormat: GraphFormat) -> String {
        switch rowFormat {
        case .matrix: "an adjacency matrix (a column for each node)"
        case .edgeList: "an edge list (one link in each row)"
        default: "neighbour lists (all links of a node in each row)"
        }
    }

    /// Returns a warning such as `'Date 2024' is taken for a title, and ignored`.
    static func ignoredTitle(_ row: TableRow) -> GraphFileError {
        let title = row.nonEmptyIndices.map { row[$0] }.joined(separator: " ")
        return GraphFileError(
            "\(title.quotedExcerpt) is taken for a title, and ignored", line: row.line)
    }
}
