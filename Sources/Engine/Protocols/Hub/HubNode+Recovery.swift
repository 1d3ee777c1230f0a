/// The recovery from a silent hub, and from the node's own crash.
///
/// A node that has reported values to the hub waits for a batch that acknowledges them. If the
/// report times out although batches still arrive, the node reports again. If the batches have
/// stopped too, it takes over as the hub. The candidates take turns in the order of their IDs: if
/// the hub n3 is silent, n4 takes over at once, n5 waits one turn, and n6 waits two.
///
/// A node that may have missed values (`gaps`) asks in its next report for a *comparison* of
/// version vectors, which summarize each node's entries: its values, with their origins. The hub
/// answers with the entries that the node lacks, and requests those that it lacks itself.
extension HubNode {
    // MARK: Failover

    /// The time within which a report should be acknowledged: the longest wait for a batch, a round
    /// trip, and some slack. More slack means fewer needless retries, but a slower failover.
    var reportTimeout: TimeSpan {
        let slack: TimeSpan = batchInterval / 4 + .milliseconds(100)
        return batchInterval + roundTrip + slack
    }

    /// Cancels the time-out and any planned takeover, and forgets the failed reports.
    mutating func cancelTimeoutAndTakeover(on host: inout some NodeHost) {
        failedReportCount = 0
        isWaitingToTakeOver = false
        isTimeoutRunning = false
        host.set(Timer.timeout, at: nil)
    }

    /// Starts the time-out for the outstanding reports.
    mutating func startTimeout(on host: inout some NodeHost) {
        isTimeoutRunning = true
        host.set(Timer.timeout, at: host.now + reportTimeout)
    }

    /// Returns true if the hub's next batch is overdue, or if none has arrived. An idle hub gets
    /// more time, because it sends only an occasional empty batch, a heartbeat.
    private func isHubSilent(at now: Instant) -> Bool {
        guard let latestBatchArrival else { return true }
        return now > latestBatchArrival + reportTimeout + (isHubIdle ? heartbeatInterval : .zero)
    }

    /// Retries the unacknowledged entries or, if the hub is silent, begins the failover.
    mutating func handleTimeout(on host: inout some NodeHost) {
        isTimeoutRunning = false
        let awaitsHub = !unacknowledged.isEmpty || isAwaitingVectorAnswer
        guard !isHub, awaitsHub else { return }

        guard isHubSilent(at: host.now) else { return retryReport(on: &host) }

        // The rank is the distance from the hub's ID to this node's, wrapping around: with five
        // nodes and the hub n3, n4 has rank 1 and n0 has rank 2.
        let rank = (id.index - leadership.hub.index + nodeCount) % nodeCount

        // Rank 1 need not wait. Any other node calls `awaitTurn`, and is back here at its turn.
        if isWaitingToTakeOver || rank == 1 {
            takeOver(on: &host)
        } else {
            awaitTurn(atRank: rank, on: &host)
        }
    }

    /// Counts a failed report, and queues its entries for the next report.
    private mutating func retryReport(on host: inout some NodeHost) {
        // Let the next report ask for a comparison again.
        isAwaitingVectorAnswer = false
        confirmations.forgetAnswer()
        failedReportCount += 1

        // As the count grows, `reportReceiver` sends the retries through one node after another.
        // After a whole round, leave the entries to anti-entropy (comparisons with random peers),
        // if it runs.
        let hasGoneRoundAllNodes = failedReportCount > nodeCount
        let givesUp = hasGoneRoundAllNodes && hasVectorAntiEntropy
        if givesUp {
            confirmations.forget(VersionVector(of: unacknowledged))
        } else {
            queuedEntries = unacknowledged + queuedEntries
        }
        unacknowledged = []
        scheduleNextSend(on: &host)
    }

    /// Makes this node the hub of the next term. Its first batch tells the other nodes.
    private mutating func takeOver(on host: inout some NodeHost) {
        followIfHigher(Leadership(term: leadership.term + 1, hub: id), on: &host)

        // `followIfHigher` has asked for a comparison with the new hub, but that is this node.
        gaps.mayHaveUnknownGaps = false
        isWaitingToTakeOver = false

        sendBatch(on: &host)
        scheduleNextSend(on: &host)
    }

    /// Sets the time-out to this node's turn, so that the candidates before it can take over first.
    private mutating func awaitTurn(atRank rank: Int, on host: inout some NodeHost) {
        isWaitingToTakeOver = true
        // Without this flag, the next report would restart the timer, and so move the turn.
        isTimeoutRunning = true

        // A turn must be long enough for the first batch of the preceding candidate to arrive here,
        // which is assumed to take half the round trip to the hub.
        let slack = Self.timingMargin * 2
        let turn = roundTrip / 2 + slack
        host.set(Timer.timeout, at: host.now + turn * Int64(rank - 1))
    }

    // MARK: Restarts

    /// Begins to tell all nodes of this node's restart. Unless a batch has arrived since then, a
    /// spoke also asks the hub for the values that it lacks.
    mutating func announceRestart(on host: inout some NodeHost) {
        restartAnnouncement.begin(at: id, nodeCount: nodeCount)
        sendRestartAnnouncements(on: &host)

        let hasHeardFromHub = latestBatchArrival != nil
        if !hasHeardFromHub { gaps.mayHaveUnknownGaps = true }
        scheduleNextSend(on: &host)
    }

    /// Announces the restart (`hello`) to some of the nodes that have not replied `welcome` yet,
    /// and sets the timer to repeat that.
    mutating func sendRestartAnnouncements(on host: inout some NodeHost) {
        let receivers = restartAnnouncement.nextReceivers()
        for node in receivers { host.send(message(.hello), to: node) }
        if !receivers.isEmpty { host.set(Timer.announcement, at: host.now + reportTimeout * 2) }
    }

    /// Acknowledges the news that `source` has restarted.
    mutating func receiveHello(from source: NodeID, on host: inout some NodeHost) {
        host.send(message(.welcome), to: source)

        // A restarted hub has lost its entries. In a comparison, it sees from this node's vector
        // what it lacks, and requests that.
        guard source == leadership.hub else { return }
        gaps.mayHaveUnknownGaps = true
        confirmations.recordRestartOfHub(at: host.now)
    }
}
