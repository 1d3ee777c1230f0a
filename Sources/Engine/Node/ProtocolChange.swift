/// A switch of a running node from one protocol to another, and the parts of the node that it
/// affects.
struct ProtocolChange {
    let old: BroadcastProtocol
    let new: BroadcastProtocol

    /// True if the values that wait for a batch must be sent before the switch.
    var endsBatch: Bool { isNewRule || old.batching != new.batching }

    /// True if the strategy must adopt the new settings, or be created, replaced or removed.
    var affectsStrategy: Bool {
        let hadStrategy = old.strategyType != nil
        let needsStrategy = new.strategyType != nil
        if hadStrategy != needsStrategy { return true }
        if !needsStrategy { return false }

        // Both have a strategy. New batching or anti-entropy concerns it only if it times its
        // batches itself, or sends its retries in batches.
        let isNewTiming = old.batching != new.batching || old.antiEntropy != new.antiEntropy
        let dependsOnTiming = new.strategyTimesBatches || new.traits.sending.retriesInBatches
        return isNewRule || (dependsOnTiming && isNewTiming)
    }

    var affectsBatchTimer: Bool {
        old.batchTimerInterval != new.batchTimerInterval || old.batchClock != new.batchClock
    }

    var affectsAntiEntropyTimer: Bool {
        old.antiEntropy?.interval != new.antiEntropy?.interval
            || old.antiEntropy?.clock != new.antiEntropy?.clock
    }

    private var isNewRule: Bool {
        // For a rule with rounds, the choice between neighbours and all nodes counts as a setting.
        let hasRounds = new.rule.roundInterval != nil
        let hasNewPeers = old.gossipsWithNeighbors != new.gossipsWithNeighbors
        return old.rule != new.rule || (hasRounds && hasNewPeers)
    }
}
