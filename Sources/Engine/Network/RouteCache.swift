import HeapModule

/// The fastest paths over the arcs of one `LinkLatencies`, each computed when it is first needed.
///
/// A search between two nodes visits far fewer nodes than a search for all destinations. A source
/// therefore gets a stored row only once its single searches have cost as much.
package struct RouteCache: Sendable {
    /// The limit of stored times, which take 8 bytes each.
    private static let capacity = 16_000_000

    /// Entry i holds the microseconds from node i to each node; empty if they are not known.
    private var rows: [[Int64]] = []
    private var storedCount = 0
    /// Entry i is the number of nodes that single searches from node i have reached.
    private var efforts: [Int] = []
    @Indirect private var search: RouteSearch? = nil

    package init() {}

    mutating func time(
        from source: NodeID, to destination: NodeID, _ arcs: [[LinkLatencies.Arc]]
    ) -> TimeSpan? {
        if rows.isEmpty {
            rows = Array(repeating: [], count: arcs.count)
            efforts = Array(repeating: 0, count: arcs.count)
            search = RouteSearch(arcs)
        }
        if rows[source.index].isEmpty {
            guard efforts[source.index] >= arcs.count, storedCount < Self.capacity else {
                let result = search?.time(from: source, to: destination)
                efforts[source.index] += result?.reachedCount ?? 0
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
