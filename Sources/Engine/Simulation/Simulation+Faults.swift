/// The start and end of faults, and their combined effect.
///
/// Faults may overlap, so ending a fault does not simply undo it. Instead, `applyFaults` derives
/// the blocked links, the impaired links and the states of the nodes from all active faults.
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
        // Past the time limit, the phase stays `.operating` while the recovery is postponed.
        guard phase == .operating, !operations.isRecoveryPostponed else { return }

        switch event {
        case .beginning(let number):
            begin(initialScenario.faults[number].fault, cause: .schedule(number), &nodes)
        case .end(let number):
            endFaults(&nodes) { $0.cause == .schedule(number) }
        case .nemesisTurn(let timeline):
            takeTurn(on: timeline, &nodes)
        }
    }

    /// Lets the nemesis begin or end a fault on `timeline`, and queues the next turn.
    private mutating func takeTurn(on timeline: Int, _ nodes: inout some ClusterNodes) {
        guard let changed = faults.takeTurn(on: timeline) else { return }
        applyFaults(changed, &nodes)

        let gap = faults.drawGap(of: currentScenario.nemesis)
        queue.insert(.fault(.nemesisTurn(timeline)), at: now + gap)
    }

    // MARK: The active faults

    /// Makes the random choices of `fault`, and puts it into effect.
    mutating func begin(
        _ fault: Fault, cause: ActiveFault.Cause, _ nodes: inout some ClusterNodes
    ) {
        applyFaults([faults.begin(fault, cause: cause)], &nodes)
    }

    mutating func endFaults(
        _ nodes: inout some ClusterNodes, where isOver: (ActiveFault) -> Bool
    ) {
        applyFaults(faults.end(where: isOver), &nodes)
    }

    /// Updates links and nodes to the combined effect of the active faults, after those in
    /// `changed` have begun or ended.
    private mutating func applyFaults(_ changed: [ActiveFault], _ nodes: inout some ClusterNodes) {
        workCounts.faultChangeCount += 1

        // The dashboard needs the routes that values have taken up to this change.
        updateRoutes(of: nodes)

        let changesCuts = changed.contains(where: \.blocksLinks)
        let changesImpairments = changed.contains { $0.impairment != nil }
        let changesNodes = changed.contains { $0.killedGroup != nil || $0.pausedGroup != nil }
        if changesCuts { applyCuts() }
        if changesImpairments { applyImpairments() }
        if changesNodes { applyNodeFaults(&nodes) }
    }

    private mutating func applyCuts() {
        let oldCut = network.blockedLinks
        let newCut = BlockedLinks.union(of: faults.active.compactMap(\.blockedLinks))
        guard newCut != oldCut else { return }

        connectionHistory.recordChange()

        // A cut closes the standing connections of a protocol with a mesh, such as GossipSub. A
        // node checks them only now and then, so the history keeps the latest past cuts. Others
        // go without, because storing a cut takes O(nodes).
        if currentScenario.broadcastProtocol.traits.sending.hasMesh {
            connectionHistory.recordEnd(of: oldCut)
        }

        network.blockedLinks = newCut
        record(.cut(newCut))
    }

    private mutating func applyImpairments() {
        let impairing = faults.active.filter { $0.impairment != nil }
        network.impairments = impairing.compactMap(\.impairment)
        record(.impaired(impairing.map(\.fault)))
    }
}
