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
/// The `delay` command for a single message is not counted as a fault.
///
/// Only a `WatchedRun`, such as the dashboard's, keeps this log. This file judges deliveries, and
/// `DeliveryLog+Faults.swift` records the faults. A value's `ValueSpread` tells its origin and its
/// holders, and the `SpreadLedger` has the spreads of all values. A value is *complete* once every
/// live node holds it.
struct DeliveryLog: Sendable {
    /// Nodes that restarted at the same time.
    struct Restart: Sendable {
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

    let nodeCount: Int
    /// The active faults.
    var obstacles = Obstacles()
    var downNodes = NodeSet()
    /// The latest restart of each node that has had one, oldest first.
    var restarts: [Restart] = []
    /// The number of values that existed when a fault last ended or changed; 0 unless the effects
    /// of faults outlast them. See `accept`.
    var valueCountAtLastFault = 0

    /// The longest latency, with some tolerance, of the values under the present settings that have
    /// met no fault; nil if there is none.
    private(set) var usualLatency: TimeSpan?
    /// The number of times that `routes` has changed.
    private(set) var routeVersion = 0
    private var entries = ValueTable<Entry?>()

    /// The latest result of `routeMap(from:)`, while the routes stay the same.
    private var cachedMap: RouteMap?
    /// The cache that the network model uses to look up the latency of a link.
    var latencyCache = RouteCache()

    init(nodeCount: Int) { self.nodeCount = nodeCount }

    // MARK: Values

    /// Records that a node has accepted a new value.
    mutating func accept(_ spread: ValueSpread, _ ledger: SpreadLedger) {
        markBlockedNodes(of: spread, at: spread.acceptedAt)

        // Nodes with a failure detector avoid their lost peers even after a fault. That counts as
        // an untraced fault for new values, until the values from the time of the fault are
        // complete. Other aftereffects of a fault are ignored. `firstOpen` is the first value that
        // a live node may lack.
        let areNodesRecovering = ledger.firstOpen < valueCountAtLastFault
        if areNodesRecovering { setDeadline(of: spread) }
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
        var isLate = false
        update(spread.value) { [carrier] entry in
            wasWaiting = entry.isWaiting(node)
            let hasEscapedFault = carrier.sentAt < entry.blockedSince && !wasStoppedSinceSending
            let wasHeldUp = wasWaiting && !hasEscapedFault

            let isOverdue = entry.dueTime(at: node) < instant
            let isLateRepair = carrier.kind != .dissemination && entry.repairsAreLateAfter < instant
            let isFromLateNode = if let source { entry.late.contains(source) } else { false }

            isLate = hasCrashed || isOverdue || isLateRepair || isFromLateNode || wasHeldUp
            entry.recordDelivery(to: node, isLate: isLate, at: instant)
        }

        if wasWaiting, !isLate { freeNodes(behind: node, waitingFor: spread) }
        return isLate
    }

    /// Ends the wait of the nodes that `node` can reach. `node` was waiting, yet is on time, so an
    /// earlier message has taken the value past the fault.
    private mutating func freeNodes(behind node: NodeID, waitingFor spread: ValueSpread) {
        let freed = routeMap(from: spread.origin).reach(from: NodeSet([node]), despite: obstacles)
        update(spread.value) {
            $0.blocked = $0.blocked.subtracting(freed)
            $0.delayed = $0.delayed.subtracting(freed)
        }
    }

    // MARK: Queries

    /// Returns the nodes at which a delivery of `value` was late.
    func lateNodes(of value: ValueID) -> NodeSet { self[value]?.late ?? NodeSet() }

    /// Returns the nodes that lack a value, and to which a fault holds it up at `now`. Its
    /// `state` is *stranded* if the value has stopped, is blocked, or waits for a repair.
    func heldUpNodes(of spread: ValueSpread, in state: ValueState, at now: Instant) -> NodeSet {
        var nodes = crashedNodes(for: spread)
        if let entry = self[spread.value] {
            // For one hop after a fault begins, a message that was under way may still take the
            // value past the fault. The waiting nodes do not count as held up until then.
            let wasSpreadingBeforeFault = entry.blockedSince > spread.acceptedAt
            let isFaultRecent = entry.blockedSince > now - routes.hopTime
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
    func crashedNodes(for spread: ValueSpread) -> NodeSet {
        let restarted = restarts.reversed().prefix { $0.at > spread.acceptedAt }
            .reduce(NodeSet()) { $0.union($1.nodes) }
        return restarted.subtracting(self[spread.value]?.spared ?? NodeSet()).union(downNodes)
    }

    // MARK: Entries and routes

    /// The entry of `value`; nil if the value has met no fault.
    subscript(value: ValueID) -> Entry? {
        value.index < entries.count ? entries[value.index] : nil
    }

    private func hasMetFault(_ value: ValueID) -> Bool { self[value] != nil }

    /// Changes the entry of `value`, and creates the entry first if there is none.
    mutating func update(_ value: ValueID, _ change: (inout Entry) -> Void) {
        while entries.count <= value.index { entries.append(nil) }
        entries.update(value.index) { stored in
            var entry = stored.take() ?? Entry()
            change(&entry)
            stored = entry
        }
    }

    mutating func routeMap(from origin: NodeID) -> RouteMap {
        if let cachedMap, cachedMap.origin == origin { return cachedMap }
        let map = RouteMap(routes, from: origin, nodeCount: nodeCount)
        cachedMap = map
        return map
    }
}

extension NetworkModel {
    /// Returns the time by which a message may be slower than expected without counting as late:
    /// half of the link's `latency`, plus the usual jitter.
    func tolerance(onLinkOf latency: TimeSpan) -> TimeSpan {
        .microseconds(latency.microseconds / 2) + delivery.longestUsualDelay
    }
}
