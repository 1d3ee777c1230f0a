/// The facts about a protocol file that the dashboard and reports need.
///
/// The nodes of a file may tell which peers they send to: their *chosen* links. The *used* links
/// are those that their messages have actually taken.
extension SimulatedCluster {
    /// The largest cluster in which chosen links are compared with the built-in topologies.
    private static let maxRecognizedNodes = 1_000

    /// Returns the topology in which the map should draw the nodes of a protocol file: the built-in
    /// topology or the tree that their `chosen` links form. Nil keeps the scenario's topology.
    ///
    /// If the nodes have chosen no links, the links that their messages have used count instead.
    func topologyOfChosenOrUsedLinks(chosen: [[NodeID]]?) -> ClusterTopology? {
        // `sparseTopology` is nil if the used links form the complete graph, as those of random
        // gossip do.
        guard let chosen else { return watchLog.usedLinks?.sparseTopology(at: now) }
        guard chosen.count <= Self.maxRecognizedNodes else { return nil }

        // Links within the scenario's topology, such as a mesh, do not replace that topology,
        // unless the file ignores it.
        if !current.broadcastProtocol.fileIgnoresTopology {
            let staysWithinTopology = zip(chosen, neighbors).allSatisfy { links, given in
                links.allSatisfy(given.contains)
            }
            if staysWithinTopology { return nil }
        }

        let linked = chosen.undirected
        return ClusterTopology.builtInTopology(by: linked) ?? ClusterTopology.spanningTree(linked)
    }

    /// The first timer that was still waiting when the run finished, and whose delay exceeds the
    /// recovery period, so that the run may have been too short for it; nil if there is none.
    var timerDueAfterEnd: LateTimer? {
        let runsFile = simulation.currentScenario.broadcastProtocol.traits.file != nil
        guard phase == .finished, runsFile else { return nil }

        // The limit is at least 1 s. Otherwise, in a run without a recovery period, even the
        // shortest delay would count as late.
        let limit = max(simulation.initialScenario.recovery, .seconds(1))
        let liveNodes = zip(nodes.all, simulation.outages.states).compactMap { node, state in
            state == .down ? nil : node.strategy(as: FileNode.self)
        }
        let lateTimers = liveNodes.flatMap { $0.timers(longerThan: limit) }
        return lateTimers.min { ($0.dueAt, $0.name) < ($1.dueAt, $1.name) }
    }
}
