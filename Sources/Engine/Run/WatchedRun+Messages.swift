/// The messages of a run up to the moment shown, for the dashboard's sequence diagram and the
/// details of a message.
///
/// They come from the `MessageLog`, which keeps only the newest messages. The messages of real
/// nodes also get their bodies from the recording. There are two numberings:
///
///     eventNumber   the event that sent a message, which gives its position in the log
///     number        counts only the messages between nodes; nil for a client's request or reply
extension WatchedRun {
    private var log: MessageLog { cluster.watchLog.messages }

    /// The number of messages that nodes and services have sent.
    package var messageCount: Int { log.messageCount }

    /// True if older messages can be reached only by rewinding.
    package var hasForgottenMessages: Bool { log.isTruncated }

    /// Returns the message between nodes with this `number`; nil if it is not sent yet, or too old.
    package func message(number: Int) -> MessageRecord? {
        log[number: number].flatMap { withBodies([$0]).first }
    }

    /// Returns the first `count` messages that pass `filter` and were sent by the event `start` or
    /// later.
    package func messages(_ count: Int, from start: Int, _ filter: MessageFilter) -> [MessageRecord]
    {
        let (since, isMatch) = criteria(for: filter)

        // Skip the events that are too early to pass the filter, or too old to be shown.
        let firstCandidate = max(log.firstEvent(since: since), firstShownEvent(for: filter))
        return withBodies(log.records(count, from: max(start, firstCandidate), where: isMatch))
    }

    /// Returns the last `count` messages that pass `filter` and were sent before the event `end`.
    package func messages(_ count: Int, before end: Int, _ filter: MessageFilter) -> [MessageRecord]
    {
        let (since, isMatch) = criteria(for: filter)
        let found = log.records(count, before: end, since: since, where: isMatch)

        // The search may have gone further back than a diagram may show.
        let firstShown = firstShownEvent(for: filter)
        return withBodies(found.filter { $0.eventNumber >= firstShown })
    }

    /// Returns the numbers of values in the newest messages that have forwarded values from
    /// `source` to `destination` under the present settings, newest first. They add up to at most
    /// `valueCount`, for which the oldest message may count only in part.
    package func newestMessageSizes(from source: NodeID, to destination: NodeID, valueCount: Int)
        -> [Int]
    {
        var sizes: [Int] = []
        var remaining = valueCount
        let searchedCount = 4_000
        log.forEachNewest(searchedCount, since: currentPeriod.start, while: { remaining > 0 }) {
            guard $0.source == source, $0.destination == destination,
                $0.content.kind == .dissemination, $0.content.valueCount > 0
            else { return }
            sizes.append(min(remaining, $0.content.valueCount))
            remaining -= $0.content.valueCount
        }
        return sizes
    }

    /// Returns the time for which the first value listed in a batch had waited at its sender; nil
    /// for other messages, and if it is unknown.
    package func batchWait(of record: MessageRecord) -> TimeSpan? {
        let isBetweenNodes = record.number != nil
        guard isBetweenNodes, record.content.kind == .dissemination,
            let firstValue = record.content.values.first
        else { return nil }

        // The wait began when the value last arrived at the sender.
        let arrivalAtSender = arrivals(of: firstValue)?.arrivals.last {
            $0.node == record.source && $0.at <= record.sentAt
        }
        guard let arrivalAtSender else { return nil }
        return record.sentAt - arrivalAtSender.at
    }

    package var faultLog: FaultLog { cluster.measurements.faults }

    /// The latest faults, and what they have cost; nil if there were none.
    package var latestEpisode: FaultEpisode? { cluster.measurements.periods.latestEpisode }

    /// Returns the number of the `values` that have met no fault: none has been in their way, and
    /// no node has restarted without them.
    package func countWithoutFault(among values: [ValueID]) -> Int {
        // Each access copies the measurements.
        let measurements = cluster.measurements
        return values.count { value in
            !measurements.hasMetFault(value)
                && !measurements.faults.hasCrashOrRestart(
                    after: measurements.ledger.spread(of: value).acceptedAt)
        }
    }

