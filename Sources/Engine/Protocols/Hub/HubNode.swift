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
/// - A spoke that has missed values "compares": its next report includes its version vector, a
///   summary of the entries that it has, and the hub answers with the rest. It also
///   compares if one of its `PendingConfirmations` is overdue.
/// - If the hub falls silent, a spoke takes over. Each takeover raises a number, the term, and all
///   nodes follow the hub with the highest term.
/// - A restarted node announces itself to all nodes, because it may have been the hub.
///
/// Only an outstanding report times out, so a node with nothing to report does not notice that it
/// has lost the hub. Lasting faults therefore need anti-entropy, such as a `VectorExchange`. A
/// value is lost if its origin crashes before passing it on, unless nodes store values durably.
///
/// This file has the state. The behaviour is in the extensions, beginning with `HubNode+Sending`.
struct HubNode: DisseminationStrategy {
    let id: NodeID
    let nodeCount: Int
    /// The time between two batches of the hub.
    private(set) var batchInterval = TimeSpan.zero
    /// All entries that the node knows.
    var log = OriginLog()
    /// The hub that the node follows, which may be the node itself.
    var leadership = Leadership(term: 0, hub: NodeID(0))
    /// The time at which the node began to follow this hub.
    var followingSince = Instant.zero
    /// The entries for the next batch or report.
    var queuedEntries: [SequencedValue] = []
    /// The planned time of the next batch or report; nil if there is no plan.
    var nextSendTime: Instant?
    /// The nodes that have yet to acknowledge this node's restart.
    var restartAnnouncement = RestartAnnouncement()
    /// The anti-entropy with random peers; nil unless it compares version vectors.
    var vectorExchange: VectorExchange?
    /// True if the latest batch, sent or received, was an empty heartbeat.
    var isHubIdle = false

    // MARK: State of the hub

    /// The number of batches that the node has sent as the hub of this term.
    var batchCount = 0
    /// The time of the latest of those batches; nil before the first.
    var latestBatchSendTime: Instant?
    /// The reports since the latest batch. The next batch has a receipt for each.
    var reportsAwaitingReceipt: [(source: NodeID, number: Int, arrival: Instant)] = []

    // MARK: State of a spoke

    /// The reported entries that no batch or answer has acknowledged.
    var unacknowledged: [SequencedValue] = []
    /// The time at which the node sent its latest report.
    var latestReportTime: Instant?
    /// The number of consecutive reports that timed out.
    var failedReportCount = 0
    /// The round-trip time to the hub; a guess until the hub has said how long a report waited.
    var roundTrip = initialRoundTrip
    /// The arrival of the hub's latest batch, with or without values; nil before the first.
    var latestBatchArrival: Instant?
    /// The batches of the hub that the node has missed.
    var gaps = BatchGaps()
    /// The messages whose loss the time-out may overlook.
    var confirmations = PendingConfirmations()
    /// True if the node has asked the hub to compare vectors, and awaits the reply.
    var isAwaitingVectorAnswer = false
    /// True while `Timer.timeout` is set.
    var isTimeoutRunning = false
    /// True if the hub is silent, and this node will take over unless another node does first.
    var isWaitingToTakeOver = false

    // MARK: Constants

    /// The time for which a hub waits for other reports after the first one. Spokes also use it as
    /// a safety margin in their timing.
    static let timingMargin = TimeSpan.milliseconds(20)
    /// The guess for `roundTrip` at the start, and after a change of hub.
    static let initialRoundTrip = TimeSpan.milliseconds(250)
    /// The number of queued entries that triggers an early send.
    static let earlySendEntryCount = 4_096
    /// The time between two heartbeats: batches without values.
    var heartbeatInterval: TimeSpan { max(.seconds(3), batchInterval * 2) }

    enum Timer {
        /// The next batch or report is due.
        static let sending = firstStrategyTimer
        /// A report is overdue, or it is this node's turn to take over from a silent hub.
        static let timeout = firstStrategyTimer + 1
        /// The next nodes are to be told of this node's restart.
        static let announcement = firstStrategyTimer + 2
    }

    // MARK: Life cycle

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        self.nodeCount = nodeCount
        adoptSettings(of: broadcastProtocol)
    }

    private mutating func adoptSettings(of broadcastProtocol: BroadcastProtocol) {
        batchInterval = broadcastProtocol.batching.interval ?? .zero

        // An existing `vectorExchange` is kept, together with what it knows about the peers.
        let usesVectors = broadcastProtocol.antiEntropy?.usesVectors ?? false
        if !usesVectors {
            vectorExchange = nil
        } else if vectorExchange == nil {
            vectorExchange = VectorExchange(id: id, nodeCount: nodeCount, log: log)
        }
    }

    var isHub: Bool { leadership.hub == id }

    var hasVectorAntiEntropy: Bool { vectorExchange != nil }

    /// Describes the node to the user. This is unrelated to the reports that spokes send.
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        NodeReport(
            fields: [
                ProtocolField("hub", .nodes([leadership.hub])),
                ProtocolField("term", .number(Double(leadership.term))),
            ], links: leadership.links(of: id, nodeCount: nodeCount))
    }

    mutating func start(on host: inout some NodeHost) {
        followingSince = host.now
        scheduleNextSend(on: &host)
    }

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool {
        guard broadcastProtocol.rule == .hub else { return false }
        adoptSettings(of: broadcastProtocol)

        // The interval may have changed, so plan the next message afresh.
        forgetNextSendTime()
        scheduleNextSend(on: &host)
        return true
    }

    /// The values that the node has yet to send, or whose report is unacknowledged.
    var unsent: [ValueID] { (unacknowledged + queuedEntries).map(\.value) }

    var queuedCount: Int { queuedEntries.count }

    var estimatedBytes: Int {
        log.estimatedBytes + queuedEntries.bufferBytes + unacknowledged.bufferBytes
            + confirmations.estimatedBytes + (vectorExchange?.estimatedBytes ?? 0)
    }

    /// Makes this node the origin of `value`, and queues it for the next batch or report.
    ///
    /// Only values without a known origin come here, such as those of clients, so `source` does not
    /// matter. The entries in reports and batches keep their origins, and bypass this method.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        // If the node kept the value on disk through a restart, the host supplies its sequence
        // number, so that each further restart does not make a new entry of it.
        let storedNumber = host.sequenceNumber(ofStored: value)
        let entry = log.addOwnValue(value, at: id, now: host.now, storedNumber: storedNumber)
        vectorExchange?.record(entry)
        enqueue(entry, at: host.now)
        scheduleNextSend(on: &host)
    }

    /// Queues a new entry for the next batch or report.
    mutating func enqueue(_ entry: SequencedValue, at now: Instant) {
        queuedEntries.append(entry)
        if !isHub { confirmations.expectHubToGet(entry, at: now) }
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

    /// Begins a round of anti-entropy. Returns false if the node does not compare version vectors,
    /// so that the generic exchange runs instead.
    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool {
        vectorExchange?.beginRound(with: peers, log: log, on: &host)
        return hasVectorAntiEntropy
    }
}

extension DisseminationRule {
    /// The rule of `HubNode`.
    package static let hub = DisseminationRule(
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
