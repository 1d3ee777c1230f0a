import HeapModule

/// The search for the fastest path between two nodes, from both ends (bidirectional Dijkstra).
///
/// One front spreads from the source along the arcs, and another from the destination against them.
/// A node that both have reached lies on a path. `RouteCache` keeps one search for all its queries,
/// so that the arrays are reused.
struct RouteSearch: Sendable {
    /// The search from one end.
    private struct Front {
        /// Entry i holds the arcs from node i. The backward front has all arcs reversed.
        let arcs: [[LinkLatencies.Arc]]
        /// The microseconds of the fastest known path from the start to each node; `Int64.max` for
        /// a node that has not been reached.
        var times: [Int64]
        /// The nodes whose `times` the next search must reset. A node is listed again whenever a
        /// faster path to it is found.
        var reached: [NodeID] = []
        /// The nodes whose arcs have yet to be followed, nearest first.
        var queue = Heap<Ranked<NodeID>>()

        init(_ arcs: [[LinkLatencies.Arc]]) {
            self.arcs = arcs
            times = Array(repeating: .max, count: arcs.count)
        }

        mutating func start(at node: NodeID) {
            for old in reached { times[old.index] = .max }
            reached.removeAll(keepingCapacity: true)
            let initialQueueCapacity = 128
            queue = Heap(minimumCapacity: initialQueueCapacity)
            reach(node, after: 0)
        }

        private mutating func reach(_ node: NodeID, after time: Int64) {
            times[node.index] = time
            reached.append(node)
            queue.insert(Ranked(entry: node, time: time, rank: reached.count))
        }

        /// Takes the nearest node from the queue, and follows its arcs.
        ///
        /// `otherTimes` are the `times` of the other front. An arc to a node that the other front
        /// has reached completes a path from end to end, and may lower `fastestTime`.
        mutating func advance(towards otherTimes: [Int64], fastestTime: inout Int64) {
            guard let next = queue.popMin() else { return }
            // Skip the node if a faster path to it has been found since it was queued.
            let node = next.entry
            guard next.time == times[node.index] else { return }

            for arc in arcs[node.index] {
                let time = next.time + arc.latency.microseconds
                guard time < times[arc.target.index] else { continue }
                reach(arc.target, after: time)

                let remainingTime = otherTimes[arc.target.index]
                let meetsOtherFront = remainingTime != .max
                if meetsOtherFront { fastestTime = min(fastestTime, time + remainingTime) }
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

    /// Returns the time between two different nodes, which is nil if there is no path.
    /// `reachedCount` measures the cost of the search: the length of both `reached` lists.
    mutating func time(from source: NodeID, to destination: NodeID) -> (
        time: TimeSpan?, reachedCount: Int
    ) {
        forward.start(at: source)
        backward.start(at: destination)

        // The time of the fastest path from end to end so far; `.max` until the fronts meet.
        var fastestTime = Int64.max

        // A front with an empty queue has explored all that it can reach, which ends the search.
        while let nextForward = forward.queue.min, let nextBackward = backward.queue.min {
            // A path that has not been found yet takes at least as long as both fronts together.
            guard nextForward.time + nextBackward.time < fastestTime else { break }

            if nextForward.time <= nextBackward.time {
                forward.advance(towards: backward.times, fastestTime: &fastestTime)
            } else {
                backward.advance(towards: forward.times, fastestTime: &fastestTime)
            }
        }

        let time: TimeSpan? = fastestTime == .max ? nil : .microseconds(fastestTime)
        return (time, forward.reached.count + backward.reached.count)
    }
}
