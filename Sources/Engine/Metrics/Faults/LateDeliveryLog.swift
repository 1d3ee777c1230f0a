/// The record of the deliveries that faults have made late. Only a watched run, such as the
/// dashboard's, keeps this log.
///
/// Latency alone cannot tell what is late: a second is slow for a flood, and fast for an epidemic.
/// The log therefore follows causes. A delivery to a node is *late* if it comes after the time at
/// which it was due without faults, and
///
/// * a fault has held the value up on all of its routes to the node;
/// * a fault has dropped a copy for the node that would have arrived sooner;
/// * the node has lost or missed the value in a crash; or
/// * the node gets the value from a node that was late.
///
/// Sometimes the log cannot tell which nodes a fault delays, as when nodes choose their peers at
/// random. It then gives the value a *deadline*: a time after which its deliveries count as late.
///
/// This file records the faults, keeps an `Entry` for each value that they affect, and sets the
/// deadlines. `LateDeliveryLog+BlockedNodes.swift` finds the nodes behind a fault, and
/// `LateDeliveryLog+Verdicts.swift` decides what is late or missing.
struct LateDeliveryLog: Sendable {
    /// Nodes that restarted at the same time.
    struct Restart: Sendable {
        let nodes: NodeSet
        let at: Instant
    }

    /// The cluster updates the routes before a fault or a broadcast is recorded.
    var routes = Routes() {
        didSet {
            guard routes != oldValue else { return }
            routeVersion += 1
            cachedMaps = [:]
        }
    }

    /// The message that a node is receiving now. It is set before the deliveries of the message's
    /// values are judged.
    var messageBeingDelivered = (sentAt: Instant.zero, kind: Message.Kind.dissemination)

    let nodeCount: Int
    private(set) var obstacles = Obstacles()
    /// The sum of the delays of the active clogs.
    private var clogDelay = TimeSpan.zero
    /// The time by which all messages have arrived that earlier clogs have delayed.
    private var lastCloggedArrival = Instant.zero
    private(set) var downNodes = NodeSet()
    /// The latest restart of each node that has had one, oldest first.
    private(set) var restarts: [Restart] = []
    /// The number of values that existed when the latest recovery began; 0 before the first.
    ///
    /// A *recovery* here is the time after a fault in which nodes with a failure detector still
    /// avoid the peers that they have declared dead. A value can then be slow although no node is
    /// blocked, so each new value gets an overall deadline. The log assumes that a recovery lasts
    /// until these values have reached every live node.
    private var valueCountAtRecoveryStart = 0

    /// The longest time that a value unaffected by faults has taken to reach every live node, plus
    /// a tolerance; nil until there is such a value under the present settings. A deadline gives a
    /// value this much time.
    private var usualLatency: TimeSpan?
    /// The number of times that `routes` has changed.
    private(set) var routeVersion = 0
    private var entries = ValueTable<Entry?>()
    /// The values that have an entry. Asking `entries` would copy it, for each delivery.
    private var affectedValues = ValueSet()

    /// The latest results of `routeMap(from:)`, while the routes stay the same.
    private var cachedMaps: [NodeID: RouteMap] = [:]
    /// The most nodes in all those maps together.
    private static let maxCachedNodeCount = 250_000
    /// The cache that the network model uses to look up the latency of a link.
    private var latencyCache = RouteCache()

    init(nodeCount: Int) { self.nodeCount = nodeCount }

    // MARK: New values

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

    private func isRecovering(_ ledger: SpreadLedger) -> Bool {
        // Values are numbered from 0. If 40 existed at the start, the recovery waits for 0...39.
        ledger.firstPossiblyIncomplete < valueCountAtRecoveryStart
    }

    // MARK: Changes of the faults

