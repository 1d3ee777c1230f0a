/// The faults that will not end, in a run that broadcasts one value and waits for it to spread.
///
/// Such a run normally *converges on its live nodes*: the nodes that are down need not get the
/// value. The run waits for a fault that is due to end, but need not wait for a permanent fault.
extension Simulation {
    /// True if the run converges on its live nodes, has had a fault, and no fault is due to end.
    var areFaultsPermanent: Bool {
        let hasHadFault = workCounts.faultChangeCount > 0
        // The nemesis begins and ends random faults, of the kinds listed in `families`.
        let isNemesisOff = currentScenario.nemesis.families.isEmpty
        return initialScenario.convergesOnLiveNodes && hasHadFault && isNemesisOff
            && activeFaults.allSatisfy(isPermanent)
    }

    var areAllNodesDownForGood: Bool {
        areFaultsPermanent && outages.states.allSatisfy { $0 == .down }
    }

    /// Returns true if nothing will end `fault` before the time limit.
    private func isPermanent(_ fault: ActiveFault) -> Bool {
        switch fault.cause {
        case .schedule(let index):
            let end = initialScenario.faults[index].end
            return end == nil || end == initialScenario.workload.timeLimit
        case .nemesis: return false
        case .command: return areCommandsOver
        }
    }

    /// True if the run no longer waits for a command, such as a restart, that might end a fault.
    private var areCommandsOver: Bool {
        // A scenario may have a script of timed commands. If it sets `faultsPermanentAfter`, that
        // is the time of its final command.
        let finalCommandTime = initialScenario.script?.faultsPermanentAfter
        if let finalCommandTime, now > finalCommandTime { return true }

        // Otherwise wait until one round before the time limit. The run is tested for convergence
        // once a round, so no test would come in time to see the effect of a later command.
        guard let limit = initialScenario.workload.timeLimit else { return false }
        return (now + roundLength).sinceStart >= limit
    }

    /// Returns the nodes that the faults at time zero make unfit as the *origin*, the node at which
    /// a client broadcasts the run's value. Even a short crash of the origin can lose the value.
    /// A paused origin keeps it and goes on later, so a pause counts only if it is permanent.
    ///
    /// These faults are still in the queue and may choose nodes at random, so a copy of the
    /// simulation carries them out.
    func nodesFailingAtStart(_ nodes: some ClusterNodes) -> NodeSet {
        guard initialScenario.convergesOnLiveNodes, initialScenario.hasFaults else {
            return NodeSet()
        }

        var ahead = self
        var nodes = nodes
        while let (_, event) = ahead.queue.popNext(until: .zero) {
            if case .fault(let event) = event { ahead.handle(event, &nodes) }
        }

        var failing = NodeSet()
        for fault in ahead.activeFaults {
            let groupPausedForGood = ahead.isPermanent(fault) ? fault.pausedGroup : nil
            guard let group = fault.killedGroup ?? groupPausedForGood else { continue }
            failing = failing.union(group.nodes(nodeCount: initialScenario.nodeCount))
        }
        return failing
    }

    /// True if the faults stay in force when the clients stop.
    ///
    /// Normally all faults end then, so that every node can answer a final read of its values. A
    /// run that converges on its live nodes keeps them in three cases, so that the report shows the
    /// cluster as it was when the gossip ended:
    ///
    /// - A node is down.
    /// - Faults have made some node unreachable.
    /// - The gossip has died out while a node is paused for good. (If the pause is due to end
    ///   anyway, it is merely ended early.)
    var keepsFaultsForFinalReads: Bool {
        guard initialScenario.convergesOnLiveNodes else { return false }
        if outages.states.contains(.down) { return true }
        if convergence.ending == .unreachable { return true }
        return convergence.ending == .diedOut && areFaultsPermanent
            && outages.states.contains(.paused)
    }
}
