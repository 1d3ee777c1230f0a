/// A node that reports new values to a leader, the hub, which relays them to all nodes in batches.
///
/// The hub tells each node how long its last report waited, so that the next can arrive just before
/// a batch. A value thus waits for at most one interval in total. Per interval, the hub sends n-1
/// messages and receives at most as many.
///
/// Failover: if the hub is silent, the next responsive node takes over, and the highest term wins.
/// A node that has missed values sends its version vector with its next report. A restarted node
/// announces itself, because it may have been the hub. A value is lost if its origin crashes before
/// reporting it, unless nodes are durable.
///
/// Only an outstanding report times out, so a node without new values never notices that it has
/// lost the hub. Lasting faults therefore need anti-entropy, such as a `VectorExchange`.
struct HubNode: DisseminationStrategy {
    let id: NodeID
    let nodeCount: Int
    /// The time between two batches of the hub.
    private(set) var interval = TimeSpan.zero
    var log = OriginLog()
    var leadership = Leadership(term: 0, hub: NodeID(0))
    /// The time at which the node began to follow this hub.
    var followingSince = Instant.zero
    /// The entries for the next batch or report.
    var pending: [SequencedValue] = []
    var sendingTime: Instant?
    var announcement = RestartAnnouncement()
    /// Nil unless anti-entropy compares version vectors.
    var vectorExchange: VectorExchange?

    // MARK: Hub

    var batchCount = 0
    var latestBatch: Instant?
    /// The reports since the latest batch.
    var reports: [(source: NodeID, number: Int, arrival: Instant)] = []

    // MARK: Spoke

    /// The reported entries that no batch or reply has acknowledged.
    var unacknowledged: [SequencedValue] = []
    var latestReport: Instant?
    /// The number of consecutive reports that timed out.
    var failureCount = 0
    /// The round-trip time to the hub; a guess until the hub has said how long a report waited.
    var roundTrip = initialRoundTrip
    /// The arrival of the hub's latest batch.
    var lastHeartbeat: Instant?
    /// True if the latest batch, sent or received, was an empty heartbeat.
    var isQuiet = false
    var gaps = BatchGaps()
    /// True if the node has asked the hub to compare vectors, and awaits the reply.
    var isComparing = false
    /// The time since which reports have been unacknowledged; nil if none is outstanding.
    var waitingSince: Instant?
    /// True if the hub is silent, and this node will take over unless another node does first.
    var isSuccessor = false

    /// The time for which a hub waits for other reports after the first one.
    static let margin = TimeSpan.milliseconds(20)
    static let initialRoundTrip = TimeSpan.milliseconds(250)
    /// The number of pending entries that triggers an early send.
    private static let largestBatch = 4_096
    /// The time between two heartbeats: batches without values.
    var quietInterval: TimeSpan { max(.seconds(3), interval * 2) }

