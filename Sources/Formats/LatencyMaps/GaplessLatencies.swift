import Engine
import Text

/// The latency from each group of nodes to each group, without gaps.
///
/// A *gap* is a pair of groups for which the file gives no latency. Published tables have gaps, so
/// such a pair takes the fastest path through other groups: with `a b 40` and `b c 25`, the latency
/// between `a` and `c` is 65.
struct GaplessLatencies {
    /// The indices of two groups.
    private struct Gap {
        let from: Int
        let to: Int
    }

    /// `means[a][b]` is the mean latency from group a to group b, in milliseconds.
    private(set) var means: [[Int]] = []

    private let groups: [Substring]
    /// The gaps that were filled, for the warning. Each pair is listed once, with `from < to`.
    private var gaps: [Gap] = []

    /// Fills the gaps in `given`, which has a row and a column for each group, and nil for a gap.
    ///
    /// Throws if a latency within a group is missing, or if no path joins two groups. The advice in
    /// the error depends on `hasTable`: true if the file has a table, and not lines like `a b 40`.
    init(_ given: [[Int?]], groups: [Substring], hasTable: Bool) throws {
        self.groups = groups

        let arcs = given.map(Self.arcs(inRow:))

        for from in groups.indices {
            // Only a row with a gap needs Dijkstra's search, which gives `.max` if there is no
            // path.
            var pathTimes: [Int64] = []
            if given[from].contains(nil) {
                pathTimes = RouteCache.times(from: NodeID(from), nodeCount: groups.count) {
                    group, followArc in
                    for arc in arcs[group.index] { followArc(arc.target, arc.milliseconds) }
                }
            }

            let row = try groups.indices.map { to in
                if let mean = given[from][to] { return mean }

                let gap = Gap(from: from, to: to)
                // A latency within a group cannot come from a path.
                let hasPath = from != to && pathTimes[to] < .max
                guard hasPath else { throw missingLatency(gap, hasTable: hasTable) }
                if from < to { gaps.append(gap) }
                return Int(pathTimes[to])
            }
            means.append(row)
        }
    }

    /// Returns the warning about the gaps; nil if there are none.
    ///
    ///     t.csv: there is no latency between 'a' and 'c', nor for 2 other pairs; such messages
    ///     take the fastest path through other groups
    func warning(fileName: String) -> String? {
        guard let first = gaps.first else { return nil }

        let pair = "'\(groups[first.from])' and '\(groups[first.to])'"
        let otherCount = gaps.count - 1
        let others = otherCount > 0 ? ", nor for \(otherCount.groupedWithNoun("other pair"))" : ""
        return "\(fileName): there is no latency between \(pair)\(others); "
            + "such messages take the fastest path through other groups"
    }

    /// A given latency as an arc of a graph, in which each group counts as a node.
    private struct Arc {
        let target: NodeID
        let milliseconds: Int64
    }

    private static func arcs(inRow row: [Int?]) -> [Arc] {
        row.enumerated().compactMap { group, mean in
            guard let mean else { return nil }
            return Arc(target: NodeID(group), milliseconds: Int64(mean))
        }
    }

    /// Returns an error such as `there is no latency within 'eu': add a line such as 'eu eu 80'`.
    private func missingLatency(_ gap: Gap, hasTable: Bool) -> LatencyMapError {
        let from = groups[gap.from]
        let to = groups[gap.to]
        let link =
            from == to
            ? "within '\(from)'" : "between '\(from)' and '\(to)', and no path through other groups"

        // A line below a table would be read as one of its rows.
        let advice = hasTable ? "add it to the table" : "add a line such as '\(from) \(to) 80'"
        return LatencyMapError("there is no latency \(link): \(advice)")
    }
}
