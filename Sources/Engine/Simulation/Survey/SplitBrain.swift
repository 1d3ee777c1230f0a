/// A split brain, whose sides exchange no values. It arises in the protocol memberlist during a
/// long partition, and can outlast that partition.
struct SplitBrain {
    /// The way in which the sides will find each other again.
    enum Reunion {
        /// The nodes try to rejoin the cluster on a timer.
        case byTimer
        /// No timer is set, but the sides may happen to make contact.
        case byChance
        case never
    }

    let sides: [NodeSet]
    let reunion: Reunion

    /// Creates the present split brain of `cluster`; nil if there is none that holds values back.
    init?(in cluster: SimulatedCluster) {
        guard let sides = cluster.membership?.splitBrainSides, !sides.isEmpty else { return nil }

        self.sides = sides.map { NodeSet($0) }
        reunion = Self.reunion(in: cluster)
    }

    private static func reunion(in cluster: SimulatedCluster) -> Reunion {
        if cluster.simulation.membership.rejoinInterval != nil { return .byTimer }

        // A paused or crashed node may come back, and make contact.
        if cluster.simulation.outages.areAnyPausedOrDown { return .byChance }

        // A node may still gossip to nodes that it has declared dead, which can then reply that
        // they are alive.
        let isGossipSentToDead = cluster.nodes.all.contains { node in
            node.failureDetector?.gossipsToDead(at: cluster.now) == true
        }
        return isGossipSentToDead ? .byChance : .never
    }
}
