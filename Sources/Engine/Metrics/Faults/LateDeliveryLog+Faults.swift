/// Keeping track of the active faults, the `obstacles`, and applying them to the values.
///
/// A fault *blocks* a node if it leaves a value no route to that node. The blocked nodes are worked
/// out when a value begins, and again whenever the faults change.
///
/// With a failure detector, a fault outlasts its end: nodes keep avoiding the peers that they have
/// declared dead. Such a cluster is *recovering* until the values that existed at the fault's end,
/// the first `valueCountAtLastFaultChange` values, have reached all live nodes.
extension LateDeliveryLog {
    /// Records that a node has accepted a new value from a client.
    mutating func recordAcceptance(_ spread: ValueSpread, _ ledger: SpreadLedger) {
        markBlockedNodes(of: spread, at: spread.acceptedAt)

        // During a recovery, a value can be slow although no node is blocked. The deadline makes
        // its deliveries late if they take longer than values usually do.
        let isRecovering = ledger.firstPossiblyIncomplete < valueCountAtLastFaultChange
        if isRecovering { setDeadline(of: spread) }
    }

    /// Records the start or the end of a fault, which `ledger` must already include.
    /// O(incomplete values x links).
    mutating func record(_ event: RunEvent, at instant: Instant, _ ledger: SpreadLedger) {
        let previous = obstacles
        switch event {
        case .cut(let links): obstacles.cuts = links
        case .impaired(let faults): obstacles.clogs = cloggedLinks(by: faults)
        case .nodes(let nodes, let change): record(change, of: nodes, at: instant)
        default: return
        }

        // A fault may have just ended. With a failure detector, the recovery starts from here.
        let hadFaults = !previous.isEmpty
        if routes.keepAvoidingDeadPeers, hadFaults {
            valueCountAtLastFaultChange = ledger.valueCount
        }

        for spread in ledger.incompleteSpreads() {
            releaseBlockedNodes(of: spread, blockedBy: previous, at: instant)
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

    private mutating func record(_ change: NodeChange, of nodes: NodeSet, at instant: Instant) {
        let stops = change == .killed || change == .paused
        let stopped = obstacles.stoppedNodes
        obstacles.stoppedNodes = stops ? stopped.union(nodes) : stopped.subtracting(nodes)
        downNodes = change == .killed ? downNodes.union(nodes) : downNodes.subtracting(nodes)
        guard change == .restarted else { return }

        // Keep the latest restart of each node, which tells the values that it may have missed.
        restarts = restarts.map { Restart(nodes: $0.nodes.subtracting(nodes), at: $0.at) }
            .filter { !$0.nodes.isEmpty }
        restarts.append(Restart(nodes: nodes, at: instant))
    }
}
