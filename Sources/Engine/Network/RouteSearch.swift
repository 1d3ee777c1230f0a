import HeapModule

/// The search for the fastest path between two nodes, from both ends (bidirectional Dijkstra).
///
/// One front spreads from the source along the arcs (directed links), and another from the
/// destination against them. A node that both have reached lies on a path. `RouteCache` keeps one
/// search for all its queries, so that the arrays are reused.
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

        /// Forgets the previous search, and starts at `node`.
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

        /// Follows the arcs of the nearest node. Where they meet the other front, whose `times` are
        /// `otherTimes`, it lowers `best`, the time of the fastest whole path so far.
        mutating func advance(towards otherTimes: [Int64], best: inout Int64) {
            // An entry is outdated if a faster path to its node has been found since.
            guard let next = queue.popMin(), next.time == times[next.entry.index] else { return }
            for arc in arcs[next.entry.index] {
                let time = next.time + arc.latency.microseconds
                guard time < times[arc.target.index] else { continue }
                reach(arc.target, after: time)

                let rest = otherTimes[arc.target.index]
                if rest != .max { best = min(best, time + rest) }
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
        while let nextForward = forward.queue.min, let nextBackward = backward.queue.min {
            // A path that has not been found yet takes at least as long as both fronts together.
            guard nextForward.time + nextBackward.time < best else { break }

            if nextForward.time <= nextBackward.time {
                forward.advance(towards: backward.times, best: &best)
            } else {
                backward.advance(towards: forward.times, best: &best)
            }
        }

        let time: TimeSpan? = best == .max ? nil : .microseconds(best)
        return (time, forward.reached.count + backward.reached.count)
    }
}
