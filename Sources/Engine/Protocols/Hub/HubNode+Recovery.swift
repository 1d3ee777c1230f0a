/// The recovery from a silent hub, and from the node's own crash.
///
/// A node that has reported values to the hub waits for a batch that acknowledges them. If the
/// report times out although batches still arrive, the node reports again. If the batches have
/// stopped too, it takes over as the hub. The candidates take turns in the order of their IDs: if
/// the hub n3 is silent, n4 takes over at once, n5 waits one turn, and n6 waits two.
extension HubNode {
    // MARK: Failover

    /// The time within which a report should be acknowledged.
    var timeout: TimeSpan {
        interval + interval / 4 + roundTrip + .milliseconds(100)
    }

    /// Cancels the time-out and any planned takeover, and forgets the failed reports.
    mutating func stopWaiting(on host: inout some NodeHost) {
        failureCount = 0
        isSuccessor = false
        waitingSince = nil
        host.set(Timer.timeout, at: nil)
    }

    /// Starts the time-out for the outstanding reports.
    mutating func startTimeout(on host: inout some NodeHost) {
        waitingSince = host.now
        host.set(Timer.timeout, at: host.now + timeout)
    }

    /// True if a batch or heartbeat from the hub is overdue.
    private func isSilent(at now: Instant) -> Bool {
        guard let lastHeartbeat else { return true }
        return now > lastHeartbeat + timeout + (isQuiet ? quietInterval : .zero)
    }

    /// Retries the unacknowledged entries or, if the hub is silent, begins the failover.
    mutating func handleTimeout(on host: inout some NodeHost) {
        waitingSince = nil
        let awaitsHub = !unacknowledged.isEmpty || isComparing
        guard !isHub, awaitsHub else { return }

        guard isSilent(at: host.now) else { return retryReport(on: &host) }

        // The node after the hub has rank 1. A node that `isSuccessor` has waited for its turn.
        let rank = (id.index - leadership.hub.index + nodeCount) % nodeCount
        if isSuccessor || rank == 1 {
            takeOver(on: &host)
        } else {
            awaitTurn(atRank: rank, on: &host)
        }
    }

    /// Counts a failed report, and queues its entries for the next report.
    private mutating func retryReport(on host: inout some NodeHost) {
        isComparing = false
        failureCount += 1

        // Repeated failures send the reports on a detour through one node after another. Once every
        // detour has failed, the entries are left to anti-entropy.
        let givesUp = exchangesVectors && failureCount > nodeCount
        if !givesUp { pending = unacknowledged + pending }
        unacknowledged = []
        schedule(on: &host)
    }

    /// Makes this node the hub of the next term. Its first batch tells the other nodes.
    private mutating func takeOver(on host: inout some NodeHost) {
        follow(Leadership(term: leadership.term + 1, hub: id), on: &host)
        gaps.isUncertain = false
        isSuccessor = false

        sendBatch(on: &host)
        schedule(on: &host)
    }

    /// Sets the time-out to this node's turn, so that the candidates before it can take over first.
    private mutating func awaitTurn(atRank rank: Int, on host: inout some NodeHost) {
        isSuccessor = true
        // While `waitingSince` is set, a report does not restart the timer and postpone the turn.
        waitingSince = host.now

        // A turn is long enough for the first batch of the preceding candidate to arrive.
        let turn = roundTrip / 2 + Self.margin * 2
        host.set(Timer.timeout, at: host.now + turn * Int64(rank - 1))
    }

    // MARK: Restarts

    /// Begins to tell all nodes of this node's restart. Unless a batch has arrived since then, the
    /// node also asks the hub for the values that it lacks.
    mutating func announceRestart(on host: inout some NodeHost) {
        announcement.begin(at: id, nodeCount: nodeCount)
        sendHellos(on: &host)

        if lastHeartbeat == nil { gaps.isUncertain = true }
        schedule(on: &host)
    }

    /// Tells some of the nodes that have not replied `welcome` yet, and sets the timer to repeat.
    mutating func sendHellos(on host: inout some NodeHost) {
        let receivers = announcement.nextReceivers()
        for node in receivers { host.send(message(.hello), to: node) }
        if !receivers.isEmpty { host.set(Timer.announcement, at: host.now + timeout * 2) }
    }

    mutating func receiveHello(from source: NodeID, on host: inout some NodeHost) {
        host.send(message(.welcome), to: source)
        // The hub gets its values back when this node compares vectors with it.
        if source == leadership.hub { gaps.isUncertain = true }
    }
}
