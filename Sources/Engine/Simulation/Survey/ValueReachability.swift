/// Decides whether the *holders* of a value, the nodes that have it, can pass it to any other node
/// while the faults stay as they are. A `ValueSurvey` creates it for one moment of a run. It caches
/// its answers, since many values have the same holders.
///
/// There are two tests:
///
/// - The *test of parts* is quick. The live nodes (those that are not down) fall into `parts`, and
///   a value can spread if some part has both holders and other nodes. Its no is certain, but its
///   yes can be wrong if there is both a *cut* (a fault that blocks links) and a stopped node. It
///   also ignores the direction of links.
/// - The *test of pairs* examines the pairs of nodes one by one, and has neither weakness. In a
///   large cluster it is skipped, and answers unknown.
///
/// In the protocol memberlist, groups of nodes may have declared each other dead during a long
/// partition. That is a *split brain*, and it can outlast the partition.
final class ValueReachability {
    /// The answer to the question whether a value can get to another node.
    enum Answer {
        case yes, no, unknown

        init(_ isPossible: Bool) { self = isPossible ? .yes : .no }
    }

    /// The largest cluster whose pairs of nodes are examined. The cost can grow with its square.
    private static let maxExaminedCount = 300

    private let cluster: SimulatedCluster
    private let protocolInUse: BroadcastProtocol
    private let nodeCount: Int
    private let hasOneWayCut: Bool

    // The cached answers of `canPush`, `canExchange` and `isEnclosedByTopology`, by the holders.
    private var pushAnswers: [NodeSet: Bool] = [:]
    private var exchangeAnswers: [NodeSet: Bool] = [:]
    private var enclosureAnswers: [NodeSet: Bool] = [:]

    /// The groups of live nodes that faults or the topology separate from each other.
    ///
    /// They can be too large, because stopped nodes may be removed only after the grouping. If the
    /// link A–B is cut and C is down, A and B then remain one part, joined by way of C.
    private lazy var parts: [NodeSet] = cluster.simulation.liveComponents().map { NodeSet($0) }
    /// The groups of nodes that have declared each other dead; empty without a split brain.
    private lazy var splitBrainSides: [NodeSet] = (cluster.membership?.splitBrainSides ?? []).map {
        NodeSet($0)
    }
    /// True if a split brain may still end: a paused or crashed node may come back, or some node
    /// still gossips to nodes that it has declared dead, which can then reply that they are alive.
    private lazy var mayReunite: Bool =
        cluster.simulation.outages.areAnyPausedOrDown
        || cluster.nodes.all.contains { $0.failureDetector?.gossipsToDead(at: cluster.now) == true }

    init(in cluster: SimulatedCluster) {
        self.cluster = cluster
        protocolInUse = cluster.simulation.currentScenario.broadcastProtocol
        nodeCount = cluster.nodes.all.count
        hasOneWayCut = cluster.simulation.activeFaults.contains { active in
            let blocksLinks = active.blockedLinks != nil
            guard blocksLinks, let links = active.fault.links else { return false }
            return !links.isMutual
        }
    }

    // MARK: Sending

    /// The `parts` that no message is able to enter. Under a one-way cut, a part may still receive
    /// messages, so each part is examined; the list is empty if the cluster is too large for that.
    var closedParts: [NodeSet] {
        guard hasOneWayCut else { return parts }
        guard nodeCount <= Self.maxExaminedCount else { return [] }
        return parts.filter { part in
            // If all other nodes held a value, could they send it into this part?
            let outsiders = part.complement(nodeCount: nodeCount)
            return canPush(from: outsiders) == .no
        }
    }

    /// Answers whether a message of one of the `holders` can reach another node. Under a one-way
    /// cut, direction matters, so the test of pairs answers. Otherwise the test of parts answers
    /// alone, and a yes can be wrong.
    func canPush(from holders: NodeSet) -> Answer {
        guard hasOneWayCut else { return Answer(hasMixedGroup(in: parts, holders: holders)) }
        return examinePairs(across: holders, cache: &pushAnswers) { senderIsHolder, _ in
            senderIsHolder
        }
    }

    /// Returns true if values travel along the topology, and none of its links leads from `holders`
    /// to another node, whatever the faults are. O(links of the holders).
    func isEnclosedByTopology(_ holders: NodeSet) -> Bool {
        guard isBoundToTopology, !holders.isEmpty else { return false }

        // A large complete graph stores no links, but every node has one to every other.
        let overlay = cluster.simulation.currentScenario.overlay
        if overlay.isImplicitCompleteGraph(nodeCount: nodeCount) { return false }

        if let isEnclosed = enclosureAnswers[holders] { return isEnclosed }

        let links = cluster.simulation.links
        let isEnclosed = holders.allSatisfy { links.neighbors(of: $0).allSatisfy(holders.contains) }
        enclosureAnswers[holders] = isEnclosed
        return isEnclosed
    }

    /// True if nodes send along the given topology, or draw their random peers from it.
    private var isBoundToTopology: Bool {
        // A protocol written in Python (a protocol file) may never look at its neighbours.
        if protocolInUse.fileIgnoresTopology { return false }
        return protocolInUse.routing == .scenarioTopology || protocolInUse.gossipsWithNeighbors
    }

