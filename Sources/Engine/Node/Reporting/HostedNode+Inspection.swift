/// The state of a node, as metrics, reports and the dashboard see it.
extension HostedNode {
    /// The values that the node's strategy has yet to send, or to send again.
    var unsent: [ValueID] { strategy?.base.unsent ?? [] }

    /// Everything that the node's timers will do for single values, apart from anti-entropy.
    var plannedSends: [PlannedSend] {
        let event: AwaitedEvent = protocolInUse.rule.roundInterval == nil ? .batch : .round
        if let strategy { return strategy.base.plannedSends(awaiting: event) }
        return [PlannedSend(batcher.pending.map(\.value), awaiting: event)]
    }

    /// True if a timer may yet send values that are not `unsent`.
    var maySendLater: Bool { strategy?.base.maySendLater ?? false }

    /// The length of the lists that the node searches for each message.
    var backlog: Int { strategy?.base.backlog ?? batcher.pending.count }

    /// The number of values that wait for the next batch.
    var waitingCount: Int { strategy?.base.unsent.count ?? batcher.pending.count }

    /// The approximate size of the node's protocol state in bytes.
    var estimatedBytes: Int { batcher.pending.bufferBytes + (strategy?.base.estimatedBytes ?? 0) }

    /// Returns the node's strategy; nil if it has another type, or none.
    func strategy<Strategy: DisseminationStrategy>(as type: Strategy.Type) -> Strategy? {
        strategy?.base as? Strategy
    }

    /// Returns the node's fields and chosen links.
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        strategy?.base.report(neighbors: neighbors) ?? NodeReport()
    }
}