    /// The missing values over the time of the `latestEpisode`.
    package var missingCurve: MissingCurve { cluster.measurements.missingCurve(before: now) }

    /// Returns the present or the latest busy period of a node's uplink.
    package func uplink(of node: NodeID) -> Uplink {
        Uplink(cluster.watchLog.uplinks[node], ledger: cluster.measurements.ledger)
    }

    /// Returns true if the message with this number is in flight. If the network has duplicated the
    /// message, one copy in flight is enough.
    package func isInFlight(message number: Int) -> Bool {
        if let record = log[number: number] { return record.copiesInFlight > 0 }

        // The log no longer has the message, but a simulation may still have it in its queue.
        let queued = (cluster as? SimulatedCluster)?.simulation.undeliveredMessages ?? []
        return queued.contains { $0.message.number == number }
    }

    /// Returns the number of the first event whose message may be shown under `filter`.
    ///
    /// The log discards old messages of clients and of nodes separately, so one kind may reach
    /// further back than the other. A diagram of that time would suggest that the other kind was
    /// never sent. So the diagram begins where the log has both kinds, unless it shows only the
    /// messages in flight.
    private func firstShownEvent(for filter: MessageFilter) -> Int {
        filter == .inFlight ? 0 : log.firstFullyKeptEvent
    }

    /// A filter in the form in which the log is searched: the time before which no message passes,
    /// and the test for the later messages.
    private typealias Criteria = (since: Instant, isMatch: (MessageRecord) -> Bool)

    private func criteria(for filter: MessageFilter) -> Criteria {
        switch filter {
        case .all: return (.zero, { _ in true })
        case .inFlight: return (.zero, { $0.copiesInFlight > 0 })
        case .nodes(let nodes): return criteria(forMessagesOf: nodes)
        case .value(let value): return criteria(forMessagesWith: value)
        }
    }

    /// Selects all messages from or to a single node. For several nodes, it selects the messages
    /// among them, and between them and a service.
    private func criteria(forMessagesOf nodes: NodeSet) -> Criteria {
        let isSingleNode = nodes.count == 1
        let nodeCount = currentScenario.nodeCount

        let isMatch = { (record: MessageRecord) -> Bool in
            let isSourceSelected = nodes.contains(record.source)
            let isDestinationSelected = nodes.contains(record.destination)
            // Services have the IDs after those of the nodes.
            let isWithService = max(record.source, record.destination).index >= nodeCount
            if isSingleNode || isWithService { return isSourceSelected || isDestinationSelected }
            return isSourceSelected && isDestinationSelected
        }
        return (.zero, isMatch)
    }

    /// Selects the messages that carry `value`, and the control messages that name it.
    private func criteria(forMessagesWith value: ValueID) -> Criteria {
        let history = arrivals(of: value)
        let arrivalsSoFar = history?.arrivals ?? []

        // Messages outside the value's first dissemination, such as those of anti-entropy, may
        // repeat it for ever. They are therefore selected only until all nodes have the value.
        let isComplete = arrivalsSoFar.count >= currentScenario.nodeCount
        let spreadingEnd = isComplete ? (arrivalsSoFar.last?.at ?? now) : now

        let isMatch = { (record: MessageRecord) -> Bool in
            let content = record.content
            if let control = content.controlMessage, control.namedValues.contains(value) {
                return true
            }
            let isLateRepetition = content.kind != .dissemination && record.sentAt > spreadingEnd
            return !isLateRepetition && content.carries(value)
        }

        // The first message with the value is the client's request, which was sent before a node
        // accepted the value. The search therefore starts one client time-out earlier.
        let earliestRequest = history.map { $0.acceptedAt - Simulation.clientTimeout } ?? .zero
        return (earliestRequest, isMatch)
    }

    /// Returns the records with the bodies that real nodes sent; unchanged in a simulation.
    private func withBodies(_ records: [MessageRecord]) -> [MessageRecord] {
        guard let recording = (cluster as? RecordedCluster)?.recording else { return records }
        return records.map { record in
            var record = record
            record.body = recording.body(atEvent: record.eventNumber)
            return record
        }
    }
}