    enum Timer {
        static let sending = firstStrategyTimer
        static let timeout = firstStrategyTimer + 1
        static let announcement = firstStrategyTimer + 2
    }

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        self.nodeCount = nodeCount
        adoptSettings(of: broadcastProtocol)
    }

    private mutating func adoptSettings(of broadcastProtocol: BroadcastProtocol) {
        interval = broadcastProtocol.batching.interval ?? .zero
        if broadcastProtocol.antiEntropy?.usesVectors != true {
            vectorExchange = nil
        } else if !exchangesVectors {
            vectorExchange = VectorExchange(id: id, nodeCount: nodeCount, log: log)
        }
    }

    var isHub: Bool { leadership.hub == id }

    var exchangesVectors: Bool { vectorExchange != nil }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        NodeReport(
            fields: [
                ProtocolField("hub", .nodes([leadership.hub])),
                ProtocolField("term", .number(Double(leadership.term))),
            ], links: leadership.links(of: id, nodeCount: nodeCount))
    }

    mutating func start(on host: inout some NodeHost) {
        followingSince = host.now
        schedule(on: &host)
    }

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool {
        guard broadcastProtocol.rule == .hub else { return false }
        adoptSettings(of: broadcastProtocol)
        sendingTime = nil
        schedule(on: &host)
        return true
    }

    var unsent: [ValueID] { (unacknowledged + pending).map(\.value) }

    var estimatedBytes: Int {
        log.estimatedBytes + pending.bufferBytes + unacknowledged.bufferBytes
            + (vectorExchange?.estimatedBytes ?? 0)
    }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        let storedNumber = host.sequenceNumber(ofStored: value)
        let entry = log.write(value, at: id, now: host.now, storedNumber: storedNumber)
        vectorExchange?.record(entry)
        pending.append(entry)
        schedule(on: &host)
    }

    // MARK: Sending

    /// Schedules the next message, unless an earlier send is already scheduled.
    mutating func schedule(on host: inout some NodeHost) {
        let next =
            isHub ? batchTime(host.now) : reportTime(host.now, headStart: host.headStart)
        guard let time = next else { return }
        if let sendingTime, sendingTime <= time { return }
        sendingTime = time
        host.set(Timer.sending, at: time)
    }

    private func batchTime(_ now: Instant) -> Instant {
        let latest = latestBatch ?? now
        if pending.isEmpty { return latest + quietInterval }
        if pending.count >= Self.largestBatch { return now }
        let next = now + min(Self.margin, interval)
        return latestBatch == nil || isQuiet ? next : max(next, latest + interval)
    }

    /// Returns when to send a report so that it arrives just before a batch; nil if none is needed.
    private func reportTime(_ now: Instant, headStart: TimeSpan) -> Instant? {
        guard !pending.isEmpty || wantsToCompare else { return nil }
        if pending.count >= Self.largestBatch { return now }
        let pause = isQuiet ? Self.margin : max(interval / 2, Self.margin)
        let earliest = latestReport.map { max(now, $0 + pause) } ?? now
        // Report as early as possible if the hub's phase is unknown or the hub is silent.
        guard let lastHeartbeat, !isQuiet, interval > .zero,
            now < lastHeartbeat + interval + roundTrip
        else {
            return earliest
        }
        let lead = roundTrip + Self.margin + headStart
        let late = (earliest + lead - lastHeartbeat).microseconds % interval.microseconds
        return earliest + (late > 0 ? interval - .microseconds(late) : .zero)
    }

    private var wantsToCompare: Bool {
        let isRetrying = failureCount > 0 && !(exchangesVectors && pending.isEmpty)
        return !isComparing && (!gaps.areClosed || isRetrying)
    }

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        if timer == Timer.timeout { return handleTimeout(on: &host) }
        if timer == Timer.announcement, announcement.hasBegun { return sendHellos(on: &host) }
        sendingTime = nil
        if isHub { sendBatch(on: &host) } else { sendReport(on: &host) }
        schedule(on: &host)
    }

    mutating func sendBatch(on host: inout some NodeHost) {
        let now = host.now
        isQuiet = pending.isEmpty
        let batch = HubMessage.Batch(
            number: batchCount, fingerprint: isQuiet ? log.vector.fingerprint : 0,
            receipts: reports.map { source, number, arrival in
                HubMessage.Receipt(source: source, reportNumber: number, wait: now - arrival)
            })
        let content = message(.batch(batch), carrying: pending)
        for node in (0..<nodeCount).lazy.map(NodeID.init) where node != id {
            host.send(content, to: node)
        }

        pending = []
        reports = []
        batchCount += 1
        latestBatch = now
    }

    private mutating func sendReport(on host: inout some NodeHost) {
        let compares = wantsToCompare
        guard !pending.isEmpty || compares else { return }
        // If batches arrive but reports do not reach the hub, route them through another node.
        let detour = NodeID((id.index + failureCount) % nodeCount)
        let receiver = failureCount > 1 && detour != id ? detour : leadership.hub
        let report = HubMessage.Report(
            number: Self.number(ofReportAt: host.now), request: compares ? log.vector : nil)
        host.send(message(.report(report), carrying: pending), to: receiver)

        unacknowledged += pending
        pending = []
        latestReport = host.now
        isComparing = isComparing || compares
        if waitingSince == nil { wait(on: &host) }
    }

    /// Returns the number of a report. It is unique for the node, even across restarts.
    static func number(ofReportAt time: Instant) -> Int { Int(time.microseconds) }

    func message(_ body: HubMessage.Body, carrying entries: [SequencedValue] = [])
        -> Message.Content
    {
        HubMessage.content(body, carrying: entries, under: leadership)
    }

    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool {
        vectorExchange?.begin(with: peers, log: log, on: &host)
        return exchangesVectors
    }
}

extension DisseminationRule {
    /// The rule of `HubNode`.
    package static let hub = DisseminationRule(
        traits: ProtocolTraits(
            name: "hub", routing: .own(.star), strategyType: { _ in HubNode.self },
            sending: .init(knowsAllNodes: true, schedulesBatches: { _ in true }),
            recovery: .init(
                isBuiltIn: true, carriesOrigins: true, pushesToSilentPeers: true,
                announcesRestarts: true),
            reporting: .init(monitor: HubMonitor()),
            wording: .init(
                summary: "to one node, which tells all others",
                ownRepair: "compare vectors with the hub")))
}
