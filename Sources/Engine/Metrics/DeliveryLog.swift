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
/// before the value comes near delays nothing. So being blocked does not yet make a node late.
/// `DeliveryLog.Entry` shows the stages that a node passes.
///
/// Some faults are *untraced*: the routes do not show which nodes they delay. That holds for a lost
/// message, and for any fault if the routes are not exact, as when peers are chosen at random.
/// After an untraced fault, a delivery can also be late because it comes by a *repair*, such as
/// anti-entropy, or because it is slower than all values that met no fault.
///
/// Nodes with a failure detector avoid their lost peers even after a fault. That counts as an
/// untraced fault for new values, until the values from the time of the fault are complete. Other
/// aftereffects of a fault are ignored, and so is the `delay` command for a single message.
///
/// Only a `WatchedRun` keeps this log. It searches the graph for each value that starts during a
/// fault, and for each incomplete value when a fault begins or ends.
struct DeliveryLog: Sendable {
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
            cachedMap = nil
        }
    }

    /// The message that was delivered last. The cluster sets it before it reports the values that
    /// the message brought, so in `deliver` this is the message with the value.
    var carrier = (sentAt: Instant.zero, kind: Message.Kind.dissemination)

    /// The longest latency, with some tolerance, of the values under the present settings that have
    /// met no fault; nil if there is none.
    private var usualLatency: TimeSpan?
    /// With a failure detector, the number of values that existed when a fault last ended or
    /// changed. The nodes are recovering until all those values are complete.
    private var recoveryValueCount = 0

    private let nodeCount: Int
    private var entries = ValueTable<Entry?>()
    /// The active faults.
    private var obstacles = Obstacles()
    private var downNodes = NodeSet()
    /// The latest restart of each node that has had one, oldest first.
    private var restarts: [Restart] = []
    /// The number of times that `routes` has changed.
    private var routeVersion = 0
    /// The latest result of `routeMap(from:)`, while the routes stay the same.
    private var cachedMap: RouteMap?
    private var latencyCache = RouteCache()

    init(nodeCount: Int) { self.nodeCount = nodeCount }

    /// The entry of `value`; nil if the value has met no fault.
    private subscript(value: ValueID) -> Entry? {
        value.index < entries.count ? entries[value.index] : nil
    }

    private func hasMetFault(_ value: ValueID) -> Bool { self[value] != nil }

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
        if let cachedMap, cachedMap.origin == origin { return cachedMap }
        let map = RouteMap(routes, from: origin, nodeCount: nodeCount)
        cachedMap = map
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

        let hadFaults = !previous.isEmpty
        if routes.outlastFaults, hadFaults { recoveryValueCount = ledger.valueCount }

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

    /// Marks the nodes that the active faults keep from a value as `blocked`.
    private mutating func markBlockedNodes(of spread: ValueSpread, at instant: Instant) {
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
            // Repairs also deliver values when nothing is wrong. So for a value that begins during
            // the fault, a repair counts as late only once `recordDrop` has seen a dropped copy.
            let wasSpreading = spread.acceptedAt < instant
            noteUntracedFault(
                of: spread, repairsAreLateAfter: wasSpreading ? instant : .distantFuture)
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

    /// Records that a value has met a fault whose effects the routes do not show. A
    /// `repairsAreLateAfter` of `distantFuture` means that this fault makes no repair late.
    private mutating func noteUntracedFault(of spread: ValueSpread, repairsAreLateAfter: Instant) {
        let deadline = usualLatency.map { spread.acceptedAt + $0 } ?? .distantFuture
        // If the periodic exchanges are the protocol itself, they are no sign of a delay.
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

        // The value has come to a halt if it has reached no node for longer than a hop takes, and
        // for more than twice its longest gap so far.
        let longestNormalGap = max(routes.hop, entry.longestGap * 2)
        let isMoving = instant <= entry.progressAt + longestNormalGap
        let areRoutesUnchanged = entry.routeVersion == routeVersion

        var spared = NodeSet()
        if !routes.areExact {
            // The routes cannot tell which nodes have waited. Spare all of them if the fault was
            // shorter than a hop. A dropped copy or the deadline can still make them late.
            let wasShorterThanHop = instant - entry.blockedSince < routes.hop
            if wasShorterThanHop { spared = entry.blocked }
        } else if isMoving, areRoutesUnchanged {
            // Spare the nodes that have a route on which the value has not had to wait.
            let timelyHolders = spread.holders.subtracting(entry.late)
            let map = routeMap(from: spread.origin)
            let reachedOnTime = map.reach(from: timelyHolders) { source, destination in
                let hasWaitedAtLink =
                    timelyHolders.contains(source) && previous.block(from: source, to: destination)
                if hasWaitedAtLink { return false }
                return !spread.holders.contains(destination) && !entry.delayed.contains(destination)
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
                noteUntracedFault(of: ledger.spread(of: value), repairsAreLateAfter: due)
            }
        }
    }

    // MARK: Values

    /// Records that a node has accepted a new value.
    mutating func accept(_ spread: ValueSpread, _ ledger: SpreadLedger) {
        markBlockedNodes(of: spread, at: spread.acceptedAt)

        let firstIncompleteValue = ledger.firstOpen
        let areNodesRecovering = firstIncompleteValue < recoveryValueCount
        if areNodesRecovering {
            noteUntracedFault(of: spread, repairsAreLateAfter: .distantFuture)
        }
    }

    /// Records that a value has reached every live node after `latency`. If the value has met no
    /// fault, its latency counts towards `usualLatency`.
    mutating func complete(_ value: ValueID, after latency: TimeSpan, over network: NetworkModel) {
        guard !hasMetFault(value) else { return }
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
        guard hasCrashed || hasMetFault(spread.value) else { return false }

        let latestOutageEnd = faults.outages(of: node).last?.end ?? .zero
        let wasStoppedSinceSending = latestOutageEnd > carrier.sentAt

        var wasWaiting = false
        var isLate = hasCrashed
        update(spread.value) { [carrier] entry in
            let droppedCopyDue = entry.dueTimes.removeValue(forKey: node) ?? .distantFuture
            let isOverdue = min(droppedCopyDue, entry.deadline) < instant
            let isLateRepair = carrier.kind != .dissemination && entry.repairsAreLateAfter < instant
            let isFromLateNode = if let source { entry.late.contains(source) } else { false }

            wasWaiting = entry.blocked.contains(node) || entry.delayed.contains(node)
            let wasSentBeforeFault = carrier.sentAt < entry.blockedSince
            let hasEscapedFault = wasSentBeforeFault && !wasStoppedSinceSending
            let wasHeldUp = wasWaiting && !hasEscapedFault

            if isOverdue || isLateRepair || isFromLateNode || wasHeldUp { isLate = true }

            if isLate {
                entry.late.insert(node)
            } else if !entry.blocked.isEmpty {
                entry.longestGap = max(entry.longestGap, instant - entry.progressAt)
            }
            entry.spared.remove(node)
            entry.progressAt = instant
        }
        if isLate { return true }
        guard wasWaiting else { return false }

        // The node was waiting, yet is on time: an earlier message has taken the value past the
        // fault. The nodes that this node can reach are therefore no longer held up.
        let freed = routeMap(from: spread.origin).reach(from: NodeSet([node]), despite: obstacles)
        update(spread.value) {
            $0.blocked = $0.blocked.subtracting(freed)
            $0.delayed = $0.delayed.subtracting(freed)
        }
        return false
    }

    // MARK: Queries

    /// Returns the nodes at which a delivery of `value` was late.
    func lateNodes(of value: ValueID) -> NodeSet { self[value]?.late ?? NodeSet() }

    /// Returns the nodes that lack a value, and to which a fault holds it up at `now`.
    func heldUpNodes(of spread: ValueSpread, in state: ValueState, at now: Instant) -> NodeSet {
        var nodes = crashedNodes(for: spread)
        if let entry = self[spread.value] {
            // For one hop after a fault begins, a message that was under way may still take the
            // value past the fault. The waiting nodes do not count as held up until then.
            let wasSpreadingBeforeFault = entry.blockedSince > spread.acceptedAt
            let isFaultRecent = entry.blockedSince > now - routes.hop
            let mayPassFault = wasSpreadingBeforeFault && isFaultRecent && !state.isStranded
            if !mayPassFault { nodes = nodes.union(entry.waiting) }

            for (node, due) in entry.dueTimes where due < now { nodes.insert(node) }

            // An untraced fault names no nodes. Once its time is up, all nodes count as held up.
            let needsLateRepair = state.isStranded && entry.repairsAreLateAfter < now
            if entry.deadline < now || needsLateRepair {
                let allNodes = NodeSet().complement(nodeCount: nodeCount)
                nodes = allNodes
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
    /// Returns the time by which a message may be slower than expected without counting as late:
    /// half of the link's `latency`, plus the usual jitter.
    func tolerance(onLinkOf latency: TimeSpan) -> TimeSpan {
        .microseconds(latency.microseconds / 2) + delivery.longestUsualDelay
    }
}
