/// Keeping track of the active faults, the `obstacles`, and applying them to the values.
///
/// A fault *blocks* a node if it leaves a value no route to that node. The blocked nodes are worked
/// out when a value begins, and again whenever the faults change. The `SpreadLedger` has a
/// `ValueSpread` for each value, with its origin and the nodes that hold it. Values are numbered
/// from 0, in order.
///
/// If the nodes have a failure detector, the effects of a fault outlast it: they keep avoiding the
/// peers that they have declared dead. Such a cluster is *recovering* until the values that existed
/// at the fault's end have reached all live nodes. `valueCountToRecover` is the number of those
/// values. Without a failure detector it stays 0, and the cluster is never recovering.
extension LateDeliveryLog {
    /// Records that a node has accepted a new value from a client.
    mutating func recordAcceptance(_ spread: ValueSpread, _ ledger: SpreadLedger) {
        markBlockedNodes(of: spread, at: spread.acceptedAt)

        // `firstPossiblyIncomplete` is the number of the oldest value that a node may lack. If that is among the
        // values to recover, the new value can be slow although no node is blocked. So it gets a
        // deadline: its deliveries count as late if they take longer than values usually do.
        let isRecovering = ledger.firstPossiblyIncomplete < valueCountToRecover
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
        if routes.keepAvoidingDeadPeers, hadFaults { valueCountToRecover = ledger.valueCount }

        // End the blocks of the previous faults, and then find the nodes that are blocked now.
        for spread in ledger.incompleteSpreads() {
            releaseBlockedNodes(of: spread, after: previous, at: instant)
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

        // A restart after a value began shows that the node may have lost or missed that value. The
        // latest restart of each node is enough to tell, so drop its earlier ones.
        restarts = restarts.map { Restart(nodes: $0.nodes.subtracting(nodes), at: $0.at) }
            .filter { !$0.nodes.isEmpty }
        restarts.append(Restart(nodes: nodes, at: instant))
    }

}