    // MARK: Repair

    /// Answers whether the protocol's repair of losses can take a value from `holders` to another
    /// node. The protocol must have such a repair (`hasFullLossRepair`). The usual one is
    /// anti-entropy, a periodic exchange with random peers.
    func canExchange(from holders: NodeSet) -> Answer {
        // The direction of links decides who can begin an exchange, and only the pairs show it.
        let hasOneWayLinks =
            protocolInUse.gossipsWithNeighbors
            && !cluster.simulation.currentScenario.overlay.isUndirected
        if hasOneWayCut || hasOneWayLinks { return canAnyPairExchange(across: holders) }

        guard hasMixedGroup(in: parts, holders: holders) else { return .no }

        // The parts say yes. With both a cut and a stopped node, the pairs may overrule them.
        let mayRouteBeBroken =
            cluster.simulation.outages.areAnyPausedOrDown
            && !cluster.simulation.network.blockedLinks.isEmpty
        guard mayRouteBeBroken else { return .yes }
        return canAnyPairExchange(across: holders) == .no ? .no : .yes
    }

    /// Answers `canExchange` by examining the pairs of nodes.
    private func canAnyPairExchange(across holders: NodeSet) -> Answer {
        guard let antiEntropy = protocolInUse.antiEntropy else {
            return canRepairWithoutAntiEntropy(from: holders)
        }

        // Memberlist's own push/pull runs over TCP, which needs both directions of the link.
        let settings = cluster.nodes.all.first?.failureDetector?.gossipSettings
        let needsConnection = settings?.pushPullCarriesValues == true
        // Some protocols push their values to a peer that does not answer their summary (a
        // version vector).
        let fallsBackToPush =
            antiEntropy.usesVectors && protocolInUse.traits.recovery.pushesToSilentPeers

        // The sender is the node that begins the exchange.
        return examinePairs(across: holders, cache: &exchangeAnswers) { senderIsHolder, canReply in
            switch antiEntropy.mode {
            // The first message carries the sender's values.
            case .push: senderIsHolder
            // The reply carries the peer's values.
            case .pull: !senderIsHolder && canReply
            // Both carry values, so without a reply this is a push.
            case .pushPull: canReply || (senderIsHolder && !needsConnection)
            // The first message only summarizes the sender's values.
            case .pushPullDigest: canReply || (senderIsHolder && fallsBackToPush)
            }
        }
    }

    /// Answers `canExchange` for the two protocols that repair losses without anti-entropy:
    /// push-sum and the hub.
    private func canRepairWithoutAntiEntropy(from holders: NodeSet) -> Answer {
        // Push-sum is the only protocol with a `goal`: it computes an average. It repairs by
        // pushing again in each round.
        let isPushSum = protocolInUse.traits.goal != nil
        if isPushSum { return canPush(from: holders) }

        // That leaves the hub. It repairs through its leader, and the links do not show which node
        // that is.
        return .unknown
    }

    // MARK: Split brain

    /// Returns the state of a value that a split brain confines to its `holders`; nil if no split
    /// brain is in the way.
    func stateInSplitBrain(of holders: NodeSet) -> ValueState? {
        guard !splitBrainSides.isEmpty else { return nil }
        let canSpreadWithinSide = hasMixedGroup(in: splitBrainSides, holders: holders)
        if canSpreadWithinSide { return nil }

        // Old runs are replayed with a legacy model of memberlist, whose nodes exchange values even
        // with the nodes that they have declared dead.
        let settings = cluster.nodes.all.first?.failureDetector?.gossipSettings
        guard let settings, !settings.isLegacy else { return nil }

        // Nodes with a rejoin interval contact the others again, on a timer that can be awaited.
        let triesToRejoin = cluster.simulation.membership.rejoinInterval != nil
        if triesToRejoin { return .waiting(for: .rejoin) }

        // Without that timer, the sides reunite only by chance, which may or may not come.
        return mayReunite ? .unknown : .splitBrain
    }

    // MARK: Groups and pairs

    /// Returns true if one of the `groups` has both holders and other nodes.
    private func hasMixedGroup(in groups: [NodeSet], holders: NodeSet) -> Bool {
        groups.contains { group in
            let holderCount = group.intersection(holders).count
            return holderCount > 0 && holderCount < group.count
        }
    }

    /// Answers whether the value can pass between some holder and some other node. The answer is
    /// unknown if the cluster is too large to examine.
    ///
    /// For a pair in which one node can send to the other, `delivers` decides whether the protocol
    /// transfers the value. `canReply` is true if the link back to the sender is open too.
    private func examinePairs(
        across holders: NodeSet, cache: inout [NodeSet: Bool],
        where delivers: (_ senderIsHolder: Bool, _ canReply: Bool) -> Bool
    ) -> Answer {
        guard nodeCount <= Self.maxExaminedCount else { return .unknown }
        if let canPass = cache[holders] { return Answer(canPass) }

        let canPass = cluster.simulation.canTransferValue(across: holders, where: delivers)
        cache[holders] = canPass
        return Answer(canPass)
    }
}
