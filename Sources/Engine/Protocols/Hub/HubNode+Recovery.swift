/// The recovery from a silent hub, and from the node's own crash.
extension HubNode {
    // MARK: Failover

    /// The time within which a report should be acknowledged.
    var timeout: TimeSpan {
        interval + interval / 4 + roundTrip + .milliseconds(100)
    }

    mutating func stopWaiting(on host: inout some NodeHost) {
        failureCount = 0
        isSuccessor = false
        waitingSince = nil
        host.set(Timer.timeout, at: nil)
    }

    /// Starts the time-out for the outstanding reports.
    mutating func wait(on host: inout some NodeHost) {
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
        if isHub || (unacknowledged.isEmpty && !isComparing) { return }
        if !isSilent(at: host.now) {
            isComparing = false
            failureCount += 1
            // Once every detour has failed, the entries are left to anti-entropy.
            let givesUp = exchangesVectors && failureCount > nodeCount
            if !givesUp { pending = unacknowledged + pending }
            unacknowledged = []
            return schedule(on: &host)
        }
        let rank = (id.index - leadership.hub.index + nodeCount) % nodeCount
        if isSuccessor || rank == 1 {
            follow(Leadership(term: leadership.term + 1, hub: id), on: &host)
            gaps.isUncertain = false
            isSuccessor = false
            sendBatch(on: &host)
            schedule(on: &host)
        } else {
            isSuccessor = true
            // Later reports must not postpone the takeover.
            waitingSince = host.now
            // Long enough for the first batch of the preceding candidate to arrive.
            let step = roundTrip / 2 + Self.margin * 2
            host.set(Timer.timeout, at: host.now + step * Int64(rank - 1))
        }
    }

    // MARK: Restarts

    mutating func announceRestart(on host: inout some NodeHost) {
        announcement.begin(at: id, nodeCount: nodeCount)
        sendHellos(on: &host)

        if lastHeartbeat == nil { gaps.isUncertain = true }
        schedule(on: &host)
    }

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
