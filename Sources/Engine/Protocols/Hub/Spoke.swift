/// The part of a `HubNode` that follows a hub: it sends the reports, and checks that they and the
/// hub's batches arrive. While the node is the hub, it sends nothing.
///
/// The node passes in its `log` and its `queue`, which it also needs as the hub.
///
/// A spoke that may have missed entries has `gaps`. To close them, it starts a comparison by adding
/// a *request*, its version vector, to a report:
///
///     spoke ── report: a request ───────────────────────────────────────────────────▶ hub
///     spoke ◀─ answer: what the spoke lacks, and a request if the hub lacks entries ─ hub
///     spoke ── next report: what the hub lacks ─────────────────────────────────────▶ hub
///
/// If a report times out although batches still arrive, the spoke reports again. If the batches
/// have stopped too, it takes over as the hub. The candidates take turns in the order of their IDs:
/// if the hub n3 is silent, n4 takes over at once, n5 waits one turn, and n6 waits two.
struct Spoke: Sendable {
    enum NextStep {
        case wait, reportAgain, takeOver
    }

    private let id: NodeID
    private let nodeCount: Int
    var settings: HubSettings
    /// The hub that the node follows, which may be the node itself. It never decreases.
    private(set) var leadership = Leadership(term: 0, hub: NodeID(0))
    /// The time at which the node began to follow this hub.
    private var followingSince = Instant.zero
    private var timing = ReportTiming()

    /// The reported entries that no batch or answer has acknowledged.
    private(set) var unacknowledged: [SequencedValue] = []
    private var gaps = BatchGaps()
    private var confirmations = PendingConfirmations()
    private var isAwaitingVectorAnswer = false

    /// The number of consecutive reports that timed out.
    private var failedReportCount = 0
    /// True while `HubNode.Timer.timeout` is set.
    private var isTimeoutRunning = false
    /// True if the hub is silent, and this node will take over unless another node does first.
    private var isWaitingToTakeOver = false

    init(id: NodeID, nodeCount: Int, settings: HubSettings) {
        self.id = id
        self.nodeCount = nodeCount
        self.settings = settings
    }

    var estimatedBytes: Int { unacknowledged.bufferBytes + confirmations.estimatedBytes }

    private var awaitsHub: Bool { !unacknowledged.isEmpty || isAwaitingVectorAnswer }

    // MARK: Following a hub

    mutating func start(at now: Instant) { followingSince = now }

    /// Follows another hub, whose leadership must be higher than the current one.
    mutating func follow(
        _ other: Leadership, queue: inout [SequencedValue], on host: inout some NodeHost
    ) {
        leadership = other
        followingSince = host.now

        // This node and the new hub may have received different batches from the previous hub, so a
        // spoke has to compare vectors. If this node is the new hub, it has nobody to compare with.
        gaps = BatchGaps(mayHaveUnknownGaps: other.hub != id)
        confirmations.recordChangeOfHub(at: host.now)
        timing.recordChangeOfHub()

        // The entries that the previous hub has not acknowledged go to the new hub.
        requeueUnacknowledged(in: &queue)
        isAwaitingVectorAnswer = false
        cancelTimeoutAndTakeover(on: &host)
    }

    /// Has the next report ask for the entries that the node lacks, unless a batch has arrived
    /// since its restart.
    mutating func recordOwnRestart() {
        if !timing.hasHeardFromHub { gaps.mayHaveUnknownGaps = true }
    }

    /// Has the next report compare. A restarted hub has lost its entries, and sees from this node's
    /// vector what to request.
    mutating func recordRestartOfHub(at now: Instant) {
        gaps.mayHaveUnknownGaps = true
        confirmations.recordRestartOfHub(at: now)
    }

    // MARK: Sending reports

    mutating func expectHubToGet(_ entry: SequencedValue, at now: Instant) {
        confirmations.expectHubToGet(entry, at: now)
    }

    /// Returns when to send the next report; nil if there is nothing to report.
    func nextReportTime(after now: Instant, queuedCount: Int, headStart: TimeSpan) -> Instant? {
        guard queuedCount > 0 || wantsToCompare(hasEntries: false) else { return nil }
        if queuedCount >= HubSettings.earlySendEntryCount { return now }
        return timing.nextReportTime(
            after: now, batchInterval: settings.batchInterval, headStart: headStart)
    }

    /// Returns true if the next report should include a request, because the node may have missed
    /// a batch or a report has timed out.
    private func wantsToCompare(hasEntries: Bool) -> Bool {
        // Only one comparison runs at a time.
        if isAwaitingVectorAnswer { return false }

        if !gaps.areClosed { return true }

        // The retry of a failed report compares as well. But a retry without entries would only
        // compare, and anti-entropy does that anyway if it runs.
        guard failedReportCount > 0 else { return false }
        let leavesItToAntiEntropy = !hasEntries && settings.hasVectorAntiEntropy
        return !leavesItToAntiEntropy
    }

