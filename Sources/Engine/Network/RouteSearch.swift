import HeapModule

/// The search for the fastest path between two nodes, from both ends (bidirectional Dijkstra).
struct RouteSearch: Sendable {
    /// The search from one end.
    private struct Front {
        let arcs: [[LinkLatencies.Arc]]
        /// The microseconds to each node; `Int64.max` unless it is among the `reached`.
        var times: [Int64]
        var reached: [NodeID] = []
        var queue = Heap<Ranked<NodeID>>()

        init(_ arcs: [[LinkLatencies.Arc]]) {
            self.arcs = arcs
            times = Array(repeating: .max, count: arcs.count)
        }

        mutating func start(at node: NodeID) {
            for node in reached { times[node.index] = .max }
            reached.removeAll(keepingCapacity: true)
            queue = Heap(minimumCapacity: 128)
            reach(node, after: 0)
        }

        private mutating func reach(_ node: NodeID, after time: Int64) {
            times[node.index] = time
            reached.append(node)
            queue.insert(Ranked(entry: node, time: time, rank: reached.count))
        }

        /// Follows the arcs of the nearest node, and lowers `best` where they meet the other front.
        mutating func advance(towards others: [Int64], best: inout Int64) {
            guard let next = queue.popMin(), next.time == times[next.entry.index] else { return }
            for arc in arcs[next.entry.index] {
                let time = next.time + arc.latency.microseconds
                guard time < times[arc.target.index] else { continue }
                reach(arc.target, after: time)
                if case let rest = others[arc.target.index], rest != .max {
                    best = min(best, time + rest)
                }
            }
        }
    }

    private var forward: Front
    private var backward: Front

    init(_ arcs: [[LinkLatencies.Arc]]) {
        var reversed = [[LinkLatencies.Arc]](repeating: [], count: arcs.count)
        for (index, list) in arcs.enumerated() {
            for arc in list {
                reversed[arc.target.index].append(
                    .init(target: NodeID(index), latency: arc.latency))
            }
        }
        forward = Front(arcs)
        backward = Front(reversed)
    }

    /// Returns the time between two different nodes, which is nil if there is no path, and the
    /// number of nodes that the search has reached.
    mutating func time(from source: NodeID, to destination: NodeID) -> (
        time: TimeSpan?, reachedCount: Int
    ) {
        forward.start(at: source)
        backward.start(at: destination)
        var best = Int64.max
        while let one = forward.queue.min, let other = backward.queue.min,
            one.time + other.time < best
        {
            if one.time <= other.time {
                forward.advance(towards: backward.times, best: &best)
            } else {
                backward.advance(towards: forward.times, best: &best)
            }
        }
        return (
            best == .max ? nil : .microseconds(best), forward.reached.count + backward.reached.count
        )
    }
}
