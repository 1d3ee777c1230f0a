/// The record of the deliveries that faults hold up. A *delivery* is the arrival of one value at
/// one node. This log is the only place that decides what is *late*: a delivery is late if it was
/// held up before it arrived. `Measurements` feeds the log, and the dashboard shows its verdicts.
///
/// The log works from causes, because no threshold suits all protocols: a second is late for a
/// flood, and early for an epidemic. A fault holds up the delivery of a value to a node if
///
/// * it blocks all of the value's `Routes` to the node;
/// * it drops a copy for the node that would have arrived sooner;
/// * the node has lost or missed the value in a crash; or
/// * the node gets the value from a node that was late.
///
/// A message that is under way when a cut begins may still arrive on time, and a fault that ends
/// before the value comes near delays nothing. So a node that is blocked until the fault ends can
/// go two ways:
///
///                         ┌─ the value has waited at the fault ─▶ delayed ─ arrives ─▶ late
///     blocked ─ it ends ──┤
///     by a fault          └─ the value had not come near ───────▶ spared
///
/// Some faults are *untraced*: the routes do not show all effects of a lost message, nor those of
/// any fault on random peers or a mesh. A value that has met such a fault is also late where it
/// needs a repair, and where it is slower than all values that met no fault. For a failure
/// detector, a fault lasts until the values that it held up have arrived, so the same holds for the
/// values that begin until then. Other aftereffects of a fault, and `delay` on a single message,
/// are ignored.
///
/// Only a `WatchedRun` keeps this log, and a value that meets no fault has no entry. The log costs
/// one search of the graph for each value that starts during a fault, and for each incomplete value
/// when a fault begins or ends.
struct DeliveryLog: Sendable {
    /// The effects of faults on one value.
    private struct Entry: Sendable {
        /// The time at which a fault first `blocked` some node.
        var blockedSince = Instant.distantFuture
        /// The latest time at which the value is known to have moved.
        var progressAt = Instant.zero
        /// The longest time between two deliveries that were not late.
        var longestGap = TimeSpan.zero
        /// The nodes to which the active faults leave no route.
        var blocked = NodeSet()
        /// The nodes that an earlier fault has kept waiting.
        var delayed = NodeSet()
        /// The nodes to which the routes were open again before the value came near.
        var spared = NodeSet()
        /// For each receiver of a dropped copy, the time by which that copy would have arrived.
        var dueTimes: [NodeID: Instant] = [:]
        /// The time from which repairs make up for a loss.
        var repairsAreLateAfter = Instant.distantFuture
        /// The time after which all deliveries are late; set by an untraced fault.
        var deadline = Instant.distantFuture
        /// The nodes whose latest delivery was late.
        var late = NodeSet()
        /// The `routeVersion` for which `blocked` was computed.
        var routeVersion = 0

        /// The nodes that a present or an earlier fault keeps waiting.
        var waiting: NodeSet { blocked.union(delayed) }
    }

    /// Nodes that restarted at the same time.
    private struct Restart: Sendable {
        let nodes: NodeSet
        let at: Instant
    }

    /// The routes that values take without faults. The cluster updates them before a fault or a
    /// broadcast is recorded.
    var routes = Routes() {
        didSet {
            guard routes != oldValue else { return }
            routeVersion += 1
            latestMap = nil
        }
    }

    /// The latest message delivered, which brought the values learned next.
    var carrier = (sentAt: Instant.zero, kind: Message.Kind.dissemination)

    /// The longest latency, with some tolerance, of the values under the present settings that have
    /// met no fault; nil if there is none.
    private var usualLatency: TimeSpan?
    /// The number of values that must be complete before the nodes have got over the latest fault.
    private var recoveryValueCount = 0

    private let nodeCount: Int
    private var entries = ValueTable<Entry?>()
    private var obstacles = Obstacles()
    private var downNodes = NodeSet()
    /// The latest restart of each node that has had one, oldest first.
    private var restarts: [Restart] = []
    /// The number of times that `routes` has changed.
    private var routeVersion = 0
    /// The latest result of `routeMap(from:)`, while the routes stay the same.
    private var latestMap: RouteMap?
    private var latencies = RouteCache()

    init(nodeCount: Int) { self.nodeCount = nodeCount }

    /// The entry of `value`; nil if the value has met no fault.
    private subscript(value: ValueID) -> Entry? {
        value.index < entries.count ? entries[value.index] : nil
    }

    /// Changes the entry of `value`, and creates the entry first if there is none.
    private mutating func update(_ value: ValueID, _ change: (inout Entry) -> Void) {
        while entries.count <= value.index { entries.append(nil) }
        entries.update(value.index) { stored in
            var entry = stored.take() ?? Entry()
            change(&entry)
            stored = entry
        }
    }

    private mutating func routeMap(from origin: NodeID) -> RouteMap {
        if let latestMap, latestMap.origin == origin { return latestMap }
        let map = RouteMap(routes, from: origin, nodeCount: nodeCount)
        latestMap = map
        return map
    }

