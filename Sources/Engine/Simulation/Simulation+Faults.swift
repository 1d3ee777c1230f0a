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

    /// Begins or ends a fault of the schedule or the nemesis. The event is discarded once the
    /// clients have stopped their operations.
    mutating func handle(_ event: FaultEvent, _ nodes: inout some ClusterNodes) {
        // Past the time limit, the phase stays `.operating` while the next phase, the recovery, is
        // postponed until real nodes have replied.
        guard phase == .operating, !isRecoveryPostponed else { return }

        switch event {
        case .beginning(let number):
            begin(initialScenario.faults[number].fault, cause: .schedule(number), &nodes)
        case .end(let number):
            endFaults(&nodes) { $0.cause == .schedule(number) }
        case .nemesisTurn(let timeline):
            // When the user replaces the nemesis, the old timelines stay at the front of
            // `nemesisTimelines`. Their turns stay in the queue, so ignore them.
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

        // Note the routes: the links that values have taken up to this change. From them, the
        // dashboard tells which deliveries a fault delays.
        updateRoutes(of: nodes)

        let changesCuts = changed.contains(where: \.blocksLinks)
        let changesImpairments = changed.contains { $0.impairment != nil }
        let changesNodes = changed.contains { $0.killedGroup != nil || $0.pausedGroup != nil }
        if changesCuts { applyCuts() }
        if changesImpairments { applyImpairments() }
        if changesNodes { applyNodeFaults(&nodes) }
    }

    /// Replaces the network's *cut*, its set of blocked links, with those of the active faults.
    private mutating func applyCuts() {
        let oldCut = network.blockedLinks
        let newCut = BlockedLinks.union(of: activeFaults.compactMap(\.blockedLinks))
        guard newCut != oldCut else { return }

        // `connectionVersion` numbers the changes of links and of the nodes' states.
        connectionVersion += 1

        // A cut closes the standing connections of a protocol with a mesh, such as GossipSub. A
        // node checks them only now and then, so the history keeps the latest past cuts.
        if currentScenario.broadcastProtocol.traits.sending.hasMesh {
            connectionHistory.recordEnd(of: oldCut, at: connectionVersion)
        }

        network.blockedLinks = newCut
        record(.cut(newCut))
    }

    /// Gives the network the losses, duplications and delays of the active faults.
    private mutating func applyImpairments() {
        let impairing = activeFaults.filter { $0.impairment != nil }
        network.impairments = impairing.compactMap(\.impairment)
        record(.impaired(impairing.map(\.fault)))
    }
}