    /// Records the start or the end of a cut, a clog or a node's outage, and ignores other events.
    /// For a crash or a restart, update `ledger` first.
    mutating func record(_ event: TraceEvent, at instant: Instant, _ ledger: SpreadLedger) {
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

    // MARK: Deadlines

    // Suppose that a value travels along n0 → n1 → n2, and the message from n0 to n1 is dropped.
    // The receiver, n1, gets a deadline: that message's expected arrival, plus a tolerance.
    //
    // The drop delays n2 as well. The log accounts for that in one of two ways:
    //
    // * If the cause is a lasting fault, such as a cut, and the log knows the exact routes that
    //   values take, n2 needs no deadline. `markBlockedNodes` finds it by following the routes.
    // * If the message was randomly lost, or the exact routes are unknown, the log falls back on
    //   two deadlines for all nodes. The *overall deadline* is the time when the value would
    //   usually have reached them all. The *repair deadline* is the same time as n1's deadline, but
    //   applies only to repairs.
    //
    // If nodes send to random peers, n2 never depended on n1. It is late only if n1 passes the
    // value on to it.

    /// Records that `message` will never arrive, and sets deadlines for those of its values that
    /// the receiver lacks.
    mutating func recordDrop(
        of message: Message, _ reason: DropReason, over network: NetworkModel,
        _ ledger: SpreadLedger
    ) {
        // Ignore a node's whole set, as in anti-entropy: a later round usually makes up for it.
        if case .all = message.content.payload { return }
        let receiver = message.destination
        // Services are numbered after the nodes.
        let isBetweenNodes = max(message.source, receiver).index < nodeCount
        guard isBetweenNodes else { return }

        let values = message.content.values.filter {
            $0.index < ledger.valueCount && !ledger.holders(of: $0).contains(receiver)
        }
        guard !values.isEmpty else { return }

        let latency = network.latency(
            from: message.source, to: receiver, routes: &latencyCache
        ).mean
        let expectedArrival = message.sentAt + latency + network.tolerance(onLinkOf: latency)

        let isRandomLoss = reason == .lost
        let needsDeadlinesForAllNodes = routes.hasKnownLinks && (isRandomLoss || !routes.areExact)

        for value in values {
            let spread = ledger.spread(of: value)
            setDroppedCopyDeadline(of: spread, at: receiver, to: expectedArrival)
            if needsDeadlinesForAllNodes {
                setOverallDeadline(of: spread)
                setRepairDeadline(of: spread, to: expectedArrival)
            }
        }
    }

    // Each of the following methods keeps the existing deadline if that is earlier.

    private mutating func setDroppedCopyDeadline(
        of spread: ValueSpread, at receiver: NodeID, to deadline: Instant
    ) {
        update(spread) { entry in
            let existing = entry.droppedCopyDeadlines[receiver] ?? deadline
            entry.droppedCopyDeadlines[receiver] = min(existing, deadline)
        }
    }

    /// Makes a value's arrivals late if they take longer than the `usualLatency`. While that time
    /// is unknown, there is no limit. For a predictable flood, the due times alone decide.
    mutating func setOverallDeadline(of spread: ValueSpread) {
        let allowance = routes.arePredictable ? .zero : usualLatency
        let deadline = allowance.map { spread.acceptedAt + $0 } ?? .distantFuture
        update(spread) { $0.overallDeadline = min($0.overallDeadline, deadline) }
    }

    /// Makes the arrivals of a value late if a repair brings them after `deadline`.
    mutating func setRepairDeadline(of spread: ValueSpread, to deadline: Instant) {
        // In some protocols, anti-entropy is the normal way to spread values, and no sign of delay.
        guard routes.countsAntiEntropyAsRepair else { return }
        update(spread) { $0.repairDeadline = min($0.repairDeadline, deadline) }
    }

    // MARK: The usual latency

    /// Records that a value has reached every live node after `latency`. If no fault has affected
    /// it, its latency counts towards `usualLatency`.
    mutating func recordCompletion(
        _ value: ValueID, after latency: TimeSpan, over network: NetworkModel
    ) {
        guard !isAffectedByFault(value) else { return }

        // Each link has its own tolerance. The smallest, that of the fastest link, is added once.
        let fastestLinkLatency = network.meanLatencies.lowerBound
        let smallestTolerance = network.tolerance(onLinkOf: fastestLinkLatency)
        usualLatency = max(usualLatency ?? .zero, latency + smallestTolerance)
    }

    /// Frees most of the due times of a value that has reached every live node.
    mutating func forgetDueTimes(of value: ValueID) {
        guard isAffectedByFault(value) else { return }
        entries.update(value.index) { $0?.dueTimes.forgetHops() }
    }

    /// Forgets the usual latency, because the settings have changed.
    mutating func resetUsualLatency() { usualLatency = nil }

    // MARK: Entries and routes

    /// The entry of `value`; nil if no fault has affected the value.
    subscript(value: ValueID) -> Entry? {
        value.index < entries.count ? entries[value.index] : nil
    }

    func isAffectedByFault(_ value: ValueID) -> Bool { affectedValues.contains(value) }

    /// Changes the entry of a value, and creates the entry first if there is none.
    mutating func update(_ spread: ValueSpread, _ change: (inout Entry) -> Void) {
        if !isAffectedByFault(spread.value) { addEntry(for: spread) }
        entries.update(spread.value.index) { stored in
            guard var entry = stored.take() else { return }
            change(&entry)
            stored = entry
        }
    }

    private mutating func addEntry(for spread: ValueSpread) {
        let map = routeMap(from: spread.origin)
        let dueTimes = DueTimes(of: spread, over: map, routes, usualLatency: usualLatency)
        while entries.count <= spread.value.index { entries.append(nil) }
        entries.update(spread.value.index) { $0 = Entry(dueTimes: dueTimes) }
        _ = affectedValues.insert(spread.value)
    }

    /// Returns the routes of the values that begin at `origin`. O(links), unless they are cached.
    mutating func routeMap(from origin: NodeID) -> RouteMap {
        if let cached = cachedMaps[origin] { return cached }
        if cachedMaps.count * nodeCount >= Self.maxCachedNodeCount { cachedMaps = [:] }

        let map = RouteMap(routes, from: origin, nodeCount: nodeCount)
        cachedMaps[origin] = map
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
