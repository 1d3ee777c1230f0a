/// The record of the deliveries that faults have made late, for the dashboard. A *delivery* is the
/// arrival of one value at one node. Only a watched run, such as the dashboard's, keeps this log.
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
/// This file has the log's state: the active faults, and an `Entry` for each value that a fault has
/// affected. The extensions record the faults and judge the deliveries.
struct LateDeliveryLog: Sendable {
    /// Nodes that restarted at the same time.
    struct Restart: Sendable {
        let nodes: NodeSet
        let at: Instant
    }

    /// The paths that values take without faults. The cluster updates them before a fault or a
    /// broadcast is recorded.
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
    /// The active faults.
    var obstacles = Obstacles()
    /// The sum of the delays of the active clogs.
    var clogDelay = TimeSpan.zero
    /// The time by which all messages have arrived that earlier clogs have delayed.
    var lastCloggedArrival = Instant.zero
    var downNodes = NodeSet()
    /// The latest restart of each node that has had one, oldest first.
    var restarts: [Restart] = []
    /// The number of values that existed when the latest recovery began; 0 before the first.
    ///
    /// A *recovery* is the time after a fault in which nodes with a failure detector still avoid
    /// the peers that they have declared dead. The log assumes that it lasts until these values
    /// have reached every live node.
    var valueCountAtRecoveryStart = 0

    /// The longest time that a value unaffected by faults has taken to reach every live node, plus
    /// a tolerance; nil until there is such a value under the present settings. A deadline gives a
    /// value this much time.
    private(set) var usualLatency: TimeSpan?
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
    var latencyCache = RouteCache()

    init(nodeCount: Int) { self.nodeCount = nodeCount }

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
