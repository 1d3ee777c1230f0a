/// The faults that stop or delay messages at one instant.
struct Obstacles: Sendable {
    var cuts = BlockedLinks.none
    var clogs = BlockedLinks.none
    /// The nodes that are paused or down.
    var stoppedNodes = NodeSet()

    var isEmpty: Bool { cuts.isEmpty && clogs.isEmpty && stoppedNodes.isEmpty }

    func hinder(from source: NodeID, to destination: NodeID) -> Bool {
        stoppedNodes.contains(source) || stoppedNodes.contains(destination)
            || cuts.contains(from: source, to: destination)
            || clogs.contains(from: source, to: destination)
    }

    /// Returns the nodes that a value can reach from `sources`, if any node may send to any other
    /// unless a fault blocks that link. The result includes the `sources` that are running.
    func reachableNodes(from sources: NodeSet, nodeCount: Int) -> NodeSet {
        let running = stoppedNodes.complement(nodeCount: nodeCount)
        // Each barrier is a pair of sets: no link works from its sources to its destinations.
        let barriers = BlockedLinks.union(of: [cuts, clogs]).pairs

        // Take one hop at a time, until a hop reaches no new node.
        var reached = sources.intersection(running)
        while !reached.isEmpty {
            // A barrier holds only if it blocks every reached node. A reached node that is not
            // among the barrier's sources can send to the barrier's destinations.
            var reachable = running
            for barrier in barriers {
                let blocksAllReached = reached.subtracting(barrier.sources).isEmpty
                if blocksAllReached { reachable = reachable.subtracting(barrier.destinations) }
            }

            let newNodes = reachable.subtracting(reached)
            if newNodes.isEmpty { break }
            reached = reached.union(reachable)
        }
        return reached
    }
}
