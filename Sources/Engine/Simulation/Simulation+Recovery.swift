/// The end of the operations, and the beginning of the *recovery*: the quiet time in which the
/// nodes can catch up before the *final reads*, which show the values that each node holds.
extension Simulation {
    /// Stops the clients at the time limit, and begins the recovery. A run without final reads
    /// keeps its faults instead, and finishes with the last reply.
    mutating func endOperations(_ nodes: inout some ClusterNodes) {
        guard initialScenario.workload.hasFinalReads else { return awaitLastReplies() }

        // Simulated nodes have their final reads queued from the start.
        if hasRealNodes {
            // As in Maelstrom, the recovery begins only when no client waits for a reply. The last
            // reply or time-out queues another call of this method.
            isRecoveryPostponed = clients.openRegularOperationCount > 0
            if isRecoveryPostponed { return }
            queue.insert(.finalReads, at: now + initialScenario.recovery)
        }
        beginRecovery(&nodes)
    }

    /// Enters the recovery, and ends all faults unless the run keeps them for the final reads.
    private mutating func beginRecovery(_ nodes: inout some ClusterNodes) {
        // With no time to recover, a node that is down now cannot catch up before the final reads.
        // The statistics leave these nodes out.
        if initialScenario.recovery == .zero {
            let killedGroups = activeFaults.compactMap(\.killedGroup)
            convergence.nodesDownUntilFinalReads = nodeSet(unionOf: killedGroups)
        }

        if !keepsFaultsForFinalReads {
            // Note for the report that faults were cut short, unless they all come from the nemesis
            // (the source of random faults), which would have ended them anyway.
            if !activeFaults.allSatisfy(\.isFromNemesis) { convergence.forcedHealingTime = now }
            endFaults(&nodes) { _ in true }
        }
        enter(.recovering)
    }
}
