/// The answers that a journey derives from the events so far: which nodes hold its value, by which
/// path the value came, and why the other nodes lack it.
extension ValueJourney {
    /// The number of nodes in the cluster.
    public var nodeCount: Int { nodes.count }

    /// True if `node` holds the value now.
    public func isHeld(by node: NodeID) -> Bool {
        guard let latest = nodes[node.index].latestLearningIndex else { return false }
        return learnings[latest].forgottenAt == nil
    }

    /// Returns the nodes that hold the value now. O(nodes).
    func findHolders() -> NodeSet {
        NodeSet((0..<nodes.count).lazy.map(NodeID.init).filter(isHeld))
    }

    /// The clients' reads by which the checker judges the value.
    package var reads: ValueReads { checker.reads(holders: { findHolders() }) }

    /// The time at which a node accepted the value from its client; nil before.
    public var acceptedAt: Instant? { learnings.first?.at }

    /// The time from accepting the value until every live node held it for the first time; nil
    /// before.
    public var propagation: TimeSpan? {
        guard let acceptedAt, let completion else { return nil }
        return completion.at - acceptedAt
    }

    /// Returns the chain of learnings that ends with `learnings[index]`, one for each node that the
    /// value passed. It starts at the node that accepted the value.
    public func path(to index: Int) -> [Learning] {
        var path = [learnings[index]]
        while let parent = path[path.count - 1].parent { path.append(learnings[parent]) }
        return path.reversed()
    }

    /// Returns the time that clogs added to the latency of `carrier`.
    package func delay(of carrier: Carrier) -> TimeSpan {
        clogs.delay(ofMessage: carrier.number, from: carrier.source, to: carrier.destination)
    }

    /// The nodes that lack the value now, ascending, with the reasons.
    public var absences: [Absence] {
        var absences = nodes.indices.filter { !isHeld(by: NodeID($0)) }.map { index in
            Absence(
                node: NodeID(index),
                forgottenAt: nodes[index].latestLearningIndex.flatMap { learnings[$0].forgottenAt },
                underWayCount: nodes[index].underWayCount)
        }

        // If a node has forgotten the value in a crash, the messages that were lost before that do
        // not count.
        var indexOfNode = [Int?](repeating: nil, count: nodes.count)
        for (index, absence) in absences.enumerated() { indexOfNode[absence.node.index] = index }
        for mishap in mishaps {
            guard let index = indexOfNode[mishap.carrier.destination.index] else { continue }
            let absentSince = absences[index].forgottenAt ?? .zero
            if mishap.at >= absentSince { absences[index].mishaps.append(mishap) }
        }
        return absences
    }
}
