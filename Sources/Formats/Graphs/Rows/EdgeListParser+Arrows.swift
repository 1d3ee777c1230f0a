/// Recognizes and reads an edge list with arrows between its nodes, such as `a -> b` or `a -- b`.
///
/// Each arrow is a field of its own, and a key of `arrows`; even a lone `-` counts as an arrow.
/// `row[i]` is field i, or empty if the row is shorter.
extension EdgeListParser {
    /// True if one of the first three rows has an arrow as its second field: `a -> b`.
    var hasArrows: Bool {
        func hasArrow(_ row: TableRow) -> Bool { Self.arrows[row[1]] != nil }

        let beginsWithArrows = rows.prefix(3).contains { $0.fields.count > 2 && hasArrow($0) }
        guard beginsWithArrows, let last = rows.last else { return false }
        if isSplitAtSpaces { return true }

        // With a separator, as in `a,->,b`, the last row needs an arrow too. If `a,-,5` is followed
        // by a last row `b,c,7`, the file is read as columns.
        return hasArrow(last)
    }

    /// True for rows such as `Node 1 -> Node 2`, whose names have several words.
    ///
    /// A *source* is the words before an arrow, and a *target* is the words after it.
    ///
    /// An arrow that is not the second field could also be a column, as in `a b - 5`, or follow
    /// other text, as in `INFO a -> b`. So each of the first rows needs an arrow, and at least one
    /// target must be recognizable as a name of several words.
    var hasArrowsBetweenLongNames: Bool {
        guard isSplitAtSpaces else { return false }

        let sampleRowCount = 100
        var sources: [ArraySlice<String>] = []
        var targets: [ArraySlice<String>] = []
        for row in rows.prefix(sampleRowCount) {
            let names = row.fields.split { Self.arrows[$0] != nil }
            guard names.count > 1 else { return false }
            sources.append(names[0])
            targets.append(names[1])
        }

        // A target that begins with a whole source may be several neighbours, as in
        // `Node 1 -> Node 2 Node 3` above `Node 2 -> Node 1`. Such rows are no single links.
        let mayBeLists = targets.contains { target in
            !sources.contains(target)
                && sources.contains { $0.count > 1 && target.starts(with: $0) }
        }
        if mayBeLists { return false }

        return zip(sources, targets).contains { source, target in
            guard target.count > 1, let word = target.first, !word.looksLikeNumber else {
                return false
            }

            // The target has the first word and the word count of its source (`Node 1 -> Node 2`),
            // or is a source itself (`New York -> Los Angeles` and `Los Angeles -> Boston`).
            let isLikeSource = word == source.first && target.count == source.count
            return isLikeSource || sources.contains(target)
        }
    }

    /// Reads rows such as `a -> b -> c`, with an optional weight at the end.
    mutating func readArrowRows() throws(GraphFileError) {
        for row in rows {
            builder.line = row.line
            let path = try ArrowRow(row)

            var nodes: [Int] = []
            for index in 0..<path.nodeCount {
                nodes.append(try builder.findOrAddNode(path.name(ofNode: index)))
            }

            let attributes = path.attributes
            for (index, arrow) in path.arrows.enumerated() {
                let left = nodes[index]
                let right = nodes[index + 1]
                switch arrow {
                case .forward: try builder.addLink(left, right, isDirected: true)
                case .backward: try builder.addLink(right, left, isDirected: true)
                case .bothWays: try builder.addLink(left, right, isDirected: false)
                }
                for (name, text) in attributes { builder.setLinkAttribute(name, to: text) }
            }
        }
    }
}
