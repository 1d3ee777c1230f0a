/// Keeping track of the active faults, the `obstacles`, so that the log can tell when a value
/// arrives at a node *late*: delayed by a fault. This file marks such delays in two ways.
///
/// **Blocked nodes.** A fault *blocks* a node if it leaves a value no route to that node. The log
/// searches the graph for a value's blocked nodes when the value begins, and again whenever the
/// faults change.
///
/// **A deadline.** Nodes with a failure detector keep avoiding the peers that they have declared
/// dead, even after the fault has ended. During this *recovery*, a value can be slow although no
/// node is blocked. So each new value gets an *overall deadline*, one for all nodes: its arrivals
/// are late if they take longer than values usually do.
extension LateDeliveryLog {
    // MARK: New values

    /// Records that a node has accepted a new value from a client.
    mutating func recordAcceptance(_ spread: ValueSpread, _ ledger: SpreadLedger) {
        markBlockedNodes(of: spread, at: spread.acceptedAt)
        if isRecovering(ledger) || isClogged(at: spread.acceptedAt) {
            setOverallDeadline(of: spread)
        }
    }

    /// Returns true if a message that a clog has delayed may be in flight. A receiver takes its
    /// messages in order, so such a message can also hold up those from other links. Only the
    /// due times of a predictable flood can reveal that.
    func isClogged(at instant: Instant) -> Bool {
        routes.arePredictable && (!obstacles.clogs.isEmpty || instant < lastCloggedArrival)
    }

    /// Returns true during a recovery. The log assumes that a recovery lasts until the values that
    /// existed at its start are *complete*: held by every live node.
    private func isRecovering(_ ledger: SpreadLedger) -> Bool {
        // Values are numbered from 0. If 40 existed at the start, the recovery waits for 0...39.
        let oldestIncompleteValue = ledger.firstPossiblyIncomplete
        return oldestIncompleteValue < valueCountAtRecoveryStart
    }

    // MARK: Changes of the faults

    /// Records the start or the end of a cut, a clog (a lasting delay on links) or a node's outage,
    /// and ignores other events. For a crash or a restart, update `ledger` first.
    mutating func record(_ event: RunEvent, at instant: Instant, _ ledger: SpreadLedger) {
        let previousObstacles = obstacles
        switch event {
        case .cut(let links): obstacles.cuts = links
        case .impaired(let faults): recordClogs(among: faults, at: instant)
        case .nodes(let nodes, let change): record(change, of: nodes, at: instant)
        default: return
        }

        // If a fault was active, this event may have ended it. The log assumes so without checking:
        // if the fault goes on, its real end will overwrite the start of the recovery.
        let mayHaveEndedFault = !previousObstacles.isEmpty
        if routes.nodesDetectFailures, mayHaveEndedFault {
            valueCountAtRecoveryStart = ledger.valueCount
        }

        // Replace the blocked nodes of each incomplete value. A released node that has lost time by
        // its block is still expected to get the value late.
        for spread in ledger.incompleteSpreads() {
            releaseBlockedNodes(of: spread, blockedBy: previousObstacles, at: instant)
            markBlockedNodes(of: spread, at: instant)
            if isClogged(at: instant) { setOverallDeadline(of: spread) }
        }
    }

    /// Replaces the clogs with those among `faults`.
    private mutating func recordClogs(among faults: [Fault], at instant: Instant) {
        if clogDelay > .zero {
            lastCloggedArrival = max(lastCloggedArrival, instant + clogDelay + routes.hopTime)
        }

        var links: [BlockedLinks] = []
        clogDelay = .zero
        // A delay within the tolerance could not be told from a message that is slow by chance.
        for case .clog(let group, let delay) in faults where delay > routes.pace.tolerance {
            links.append(BlockedLinks(group, nodeCount: nodeCount))
            clogDelay = clogDelay + delay
        }
        obstacles.clogs = .union(of: links)
    }

    /// Records that `nodes` were killed, paused, resumed or restarted. A killed node is *down*, and
    /// a node is *stopped* if it is down or paused.
    private mutating func record(_ change: NodeChange, of nodes: NodeSet, at instant: Instant) {
        switch change {
        case .killed, .paused: obstacles.stoppedNodes = obstacles.stoppedNodes.union(nodes)
        case .resumed, .restarted:
            obstacles.stoppedNodes = obstacles.stoppedNodes.subtracting(nodes)
        }
        downNodes = change == .killed ? downNodes.union(nodes) : downNodes.subtracting(nodes)
        if change == .restarted { recordRestart(of: nodes, at: instant) }
    }

    /// Records a restart of `nodes`, which may have missed the values that began before it. Only a
    /// node's latest restart matters for that, so `nodes` are removed from the earlier ones.
    private mutating func recordRestart(of nodes: NodeSet, at instant: Instant) {
        restarts = restarts.map { Restart(nodes: $0.nodes.subtracting(nodes), at: $0.at) }
            .filter { !$0.nodes.isEmpty }
        restarts.append(Restart(nodes: nodes, at: instant))
    }
}
