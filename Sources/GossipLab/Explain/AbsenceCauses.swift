import Engine

/// Explains why no message with a value was sent to a node that lacks the value. An example is
/// `n2, which has a link to it, never had it`.
struct AbsenceCauses {
    private let journey: ValueJourney
    private let learningsOfNode: [NodeID: [ValueJourney.Learning]]
    /// `linkSources[i]` contains the nodes with a link to node i. The array is empty if links
    /// cannot be the reason.
    private let linkSources: [[NodeID]]
    private let silentNodes: NodeSet
    private let floods: Bool
    /// The protocol's own words for why a node with the value did not send it to a neighbour.
    private let reasonForNotSending: String?

    init(scenario: Scenario, journey: ValueJourney) {
        let broadcastProtocol = scenario.broadcastProtocol
        self.journey = journey
        learningsOfNode = Dictionary(grouping: journey.learnings, by: \.node)
        silentNodes = broadcastProtocol.silentNodes(among: scenario.nodeCount)
        floods = broadcastProtocol.rule.floods
        reasonForNotSending = broadcastProtocol.traits.wording.reasonForNotSending

        // The links can be the reason only if the value travels along them. It does in a flood, and
        // in acked-flood, GossipSub and protocol files. Those three are recognized by their
        // `partialRepair`, a way of their own to make up for some losses, such as retries.
        let hasOwnRepair = broadcastProtocol.traits.recovery.partialRepair != nil
        let followsLinks = floods || hasOwnRepair

        // If no node has the value, none could send it, whatever the links.
        let isHeldByAnyNode = journey.heldCount > 0
        let canBlameLinks = followsLinks && isHeldByAnyNode
        linkSources = canBlameLinks ? Self.linkSources(in: scenario) : []
    }

    private static func linkSources(in scenario: Scenario) -> [[NodeID]] {
        let nodeCount = scenario.nodeCount
        var sources: [[NodeID]] = Array(repeating: [], count: nodeCount)
        for (index, neighbors) in scenario.topology.neighbors(nodeCount: nodeCount).enumerated() {
            for neighbor in neighbors where neighbor.index != index {
                sources[neighbor.index].append(NodeID(index))
            }
        }
        return sources
    }

    /// Returns the reason why nothing was sent to the node; nil if it is unknown. The first case
    /// that applies decides:
    ///
    /// 1. The node had the value, and lost it in a crash. That is a reason only in a flood, which
    ///    passes each node only once.
    /// 2. A fault was in the way while the value spread, and the protocol is not a flood.
    /// 3. The node has no neighbour, or no neighbour ever had the value.
    /// 4. Neighbours had the value, but did not send it.
    func cause(of absence: ValueJourney.Absence) -> String? {
        let canBlameLinks = !linkSources.isEmpty
        guard canBlameLinks else { return nil }

        let wasLostInCrash = absence.forgottenAt != nil
        if wasLostInCrash { return floods ? "a flood passes only once" : nil }
        if !floods, let fault = faultText(about: absence.node) { return fault }

        let neighbors = linkSources[absence.node.index]
        if neighbors.isEmpty { return "no node has a link to it" }

        let learnings = neighbors.flatMap { learningsOfNode[$0] ?? [] }
        if learnings.isEmpty {
            let verb = neighbors.count == 1 ? "has" : "have"
            return "\(neighbors.names()), which \(verb) a link to it, never had it"
        }
        return causeAtNeighbors(with: learnings)
    }

    /// Returns the fault that struck `node`, or cut the value's origin off, while the value spread:
    /// `cut off from 4.000 s to 6.000 s`.
    private func faultText(about node: NodeID) -> String? {
        guard let first = journey.learnings.first, let last = journey.learnings.last else {
            return nil
        }

        // The extra microsecond gives the span a length even if only the origin had the value.
        let spreading = first.at...(last.at + .microseconds(1))
        let origin = first.node

        // A blockage is a cut between the two nodes, or a crash or a pause of either. Its `node` is
        // nil for a cut that isolated neither of them.
        guard let fault = journey.faults.blockage(from: origin, to: node, during: spreading),
            let struckNode = fault.node
        else { return nil }

        if struckNode == node { return fault.period.text }

        // The fault struck the origin. That counts only if it is a cut, not a crash or a pause.
        return fault.period.obstacle == .cut ? "\(struckNode) was \(fault.period.text)" : nil
    }

    /// Returns the reason why the neighbours with these `learnings`, at least one, sent nothing.
    private func causeAtNeighbors(with learnings: [ValueJourney.Learning]) -> String? {
        let silentCount = learnings.count { learning in
            // Even a silent node passes on a value from its own client, which is the hop 0.
            let isFromAnotherNode = learning.hop > 0
            return isFromAnotherNode && silentNodes.contains(learning.node)
        }
        if silentCount == learnings.count { return "only silent neighbours had it" }
        if 2 * silentCount > learnings.count { return "most neighbours that had it are silent" }

        let firstHolder = learnings[0].node
        let haveAllCrashed = learnings.allSatisfy { $0.sentCount == 0 && $0.forgottenAt != nil }
        if haveAllCrashed { return "\(firstHolder) crashed before it had sent it to anyone" }

        // The protocol itself is the reason only if no drop, crash or cut is to blame.
        let hasStoppedWithoutFault = journey.state == .diedOut(isCutOff: false)
        guard hasStoppedWithoutFault, let reasonForNotSending else { return nil }
        let holders = learnings.count == 1 ? "\(firstHolder)" : "each neighbour with the value"
        return "\(holders) \(reasonForNotSending)"
    }
}
