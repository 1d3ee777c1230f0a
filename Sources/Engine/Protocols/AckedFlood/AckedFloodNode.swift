/// A flood in which every message is acknowledged, and unacknowledged values are sent again.
///
/// It is the usual solution of Maelstrom's broadcast challenge. It survives partitions and loss
/// without anti-entropy, for twice the messages of a flood. A node that crashes does not get back
/// the values that it had acknowledged.
///
/// Each neighbour has an `Outbox`. With batches, overdue values ride along in the next batch.
/// Without batches (`.eager`), each value is a message of its own, and a timer sends the retries.
struct AckedFloodNode: DisseminationStrategy {
    fileprivate enum Verb {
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
    /// The index of each peer's outbox in `outboxes`.
    private var outboxIndices: [NodeID: Int] = [:]
    /// True if a value was taken since the outboxes were last sent.
    private var hasFreshValues = false
    private var isTimerSet = false

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        retryInterval = broadcastProtocol.rule.value(DisseminationRule.retryInterval)
        batching = broadcastProtocol.batching
    }

    var unsent: [ValueID] { Array(ValueSet(outboxes.flatMap { $0.fresh + $0.unacknowledged })) }

    var estimatedBytes: Int { outboxes.reduce(0) { $0 + $1.estimatedBytes } }

    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend] {
        let retry = AwaitedEvent(noun: "a retry", isRepair: true)
        return outboxes.flatMap {
            [
                PlannedSend($0.fresh, to: $0.peer, awaiting: event),
                PlannedSend($0.unacknowledged, to: $0.peer, awaiting: retry),
            ]
        }
    }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        NodeReport(fields: [ProtocolField("unacknowledged", .values(unsent))])
    }

    /// Adopts new settings. Returns false if they are for another rule, which has no retry
    /// interval.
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

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        for peer in host.neighbors where peer != source {
            outboxes[outboxIndex(of: peer)].fresh.append(value)
        }
        hasFreshValues = true
    }

    /// Returns the index of the outbox of `peer`, which is created if necessary.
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

        let isAcknowledgement = controlMessage.verb == Verb.ack.name
        if !isAcknowledgement {
            host.send(Message.Content(Verb.ack, naming: values), to: source)
        } else if let index = outboxIndices[source] {
            outboxes[index].acknowledge(controlMessage.named)
        }
    }

    /// Sends the queued values. The host calls this for each batch or, without batches, after each
    /// input.
    mutating func flush(on host: inout some NodeHost) {
        // Without batches, retries are left to the timer. A node that resent many overdue values
        // after each input would have no time left to read its acknowledgements. The timer is safe,
        // because a real node's host pauses its timers for as long as they have taken.
        let isBatch = batching != .eager
        if hasFreshValues || isBatch { sendValues(withRetries: isBatch, on: &host) }
    }

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        retryAndRestartTimer(on: &host)
    }

    /// Sends the overdue values again, and sets the timer for the next retry. A node with batches
    /// does neither, because its retries ride along in the next batch.
    private mutating func retryAndRestartTimer(on host: inout some NodeHost) {
        isTimerSet = false
        if batching == .eager { sendValues(withRetries: true, on: &host) }
    }

    /// Sends each outbox's fresh values and, if `withRetries` is true, its overdue values.
    private mutating func sendValues(withRetries: Bool, on host: inout some NodeHost) {
        let now = host.now
        // With `sendsEmpty`, each present neighbour gets a batch even if its outbox has nothing.
        let indicesSentEvenIfEmpty =
            batching.sendsEmpty ? host.neighbors.map { outboxIndex(of: $0) } : []

        // A value is overdue if it was sent at `retryLimit` or before. The batch timer of a real
        // node fires a little late, by varying amounts, so a value can be just short of overdue,
        // and would wait a whole batch longer. `slack` includes such values; in a simulation it is
        // zero.
        let slack = batching.interval.map { min($0 / 10, host.headStart) } ?? .zero
        let retryLimit = now + slack - retryInterval

        for index in outboxes.indices {
            let fresh = outboxes[index].fresh
            let overdue = withRetries ? outboxes[index].takeValues(sentUpTo: retryLimit) : []
            let values = overdue + fresh
            guard !values.isEmpty || indicesSentEvenIfEmpty.contains(index) else { continue }

            outboxes[index].recordSending(of: values, at: now)

            // Without batches, each value is a message of its own.
            let batches = batching == .eager ? values.map { [$0] } : [values]
            for batch in batches {
                // Fresh values come last, so the last value shows whether the batch has any.
                // An empty batch counts as `forward`.
                let hasOnlyRetries = batch.last.map { !fresh.contains($0) } ?? false
                let verb = hasOnlyRetries ? Verb.retry : Verb.forward
                host.send(Message.Content(verb, payload: .batch(batch)), to: outboxes[index].peer)
            }
        }
        hasFreshValues = false

        if batching == .eager, !isTimerSet { setRetryTimer(on: &host) }
    }

    /// Sets the timer for the oldest unacknowledged value, if there is one.
    private mutating func setRetryTimer(on host: inout some NodeHost) {
        guard let oldest = outboxes.compactMap(\.oldestSending).min() else { return }
        host.set(Self.retryTimer, at: oldest + retryInterval)
        isTimerSet = true
    }
}

extension DisseminationRule {
    /// The time after which an unacknowledged value is sent again.
    package static let retryInterval = SettingKey("retry-interval", default: TimeSpan.seconds(1))

    /// The rule of `AckedFloodNode`.
    package static let ackedFlood = DisseminationRule(
        settings: [retryInterval.setting()],
        traits: ProtocolTraits(
            name: "acked-flood", routing: .given, strategyType: { _ in AckedFloodNode.self },
            sending: .init(retriesInBatches: true),
            recovery: .init(partialRepair: { _ in Repair(name: "retries", scope: .lostMessages) }),
            messages: .init(verbs: [
                AckedFloodNode.Verb.forward, AckedFloodNode.Verb.retry, AckedFloodNode.Verb.ack,
            ]),
            wording: .init(summary: "to all neighbours, until they acknowledge it")))
}

extension BroadcastProtocol {
    /// The time between retries if each value is retried in a message of its own; otherwise nil.
    package var singleRetryInterval: TimeSpan? {
        batching == .eager ? rule[DisseminationRule.retryInterval] : nil
    }
}
