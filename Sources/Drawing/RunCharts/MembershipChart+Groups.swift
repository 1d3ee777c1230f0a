import Engine

/// Grouping the nodes of a cluster that has more nodes than the chart has rows or columns. Each
/// group then shares one row or one column.
///
/// The nodes are given by *side*: the parts of a divided cluster, such as those of a partition.
/// With the sides `abcde` and `fgh`:
///
///     at most 4 groups    ab  cd  ef  gh
///     at most 3 groups    abc  de  fgh
///
/// A group of two may mix sides, as `ef` does. (In a row, the half blocks ▀ and ▄ can often tell
/// the two apart.) Larger groups stay within their sides, unless there are too many sides.
extension MembershipChart {
    /// Divides the nodes of `sides`, in order, into at most `limit` small groups.
    static func groups(of sides: [[NodeID]], atMost limit: Int) -> [[NodeID]] {
        let allNodes = Array(sides.joined())
        // The least size at which the nodes fit into `limit` groups.
        let leastSize = max(1, (allNodes.count + limit - 1) / limit)

        // Each side that is kept apart may end with an incomplete group, which wastes room. Such
        // groups may be at most half of all, rounded up.
        let maxSideCount = (limit + 1) / 2
        let keepsSidesApart = leastSize > 2 && sides.count <= maxSideCount
        let parts = keepsSidesApart ? sides : [allNodes]

        // Larger groups make up for the wasted room.
        var size = leastSize
        while groupCount(of: parts, size: size) > limit { size += 1 }

        return parts.flatMap { part in
            stride(from: 0, to: part.count, by: size).map { Array(part[$0...].prefix(size)) }
        }
    }

    /// Returns the number of groups if each of `parts` is cut into groups of up to `size` nodes.
    private static func groupCount(of parts: [[NodeID]], size: Int) -> Int {
        parts.reduce(0) { count, part in count + (part.count + size - 1) / size }
    }
}
