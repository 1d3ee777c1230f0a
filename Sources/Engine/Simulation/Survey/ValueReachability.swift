/// Decides whether the holders of a value can pass it to any other node while the faults stay as
/// they are. It holds for one moment of a run, and caches its costly answers, since many values
/// have the same holders.
///
/// There are two tests:
///
/// - The *test of parts* is quick. Faults and the topology divide the cluster into `parts`, and a
///   value can spread if some part has both holders and other nodes. Its no is certain. Its yes can
///   be wrong if a link works in one direction only, or if a route leads through a paused or
///   crashed node.
/// - The *test of pairs* examines the pairs of nodes one by one. In a large cluster it is skipped,
///   and answers unknown.
final class ValueReachability {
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

    // The cached answers of `canPush`, `canRepair` and `isEnclosedByTopology`, by the holders.
    private var pushAnswers: [NodeSet: Bool] = [:]
    private var repairAnswers: [NodeSet: Bool] = [:]
    private var enclosureAnswers: [NodeSet: Bool] = [:]

    /// The groups of nodes that faults or the topology separate from each other. After the
    /// grouping, each paused node becomes a part of its own, and nodes that are down are left out.
    private lazy var parts: [NodeSet] = cluster.simulation.liveComponents().map { NodeSet($0) }
    /// Nil if there is no split brain.
    private lazy var splitBrain: SplitBrain? = SplitBrain(in: cluster)

    init(in cluster: SimulatedCluster) {
        self.cluster = cluster
        protocolInUse = cluster.simulation.currentScenario.broadcastProtocol
        nodeCount = cluster.nodes.all.count
        hasOneWayCut = cluster.simulation.faults.active.contains { active in
            let blocksLinks = active.blockedLinks != nil
            guard blocksLinks, let links = active.fault.links else { return false }
            return !links.isMutual
        }
    }

    /// True if there is both a cut and a paused or crashed node. The grouping into `parts` may then
    /// have used a route through that node: with the link A–B cut and C down, it can join A and B
    /// through C, and leave C out only afterwards.
    private var mayPartsOverlookOutage: Bool {
        cluster.simulation.outages.areAnyPausedOrDown
            && !cluster.simulation.network.blockedLinks.isEmpty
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

    /// Answers whether a message of one of the `holders` can reach another node.
    ///
    /// A yes of the parts is not checked. The survey mainly asks about values that a node already
    /// plans to send, and only a no makes it overrule that plan.
    func canPush(from holders: NodeSet) -> Answer {
        guard hasOneWayCut else { return Answer(hasMixedGroup(in: parts, holders: holders)) }

        // Direction matters: the node that can send must be the holder.
        return examinePairs(across: holders, cache: &pushAnswers) { senderIsHolder, _ in
            senderIsHolder
        }
    }

    /// Returns true if values travel along the topology, and none of its links leads from `holders`
    /// to another node, whatever the faults are. O(links of the holders).
    func isEnclosedByTopology(_ holders: NodeSet) -> Bool {
        guard isBoundToTopology, !holders.isEmpty else { return false }

        // A large complete graph stores no links, but every node has one to every other.
        let topology = cluster.simulation.currentScenario.topology
        if topology.isImplicitCompleteGraph(nodeCount: nodeCount) { return false }

        if let isEnclosed = enclosureAnswers[holders] { return isEnclosed }

        let links = cluster.simulation.links
        let isEnclosed = holders.allSatisfy { links.neighbors(of: $0).allSatisfy(holders.contains) }
        enclosureAnswers[holders] = isEnclosed
        return isEnclosed
    }

    /// True if nodes send along the given topology, or draw their random peers from it.
    private var isBoundToTopology: Bool {
        if protocolInUse.fileIgnoresTopology { return false }
        return protocolInUse.routing == .scenarioTopology || protocolInUse.gossipsWithNeighbors
    }

    // MARK: Repair

    /// Answers whether the protocol's `repair` of losses can take a value from `holders` to another
    /// node.
    func canRepair(from holders: NodeSet, by repair: RepairKind) -> Answer {
        // The direction of links decides who can begin an exchange, and only the pairs show it.
        let hasOneWayLinks =
            protocolInUse.gossipsWithNeighbors
            && !cluster.simulation.currentScenario.topology.isUndirected
        if hasOneWayCut || hasOneWayLinks { return canAnyPairRepair(from: holders, by: repair) }

        guard hasMixedGroup(in: parts, holders: holders) else { return .no }
        guard mayPartsOverlookOutage else { return .yes }

        // The yes of the parts is doubtful, so ask the pairs. If they cannot tell, it stands.
        let answerOfPairs = canAnyPairRepair(from: holders, by: repair)
        return answerOfPairs == .unknown ? .yes : answerOfPairs
    }

    private func canAnyPairRepair(from holders: NodeSet, by repair: RepairKind) -> Answer {
        guard let antiEntropy = protocolInUse.antiEntropy else {
            // The protocol push-sum repairs by pushing again in each round.
            if repair == .pushSumRounds { return canPush(from: holders) }
            // The hub protocol repairs through its leader, and the links do not show which node
            // that is.
            return .unknown
        }

        let needsConnection = exchangesValuesOverTCP

        // Some protocols push their values to a peer that does not answer their version vector.
        let fallsBackToPush =
            antiEntropy.usesVectors && protocolInUse.traits.recovery.pushesToSilentPeers

        // The sender is the node that begins the exchange.
        return examinePairs(across: holders, cache: &repairAnswers) { senderIsHolder, canReply in
            switch antiEntropy.mode {
            // The first message carries the sender's values.
            case .push: senderIsHolder
            // The reply carries the peer's values.
            case .pull: !senderIsHolder && canReply
            // Both carry values, so without a reply this is a push, unless it needs TCP.
            case .pushPull: canReply || (senderIsHolder && !needsConnection)
            // The first message only summarizes the sender's values.
            case .pushPullDigest: canReply || (senderIsHolder && fallsBackToPush)
            }
        }
    }

    /// True if anti-entropy uses a TCP connection, which needs both directions of the link.
    private var exchangesValuesOverTCP: Bool {
        // The protocol memberlist exchanges its lists of members over TCP, in its "push/pull". With
        // some settings, the values travel in that same exchange.
        let memberlistSettings = cluster.nodes.all.first?.failureDetector?.gossipSettings
        return memberlistSettings?.pushPullCarriesValues == true
    }

    /// Returns the split brain that confines a value to its `holders`; nil if there is none, or if
    /// the value can still spread within one of its groups (`sides`).
    func splitBrain(confining holders: NodeSet) -> SplitBrain? {
        guard let splitBrain else { return nil }
        return hasMixedGroup(in: splitBrain.sides, holders: holders) ? nil : splitBrain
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
