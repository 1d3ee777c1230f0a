/// A flood in which every message is acknowledged, and unacknowledged values are sent again.
///
/// It is the usual solution of Maelstrom's broadcast challenge. It survives partitions and loss
/// without anti-entropy, for twice the messages of a flood. A node that crashes does not get back
/// the values that it had acknowledged.
///
/// Each neighbour has an `Outbox` with the values that it has not acknowledged. A value is overdue
/// once it has waited `retryInterval` since it was sent. With batches, overdue values ride along in
/// the next batch. Without batches (`.eager`), each value is a message of its own, and a timer
/// sends the retries.
struct AckedFloodNode: DisseminationStrategy {
    enum Verb {
        /// Carries new values. In a batch, values to retry ride along.
        static let forward = MessageVerb("forward", .dissemination)
        /// Carries only values that were sent before.
        static let retry = MessageVerb("retry", .repair)
        /// Acknowledges one message, by naming its values.
        static let ack = MessageVerb("ack", .control)
    }

    private static let retryTimer = firstStrategyTimer

    private var retryInterval: TimeSpan
    private var batching: Batching
    /// An outbox for each node that has ever been a neighbour.
    private var outboxes: [Outbox] = []
    private var outboxIndices: [NodeID: Int] = [:]
    /// True if `take` has been called since the node last sent from its outboxes.
    private var hasNewValues = false
    /// True if the retry timer is pending, and was set under the present settings.
    private var isTimerSet = false

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        retryInterval = broadcastProtocol.rule.value(DisseminationRule.retryInterval)
        batching = broadcastProtocol.batching
    }

    // MARK: Queueing and acknowledging

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        for peer in host.neighbors where peer != source {
            outboxes[outboxIndex(of: peer)].neverSent.append(value)
        }
        hasNewValues = true
    }

    private mutating func outboxIndex(of peer: NodeID) -> Int {
        if let index = outboxIndices[peer] { return index }
        outboxIndices[peer] = outboxes.count
        outboxes.append(Outbox(peer: peer))
        return outboxes.count - 1
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        learnAndTake(values, from: source, on: &host)

        if controlMessage.verb == Verb.ack.name {
            guard let index = outboxIndices[source] else { return }
            outboxes[index].acknowledge(controlMessage.namedValues)
        } else {
            host.send(Message.Content(Verb.ack, naming: values), to: source)
        }
    }

    // MARK: Sending

    mutating func flush(on host: inout some NodeHost) {
        if let interval = batching.interval {
            sendBatches(every: interval, on: &host)
        } else if hasNewValues {
            // Leave retries to the timer, which a real process delays under load. If it retried
            // after each input, a long backlog of retries would keep it from reading further input.
            sendSingly(withRetries: false, on: &host)
        }
    }

    /// Sends each peer one message, with its overdue values and then those never sent.
    private mutating func sendBatches(every interval: TimeSpan, on host: inout some NodeHost) {
        let now = host.now
        // With `sendsEmpty`, each present neighbour gets a batch even if its outbox has nothing.
        let indicesSentEvenIfEmpty =
            batching.sendsEmpty ? host.neighbors.map { outboxIndex(of: $0) } : []

        // In a real process, the batch timer fires late by varying amounts. Without some slack, a
        // value that is just short of overdue would wait a whole batch longer.
        let marginForLateTimers = host.headStart  // Zero in a simulation.
        let slack = min(interval / 10, marginForLateTimers)
        let overdueIfSentBy = now + slack - retryInterval

        for index in outboxes.indices {
            let neverSent = outboxes[index].takeNeverSent()
            let overdue = outboxes[index].takeValues(sentUpTo: overdueIfSentBy)
            let values = overdue + neverSent
            guard !values.isEmpty || indicesSentEvenIfEmpty.contains(index) else { continue }

            outboxes[index].recordSending(of: values, at: now)
            let hasOnlyRetries = neverSent.isEmpty && !overdue.isEmpty
            let verb = hasOnlyRetries ? Verb.retry : Verb.forward
            host.send(Message.Content(verb, payload: .batch(values)), to: outboxes[index].peer)
        }
        hasNewValues = false
    }

    /// Sends the values that were never sent and, if `withRetries` is true, the overdue values,
    /// each in a message of its own. Then sets the retry timer, unless that is already set.
    private mutating func sendSingly(withRetries: Bool, on host: inout some NodeHost) {
        let now = host.now
        let overdueIfSentBy = now - retryInterval

        for index in outboxes.indices {
            let neverSent = outboxes[index].takeNeverSent()
            let overdue = withRetries ? outboxes[index].takeValues(sentUpTo: overdueIfSentBy) : []
            let values = overdue + neverSent
            if values.isEmpty { continue }

            outboxes[index].recordSending(of: values, at: now)
            for value in values {
                let verb = neverSent.contains(value) ? Verb.forward : Verb.retry
                host.send(Message.Content(verb, payload: .batch([value])), to: outboxes[index].peer)
            }
        }
        hasNewValues = false

        if !isTimerSet { setRetryTimer(on: &host) }
    }

    // MARK: The retry timer

    /// Sets the timer for the oldest unacknowledged value, if there is one.
    private mutating func setRetryTimer(on host: inout some NodeHost) {
        guard let oldest = outboxes.compactMap(\.oldestSendTime).min() else { return }
        host.set(Self.retryTimer, at: oldest + retryInterval)
        isTimerSet = true
    }

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        retryAndRestartTimer(on: &host)
    }

    /// Sends the overdue values again, and sets the timer for the next retry. A node with batches
    /// does neither, because its retries ride along in the next batch.
    private mutating func retryAndRestartTimer(on host: inout some NodeHost) {
        isTimerSet = false
        if batching == .eager { sendSingly(withRetries: true, on: &host) }
    }

    // MARK: Settings and inspection

    mutating func change(to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost)
        -> Bool
    {
        guard let interval = broadcastProtocol.rule[DisseminationRule.retryInterval] else {
            return false
        }
        retryInterval = interval
        batching = broadcastProtocol.batching

        // The timer was set for the old settings, or not at all if the node had batches.
        retryAndRestartTimer(on: &host)
        return true
    }

    var unsent: [ValueID] { Array(ValueSet(outboxes.flatMap { $0.neverSent + $0.unacknowledged })) }

    var estimatedBytes: Int { outboxes.reduce(0) { $0 + $1.estimatedBytes } }

    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend] {
        let retry = AwaitedEvent(noun: "a retry", isRepair: true)
        return outboxes.flatMap {
            [
                PlannedSend($0.neverSent, to: $0.peer, awaiting: event),
                PlannedSend($0.unacknowledged, to: $0.peer, awaiting: retry),
            ]
        }
    }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        NodeReport(fields: [ProtocolField("unacknowledged", .values(unsent))])
    }
}
