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
/// Sometimes the log cannot tell which nodes a fault delays, as when a message is lost or peers are
/// chosen at random. It then falls back on time limits, such as the `usualLatency`. It does not
/// trace the `delay` command for a single message, nor any effect of an ended fault on new values
/// other than that of `valueCountAtLastFaultChange`.
///
/// This file has the log's state: the active faults, and an `Entry` for each value that a fault has
/// affected. The extensions record the faults and judge the deliveries.
///
/// The log costs one search of the graph for each value that starts during a fault, and for each
/// incomplete value when a fault begins or ends. Only a watched run, such as the dashboard's, keeps
/// it.
struct LateDeliveryLog: Sendable {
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

    /// The message that brought the values whose deliveries are judged next. The cluster sets it.
    var messageBeingDelivered = (sentAt: Instant.zero, kind: Message.Kind.dissemination)

    let nodeCount: Int
    /// The active faults.
    var obstacles = Obstacles()
    var downNodes = NodeSet()
    /// The latest restart of each node that has had one, oldest first.
    var restarts: [Restart] = []
    /// The number of values that existed when a fault last ended or changed; 0 unless the nodes
    /// have a failure detector. Such nodes keep avoiding the peers that they have declared dead. So
    /// until these values have reached every live node, new values get a time limit too.
    var valueCountAtLastFaultChange = 0

    /// The longest latency, with some tolerance, of the values under the present settings that no
    /// fault has affected; nil if there is none.
    private(set) var usualLatency: TimeSpan?
    /// The number of times that `routes` has changed.
    private(set) var routeVersion = 0
    private var entries = ValueTable<Entry?>()

    /// The latest result of `routeMap(from:)`, while the routes stay the same.
    private var cachedMap: RouteMap?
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
        let tolerance = network.tolerance(onLinkOf: network.meanLatencies.lowerBound)
        usualLatency = max(usualLatency ?? .zero, latency + tolerance)
    }

    /// Forgets the usual latency, because the settings have changed.
    mutating func resetUsualLatency() { usualLatency = nil }

    // MARK: Entries and routes

    /// The entry of `value`; nil if no fault has affected the value.
    subscript(value: ValueID) -> Entry? {
        value.index < entries.count ? entries[value.index] : nil
    }

    func isAffectedByFault(_ value: ValueID) -> Bool { self[value] != nil }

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
