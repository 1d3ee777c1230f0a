/// A node that reports new values to a leader, the hub, which relays them to all nodes in batches.
/// Every other node is a spoke.
///
///     spoke ── report: its clients' new values ───────────────────▶ hub
///     spoke ◀─ batch: all new values, and a receipt per report ──── hub, to every spoke
///
/// A receipt says how long the report waited at the hub. From that, the spoke works out the round
/// trip, and times its next report to arrive just before a batch. A value thus waits for about one
/// `batchInterval` rather than two. An idle hub sends heartbeats, which are batches without values.
/// In a cluster of n nodes, each batch costs the hub n-1 messages.
///
/// An entry is a value with its origin and sequence number. At a spoke, a client's entry is first
/// queued, and then unacknowledged from its report until it comes back in a batch. If the report
/// seems lost, the entry is queued again.
///
/// There are three kinds of recovery:
///
/// - A spoke that has missed values "compares": its next report includes its version vector, and
///   the hub answers with the entries that it lacks. It also compares if one of its
///   `PendingConfirmations` is overdue.
/// - If the hub falls silent, a spoke takes over. Each takeover raises a number, the term, and all
///   nodes follow the hub with the highest term.
/// - A restarted node announces itself to all nodes, because it may have been the hub.
///
/// Only an outstanding report times out, so a node with nothing to report does not notice that it
/// has lost the hub. Lasting faults therefore need anti-entropy, such as a `VectorExchange`.
///
/// A queued value is lost if its origin crashes, unless nodes store values durably. With the
/// setting `handOff`, a client's value therefore leaves its origin at once.
///
/// The node has the entries, and dispatches messages and timers. Each role has its own state:
/// `BatchSeries` for the hub, and `Spoke`, which also runs the comparisons and the failover.
struct HubNode: DisseminationStrategy {
    enum Timer {
        /// The next batch or report is due.
        static let sending = firstStrategyTimer
        /// A report is overdue, or it is this node's turn to take over from a silent hub.
        static let timeout = firstStrategyTimer + 1
        /// The next nodes are to be told of this node's restart.
        static let announcement = firstStrategyTimer + 2
    }

    /// An upper bound on the numbers in messages, so that sums cannot overflow.
    private static let numberLimit = 1 << 53

    private let id: NodeID
    private let nodeCount: Int
    private(set) var log = OriginLog()
    /// The entries for the next batch or report.
    private var queuedEntries: [SequencedValue] = []
    /// The planned time of the next batch or report; nil if there is no plan.
    private var nextSendTime: Instant?
    private var batches = BatchSeries()
    private var spoke: Spoke
    private var restartAnnouncement = RestartAnnouncement()
    /// Nil unless the anti-entropy compares version vectors.
    private var vectorExchange: VectorExchange?

    /// The hub that the node follows, which may be the node itself.
    var leadership: Leadership { spoke.leadership }

    var isHub: Bool { leadership.hub == id }

    private var settings: HubSettings { spoke.settings }

