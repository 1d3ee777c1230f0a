/// The faults that will not end, in a run that broadcasts one value and waits for it to spread.
///
/// Such a run is normally *judged by its live nodes* (`Scenario.judgesLiveNodes`): the nodes that
/// are down need not get the value. The run waits for a fault that is due to end, but need not wait
/// for a permanent fault.
extension Simulation {
    /// True if the run is judged by its live nodes, has had a fault, and no fault is due to end.
    var areFaultsFinal: Bool {
        let hasHadFault = effort.faultCount > 0
        return scenario.judgesLiveNodes && hasHadFault && current.nemesis.families.isEmpty
            && faults.allSatisfy(isPermanent)
    }

    var areAllNodesDownForGood: Bool { areFaultsFinal && outages.states.allSatisfy { $0 == .down } }

    /// Returns true if nothing will end `fault` before the time limit.
    private func isPermanent(_ fault: ActiveFault) -> Bool {
        switch fault.cause {
        case .schedule(let number):
            let end = scenario.faults[number].end
            return end == nil || end == scenario.workload.timeLimit
        case .nemesis: return false
        case .command: return areCommandsOver
        }
    }

    /// True if the run no longer waits for a command that might end a fault. That is so in two
    /// cases:
    ///
    /// - The script is past its final command.
    /// - At most one round is left until the time limit. A user could still give a command, but no
    ///   later test for convergence would come in time to see its effect.
    private var areCommandsOver: Bool {
        if let last = scenario.script?.finalCommandTime, now > last { return true }
        guard let limit = scenario.workload.timeLimit else { return false }
        return (now + roundLength).sinceStart >= limit
    }

    /// Returns the nodes that should not get the run's value, because of the faults at time zero.
    /// Even a short crash would lose the value. A paused node keeps it and goes on later, so a
    /// pause counts only if it is permanent.
    ///
    /// These faults are still in the queue and may choose nodes at random, so a copy of the
    /// simulation carries them out.
    func nodesFailingAtStart(_ nodes: some ClusterNodes) -> NodeSet {
        guard scenario.judgesLiveNodes, scenario.hasFaults else { return NodeSet() }

        var ahead = self
        var nodes = nodes
        while let (_, event) = ahead.queue.popNext(until: .zero) {
            if case .fault(let event) = event { ahead.handle(event, &nodes) }
        }

        var failing = NodeSet()
        for fault in ahead.faults {
            let pausedForGood = ahead.isPermanent(fault) ? fault.paused : nil
            guard let group = fault.killed ?? pausedForGood else { continue }
            failing = failing.union(group.nodes(nodeCount: scenario.nodeCount))
        }
        return failing
    }

    /// True if the faults stay in force when the clients stop, so that the final reads and the
    /// report show the cluster as it was when the gossip ended. In a run that is judged by its live
    /// nodes, that is so in three cases:
    ///
    /// - A node is down.
    /// - Faults have made some node unreachable.
    /// - The gossip has died out while a node is paused for good.
    var keepsFaults: Bool {
        guard scenario.judgesLiveNodes else { return false }
        if outages.states.contains(.down) || convergence.ending == .unreachable { return true }

        // A stopped node is down or paused, and here none is down.
        return convergence.ending == .diedOut && areFaultsFinal && outages.areAnyStopped
    }
}
