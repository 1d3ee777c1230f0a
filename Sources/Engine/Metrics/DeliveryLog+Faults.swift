/// The recording of faults. For each value that is still spreading, it notes in the value's `Entry`
/// which nodes a fault keeps waiting. `deliver` later uses that to decide whether they are late.
///
/// The `routes` are *exact* if they are the very paths that values take. They then tell which nodes
/// a fault *blocks*: leaves without a route. If they are not exact, or if a message is lost, the
/// fault is *untraced*, and the value also gets time limits that apply to all nodes.
///
/// A value's `ValueSpread` tells its origin and its holders, and the `SpreadLedger` has the spreads
/// of all values. A *repair* is an exchange that makes up for missed values, such as anti-entropy.
extension DeliveryLog {
    // MARK: The start and the end of faults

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

        let hadFaults = !previous.isEmpty
        if routes.outlastFaults, hadFaults { valueCountAtLastFault = ledger.valueCount }

        // Settle the nodes that the previous faults blocked, and then find those blocked now.
        for spread in ledger.incompleteSpreads() {
            releaseBlockedNodes(of: spread, after: previous, at: instant)
            markBlockedNodes(of: spread, at: instant)
        }
    }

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

        // Keep only the latest restart of each node.
        restarts = restarts.map { Restart(nodes: $0.nodes.subtracting(nodes), at: $0.at) }
            .filter { !$0.nodes.isEmpty }
        restarts.append(Restart(nodes: nodes, at: instant))
    }

    // MARK: Blocked nodes

    /// Marks the nodes that the active faults keep from a value as `blocked`.
    mutating func markBlockedNodes(of spread: ValueSpread, at instant: Instant) {
        guard !obstacles.isEmpty else { return }

        // Leave out the nodes that hold the value, and those that are held up already: by an
        // earlier fault, or by a crash from which they have restarted.
        let entry = self[spread.value] ?? Entry()
        let restarted = crashedNodes(for: spread).subtracting(downNodes)
        let candidates = spread.holders.union(entry.delayed).union(restarted)
            .complement(nodeCount: nodeCount)
        guard !candidates.isEmpty else { return }

        // Only routes from timely holders count, because a delivery from a late node is late too.
        let timelyHolders = spread.holders.subtracting(entry.late)
        let blocked = routeMap(from: spread.origin)
            .nodesCutOff(from: timelyHolders, by: obstacles)
            .intersection(candidates)

        if !routes.areExact {
            setDeadline(of: spread)

            // Repairs also deliver values when nothing is wrong. So for a value that begins during
            // the fault, a repair counts as late only once `recordDrop` has seen a dropped copy.
            let wasSpreading = spread.acceptedAt < instant
            if wasSpreading { countRepairsAsLate(of: spread.value, after: instant) }
        }

        guard !blocked.isEmpty else { return }
        update(spread.value) { [routeVersion] in
            $0.block(blocked, at: instant, routeVersion: routeVersion)
        }
    }

    /// Moves each node that the `previous` faults have blocked to `spared` if those faults have
    /// cost it no time, and otherwise to `delayed`.
    private mutating func releaseBlockedNodes(
        of spread: ValueSpread, after previous: Obstacles, at instant: Instant
    ) {
        guard let entry = self[spread.value], !entry.blocked.isEmpty else { return }

        let spared: NodeSet
        if routes.areExact {
            spared = nodesReachedWithoutWaiting(by: spread, entry, despite: previous, at: instant)
        } else {
            // The routes cannot tell which nodes have waited. Spare all of them if the fault was
            // shorter than a hop. A dropped copy or the deadline can still make them late.
            let wasShorterThanHop = instant - entry.blockedSince < routes.hopTime
            spared = wasShorterThanHop ? entry.blocked : NodeSet()
        }
        update(spread.value) { $0.releaseBlocked(sparing: spared) }
    }

    /// Returns the blocked nodes that have a route on which the value has not had to wait for the
    /// `previous` faults. The routes must be exact.
    private mutating func nodesReachedWithoutWaiting(
        by spread: ValueSpread, _ entry: Entry, despite previous: Obstacles, at instant: Instant
    ) -> NodeSet {
        // A value that has come to a halt is waiting at the fault.
        guard !entry.hasHalted(at: instant, hopTime: routes.hopTime) else { return NodeSet() }
        // The search below needs the routes by which the nodes were found to be blocked.
        guard entry.routeVersion == routeVersion else { return NodeSet() }

        // Follow the routes onwards from the timely holders. Do not cross a link at which the value
        // has waited, and do not pass a node that is late or delayed, since it would pass that on.
        let timelyHolders = spread.holders.subtracting(entry.late)
        let map = routeMap(from: spread.origin)
        let reachedOnTime = map.reach(from: timelyHolders) { source, destination in
            let hasWaitedAtLink =
                timelyHolders.contains(source) && previous.hinder(from: source, to: destination)
            if hasWaitedAtLink { return false }
            return !spread.holders.contains(destination) && !entry.delayed.contains(destination)
        }
        return reachedOnTime.intersection(entry.blocked)
    }

    // MARK: Time limits

    /// Records that `message` will never arrive. Each of its values that the receiver lacks becomes
    /// due there at the time by which the message would have arrived.
    mutating func recordDrop(
        of message: Message, _ reason: DropReason, over network: NetworkModel,
        _ ledger: SpreadLedger
    ) {
        // Anti-entropy sends whole sets to random nodes, so no delivery depends on one of them.
        if case .all = message.content.payload { return }
        let receiver = message.destination
        // Services, such as a key-value store, are numbered after the nodes.
        let isBetweenNodes = max(message.source, receiver).index < nodeCount
        guard isBetweenNodes else { return }

        let values = message.content.values.filter {
            $0.index < ledger.valueCount && !ledger.holders(of: $0).contains(receiver)
        }
        guard !values.isEmpty else { return }

        let latency = network.latency(
            from: message.source, to: receiver, routes: &latencyCache
        ).mean
        let due = message.sentAt + latency + network.tolerance(onLinkOf: latency)
        let isUntraced = reason == .lost || !routes.areExact

        for value in values {
            update(value) { $0.dueTimes[receiver] = min($0.dueTimes[receiver] ?? due, due) }
            if isUntraced {
                setDeadline(of: ledger.spread(of: value))
                countRepairsAsLate(of: value, after: due)
            }
        }
    }

    /// Records that a value has met an untraced fault. Its deliveries are then late if they take
    /// longer than the `usualLatency`, provided that this is known by now.
    mutating func setDeadline(of spread: ValueSpread) {
        let deadline = usualLatency.map { spread.acceptedAt + $0 } ?? .distantFuture
        update(spread.value) { $0.deadline = min($0.deadline, deadline) }
    }

    /// Makes deliveries of `value` late if a repair brings them after `instant`.
    private mutating func countRepairsAsLate(of value: ValueID, after instant: Instant) {
        // If the periodic exchanges are the protocol itself, they are no sign of a delay.
        guard routes.hasRepairs else { return }
        update(value) { $0.repairsAreLateAfter = min($0.repairsAreLateAfter, instant) }
    }
}
