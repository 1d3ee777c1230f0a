/// The messages of a run up to the moment shown, with the bodies of those of real nodes.
extension WatchedRun {
    private var log: MessageLog { cluster.watchLog.messages }

    /// The number of messages that nodes and services have sent.
    package var messageCount: Int { log.messageCount }

    /// True if older messages can be reached only by rewinding.
    package var hasForgottenMessages: Bool { log.isTruncated }

    /// Returns the message with this number; nil if it is not sent yet, or too old.
    package func message(number: Int) -> MessageRecord? {
        log[number: number].flatMap { withBodies([$0]).first }
    }

    /// Returns the first `count` messages that pass `filter` and were sent by the event `start` or
    /// later.
    package func messages(_ count: Int, from start: Int, _ filter: MessageFilter) -> [MessageRecord]
    {
        let (since, isMatch) = test(for: filter)
        let first = max(start, log.firstEvent(since: since), firstEvent(for: filter))
        return withBodies(log.records(count, from: first, where: isMatch))
    }

    /// Returns the last `count` messages that pass `filter` and were sent before the event `end`.
    package func messages(_ count: Int, before end: Int, _ filter: MessageFilter) -> [MessageRecord]
    {
        let (since, isMatch) = test(for: filter)
        let first = firstEvent(for: filter)
        let found = log.records(count, before: end, since: since, where: isMatch)
        return withBodies(found.filter { $0.event >= first })
    }

    /// Returns the time for which the oldest value of a batch had waited at its sender; nil for
    /// other messages, and if it is unknown.
    package func batchWait(of record: MessageRecord) -> TimeSpan? {
        guard record.number != nil, record.content.kind == .dissemination,
            let value = record.content.values.first,
            let arrival = arrivals(of: value)?.arrivals.last(where: {
                $0.node == record.source && $0.at <= record.sentAt
            })
        else { return nil }
        return record.sentAt - arrival.at
    }

    package var faultLog: FaultLog { cluster.measurements.faults }

    /// Nil if no link was ever cut.
    package var recovery: PartitionRecovery? { cluster.measurements.periods.recovery }

    /// Returns the present or the latest busy period of a node's uplink.
    package func uplink(of node: NodeID) -> Uplink {
        Uplink(cluster.watchLog.uplinks[node], ledger: cluster.measurements.ledger)
    }

    /// Returns true if any copy of the message with this number is in flight.
    package func isInFlight(message number: Int) -> Bool {
        if let record = log[number: number] { return record.copiesInFlight > 0 }
        let queued = (cluster as? SimulatedCluster)?.simulation.queuedMessages ?? []
        return queued.contains { $0.message.number == number }
    }

    /// Clients' messages are kept for another time than those of nodes. A diagram that had only one
    /// kind at its top would mislead.
    private func firstEvent(for filter: MessageFilter) -> Int {
        filter == .inFlight ? 0 : log.firstCompleteEvent
    }

    /// Returns the time before which no message passes `filter`, and the test for the others.
    private func test(for filter: MessageFilter) -> (Instant, (MessageRecord) -> Bool) {
        switch filter {
        case .all: return (.zero, { _ in true })
        case .inFlight: return (.zero, { $0.copiesInFlight > 0 })
        case .nodes(let nodes):
            let (isSingle, nodeCount) = (nodes.count == 1, currentScenario.nodeCount)
            let isMatch = { (record: MessageRecord) -> Bool in
                let ends = (nodes.contains(record.source), nodes.contains(record.destination))
                let isWithService = max(record.source, record.destination).index >= nodeCount
                return isSingle || isWithService ? ends.0 || ends.1 : ends.0 && ends.1
            }
            return (.zero, isMatch)
        case .value(let value):
            let path = arrivals(of: value)
            // Anti-entropy repeats a value for ever, which matters only until all nodes have it.
            let isComplete = path?.arrivals.count ?? 0 >= currentScenario.nodeCount
            let end = isComplete ? path?.arrivals.last?.at ?? now : now
            let isMatch = { (record: MessageRecord) -> Bool in
                let content = record.content
                if content.controlMessage?.named.contains(value) == true { return true }
                return (content.kind == .dissemination || record.sentAt <= end)
                    && content.carries(value)
            }
            // The client's request may have waited until its time-out.
            return (path.map { $0.acceptedAt - Simulation.clientTimeout } ?? .zero, isMatch)
        }
    }

    private func withBodies(_ records: [MessageRecord]) -> [MessageRecord] {
        guard let recording = (cluster as? RecordedCluster)?.recording else { return records }
        return records.map { record in
            var record = record
            record.body = recording.body(atEvent: record.event)
            return record
        }
    }
}
