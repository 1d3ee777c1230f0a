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
/// Some rules concern memberlist, a protocol in which each node has a failure detector, its
/// `failureDetector`. After a long partition, groups of such nodes may have declared each other dead. That
/// is a *split brain*, and it can outlast the partition.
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
    /// They can be too optimistic. If nodes may contact any peer, the grouping is a shortcut: it
    /// first divides all nodes by the cuts, and only then removes the stopped ones. Suppose that
    /// only the link A–B is cut, and that the third node C is down. The first step joins A and B by
    /// way of C. They remain one part, although no message can pass between them.
    private lazy var parts: [NodeSet] = cluster.simulation.liveParts().map { NodeSet($0) }
    /// The groups of nodes that have declared each other dead; empty without a split brain.
    private lazy var splitBrainSides: [NodeSet] = (cluster.membership?.splitBrainSides ?? []).map {
        NodeSet($0)
    }
    /// True if a split brain may still end: a paused or crashed node may come back, or some node
    /// still gossips to nodes that it has declared dead, which can then reply that they are alive.
    private lazy var mayReunite: Bool =
        cluster.simulation.outages.areAnyStopped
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

        // A large complete graph stores no links, so the test below would find the holders
        // enclosed. In truth, they have links to all other nodes.
        if cluster.simulation.currentScenario.overlay.isImplicitCompleteGraph(nodeCount: nodeCount)
        {
            return false
        }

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
    /// node. The protocol must have such a repair (`hasFullLossRepair`). The usual one is anti-entropy,
    /// a periodic exchange with random peers.
    ///
    /// On a yes, the survey tells the user that the value waits for its repair, so a wrong yes
    /// would mislead. The steps below therefore choose the test as follows:
    ///
    ///     the direction of links matters                     the pairs answer
    ///     the parts say no                                   no
    ///     the parts say yes, with a cut and a stopped node   the pairs may overrule them
    ///     the parts say yes otherwise                        yes
    func canExchange(from holders: NodeSet) -> Answer {
        // 1. The `parts` ignore the direction of links, which decides who can begin an exchange. If
        //    direction matters, only the pairs can answer.
        let hasOneWayLinks =
            protocolInUse.gossipsWithNeighbors
            && !cluster.simulation.currentScenario.overlay.isUndirected
        if hasOneWayCut || hasOneWayLinks { return canAnyPairExchange(across: holders) }

        // 2. No part has both holders and other nodes.
        guard hasMixedGroup(in: parts, holders: holders) else { return .no }

        // 3. The parts say yes. That is doubtful if there is both a cut and a stopped node, as in
        //    the example at `parts`.
        let mayRouteBeBroken =
            cluster.simulation.outages.areAnyStopped
            && !cluster.simulation.network.blockedLinks.isEmpty
        guard mayRouteBeBroken else { return .yes }

        // 4. Check the doubtful yes. If the test of pairs has no answer, the yes of the parts
        //    stands.
        switch canAnyPairExchange(across: holders) {
        case .no: return .no
        case .yes, .unknown: return .yes
        }
    }

    /// Answers `canExchange` by examining the pairs of nodes.
    private func canAnyPairExchange(across holders: NodeSet) -> Answer {
        guard let antiEntropy = protocolInUse.antiEntropy else {
            return canRepairWithoutAntiEntropy(from: holders)
        }

        // Memberlist has an exchange of its own, over TCP, which needs both directions of the link.
        // `pushPullCarriesValues` is true if anti-entropy uses that exchange. It does so only in the mode
        // `.pushPull`, so the other modes need no connection. All nodes have the same settings, so
        // the first node stands for them.
        let needsConnection =
            cluster.nodes.all.first?.failureDetector?.gossipSettings.pushPullCarriesValues == true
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

    /// Answers `canExchange` for a protocol that repairs losses, as that method requires, but not
    /// by anti-entropy. There are two: push-sum and the hub.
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

        // Old runs are replayed with a legacy model of memberlist. There, nodes exchange values
        // even with the nodes that they have declared dead, so a split brain confines no value. All
        // nodes have the same settings, so the first node stands for them.
        guard let member = cluster.nodes.all.first?.failureDetector, !member.gossipSettings.isLegacy
        else {
            return nil
        }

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
