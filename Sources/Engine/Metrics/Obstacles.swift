/// The faults that stop or delay messages at one instant. `DeliveryLog` keeps them up to date, and
/// a `RouteMap` tells which nodes they keep from a value.
struct Obstacles: Sendable {
    var cuts = BlockedLinks.none
    /// The links to which a fault adds a delay.
    var clogs = BlockedLinks.none
    /// The nodes that are paused or down.
    var stoppedNodes = NodeSet()

    var isEmpty: Bool { cuts.isEmpty && clogs.isEmpty && stoppedNodes.isEmpty }

    /// Returns true if a fault stops or delays a message from `source` to `destination`.
    func block(from source: NodeID, to destination: NodeID) -> Bool {
        stoppedNodes.contains(source) || stoppedNodes.contains(destination)
            || cuts.contains(from: source, to: destination)
            || clogs.contains(from: source, to: destination)
    }

    /// Returns the nodes that `sources` can reach if any node may send to any other.
    func reach(from sources: NodeSet, nodeCount: Int) -> NodeSet {
        let running = stoppedNodes.complement(nodeCount: nodeCount)
        let pairs = BlockedLinks.union(of: [cuts, clogs]).pairs

        // Each of the pairs blocks the links from its sources to its destinations. It keeps the
        // value from those destinations only while all reached nodes are among its sources.
        var reached = sources.intersection(running)
        while !reached.isEmpty {
            let barriers = pairs.filter { reached.subtracting($0.sources).isEmpty }
            let reachable = barriers.reduce(running) { $0.subtracting($1.destinations) }
            if reachable.subtracting(reached).isEmpty { break }
            reached = reached.union(reachable)
        }
        return reached
    }
}
