/// Fault injection: the start and end of faults, and the combined effect of the active faults.
///
/// A fault comes from the scenario's schedule, from a command, or from the nemesis, which begins
/// and ends faults at random. The nemesis has several independent *timelines*, such as one for
/// partitions and one for crashes and pauses. At each *turn* of a timeline, a fault begins or ends.
///
/// Faults may overlap, so ending a fault does not simply undo it. Instead, `begin` and `endFaults`
/// edit `activeFaults`, and `applyFaults` derives from the whole list the blocked links, the
/// impaired links (loss, duplication, delay) and the states of the nodes.
extension Simulation {
    /// Schedules the faults of the scenario. All starts are queued before all ends. If one fault
    /// ends at the instant when another begins, the two then overlap, and leave no gap.
    mutating func scheduleFaults() {
        for (number, fault) in initialScenario.faults.enumerated() {
            queue.insert(.fault(.beginning(number)), at: .zero + fault.start)
        }
        for (number, fault) in initialScenario.faults.enumerated() {
            if let end = fault.end { queue.insert(.fault(.end(number)), at: .zero + end) }
        }
    }

    /// Begins or ends a fault of the schedule or the nemesis, unless the time for operations is
    /// over.
    mutating func handle(_ event: FaultEvent, _ nodes: inout some ClusterNodes) {
        // While the end of the operations is overdue, the faults stay as they are.
        guard phase == .operating, !isAwaitingLastReplies else { return }
        switch event {
        case .beginning(let number):
            begin(initialScenario.faults[number].fault, cause: .schedule(number), &nodes)
        case .end(let number):
            endFaults(&nodes) { $0.cause == .schedule(number) }
        case .nemesisTurn(let timeline):
            // When the user replaces the nemesis, the old timelines stay at the front of
            // `nemesisTimelines`. Their turns cannot be taken out of the queue, so ignore them.
            let isRetired = timeline < retiredTimelineCount
            if !isRetired { takeTurn(on: timeline, &nodes) }
        }
    }

    /// Lets the nemesis begin or end a fault on `timeline`, and queues the next turn.
    private mutating func takeTurn(on timeline: Int, _ nodes: inout some ClusterNodes) {
        // A *family* is a kind of fault, such as partitions, crashes or pauses.
        let (family, startsFault) = nemesisTimelines[timeline].takeTurn(random: &faultRandom)
        if startsFault {
            let fault = family.drawFault(nodeCount: initialScenario.nodeCount, random: &faultRandom)
            begin(fault, cause: .nemesis(family), &nodes)
        } else {
            endFaults(&nodes) { $0.cause == .nemesis(family) }
        }

        let gap = faultRandom.span(below: currentScenario.nemesis.interval * 2)
        queue.insert(.fault(.nemesisTurn(timeline)), at: now + gap)
    }

    // MARK: The active faults

    /// Makes the random choices of `fault`, and puts it into effect.
    mutating func begin(
        _ fault: Fault, cause: ActiveFault.Cause, _ nodes: inout some ClusterNodes
    ) {
        let active = ActiveFault(
            fault, cause: cause, nodeCount: initialScenario.nodeCount, random: &faultRandom)
        if !active.isEmpty { activeFaults.append(active) }
        applyFaults([active], &nodes)
    }

    /// Ends the faults for which `isOver` returns true.
    mutating func endFaults(
        _ nodes: inout some ClusterNodes, where isOver: (ActiveFault) -> Bool
    ) {
        let over = activeFaults.filter(isOver)
        activeFaults.removeAll(where: isOver)
        applyFaults(over, &nodes)
    }

    /// Updates links and nodes to the combined effect of the active faults, after those in
    /// `changed` have begun or ended.
    private mutating func applyFaults(_ changed: [ActiveFault], _ nodes: inout some ClusterNodes) {
        workCounts.faultChangeCount += 1

        // To tell which deliveries a fault delays, the dashboard needs the links that values take.
        updateRoutes(of: nodes)

        let changesCuts = changed.contains { $0.blockedLinks != nil }
        let changesImpairments = changed.contains { $0.impairment != nil }
        let changesNodes = changed.contains { $0.killedGroup != nil || $0.pausedGroup != nil }
        if changesCuts { applyCuts() }
        if changesImpairments { applyImpairments() }
        if changesNodes { applyNodeFaults(&nodes) }
    }

    /// Blocks exactly the links that some active fault cuts.
    private mutating func applyCuts() {
        let links = BlockedLinks.union(of: activeFaults.compactMap(\.blockedLinks))
        guard links != network.blockedLinks else { return }

        // `connectionVersion` numbers the changes of links and of the nodes' states.
        connectionVersion += 1

        // A cut closes the connections of a protocol with a mesh, such as GossipSub. A node checks
        // its connections only now and then, so the history keeps past cuts. If a cut ended at
        // version 6, a node that last checked at version 4 learns that it has missed the cut.
        if currentScenario.broadcastProtocol.traits.sending.hasMesh {
            let endingCut = network.blockedLinks
            connectionHistory.recordEnd(of: endingCut, at: connectionVersion)
        }

        network.blockedLinks = links
        record(.cut(links))
    }

    private mutating func applyImpairments() {
        let impairing = activeFaults.filter { $0.impairment != nil }
        network.impairments = impairing.compactMap(\.impairment)
        record(.impaired(impairing.map(\.fault)))
    }

    // MARK: The end of the operations

    /// Stops the clients at the time limit, and begins the *recovery*, the quiet time before the
    /// final reads. A run without final reads keeps its faults, and finishes with the last reply.
    mutating func endOperations(_ nodes: inout some ClusterNodes) {
        guard initialScenario.workload.hasFinalReads else { return awaitLastReplies() }

        // Simulated nodes have their final reads queued from the start. With real nodes, as in
        // Maelstrom, the recovery begins only when no client waits for a reply. Until then the end
        // is overdue; the last reply or time-out queues it again.
        if hasRealNodes {
            isAwaitingLastReplies = clients.openRegularOperationCount > 0
            if isAwaitingLastReplies { return }
            queue.insert(.finalReads, at: now + initialScenario.recovery)
        }
        beginRecovery(&nodes)
    }

    /// Enters the recovery, and ends all faults unless the run keeps them for the final reads.
    private mutating func beginRecovery(_ nodes: inout some ClusterNodes) {
        // With no time to recover, a node that is down now cannot catch up before the final reads.
        // The statistics leave these nodes out.
        if initialScenario.recovery == .zero {
            convergence.nodesDownUntilFinalReads = nodeSet(
                unionOf: activeFaults.compactMap(\.killedGroup))
        }

        if !keepsFaultsForFinalReads {
            // Note for the report that faults were cut short, unless all of them are faults of the
            // nemesis, which would have ended them anyway.
            if !activeFaults.allSatisfy(\.isFromNemesis) { convergence.forcedHealingTime = now }
            endFaults(&nodes) { _ in true }
        }
        enter(.recovering)
    }
}
