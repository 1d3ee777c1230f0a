/// A switch between two protocols, and the parts of a node that it affects.
struct ProtocolChange {
    let old: BroadcastProtocol
    let new: BroadcastProtocol

    /// True if the values that wait for a batch must be sent before the switch.
    var endsBatch: Bool { isNewRule || old.batching != new.batching }

    /// True if the strategy must adopt the new settings, or be created, replaced or removed.
    var affectsStrategy: Bool {
        let hadStrategy = old.strategyType != nil
        let needsStrategy = new.strategyType != nil
        guard hadStrategy && needsStrategy else { return hadStrategy || needsStrategy }

        let isNewTiming = old.batching != new.batching || old.antiEntropy != new.antiEntropy
        let followsTiming = new.schedulesBatches || new.traits.sending.retriesInBatches
        return isNewRule || (followsTiming && isNewTiming)
    }

    var affectsBatchTimer: Bool {
        old.batchTick != new.batchTick || old.batchClock != new.batchClock
    }

    var affectsAntiEntropyTimer: Bool {
        old.antiEntropy?.interval != new.antiEntropy?.interval
            || old.antiEntropy?.clock != new.antiEntropy?.clock
    }

    private var isNewRule: Bool {
        // A rule with rounds draws its own peers, so their range is one of its settings.
        let hasRounds = new.rule.roundInterval != nil
        let hasNewPeers = old.gossipsWithNeighbors != new.gossipsWithNeighbors
        return old.rule != new.rule || (hasRounds && hasNewPeers)
    }
}