    mutating func sendReport(
        of queue: inout [SequencedValue], log: OriginLog, on host: inout some NodeHost
    ) {
        let compares = wantsToCompare(hasEntries: !queue.isEmpty)
        guard !queue.isEmpty || compares else { return }

        report(queue, request: compares ? log.vector : nil, to: reportReceiver, on: &host)

        unacknowledged += queue
        queue = []
        if compares {
            isAwaitingVectorAnswer = true
            confirmations.recordRequest(at: host.now)
        }
        if !isTimeoutRunning { startTimeout(on: &host) }
    }

    /// The node that gets the next report: the hub or, after two failed reports, a detour.
    ///
    /// The hub's batches may arrive although reports do not reach the hub. Another spoke can then
    /// pass the entries on. The node adds its number of failures to its own ID, so that the
    /// retries go round the nodes. Among five nodes, n1 sends to:
    ///
    ///     failures   0     1     2    3    4    5                  6
    ///     receiver   hub   hub   n3   n4   n0   hub (not itself)   n2
    private var reportReceiver: NodeID {
        guard failedReportCount > 1 else { return leadership.hub }
        let detour = NodeID((id.index + failedReportCount) % nodeCount)
        return detour == id ? leadership.hub : detour
    }

    /// Compares with the hub if a confirmation is overdue, and reports the entries in doubt again.
    ///
    /// The report takes no detour, because only the hub can confirm. It starts no time-out, because
    /// the hub has just sent a batch, and `confirmations` has it repeated.
    private mutating func compareIfOverdue(log: OriginLog, on host: inout some NodeHost) {
        guard !confirmations.isEmpty else { return }

        // A report may just have missed a batch, and then waits a whole interval for the next.
        let slack = settings.batchInterval + HubSettings.timingMargin * 2
        guard let entries = confirmations.takeEntriesIfOverdue(at: host.now, slack: slack) else {
            return
        }

        report(entries, request: log.vector, to: leadership.hub, on: &host)
    }

    private mutating func report(
        _ entries: [SequencedValue], request: VersionVector?, to receiver: NodeID,
        on host: inout some NodeHost
    ) {
        let report = HubMessage.Report(
            number: HubMessage.Report.number(sentAt: host.now), request: request)
        let content = HubMessage.content(.report(report), carrying: entries, under: leadership)
        host.send(content, to: receiver)
        timing.recordReport(at: host.now)
    }

    private mutating func requeueUnacknowledged(in queue: inout [SequencedValue]) {
        queue = unacknowledged + queue
        unacknowledged = []
    }

    // MARK: Receiving batches and answers

    /// The batch must be of the current hub, and its `entries` already in `log`.
    mutating func receiveBatch(
        _ batch: HubMessage.Batch, of entries: [SequencedValue], queue: inout [SequencedValue],
        log: OriginLog, on host: inout some NodeHost
    ) {
        let now = host.now
        let skipped = gaps.recordArrival(ofBatch: batch.number)
        confirmations.recordArrival(ofBatch: batch.number, skipped: skipped, at: now)
        let oldestUnacknowledgedBefore = unacknowledged.first
        acknowledge(entries, queue: &queue, at: now)

        let hasReceipt = timing.readReceipts(batch.receipts, for: id, at: now)
        let mayHaveLostReport = !hasReceipt && timing.isReceiptOverdue(at: now)
        if mayHaveLostReport { requeueUnacknowledged(in: &queue) }

        let isHeartbeat = entries.isEmpty
        if isHeartbeat {
            reconcile(log, withHeartbeat: batch)
        } else {
            compareIfOverdue(log: log, on: &host)
        }
        timing.recordBatch(isHeartbeat: isHeartbeat, at: now)

        guard awaitsHub else { return cancelTimeoutAndTakeover(on: &host) }

        // The hub is alive, so this node need not replace it. The time-out keeps running, and
        // starts afresh if the entry that had waited longest is no longer waiting.
        isWaitingToTakeOver = false
        if unacknowledged.first != oldestUnacknowledgedBefore {
            startTimeout(on: &host)

            // Under load, that happens so often that a lost answer would never time out.
            if isAwaitingVectorAnswer { confirmations.expectAnswer(at: now) }
        }
    }

    /// Stops reporting the `entries` of a batch.
    private mutating func acknowledge(
        _ entries: [SequencedValue], queue: inout [SequencedValue], at now: Instant
    ) {
        if unacknowledged.isEmpty, queue.isEmpty, confirmations.isEmpty { return }

        let relayed = VersionVector(of: entries)
        unacknowledged.removeAll(where: relayed.contains)
        confirmations.confirm(entries, relayed: relayed, at: now)

        // The hub may have a queued entry already: from anti-entropy, or because it has handed the
        // entry off. It relays an entry only once, so a later report would never be acknowledged.
        let mayHubHaveQueuedEntries = settings.hasVectorAntiEntropy || settings.handsOff
        if mayHubHaveQueuedEntries { queue.removeAll(where: relayed.contains) }
    }

