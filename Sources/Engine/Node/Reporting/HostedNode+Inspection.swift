/// The state of a node, as metrics, reports and the dashboard see it.
///
/// A node without a strategy, such as a plain flood, keeps values only in its `batcher`.
extension HostedNode {
    /// The values that the node's strategy has yet to send, or to send again. The values in the
    /// `batcher` are not included.
    var unsent: [ValueID] { strategy?.base.unsent ?? [] }

    var queuedCount: Int { strategy?.base.queuedCount ?? batcher.pending.count }

    /// The values that the node's timers will send, offer or request, apart from anti-entropy.
    var plannedSends: [PlannedSend] {
        let sendsInRounds = protocolInUse.rule.roundInterval != nil
        let event: AwaitedEvent = sendsInRounds ? .round : .batch
        if let strategy { return strategy.base.plannedSends(awaiting: event) }
        return [PlannedSend(batcher.pending.map(\.value), awaiting: event)]
    }

    /// True if a timer may yet send values that are not `unsent`, as GossipSub's heartbeat does
    /// when it announces values that the node has already forwarded.
    var maySendLater: Bool { strategy?.base.maySendLater ?? false }

    var backlog: Int { strategy?.base.backlog ?? batcher.pending.count }

    /// The approximate size of the node's protocol state in bytes.
    var estimatedBytes: Int { batcher.pending.bufferBytes + (strategy?.base.estimatedBytes ?? 0) }

    /// Returns nil if the strategy has another type, or if there is none.
    func strategy<Strategy: DisseminationStrategy>(as type: Strategy.Type) -> Strategy? {
        strategy?.base as? Strategy
    }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        strategy?.base.report(neighbors: neighbors) ?? NodeReport()
    }
}
