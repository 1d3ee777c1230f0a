import HeapModule

/// The latencies of the fastest paths over the arcs of one `LinkLatencies`, for nodes that have no
/// direct link. Each is computed when it is needed.
///
/// There are two ways to find a time:
///
/// - A single search between the two nodes (`RouteSearch`) is cheap, but its result is not kept.
/// - A full search from the source visits the whole graph. It gives the times to all nodes, which
///   are kept as the source's row.
///
/// A source starts with single searches. Once those have together reached as many nodes as the
/// graph has, they have cost about as much as a full search, and the source gets its row.
package struct RouteCache: Sendable {
    /// The limit of `storedCount`, at which no further row is added. A time takes 8 bytes.
    private static let capacity = 16_000_000

    /// Entry i holds the microseconds from node i to each node; empty if they are not known.
    private var rows: [[Int64]] = []
    /// The number of times in all `rows`.
    private var storedCount = 0
    /// Entry i is the number of nodes that single searches from node i have reached.
    private var reachedCounts: [Int] = []
    /// The state of single searches; nil until the first query.
    @Indirect private var search: RouteSearch? = nil

    package init() {}

    /// Returns the time of the fastest path; nil if there is no path. The nodes must differ, and
    /// `arcs` must be the same in every call.
    mutating func time(
        from source: NodeID, to destination: NodeID, _ arcs: [[LinkLatencies.Arc]]
    ) -> TimeSpan? {
        let isFirstQuery = rows.isEmpty
        if isFirstQuery { prepare(for: arcs) }

        if rows[source.index].isEmpty {
            let isRowWorthwhile = reachedCounts[source.index] >= arcs.count
            guard isRowWorthwhile, storedCount < Self.capacity else {
                return singleSearch(from: source, to: destination)
            }
            addRow(of: source, arcs)
        }

        let time = rows[source.index][destination.index]
        let isUnreachable = time == .max
        return isUnreachable ? nil : .microseconds(time)
    }

    private mutating func prepare(for arcs: [[LinkLatencies.Arc]]) {
        rows = Array(repeating: [], count: arcs.count)
        reachedCounts = Array(repeating: 0, count: arcs.count)
        search = RouteSearch(arcs)
    }

    private mutating func singleSearch(from source: NodeID, to destination: NodeID) -> TimeSpan? {
        guard let result = search?.time(from: source, to: destination) else { return nil }
        reachedCounts[source.index] += result.reachedCount
        return result.time
    }

    private mutating func addRow(of source: NodeID, _ arcs: [[LinkLatencies.Arc]]) {
        rows[source.index] = Self.times(from: source, nodeCount: arcs.count) { node, followArc in
            for arc in arcs[node.index] { followArc(arc.target, arc.latency.microseconds) }
        }
        storedCount += arcs.count
    }

    /// Returns the length of the shortest path from `source` to each node, or `Int64.max` if there
    /// is none (Dijkstra).
    ///
    /// `arcs` describes the graph. It is given a node and a callback, and must call the callback
    /// with the target and the length of each arc from that node.
    package static func times(
        from source: NodeID, nodeCount: Int, arcs: (NodeID, (NodeID, Int64) -> Void) -> Void
    ) -> [Int64] {
        var times = [Int64](repeating: .max, count: nodeCount)
        var queue: Heap = [Ranked(entry: source, time: 0, rank: 0)]
        var rank = 0
        times[source.index] = 0

        while let next = queue.popMin() {
            // Skip the node if a shorter path to it has been found since it was queued.
            let node = next.entry
            guard next.time == times[node.index] else { continue }

            arcs(node) { target, length in
                let time = next.time + length
                guard time < times[target.index] else { return }
                times[target.index] = time
                rank += 1
                queue.insert(Ranked(entry: target, time: time, rank: rank))
            }
        }
        return times
    }
}
