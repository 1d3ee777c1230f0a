import Drawing
import Engine
import Text

/// The sentences about faults that have disturbed a comparison of two topologies: nodes that were
/// down, and lost messages. Each sentence is a list of wordings, longest first.
///
/// To compare the topologies, the dashboard replays the same values on both, with the same nodes
/// down. A `Pair` has one element for each *side*: the previous topology, and the present one.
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
        guard let replay = measurement.controlRunResult, replay.hasDownNodes else { return nil }

        // The replay tells that some node was down, but not which. So name the nodes that are down
        // now. There are none if all have restarted since.
        let down = Array(snapshot.downNodes)
        return switch down.count {
        case 0: "a node was down"
        case 1: "\(snapshot.names[down[0]]) is down"
        default: "\(down.count.grouped) nodes are down"
        }
    }

    /// A warning that values may not take the shortest paths, because a node was down.
    var detourWarning: [String] {
        guard let downNodesClause else { return [] }
        return [
            "Values may need a detour, because \(downNodesClause).", "Also, \(downNodesClause).",
        ]
    }

    /// Returns the sentence that says on which topology values have not reached every node. The
    /// caller has checked that this is so on at least one.
    func missedNodesWordings(of values: Pair<ComparedValues>) -> [String] {
        let sidesWithMisses = values.sides(where: \.hasMisses)
        guard sidesWithMisses.count == 1, let side = sidesWithMisses.first else {
            return ["On both topologies, some nodes lack values.", "Some nodes lack values."]
        }

        let count = values[side].lateOrMissingValueCount
        let fact =
            "\(count.groupedWithNoun("value has", plural: "values have")) not reached every node."
        return ["On \(names[side]), \(fact)", "Some nodes lack values."]
    }

    /// The reason why some nodes lack values; empty if it is not known.
    var causeOfMisses: [String] {
        // A disconnected graph has no diameter. It is reason enough, and the prediction names it.
        let areBothConnected = graphs.both.allSatisfy { $0.profile.diameter != nil }
        guard areBothConnected else { return verdict.mainWordings }

        // A protocol that repairs losses, for example by gossip, should make up for a fault. So the
        // fault is blamed only if the protocol has no such repair.
        guard let faultClause, !scenario.broadcastProtocol.hasFullLossRepair else { return [] }
        return [
            "That is because \(faultClause), and gossip is off.", "That is because \(faultClause).",
        ]
    }
}

extension ComparedValues {
    /// True if some node still lacks one of the values, and will get it late or never.
    fileprivate var hasMisses: Bool { backlog.hasMissing }

    /// The number of values that reach their last node late or never.
    fileprivate var lateOrMissingValueCount: Int { lateOrMissingCount(.lastNode) }
}
