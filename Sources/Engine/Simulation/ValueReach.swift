/// Decides whether the holders of a value can pass it to any other node, while the faults and the
/// member lists stay as they are. A `ValueSurvey` creates it for one moment of a run. It caches its
/// answers, since many values have the same holders.
///
/// If links work in both directions, the live nodes fall into `parts`, and a value can spread if
/// some part has both holders and other nodes. One-way cuts and links need an examination of all
/// pairs of nodes. A large cluster does without that, so the answer is then unknown.
final class ValueReach {
    /// The largest cluster in which all pairs of nodes are examined.
    private static let maxExaminedCount = 300

    private let cluster: SimulatedCluster
    private let spreading: BroadcastProtocol
    private let nodeCount: Int
    private let hasOneWayCut: Bool

    // The answers so far, by the set of holders.
    private var pushAnswers: [NodeSet: Bool] = [:]
    private var exchangeAnswers: [NodeSet: Bool] = [:]
    private var enclosureAnswers: [NodeSet: Bool] = [:]
    /// The groups of live nodes that faults or the topology separate from each other.
    private lazy var parts: [NodeSet] = cluster.simulation.liveParts().map { NodeSet($0) }
    /// The sides of a split brain, in which groups of nodes have declared each other dead; empty if
    /// there is none.
    private lazy var sides: [NodeSet] = (cluster.membership?.sides ?? []).map { NodeSet($0) }
    /// True if a node that was declared dead may yet learn of that, or restart with a new list.
    private lazy var mayReunite: Bool =
        cluster.simulation.outages.areAnyStopped
        || cluster.nodes.all.contains { $0.member?.gossipsToDead(at: cluster.now) == true }

    init(in cluster: SimulatedCluster) {
        self.cluster = cluster
        spreading = cluster.simulation.current.broadcastProtocol
        nodeCount = cluster.nodes.all.count
        hasOneWayCut = cluster.simulation.faults.contains { active in
            guard active.cut != nil, let links = active.fault.links else { return false }
            return !links.isMutual
        }
    }

    /// The groups of live nodes into which no message passes.
    var closedParts: [NodeSet] {
        guard hasOneWayCut else { return parts }
        guard nodeCount <= Self.maxExaminedCount else { return [] }
        return parts.filter { part in
            let outsiders = part.complement(nodeCount: nodeCount)
            return canPush(from: outsiders) == false
        }
    }

    /// Returns true if values follow the links, and no link leads from the `holders` to another
    /// node, whatever the faults are. O(links of the holders).
    func isEnclosedByTopology(_ holders: NodeSet) -> Bool {
        let usesNeighbors = spreading.routing == .given || spreading.gossipsWithNeighbors
        guard usesNeighbors, !spreading.fileIgnoresTopology, !holders.isEmpty else { return false }
        // An implicit topology is a complete graph.
        if cluster.simulation.current.overlay.isImplicitCompleteGraph(nodeCount: nodeCount) {
            return false
        }
        if let isEnclosed = enclosureAnswers[holders] { return isEnclosed }

        let links = cluster.simulation.links
        let isEnclosed = holders.allSatisfy { links.neighbors(of: $0).allSatisfy(holders.contains) }
        enclosureAnswers[holders] = isEnclosed
        return isEnclosed
    }

    /// Returns true if a message of one of the `holders` can reach another node; nil if unknown.
    func canPush(from holders: NodeSet) -> Bool? {
        guard hasOneWayCut else { return isMixed(parts, by: holders) }
        return hasContact(across: holders, cache: &pushAnswers) { isHolder, _ in isHolder }
    }

    /// Returns true if anti-entropy, the periodic exchange with random peers, can take a value from
    /// `holders` to another node; nil if unknown.
    func canExchange(from holders: NodeSet) -> Bool? {
        let hasOneWayLinks =
            spreading.gossipsWithNeighbors && !cluster.simulation.current.overlay.isUndirected
        if hasOneWayCut || hasOneWayLinks { return hasExchange(across: holders) }

        guard isMixed(parts, by: holders) else { return false }

        // The only way around a cut may lead through a node that is down.
        let mayLackDetour =
            cluster.simulation.outages.areAnyStopped
            && !cluster.simulation.network.blockedLinks.isEmpty
        guard mayLackDetour else { return true }
        return hasExchange(across: holders) ?? true
    }

    /// Answers `canExchange` by examining all pairs of nodes.
    private func hasExchange(across holders: NodeSet) -> Bool? {
        // Two protocols repair without anti-entropy. Push-sum, which has a goal, pushes its values.
        // The hub's repair depends on the node that leads, so its reach is unknown.
        guard let mode = spreading.antiEntropy?.mode else {
            return spreading.traits.goal == nil ? nil : canPush(from: holders)
        }

        // The exchange of memberlist runs over a connection, which needs both directions.
        let needsConnection = cluster.nodes.all.first?.member?.gossip.exchangesValues == true
        let fallsBackToPush =
            spreading.antiEntropy?.usesVectors == true
            && spreading.traits.recovery.pushesToSilentPeers

        // `isHolder` is true if the node that begins the exchange has the value, and `hasReply` if
        // its peer can answer.
        return hasContact(across: holders, cache: &exchangeAnswers) { isHolder, hasReply in
            switch mode {
            case .push: isHolder
            case .pull: !isHolder && hasReply
            case .pushPull: hasReply || (isHolder && !needsConnection)
            case .pushPullDigest: hasReply || (isHolder && fallsBackToPush)
            }
        }
    }

    /// Returns the state of a value whose `holders` are whole sides of a split brain; else nil.
    func stateInSplitBrain(of holders: NodeSet) -> ValueState? {
        guard !sides.isEmpty, !isMixed(sides, by: holders) else { return nil }
        // Legacy nodes exchange values with any node, even if they have declared it dead.
        guard let member = cluster.nodes.all.first?.member, !member.gossip.isLegacy else {
            return nil
        }

        if cluster.simulation.membership.rejoinInterval != nil { return .waiting(for: .rejoin) }
        return mayReunite ? .unknown : .splitBrain
    }

    /// Returns true if one of the `groups` has both holders and other nodes.
    private func isMixed(_ groups: [NodeSet], by holders: NodeSet) -> Bool {
        groups.contains { (1..<$0.count).contains($0.intersection(holders).count) }
    }

    /// Returns the answer of `Simulation.hasContact` through `cache`; nil if the cluster is too
    /// large.
    private func hasContact(
        across holders: NodeSet, cache: inout [NodeSet: Bool],
        where delivers: (_ isHolder: Bool, _ hasReply: Bool) -> Bool
    ) -> Bool? {
        if cache[holders] == nil, nodeCount <= Self.maxExaminedCount {
            cache[holders] = cluster.simulation.hasContact(across: holders, where: delivers)
        }
        return cache[holders]
    }
}
