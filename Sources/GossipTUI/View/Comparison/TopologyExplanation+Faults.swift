import Drawing
import Engine
import Text

/// The sentences about faults that have disturbed a comparison of two topologies: nodes that were
/// down, and lost messages. Each sentence is a list of wordings, longest first.
extension TopologyExplanation {
    /// True if a node was down while the values spread, or if the network loses messages.
    var hasFault: Bool { faultClause != nil }

    /// The fault as a clause that can follow "because"; nil if there is none.
    var faultClause: String? {
        if let downNodesClause { return downNodesClause }
        return scenario.network.loss > 0 ? "messages get lost" : nil
    }

    /// `n3 is down`; nil unless a node was down while the values spread.
    private var downNodesClause: String? {
        guard comparison.controlResult?.hasDownNodes == true else { return nil }
        // These are the nodes that are down now. There are none if all have restarted since.
        let down = Array(snapshot.downNodes)
        return switch down.count {
        case 0: "a node was down"
        case 1: "\(snapshot.names[down[0]]) is down"
        default: "\(down.count.grouped) nodes are down"
        }
    }

    /// A warning that values may not take the shortest paths, because a node was down.
    var detour: [String] {
        guard let downNodesClause else { return [] }
        return [
            "Values may need a detour, because \(downNodesClause).", "Also, \(downNodesClause).",
        ]
    }

    /// Returns the sentence for a comparison in which values have not reached every node, on one
    /// side or on both.
    func missedNodes(of values: Pair<ComparedValues>) -> [String] {
        // A backlog is disturbed if a delivery will be late, or will never happen.
        let sidesWithMisses = values.sides(where: \.backlog.isDisturbed)
        guard sidesWithMisses.count == 1, let side = sidesWithMisses.first else {
            return ["On both topologies, some nodes lack values.", "Some nodes lack values."]
        }
        // The measure `lastNode` has one sample for each value, so this counts the values that
        // a fault has delayed, or kept from some node.
        let count = values[side].heldUpCount(.lastNode)
        let fact = "\(count.grouped("value has", plural: "values have")) not reached every node."
        return ["On \(names[side]), \(fact)", "Some nodes lack values."]
    }

    /// The reason why some nodes lack values; empty if it is not known.
    var causeOfMisses: [String] {
        // A disconnected graph has no diameter. The verdict then says that it is disconnected.
        let areBothConnected = graphs.both.allSatisfy { $0.profile.diameter != nil }
        guard areBothConnected else { return verdict.mainSentence }

        // The sentence blames a fault only if the protocol has no gossip or other full repair.
        guard let faultClause, !scenario.broadcastProtocol.repairsLosses else { return [] }
        return [
            "That is because \(faultClause), and gossip is off.", "That is because \(faultClause).",
        ]
    }
}