    /// Checks a heartbeat's fingerprint against this node's own. If they are equal, the hub has all
    /// of this node's entries, which acknowledges them. Otherwise the next report compares.
    private mutating func reconcile(_ log: OriginLog, withHeartbeat heartbeat: HubMessage.Batch) {
        let agreesWithHub = heartbeat.fingerprint == log.vector.fingerprint
        if agreesWithHub {
            unacknowledged = []
            confirmations.confirm(upToHeartbeat: heartbeat.number)
        }
        gaps.mayHaveUnknownGaps = !agreesWithHub
    }

    /// Ends a comparison with its answer, whose entries are already in `log`.
    mutating func receiveAnswer(
        _ answer: HubMessage.Report, from source: NodeID, queue: inout [SequencedValue],
        log: OriginLog, on host: inout some NodeHost
    ) {
        // Ignore the answer to a report from before the latest change of hub or restart.
        let reportTime = answer.reportTime
        guard reportTime >= followingSince else { return }
        isAwaitingVectorAnswer = false

        // The receiver is reachable, so stop retrying. The entries of later reports, and the gaps
        // that have opened since, may still need a repair: `confirmations` watches those.
        unacknowledged = []
        let isFromHub = source == leadership.hub
        confirmations.recordAnswer(toReportAt: reportTime, isFromHub: isFromHub, at: host.now)

        if isFromHub {
            gaps.close()
            cancelTimeoutAndTakeover(on: &host)
        } else if settings.hasVectorAntiEntropy {
            // A spoke's answer may lack some of the missed entries, but anti-entropy brings those.
            gaps.close()
        }

        // Queue all entries that the sender lacks for the next report. They can replace the queue,
        // because `log` has the queued entries too. No budget of bytes is needed here, because the
        // answer proves that its sender receives reports.
        let requested = answer.request.map { log.entries(missingFrom: $0) }
        if let requested { queue = requested }
        if isFromHub {
            confirmations.recordRequestOfHub(
                for: requested ?? [], answering: reportTime, at: host.now)
        }
    }

    // MARK: The time-out and the failover

    var reportTimeout: TimeSpan { timing.reportTimeout(batchInterval: settings.batchInterval) }

    private mutating func startTimeout(on host: inout some NodeHost) {
        isTimeoutRunning = true
        host.set(HubNode.Timer.timeout, at: host.now + reportTimeout)
    }

    private mutating func cancelTimeoutAndTakeover(on host: inout some NodeHost) {
        failedReportCount = 0
        isWaitingToTakeOver = false
        isTimeoutRunning = false
        host.set(HubNode.Timer.timeout, at: nil)
    }

    /// Queues the unacknowledged entries for a retry or, if the hub is silent, begins the failover.
    mutating func handleTimeout(queue: inout [SequencedValue], on host: inout some NodeHost)
        -> NextStep
    {
        isTimeoutRunning = false
        guard leadership.hub != id, awaitsHub else { return .wait }

        guard timing.isHubSilent(at: host.now, settings: settings) else {
            prepareRetry(in: &queue)
            return .reportAgain
        }

        // The rank is the distance from the hub's ID to this node's, wrapping around: with five
        // nodes and the hub n3, n4 has rank 1 and n0 has rank 2.
        let rank = (id.index - leadership.hub.index + nodeCount) % nodeCount

        // Rank 1 need not wait. Any other node is back here at its turn.
        if isWaitingToTakeOver || rank == 1 { return .takeOver }
        awaitTurn(atRank: rank, on: &host)
        return .wait
    }

    private mutating func prepareRetry(in queue: inout [SequencedValue]) {
        // Let the next report ask for a comparison again.
        isAwaitingVectorAnswer = false
        confirmations.forgetAnswer()
        failedReportCount += 1

        // As the count grows, `reportReceiver` sends the retries through one node after another.
        // After a whole round, leave the entries to anti-entropy, if it runs.
        let hasGoneRoundAllNodes = failedReportCount > nodeCount
        let givesUp = hasGoneRoundAllNodes && settings.hasVectorAntiEntropy
        if givesUp {
            confirmations.forget(VersionVector(of: unacknowledged))
            unacknowledged = []
        } else {
            requeueUnacknowledged(in: &queue)
        }
    }

    /// Sets the time-out to this node's turn, so that the candidates before it can take over first.
    private mutating func awaitTurn(atRank rank: Int, on host: inout some NodeHost) {
        isWaitingToTakeOver = true
        // Without this flag, the next report would restart the timer, and so move the turn.
        isTimeoutRunning = true
        host.set(HubNode.Timer.timeout, at: host.now + timing.failoverTurn * Int64(rank - 1))
    }
}