    // MARK: Life cycle

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        self.nodeCount = nodeCount
        spoke = Spoke(id: id, nodeCount: nodeCount, settings: HubSettings(broadcastProtocol))
        updateVectorExchange()
    }

    /// Turns the anti-entropy on or off. An existing `vectorExchange` is kept, together with what
    /// it knows about the peers.
    private mutating func updateVectorExchange() {
        if !settings.hasVectorAntiEntropy {
            vectorExchange = nil
        } else if vectorExchange == nil {
            vectorExchange = VectorExchange(id: id, nodeCount: nodeCount, log: log)
        }
    }

    mutating func start(on host: inout some NodeHost) {
        spoke.start(at: host.now)
        scheduleNextSend(on: &host)
    }

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool {
        guard broadcastProtocol.rule.name == DisseminationRule.hub.name else { return false }
        spoke.settings = HubSettings(broadcastProtocol)
        updateVectorExchange()

        // The interval may have changed, so plan the next message afresh.
        forgetNextSendTime()
        scheduleNextSend(on: &host)
        return true
    }

    /// Handles a `Timer`, or a timer that the previous protocol has left behind at a switch.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        // A node that has not begun to announce a restart cannot have set that timer itself.
        let isOwnAnnouncementTimer = timer == Timer.announcement && restartAnnouncement.hasBegun

        if timer == Timer.timeout {
            handleTimeout(on: &host)
        } else if isOwnAnnouncementTimer {
            sendRestartAnnouncements(on: &host)
        } else {
            // This is `Timer.sending`, or a timer of the previous protocol.
            sendBatchOrReport(on: &host)
        }
    }

    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool {
        vectorExchange?.beginRound(with: peers, log: log, on: &host)
        return settings.hasVectorAntiEntropy
    }

    // MARK: Inspection

    /// Describes the node to the user. This is unrelated to the reports that spokes send.
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        NodeReport(
            fields: [
                ProtocolField("hub", .nodes([leadership.hub])),
                ProtocolField("term", .number(Double(leadership.term))),
            ], links: leadership.links(of: id, nodeCount: nodeCount))
    }

    var unsent: [ValueID] { (spoke.unacknowledged + queuedEntries).map(\.value) }

    var queuedCount: Int { queuedEntries.count }

    var estimatedBytes: Int {
        log.estimatedBytes + queuedEntries.bufferBytes + spoke.estimatedBytes
            + (vectorExchange?.estimatedBytes ?? 0)
    }

    // MARK: Sending

    /// Makes this node the origin of `value`, and queues it for the next batch or report.
    ///
    /// Only values without a known origin come here, such as those of clients. The entries in
    /// reports and batches keep their origins, and bypass this method.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        // If the node kept the value on disk through a restart, the host supplies its sequence
        // number, so that each further restart does not make a new entry of it.
        let storedNumber = host.sequenceNumber(ofStored: value)
        let entry = log.addOwnValue(value, at: id, now: host.now, storedNumber: storedNumber)
        vectorExchange?.record(entry)
        enqueue(entry, at: host.now)

        let isOnlyCopy = source == nil && storedNumber == nil
        if settings.handsOff && isOnlyCopy { handOff(entry, on: &host) }
        scheduleNextSend(on: &host)
    }

    /// Sends a queued entry to another node now, so that it survives a crash of this node. Nothing
    /// waits for an answer, so clients are still served during a partition.
    private mutating func handOff(_ entry: SequencedValue, on host: inout some NodeHost) {
        guard isHub else { return sendBatchOrReport(on: &host) }
        guard nodeCount > 1 else { return }

        // An early batch would cost a message for each node. So the hub reports to one spoke, the
        // first in line to take over, which relays the entry like that of a detour.
        let successor = NodeID((id.index + 1) % nodeCount)
        let report = HubMessage.Report(
            number: HubMessage.Report.number(sentAt: host.now), request: nil)
        host.send(message(.report(report), carrying: [entry]), to: successor)
    }

    private mutating func enqueue(_ entry: SequencedValue, at now: Instant) {
        queuedEntries.append(entry)
        if !isHub { spoke.expectHubToGet(entry, at: now) }
    }

    private mutating func scheduleNextSend(on host: inout some NodeHost) {
        let now = host.now
        let next =
            isHub
            ? batches.nextSendTime(after: now, queuedCount: queuedCount, settings: settings)
            : spoke.nextReportTime(after: now, queuedCount: queuedCount, headStart: host.headStart)
        guard let time = next else { return }
        if let nextSendTime, nextSendTime <= time { return }
        nextSendTime = time
        host.set(Timer.sending, at: time)
    }

    /// Lets `scheduleNextSend` choose any time, even a later one than is scheduled now.
    private mutating func forgetNextSendTime() { nextSendTime = nil }

    private mutating func sendBatchOrReport(on host: inout some NodeHost) {
        forgetNextSendTime()
        if isHub {
            sendBatch(on: &host)
        } else {
            spoke.sendReport(of: &queuedEntries, log: log, on: &host)
        }
        scheduleNextSend(on: &host)
    }

    private mutating func sendBatch(on host: inout some NodeHost) {
        let batch = batches.nextBatch(isHeartbeat: queuedEntries.isEmpty, log: log, at: host.now)
        let content = message(.batch(batch), carrying: queuedEntries)
        for node in (0..<nodeCount).lazy.map(NodeID.init) where node != id {
            host.send(content, to: node)
        }
        queuedEntries = []
    }

    private func message(_ body: HubMessage.Body, carrying entries: [SequencedValue] = [])
        -> Message.Content
    {
        HubMessage.content(body, carrying: entries, under: leadership)
    }

    // MARK: Receiving

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        let hasValidNumbers = controlMessage.numbers.allSatisfy((0..<Self.numberLimit).contains)
        let isAntiEntropy =
            settings.hasVectorAntiEntropy
            && VectorMessage.Verb(rawValue: controlMessage.verb) != nil

        if hasValidNumbers, isAntiEntropy,
            let message = VectorMessage(controlMessage, carrying: values, nodeCount: nodeCount)
        {
            receive(message, from: source, on: &host)
        } else if hasValidNumbers,
            let message = HubMessage(controlMessage, carrying: values, nodeCount: nodeCount)
        {
            receive(message, from: source, on: &host)
        } else {
            // The message is malformed, or of a protocol that this node does not run. The origins
            // of its values are unknown, so this node becomes the origin of those that are new.
            learnAndTake(values, from: source, on: &host)
        }
    }

    /// Handles a message of anti-entropy. The hub relays the entries that it learns in this way.
    private mutating func receive(
        _ message: VectorMessage, from source: NodeID, on host: inout some NodeHost
    ) {
        if case .tell(let entries, _) = message {
            learn(entries, from: source, relays: isHub, on: &host)
        }
        vectorExchange?.answer(message, from: source, log: log, on: &host)
        if isHub { scheduleNextSend(on: &host) }
    }

    private mutating func receive(
        _ message: HubMessage, from source: NodeID, on host: inout some NodeHost
    ) {
        followIfHigher(message.leadership, on: &host)

        // The hub relays all new entries. A spoke relays the entries of a report, because a node
        // that cannot reach the hub sends its report on a detour through another spoke.
        learn(message.entries, from: source, relays: isHub || message.isReport, on: &host)

        switch message.body {
        case .report(let report):
            receiveReport(report, from: source, on: &host)
        case .batch(let batch):
            guard source == leadership.hub else { break }
            spoke.receiveBatch(
                batch, of: message.entries, queue: &queuedEntries, log: log, on: &host)
            // Reports are timed by the arrival of the latest batch, so plan the next one again.
            forgetNextSendTime()
        case .answer(let answer):
            spoke.receiveAnswer(answer, from: source, queue: &queuedEntries, log: log, on: &host)
        case .hello:
            receiveHello(from: source, on: &host)
        case .welcome:
            restartAnnouncement.acknowledge(by: source)
        case nil:
            break
        }
        scheduleNextSend(on: &host)
    }

    /// Stores the entries that are new. With `relays`, they also go into the next batch or report.
    private mutating func learn(
        _ entries: [SequencedValue], from source: NodeID, relays: Bool,
        on host: inout some NodeHost
    ) {
        for entry in entries where log.insert(entry) {
            _ = host.learn(entry.value, from: source)
            vectorExchange?.record(entry)
            if relays { enqueue(entry, at: host.now) }
        }
    }

    /// The node has already stored the report's entries.
    private mutating func receiveReport(
        _ report: HubMessage.Report, from source: NodeID, on host: inout some NodeHost
    ) {
        if isHub {
            batches.recordReport(report.number, from: source, at: host.now, settings: settings)
        }
        guard let sendersVector = report.request else { return }

        // With anti-entropy, each peer has a budget of bytes, and the list is empty once that is
        // spent.
        let missing =
            vectorExchange?.serveRequest(sendersVector, of: source, log: log, on: &host)
            ?? log.entries(missingFrom: sendersVector)

        let ownRequest = log.vectorIfLackingEntries(for: sendersVector)
        let answer = HubMessage.Report(number: report.number, request: ownRequest)
        host.send(message(.answer(answer), carrying: missing), to: source)
    }

    // MARK: Changes of hub

    private mutating func followIfHigher(_ other: Leadership, on host: inout some NodeHost) {
        guard other > leadership else { return }
        spoke.follow(other, queue: &queuedEntries, on: &host)
        batches = BatchSeries()
        forgetNextSendTime()
    }

    private mutating func handleTimeout(on host: inout some NodeHost) {
        switch spoke.handleTimeout(queue: &queuedEntries, on: &host) {
        case .wait: break
        case .reportAgain: scheduleNextSend(on: &host)
        case .takeOver: takeOver(on: &host)
        }
    }

    /// Makes this node the hub of the next term. Its first batch tells the other nodes.
    private mutating func takeOver(on host: inout some NodeHost) {
        followIfHigher(Leadership(term: leadership.term + 1, hub: id), on: &host)
        sendBatch(on: &host)
        scheduleNextSend(on: &host)
    }

    // MARK: Restarts

    mutating func announceRestart(on host: inout some NodeHost) {
        restartAnnouncement.begin(at: id, nodeCount: nodeCount)
        sendRestartAnnouncements(on: &host)

        spoke.recordOwnRestart()
        scheduleNextSend(on: &host)
    }

    private mutating func sendRestartAnnouncements(on host: inout some NodeHost) {
        let receivers = restartAnnouncement.nextReceivers()
        for node in receivers { host.send(message(.hello), to: node) }
        if !receivers.isEmpty {
            host.set(Timer.announcement, at: host.now + spoke.reportTimeout * 2)
        }
    }

    private mutating func receiveHello(from source: NodeID, on host: inout some NodeHost) {
        host.send(message(.welcome), to: source)
        if source == leadership.hub { spoke.recordRestartOfHub(at: host.now) }
    }
}

extension DisseminationRule {
    /// True if a node sends a client's value to another node before it acknowledges the value.
    package static let handOff = SettingKey("hand-off", default: false)

    /// The rule of `HubNode`.
    package static let hub = DisseminationRule(
        settings: [handOff.setting()],
        traits: ProtocolTraits(
            name: "hub", routing: .fixedTopology(.star), strategyType: { _ in HubNode.self },
            sending: .init(knowsAllNodes: true, strategyTimesBatches: { _ in true }),
            recovery: .init(
                hasBuiltInFullRepair: true, carriesOrigins: true, pushesToSilentPeers: true,
                announcesRestarts: true),
            reporting: .init(monitor: HubMonitor()),
            wording: .init(
                summary: "to one node, which tells all others",
                builtInRepairPhrase: "compare vectors with the hub")))
}
