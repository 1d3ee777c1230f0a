import Text

/// A mistake in a graph file, such as `net.dot:3: expected the name of a node, found '}'`.
///
/// A parser throws it if the file cannot be read, and otherwise collects it as a warning. A warning
/// is a *doubt* if the graph may not be the one that was meant. The file is then refused, unless
/// the user confirms the reading with `--topology-format`.
package struct GraphFileError: Error, Equatable, CustomStringConvertible {
    package let problem: String
    /// The line number, counted from 1; 0 if the mistake is not in a single line.
    package let line: Int
    package let file: String?
    private(set) var isDoubt = false

    init(_ problem: String, line: Int = 0, file: String? = nil) {
        self.problem = problem
        self.line = line
        self.file = file
    }

    /// The problem after as much of its place as is known: `net.dot:3: …`, `net.dot: …` or
    /// `line 3: …`.
    package var description: String {
        guard let file else { return line > 0 ? "line \(line): \(problem)" : problem }
        return line > 0 ? "\(file):\(line): \(problem)" : "\(file): \(problem)"
    }

    // MARK: Warnings

    static func doubt(_ problem: String, line: Int = 0) -> GraphFileError {
        var doubt = GraphFileError(problem, line: line)
        doubt.isDoubt = true
        return doubt
    }

    /// Returns the doubt about nodes that occur in links but not in the list of nodes. `names` must
    /// not be empty.
    static func unlistedNodes(_ names: [String], line: Int) -> GraphFileError {
        let problem =
            names.count == 1
            ? "a link names \(names[0].quotedExcerpt), which is not among the nodes"
            : "links name \(names.count.grouped) nodes that are not listed, such as "
                + names[0].quotedExcerpt
        return .doubt("\(problem): correct the name, or list the node", line: line)
    }

    /// Returns a warning such as `2 groups have no links: only the members are nodes`.
    ///
    /// A *group* is a frame that a graph editor draws around some nodes, its members. The file
    /// lists the group as a node too.
    static func unlinkedGroups(_ count: Int, line: Int) -> GraphFileError {
        let groups = count.groupedWithNoun("group has", plural: "groups have")
        return GraphFileError("\(groups) no links: only the members are nodes", line: line)
    }

    static func secondGraph(line: Int) -> GraphFileError {
        .doubt("only the first graph of the file can be read: delete the others", line: line)
    }

    static func ignoredSelfLoops(_ count: Int) -> GraphFileError {
        let loops = count.groupedWithNoun("self-loop is", plural: "self-loops are")
        return GraphFileError("\(loops) ignored")
    }

    /// Returns a warning such as
    /// `the graph has 2 parts that are not connected: no value gets from 'a' to 'c'`.
    ///
    /// `partCount` is the number of connected components, ignoring the directions of the links.
    static func missingPath(
        from source: String, to destination: String, partCount: Int
    ) -> GraphFileError {
        let cause =
            partCount > 1
            ? "the graph has \(partCount.grouped) parts that are not connected"
            : "the graph is directed, and not strongly connected"
        return GraphFileError(
            "\(cause): no value gets from \(source.quotedExcerpt) to \(destination.quotedExcerpt)")
    }
}

extension String {
    /// The start of the text in quotes, for a message: `'New York'`. Control characters are
    /// escaped.
    var quotedExcerpt: String {
        // Combining marks take no columns on the screen, so the width alone is no limit.
        let maximumScalarCount = 80
        let maximumColumnCount = 40
        let start = String(unicodeScalars.prefix(maximumScalarCount))
        return "'\(start.shortened(to: maximumColumnCount).terminalEscaped)'"
    }
}

extension [UInt8] {
    /// Returns the number of the line with the byte at `offset`. O(offset).
    func line(at offset: Int) -> Int { 1 + prefix(offset).count { $0 == UInt8(ascii: "\n") } }
}
