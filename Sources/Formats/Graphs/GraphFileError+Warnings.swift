import Text

/// The warnings that several formats share.
extension GraphFileError {
    /// Returns the warning about nodes that only links name. `names` must not be empty.
    static func unlistedNodes(_ names: [String], line: Int) -> GraphFileError {
        let problem =
            names.count == 1
            ? "a link names \(names[0].quotedExcerpt), which is not among the nodes: it is added"
            : "links name \(names.count.grouped) nodes that are not listed, such as "
                + "\(names[0].quotedExcerpt): they are added"
        return GraphFileError(problem, line: line)
    }

    /// Returns the warning about frames around nodes, which are left out.
    static func unlinkedGroups(_ count: Int, line: Int) -> GraphFileError {
        let groups = count.groupedWithNoun("group has", plural: "groups have")
        return GraphFileError("\(groups) no links: only the members are nodes", line: line)
    }

    /// Returns the warning about a second graph, which begins in `line`.
    static func secondGraph(line: Int) -> GraphFileError {
        GraphFileError("only the first graph of the file is read", line: line)
    }
}