    // MARK: Faults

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

        if routes.outlastFaults, !previous.isEmpty { recoveryValueCount = ledger.valueCount }

        // Close the account of the previous faults, and then apply the faults that are active now.
        for spread in ledger.incompleteSpreads() {
            releaseBlockedNodes(of: spread, after: previous, at: instant)
            findBlockedNodes(of: spread, at: instant)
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

        restarts = restarts.map { Restart(nodes: $0.nodes.subtracting(nodes), at: $0.at) }
            .filter { !$0.nodes.isEmpty }
        restarts.append(Restart(nodes: nodes, at: instant))
    }

    /// Marks the nodes that the active faults keep from a value as `blocked`.
    private mutating func findBlockedNodes(of spread: ValueSpread, at instant: Instant) {
        guard !obstacles.isEmpty else { return }

        // Leave out the nodes that hold the value, or that an earlier fault has held up already.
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
            // Repairs also run without a need, so for a new value only a drop shows that need.
            let isOlder = spread.acceptedAt < instant
            noteUntracedFault(of: spread, repairsAreLateAfter: isOlder ? instant : .distantFuture)
        }

        guard !blocked.isEmpty else { return }
        update(spread.value) { [routeVersion] in
            $0.blocked = blocked
            $0.spared = $0.spared.subtracting(blocked)
            $0.blockedSince = min($0.blockedSince, instant)
            $0.progressAt = max($0.progressAt, $0.blockedSince)
            $0.routeVersion = routeVersion
        }
    }

    /// Records that a value has met a fault whose effects the routes do not show.
    private mutating func noteUntracedFault(of spread: ValueSpread, repairsAreLateAfter: Instant) {
        let deadline = usualLatency.map { spread.acceptedAt + $0 } ?? .distantFuture
        let limit = routes.hasRepairs ? repairsAreLateAfter : .distantFuture
        update(spread.value) {
            $0.deadline = min($0.deadline, deadline)
            $0.repairsAreLateAfter = min($0.repairsAreLateAfter, limit)
        }
    }

    /// Moves each node that the `previous` faults have blocked to `delayed` or, if the value is
    /// still on its way to where those faults were, to `spared`.
    private mutating func releaseBlockedNodes(
        of spread: ValueSpread, after previous: Obstacles, at instant: Instant
    ) {
        guard let entry = self[spread.value], !entry.blocked.isEmpty else { return }

        let isMoving = instant <= entry.progressAt + max(routes.hop, entry.longestGap * 2)
        var spared = NodeSet()
        if !routes.areExact {
            // Within a hop, only a dropped or a slow message shows that a node has waited.
            let wasShorterThanHop = instant - entry.blockedSince < routes.hop
            if wasShorterThanHop { spared = entry.blocked }
        } else if isMoving, entry.routeVersion == routeVersion {
            // Spare the nodes that have a route on which the value has not had to wait.
            let timelyHolders = spread.holders.subtracting(entry.late)
            let map = routeMap(from: spread.origin)
            let reachedOnTime = map.reach(from: timelyHolders) { source, destination in
                let hasWaitedAtLink =
                    timelyHolders.contains(source) && previous.block(from: source, to: destination)
                return !hasWaitedAtLink && !spread.holders.contains(destination)
                    && !entry.delayed.contains(destination)
            }
            spared = reachedOnTime.intersection(entry.blocked)
        }

        update(spread.value) {
            $0.delayed = $0.delayed.union($0.blocked.subtracting(spared))
            $0.spared = $0.spared.union(spared)
            $0.blocked = NodeSet()
        }
    }

    /// Records that `message` will never arrive. Each of its values that the receiver lacks becomes
    /// due there at the time by which the message would have arrived.
    mutating func recordDrop(
        of message: Message, _ reason: DropReason, over network: NetworkModel,
        _ ledger: SpreadLedger
    ) {
        // Anti-entropy sends whole sets to random nodes, so no delivery depends on one of them.
        if case .all = message.content.payload { return }
        let receiver = message.destination
        let isBetweenNodes = max(message.source, receiver).index < nodeCount
        guard isBetweenNodes else { return }

        let values = message.content.values.filter {
            $0.index < ledger.valueCount && !ledger.holders(of: $0).contains(receiver)
        }
        guard !values.isEmpty else { return }

        let latency = network.latency(
            from: message.source, to: receiver, routes: &latencies
        ).mean
        let due = message.sentAt + latency + network.tolerance(onLinkOf: latency)
        let isUntraced = reason == .lost || !routes.areExact

        for value in values {
            update(value) { $0.dueTimes[receiver] = min($0.dueTimes[receiver] ?? due, due) }
            if isUntraced {
                noteUntracedFault(of: ledger.spread(of: value), repairsAreLateAfter: due)
            }
        }
    }

    // MARK: Values

    /// Records that a node has accepted a new value.
    mutating func accept(_ spread: ValueSpread, _ ledger: SpreadLedger) {
        findBlockedNodes(of: spread, at: spread.acceptedAt)

        let areNodesRecovering = ledger.firstOpen < recoveryValueCount
        if areNodesRecovering {
            noteUntracedFault(of: spread, repairsAreLateAfter: .distantFuture)
        }
    }

    /// Records that a value has reached every live node after `latency`. If the value has met no
    /// fault, its latency counts towards `usualLatency`.
    mutating func complete(_ value: ValueID, after latency: TimeSpan, over network: NetworkModel) {
        guard self[value] == nil else { return }
        let tolerance = network.tolerance(onLinkOf: network.meanLatencies.lowerBound)
        usualLatency = max(usualLatency ?? .zero, latency + tolerance)
    }

    /// Forgets the usual latency, because the settings have changed.
    mutating func beginPeriod() { usualLatency = nil }

    /// Records that `node` gets the value of `spread`, which does not include it yet. Returns true
    /// if the delivery is late, which it is in any of these cases:
    ///
    /// * The node may have lost or missed the value in a crash.
    /// * A dropped copy would have arrived earlier, or the value's `deadline` has passed.
    /// * A repair brings the value, after `repairsAreLateAfter`.
    /// * The sender was late itself.
    /// * The node was blocked or delayed. The exception is a message that was under way before the
    ///   fault, if the node has been running since the message was sent.
    mutating func deliver(
        _ spread: ValueSpread, to node: NodeID, from source: NodeID?, at instant: Instant,
        _ faults: FaultLog
    ) -> Bool {
        let hasCrashed = crashedNodes(for: spread).contains(node)
        guard hasCrashed || self[spread.value] != nil else { return false }

        let latestOutageEnd = faults.outages(of: node).last?.end ?? .zero
        let wasPaused = latestOutageEnd > carrier.sentAt
        var wasWaiting = false
        var isLate = hasCrashed
        update(spread.value) { [carrier] entry in
            let due = entry.dueTimes.removeValue(forKey: node) ?? instant
            let isOverdue = min(due, entry.deadline) < instant
            let isRepair = carrier.kind != .dissemination && entry.repairsAreLateAfter < instant
            let isFromLateNode = source.map(entry.late.contains) == true
            let wasUnderWay = carrier.sentAt < entry.blockedSince && !wasPaused

            wasWaiting = entry.blocked.contains(node) || entry.delayed.contains(node)
            isLate =
                isLate || isOverdue || isRepair || isFromLateNode || (wasWaiting && !wasUnderWay)

            if isLate {
                entry.late.insert(node)
            } else if !entry.blocked.isEmpty {
                entry.longestGap = max(entry.longestGap, instant - entry.progressAt)
            }
            entry.spared.remove(node)
            entry.progressAt = instant
        }
        guard wasWaiting, !isLate else { return isLate }

        // A message that was under way when the fault began has taken the value beyond it.
        // The nodes that this node can reach are therefore no longer held up.
        let freed = routeMap(from: spread.origin).reach(from: NodeSet([node]), despite: obstacles)
        update(spread.value) {
            $0.blocked = $0.blocked.subtracting(freed)
            $0.delayed = $0.delayed.subtracting(freed)
        }
        return false
    }

    // MARK: Queries

    /// Returns the nodes whose latest delivery of `value` was late.
    func lateNodes(of value: ValueID) -> NodeSet { self[value]?.late ?? NodeSet() }

    /// Returns the nodes that lack a value, and to which a fault holds it up at `now`.
    func heldUpNodes(of spread: ValueSpread, in state: ValueState, at now: Instant) -> NodeSet {
        var nodes = crashedNodes(for: spread)
        if let entry = self[spread.value] {
            // A message that was under way when the fault began may yet take the value beyond it.
            let mayCross =
                entry.blockedSince > max(spread.acceptedAt, now - routes.hop) && !state.isStranded
            if !mayCross { nodes = nodes.union(entry.waiting) }

            for (node, due) in entry.dueTimes where due < now { nodes.insert(node) }

            // After an untraced fault, the time decides for all nodes at once.
            let needsLateRepair = state.isStranded && entry.repairsAreLateAfter < now
            if entry.deadline < now || needsLateRepair {
                nodes = NodeSet().complement(nodeCount: nodeCount)
            }
        }
        return nodes.subtracting(spread.holders)
    }

    /// Returns the nodes that may have lost or missed a value in a crash: those that are down, and
    /// those that have restarted since the value was accepted and were not `spared`.
    private func crashedNodes(for spread: ValueSpread) -> NodeSet {
        let restarted = restarts.reversed().prefix { $0.at > spread.acceptedAt }
            .reduce(NodeSet()) { $0.union($1.nodes) }
        return restarted.subtracting(self[spread.value]?.spared ?? NodeSet()).union(downNodes)
    }
}

extension NetworkModel {
    /// Returns the time within which two copies of a value have taken equally good paths: half a
    /// hop, and the jitter.
    func tolerance(onLinkOf latency: TimeSpan) -> TimeSpan {
        .microseconds(latency.microseconds / 2) + delivery.longestUsualDelay
    }
}
