import HeapModule

/// The latencies of the fastest paths over the arcs (directed links) of one `LinkLatencies`, for
/// nodes that have no direct link. Each is computed when it is needed.
///
/// A search between two nodes (`RouteSearch`) visits far fewer nodes than a search for all
/// destinations, whose result is stored as a row. A source therefore gets a row only once its
/// single searches have cost as much.
package struct RouteCache: Sendable {
    /// The limit of stored times, which take 8 bytes each.
    private static let capacity = 16_000_000

    /// Entry i holds the microseconds from node i to each node; empty if they are not known.
    private var rows: [[Int64]] = []
    /// The number of times in all `rows`.
    private var storedCount = 0
    /// Entry i is the number of nodes that single searches from node i have reached.
    private var reachedCounts: [Int] = []
    @Indirect private var search: RouteSearch? = nil

    package init() {}

    /// Returns the time of the fastest path; nil if there is no path. The nodes must differ, and
    /// `arcs` must be the same in every call.
    mutating func time(
        from source: NodeID, to destination: NodeID, _ arcs: [[LinkLatencies.Arc]]
    ) -> TimeSpan? {
        if rows.isEmpty {
            rows = Array(repeating: [], count: arcs.count)
            reachedCounts = Array(repeating: 0, count: arcs.count)
            search = RouteSearch(arcs)
        }

        if rows[source.index].isEmpty {
            let isRowWorthwhile = reachedCounts[source.index] >= arcs.count
            guard isRowWorthwhile, storedCount < Self.capacity else {
                let result = search?.time(from: source, to: destination)
                reachedCounts[source.index] += result?.reachedCount ?? 0
                return result?.time
            }

            rows[source.index] = Self.times(from: source, nodeCount: arcs.count) { node, relax in
                for arc in arcs[node.index] { relax(arc.target, arc.latency.microseconds) }
            }
            storedCount += arcs.count
        }

        let time = rows[source.index][destination.index]
        return time == .max ? nil : .microseconds(time)
    }

    /// Returns the length of the shortest path from `source` to each node, or `Int64.max` if there
    /// is none (Dijkstra). `arcs` calls its second argument with each arc of a node and its length.
    package static func times(
        from source: NodeID, nodeCount: Int, arcs: (NodeID, (NodeID, Int64) -> Void) -> Void
    ) -> [Int64] {
        var times = [Int64](repeating: .max, count: nodeCount)
        var queue: Heap = [Ranked(entry: source, time: 0, rank: 0)]
        var rank = 0
        times[source.index] = 0

        while let next = queue.popMin() {
            // An entry is outdated if a shorter path to its node has been found since.
            guard next.time == times[next.entry.index] else { continue }
            arcs(next.entry) { target, length in
                guard next.time + length < times[target.index] else { return }
                times[target.index] = next.time + length
                rank += 1
                queue.insert(Ranked(entry: target, time: next.time + length, rank: rank))
            }
        }
        return times
    }
}
