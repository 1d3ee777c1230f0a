extension MeteredRun {
    /// The part of a run's estimated cost that depends on its protocol and topology.
    struct ProtocolCosts: Sendable {
        /// The steps that a node spends on visiting its peers each time one of its timers fires.
        private(set) var peerStepsPerTimer = 0
        /// The searches of a node's lists that are charged when a timer fires: the mean number of
        /// neighbours if the protocol keeps a mesh of peers, and otherwise 0.
        private(set) var searchesPerTimer = 0
        private(set) var usesVectors = false
    }
}

extension MeteredRun.ProtocolCosts {
    /// Estimates the costs of `scenario`, whose topology has `linkCount` directed links.
    init(of scenario: Scenario, nodeCount: Int, linkCount: Int) {
        let broadcastProtocol = scenario.broadcastProtocol
        usesVectors = broadcastProtocol.keepsVersionVectors
        searchesPerTimer = broadcastProtocol.traits.sending.hasMesh ? linkCount / nodeCount : 0

        // A timer that sends a batch visits its receivers: all nodes, or the node's neighbours. A
        // round of anti-entropy visits the neighbours if it draws several of them as partners.
        // Batches are not charged if the protocol has a failure detector.
        let sendsBatches = broadcastProtocol.batchTimerInterval != nil && !scenario.detectsFailures
        let drawsSeveralNeighbors =
            broadcastProtocol.gossipsWithNeighbors
            && (broadcastProtocol.antiEntropy?.fanout ?? 1) > 1
        if sendsBatches && broadcastProtocol.rule.receivers == .all {
            peerStepsPerTimer = 4 * nodeCount
        } else if sendsBatches || drawsSeveralNeighbors {
            peerStepsPerTimer = linkCount / nodeCount
        }

        // Comparing version vectors with a partner visits every node.
        if let antiEntropy = broadcastProtocol.antiEntropy, antiEntropy.usesVectors {
            let partnerCount = min(antiEntropy.fanout, nodeCount)
            peerStepsPerTimer += 2 * nodeCount * partnerCount
        }
    }
}
