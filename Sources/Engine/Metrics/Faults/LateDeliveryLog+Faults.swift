/// Keeping track of the active faults, the `obstacles`, so that the log can tell which deliveries
/// are *late*: delayed by a fault. A delivery is the arrival of a value at a node.
///
/// A fault *blocks* a node if it leaves a value no route to that node. The blocked nodes are worked
/// out when a value begins, and again whenever the faults change. Each time costs one search of the
/// graph for each value concerned.
///
/// With a failure detector, a fault outlasts its end: nodes keep avoiding the peers that they have
/// declared dead. The log assumes that this *recovery* lasts until the values that existed at its
/// start are *complete*, which means that every live node holds them.
extension LateDeliveryLog {
    /// Records that a node has accepted a new value from a client.
    mutating func recordAcceptance(_ spread: ValueSpread, _ ledger: SpreadLedger) {
        markBlockedNodes(of: spread, at: spread.acceptedAt)

        // During a recovery, a value can be slow although no node is blocked. The deadline makes
        // its deliveries late if they take longer than values usually do.
        if isRecovering(ledger) { setOverallDeadline(of: spread) }
    }

    /// Returns true if a value from before the latest recovery may still be incomplete.
    private func isRecovering(_ ledger: SpreadLedger) -> Bool {
        // Values are numbered from 0, in order.
        let valuesBeforeRecovery = 0..<valueCountAtRecoveryStart
        return valuesBeforeRecovery.contains(ledger.firstPossiblyIncomplete)
    }

    /// Records the start or the end of a fault, which `ledger` must already include. Other events
    /// are ignored, including the `delay` command for a single message.
    mutating func record(_ event: RunEvent, at instant: Instant, _ ledger: SpreadLedger) {
        let previousObstacles = obstacles
        switch event {
        case .cut(let links): obstacles.cuts = links
        case .impaired(let faults): obstacles.clogs = cloggedLinks(by: faults)
        case .nodes(let nodes, let change): record(change, of: nodes, at: instant)
        default: return
        }

        // Any change while a fault was active starts the recovery anew, even the start of a second
        // fault. The last such change is the end of the last fault.
        let wasFaultActive = !previousObstacles.isEmpty
        if routes.nodesDetectFailures, wasFaultActive {
            valueCountAtRecoveryStart = ledger.valueCount
        }

        for spread in ledger.incompleteSpreads() {
            // End the old blocks, and record which of their nodes have lost time and will be late.
            releaseBlockedNodes(of: spread, blockedBy: previousObstacles, at: instant)
            markBlockedNodes(of: spread, at: instant)
        }
    }

    /// Returns the links on which `faults` hold messages back.
    private func cloggedLinks(by faults: [Fault]) -> BlockedLinks {
        .union(
            of: faults.compactMap { fault in
                guard case .clog(let links, _) = fault else { return nil }
                return BlockedLinks(links, nodeCount: nodeCount)
            })
    }

    /// Updates the `downNodes`, which were killed, and the `stoppedNodes`: those down or paused.
    private mutating func record(_ change: NodeChange, of nodes: NodeSet, at instant: Instant) {
        let stops = change == .killed || change == .paused
        let stopped = obstacles.stoppedNodes
        obstacles.stoppedNodes = stops ? stopped.union(nodes) : stopped.subtracting(nodes)
        downNodes = change == .killed ? downNodes.union(nodes) : downNodes.subtracting(nodes)
        if change == .restarted { recordRestart(of: nodes, at: instant) }
    }

    /// Replaces any earlier restart of `nodes`. A node may have missed the values that began before
    /// its latest restart.
    private mutating func recordRestart(of nodes: NodeSet, at instant: Instant) {
        restarts = restarts.map { Restart(nodes: $0.nodes.subtracting(nodes), at: $0.at) }
            .filter { !$0.nodes.isEmpty }
        restarts.append(Restart(nodes: nodes, at: instant))
    }
}
