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
    private(set) var log = OriginLog()
    private(set) var leadership = Leadership(term: 0, hub: NodeID(0))
    /// The time at which the node began to follow this hub.
    private var followingSince = Instant.zero
    /// The entries for the next batch or report.
    var pending: [SequencedValue] = []
    private var sendingTime: Instant?
    var announcement = RestartAnnouncement()
    /// Nil unless anti-entropy compares version vectors.
    private var vectorExchange: VectorExchange?

    // MARK: Hub

    private var batchCount = 0
    private var latestBatch: Instant?
    /// The reports since the latest batch.
    private var reports: [(source: NodeID, number: Int, arrival: Instant)] = []

    // MARK: Spoke

    /// The reported entries that no batch or reply has acknowledged.
    var unacknowledged: [SequencedValue] = []
    private var latestReport: Instant?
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
    private static let initialRoundTrip = TimeSpan.milliseconds(250)
    private static let maxRoundTrip = TimeSpan.seconds(2)
    /// The number of pending entries that triggers an early send.
    private static let largestBatch = 4_096
    /// An upper bound on the numbers in messages, so that sums cannot overflow.
    private static let numberLimit = 1 << 53
    /// The time between two heartbeats: batches without values.
    var quietInterval: TimeSpan { max(.seconds(3), interval * 2) }

    enum Timer {
        static let sending = firstStrategyTimer
        static let timeout = firstStrategyTimer + 1
        static let announcement = firstStrategyTimer + 2
    }

    static let schedulesBatches = true
    static let usesVectors = true
    static let announcesRestarts = true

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
        let comparesVectors = broadcastProtocol.antiEntropy?.usesVectors == true
        vectorExchange = comparesVectors ? VectorExchange(id: id, nodeCount: nodeCount) : nil
    }

    var isHub: Bool { leadership.hub == id }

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
    }

    mutating func take(_ value: ValueID, on host: inout some NodeHost) {
        pending.append(log.write(value, at: id, now: host.now))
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
        !isComparing && (!gaps.areClosed || failureCount > 0)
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
    private static func number(ofReportAt time: Instant) -> Int { Int(time.microseconds) }

    func message(_ body: HubMessage.Body, carrying entries: [SequencedValue] = [])
        -> Message.Content
    {
        HubMessage.content(body, carrying: entries, under: leadership)
    }

    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool {
        vectorExchange?.begin(with: peers, log: log, on: &host)
        return vectorExchange != nil
    }

    // MARK: Receiving

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        let isInRange = controlMessage.numbers.allSatisfy((0..<Self.numberLimit).contains)
        let isExchange =
            vectorExchange != nil && VectorMessage.Verb(rawValue: controlMessage.verb) != nil

        if isInRange, isExchange,
            let message = VectorMessage(controlMessage, carrying: values, nodeCount: nodeCount)
        {
            receive(message, from: source, on: &host)
        } else if isInRange,
            let message = HubMessage(controlMessage, carrying: values, nodeCount: nodeCount)
        {
            receive(message, from: source, on: &host)
        } else {
            // The message is from another program, so this node becomes the origin of its values.
            for value in values where host.learn(value, from: source) { take(value, on: &host) }
        }
    }

    private mutating func receive(
        _ message: VectorMessage, from source: NodeID, on host: inout some NodeHost
    ) {
        if case .tell(let entries, _) = message {
            learn(entries, from: source, relays: isHub, on: &host)
        }
        vectorExchange?.answer(message, from: source, log: log, on: &host)
        if isHub { schedule(on: &host) }
    }

    private mutating func receive(
        _ message: HubMessage, from source: NodeID, on host: inout some NodeHost
    ) {
        follow(message.leadership, on: &host)
        learn(message.entries, from: source, relays: isHub || message.isReport, on: &host)

        switch message.body {
        case .report(let report): receiveReport(report, from: source, on: &host)
        case .batch(let batch):
            if source == leadership.hub { receiveBatch(batch, of: message.entries, on: &host) }
        case .answer(let answer): receiveAnswer(answer, from: source, on: &host)
        case .hello: receiveHello(from: source, on: &host)
        case .welcome: announcement.acknowledge(by: source)
        case nil: break
        }
        schedule(on: &host)
    }

    private mutating func learn(
        _ entries: [SequencedValue], from source: NodeID, relays: Bool,
        on host: inout some NodeHost
    ) {
        for entry in entries where log.insert(entry) {
            _ = host.learn(entry.value, from: source)
            if relays { pending.append(entry) }
        }
    }

    /// Follows another hub if it outranks the current hub.
    mutating func follow(_ other: Leadership, on host: inout some NodeHost) {
        guard other > leadership else { return }
        leadership = other
        followingSince = host.now
        // It is unknown which nodes received the previous hub's batches.
        gaps = BatchGaps(isUncertain: true)
        (roundTrip, lastHeartbeat) = (Self.initialRoundTrip, nil)
        (batchCount, latestBatch, reports, isQuiet) = (0, nil, [], false)
        pending = unacknowledged + pending
        unacknowledged = []
        sendingTime = nil
        isComparing = false
        stopWaiting(on: &host)
    }

    private mutating func receiveReport(
        _ report: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        reports.append((source, report.number, host.now))
        guard let vector = report.request else { return }

        let answer = HubMessage.Report(number: report.number, request: log.request(for: vector))
        host.send(message(.answer(answer), carrying: log.entries(missingFrom: vector)), to: source)
    }

    /// Stops reporting the `entries` of a batch.
    private mutating func acknowledge(_ entries: [SequencedValue]) {
        guard !unacknowledged.isEmpty || !pending.isEmpty else { return }
        var relayed = VersionVector()
        for entry in entries { _ = relayed.insert(entry.number, of: entry.origin) }

        unacknowledged.removeAll(where: relayed.contains)
        // An exchange can overtake a report, and the hub would not relay its entries again.
        if vectorExchange != nil { pending.removeAll(where: relayed.contains) }
    }

    private mutating func receiveBatch(
        _ batch: HubMessage.Batch, of entries: [SequencedValue], on host: inout some NodeHost
    ) {
        gaps.note(batch.number)
        let oldest = unacknowledged.first
        acknowledge(entries)

        var isReceived = false
        for receipt in batch.receipts where receipt.source == id {
            guard let latestReport, receipt.reportNumber == Self.number(ofReportAt: latestReport)
            else { continue }
            isReceived = true
            // Cap the sample: the batch may have waited while this node was paused.
            let elapsed: TimeSpan = host.now - latestReport
            let time = min(elapsed - receipt.wait, Self.maxRoundTrip)
            // A late report waits a whole interval, so raise the estimate fast and lower it slowly.
            roundTrip = time > roundTrip ? time : (roundTrip * 3 + time) / 4
        }
        if !isReceived, let latestReport, host.now > latestReport + roundTrip + Self.margin * 2 {
            // The latest report was lost, unless an earlier batch acknowledged it. Retry the rest.
            pending = unacknowledged + pending
            unacknowledged = []
        }
        if entries.isEmpty {
            // A heartbeat means that the hub has relayed every report that it received.
            if batch.fingerprint == log.vector.fingerprint {
                (unacknowledged, gaps.isUncertain) = ([], false)
            } else {
                gaps.isUncertain = true
            }
        }
        (lastHeartbeat, isQuiet) = (host.now, entries.isEmpty)
        isSuccessor = false
        if unacknowledged.isEmpty && !isComparing {
            stopWaiting(on: &host)
        } else if unacknowledged.first != oldest {
            wait(on: &host)
        }
        // The hub's phase may have changed.
        sendingTime = nil
    }

    private mutating func receiveAnswer(
        _ answer: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        // Ignore replies to reports from before a change of hub or a restart: they are stale.
        guard answer.number >= Self.number(ofReportAt: followingSince) else { return }

        (unacknowledged, isComparing) = ([], false)
        if source == leadership.hub {
            gaps.close()
            stopWaiting(on: &host)
        }
        if let vector = answer.request { pending = log.entries(missingFrom: vector) }
    }
}
